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
	"github.com/candor-dev/candor/internal/findings/provider/packed"
)

// scanJob matches the names of the Jobs that Trivy Operator itself runs.
var scanJob = regexp.MustCompile(`^(scan-[a-z]+report|node-collector)-[a-z0-9]+$`)

// read returns a report's header and entry lines. It accepts both full and compacted reports.
func (c compactor) read(object *unstructured.Unstructured) (head header, lines string, ok bool) {
	text, ok := packed.Text(object)
	if !ok && object.GroupVersionKind() == c.kind {
		text = c.compact(object)
	}
	return readHeader(text)
}

// subjects returns a report's subject. If all or part of the report is unusable, it returns an error. The subject is still returned if it
// can be identified.
func (c compactor) subjects(object *unstructured.Unstructured) ([]findings.Subject, error) {
	head, _, ok := c.read(object)
	subject := findings.Subject{Namespace: object.GetNamespace(), Kind: head.kind, Name: head.name, Container: head.container}
	var subjects []findings.Subject
	if subject.Kind != "" && subject.Name != "" {
		subjects = append(subjects, subject)
	}
	switch {
	case head.drop != "":
		return subjects, head.dropped()
	case !ok:
		return subjects, c.malformedError()
	}
	return subjects, nil
}

func (c compactor) translate(object *unstructured.Unstructured, subject findings.Subject) (findings.Report, error) {
	head, lines, ok := c.read(object)
	entries, complete := packed.Entries(lines)
	switch {
	case head.drop != "" && head.skipped == "":
		return findings.Report{}, head.dropped()
	case !ok || !complete:
		return findings.Report{}, c.malformedError()
	}
	return findings.Report{
		Subject: subject,
		Name:    object.GetName(),
		Updated: cmp.Or(parseTime(head.updated), parseTime(head.created)),
		Artifact: candorv1alpha1.Artifact{
			Registry: findings.Truncate(head.registry, 256), Repository: findings.Truncate(head.repository, 256),
			Tag: findings.Truncate(head.tag, 128), Digest: findings.Truncate(head.digest, 160),
		},
		OSFamily: head.osFamily, EndOfLifeOS: head.endOfLifeOS, Entries: entries, IsPartial: head.skipped != "",
	}, nil
}

func (c compactor) malformedError() *findings.Drop {
	return &findings.Drop{Reason: findings.DropMalformed, Count: 1, Detail: "the object is not a " + c.kind.Kind}
}

// parseTime parses an RFC 3339 timestamp. It returns the zero time if text is invalid.
func parseTime(text string) time.Time {
	at, err := time.Parse(time.RFC3339, text)
	if err != nil {
		return time.Time{}
	}
	return at
}

// readSubject reads a report's subject from the report's labels. Trivy Operator omits the name label if the name is too long, so
// readSubject falls back to the name annotation. Superseded reports do not have that annotation, so the final fallback is the owner
// reference.
func readSubject(report *unstructured.Unstructured) (findings.Subject, *findings.Drop) {
	labels, owner := report.GetLabels(), metav1.GetControllerOfNoCopy(report)
	subject := findings.Subject{
		Namespace: report.GetNamespace(), Kind: labels[labelKind], Name: labels[labelName], Container: labels[labelContainer],
	}
	if subject.Name == "" {
		subject.Name = report.GetAnnotations()[annotationName]
	}
	if owner != nil && subject.Name == "" {
		subject.Name = owner.Name
	}
	if owner != nil && subject.Kind == "" {
		subject.Kind = owner.Kind
	}
	if report.GetKind() == "ClusterVulnerabilityReport" {
		// The labels name a ClusterSbomReport, whose name is a hash that changes with each upgrade of the cluster.
		repository, _, _ := unstructured.NestedString(report.Object, "report", "artifact", "repository")
		subject = findings.Subject{Kind: "Cluster", Name: cmp.Or(strings.ReplaceAll(repository, "/", "-"), "kubernetes")}
	}
	switch {
	case subject.Kind == "" || subject.Name == "":
		return subject, &findings.Drop{Reason: findings.DropNoResourceName, Count: 1, Detail: fmt.Sprintf(
			"the report does not identify the scanned resource: expected the %s and %s labels or a controller owner reference", labelKind, labelName)}
	case len(subject.Kind) > findings.MaxKind || len(subject.Name) > findings.MaxName:
		return subject, &findings.Drop{Reason: findings.DropMalformed, Count: 1, Detail: fmt.Sprintf(
			"the kind (%d characters) or name (%d characters) is too long; the limits are %d and %d, respectively", len(subject.Kind), len(subject.Name), findings.MaxKind, findings.MaxName)}
	case !findings.ValidKind(subject.Kind):
		return findings.Subject{}, &findings.Drop{Reason: findings.DropMalformed, Count: 1, Detail: fmt.Sprintf(
			"%q is not a valid kind", subject.Kind)}
	case !findings.ValidObject(subject.Kind, subject.Name):
		return findings.Subject{}, &findings.Drop{Reason: findings.DropMalformed, Count: 1, Detail: fmt.Sprintf(
			"%q is not a valid name for kind %q", subject.Name, subject.Kind)}
	case subject.Kind == "Job" && scanJob.MatchString(subject.Name):
		return subject, &findings.Drop{Reason: findings.DropScanJob, Count: 1, Detail: "the resource is a Trivy Operator Job"}
	}
	return subject, nil
}
