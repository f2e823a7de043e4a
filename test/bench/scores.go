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

// publishScores returns a step that simulates the given number of daily EPSS updates. After each update, the step waits until Candor has
// reprocessed all reports.
func (b *bench) publishScores(days int) func(context.Context) error {
	return func(ctx context.Context) error {
		for range days {
			b.scoreFiles++
			name := fmt.Sprintf("epss-%d.csv", b.scoreFiles)
			if err := os.WriteFile(filepath.Join(b.folder, name), scores(uint64(b.scoreFiles)), 0o600); err != nil {
				return fmt.Errorf("writing EPSS scores: %w", err)
			}
			before, err := b.manager.metric(ctx, "candor_reports_ingested_total{")
			if err != nil {
				return err
			}
			policy := &candorv1alpha1.OperatingPolicy{}
			policy.Name = candorv1alpha1.OperatingPolicyName
			patch := client.RawPatch(types.MergePatchType, fmt.Appendf(nil, `{"spec":{"exploitData":{"epss":{"file":%q}}}}`, name))
			if err := b.cluster.Client.Patch(ctx, policy, patch); err != nil {
				return fmt.Errorf("updating the OperatingPolicy: %w", err)
			}
			if err := b.manager.await(ctx, "candor_reports_ingested_total{", before+float64(b.size.reports)); err != nil {
				return err
			}
		}
		return nil
	}
}

// scores generates the EPSS CSV file for the given day. Each CVE's percentile stays within half a percentage point of a fixed average.
func scores(day uint64) []byte {
	average, change := rand.New(rand.NewPCG(1, 1)), rand.New(rand.NewPCG(1, day))
	var file bytes.Buffer
	fmt.Fprintf(&file, "#model_version:v2026.06.15,score_date:%s\ncve,epss,percentile\n", time.Now().UTC().Format(time.RFC3339))
	for i := range maxCVE {
		fmt.Fprintf(&file, "%s,0.5,%.5f\n", cveID(i), min(max(average.Float64()+0.01*(change.Float64()-0.5), 0), 1))
	}
	return file.Bytes()
}
