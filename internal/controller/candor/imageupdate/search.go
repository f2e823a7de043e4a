// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package imageupdate

import (
	"context"
	"strings"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/cluster/fixsetup"
	"github.com/candor-dev/candor/internal/fixes/imageupdate"
	"github.com/candor-dev/candor/internal/lifecycle"
)

const (
	// searchInterval is the time between two searches for candidates.
	searchInterval = 6 * time.Hour
	// exploitSearchInterval applies while no proposal removes a newly exploited vulnerability, whose fix can be published at any moment.
	exploitSearchInterval = time.Hour
)

func searchIntervalOf(u *candorv1alpha1.ImageUpdate, now time.Time) time.Duration {
	if imageupdate.AwaitsFixForNewExploit(u, now) {
		return exploitSearchInterval
	}
	return searchInterval
}

// listCandidates updates the candidates and their ages.
func (r *Reconciler) listCandidates(ctx context.Context, p *progress) error {
	earlier := p.u.Status.Candidates
	isRequested := isSearchRequested(p.u, p.settings)
	if err := r.searchCandidates(ctx, p); err != nil {
		return err
	}
	if p.hasSearched {
		retryInspections(p.u.Status.Candidates, isRequested)
		if err := r.recordSighting(ctx, p, earlier); err != nil {
			return err
		}
	}

	others, err := r.releases.listOthers(ctx, p.u)
	if err != nil {
		return err
	}
	imageupdate.ApplyRollbacks(p.u, others)
	imageupdate.ApplyScope(p.u, p.settings.Scope)
	p.settings.ApplyMinimumAge(&p.u.Status, r.Clock.Now())
	return nil
}

// retryInspections removes the verdicts that a registry's passing state can have caused.
func retryInspections(candidates []candorv1alpha1.Candidate, isRequested bool) {
	for i, c := range candidates {
		switch {
		case isRequested && c.MissingPlatforms != "": // a user can have the platforms read again
			candidates[i] = imageupdate.WithoutInspection(c)
		case c.Chart != nil, c.AdviceOnly: // the search for tags has decided this for its own candidates
			candidates[i] = imageupdate.RetryIfUnavailable(c)
		}
	}
}

// searchCandidates searches for versions of the chart that sets the image, or else for tags. The candidates do not change during a scan.
func (r *Reconciler) searchCandidates(ctx context.Context, p *progress) error {
	u, settings := p.u, p.settings
	if settings.Namespace == "" {
		p.result = notReady(candorv1alpha1.ReasonScanForbidden, fixsetup.NoNamespace)
		p.isDone = true
		r.scans.dequeue(u)
		return nil
	}
	if check := u.Status.RegistryCheck; check != nil {
		p.chartState = check.ChartState
	}
	if err := r.searchChart(ctx, p); err != nil {
		return err
	}
	if isSetByChart(u) {
		return r.releases.trackCompanions(ctx, u)
	}
	isComparable, err := r.hasComparableTag(ctx, u)
	if err != nil {
		return err
	}
	earlier := u.Status.Candidates
	isRequested := isSearchRequested(u, settings)
	if isComparable {
		err = r.searchRegistry(ctx, p)
	} else {
		err = r.skipUnversioned(ctx, p)
	}
	if err == nil && p.hasSearched {
		err = r.searchBuilds(ctx, p, earlier, isRequested)
	}
	if err != nil {
		return err
	}
	return r.releases.trackCompanions(ctx, u)
}

// isSetByChart reports whether u's candidates are versions of a chart instead of tags.
func isSetByChart(u *candorv1alpha1.ImageUpdate) bool {
	return imageupdate.KindOf(u) == candorv1alpha1.SearchChart
}

// hasComparableTag reports whether the image's tag is a version, can move, or is pinned to a digest that a new image can replace.
func (r *Reconciler) hasComparableTag(ctx context.Context, u *candorv1alpha1.ImageUpdate) (bool, error) {
	if imageupdate.IsVersioned(u.Spec.Image.Tag) || imageupdate.IsFloating(u.Spec.Image) {
		return true, nil
	}
	return r.workloads.isPinned(ctx, u)
}

// skipUnversioned is the search for an image that can have no proposal. Its digest may have run under a version tag before.
func (r *Reconciler) skipUnversioned(ctx context.Context, p *progress) error {
	u, now := p.u, r.Clock.Now()
	if imageupdate.KindOf(u) != candorv1alpha1.SearchNone {
		lifecycle.RemoveCondition(u, candorv1alpha1.ConditionRegistryAvailable)
		if err := r.withdraw(ctx, u); err != nil {
			return err
		}
	} else if imageupdate.IsScanRunning(u) || !isSearchDue(u, p.settings, now) {
		return nil
	}
	next := now.Add(searchIntervalOf(u, now))
	if p.chartState == candorv1alpha1.ChartAwaitingGit {
		next = now.Add(gitRecheck)
	}
	u.Status.Candidates = nil
	u.Status.RegistryCheck = p.newCheck(candorv1alpha1.SearchNone, next)
	p.hasSearched = true
	return nil
}

// searchInputs changes with the settings for the search, and with the exploited vulnerabilities that have a fix.
func searchInputs(kind candorv1alpha1.SearchKind, u *candorv1alpha1.ImageUpdate, settings *imageupdate.Settings) string {
	inputs := hashSettings(u, settings) + u.Spec.Urgency.ExploitsHash
	if kind == candorv1alpha1.SearchChart { // a stored search without this mark has not compared the resources, and must be repeated
		return inputs + "-compared"
	}
	return inputs
}

// isSearchRequested reports whether the settings or the retry annotation have changed since the most recent search.
func isSearchRequested(u *candorv1alpha1.ImageUpdate, settings *imageupdate.Settings) bool {
	last := u.Status.RegistryCheck
	if last == nil {
		return false
	}

	hasOtherNetwork := last.NetworkHash != "" && last.NetworkHash != settings.NetworkHash // versions before 0.13.0 stored none
	return hasOtherNetwork || !strings.HasPrefix(last.InputsHash, hashSettings(u, settings))
}

func hashSettings(u *candorv1alpha1.ImageUpdate, settings *imageupdate.Settings) string {
	fields := []string{u.Spec.Image.Tag, string(settings.Scope), settings.RegistrySecret, u.Annotations[candorv1alpha1.AnnotationRetry]}
	if settings.IsCluster() {
		fields = append(fields, settings.Namespace)
	}
	if coupling := u.Status.Coupling; coupling != nil {
		fields = append(fields, coupling.CRDs)
		for _, image := range coupling.Companions {
			fields = append(fields, image.Repository)
		}
	}
	return imageupdate.Hash(append(fields, imageupdate.OtherInputs(&u.Status)...)...)
}

// isSearchDue reports whether the most recent search for candidates has expired, is outdated, or had other inputs.
func isSearchDue(u *candorv1alpha1.ImageUpdate, settings *imageupdate.Settings, now time.Time) bool {
	last := u.Status.RegistryCheck
	if last == nil || isSearchRequested(u, settings) || imageupdate.IsSearchOutdated(u) {
		return true
	}
	return last.InputsHash != searchInputs(last.Kind, u, settings) || !now.Before(last.NextTime.Time)
}

func (p *progress) newCheck(kind candorv1alpha1.SearchKind, next time.Time) *candorv1alpha1.RegistryCheck {
	return &candorv1alpha1.RegistryCheck{
		Kind: kind, ChartState: p.chartState, NextTime: metav1.NewTime(next).Rfc3339Copy(), InputsHash: searchInputs(kind, p.u, p.settings),
		NetworkHash: p.settings.NetworkHash, StagingVersion: p.settings.StagingVersion, FixableHash: imageupdate.SearchedFixes(p.u),
	}
}

// timeUntilSearch returns the time until a search can be due, or zero if another event comes first.
func (r *Reconciler) timeUntilSearch(p *progress) time.Duration {
	check := p.u.Status.RegistryCheck
	if check == nil || imageupdate.IsScanRunning(p.u) || p.settings.Namespace == "" {
		return 0
	}
	remaining := lifecycle.UntilTime(check.NextTime.Time, r.Clock.Now())
	if check.ReleaseHash != "" {
		return lifecycle.Earliest(remaining, releaseRecheck)
	}
	return remaining
}
