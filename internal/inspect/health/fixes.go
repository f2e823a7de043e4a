// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package health

import (
	"cmp"
	"fmt"
	"maps"
	"slices"
	"strings"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/util/sets"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/findings/policy"
	"github.com/candor-dev/candor/internal/findings/provider"
	"github.com/candor-dev/candor/internal/fixes/imageupdate"
	"github.com/candor-dev/candor/internal/fixes/nextstep"
)

// These reasons have a status or a check of their own. Any other reason that blocks an update is a warning.
var (
	scanFailures     = []string{candorv1alpha1.ReasonScanForbidden, candorv1alpha1.ReasonScanRefused}
	scanLimits       = []string{candorv1alpha1.ReasonScanIncomplete, candorv1alpha1.ReasonDeferralAtRisk}
	registryFailures = []string{
		candorv1alpha1.ReasonRegistryUnauthorized, candorv1alpha1.ReasonRegistryUnavailable,
		candorv1alpha1.ReasonChartUnauthorized, candorv1alpha1.ReasonChartUnavailable,
	}
	registryLimits = []string{
		candorv1alpha1.ReasonRegistryRateLimited, candorv1alpha1.ReasonRepositoryNotFound,
		candorv1alpha1.ReasonTooManyTags, candorv1alpha1.ReasonChartNotFound,
	}
)

// listPoliciesInMode returns the policies whose fixes have one of the modes.
func (c *Cluster) listPoliciesInMode(modes ...candorv1alpha1.FixMode) []subject {
	var selected []subject
	for _, p := range c.ClusterPolicies.Items {
		if p.Spec.Fixes != nil && slices.Contains(modes, p.Spec.Fixes.Mode) && provider.ScannerAmong(p.Spec.Providers) != "" {
			selected = append(selected, subjectOf(new(policy.FromCluster(&p))))
		}
	}
	for _, p := range c.Policies.Items {
		if p.Spec.Fixes != nil && slices.Contains(modes, p.Spec.Fixes.Mode) && provider.ScannerAmong(p.Spec.Providers) != "" {
			selected = append(selected, subjectOf(&p))
		}
	}
	return selected
}

func subjectOfUpdate(u *candorv1alpha1.ImageUpdate) subject {
	return subject{"ImageUpdate " + u.Namespace + "/" + u.Name, u.Generation, u.Status.Conditions}
}

// listAllUpdates includes the obsolete ImageUpdates, which show what has worked before a fix.
func (c *Cluster) listAllUpdates() []*candorv1alpha1.ImageUpdate {
	all := make([]*candorv1alpha1.ImageUpdate, len(c.Updates.Items))
	for i := range all {
		all[i] = &c.Updates.Items[i]
	}
	return all
}

// listUpdates omits the obsolete ImageUpdates. Their conditions no longer change, so their problems may be gone.
func (c *Cluster) listUpdates() []*candorv1alpha1.ImageUpdate {
	return slices.DeleteFunc(c.listAllUpdates(), func(u *candorv1alpha1.ImageUpdate) bool {
		return len(u.Spec.Containers) == 0 || u.Status.State == candorv1alpha1.UpdateObsolete
	})
}

// addUpdates adds the ImageUpdates whose condition has one of the reasons.
func (c *Check) addUpdates(status Status, updates []*candorv1alpha1.ImageUpdate, conditionType string, reasons ...string) {
	for _, u := range updates {
		s := subjectOfUpdate(u)
		if found := s.find(conditionType); slices.Contains(reasons, found.Reason) {
			c.add(status, s.name, found.Message)
		}
	}
}

// listSteps returns the missing steps of a setup, of which a condition has one in each line.
func (s subject) listSteps(conditionType string) []string {
	return strings.FieldsFunc(s.find(conditionType).Message, func(r rune) bool { return r == '\n' })
}

// addSteps adds one warning for each reason of the selected steps.
func (c *Check) addSteps(updates []*candorv1alpha1.ImageUpdate, selects func(*candorv1alpha1.ImageUpdate, nextstep.Step) bool) {
	names, messages := map[string][]string{}, map[string][]string{}
	for _, u := range updates {
		if step := nextstep.Of(u); selects(u, step) {
			names[step.Reason] = append(names[step.Reason], subjectOfUpdate(u).name)
			messages[step.Reason] = append(messages[step.Reason], step.Message)
		}
	}
	for _, reason := range slices.Sorted(maps.Keys(names)) {
		message := cmp.Or(messages[reason][0], reason)
		if len(slices.Compact(messages[reason])) > 1 {
			message = fmt.Sprintf("These updates have the reason %s, and kubectl candor updates -A shows each cause. The first cause is: %s", reason, message)
		}
		for _, name := range names[reason] {
			c.add(Warning, name, message)
		}
	}
}

// isHeldUpInGit reports whether a step comes from the check in Git, instead of the search for an image.
func isHeldUpInGit(u *candorv1alpha1.ImageUpdate, step nextstep.Step) bool {
	return step.Reason == string(candorv1alpha1.WaitOpenLimit) || step.Reason == subjectOfUpdate(u).find(candorv1alpha1.ConditionPullRequest).Reason
}

func checkImageUpdates(c *Cluster, check *Check) {
	check.addGap(c.Policies.Gap, c.ClusterPolicies.Gap, c.Updates.Gap)
	policies := c.listPoliciesInMode(candorv1alpha1.FixModeSuggest, candorv1alpha1.FixModePullRequest)
	if len(policies) == 0 {
		check.otherwise(Unused, "No policy enables fixes for a scanner.")
		return
	}
	for _, s := range policies {
		if !s.hasCurrent(candorv1alpha1.ConditionReady) {
			check.add(Pending, s.name, notProcessed)
			continue
		}
		forGit := sets.New(s.listSteps(candorv1alpha1.ConditionGitAvailable)...) // checkGit reports these
		if steps := slices.DeleteFunc(s.listSteps(candorv1alpha1.ConditionFixesBlocked), forGit.Has); len(steps) > 0 {
			check.add(Failed, s.name, strings.Join(steps, "\n"))
		}
	}
	check.addUpdates(Failed, c.listUpdates(), candorv1alpha1.ConditionReady, scanFailures...)
	check.addUpdates(Warning, c.listUpdates(), candorv1alpha1.ConditionReady, scanLimits...)
	check.addSteps(c.listUpdates(), func(u *candorv1alpha1.ImageUpdate, step nextstep.Step) bool {
		isReported := slices.Contains(slices.Concat(scanFailures, scanLimits, registryFailures, registryLimits), step.Reason)
		return step.State == nextstep.Blocked && !isReported && !isHeldUpInGit(u, step)
	})
	checkStaging(c, check)
	check.otherwise(OK, "Candor is set up to have newer images scanned. For the results, run: kubectl candor updates -A")
}

// addUnreadableChecks quotes only the first pull request of each repository, because all of them lack the same permission.
func (c *Check) addUnreadableChecks(updates []*candorv1alpha1.ImageUpdate) {
	messages := map[string]string{}
	for _, u := range updates {
		s, pr := subjectOfUpdate(u), u.Status.PullRequest
		found := s.find(candorv1alpha1.ConditionPullRequest)
		if pr.IsOpen() && pr.Caveat == candorv1alpha1.CaveatChecksUnreadable && found.Status == metav1.ConditionTrue {
			messages[pr.RepositoryHash] = cmp.Or(messages[pr.RepositoryHash], found.Message)
			c.add(Warning, s.name, messages[pr.RepositoryHash])
		}
	}
}

func checkGit(c *Cluster, check *Check) {
	check.addGap(c.Policies.Gap, c.ClusterPolicies.Gap, c.Updates.Gap)
	checkMerging(c, check)
	policies := c.listPoliciesInMode(candorv1alpha1.FixModePullRequest)
	if len(policies) == 0 {
		check.otherwise(Unused, "No policy opens pull requests.")
		return
	}
	allCanRead := true
	for _, s := range policies {
		if check.require(s, candorv1alpha1.ConditionGitAvailable) {
			check.addIfTrue(OK, s, candorv1alpha1.ConditionGitAvailable)
		} else {
			allCanRead = false
		}
	}
	for _, u := range c.listUpdates() {
		s := subjectOfUpdate(u)
		found := s.find(candorv1alpha1.ConditionPullRequest)
		class := imageupdate.ClassifyReason(found.Reason)
		if allCanRead && class.IsGitFailure && class.Progress == imageupdate.Blocked { // only a pull request shows whether the token can write
			check.add(Failed, s.name, found.Message)
		} else if pr := u.Status.PullRequest; pr != nil && pr.NeedsComment { // the comment can be a warning
			check.add(Warning, s.name, found.Message)
		}
	}
	check.addUnreadableChecks(c.listUpdates())
	checkLimits(c, check)
	// These are only warnings, because a cause such as an unlisted repository can be a decision.
	check.addSteps(c.listUpdates(), func(u *candorv1alpha1.ImageUpdate, step nextstep.Step) bool {
		isOfPolicy := !allCanRead && step.Reason == candorv1alpha1.ReasonGitHostNotAllowed
		class := imageupdate.ClassifyReason(step.Reason)
		isReported := isOfPolicy || class.IsGitFailure
		isRefused := class.Progress == imageupdate.NeedsPerson && !class.HasPullRequest && !class.MayOpen
		opensNothing := step.State == nextstep.Blocked || isRefused
		return opensNothing && !isReported && isHeldUpInGit(u, step)
	})
	if operating, s := c.operatingPolicy(); operating.Spec.Mode == candorv1alpha1.ModeAudit {
		check.add(Warning, s.name, "The mode is Audit, so Candor opens no pull requests.")
	}
}
