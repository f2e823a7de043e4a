// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package v1alpha1

import metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

// Artifact is a scanned container image.
type Artifact struct {
	// registry is the host name of the registry.
	// +optional
	// +kubebuilder:validation:MaxLength=256
	Registry string `json:"registry,omitempty"`

	// repository is the name of the image without the registry or tag.
	// +operator-sdk:csv:customresourcedefinitions:type=spec,displayName="Image"
	// +optional
	// +kubebuilder:validation:MaxLength=256
	Repository string `json:"repository,omitempty"`

	// tag is the image tag. This field is unset for images that are referenced by digest.
	// +operator-sdk:csv:customresourcedefinitions:type=spec,displayName="Tag"
	// +optional
	// +kubebuilder:validation:MaxLength=128
	Tag string `json:"tag,omitempty"`

	// digest is the image digest, if the scanner reported it.
	// +optional
	// +kubebuilder:validation:MaxLength=160
	Digest string `json:"digest,omitempty"`
}

// SeverityCounts counts entries by the severity that the scanner reported.
type SeverityCounts struct {
	// critical is the number of entries with severity CRITICAL.
	// +operator-sdk:csv:customresourcedefinitions:type=spec,displayName="Critical"
	// +optional
	// +kubebuilder:validation:Minimum=0
	Critical int32 `json:"critical,omitempty"`

	// high is the number of entries with severity HIGH.
	// +operator-sdk:csv:customresourcedefinitions:type=spec,displayName="High"
	// +optional
	// +kubebuilder:validation:Minimum=0
	High int32 `json:"high,omitempty"`

	// medium is the number of entries with severity MEDIUM.
	// +optional
	// +kubebuilder:validation:Minimum=0
	Medium int32 `json:"medium,omitempty"`

	// low is the number of entries with severity LOW.
	// +optional
	// +kubebuilder:validation:Minimum=0
	Low int32 `json:"low,omitempty"`

	// unknown is the number of entries without a severity.
	// +optional
	// +kubebuilder:validation:Minimum=0
	Unknown int32 `json:"unknown,omitempty"`
}

// Entry is a vulnerability in a package, a secret in a file, a failed check, or a signal from another tool.
type Entry struct {
	// id is the ID of the vulnerability, check or signal, such as CVE-2024-1234 or KSV014.
	// +required
	// +kubebuilder:validation:MaxLength=64
	ID string `json:"id"`

	// severity is the severity that the scanner reported: LOW, MEDIUM, HIGH, CRITICAL or UNKNOWN.
	// +required
	// +kubebuilder:validation:MaxLength=16
	Severity string `json:"severity"`

	// package is the name of the vulnerable package, or the path of the file that contains the exposed secret.
	// +optional
	// +kubebuilder:validation:MaxLength=128
	Package string `json:"package,omitempty"`

	// installedVersion is the installed version of the package.
	// +optional
	// +kubebuilder:validation:MaxLength=64
	InstalledVersion string `json:"installedVersion,omitempty"`

	// fixedVersion contains the package versions that fix the vulnerability, as the scanner reported them. The value can be one version, a
	// list or a range. This field is unset if no fix is available.
	// +optional
	// +kubebuilder:validation:MaxLength=64
	FixedVersion string `json:"fixedVersion,omitempty"`

	// message describes the failed check, the type of exposed secret, or the received signal. This field is unset for vulnerabilities.
	// +optional
	// +kubebuilder:validation:MaxLength=256
	Message string `json:"message,omitempty"`

	// event is true if the entry describes something that happened, such as a Falco event. Events are never resolved.
	// +optional
	Event bool `json:"event,omitempty"`

	DeprecatedEntry `json:",inline"`
}

// ExploitedVulnerability is a vulnerability in CISA's Known Exploited Vulnerabilities (KEV) catalog.
type ExploitedVulnerability struct {
	// id is the ID of the vulnerability, such as CVE-2021-44228.
	// +required
	// +kubebuilder:validation:MinLength=1
	// +kubebuilder:validation:MaxLength=64
	ID string `json:"id,omitempty"`

	// dateAdded is the date when the vulnerability was added to the KEV catalog, such as 2021-12-10.
	// +optional
	// +kubebuilder:validation:MaxLength=10
	DateAdded string `json:"dateAdded,omitempty"`

	// dueDate is the date by which US federal agencies must fix the vulnerability.
	// +optional
	// +kubebuilder:validation:MaxLength=10
	DueDate string `json:"dueDate,omitempty"`

	// ransomware is true if the vulnerability is known to be used in ransomware attacks.
	// +optional
	Ransomware bool `json:"ransomware,omitempty"`
}

// SuppressedExploit is a suppressed vulnerability that has known exploits.
type SuppressedExploit struct {
	ExploitedVulnerability `json:",inline"`

	// suppressedBy names a Suppression that matches the vulnerability. Other kinds have the form ClusterSuppression/NAME, VEXSource/NAME or
	// RHACS/EXCEPTION.
	// +required
	// +kubebuilder:validation:MinLength=1
	// +kubebuilder:validation:MaxLength=272
	SuppressedBy string `json:"suppressedBy,omitempty"`

	// exploitedTime is the time when Candor learned that the Suppression hides an exploited vulnerability in this Finding. This field is
	// unset if the exploit was known before the vulnerability was suppressed.
	// +optional
	ExploitedTime metav1.Time `json:"exploitedTime,omitzero"`
}

// UrgentVulnerability is one of the vulnerabilities to address first.
type UrgentVulnerability struct {
	// id is the ID of the vulnerability, such as CVE-2021-44228.
	// +required
	// +kubebuilder:validation:MinLength=1
	// +kubebuilder:validation:MaxLength=64
	ID string `json:"id,omitempty"`

	// severity is the severity that the scanner reported: LOW, MEDIUM, HIGH, CRITICAL or UNKNOWN.
	// +required
	// +kubebuilder:validation:MinLength=1
	// +kubebuilder:validation:MaxLength=16
	Severity string `json:"severity,omitempty"`

	// package is the name of one of the vulnerable packages.
	// +optional
	// +kubebuilder:validation:MaxLength=128
	Package string `json:"package,omitempty"`

	// title is the beginning of the scanner's title for the vulnerability.
	// +optional
	// +kubebuilder:validation:MaxLength=256
	Title string `json:"title,omitempty"`

	// exploited is true if the vulnerability has known exploits.
	// +optional
	Exploited bool `json:"exploited,omitempty"`

	// noFix is true if the package has no version that fixes the vulnerability.
	// +optional
	NoFix bool `json:"noFix,omitempty"`
}

// Evidence contains the report entries selected by the namespace's SignalPolicies.
type Evidence struct {
	// digest is the hex-encoded SHA-256 digest of all entries, without their messages. It keeps its value while canonicalDigest or
	// versionlessDigest does.
	// +required
	// +kubebuilder:validation:MaxLength=64
	Digest string `json:"digest"`

	// canonicalDigest is the digest of the entries in their canonical spelling. It lets the fingerprint stay the same when a scanner
	// changes the spelling of a check's ID, such as KSV001 to KSV-0001, or reorders fixed versions. Unset if equal to digest. This field is
	// internal to Candor.
	// +optional
	// +kubebuilder:validation:MaxLength=64
	CanonicalDigest string `json:"canonicalDigest,omitempty"`

	// versionlessDigest is the digest of the entries without their installed versions. It lets the fingerprint stay the same when a new
	// version of a package has the same vulnerabilities. This field is unset if no entry has an installed version. This field is internal
	// to Candor.
	// +optional
	// +kubebuilder:validation:MaxLength=64
	VersionlessDigest string `json:"versionlessDigest,omitempty"`

	// total is the number of entries.
	// +operator-sdk:csv:customresourcedefinitions:type=spec,displayName="Total"
	// +required
	// +kubebuilder:validation:Minimum=0
	Total int32 `json:"total"`

	// fixable is the number of entries for which a fixed version is available.
	// +operator-sdk:csv:customresourcedefinitions:type=spec,displayName="Fixable"
	// +optional
	// +kubebuilder:validation:Minimum=0
	Fixable int32 `json:"fixable,omitempty"`

	// events is the number of entries that are events.
	// +optional
	// +kubebuilder:validation:Minimum=0
	Events int32 `json:"events,omitempty"`

	// bySeverity contains the number of entries for each severity.
	// +optional
	BySeverity SeverityCounts `json:"bySeverity,omitzero"`

	// suppressed is the number of entries matched by Suppressions. These entries are still included in the total and digest fields.
	// +operator-sdk:csv:customresourcedefinitions:type=spec,displayName="Suppressed"
	// +optional
	// +kubebuilder:validation:Minimum=0
	Suppressed int32 `json:"suppressed,omitempty"`

	// unsuppressedSeverity is the highest severity of the unsuppressed entries. This field is set only if some, but not all, entries are
	// suppressed.
	// +optional
	UnsuppressedSeverity Severity `json:"unsuppressedSeverity,omitempty"`

	// suppressedBy lists the names of up to 32 Suppressions that match at least one entry, or fewer if the names are long. Other kinds are
	// listed as ClusterSuppression/NAME and VEXSource/NAME, and exceptions in RHACS as RHACS/Deferral and RHACS/FalsePositive.
	// +optional
	// +listType=atomic
	// +kubebuilder:validation:MaxItems=32
	// +kubebuilder:validation:items:MaxLength=253
	SuppressedBy []string `json:"suppressedBy,omitempty"`

	// exploited lists up to 250 unsuppressed vulnerabilities that have known exploits. The most recent additions to the KEV catalog come
	// first. An empty list does not guarantee that no exploits exist. To check whether the exploit data is up to date, see the
	// OperatingPolicy's ExploitDataAvailable condition.
	// +optional
	// +listType=map
	// +listMapKey=id
	// +kubebuilder:validation:MaxItems=250
	Exploited []ExploitedVulnerability `json:"exploited,omitempty"`

	// exploitedTotal is the number of unsuppressed vulnerabilities that have known exploits. This field is set only if the exploited field
	// does not list all of them.
	// +operator-sdk:csv:customresourcedefinitions:type=spec,displayName="Known exploits"
	// +optional
	// +kubebuilder:validation:Minimum=0
	ExploitedTotal int32 `json:"exploitedTotal,omitempty"`

	// suppressedExploited lists up to 250 vulnerabilities that have known exploits and are suppressed, either in every package or with the
	// whole Finding. The most recent additions to the KEV catalog come first.
	// +optional
	// +listType=atomic
	// +kubebuilder:validation:MaxItems=250
	SuppressedExploited []SuppressedExploit `json:"suppressedExploited,omitempty"`

	// suppressedExploitedTotal is the number of suppressed vulnerabilities that have known exploits. This field is unset if no entry is
	// suppressed, or if Candor has not compared the suppressed entries with the KEV catalog.
	// +optional
	// +kubebuilder:validation:Minimum=0
	SuppressedExploitedTotal *int32 `json:"suppressedExploitedTotal,omitempty"`

	// epssPercentile is the highest EPSS percentile of the unsuppressed vulnerabilities, rounded down to 90, 95 or 99. For example, 95
	// means that a vulnerability is among the 5% most likely to be exploited in the next 30 days. This field is unset if the percentile is
	// below 90 or unknown.
	// +optional
	// +kubebuilder:validation:Minimum=0
	// +kubebuilder:validation:Maximum=100
	EPSSPercentile int32 `json:"epssPercentile,omitempty"`

	// top lists up to 25 of the most severe entries. If the entries are large, Candor lists fewer of them to limit the size of the Finding.
	// +optional
	// +listType=atomic
	// +kubebuilder:validation:MaxItems=25
	Top []Entry `json:"top,omitzero"`

	// urgent lists up to 10 unsuppressed vulnerabilities, most urgent first: those with known exploits, then those that are at least HIGH and
	// have a fix, then the others. Each group is sorted by severity, and then starts with the newest CVE ID. An LLM request contains these
	// vulnerabilities.
	// +optional
	// +listType=atomic
	// +kubebuilder:validation:MaxItems=10
	Urgent []UrgentVulnerability `json:"urgent,omitempty"`

	// artifact is the scanned container image. If several revisions are running, it is the oldest image with the most severe entry.
	// +optional
	Artifact Artifact `json:"artifact,omitzero"`

	DeprecatedEvidence `json:",inline"`
}

// CountOmittedExploits returns the number of vulnerabilities that have known exploits but are not listed in Exploited. e may be nil.
func (e *Evidence) CountOmittedExploits() int {
	if e == nil {
		return 0
	}
	return max(0, int(e.ExploitedTotal)-len(e.Exploited))
}
