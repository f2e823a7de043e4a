// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package imageupdate

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"slices"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/cluster/cache"
	"github.com/candor-dev/candor/internal/cluster/chartsource"
	"github.com/candor-dev/candor/internal/cluster/gitaccess"
	"github.com/candor-dev/candor/internal/cluster/origins"
	"github.com/candor-dev/candor/internal/fixes/charts"
	"github.com/candor-dev/candor/internal/fixes/chartupdate"
	"github.com/candor-dev/candor/internal/fixes/deployer"
	"github.com/candor-dev/candor/internal/fixes/imageupdate"
	"github.com/candor-dev/candor/internal/fixes/origin"
	"github.com/candor-dev/candor/internal/fixes/render"
	"github.com/candor-dev/candor/internal/lifecycle"
	"github.com/candor-dev/candor/internal/lifecycle/fault"
)

const (
	// chartSearchTimeout includes downloads, renderings and the wait for other renderings. A later search reuses what is done.
	chartSearchTimeout = 90 * time.Second
	// gitRecheck is the time until Candor reads a release from Git again after a failure.
	gitRecheck = 15 * time.Minute
)

// releaseLabels holds the labels by which charts usually mark their workloads.
var releaseLabels = []string{"app.kubernetes.io/instance", "helm.sh/chart", "release"}

// Charts finds the newer versions of the charts that set images.
type Charts struct {
	Finder *chartupdate.Finder
	Opener *chartsource.Opener
	// Capabilities returns the version and the APIs of the cluster.
	Capabilities func() (deployer.Capabilities, error)
	// Git is nil if the pullrequest controller is disabled.
	Git *gitaccess.Client
}

// searchChart searches for the chart that sets the image, if that is due. If no chart sets the image, the search among tags remains due.
func (r *Reconciler) searchChart(ctx context.Context, p *progress) error {
	u, now := p.u, r.Clock.Now()
	if imageupdate.IsScanRunning(u) {
		return nil
	}
	// A change to another image can be an upgrade of the release.
	haveEntriesChanged, entriesErr := r.releases.trackEntries(ctx, u)
	hasReleaseChanged, releaseErr := r.hasReleaseChanged(ctx, p)
	isDue := haveEntriesChanged || hasReleaseChanged || isSearchDue(u, p.settings, now) || chartupdate.HasGitRecovered(&u.Status)
	if err := errors.Join(entriesErr, releaseErr); err != nil || !isDue {
		return err
	}
	s, err := r.runChartSearch(ctx, p)
	if err != nil {
		return err
	}
	storeChartSearch(p, s, chartupdate.Next(&u.Status, s.Outcome), now)
	_, err = r.releases.trackEntries(ctx, u)
	return err
}

// chartSearch is a search that has ended.
type chartSearch struct {
	chartupdate.Outcome
	// condition has no reason if no chart sets the image.
	condition metav1.Condition
	// newest is the value for status.registryCheck.newestChartVersion.
	newest string
	// pinned is the value for status.registryCheck.pinnedRepositories.
	pinned []string
	// delay is the time until the next search.
	delay time.Duration
}

func (r *Reconciler) runChartSearch(ctx context.Context, p *progress) (chartSearch, error) {
	u, settings := p.u, p.settings
	ctx, cancel := context.WithTimeout(ctx, chartSearchTimeout)
	defer cancel()
	s := chartSearch{condition: metav1.Condition{Type: candorv1alpha1.ConditionChartAvailable}, delay: searchIntervalOf(u, r.Clock.Now())}
	deployment, err := r.findDeployment(ctx, p)
	if err != nil {
		return s, err
	}
	if last := u.Status.RegistryCheck; last != nil { // a failed search keeps the candidates too
		s.pinned = last.PinnedRepositories
	}

	attempt := &renderAttempt{client: r.Client, clock: r.Clock, process: r.Process, u: u}
	found, err := r.findChart(ctx, u, settings, deployment, attempt)
	if err := attempt.end(); err != nil {
		return s, err
	}
	s.Release = stateOf(deployment.Origin)
	s.IsGitUnread = attempt.isGitUnread
	if found != nil {
		s.pinned = chartupdate.ListPinned(found.Candidates)
		s.Candidates, err = r.resolveVersions(ctx, u, settings, found)
	}
	switch f, isFault := errors.AsType[*fault.Fault](err); {
	case isFault && !errors.Is(ctx.Err(), context.Canceled):
		s.Failure, s.delay = f.Reason, f.After
		s.condition.Status, s.condition.Reason, s.condition.Message = metav1.ConditionFalse, f.Reason, f.Error()
	case err != nil:
		return s, err
	case found != nil:
		s.IsListed = true
		s.newest = found.Newest
		s.Unread = found.Unread()
		s.condition.Status, s.condition.Reason, s.condition.Message = describeVersions(found, settings)
	}
	return s, nil
}

func storeChartSearch(p *progress, s chartSearch, next chartupdate.State, now time.Time) {
	u := p.u
	p.chartState = next.Chart
	p.hasSearched = s.IsListed
	u.Status.Candidates = next.Candidates
	u.Status.SetOffer(next.Proposal)
	if s.condition.Reason == "" {
		lifecycle.RemoveCondition(u, s.condition.Type)
	} else {
		lifecycle.SetCondition(u, now, s.condition)
	}
	switch {
	case next.IsSetByChart():
		lifecycle.RemoveCondition(u, candorv1alpha1.ConditionRegistryAvailable)
		u.Status.RegistryCheck = p.newCheck(candorv1alpha1.SearchChart, now.Add(s.delay))
		u.Status.RegistryCheck.NewestChartVersion = s.newest
		u.Status.RegistryCheck.PinnedRepositories = s.pinned
		u.Status.RegistryCheck.ReleaseHash = s.Release.Declared
		u.Status.RegistryCheck.RevisionHash = s.Release.Revision
	case isSetByChart(u):
		u.Status.RegistryCheck = nil
	case u.Status.RegistryCheck != nil:
		u.Status.RegistryCheck.ChartState = next.Chart
	}
}

// describeVersions names the first version that Candor cannot compare, if there is one.
func describeVersions(found *chartupdate.Result, settings *imageupdate.Settings) (status metav1.ConditionStatus, reason, message string) {
	if i := slices.IndexFunc(found.Candidates, func(c chartupdate.Candidate) bool { return c.Reason != "" && !c.IsOptional() }); i >= 0 {
		return metav1.ConditionFalse, found.Candidates[i].Reason, found.Candidates[i].Message
	}
	message = fmt.Sprintf("Chart %s %s sets the image, and has %s.", found.Name, found.CurrentVersion,
		imageupdate.DescribeNewer(found.Newer, settings.Scope))
	if found.Omitted != "" {
		message += " Candor renders the chart without " + found.Omitted + ", so it does not compare containers that depend on them."
	}
	return metav1.ConditionTrue, candorv1alpha1.ReasonVersionsListed, message
}

// findChart returns nil if no downloaded chart sets the image.
func (r *Reconciler) findChart(
	ctx context.Context, u *candorv1alpha1.ImageUpdate, settings *imageupdate.Settings, deployment origins.Deployment, attempt *renderAttempt,
) (*chartupdate.Result, error) {
	isHidden := isSetByChart(u) && isUnreadable(deployment.Origin)
	if o := deployment.Origin; isHidden || awaitsFlux(o) {
		return nil, &fault.Fault{Kind: fault.Wait, After: gitRecheck, Reason: candorv1alpha1.ReasonChartUnavailable, Err: o.Problem}
	}
	if o := deployment.Origin; lacksSource(o) && !chartupdate.MayPin(o.Release.Values, u.Spec.Image) {
		return nil, &fault.Fault{Kind: fault.Wait, After: gitRecheck, Reason: candorv1alpha1.ReasonChartNotFound, Err: o.Problem}
	}
	q, err := r.readRelease(ctx, u, settings, deployment, attempt)
	if q == nil {
		return nil, err
	}
	capabilities, err := r.Charts.Capabilities()
	if err != nil {
		return nil, err
	}
	q.Source.KubeVersion = capabilities.KubeVersion
	q.Source.APIVersions = capabilities.APIVersions
	others, err := r.releases.listOthers(ctx, u)
	if err != nil {
		return nil, err
	}
	for _, member := range append(others, u) {
		q.Pinned = cmp.Or(imageupdate.PinnedTag(&member.Status), q.Pinned)
	}
	if o := deployment.Origin; hasRemoteChart(o) {
		q.Deployed = render.Chart{Name: o.Release.Chart.Name, Version: cmp.Or(o.Release.Chart.Deployed, o.Release.Chart.Version)}
	}
	q.Namespace, q.Image, q.Containers, q.Scope = u.Namespace, u.Spec.Image, deployment.Containers, settings.Scope
	q.IsExploited = u.Spec.Urgency.Exploited
	q.ListRunning = func(ctx context.Context) ([]candorv1alpha1.Artifact, error) { return r.running.list(ctx, u) }
	q.Others = imageupdate.OtherVersions(&u.Status)
	q.Kept = settings.KeptVersion(&u.Status)
	q.Retry = u.Annotations[candorv1alpha1.AnnotationRetry]
	last := u.Status.RegistryCheck
	q.Freshness = freshnessFor(u, settings, r.Clock.Now())
	q.WasReproduced = last != nil && last.ChartState == candorv1alpha1.ChartReproduced
	q.BeforeRender = attempt.begin
	q.Open = func(ctx context.Context, chart render.Chart) (charts.Source, error) {
		return r.Charts.Opener.Open(ctx, deployment.Origin, settings, chart)
	}
	found, err := r.Charts.Finder.Find(ctx, *q)
	_, isFault := errors.AsType[*fault.Fault](err)
	switch {
	case err == nil || isFault:
		return found, err
	case hasRemoteChart(deployment.Origin) || isSetByChart(u):
		return nil, cannotRead(err)
	default: // the PullRequest condition reports that Git cannot be read
		attempt.isGitUnread = true
		return nil, nil
	}
}

func freshnessFor(u *candorv1alpha1.ImageUpdate, settings *imageupdate.Settings, now time.Time) charts.Freshness {
	switch {
	case isSearchRequested(u, settings):
		return charts.Current
	case imageupdate.AwaitsFixForNewExploit(u, now), imageupdate.NeedsRecentList(u):
		return charts.Recent
	default:
		return charts.Shared
	}
}

// isUnreadable reports whether Candor was not allowed to read the resources that name the chart.
func isUnreadable(o *origin.Origin) bool {
	return o != nil && o.Problem != nil && o.Problem.IsDenied && !hasRemoteChart(o)
}

// awaitsFlux reports whether Flux has not accepted the source in the current spec of a HelmRelease.
func awaitsFlux(o *origin.Origin) bool {
	return o != nil && o.Kind == origin.KindHelmRelease && o.Release == nil
}

// lacksSource reports whether a HelmRelease names a chart repository that does not exist.
func lacksSource(o *origin.Origin) bool {
	if o == nil || o.Release == nil || o.Problem == nil {
		return false
	}
	return o.Release.Chart.Repository+o.Release.Chart.Path == "" && o.Problem.Reason == candorv1alpha1.ReasonOriginNotFound
}

func hasRemoteChart(o *origin.Origin) bool {
	return o != nil && o.Release != nil && o.Release.Chart.Repository != ""
}

// readRelease returns what to render, or nil if no downloaded chart can be involved. It reads Git only if the cluster does not say enough.
func (r *Reconciler) readRelease(
	ctx context.Context, u *candorv1alpha1.ImageUpdate, settings *imageupdate.Settings, d origins.Deployment, attempt *renderAttempt,
) (*chartupdate.Query, error) {
	o := d.Origin
	needsGit, err := r.needsGit(ctx, u, settings, o)
	if err != nil {
		return nil, err
	}
	if needsGit {
		q, err := r.readGit(ctx, u, settings, d, attempt)
		hasNoFallback := !hasRemoteChart(o) || u.Status.Offer() != nil // the cluster has only a part of the values
		switch {
		case q != nil:
			return q, nil
		case err != nil && isSetByChart(u) && hasNoFallback: // an outage must not close the pull request
			return nil, cannotRead(err)
		case err != nil:
			attempt.isGitUnread = true
		}
	}
	if !hasRemoteChart(o) {
		return nil, nil
	}
	return &chartupdate.Query{Source: render.Source{Chain: o.Source.Chain[len(o.Source.Chain)-1:], Related: o.Source.Related}}, nil
}

// readGit returns the release as Git defines it, or nil if no root yields u's workloads.
func (r *Reconciler) readGit(
	ctx context.Context, u *candorv1alpha1.ImageUpdate, settings *imageupdate.Settings, d origins.Deployment, attempt *renderAttempt,
) (*chartupdate.Query, error) {
	git, err := r.openGit(ctx, gitaccess.Request{Update: u, Settings: settings, Deployment: &d})
	if err != nil {
		return nil, err
	}
	return git.ReadRelease(ctx, attempt.begin)
}

// openGit adds the ImageUpdate's record and the allowed hosts to the request.
func (r *Reconciler) openGit(ctx context.Context, request gitaccess.Request) (*gitaccess.Session, error) {
	if record := request.Update.Status.PullRequest; record != nil {
		request.Record = *record
	}
	operating, err := cache.GetOperatingPolicy(ctx, r.Client)
	if err != nil {
		return nil, err
	}
	if operating != nil {
		request.AllowedHosts = operating.Spec.AllowedGitHosts
	}
	return r.Charts.Git.Open(ctx, request)
}

// needsGit reports whether Git can be read, and may have a chart or values that the cluster does not show.
func (r *Reconciler) needsGit(ctx context.Context, u *candorv1alpha1.ImageUpdate, settings *imageupdate.Settings, o *origin.Origin) (bool, error) {
	switch {
	case r.Charts.Git == nil || settings.Mode != candorv1alpha1.FixModePullRequest:
		return false, nil
	case hasRemoteChart(o):
		return o.Release.HasOtherValues, nil
	case o != nil && o.Kind != "":
		return o.Kind != origin.KindKustomization, nil // Flux does not expand helmCharts
	case settings.GitOpsRepo == nil:
		return false, nil
	}
	// Without an origin, Candor must render each root in the paths. It does so only for a workload that looks like part of a release.
	w, err := r.workloads.readFirst(ctx, u)
	return isSetByChart(u) || slices.ContainsFunc(releaseLabels, func(label string) bool { return w.pod.Labels[label] != "" }), err
}

func cannotRead(err error) error {
	cause := fmt.Errorf("Candor cannot render the release, and will retry: %s", fault.OneLine(err.Error(), 600)) //nolint:staticcheck // a condition's message
	return &fault.Fault{Kind: fault.Wait, After: gitRecheck, Reason: candorv1alpha1.ReasonChartUnavailable, Err: cause}
}
