// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package main

import (
	"context"
	"fmt"
	"slices"
	"strconv"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
)

const (
	// fewRules is the number of rules with which a larger number is compared.
	fewRules = 30
	// newRules is the number of rules whose average cost is measured. One rule can cost as little as a clock tick.
	newRules = 10
)

// rulesBench measures what ClusterSuppressions cost that match nothing.
type rulesBench struct {
	*bench
	count int
	// Each array has the manager's CPU time with no or few rules, and with --rules.
	restartCosts, ruleCosts [2]time.Duration
	restartPeaks            [2]int
}

func (b *bench) ruleSteps() []step {
	r := &rulesBench{bench: b}
	return []step{
		{"load: an OperatingPolicy", r.createOperatingPolicy},
		{"rules: restart three times without rules", r.measureRestarts(0)},
		{fmt.Sprintf("load: %d ClusterSuppressions", fewRules), r.loadRules(fewRules)},
		{"rules: add ten more, one by one", r.measureNewRules(0)},
		{fmt.Sprintf("load: %d ClusterSuppressions", b.size.rules), r.loadRules(b.size.rules)},
		{"rules: restart three times", r.measureRestarts(1)},
		{"rules: add ten more, one by one", r.measureNewRules(1)},
		{"rules: compare", r.compare},
	}
}

func (r *rulesBench) createOperatingPolicy(ctx context.Context) error {
	policy := &candorv1alpha1.OperatingPolicy{ObjectMeta: metav1.ObjectMeta{Name: candorv1alpha1.OperatingPolicyName}}
	if err := client.IgnoreAlreadyExists(r.cluster.Client.Create(ctx, policy)); err != nil {
		return fmt.Errorf("creating the OperatingPolicy: %w", err)
	}
	return nil
}

// addRules creates ClusterSuppressions until there are count, and waits for the status of each.
func (r *rulesBench) addRules(ctx context.Context, count int) error {
	rules := make([]candorv1alpha1.ClusterSuppression, max(count-r.count, 0))
	err := r.runInParallel(len(rules), func(i int) error {
		rule := &rules[i]
		rule.Name = fmt.Sprintf("accepted-%05d", r.count+i)
		rule.Spec.VulnerabilityIDs, rule.Spec.Reason = []string{fmt.Sprint("CVE-2019-", 10_000+r.count+i)}, "The code is not reachable."
		return r.cluster.Client.Create(ctx, rule)
	})
	r.count += len(rules)

	for i := 0; i < len(rules) && err == nil; {
		err = r.cluster.Client.Get(ctx, client.ObjectKeyFromObject(&rules[i]), &rules[i])
		if rules[i].Status.ObservedGeneration > 0 {
			i++
		} else if err == nil {
			err = r.manager.sleep(ctx, time.Second)
		}
	}
	return err
}

// loadRules restarts the manager at the end, which is faster than waiting until it has checked all Findings for each rule.
func (r *rulesBench) loadRules(count int) func(context.Context) error {
	return func(ctx context.Context) error {
		if err := r.addRules(ctx, count); err != nil {
			return err
		}
		return r.restart(ctx)
	}
}

// measureRestarts records the median of three restarts.
func (r *rulesBench) measureRestarts(column int) func(context.Context) error {
	return func(ctx context.Context) (err error) {
		costs := make([]time.Duration, 3)
		for i := range costs {
			if err := r.restart(ctx); err != nil {
				return err
			}
			if costs[i], err = r.manager.cpuTimeAtRest(ctx); err != nil {
				return err
			}
			r.restartPeaks[column] = max(r.restartPeaks[column], r.manager.peakMiB())
		}
		slices.Sort(costs)
		r.restartCosts[column] = costs[1]
		return nil
	}
}

func (r *rulesBench) measureNewRules(column int) func(context.Context) error {
	return func(ctx context.Context) error {
		before, err := r.manager.cpuTimeAtRest(ctx)
		for i := 0; i < newRules && err == nil; i++ {
			if err := r.addRules(ctx, r.count+1); err != nil {
				return err
			}
			var after time.Duration
			after, err = r.manager.cpuTimeAtRest(ctx)
			r.ruleCosts[column] = (after - before) / newRules
		}
		return err
	}
}

func (r *rulesBench) compare(context.Context) error {
	restarts, rules := r.restartCosts, r.ruleCosts
	r.results = append(r.results,
		fmt.Sprintf("restart with %d rules: %.2f s of CPU time = %.2f x without rules (%.2f s); peak memory %d MiB (%d MiB)", r.size.rules,
			restarts[1].Seconds(), restarts[1].Seconds()/restarts[0].Seconds(), restarts[0].Seconds(), r.restartPeaks[1], r.restartPeaks[0]),
		fmt.Sprintf("one new rule among %d: %.3f s of CPU time = %.2f x among %d (%.3f s)", r.size.rules,
			rules[1].Seconds(), rules[1].Seconds()/rules[0].Seconds(), fewRules, rules[0].Seconds()))
	return nil
}

// cpuTimeAtRest waits until the manager has almost stopped using the CPU, and returns its total. It reads no metrics, because a scrape
// would add to the result.
func (p *process) cpuTimeAtRest(ctx context.Context) (time.Duration, error) {
	read := func() time.Duration { return cpuTimes()[strconv.Itoa(p.command.Process.Pid)].used }
	for {
		before := read()
		if err := p.sleep(ctx, 2*time.Second); err != nil {
			return 0, err
		}
		if after := read(); after-before <= clockTick {
			return after, nil
		}
	}
}
