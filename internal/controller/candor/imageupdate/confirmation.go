// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package imageupdate

import (
	"context"
	"errors"
	"fmt"
	"time"

	"k8s.io/apimachinery/pkg/util/sets"
	"k8s.io/utils/ptr"
	logf "sigs.k8s.io/controller-runtime/pkg/log"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/cluster/cache"
	"github.com/candor-dev/candor/internal/cluster/gitaccess"
	"github.com/candor-dev/candor/internal/findings/reader"
	"github.com/candor-dev/candor/internal/fixes/judgment"
	"github.com/candor-dev/candor/internal/fixes/manifest"
	"github.com/candor-dev/candor/internal/fixes/staging"
	"github.com/candor-dev/candor/internal/lifecycle/fault"
)

// This file has the last reading of staging before an automatic merge.

// readStaging adds to a check what staging's Pods and its files in Git show now.
func (r *Reconciler) readStaging(ctx context.Context, p *progress, c *candorv1alpha1.Candidate, check *judgment.TagCheck) error {
	check.HasReadStaging = true
	facts, err := r.staging.readFacts(ctx, p, confirmationAge)
	if facts == nil {
		return err
	}

	check.HasTroubleInStaging = facts.HasTrouble(p.u, c)
	if r.Charts.Git == nil {
		return nil
	}

	search := revertSearch{Reconciler: r, progress: p, candidate: c, start: r.Clock.Now(), checked: sets.New[staging.User]()}
	search.attempt = &renderAttempt{client: r.Client, clock: r.Clock, process: r.Process, u: p.u}
	isReverted, err := search.run(ctx, facts)

	switch {
	case err != nil:
		logf.FromContext(ctx).Error(err, "Failed to read staging's files in Git, so the merge waits")
		check.StagingInGit = judgment.Unreadable
	case isReverted:
		check.StagingInGit = judgment.Reverted
	}

	if !search.attempt.hasBegun { // the record can be that of an interrupted search for a chart
		return nil
	}
	return search.attempt.end()
}

// revertSearch looks in Git for a revert of the candidate that staging has yet to deploy.
type revertSearch struct {
	*Reconciler
	progress  *progress
	candidate *candorv1alpha1.Candidate
	attempt   *renderAttempt
	start     time.Time
	checked   sets.Set[staging.User]
}

func (s revertSearch) run(ctx context.Context, facts *staging.Facts) (bool, error) {
	ctx, cancel := context.WithTimeout(ctx, searchTimeout)
	defer cancel()

	for _, user := range facts.ListUsers(s.progress.u, s.candidate) {
		switch isReverted, err := s.checkUser(ctx, user); {
		case err != nil:
			return false, fmt.Errorf("checking %s %s/%s: %w", user.Container.Kind, user.Namespace, user.Container.Name, err)
		case isReverted:
			logf.FromContext(ctx).Info("Found a revert in staging, so the merge waits", "workload", user.Namespace+"/"+user.Container.Name)
			return true, nil
		}
	}
	return s.checkPullRequests(ctx, facts.ListPullRequests(s.progress.u, s.candidate))
}

// checkUser renders the files of a workload in this cluster, with the settings of its own namespace. It need not have an ImageUpdate.
func (s revertSearch) checkUser(ctx context.Context, user staging.User) (bool, error) {
	settings, err := cache.GetFixes(ctx, s.Client, user.Namespace, s.ClusterNamespace)
	if settings == nil || settings.Mode != candorv1alpha1.FixModePullRequest {
		return false, err
	}
	workload, exists, err := reader.Reader{Cluster: s.Cluster}.Resolve(ctx, user.Namespace, reader.Ref{Kind: user.Container.Kind, Name: user.Container.Name})
	if !exists {
		return false, err
	}

	user.Container = candorv1alpha1.AffectedContainer{Kind: workload.Kind, Name: workload.Name, Container: user.Container.Container}
	if s.checked.Has(user) {
		return false, nil
	}
	s.checked.Insert(user)

	u := &candorv1alpha1.ImageUpdate{Namespace: user.Namespace}
	u.Spec.Image = user.Image
	u.Spec.Containers = []candorv1alpha1.AffectedContainer{user.Container}

	git, err := s.openGit(ctx, gitaccess.Request{Update: u, Settings: settings, MayShare: true, SharedAfter: s.start})
	if err != nil {
		return false, omitMissingSetup(git, err)
	}

	inGit, err := git.ListImages(ctx, ptr.Deref(s.candidate.Chart, candorv1alpha1.ChartUpdate{}).Version, s.attempt.begin)
	return staging.IsReverted(user.Proven, inGit), err
}

// omitMissingSetup returns nil if the policy gives Candor no branch for a workload, as when a pipeline deploys it.
func omitMissingSetup(git *gitaccess.Session, err error) error {
	switch failure, isFault := errors.AsType[*fault.Fault](err); {
	case !isFault, failure.Reason == candorv1alpha1.ReasonOriginNotConfirmed: // the deployer may be failing to fetch a revert
		return err
	case git.IsRefused(), failure.Kind == fault.Terminal, failure.Reason == candorv1alpha1.ReasonSourcePinned:
		return nil
	default:
		return err
	}
}

// checkPullRequests reads the files that other clusters have changed, because only those clusters know how to render them.
func (s revertSearch) checkPullRequests(ctx context.Context, urls []string) (bool, error) {
	if len(urls) == 0 {
		return false, nil
	}

	u := s.progress.u
	git, err := s.openGit(ctx, gitaccess.Request{Update: u, Settings: s.progress.settings, MayShare: true})
	if err != nil {
		return false, err
	}

	proven := manifest.Image{Tag: s.candidate.Version(), Digest: s.candidate.Digest}
	for _, url := range urls {
		inGit, err := git.ListReplacements(ctx, url, proven)
		if isReverted := staging.IsReverted(proven, inGit); isReverted || err != nil {
			return isReverted, err
		}
	}
	return false, nil
}
