// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package findings

import (
	"context"
	"io/fs"
	"iter"
	"net/http"
	"strings"
	"time"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime/schema"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
)

// ReportType describes how to read one type of third-party report.
type ReportType struct {
	// Provider is the name that selects this report type in a SignalPolicy's spec.providers field.
	Provider string
	// Parent is set if the reports are cluster-scoped. It names the provider that selects this report type in a ClusterSignalPolicy with
	// spec.clusterResources. Provider then appears only in Findings and metrics.
	Parent string
	// Class is the type of problem in the reports.
	Class Class
	// Kind identifies the Kubernetes resource type of the reports.
	Kind schema.GroupVersionKind
	// CRD is the name of the CustomResourceDefinition for Kind. The CRD might not be installed.
	CRD string
	// Fetch is set instead of CRD if the reports are not Kubernetes resources. Kind then only names them in messages.
	Fetch FetchFunc
	// CertificateName is set if the API's certificate can have this name instead of the API's host. Only a CA in the provider's Secret whose
	// common name is CertificateCA can issue such a certificate.
	CertificateName, CertificateCA string
	// IsInternal is true if the manager creates the reports itself. There is neither a CRD nor a Fetch, and nothing is sent to an LLM.
	IsInternal bool
	// Install describes how to install a tool that writes these reports.
	Install string
	// OLMPackage and OLMVersions are set if the tool is in an OLM catalog. Candor's bundle then lists it as an optional dependency.
	OLMPackage, OLMVersions string
	// One and Many are the singular and plural nouns for an entry, such as "vulnerability" and "vulnerabilities".
	One, Many string
	// IsCombined controls whether Candor merges all reports about a workload and its pods. Set it if several tools can report on the same
	// workload. If IsCombined is false, Candor uses one report per workload or container.
	IsCombined bool
	// Scan is set if the tool writes a separate report for each check in a scan, including the checks that pass. It requires IsCombined.
	Scan *ScanType
	// Scanner is set if the tool can scan the candidates of an ImageUpdate.
	Scanner *Scanner
	// OmitsInitContainers is true if the tool, by default, does not report on init containers.
	OmitsInitContainers bool
	// CopySource is the value of Entry.Source in copies of these reports, which an adapter writes in a format shared by several tools. It
	// is empty if there are no such copies.
	CopySource string
	// Fields lists the paths that Read needs, such as "report.artifact". Only these fields and the metadata are decoded.
	Fields []string
	// List is set if a report has one subject, whose entries depend only on the list at this path. Equal lists are then decoded once.
	List string
	// Read returns a Report for each resource that an object refers to, and does not modify the object. If all or part of the object is
	// unusable, Read returns a Drop, and the affected Reports are partial.
	Read func(object *unstructured.Unstructured) ([]Report, *Drop)
	// Describe is optional, and yields the facts in an object that entries omit to save memory. The manager does not call it.
	Describe func(object *unstructured.Unstructured) iter.Seq[Description]
	// ListMessages is set if the messages of failed checks depend on the resource. An entry keeps only the start of one message, and
	// ListMessages returns all of them in full, except for those that can quote a secret. The manager does not call it.
	ListMessages func(object *unstructured.Unstructured) []Message
}

// FindList returns the map in a report that holds the List, and the List's key in it. The map is nil if the report has none.
func (t ReportType) FindList(report *unstructured.Unstructured) (parent map[string]any, key string) {
	path := strings.Split(t.List, ".")
	value, _, _ := unstructured.NestedFieldNoCopy(report.Object, path[:len(path)-1]...)
	parent, _ = value.(map[string]any)
	return parent, path[len(path)-1]
}

// Message is a tool's untrusted text about a check that a subject fails.
type Message struct {
	Subject  Subject
	ID, Text string
	// IsError is true if Text is the reason why the check could not be evaluated.
	IsError bool
}

// Description holds the facts about a vulnerability or a failed check that no decision depends on. All of them are untrusted.
type Description struct {
	ID, Title string
	// Remediation is the tool's own advice for a failed check. It never quotes the resource that was checked.
	Remediation string
	Score       float64
	// Digest, Package and Installed identify the package that PackageURL refers to.
	Digest, Package, Installed, PackageURL string
}

// FetchFunc reads all reports from a tool's API and passes each one to visit. A report has a namespace and a name that identify it across
// calls. If a FetchFunc returns an error, the reports are incomplete and must be discarded, unless it is an OutdatedError. The error is
// shown to tenants and contains no credentials.
type FetchFunc func(ctx context.Context, connection Connection, visit func(*unstructured.Unstructured)) error

// OutdatedError means that a tool's reports are complete, but that the tool no longer follows the cluster. The text includes the remedy.
type OutdatedError string

// Error implements error.
func (e OutdatedError) Error() string { return string(e) }

// Connection gives a FetchFunc access to a tool's API.
type Connection struct {
	// Secret has a file for each key in the provider's Secret.
	Secret fs.FS
	// Client trusts the CA in the Secret's ca.crt key. It has no timeout.
	Client *http.Client
	// FindUID is optional, and lets a FetchFunc notice that the reports describe another cluster.
	FindUID FindUIDFunc
}

// FindUIDFunc returns the UID of a workload in this cluster, or an empty string if it does not exist. kind is one of the WorkloadKinds.
type FindUIDFunc func(ctx context.Context, namespace, kind, name string) (string, error)

// ScanType describes the resource that represents a scan. That resource is the subject of the scan's reports. Candor waits for the scan to
// finish, so that one scan changes a Finding once.
type ScanType struct {
	Kind schema.GroupVersionKind
	// Label is the label of a report that has the name of its scan.
	Label string
	// IsRunning reports whether the scan may have written only some of its reports.
	IsRunning func(scan *unstructured.Unstructured) bool
}

// CanContainCVEs reports whether exploit data applies to the entries. Reports that several tools share can contain anything.
func (t ReportType) CanContainCVEs() bool {
	return t.Class == ClassVulnerability || t.IsCombined && t.Scan == nil
}

// SourceKind returns the kind that a Finding names as its source.
func (t ReportType) SourceKind() schema.GroupVersionKind {
	if t.Scan != nil {
		return t.Scan.Kind
	}
	return t.Kind
}

// IsClusterScoped reports whether the reports and their subjects have no namespace.
func (t ReportType) IsClusterScoped() bool { return t.Parent != "" }

// WithClusterNamespace returns a copy of t that places the subjects of cluster-scoped reports in the namespace that stores their Findings.
func (t ReportType) WithClusterNamespace(namespace string) ReportType {
	if read := t.Read; t.IsClusterScoped() {
		t.Read = func(object *unstructured.Unstructured) ([]Report, *Drop) {
			reports, drop := read(object)
			for i := range reports {
				reports[i].Subject.Namespace = namespace
			}
			return reports, drop
		}
	}
	return t
}

// Subject is a resource that a report refers to, such as a Deployment's ReplicaSet.
type Subject struct {
	Namespace, Kind, Name, Container string
}

// Report holds a report's results for one subject.
type Report struct {
	Subject Subject
	// Name is the name of the report itself.
	Name string
	// Updated is the time of the scan, or zero if unknown.
	Updated time.Time
	// Lifetime is the age at which a running scanner deletes the report, or zero if it keeps the report.
	Lifetime time.Duration
	// Summary is optional. If it is empty, Candor generates a summary from the entries.
	Summary string
	// Artifact is the image that was scanned.
	Artifact candorv1alpha1.Artifact
	// DataSource is set if the tool has several sources of vulnerabilities. Reports from different ones cannot be compared.
	DataSource string `json:",omitzero"`
	// CheckSet identifies the checks that the tool has run, if it reports only those that fail.
	CheckSet string `json:",omitzero"`
	// IsClusterLocal is true if a scanner that serves several clusters has pulled the image from within this one.
	IsClusterLocal bool `json:",omitzero"`
	// IsStoredByName is true if the scanner keeps a separate scan for each name of a digest, instead of one for the digest.
	IsStoredByName bool `json:",omitzero"`
	// HasPackages is true if the report shows that the scanner has read packages, whether or not they are vulnerable.
	HasPackages bool `json:",omitzero"`
	// OSFamily is the operating system that the scanner detected in the image, such as "debian".
	OSFamily string
	// OSMajor is the release of that operating system up to its first dot, such as "12".
	OSMajor string `json:",omitzero"`
	// IsOSUnsupported is true if the scanner is known to have no data for that operating system, and no entry is about one of its packages.
	// The report then proves nothing about them.
	IsOSUnsupported bool
	// EndOfLifeOS is the image's operating system if it no longer receives security updates, such as "debian 9.13".
	EndOfLifeOS string
	// Entries are deduplicated and sorted by descending severity. Cached reports share them, so clone them before any change.
	Entries []Entry
	// MergedRows holds the rows that repeat one of the Entries with another severity or fix. Only KeepUnmergedFingerprint needs them.
	MergedRows []Entry `json:",omitzero"`
	// Content identifies the Entries of a cached report, and is zero for other reports. If you replace Entries, reset Content.
	Content Content
	// Passed lists the IDs of the checks that passed or do not apply.
	Passed []string
	// SourcesWithPasses lists the tools that also report the rules that pass, by their Entry.Source.
	SourcesWithPasses []string `json:",omitzero"`
	// Excepted lists the IDs of the rules that the tool has skipped because of an exception.
	Excepted []string `json:",omitzero"`
	// IsPartial is true if the report has an invalid item that may be a problem. A partial report cannot prove that a problem is gone.
	IsPartial bool
	// ScanGap is set if the report is partial because of the scanner, although it is valid.
	ScanGap ScanGap `json:",omitzero"`
}

// Expiry returns the end of the report's Lifetime, or the zero time. A report that exists after that time shows a stopped scanner.
func (r Report) Expiry() time.Time {
	if r.Lifetime == 0 || r.Updated.IsZero() {
		return time.Time{}
	}
	return r.Updated.Add(r.Lifetime)
}

// Content is a hash of all fields in a list of entries. It is never stored.
type Content [16]byte

// Unusable returns the Report for a subject whose results cannot be read. name is the name of the report itself.
func Unusable(subject Subject, name string) Report {
	return Report{Subject: subject, Name: name, IsPartial: true}
}

// Entry is one vulnerability in one package, one secret in one file, or one failed check.
type Entry struct {
	Rank Rank
	ID   string
	// Package, Installed and Fixed are empty for a check. For a secret, Package is the file that contains the secret.
	Package, Installed, Fixed string
	// Source is the tool that reported the entry. It is set only for report types shared by several tools.
	Source string
	// Message is excluded from all hashes because it can contain names that change with each rollout.
	Message string
	// Title describes the ID in at most MaxTitleBytes, and is the same for all workloads. It is optional, untrusted and in no digest.
	Title string
	// File is the path of a library in the image, if the report has it. Several paths are separated by ", ". File and Part
	// are in no digest and no LLM request.
	File string
	// Exception is set if an exception in the scanner covers the entry, which is then suppressed. It is in no digest.
	Exception candorv1alpha1.ScannerException `json:",omitzero"`
	// Exploit is set if the vulnerability is in the KEV catalog. EPSSPercentile is 0 if the percentile is unknown or below 90. Hashes do
	// not include exploit data, which can change every day.
	Exploit        *candorv1alpha1.ExploitedVulnerability
	EPSSPercentile uint8
	// IsEvent is true if the entry describes something that happened, such as a Falco event. The absence of an event proves nothing.
	IsEvent bool
	// IsUnlisted is true if the entry was restored from a Finding's history. Its package and versions can be Unnamed.
	IsUnlisted bool
	// IsError is true if the rule could not be evaluated. Rank is then Unknown, and no policy selects the entry.
	IsError bool
	// IsScored is true if Rank comes from a score, because the scanner gave no severity. It is in no digest.
	IsScored bool
	// Ecosystem determines how the package's versions are compared. It is excluded from the digest of the evidence.
	Ecosystem Ecosystem
	Part      Part
	// OmittedExploits is set only while the KEV catalog is unavailable. It preserves the number of exploited vulnerabilities that the
	// entry's Finding counts but does not list.
	OmittedExploits uint16
}

// Reasons why all or part of a report is unusable.
const (
	// DropMalformed means that a field is missing or has an invalid value.
	DropMalformed = "malformed"
	// DropNoResourceName means that the report does not specify a resource name.
	DropNoResourceName = "no_resource_name"
	// DropScanJob means that the report refers to one of the scanner's own Jobs.
	DropScanJob = "scan_job"
	// DropOtherNamespace means that the report refers to a resource in another namespace.
	DropOtherNamespace = "other_namespace"
	// DropTooManyResources means that the report refers to more than 1,000 resources.
	DropTooManyResources = "too_many_resources"
	// DropNamespaceLimit means that the namespace's reports exceed the per-namespace memory limit.
	DropNamespaceLimit = "namespace_limit"
	// DropClusterLimit means that the reports of all namespaces together exceed the manager's memory limit.
	DropClusterLimit = "cluster_limit"
	// DropOwnReport means that the report contains results that Candor itself published.
	DropOwnReport = "own_report"
	// DropNotScanned means that the scanner has no scan of the image, or only an incomplete one.
	DropNotScanned = "not_scanned"
	// DropRejected means that the API server rejected the Finding.
	DropRejected = "rejected"
)

// Drop is the error returned when all or part of a report is unusable.
type Drop struct {
	// Reason is one of the Drop constants. It is also the value of the reason label on candor_reports_dropped_total.
	Reason string
	// Detail describes the problem. If several items were skipped, it describes the first one.
	Detail string
	// Count is the number of skipped items, which is at least 1. A report that is unusable as a whole counts as one item.
	Count int
}

// NewDrop returns a Drop for one item.
func NewDrop(reason, detail string) *Drop {
	const maxDetailBytes = 512
	return &Drop{Reason: reason, Detail: Clean(detail, maxDetailBytes), Count: 1}
}

// Error returns the reason and the detail, such as "malformed: results is not a list".
func (d *Drop) Error() string { return d.Reason + ": " + d.Detail }
