// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package main

import (
	"context"
	"errors"
	"fmt"
	"regexp"
	"slices"
	"strings"

	corev1 "k8s.io/api/core/v1"
	rbacv1 "k8s.io/api/rbac/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"
	"sigs.k8s.io/controller-runtime/pkg/client"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/findings/history"
	"github.com/candor-dev/candor/internal/fixes/imageupdate"
	"github.com/candor-dev/candor/test/fakes/gitserver"
	"github.com/candor-dev/candor/test/fakes/jobscanner"
	"github.com/candor-dev/candor/test/support/builder"
)

// essentialLine matches the lines of a pull request's description that the demo shows.
var essentialLine = regexp.MustCompile(`Candor merges|Candor rendered|the scan no longer finds|### Removed|` + newCVE)

// markup matches the parts of those lines that the Git server renders.
var markup = regexp.MustCompile("### |[*`[]|]\\(.*?\\)")

// showCandidates shows the verdicts on the newer tags.
func (d *demo) showCandidates(ctx context.Context) error {
	if err := d.waitForRenderer(); err != nil {
		return err
	}
	d.printStep("You enable pull requests and merges. Candor finds newer tags in the registry, and has Trivy Operator scan them:")
	_, betterErr := d.push("nginx", "1.27.5", betterScan)
	_, worseErr := d.push("nginx", "1.27.6", worseScan)
	if err := errors.Join(betterErr, worseErr, d.addKustomization(ctx, workloads...), d.enablePullRequests(ctx, team, mergingFixes), d.addProduction(ctx)); err != nil {
		return err
	}
	var u *candorv1alpha1.ImageUpdate
	err := d.skipUntil(ctx, "a proposal", func(ctx context.Context) (bool, error) {
		var err error
		u, err = d.getUpdate(ctx, web)
		return u.Status.Proposal != nil, errors.Join(err, d.runScanJobs(ctx))
	})
	if err != nil {
		return err
	}
	for _, c := range u.Status.Candidates {
		if c.Tag != u.Status.Proposal.Tag {
			d.printIndented(fmt.Sprintf("%s: %s", c.Verdict, c.Message))
		}
	}
	d.printIndented(fmt.Sprintf("%s: %s", u.Status.Proposal.Verdict, imageupdate.Describe(u)))
	return nil
}

// runScanJobs scans the candidates of both environments.
func (d *demo) runScanJobs(ctx context.Context) error {
	return errors.Join(jobscanner.Scan(ctx, d.cluster.Client, d.registry, team), jobscanner.Scan(ctx, d.cluster.Client, d.registry, production))
}

// getUpdate returns the ImageUpdate of the image that w runs. It is empty if Candor has not created it yet.
func (d *demo) getUpdate(ctx context.Context, w workload) (*candorv1alpha1.ImageUpdate, error) {
	u := &candorv1alpha1.ImageUpdate{}
	key := client.ObjectKey{Namespace: w.namespace, Name: imageupdate.Name(d.images[d.revisions[w].image])}
	return u, client.IgnoreNotFound(d.cluster.Client.Get(ctx, key, u))
}

// enablePullRequests gives the manager a token and its permissions, allows the Git server, and changes the SignalPolicy.
func (d *demo) enablePullRequests(ctx context.Context, namespace string, fixes candorv1alpha1.Fixes) error {
	secret := &corev1.Secret{ObjectMeta: metav1.ObjectMeta{Namespace: namespace, Name: "git"}, StringData: map[string]string{"token": gitserver.Token}}
	role, binding := builder.ScanRole(namespace)
	role.Rules = append(role.Rules, rbacv1.PolicyRule{
		APIGroups: []string{""}, Resources: []string{"secrets"}, ResourceNames: []string{secret.Name}, Verbs: []string{"get"},
	})
	operating := &candorv1alpha1.OperatingPolicy{ObjectMeta: metav1.ObjectMeta{Name: candorv1alpha1.OperatingPolicyName}}
	allowHost := client.RawPatch(types.MergePatchType, fmt.Appendf(nil, `{"spec":{"allowedGitHosts":[%q]}}`, d.git.URL))
	policy := builder.Policy(namespace, "default", nil)
	enable := client.MergeFrom(policy.DeepCopy())
	fixes.Mode = candorv1alpha1.FixModePullRequest
	policy.Spec.Fixes = &fixes
	policy.Spec.GitOpsRepo = &candorv1alpha1.GitOpsRepo{
		Provider: "github", Host: d.git.URL, Owner: gitserver.Owner, Repo: gitserver.Name, SecretRef: candorv1alpha1.SecretReference{Name: secret.Name},
	}
	c := d.cluster.Client
	return errors.Join(c.Create(ctx, secret), c.Create(ctx, role), c.Create(ctx, binding), c.Patch(ctx, operating, allowHost), c.Patch(ctx, policy, enable))
}

// showPullRequest shows the pull request as the Git server has it.
func (d *demo) showPullRequest(ctx context.Context) error {
	d.printStep("Candor opens a pull request. This is its title, an excerpt of its description, and its diff:")
	return d.printPullRequest(ctx, essentialLine, workloads...)
}

// printPullRequest waits for the pull request that updates the Deployments. Of its description, it prints the lines that match excerpt.
func (d *demo) printPullRequest(ctx context.Context, excerpt *regexp.Regexp, deployments ...workload) error {
	err := d.skipUntil(ctx, "a pull request", func(ctx context.Context) (bool, error) {
		u, err := d.getUpdate(ctx, deployments[0])
		return u.Status.State == candorv1alpha1.UpdatePullRequestOpen, errors.Join(err, d.runScanJobs(ctx))
	})
	if err != nil {
		return err
	}
	pulls := d.git.PullRequests()
	pull := pulls[len(pulls)-1]
	d.printIndented(fmt.Sprintf("#%d %s", pull.Number, pull.Title))
	for line := range strings.Lines(pull.Body) {
		if excerpt.MatchString(line) {
			d.printIndented(markup.ReplaceAllString(line, ""))
		}
	}
	for _, w := range deployments {
		file := fileOf(w)
		d.printDiff(file, d.git.File(pull.Base, file), d.git.File(pull.Branch, file))
	}
	return nil
}

// passChecks plays the CI of the latest pull request.
func (d *demo) passChecks() {
	pulls := d.git.PullRequests()
	d.git.Edit(pulls[len(pulls)-1].Number, func(p *gitserver.PullRequest) { p.Check = "success" })
}

// deployMerge waits for Candor's merge, and deploys it. It skips no time, because a reading of staging supports a merge for only two minutes.
func (d *demo) deployMerge(ctx context.Context, deployments ...workload) error {
	err := d.waitFor(ctx, "Candor to merge", func(ctx context.Context) (bool, error) {
		u, err := d.getUpdate(ctx, deployments[0])
		return u.Status.PullRequest != nil && u.Status.PullRequest.State == candorv1alpha1.PullRequestMerged, err
	})
	if err != nil {
		return err
	}
	return d.deploy(ctx, deployments...)
}

// showMerge shows that the scan of the merged image resolves the vulnerability.
func (d *demo) showMerge(ctx context.Context) error {
	d.passChecks()
	d.clock.setLag(mergeAge)
	if err := d.deployMerge(ctx, workloads...); err != nil {
		return err
	}
	d.printStep("CI passes, and Candor merges #1. Flux deploys the new image, and Trivy Operator's scan proves the fix:")
	if err := d.waitForFindings(ctx, "the Findings to be resolved", len(workloads), isFixed); err != nil {
		return err
	}
	return d.printPlugin(ctx, "^Resolved|WHEN|Detected|Fixed", "why", "deployment/web", "-n", team)
}

func isFixed(f candorv1alpha1.Finding) bool {
	return f.Status.VerificationOutcome == candorv1alpha1.OutcomeResolved && slices.ContainsFunc(history.ClosedEntries(f.Spec.History), isNewCVE)
}
