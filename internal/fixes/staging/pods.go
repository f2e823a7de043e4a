// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package staging

import (
	"maps"
	"slices"
	"strings"
	"sync"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/fixes/imageupdate"
	"github.com/candor-dev/candor/internal/fixes/rollout"
)

// Staging can have had a version since before the vulnerability was known, so that no ImageUpdate has seen its rollout. This file reads
// the evidence in its Pods instead. The candidate's stagingResult then keeps the trial.

// readPodsAlone is like readPods, but yields to a witness, which knows more. Another team's has the owner that its Pods may lack.
func (f Facts) readPodsAlone(u *candorv1alpha1.ImageUpdate, c *candorv1alpha1.Candidate, namespace string) evidence {
	pods := f.readPods(u, c, f.Surveys[namespace])
	if pods.likeness == different {
		return pods
	}

	knowsAsMuch := func(e evidence) bool { return e.likeness >= pods.likeness }
	for _, witness := range f.Witnesses {
		if witness.Namespace == namespace && slices.ContainsFunc(readWitness(u, c, witness), knowsAsMuch) {
			return evidence{}
		}
	}
	return pods
}

// readPods returns what a namespace's Pods show about u's candidate. The likeness is different if none has it.
func (f Facts) readPods(u *candorv1alpha1.ImageUpdate, c *candorv1alpha1.Candidate, survey *rollout.Survey) evidence {
	e := evidence{state: candorv1alpha1.StagingRunning, deployTime: metav1.NewTime(survey.Time).Rfc3339Copy(), hasOwner: true, isFromPods: true}
	previous := resultOf(c)
	hasBegun := previous.PodTrial != candorv1alpha1.Trial{} // it must still count while the workload sleeps

	byLikeness := map[likeness][]rollout.SurveyedImage{}
	for _, image := range listRelated(u, survey, c.Chart) {
		if likeness := compareImage(u, c, image); likeness != different && (survey.HasPods(image) || hasBegun) {
			byLikeness[likeness] = append(byLikeness[likeness], image)
			e.likeness = max(e.likeness, likeness)
			e.hasOwner = e.hasOwner && image.Owner != ""
		}
	}

	if e.likeness == different {
		return evidence{}
	}

	images := slices.Concat(byLikeness[same], byLikeness[part])
	if e.likeness != same {
		images = append(images, byLikeness[alike]...)
	}
	sighting := survey.Sight(images)
	if sighting.IsDown {
		e.state = candorv1alpha1.StagingDown
	}

	if previous.Alike && e.likeness == same {
		previous.PodTrial = candorv1alpha1.Trial{} // that was the trial of another build
	}
	end := previous.PodTrial.StartTime.Add(LengthOf(f.After))
	e.trial = sighting.Continue(previous.PodTrial, rollout.Renewal{IsAwaited: true, Ends: []time.Time{end}})
	return e
}

// compareImage is like compare for the image of a container. Only a label shows the version of a chart.
func compareImage(u *candorv1alpha1.ImageUpdate, c *candorv1alpha1.Candidate, image rollout.SurveyedImage) likeness {
	switch {
	case image.Digest == "":
		return different // until the pull, it can be any build of the tag
	case c.Chart != nil && image.Chart == rollout.LabelOfChart(c.Chart):
		return max(part, compare(u, c, identify(image.Repository, image.Tag, image.Digest, c.Chart.Version)))
	case c.Chart != nil:
		return different
	default:
		return compare(u, c, identify(image.Repository, image.Tag, image.Digest, ""))
	}
}

// NarrowTo returns Facts that give the same results for u and its present candidates. It removes the Surveys without a related image,
// because each method visits all Surveys, and most staging namespaces of a large cluster run other images.
func (f Facts) NarrowTo(u *candorv1alpha1.ImageUpdate) Facts {
	var charts []*candorv1alpha1.ChartUpdate
	for i := range u.Status.Candidates {
		charts = append(charts, u.Status.Candidates[i].Chart)
	}
	if offer := u.Status.Offer(); offer != nil {
		charts = append(charts, offer.Chart)
	}
	isRelated := matchRelated(u, charts...)

	all := f.Surveys
	f.Surveys = map[string]*rollout.Survey{}
	for namespace, survey := range all {
		if survey.HasImage(isRelated) {
			f.Surveys[namespace] = survey
		}
	}
	f.omitted += len(all) - len(f.Surveys)
	return f
}

// matchRelated returns a function that accepts the versions of u's image that its own team has, and the other images of the charts.
// A chart can be nil.
func matchRelated(u *candorv1alpha1.ImageUpdate, charts ...*candorv1alpha1.ChartUpdate) func(rollout.SurveyedImage) bool {
	digests := sync.OnceValue(func() []string { return ListDigests(u) })
	var chartLabels []string
	for _, chart := range charts {
		if chart != nil {
			chartLabels = append(chartLabels, rollout.LabelOfChart(chart))
		}
	}

	return func(image rollout.SurveyedImage) bool {
		if !isOwn(u.Spec.Owner, image.Owner) {
			return false
		}
		isInChart := slices.Contains(chartLabels, image.Chart)
		return isInChart || isNamedAlike(image.Repository, u.Spec.Image.Repository) || slices.Contains(digests(), image.Digest)
	}
}

// listRelated returns the images in a namespace that matchRelated accepts.
func listRelated(u *candorv1alpha1.ImageUpdate, survey *rollout.Survey, chart *candorv1alpha1.ChartUpdate) []rollout.SurveyedImage {
	isRelated := matchRelated(u, chart)
	return slices.DeleteFunc(survey.ListImages(), func(image rollout.SurveyedImage) bool { return !isRelated(image) })
}

// listImages returns the versions of u's image that its own staging has, whether or not they have Pods now.
func (f Facts) listImages(u *candorv1alpha1.ImageUpdate) []rollout.SurveyedImage {
	var list []rollout.SurveyedImage
	for _, survey := range f.Surveys {
		list = append(list, listRelated(u, survey, nil)...)
	}

	for _, witness := range f.listOwnWitnesses(u) {
		if len(witness.Spec.Containers) > 0 {
			name, version := imageupdate.RunningChart(witness)
			list = append(list, rollout.SurveyedImage{Tag: witness.Spec.Image.Tag, Chart: name + "-" + version})
		}
	}
	return list
}

// mayUpdate reports whether a workload with an image can still get a candidate.
func mayUpdate(image rollout.SurveyedImage, c *candorv1alpha1.Candidate) bool {
	if c.Chart == nil {
		return image.Tag == "" || image.Tag == c.Tag || imageupdate.IsMovingTag(image.Tag) || imageupdate.IsNewerTag(c.Tag, image.Tag)
	}

	version, isOfChart := strings.CutPrefix(image.Chart, c.Chart.Name+"-")
	isAhead := isOfChart && imageupdate.IsSmallerStep(c, &candorv1alpha1.Candidate{Chart: &candorv1alpha1.ChartUpdate{Version: version}})
	return !isAhead
}

// FindRunning returns the newest version of u's image or chart that works in its own staging, or an empty string unless that is an update.
func (f Facts) FindRunning(u *candorv1alpha1.ImageUpdate) string {
	for _, witness := range f.listOwnWitnesses(u) {
		for _, r := range witness.Status.Rollouts {
			if r.State != candorv1alpha1.RolloutRunning || !r.EndTime.IsZero() {
				continue
			}
			if ran := imageupdate.ParseNewer(u, r.Version()); ran != "" {
				return ran
			}
		}
	}

	newest := u.Spec.Image.Tag
	for _, survey := range f.Surveys {
		for _, image := range listRelated(u, survey, nil) {
			if image.Tag != newest && survey.Works(image) && imageupdate.IsNewerTag(image.Tag, newest) {
				newest = image.Tag
			}
		}
	}
	return imageupdate.ParseNewer(u, newest)
}

// FindVersion is like FindRunning, but also finds a version that staging is about to run.
func (f Facts) FindVersion(u *candorv1alpha1.ImageUpdate) string {
	if version := f.FindRunning(u); version != "" {
		return version
	}

	for _, witness := range f.listOwnWitnesses(u) {
		if version := imageupdate.ParseNewer(u, imageupdate.PinnedTag(&witness.Status)); version != "" {
			return version
		}
	}
	return ""
}

// DependsOnPods reports whether a later Survey can bring news about u's candidate that no witness would.
func (f Facts) DependsOnPods(u *candorv1alpha1.ImageUpdate, c *candorv1alpha1.Candidate) bool {
	hasPods := func(namespace string) bool { return f.readPodsAlone(u, c, namespace).likeness != different }
	isUnknown := imageupdate.StagingStateOf(c) == candorv1alpha1.StagingUnknown || len(f.listOwnWitnesses(u)) == 0
	return len(f.Surveys)+f.omitted > 0 && (isUnknown || slices.ContainsFunc(slices.Collect(maps.Keys(f.Surveys)), hasPods))
}

// HasTrouble reports whether the Surveys show Pods with u's candidate that do not work, or have kept crashing since its trial began. A
// witness can lag behind them.
func (f Facts) HasTrouble(u *candorv1alpha1.ImageUpdate, c *candorv1alpha1.Candidate) bool {
	return slices.ContainsFunc(slices.Collect(maps.Values(f.Surveys)), func(survey *rollout.Survey) bool {
		e := f.readPods(u, c, survey)
		hasCrashedSince := e.trial.Interrupted && e.trial.StartTime.After(resultOf(c).Trial.StartTime.Time)
		return e.likeness != different && (hasCrashedSince || e.trial.StartTime.IsZero())
	})
}
