// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package v1alpha1

// UpgradePlan lists the package upgrades that remove a Finding's unsuppressed vulnerabilities.
type UpgradePlan struct {
	// endOfLifeOS is the operating system of the base image, such as "debian 9.13". This field is set only if the scanner reports that the
	// operating system no longer receives security updates.
	// +operator-sdk:csv:customresourcedefinitions:type=spec,displayName="Unsupported operating system"
	// +optional
	// +kubebuilder:validation:MaxLength=64
	EndOfLifeOS string `json:"endOfLifeOS,omitempty"`

	// steps lists up to 5 upgrades, sorted by known exploits, severity and number of vulnerabilities. To list all upgrades, run
	// "kubectl candor fix".
	// +optional
	// +listType=atomic
	// +kubebuilder:validation:MaxItems=5
	Steps []UpgradeStep `json:"steps,omitzero"`

	// totalSteps is the number of upgrades, including those that the steps field omits.
	// +operator-sdk:csv:customresourcedefinitions:type=spec,displayName="Upgrades"
	// +optional
	// +kubebuilder:validation:Minimum=0
	TotalSteps int32 `json:"totalSteps,omitempty"`

	// hash lets Candor detect that the plan is outdated. The format is internal to Candor.
	// +optional
	// +kubebuilder:validation:MaxLength=64
	Hash string `json:"hash,omitempty"`
}

// UpgradeStep is the upgrade of one package, or of several operating system packages that have the same versions and vulnerabilities.
// The scanner's report does not show whether the new version has other vulnerabilities.
type UpgradeStep struct {
	// packages lists the names of up to 3 packages to upgrade.
	// +required
	// +listType=atomic
	// +kubebuilder:validation:MaxItems=3
	// +kubebuilder:validation:items:MaxLength=128
	Packages []string `json:"packages"`

	// omittedPackages is the number of packages that the packages field omits.
	// +optional
	// +kubebuilder:validation:Minimum=0
	OmittedPackages int32 `json:"omittedPackages,omitempty"`

	// files lists up to 2 files in the image that contain the package. This field is unset for a package of the operating system, and if
	// the scanner reports no paths.
	// +optional
	// +listType=atomic
	// +kubebuilder:validation:MaxItems=2
	// +kubebuilder:validation:items:MaxLength=160
	Files []string `json:"files,omitempty"`

	// omittedFiles is the number of files that the files field omits.
	// +optional
	// +kubebuilder:validation:Minimum=0
	OmittedFiles int32 `json:"omittedFiles,omitempty"`

	// ecosystem is the type in the package URL, such as "deb" or "npm". This field is unset if the type is missing or unsupported.
	// +optional
	// +kubebuilder:validation:MaxLength=16
	Ecosystem string `json:"ecosystem,omitempty"`

	// installedVersion is the installed version of the packages.
	// +optional
	// +kubebuilder:validation:MaxLength=64
	InstalledVersion string `json:"installedVersion,omitempty"`

	// targetVersion is the lowest reported version that removes the step's vulnerabilities. This field is unset if the versions cannot be
	// compared.
	// +optional
	// +kubebuilder:validation:MaxLength=64
	TargetVersion string `json:"targetVersion,omitempty"`

	// reportedVersions contains the fixed versions as the scanner reported them, separated by semicolons. This field is set only if the
	// versions cannot be compared.
	// +optional
	// +kubebuilder:validation:MaxLength=128
	ReportedVersions string `json:"reportedVersions,omitempty"`

	// vulnerabilities is the number of vulnerabilities that the upgrade removes from the packages. Each ID counts once.
	// +required
	// +kubebuilder:validation:Minimum=0
	Vulnerabilities int32 `json:"vulnerabilities"`

	// exploited is the number of the step's vulnerabilities that have known exploits.
	// +optional
	// +kubebuilder:validation:Minimum=0
	Exploited int32 `json:"exploited,omitempty"`

	// severity is the highest severity of the step's vulnerabilities: LOW, MEDIUM, HIGH, CRITICAL or UNKNOWN.
	// +required
	// +kubebuilder:validation:MaxLength=16
	Severity string `json:"severity"`

	// sameMajorVersion is the best upgrade within the installed major version. This field is set only if targetVersion has another major
	// version and such an upgrade exists.
	// +optional
	// +kubebuilder:validation:MaxLength=64
	SameMajorVersion string `json:"sameMajorVersion,omitempty"`

	// sameMajorVulnerabilities is the number of vulnerabilities that an upgrade to sameMajorVersion removes.
	// +optional
	// +kubebuilder:validation:Minimum=0
	SameMajorVulnerabilities int32 `json:"sameMajorVulnerabilities,omitempty"`
}
