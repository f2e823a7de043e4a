// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package main

import (
	"context"
	"fmt"
	"os"
	"path/filepath"
	"regexp"
	"strings"
	"time"

	batchv1 "k8s.io/api/batch/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/apimachinery/pkg/util/sets"
	"k8s.io/apimachinery/pkg/util/wait"
	"sigs.k8s.io/controller-runtime/pkg/client"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/test/fakes/jobscanner"
	"github.com/candor-dev/candor/test/fakes/sinkserver"
)

const (
	fixedTag       = "1.28"
	catalogTimeout = 30 * time.Minute
)

var affectedWorkloads = regexp.MustCompile(`now has known exploits, and affects ([a-z ]*\d+ workloads?)`)

// formatCatalog returns a KEV catalog with old exploits, and with the IDs that were added today.
func formatCatalog(added ...string) []byte {
	today := time.Now().UTC().Format(time.DateOnly)
	var exploited []string
	for id := exploitedStep; id < poolSize; id += exploitedStep {
		exploited = append(exploited, fmt.Sprintf(`{"cveID": %q, "dateAdded": "2023-10-10"}`, cveID(id)))
	}
	for _, id := range added {
		exploited = append(exploited, fmt.Sprintf(`{"cveID": %q, "dateAdded": %q}`, id, today))
	}
	return fmt.Appendf(nil, `{"dateReleased": %q, "vulnerabilities": [%s]}`, today, strings.Join(exploited, ","))
}

// addToCatalog makes the first vulnerability of every image exploited, and pushes tags without it. It measures the times from the reading of
// the catalog to the first message for the cluster, and to the first proposal. Scans take no time.
func (b *bench) addToCatalog(ctx context.Context) error {
	if err := b.pushFixes(ctx); err != nil {
		return err
	}
	if err := b.publishCatalog(ctx, cveID(0)); err != nil {
		return err
	}

	start := time.Now()
	var toMessage, toProposal time.Duration
	scanned := sets.New[string]()
	err := wait.PollUntilContextTimeout(ctx, time.Second, catalogTimeout, false, func(ctx context.Context) (bool, error) {
		if toMessage == 0 && b.findAffectedWorkloads() != "" {
			toMessage = time.Since(start)
		}
		if toProposal > 0 {
			return toMessage > 0, nil
		}

		isProposed, err := b.scanCandidates(ctx, scanned)
		if isProposed {
			toProposal = time.Since(start)
		}
		return false, err
	})
	if err != nil {
		return fmt.Errorf("waiting for the message and the first proposal: %w", err)
	}

	b.results = append(b.results, fmt.Sprintf("catalog: %.0f s to the message, which counts %s of %d; %.0f s to the first proposal",
		toMessage.Seconds(), b.findAffectedWorkloads(), b.size.reports, toProposal.Seconds()))
	return nil
}

// publishCatalog uses another file name, so that Candor does not wait for its hourly reading.
func (b *bench) publishCatalog(ctx context.Context, added string) error {
	const name = "kev-2.json"
	if err := os.WriteFile(filepath.Join(b.dir, name), formatCatalog(added), 0o600); err != nil {
		return fmt.Errorf("writing the catalog: %w", err)
	}

	policy := &candorv1alpha1.OperatingPolicy{ObjectMeta: metav1.ObjectMeta{Name: candorv1alpha1.OperatingPolicyName}}
	patch := fmt.Appendf(nil, `{"spec":{"exploitData":{"kev":{"file":%q}}}}`, name)
	return b.cluster.Client.Patch(ctx, policy, client.RawPatch(types.MergePatchType, patch))
}

// findAffectedWorkloads returns the count in the cluster's first message about an exploit, or an empty string.
func (b *bench) findAffectedWorkloads() string {
	for _, request := range b.sinks.Requests(sinkserver.Slack) {
		if !strings.Contains(request.Path, clusterSink) {
			continue
		}
		if match := affectedWorkloads.FindSubmatch(request.Body); match != nil {
			return string(match[1])
		}
	}
	return ""
}

// scanCandidates writes the reports for the scan Jobs, and adds their namespaces to scanned. It reports whether one of those has a proposal.
func (b *bench) scanCandidates(ctx context.Context, scanned sets.Set[string]) (bool, error) {
	var jobs batchv1.JobList
	if err := b.cluster.Client.List(ctx, &jobs); err != nil {
		return false, err
	}
	for _, job := range jobs.Items {
		scanned.Insert(job.Namespace)
	}

	for namespace := range scanned {
		if err := jobscanner.Scan(ctx, b.cluster.Client, b.registry, namespace); err != nil {
			return false, err
		}

		var updates candorv1alpha1.ImageUpdateList
		if err := b.cluster.Client.List(ctx, &updates, client.InNamespace(namespace)); err != nil {
			return false, err
		}
		for _, u := range updates.Items {
			if u.Status.Proposal != nil {
				return true, nil
			}
		}
	}
	return false, nil
}
