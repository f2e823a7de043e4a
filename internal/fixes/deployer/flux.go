// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package deployer

import (
	"cmp"
	"crypto/sha256"
	"fmt"
	"strings"
	"time"
)

// maxReleaseName is the length of the longest name that Helm accepts.
const maxReleaseName = 53

// Reference names a resource. An empty Namespace is that of the resource that has the reference.
type Reference struct {
	Kind, Namespace, Name string

	_ struct{} `inert:"apiVersion readyExpr"`
}

// FluxStatus has the status fields of Kustomizations, HelmReleases and sources.
type FluxStatus struct {
	ObservedGeneration, LastAttemptedGeneration *int64
	Conditions                                  []Condition
	Inventory                                   struct{ Entries []struct{ ID string } }
	// History starts with the latest release of a HelmRelease, or with the latest finished reconciliation of a Kustomization.
	History []struct{ ChartVersion, ConfigDigest, LastReconciledStatus string }
	// HelmChart is the namespace and name of the chart that Flux has created for a HelmRelease, in the namespace of the chart's source.
	HelmChart string
	// Failures counts the failed Helm actions, and UpgradeFailures only the upgrades that have stored a release. A success resets neither.
	Failures, UpgradeFailures int
}

// Condition is a condition of Flux or Argo CD.
type Condition struct {
	Type, Status, Reason string
	ObservedGeneration   *int64
	LastTransitionTime   time.Time
}

// Ready returns the Ready condition, or the zero value.
func (s FluxStatus) Ready() Condition { return s.condition("Ready") }

func (s FluxStatus) condition(conditionType string) Condition {
	for _, condition := range s.Conditions {
		if condition.Type == conditionType {
			return condition
		}
	}
	return Condition{}
}

// Member is a resource that Flux or Argo CD applies.
type Member struct{ Group, Kind, Namespace, Name string }

// Members returns the inventory.
func (s FluxStatus) Members() []Member {
	var members []Member
	for _, entry := range s.Inventory.Entries {
		if parts := strings.Split(entry.ID, "_"); len(parts) == 4 {
			members = append(members, Member{Namespace: parts[0], Name: parts[1], Group: parts[2], Kind: parts[3]})
		}
	}
	return members
}

// Image is an item of a kustomization's images.
type Image struct{ Name, NewName, NewTag, Digest string }

// Overlay has the fields that Flux and Argo CD add to a kustomization in the same way.
type Overlay struct {
	NamePrefix, NameSuffix  string
	Components              []string
	IgnoreMissingComponents bool
	// Patches have the form that Kustomize defines.
	Patches []any
}

// Kustomization is a Flux Kustomization.
type Kustomization struct {
	Metadata Metadata
	Spec     KustomizationSpec
	Status   FluxStatus
}

// KustomizationSpec is the spec of a Kustomization.
type KustomizationSpec struct {
	Overlay
	SourceRef             Reference
	Path, TargetNamespace string
	Images                []Image
	PostBuild             PostBuild
	// Force allows Flux to recreate resources whose immutable fields change.
	Force bool
	// Ignore lists the fields that Flux does not apply.
	Ignore []struct {
		Paths []string

		_ struct{} `inert:"target"`
	}
	// KubeConfig is set if the resources are in another cluster.
	KubeConfig any
	DependsOn  []Reference
	Suspend    bool

	_ struct{} `inert:"buildMetadata commonMetadata decryption deletionPolicy healthCheckExprs healthChecks interval prune retryInterval serviceAccountName timeout validation wait"`
}

// PostBuild has the variables of a Kustomization. Later items of SubstituteFrom override earlier ones, and Substitute overrides all.
type PostBuild struct {
	Substitute         map[string]string
	SubstituteFrom     []DataReference
	SubstituteStrategy string
}

// DataReference names a ConfigMap or a Secret. Only a HelmRelease has the fields after Name.
type DataReference struct {
	Kind, Name            string
	ValuesKey, TargetPath string
	Literal               bool

	_ struct{} `inert:"optional"`
}

// HelmRelease is a Flux HelmRelease.
type HelmRelease struct {
	Metadata Metadata
	Spec     HelmReleaseSpec
	Status   FluxStatus
}

// HelmReleaseSpec is the spec of a HelmRelease. It has either Chart or ChartRef.
type HelmReleaseSpec struct {
	Chart struct {
		// Kind is that of the resource that Flux creates from Spec: HelmChart, which is the default, or OCIRepository.
		Kind string
		Spec struct {
			HelmChartSpec
			SourceSpec

			_ struct{} `inert:"certSecretRef ignore insecure interval layerSelector provider proxySecretRef serviceAccountName timeout verify"`
		}

		_ struct{} `inert:"metadata"`
	}
	ChartRef                     *Reference
	ReleaseName, TargetNamespace string
	ValuesFrom                   []DataReference
	Values                       map[string]any
	PostRenderers                []struct {
		Kustomize struct {
			Images  []Image
			Patches []any
		}
	}
	Upgrade struct {
		// PreserveValues keeps the previous release's values, including its chart's defaults.
		PreserveValues bool

		_ struct{} `inert:"chartNameChangeStrategy cleanupOnFail crds disableHooks disableOpenAPIValidation disableSchemaValidation disableTakeOwnership disableWait disableWaitForJobs force remediation serverSideApply strategy timeout"`
	}
	// KubeConfig is set if the release is in another cluster.
	KubeConfig any
	DependsOn  []Reference
	Suspend    bool

	_ struct{} `inert:"commonMetadata driftDetection healthCheckExprs install interval maxHistory persistentClient postRenderStrategy rollback serviceAccountName storageNamespace test timeout uninstall waitStrategy"`
}

// ReleaseName returns the name under which Flux installs the release.
func (r HelmRelease) ReleaseName() string {
	name := cmp.Or(r.Spec.ReleaseName, strings.TrimPrefix(r.Spec.TargetNamespace+"-"+r.Metadata.Name, "-"))
	if len(name) > maxReleaseName {
		return fmt.Sprintf("%.40s-%.6x", name, sha256.Sum256([]byte(name)))
	}
	return name
}

// ReleaseNamespace returns the namespace in which Flux installs the release.
func (r HelmRelease) ReleaseNamespace() string {
	return cmp.Or(r.Spec.TargetNamespace, r.Metadata.Namespace)
}

// HasInlineSource reports whether the release itself has the spec of its OCIRepository, which Flux allows since version 2.10.
func (r HelmRelease) HasInlineSource() bool {
	return r.Spec.ChartRef == nil && r.Spec.Chart.Kind == KindOCIRepository
}

// ChartSource returns the resource that has the release's chart, with its namespace.
func (r HelmRelease) ChartSource() Reference {
	source := r.Spec.Chart.Spec.SourceRef
	switch kind := cmp.Or(r.Spec.Chart.Kind, KindHelmChart); {
	case r.Spec.ChartRef != nil:
		source = *r.Spec.ChartRef
	case kind != KindHelmChart:
		source = Reference{Kind: kind, Name: r.Metadata.Namespace + "-" + r.Metadata.Name}
	}
	source.Namespace = cmp.Or(source.Namespace, r.Metadata.Namespace)
	return source
}

// HelmChartSpec is the spec of a HelmChart, and of its template in a HelmRelease.
type HelmChartSpec struct {
	SourceRef Reference
	// Chart is a name, or a directory in a GitRepository.
	Chart, Version, ReconcileStrategy string
	// ValuesFiles replace the chart's values.yaml.
	ValuesFiles              []string
	IgnoreMissingValuesFiles bool

	_ struct{} `inert:"interval suspend verify"`
}

// Source is a GitRepository, a HelmRepository or an OCIRepository.
type Source struct {
	Metadata Metadata
	Spec     SourceSpec
	Status   FluxStatus
}

// SourceSpec is the spec of a Source.
type SourceSpec struct {
	URL string
	Ref struct {
		Branch, Tag, SemVer, Name, Commit, Digest string

		_ struct{} `inert:"semverFilter"`
	}
	SecretRef struct{ Name string }
	Suspend   bool

	_ struct{} `inert:"accessFrom certSecretRef ignore insecure interval layerSelector passCredentials provider proxySecretRef recurseSubmodules serviceAccountName sparseCheckout timeout type verify"`
}

// OCIChart returns the chart of an OCIRepository.
func (s SourceSpec) OCIChart() Chart {
	repository, name := splitChartURL(s.URL)
	return Chart{Repository: repository, Name: name, Version: cmp.Or(s.Ref.SemVer, s.Ref.Tag), Digest: s.Ref.Digest}
}

// HelmChart returns a chart of a HelmRepository.
func (s SourceSpec) HelmChart(chart HelmChartSpec) Chart {
	return Chart{Repository: strings.TrimRight(s.URL, "/"), Name: chart.Chart, Version: chart.Version}
}
