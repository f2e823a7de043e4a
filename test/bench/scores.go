// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package main

import (
	"bytes"
	"context"
	"fmt"
	"math/rand/v2"
	"os"
	"path/filepath"
	"time"

	"k8s.io/apimachinery/pkg/types"
	"sigs.k8s.io/controller-runtime/pkg/client"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
)

const updatedReports = `candor_reports_ingested_total{provider="trivy",result="updated"`

// publishScores returns a step that simulates daily EPSS updates for the given number of days. The step fails if Candor creates an
// Explanation, which could lead to an LLM request. It also fails if the number of writes to Findings differs from the number of changed
// percentiles.
func (b *bench) publishScores(days int) func(context.Context) error {
	return func(ctx context.Context) error {
		start, err := b.countRequests(ctx)
		if err != nil {
			return err
		}
		changes := 0
		for range days {
			previous := scores(b.scoreFiles)
			b.scoreFiles++
			current := scores(b.scoreFiles)
			changed := 0
			for i := range b.size.reports {
				if b.roundedPercentile(i, previous) != b.roundedPercentile(i, current) {
					changed++
				}
			}
			changes += changed
			name := fmt.Sprintf("epss-%d.csv", b.scoreFiles)
			if err := os.WriteFile(filepath.Join(b.dir, name), formatScores(current), 0o600); err != nil {
				return fmt.Errorf("writing EPSS scores: %w", err)
			}
			before, err := b.manager.metric(ctx, updatedReports)
			if err != nil {
				return err
			}
			policy := &candorv1alpha1.OperatingPolicy{}
			policy.Name = candorv1alpha1.OperatingPolicyName
			patch := client.RawPatch(types.MergePatchType, fmt.Appendf(nil, `{"spec":{"exploitData":{"epss":{"file":%q}}}}`, name))
			if err := b.cluster.Client.Patch(ctx, policy, patch); err != nil {
				return fmt.Errorf("updating the OperatingPolicy: %w", err)
			}
			if err := b.manager.waitForMetric(ctx, updatedReports, before+float64(changed)); err != nil {
				return err
			}
		}
		end, err := b.countRequests(ctx)
		if err != nil {
			return err
		}
		served := end.since(start)
		if writes := served.writes("findings"); writes != float64(changes) || served["POST explanations"] > 0 {
			return fmt.Errorf("expected %d writes to Findings and no new Explanations, got %s", changes, served)
		}
		return nil
	}
}

// roundedPercentile returns the EPSS percentile that Candor should store in the given report's Finding.
func (b *bench) roundedPercentile(report int, percentiles []float64) float64 {
	highest := 0.0
	for n := range b.size.entries {
		if n%6 < 2 { // CRITICAL or HIGH
			highest = max(highest, percentiles[(report*7+n)%maxCVE])
		}
	}
	for _, step := range []float64{99, 95, 90} {
		if highest*100 >= step {
			return step
		}
	}
	return 0
}

// scores returns the EPSS percentile of each vulnerability on the given day, or zeros for day 0. Each percentile stays within half a
// percentage point of its long-term average.
func scores(day int) []float64 {
	percentiles := make([]float64, maxCVE)
	if day == 0 {
		return percentiles
	}
	average, change := rand.New(rand.NewPCG(1, 1)), rand.New(rand.NewPCG(1, uint64(day)))
	for i := range percentiles {
		percentiles[i] = min(max(average.Float64()+0.01*(change.Float64()-0.5), 0), 1)
	}
	return percentiles
}

func formatScores(percentiles []float64) []byte {
	var file bytes.Buffer
	fmt.Fprintf(&file, "#model_version:v2026.06.15,score_date:%s\ncve,epss,percentile\n", time.Now().UTC().Format(time.RFC3339))
	for i, percentile := range percentiles {
		fmt.Fprintf(&file, "%s,0.5,%v\n", cveID(i), percentile)
	}
	return file.Bytes()
}
