// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package scan

import (
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/yaml"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/findings"
	"github.com/candor-dev/candor/internal/fixes/imageupdate"
)

const (
	current  = imageupdate.CurrentContainer
	skipDirs = "trivy-operator.aquasecurity.github.io/skip-dirs"
)

var (
	start = time.Date(2030, 1, 1, 0, 0, 0, 0, time.UTC)
	// candidate is the container for the candidate from newUpdate.
	candidate = imageupdate.ContainerFor(newUpdate().Status.Candidates[0])
)

// newUpdate returns an ImageUpdate with one candidate. Each argument has further fields in YAML.
func newUpdate(fields ...string) *candorv1alpha1.ImageUpdate {
	u := &candorv1alpha1.ImageUpdate{ObjectMeta: metav1.ObjectMeta{Namespace: "shop", Name: "redis", UID: "update"}}
	u.Spec.Image = candorv1alpha1.Artifact{Registry: "index.docker.io", Repository: "library/redis", Tag: "7.2.1", Digest: "sha256:1"}
	u.Status.Candidates = []candorv1alpha1.Candidate{{Tag: "7.2.2", Digest: "sha256:2"}}
	for _, text := range fields {
		if err := yaml.UnmarshalStrict([]byte("{"+text+"}"), u); err != nil {
			panic(err)
		}
	}
	return u
}

func teamPolicy() *imageupdate.Settings {
	return &imageupdate.Settings{Policy: "team", Namespace: "shop"}
}

func clusterPolicy() *imageupdate.Settings {
	return &imageupdate.Settings{ClusterPolicy: "platform", UID: "policy", Namespace: "ops", Cluster: &candorv1alpha1.ClusterFixes{}}
}

// newReport returns a report that was written some time after the start.
func newReport(after time.Duration, ids ...string) *findings.Report {
	report := &findings.Report{Updated: start.Add(after)}
	for _, id := range ids {
		report.Entries = append(report.Entries, findings.Entry{ID: id})
	}
	return report
}

func found(ids ...string) Result { return Result{Report: newReport(0, ids...)} }

// newResults has a workload whose own report has the ID "a", and predates all scans.
func newResults(settings *imageupdate.Settings) Results {
	return Results{Cache: NewCache(), Update: newUpdate(), Settings: settings, Running: newReport(-time.Hour, "a")}
}

// runScan plays a scan that begins some time after the start.
func runScan(r Results, after time.Duration, scanned map[string]Result) map[string]Result {
	Begin(r.Update, r.Settings, candorv1alpha1.CandidateScan{}, start.Add(after))
	return r.Collect(scanned)
}
