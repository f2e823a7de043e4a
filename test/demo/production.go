// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package main

import (
	"context"
	"errors"
	"regexp"
	"strings"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/fixes/nextstep"
	"github.com/candor-dev/candor/test/support/builder"
)

const (
	production       = "production"
	environmentLabel = "environment"
	// stagingHours is the time for which the team's namespace must run a version before production gets it.
	stagingHours = 1
)

var (
	productionWeb = workload{production, "web"}
	// stagingLine matches the line of a pull request's description that reports the result in staging.
	stagingLine = regexp.MustCompile(`In staging`)
	// mergingFixes is for both environments. Its schedule is always open, so that the demo works at night and on weekends, and its
	// story is too short for a minimum age.
	mergingFixes = candorv1alpha1.Fixes{
		After: &candorv1alpha1.Staging{
			NamespaceSelector: &metav1.LabelSelector{MatchLabels: map[string]string{environmentLabel: "staging"}}, Hours: new(int32(stagingHours)),
		},
		Rules: &candorv1alpha1.FixRules{MinimumAgeHours: new(int32(0))},
		Merge: &candorv1alpha1.MergePolicy{Schedule: "* * * * *"},
	}
)

func newEnvironment(namespace, environment string) *corev1.Namespace {
	return &corev1.Namespace{ObjectMeta: metav1.ObjectMeta{Name: namespace, Labels: map[string]string{environmentLabel: environment}}}
}

// addProduction deploys the team's image to a second namespace, whose updates wait for the team's.
func (d *demo) addProduction(ctx context.Context) error {
	// A namespace can be staging only if one ClusterSignalPolicy selects both.
	environments := builder.ClusterPolicy("environments", []string{"trivy"})
	environments.Spec.NamespaceSelector = &metav1.LabelSelector{
		MatchExpressions: []metav1.LabelSelectorRequirement{{Key: environmentLabel, Operator: metav1.LabelSelectorOpExists}},
	}
	policy := builder.Policy(production, "default", []string{"trivy"})
	policy.Spec.Explanations = &candorv1alpha1.ExplanationPolicy{Mode: candorv1alpha1.ExplanationModeDisabled}

	d.commit(productionWeb, d.revisions[web].image)
	c := d.cluster.Client
	return errors.Join(
		c.Create(ctx, newEnvironment(production, "production")), c.Create(ctx, environments), c.Create(ctx, policy),
		d.addKustomization(ctx, productionWeb), d.deploy(ctx, productionWeb), d.enablePullRequests(ctx, production, mergingFixes),
	)
}

// showWait shows that production waits for the team's pull request.
func (d *demo) showWait(ctx context.Context) error {
	d.printStep("Production runs the same image. Its policy makes team-a its staging, so it gets no pull request yet:")
	return d.skipUntil(ctx, "production to wait for staging", func(ctx context.Context) (bool, error) {
		staged, stagedErr := d.getUpdate(ctx, web)
		u, err := d.getUpdate(ctx, productionWeb)
		if err := errors.Join(stagedErr, err, d.runScanJobs(ctx)); err != nil || u.Status.State != candorv1alpha1.UpdateStagingFirst {
			return false, err
		}
		message := nextstep.Of(u).Message
		if !strings.Contains(message, staged.Status.PullRequest.URL) {
			return false, nil
		}
		d.printIndented(string(u.Status.State) + ": " + strings.ReplaceAll(message, d.git.URL, "https://github.example.com"))
		return true, nil
	})
}

// showProduction shows the pull request that production gets once staging has run the version, and its merge.
func (d *demo) showProduction(ctx context.Context) error {
	d.printStep("The new version has run in staging for an hour, as that policy requires. Now Candor updates production:")
	d.clock.setLag(ciTime)
	if err := d.printPullRequest(ctx, stagingLine, productionWeb); err != nil {
		return err
	}

	d.passChecks()
	d.clock.skip(ciTime)
	if err := d.deployMerge(ctx, productionWeb); err != nil {
		return err
	}

	d.print("%s", d.style("1", "→ CI passed, and Candor merged #2. The fix has reached production without a person."))
	return nil
}
