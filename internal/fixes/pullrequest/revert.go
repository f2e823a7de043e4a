// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package pullrequest

import (
	"cmp"
	"fmt"
	"path"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/fixes/forge"
	"github.com/candor-dev/candor/internal/fixes/imageupdate"
	"github.com/candor-dev/candor/internal/fixes/merge"
	"github.com/candor-dev/candor/internal/fixes/rollout"
	"github.com/candor-dev/candor/internal/lifecycle/fault"
)

// This file is for the pull request that goes back after one of Candor's own merges has failed.

// AdoptMerge returns the Record with the merge that another image of the release has made, if this one has failed with it, or is blocked.
func AdoptMerge(f Facts) Record {
	holder := merge.FindHolder(f.Update, f.Surroundings.Others)
	if holder == nil {
		return f.Record
	}

	theirs := holder.Status.PullRequest
	f.Record.AutomaticMerge = theirs.AutomaticMerge.DeepCopy()
	if f.Record.RepositoryHash == "" {
		f.Record.GitLocation = theirs.GitLocation
	}
	return f.Record
}

// NeedsRevert reports whether the Record's automatic merge has failed.
func NeedsRevert(f Facts) bool {
	updates := f.listUpdates()
	return merge.NeedsRevert(updates[len(updates)-1], f.Surroundings.Others)
}

// MustCheckRevert reports whether there is a revert to open, to follow or to close.
func MustCheckRevert(f Facts) bool {
	switch m := f.Record.AutomaticMerge; {
	case m == nil, f.IsAudit:
		return false
	case m.RevertState == candorv1alpha1.PullRequestOpen:
		return true
	case m.RevertState == candorv1alpha1.PullRequestMerged, m.RevertState == candorv1alpha1.PullRequestDeclined: // a person has decided
		return false
	default:
		return NeedsRevert(f)
	}
}

// RevertBranch depends only on the merge, so that a restarted manager and the other images of a release find the same pull request.
func RevertBranch(f Facts) string {
	m := f.Record.AutomaticMerge
	return fmt.Sprintf("%srevert-%.20s-%.10s", BranchPrefix(f.Settings.Rules), plain(path.Base(m.URL)), Hash(m.URL))
}

// RevertTitle returns the title and the subject of the commit.
func RevertTitle(f Facts) string {
	chart, _ := imageupdate.RunningChart(f.Update)
	name := cmp.Or(chart, path.Base(f.Update.Spec.Image.Repository))

	title := fmt.Sprintf("Go back from %.60s %.80s in %s", plain(name), plain(f.Record.AutomaticMerge.Version), f.Update.Namespace)
	return fault.OneLine(WithPrefix(title, f.Settings.Rules), forge.MaxTitle)
}

// RevertBody names no vulnerability, so it suits any repository.
func RevertBody(f Facts, owner string) string {
	m := f.Record.AutomaticMerge
	var problem string
	if r := rollout.FindAlarm(f.Update); r != nil && r.Cause != "" { // otherwise, another image of the release has the alarm
		problem = " For " + code(r.Container.Kind+"/"+r.Container.Name) + ", the cause is that " + rollout.DescribeCause(r.Cause) + "."
	}

	return fmt.Sprintf("**Namespace %s does not work with %s.**%s Candor merged that version with %s at %s.\n\n"+
		"This pull request restores the previous version, and with it the vulnerabilities that the update removed. "+
		"**Before you merge it, check that the new version has not changed its data.**\n\n"+
		"Candor never merges this pull request, and closes it if the workload recovers. Until the failure ends, Candor merges nothing else "+
		"into the namespace.\n\n%s",
		code(f.Update.Namespace), code(m.Version), problem, m.URL, m.Time.UTC().Format(imageupdate.MinuteLayout), ownerMarker(owner))
}

// ObserveRevert records the state of the revert.
func ObserveRevert(r Record, pull *forge.PullRequest) Record {
	m := r.AutomaticMerge.DeepCopy()
	m.RevertURL = URL(pull)

	switch {
	case pull.State == forge.Open:
		m.RevertState = candorv1alpha1.PullRequestOpen
	case pull.State == forge.Merged:
		m.RevertState = candorv1alpha1.PullRequestMerged
	case IsClosedBody(pull.Body):
		m.RevertState = candorv1alpha1.PullRequestClosed
	default:
		m.RevertState = candorv1alpha1.PullRequestDeclined
	}

	r.AutomaticMerge = m
	return r
}
