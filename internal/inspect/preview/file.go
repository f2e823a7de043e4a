// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package preview

import (
	"context"
	"errors"
	"fmt"
	"io"
	"slices"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/util/sets"

	"github.com/candor-dev/candor/internal/findings"
	"github.com/candor-dev/candor/internal/formats/sparse"
	"github.com/candor-dev/candor/internal/inspect/load"
	"github.com/candor-dev/candor/internal/inspect/triage"
)

const (
	prerequisite = "Candor needs Trivy Operator or RHACS. It reads neither the output of the commands trivy, grype and roxctl, " +
		"nor Trivy Operator's alternate report storage. With RHACS, set ROX_ENDPOINT and ROX_API_TOKEN, and omit -f."
	saveReports = "To save the reports of Trivy Operator, run: kubectl get vulnerabilityreports -A -o json > reports.json"
)

var reportFields = sparse.Of(slices.Concat(
	triage.ReportPartFields(trivyReports), []string{"kind", "report.summary"},
	sparse.Under("metadata", "name", "namespace", "creationTimestamp", "labels", "annotations", "ownerReferences"))...)

// File is a load.Cluster that has only the reports which kubectl has saved. It can be listed once.
type File struct {
	Name    string
	Content io.Reader

	// seen holds the NAMESPACE/NAME of each report. repeated and shortened hold some of them.
	seen                sets.Set[string]
	repeated, shortened []string
	otherKinds          []string
}

// List implements load.Cluster.
func (f *File) List(ctx context.Context, k *load.Kind, visit func(load.Item)) load.Listing {
	if k.GroupVersionKind != trivyReports.Kind {
		return load.Listing{State: load.NotInstalled}
	}

	f.seen = sets.New[string]()
	err := readResources(f.Content, reportFields, func(resource *unstructured.Unstructured) error {
		return errors.Join(f.add(resource, visit), ctx.Err())
	})
	switch {
	case err != nil:
	case len(f.seen) > 0:
		return load.Listing{Grant: load.Grant{IsEverywhere: true}}
	case len(f.otherKinds) > 0:
		err = fmt.Errorf("the file has no VulnerabilityReports, only %s", triage.FormatNames(f.otherKinds))
	default:
		err = errors.New("the file has no VulnerabilityReports")
	}

	remedy := saveReports
	isUnrecognized := errors.Is(err, errOtherFormat) || errors.Is(err, errInvalidYAML)
	if isUnrecognized && len(f.seen) == 0 {
		remedy = prerequisite + " " + saveReports
	}
	return load.Listing{State: load.Failed, Err: fmt.Errorf("%s: %w. %s", f.Name, err, remedy)}
}

func (f *File) add(resource *unstructured.Unstructured, visit func(load.Item)) error {
	switch kind := resource.GetKind(); {
	case !findings.ValidKind(kind):
		return errOtherFormat
	case kind != trivyReports.Kind.Kind:
		f.otherKinds = triage.AddName(f.otherKinds, kind)
		return nil
	case resource.GetNamespace() == "" || resource.GetName() == "":
		return fmt.Errorf("report %d lacks metadata.namespace or metadata.name", len(f.seen)+1)
	}

	name := resource.GetNamespace() + "/" + resource.GetName()
	if f.seen.Has(name) {
		f.repeated = triage.AddName(f.repeated, name)
	}
	if isShortened(resource) {
		f.shortened = triage.AddName(f.shortened, name)
	}
	f.seen.Insert(name)

	visit(load.Item{Namespace: resource.GetNamespace(), Name: resource.GetName(), Value: triage.NewReportPart(trivyReports, resource)})
	return nil
}

// isShortened reports whether a report counts more vulnerabilities than it lists. Nothing else shows that a single YAML document is cut off.
func isShortened(report *unstructured.Unstructured) bool {
	var counted int64
	for _, field := range []string{"criticalCount", "highCount", "mediumCount", "lowCount", "unknownCount"} {
		n, _, _ := unstructured.NestedInt64(report.Object, "report", "summary", field)
		counted += n
	}

	value, _, _ := unstructured.NestedFieldNoCopy(report.Object, "report", "vulnerabilities")
	listed, _ := value.([]any)
	return counted > int64(len(listed))
}

func (f *File) listWarnings() []string {
	var warnings []string
	add := func(format string, names []string) {
		if len(names) > 0 {
			warnings = append(warnings, fmt.Sprintf(format, triage.FormatNames(names)))
		}
	}

	add("The preview reads only VulnerabilityReports, and skips the file's other kinds: %s.", f.otherKinds)
	add("The file repeats reports, of which only the latest scan counts: %s. Use one file for each cluster.", f.repeated)
	add("Some reports list fewer vulnerabilities than their summaries count: %s. The file may be cut off or filtered.", f.shortened)
	return warnings
}
