// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

// Package rhacs reads and requests image scans in Red Hat Advanced Cluster Security for Kubernetes (RHACS, or StackRox).
// It decodes only the fields that Candor uses. The export also has environment variables and annotations, which can contain secrets.
package rhacs

import (
	"cmp"
	"fmt"
	"slices"
	"strings"
	"time"

	"github.com/google/osv-scalibr/semantic"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime/schema"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/findings"
	"github.com/candor-dev/candor/internal/findings/provider/untrusted"
	"github.com/candor-dev/candor/internal/formats/sparse"
)

var kind = schema.GroupVersionKind{Version: "v1", Kind: "ImageScan"}

// imagePaths lists the fields of a storage.Image that Candor reads.
var imagePaths = slices.Concat(
	[]string{"id", "name.fullName", "notes", "isClusterLocal", "scan.scanTime", "scan.notes", "scan.operatingSystem", "scan.dataSource.id"},
	sparse.Under("scan.components", "name", "version", "source", "location"),
	sparse.Under("scan.components.vulns", "cve", "severity", "fixedBy", "summary", "state"),
)

// Vulnerabilities returns the report type for the "rhacs" provider. Each entry is a vulnerability in a package. Each container in a
// workload has its own report.
func Vulnerabilities() findings.ReportType {
	return findings.ReportType{
		Provider: "rhacs", Class: findings.ClassVulnerability, Kind: kind, Fetch: fetch, One: "vulnerability", Many: "vulnerabilities",
		Install:    "create the candor-rhacs Secret in the manager's namespace with the keys url, token, cluster and ca.crt",
		OLMPackage: "rhacs-operator", OLMVersions: ">=4.5.0", // the first version with the export API
		Read: read, OmitsInitContainers: true, CertificateName: CertificateName, CertificateCA: CertificateCA,
		Scanner: &findings.Scanner{Name: "RHACS", LogCommand: "kubectl -n stackrox logs deployment/central", API: scanAPI{}},
	}
}

// NewReports splits one result of the export into a report for each container.
func NewReports(result map[string]any) []*unstructured.Unstructured {
	deployment, images := object(result, "deployment"), objects(result, "images")
	var reports []*unstructured.Unstructured
	for _, container := range objects(deployment, "containers") {
		workloadKind, name := text(deployment, "type"), text(deployment, "name")
		report := &unstructured.Unstructured{Object: map[string]any{
			"workload": map[string]any{"type": workloadKind, "name": name}, "container": container,
			"image": findImage(images, object(container, "image")),
		}}
		report.SetGroupVersionKind(kind)
		report.SetNamespace(text(deployment, "namespace"))
		report.SetName(untrusted.Clean(workloadKind + "/" + name + "/" + text(container, "name")))
		reports = append(reports, report)
	}
	return reports
}

// findImage returns the image that a container refers to, or nil. A container has no digest until one of its pods has started.
func findImage(images []map[string]any, reference map[string]any) map[string]any {
	digest, name := text(reference, "id"), text(object(reference, "name"), "fullName")
	for _, image := range images {
		if digest != "" && text(image, "id") == digest || digest == "" && name != "" && text(object(image, "name"), "fullName") == name {
			return image
		}
	}
	return nil
}

// read implements findings.ReportType.Read.
func read(report *unstructured.Unstructured) ([]findings.Report, *findings.Drop) {
	workload, container, image := object(report.Object, "workload"), object(report.Object, "container"), object(report.Object, "image")
	subject := findings.Subject{
		Namespace: report.GetNamespace(), Kind: text(workload, "type"), Name: text(workload, "name"), Container: text(container, "name"),
	}
	if !findings.ValidObject(subject.Kind, subject.Name) || !findings.ValidObject("Container", subject.Container) {
		return nil, findings.NewDrop(findings.DropNoResourceName, "the workload's type or name, or the container's name, is invalid")
	}
	result, drop := readImage(image)
	reference := object(container, "image")
	if image == nil && text(reference, "id") == "" { // a workload without Pods is no failure of the scanner
		result.ScanGap, drop = findings.NoDigest, nil
	}
	result.IsStoredByName = text(reference, "idV2") != ""
	name := object(reference, "name")
	result.Subject, result.Name = subject, findings.Truncate(report.GetName(), findings.MaxName)
	result.Artifact = untrusted.Artifact(text(name, "registry"), text(name, "remote"), text(name, "tag"), text(image, "id"))
	return []findings.Report{result}, drop
}

// readImage returns the parts of a report that do not depend on the workload.
func readImage(image map[string]any) (findings.Report, *findings.Drop) {
	const maxBytes = 64
	scan := object(image, "scan")
	var drop *findings.Drop
	rows, problem := readEntries(scan)
	gap, detail := findScanGap(image)
	if gap != findings.NoScanGap {
		drop = findings.NewDrop(findings.DropNotScanned, detail)
	} else if problem != "" {
		drop = findings.NewDrop(findings.DropMalformed, problem)
	}
	report := findings.Report{
		IsPartial: drop != nil, ScanGap: gap, HasPackages: len(objects(scan, "components")) > 0,
		DataSource: findings.Clean(text(object(scan, "dataSource"), "id"), maxBytes),
	}
	if scanned, err := time.Parse(time.RFC3339, text(scan, "scanTime")); err == nil {
		report.Updated = scanned.UTC()
	}
	report.IsClusterLocal, _ = image["isClusterLocal"].(bool)
	report.Entries, report.MergedRows = mergeRows(rows)
	family, version, _ := strings.Cut(text(scan, "operatingSystem"), ":")
	if report.HasPackages && family != "unknown" { // an operating system without packages was not read
		report.OSFamily = findings.Clean(family, maxBytes)
		report.OSMajor, _, _ = strings.Cut(findings.Clean(version, maxBytes), ".")
	}
	if hasNote(scan, "OS_CVES_STALE") {
		report.EndOfLifeOS = cmp.Or(findings.Clean(family+" "+version, maxBytes), "unknown")
	}
	return report, drop
}

// mergeRows keeps one row for each ID in a package: the most severe one, and among those the one with the highest fix. RHACS has a row for
// each advisory, and a later advisory can complete a fix.
func mergeRows(rows []findings.Entry) (entries, merged []findings.Entry) {
	type key struct{ id, name, version string }
	positions := make(map[key]int, len(rows))
	entries = rows[:0]
	for _, row := range findings.SortEntries(rows) {
		k := key{row.ID, row.Package, row.Installed}
		i, isRepeated := positions[k]
		if !isRepeated {
			positions[k] = len(entries)
			entries = append(entries, row)
			continue
		}
		kept := &entries[i]
		if row.Rank == kept.Rank && isHigher(row.Fixed, kept.Fixed) {
			*kept, row = row, *kept
		}
		merged = append(merged, row)
	}
	return entries, merged
}

// isHigher compares two fixes of one package. RPM's rules accept the versions of any ecosystem, and order their numbers correctly.
func isHigher(a, b string) bool {
	if a == "" || b == "" {
		return a != ""
	}
	order, err := semantic.MustParse(a, "Red Hat").CompareStr(b)
	return err == nil && order > 0
}

func hasNote(o map[string]any, note string) bool {
	notes, _ := o["notes"].([]any)
	return slices.Contains(notes, any(note))
}

// findScanGap returns the reason why an image's scan cannot prove that a vulnerability is gone, and its description.
func findScanGap(image map[string]any) (findings.ScanGap, string) {
	scan := object(image, "scan")
	if len(scan) == 0 || hasNote(image, "MISSING_SCAN_DATA") {
		return findings.WholeImage, "RHACS has not scanned the image"
	}
	for _, note := range []string{"OS_CVES_UNAVAILABLE", "LANGUAGE_CVES_UNAVAILABLE"} {
		if hasNote(scan, note) {
			return findings.SomePackages, "the scan is incomplete (" + note + ")"
		}
	}
	// RHACS also calls a scan partial if the image has no operating system, or if Red Hat has not certified the scan.
	if hasNote(scan, "PARTIAL_SCAN_DATA") && !hasNote(scan, "OS_UNAVAILABLE") && !hasNote(scan, "CERTIFIED_RHEL_SCAN_UNAVAILABLE") {
		return findings.SomePackages, "the scan is incomplete (PARTIAL_SCAN_DATA)"
	}
	return findings.NoScanGap, ""
}

var (
	ranks = map[string]findings.Rank{
		"LOW_VULNERABILITY_SEVERITY": findings.Low, "MODERATE_VULNERABILITY_SEVERITY": findings.Medium,
		"IMPORTANT_VULNERABILITY_SEVERITY": findings.High, "CRITICAL_VULNERABILITY_SEVERITY": findings.Critical,
	}
	// exceptions maps the states that a vulnerability has only while an approved exception is in force.
	exceptions = map[string]candorv1alpha1.ScannerException{
		"DEFERRED": candorv1alpha1.ExceptionDeferral, "FALSE_POSITIVE": candorv1alpha1.ExceptionFalsePositive,
	}
	languages = map[string]findings.Ecosystem{
		"PYTHON": findings.EcosystemPyPI, "JAVA": findings.EcosystemMaven, "RUBY": findings.EcosystemGem, "NODEJS": findings.EcosystemNPM,
		"GO": findings.EcosystemGo,
	}
	distributions = map[string]findings.Ecosystem{
		"alpine": findings.EcosystemAPK, "debian": findings.EcosystemDeb, "ubuntu": findings.EcosystemDeb,
		"rhel": findings.EcosystemRPM, "centos": findings.EcosystemRPM, "amzn": findings.EcosystemRPM,
	}
)

// readEntries returns the valid vulnerabilities in a scan and describes the first invalid field. It includes vulnerabilities that have
// an exception, because they would otherwise appear to be fixed.
func readEntries(scan map[string]any) (entries []findings.Entry, problem string) {
	distribution, _, _ := strings.Cut(text(scan, "operatingSystem"), ":")
	eachItem := func(parent untrusted.Item, path, key string, read func(item untrusted.Item, path string)) {
		list := parent.List(key)
		if parent.Problem() != "" {
			problem = cmp.Or(problem, path+"."+parent.Problem())
		}
		for i, value := range list {
			if fields, isObject := value.(map[string]any); isObject {
				read(untrusted.NewItem(fields), fmt.Sprintf("%s.%s[%d]", path, key, i))
			} else {
				problem = cmp.Or(problem, fmt.Sprintf("%s.%s[%d] is not an object", path, key, i))
			}
		}
	}
	eachItem(untrusted.NewItem(scan), "scan", "components", func(component untrusted.Item, path string) {
		entry := findings.Entry{Package: component.Text("name"), Installed: component.Text("version")}
		switch source := component.Hint("source"); source {
		case "", "OS":
			entry.Ecosystem, entry.Part = distributions[distribution], findings.PartOS
		default:
			entry.Ecosystem, entry.Part = languages[source], findings.PartApplication
			entry.File = untrusted.Clean(component.Hint("location")) // for a system package, this is only the package database
		}
		eachItem(component, path, "vulns", func(vulnerability untrusted.Item, path string) {
			entry.ID, entry.Fixed = vulnerability.Required("cve"), vulnerability.Text("fixedBy")
			entry.Title = findings.Clean(vulnerability.Hint("summary"), findings.MaxTitleBytes)
			entry.Exception = exceptions[vulnerability.Hint("state")]
			if entry.Rank = ranks[vulnerability.Text("severity")]; vulnerability.Problem() == "" {
				entries = append(entries, entry)
			} else {
				problem = cmp.Or(problem, path+"."+vulnerability.Problem())
			}
		})
	})
	return entries, problem
}

// The following functions return a zero value if a field is missing or has another type. Protobuf JSON can omit empty fields.

func text(parent map[string]any, key string) string {
	value, _ := parent[key].(string)
	return value
}

func object(parent map[string]any, key string) map[string]any {
	value, _ := parent[key].(map[string]any)
	return value
}

func objects(parent map[string]any, key string) []map[string]any {
	list, _ := parent[key].([]any)
	var values []map[string]any
	for _, item := range list {
		value, _ := item.(map[string]any)
		values = append(values, value)
	}
	return values
}
