// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package main

import (
	"crypto/sha256"
	"fmt"
	"math"
	"math/rand/v2"
	"slices"
	"time"

	appsv1 "k8s.io/api/apps/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"sigs.k8s.io/controller-runtime/pkg/client"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/test/support/builder"
)

// The values of --data.
const (
	// uniform gives each workload a different list of --entries vulnerabilities.
	uniform = "uniform"
	// realistic runs each image in several workloads, and draws the vulnerabilities of all images from one pool.
	realistic = "realistic"
	// overload is like realistic, with too little memory for the reports. Only some images have CRITICAL vulnerabilities.
	overload = "overload"
	// policyReports gives each workload a PolicyReport whose messages name that workload.
	policyReports = "policyreports"
)

const (
	// maxCVE is the number of distinct CVE IDs in the uniform data.
	maxCVE            = 99_999
	workloadsPerImage = 10
	poolSize          = 5000
	resultsPerReport  = 20
	oldReplicaSets    = 3
	runningTag        = "1.27"
)

func cveID(i int) string { return fmt.Sprintf("CVE-2026-%05d", i) }

func workload(i int) string { return fmt.Sprintf("workload-%05d", i) }

func (b *bench) namespace(i int) string { return fmt.Sprintf("team-%02d", i%b.size.namespaces) }

// report returns the report for the workload with index i. Each report has a CRITICAL vulnerability, unless the data is overload.
func (b *bench) report(i int, additional ...any) *unstructured.Unstructured {
	if b.size.data == policyReports {
		return b.policyReport(i)
	}
	if i < len(b.latencies) {
		additional = append(additional, updatedVulnerability())
	}
	if b.size.data == uniform {
		entries := append(uniformEntries(i, b.size.entries), additional...)
		return builder.VulnerabilityReport(b.namespace(i), "ReplicaSet", workload(i)+"-1", "nginx", entries, b.withImage(i))
	}
	image := i / workloadsPerImage
	entries := imageEntries(image)
	if !b.size.isCritical(i) {
		entries = slices.DeleteFunc(entries, func(e any) bool { return e.(map[string]any)["severity"] == "CRITICAL" })
	}
	report := builder.VulnerabilityReport(b.namespace(i), "ReplicaSet", workload(i)+"-1", "nginx", append(entries, additional...), b.withImage(image))
	if b.size.hasCoverage { // an old report covers nothing
		builder.UpdatedAt(time.Now())(report)
	}
	return report
}

func (b *bench) withImage(image int) func(*unstructured.Unstructured) {
	return func(report *unstructured.Unstructured) {
		artifact, fields := b.artifactOf(image), report.Object["report"].(map[string]any)
		fields["registry"] = map[string]any{"server": artifact.Registry}
		fields["artifact"] = map[string]any{"repository": artifact.Repository, "tag": artifact.Tag, "digest": artifact.Digest}
	}
}

func repositoryOf(image int) string { return fmt.Sprintf("shop/service-%04d", image) }

func (b *bench) artifactOf(image int) candorv1alpha1.Artifact {
	if image < len(b.pushed) {
		return b.pushed[image]
	}
	repository := repositoryOf(image)
	digest := fmt.Sprintf("sha256:%x", sha256.Sum256([]byte(repository)))
	return candorv1alpha1.Artifact{Registry: "index.docker.io", Repository: repository, Tag: runningTag, Digest: digest}
}

// images returns the number of distinct images in the realistic data.
func (s size) images() int { return (s.reports + workloadsPerImage - 1) / workloadsPerImage }

// policyReport returns results of which about half have failed. The first is a CRITICAL failure.
func (b *bench) policyReport(i int) *unstructured.Unstructured {
	severities := []string{"critical", "high", "medium", "low"}
	random, results := rand.New(rand.NewPCG(3, uint64(i/workloadsPerImage))), make([]any, resultsPerReport)
	for n := range results {
		outcome := "fail"
		if n > 0 && random.IntN(2) == 0 {
			outcome = "pass"
		}
		result := builder.Result("kyverno", fmt.Sprint("policy-", n), fmt.Sprint("autogen-rule-", n), outcome, severities[n%len(severities)])
		result["message"] = fmt.Sprintf("validation of %s: rule rule-%d has the result %s at path /spec/template/spec/", workload(i), n, outcome)
		results[n] = result
	}
	return builder.PolicyReport(b.namespace(i), workload(i), results, builder.Scope("Deployment", workload(i)))
}

// dependents returns the resources that belong to the stored Deployment with index i, except for a Pod.
func (b *bench) dependents(i int, owner *appsv1.Deployment) []client.Object {
	if b.size.data == policyReports {
		return []client.Object{b.report(i)}
	}
	objects := []client.Object{builder.ReplicaSet(owner, owner.Namespace, owner.Name+"-1", oldReplicaSets+1), b.report(i)}
	for revision := 1; revision <= oldReplicaSets && b.size.data == realistic; revision++ {
		old := builder.ReplicaSet(owner, owner.Namespace, fmt.Sprint(owner.Name, "-old", revision), revision)
		old.Spec.Replicas = new(int32(0))
		objects = append(objects, old)
	}
	return objects
}

func (s size) providers() []string {
	if s.hasCoverage {
		return []string{s.provider(), "coverage"}
	}
	return []string{s.provider()}
}

func (s size) provider() string {
	if s.data == policyReports {
		return "policyreport"
	}
	return "trivy"
}

// uniformEntries returns vulnerabilities of which one third are HIGH or CRITICAL.
func uniformEntries(workload, count int) []any {
	severities := []string{"CRITICAL", "HIGH", "MEDIUM", "MEDIUM", "LOW", "LOW"}
	entries := make([]any, count)
	for n := range entries {
		id := (workload*7 + n) % maxCVE
		entries[n] = describe(builder.Vulnerability(cveID(id), fmt.Sprintf("package-%d", n), severities[n%len(severities)]), workload, id, n)
	}
	return entries
}

// describe adds a title, and the optional fields that Candor's values make Trivy Operator write. Every third package is a library,
// and images install their libraries in one of four folders.
func describe(entry map[string]any, image, id, library int) map[string]any {
	entry["title"] = fmt.Sprintf("example: a crafted request of type %d causes a buffer overflow in the parser", id)
	entry["target"] = "shop/service (debian 12.5)"
	if library%3 == 0 {
		folder := []string{"app", "usr/src/app", "opt/app-root/src", "usr/local/lib/node_modules/npm"}[image%4]
		entry["target"], entry["packagePath"] = "Node.js", fmt.Sprintf("%s/node_modules/%s/package.json", folder, entry["resource"])
	}
	return entry
}

// imageEntries returns between 5 and 1,000 vulnerabilities. Most images have few, and the vulnerabilities at the start of the pool are the
// most common. The entries lack the optional fields that Candor skips, so that the API server can hold many reports.
func imageEntries(image int) []any {
	severities := []string{
		"CRITICAL", "HIGH", "HIGH", "HIGH", "HIGH", "MEDIUM", "MEDIUM", "MEDIUM", "MEDIUM", "MEDIUM", "MEDIUM", "MEDIUM",
		"LOW", "LOW", "LOW", "LOW", "LOW", "LOW", "LOW", "UNKNOWN",
	}
	random := rand.New(rand.NewPCG(2, uint64(image)))
	count := int(5 * math.Pow(200, math.Pow(random.Float64(), 1.5)))
	entries, isUsed := make([]any, 0, count+2), map[int]bool{}
	for n := 0; len(entries) < count; n = int(poolSize * math.Pow(random.Float64(), 2)) {
		if isUsed[n] {
			continue
		}
		isUsed[n] = true
		library, patch := n/12, (image+n/12)%3
		entries = append(entries, describe(map[string]any{
			"vulnerabilityID": cveID(n), "severity": severities[n%len(severities)], "resource": fmt.Sprintf("libexample%d", library),
			"installedVersion": fmt.Sprintf("2.%d.1-4+deb12u%d", library, patch),
			"fixedVersion":     []string{fmt.Sprintf("2.%d.1-4+deb12u%d", library, 3+n%4), ""}[n%3/2],
			"publishedDate":    "", "lastModifiedDate": "",
		}, image, n, library))
	}
	return entries
}
