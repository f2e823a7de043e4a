// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package rollout

import (
	"cmp"
	"maps"
	"slices"
	"strings"
	"time"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/util/sets"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/fixes/imageupdate"
	"github.com/candor-dev/candor/internal/formats/imagename"
)

// Survey is what the Pods of some namespaces show about each image. It finds the versions that no ImageUpdate has seen a rollout of. Its
// size grows with the images, and not with the Pods.
type Survey struct {
	Time time.Time
	// images maps each repository, without its registry, to the containers that have it.
	images map[string]*Observation
	// digests has the images of those containers, and those that a scanner has reported.
	digests sets.Set[string]
	// charts has the values of the label that Helm's conventions give each Pod.
	charts sets.Set[string]
}

// NewSurvey returns an empty Survey.
func NewSurvey(now time.Time) *Survey {
	return &Survey{Time: now, images: map[string]*Observation{}, digests: sets.New[string](), charts: sets.New[string]()}
}

// AddPod includes all containers of a Pod.
func (s *Survey) AddPod(source *corev1.Pod) {
	s.charts.Insert(source.Labels["helm.sh/chart"])
	for _, c := range slices.Concat(source.Spec.InitContainers, source.Spec.Containers) {
		repository, _, _ := imagename.Split(c.Image)
		_, repository = imagename.CutRegistry(repository)
		o := s.observe(repository)
		o.Container.Container = c.Name
		if p, isRelevant := o.readPod(source); isRelevant && source.DeletionTimestamp == nil {
			o.add(p)
			s.digests.Insert(p.digest)
		}
	}
}

// AddImage notes that a workload has an image, whether or not it has Pods now.
func (s *Survey) AddImage(image candorv1alpha1.Artifact) {
	s.observe(image.Repository)
	s.digests.Insert(image.Digest)
}

func (s *Survey) observe(repository string) *Observation {
	if s.images[repository] == nil {
		s.images[repository] = &Observation{Time: s.Time, workload: workload{deadline: startDeadline}}
	}
	return s.images[repository]
}

// IsSameRepository takes two paths without their registries. A mirror can add a prefix, as Docker Hub does.
func IsSameRepository(a, b string) bool {
	return strings.HasSuffix("/"+a, "/"+b) || strings.HasSuffix("/"+b, "/"+a)
}

// ListKnownDigests returns the digests of u's image and of its candidates. They identify an image that was copied to another repository.
func ListKnownDigests(u *candorv1alpha1.ImageUpdate) sets.Set[string] {
	digests := sets.New(u.Spec.Image.Digest)
	for i := range u.Status.Candidates {
		digests.Insert(ListDigests(u, &u.Status.Candidates[i])...)
	}
	return digests.Delete("", imageupdate.NoDigest)
}

// HasImage reports whether any workload has a version of u's image.
func (s *Survey) HasImage(u *candorv1alpha1.ImageUpdate) bool {
	isSame := func(repository string) bool { return IsSameRepository(repository, u.Spec.Image.Repository) }
	return slices.ContainsFunc(slices.Collect(maps.Keys(s.images)), isSame) || s.digests.HasAny(ListKnownDigests(u).UnsortedList()...)
}

// listPods returns the current Pods and the successful runs that have an image's repository or its digest.
func (s *Survey) listPods(image candorv1alpha1.Artifact) pods {
	var found pods
	for repository, o := range s.images {
		isSame := IsSameRepository(repository, image.Repository)
		for _, p := range o.pods {
			if (isSame || (p.digest != "" && p.digest == image.Digest)) && (p.works || !p.isRun) {
				found = append(found, p)
			}
		}
	}
	return found
}

// FindNewestTag returns the newest tag that works and follows that of a running image, or an empty string.
func (s *Survey) FindNewestTag(running candorv1alpha1.Artifact) string {
	var newest string
	for _, p := range s.listPods(running) {
		if p.works && imageupdate.IsNewerTag(p.tag, cmp.Or(newest, running.Tag)) {
			newest = p.tag
		}
	}
	return newest
}

// Find returns the state Running with the latest start, Down or Pending for the Pods that have u's candidate, or nil if there are none.
func (s *Survey) Find(u *candorv1alpha1.ImageUpdate, c *candorv1alpha1.Candidate) *candorv1alpha1.StagingResult {
	if c.Chart != nil && !s.charts.Has(strings.ReplaceAll(c.Chart.Name+"-"+c.Chart.Version, "+", "_")) {
		return nil
	}

	var own pods
	for _, change := range imageupdate.Changes(u.Spec.Image, *c) {
		own = append(own, s.listPods(change.To).without(func(p pod) bool {
			_, isNew := identify(p.image, change.From, []release{{tag: change.To.Tag, digest: change.To.Digest}})
			return !isNew
		})...)
	}

	switch {
	case len(own) == 0:
		return nil
	case own.all(isDown):
		return &candorv1alpha1.StagingResult{State: candorv1alpha1.StagingDown}
	case own.all(works):
		return &candorv1alpha1.StagingResult{State: candorv1alpha1.StagingRunning, Trial: candorv1alpha1.Trial{StartTime: stamp(own.latestStart(s.Time))}}
	default:
		return &candorv1alpha1.StagingResult{State: candorv1alpha1.StagingPending}
	}
}
