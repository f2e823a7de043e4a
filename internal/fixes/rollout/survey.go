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
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/formats/imagename"
)

// Survey is what the Pods of a namespace show about each image. It finds the versions that no ImageUpdate has seen a rollout of. Its size
// grows with the images and their workloads, and not with the Pods.
type Survey struct {
	Time time.Time

	// owner is that of the namespace.
	ownerLabel, owner string
	// images has the containers with each image. A workload without Pods has none.
	images map[SurveyedImage]*Observation
	// users has the containers with each image.
	users map[SurveyedImage][]candorv1alpha1.AffectedContainer
}

// SurveyedImage is an image in a namespace.
type SurveyedImage struct {
	// Registry can be empty. Digest is empty until a node has pulled the image.
	Registry, Repository, Tag, Digest string
	// Owner is the value of the owner label on the Pod, or else on the namespace.
	Owner string
	// Chart is the result of LabelOfChart, if the Pod follows Helm's conventions.
	Chart string
}

// Artifact returns the image without its labels.
func (i SurveyedImage) Artifact() candorv1alpha1.Artifact {
	return candorv1alpha1.Artifact{Registry: i.Registry, Repository: i.Repository, Tag: i.Tag, Digest: i.Digest}
}

// LabelOfChart returns the value of the label helm.sh/chart.
func LabelOfChart(chart *candorv1alpha1.ChartUpdate) string {
	return strings.ReplaceAll(chart.Name+"-"+chart.Version, "+", "_")
}

// NewSurvey returns an empty Survey. ownerLabel and the namespace's owner can be empty.
func NewSurvey(now time.Time, ownerLabel, owner string) *Survey {
	return &Survey{
		Time: now, owner: owner, ownerLabel: ownerLabel,
		images: map[SurveyedImage]*Observation{}, users: map[SurveyedImage][]candorv1alpha1.AffectedContainer{},
	}
}

// AddPod includes all containers of a Pod.
func (s *Survey) AddPod(source *corev1.Pod) {
	for _, c := range slices.Concat(source.Spec.InitContainers, source.Spec.Containers) {
		reader := Observation{Time: s.Time, workload: workload{deadline: startDeadline}}
		reader.Container.Container = c.Name
		p, isRelevant := reader.readLonePod(source)
		if !isRelevant {
			continue
		}

		registry, repository := splitRepository(c.Image)
		image := SurveyedImage{
			Registry: registry, Repository: repository, Tag: p.tag, Digest: p.digest,
			Owner: cmp.Or(source.Labels[s.ownerLabel], s.owner), Chart: source.Labels["helm.sh/chart"],
		}
		s.observe(image).add(p)

		if owner := metav1.GetControllerOfNoCopy(source); owner != nil {
			s.addUser(image, candorv1alpha1.AffectedContainer{Kind: owner.Kind, Name: owner.Name, Container: c.Name})
		}
	}
}

// splitRepository returns the registry of a reference, and its repository as a scanner reports it.
func splitRepository(reference string) (registry, path string) {
	repository, _, _ := imagename.Split(reference)
	registry, path = imagename.CutRegistry(repository)
	if isHub := registry == "" || imagename.IsDockerHub(registry); isHub && !strings.Contains(path, "/") {
		return registry, "library/" + path
	}
	return registry, path
}

// AddImage notes that a container has an image, whether or not it has Pods now. It must follow AddPod, because a Pod shows more.
func (s *Survey) AddImage(image candorv1alpha1.Artifact, user candorv1alpha1.AffectedContainer) {
	if s.HasImage(func(known SurveyedImage) bool { return known.Digest == image.Digest && s.HasPods(known) }) {
		return
	}

	surveyed := SurveyedImage{Registry: image.Registry, Repository: image.Repository, Tag: image.Tag, Digest: image.Digest, Owner: s.owner}
	s.observe(surveyed)
	s.addUser(surveyed, user)
}

func (s *Survey) addUser(image SurveyedImage, user candorv1alpha1.AffectedContainer) {
	if !slices.Contains(s.users[image], user) {
		s.users[image] = append(s.users[image], user)
	}
}

// ListUsers returns the containers with one of the results of ListImages. Each names the Pod's controller, which can have an owner in turn.
func (s *Survey) ListUsers(image SurveyedImage) []candorv1alpha1.AffectedContainer {
	return s.users[image]
}

func (s *Survey) observe(image SurveyedImage) *Observation {
	if s.images[image] == nil {
		s.images[image] = &Observation{}
	}
	return s.images[image]
}

// ListImages returns the images in no particular order.
func (s *Survey) ListImages() []SurveyedImage { return slices.Collect(maps.Keys(s.images)) }

// HasImage reports whether one of the results of ListImages matches, without copying them.
func (s *Survey) HasImage(matches func(SurveyedImage) bool) bool {
	for image := range s.images {
		if matches(image) {
			return true
		}
	}
	return false
}

// HasPods reports whether a container has one of the results of ListImages.
func (s *Survey) HasPods(image SurveyedImage) bool { return len(s.images[image].pods) > 0 }

// Works reports whether a container works with one of the results of ListImages.
func (s *Survey) Works(image SurveyedImage) bool { return s.images[image].pods.has(works) }

// Sight returns what the Pods with some results of ListImages show together.
func (s *Survey) Sight(images []SurveyedImage) Sighting {
	var all pods
	for _, image := range images {
		all = append(all, s.images[image].pods...)
	}
	return all.sight(s.Time)
}
