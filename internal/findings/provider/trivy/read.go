// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package trivy

import (
	"cmp"
	"fmt"
	"regexp"
	"strings"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/findings"
	"github.com/candor-dev/candor/internal/findings/provider/untrusted"
	"github.com/candor-dev/candor/internal/formats/imagename"
	"github.com/candor-dev/candor/internal/formats/sparse"
)

const (
	labelKind      = "trivy-operator.resource.kind"
	labelName      = "trivy-operator.resource.name"
	labelContainer = "trivy-operator.container.name"
	labelCheckSet  = "plugin-config-hash"
	annotationName = labelName
	annotationTTL  = "trivy-operator.aquasecurity.github.io/report-ttl"
	// maxOSBytes is the maximum length of an operating system's name in a Finding.
	maxOSBytes = 64
	// maxCheckSetBytes is the limit of a Finding's spec.tracking.checkSet.
	maxCheckSetBytes = 64
)

// scanJob matches the names of the Jobs that Trivy Operator itself runs.
var scanJob = regexp.MustCompile(`^(scan-[a-z]+report|node-collector)-[a-z0-9]+$`)

// paths returns the fields that readReport needs in addition to the metadata.
func (r entryReader) paths() []string {
	return append(sparse.Under("report."+r.list, r.fields...), sparse.Under("report",
		"updateTimestamp", "registry.server", "artifact.repository", "artifact.tag", "artifact.digest", "os.eosl", "os.family", "os.name")...)
}

// readReport implements findings.ReportType.Read.
func (r entryReader) readReport(object *unstructured.Unstructured) ([]findings.Report, *findings.Drop) {
	subject, drop := readSubject(object)
	subject.Kind, subject.Name, subject.Container = untrusted.Clean(subject.Kind), untrusted.Clean(subject.Name), untrusted.Clean(subject.Container)
	body, hasBody := object.Object["report"].(map[string]any)
	items, hasList := body[r.list].([]any)
	unusable := []findings.Report{findings.Unusable(subject, object.GetName())}
	switch {
	case subject.Kind == "" || subject.Name == "":
		return nil, drop
	case drop != nil:
		return unusable, drop
	case !hasBody:
		return unusable, findings.NewDrop(findings.DropMalformed, `the "report" field is missing or not an object`)
	case !hasList:
		return unusable, findings.NewDrop(findings.DropMalformed, "report."+r.list+" is missing or not a list")
	}
	text := func(path ...string) string { value, _, _ := unstructured.NestedString(body, path...); return value }
	entries, skipped := r.readAll(items)
	image := candorv1alpha1.Artifact{Registry: text("registry", "server"), Repository: text("artifact", "repository"), Tag: text("artifact", "tag")}
	report := findings.Report{
		Subject: subject, Name: object.GetName(), Entries: findings.SortEntries(entries), IsPartial: skipped != nil,
		Artifact: untrusted.Artifact(image.Registry, image.Repository, TagOf(image), text("artifact", "digest")),
		OSFamily: findings.Clean(text("os", "family"), maxOSBytes), Lifetime: readLifetime(object),
	}
	if r.list == failedCheck.list {
		report.CheckSet = findings.Clean(object.GetLabels()[labelCheckSet], maxCheckSetBytes)
	}
	release := findings.Clean(text("os", "name"), maxOSBytes)
	report.OSMajor, _, _ = strings.Cut(release, ".")
	report.IsOSUnsupported = lacksData(report.OSFamily, release) && !hasSystemEntry(entries)
	if isEndOfLife, _, _ := unstructured.NestedBool(body, "os", "eosl"); isEndOfLife {
		report.EndOfLifeOS = cmp.Or(findings.Clean(text("os", "family")+" "+text("os", "name"), maxOSBytes), "unknown")
	}
	report.Updated, _ = time.Parse(time.RFC3339, untrusted.Clean(text("updateTimestamp")))
	if report.Updated.IsZero() {
		report.Updated = object.GetCreationTimestamp().UTC()
	}
	return []findings.Report{report}, skipped
}

// TagOf returns the tag of an image as Trivy Operator has reported it. For a pinned image on Docker Hub, the scanner writes the name into
// the tag: "nginx:1.27" for nginx:1.27@sha256:..., and "nginx" for nginx@sha256:....
func TagOf(image candorv1alpha1.Artifact) string {
	name, tag, _ := imagename.Split(image.Tag)
	isOfficialName := imagename.IsDockerHub(image.Registry) && image.Repository == "library/"+name
	if tag != "" || isOfficialName || strings.Contains(name, "/") {
		return tag
	}
	return image.Tag
}

// readLifetime returns the age at which Trivy Operator deletes a report. Other kinds of reports have the annotation too, but stay until
// their resource or the checks change.
func readLifetime(report *unstructured.Unstructured) time.Duration {
	if kind := report.GetKind(); kind != "VulnerabilityReport" && kind != "ExposedSecretReport" {
		return 0
	}
	text, _, _ := unstructured.NestedString(report.Object, "metadata", "annotations", annotationTTL)
	lifetime, _ := time.ParseDuration(text) // the scanner keeps a report with an invalid value
	return max(lifetime, 0)
}

// readSubject reads a report's subject from the report's labels. Trivy Operator omits the name label if the name is too long, so
// readSubject falls back to the name annotation. Superseded reports do not have that annotation, so the final fallback is the owner
// reference.
func readSubject(report *unstructured.Unstructured) (findings.Subject, *findings.Drop) {
	labels := report.GetLabels()
	subject := findings.Subject{
		Namespace: report.GetNamespace(), Kind: labels[labelKind], Name: labels[labelName], Container: labels[labelContainer],
	}
	if subject.Name == "" {
		subject.Name = report.GetAnnotations()[annotationName]
	}
	if owner := metav1.GetControllerOfNoCopy(report); owner != nil {
		subject.Kind, subject.Name = cmp.Or(subject.Kind, owner.Kind), cmp.Or(subject.Name, owner.Name)
	}
	if report.GetKind() == "ClusterVulnerabilityReport" {
		// The labels name a ClusterSbomReport, whose name is a hash that changes with each upgrade of the cluster.
		repository, _, _ := unstructured.NestedString(report.Object, "report", "artifact", "repository")
		subject = findings.Subject{Kind: "Cluster", Name: cmp.Or(strings.ReplaceAll(repository, "/", "-"), "kubernetes")}
	}
	switch {
	case subject.Kind == "" || subject.Name == "":
		return subject, findings.NewDrop(findings.DropNoResourceName, fmt.Sprintf(
			"the report does not identify the scanned resource: expected the %s and %s labels or a controller owner reference", labelKind, labelName))
	case len(subject.Kind) > findings.MaxKind || len(subject.Name) > findings.MaxName:
		return subject, findings.NewDrop(findings.DropMalformed, fmt.Sprintf(
			"the kind (%d characters) or name (%d characters) is too long; the limits are %d and %d, respectively", len(subject.Kind), len(subject.Name), findings.MaxKind, findings.MaxName))
	case !findings.ValidKind(subject.Kind):
		return findings.Subject{}, findings.NewDrop(findings.DropMalformed, fmt.Sprintf(
			"%q is not a valid kind", subject.Kind))
	case !findings.ValidObject(subject.Kind, subject.Name):
		return findings.Subject{}, findings.NewDrop(findings.DropMalformed, fmt.Sprintf(
			"%q is not a valid name for kind %q", subject.Name, subject.Kind))
	case subject.Kind == "Job" && scanJob.MatchString(subject.Name):
		return subject, findings.NewDrop(findings.DropScanJob, "the resource is a Trivy Operator Job")
	}
	return subject, nil
}
