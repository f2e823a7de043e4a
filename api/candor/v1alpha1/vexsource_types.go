// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package v1alpha1

import metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

// ConfigMapKeyReference refers to a key in a ConfigMap. A Role in the ConfigMap's namespace must allow Candor to get the ConfigMap.
type ConfigMapKeyReference struct {
	// namespace is the namespace of the ConfigMap.
	// +required
	// +kubebuilder:validation:MinLength=1
	// +kubebuilder:validation:MaxLength=63
	// +kubebuilder:validation:Pattern=`^[a-z0-9]([-a-z0-9]*[a-z0-9])?$`
	Namespace string `json:"namespace,omitempty"`

	// name is the name of the ConfigMap.
	// +required
	// +kubebuilder:validation:MinLength=1
	// +kubebuilder:validation:MaxLength=253
	// +kubebuilder:validation:Pattern=`^[a-z0-9]([-a-z0-9.]*[a-z0-9])?$`
	Name string `json:"name,omitempty"`

	// key is the key to read from the ConfigMap. You can omit this field if the ConfigMap has only one key.
	// +optional
	// +kubebuilder:validation:MinLength=1
	// +kubebuilder:validation:MaxLength=253
	Key string `json:"key,omitempty"`
}

// ImageMirror maps the names of copied images to the names that a VEX document uses.
type ImageMirror struct {
	// prefix is the registry, path or repository with which the names of the mirrored images start, such as registry.example.com/hub.
	// +required
	// +kubebuilder:validation:MinLength=1
	// +kubebuilder:validation:MaxLength=512
	// +kubebuilder:validation:Pattern=`^[A-Za-z0-9][-\w.]*(:[0-9]+)?(/[-\w.]+)*$`
	Prefix string `json:"prefix,omitempty"`

	// original replaces the prefix, such as docker.io.
	// +required
	// +kubebuilder:validation:MinLength=1
	// +kubebuilder:validation:MaxLength=512
	// +kubebuilder:validation:Pattern=`^[A-Za-z0-9][-\w.]*(:[0-9]+)?(/[-\w.]+)*$`
	Original string `json:"original,omitempty"`
}

// VEXSourceSpec locates an OpenVEX document and limits the images to which the document applies.
// +kubebuilder:validation:XValidation:rule="has(self.url) != has(self.configMapRef)",message="set exactly one of url and configMapRef"
type VEXSourceSpec struct {
	// url is the URL from which Candor downloads the document once an hour. The document can be up to 2 MiB. Link-local addresses are
	// rejected.
	// +operator-sdk:csv:customresourcedefinitions:type=spec,displayName="URL",xDescriptors={"urn:alm:descriptor:com.tectonic.ui:text"}
	// +optional
	// +kubebuilder:validation:MinLength=1
	// +kubebuilder:validation:MaxLength=2048
	// +kubebuilder:validation:Pattern=`^https?://[^\s/?#@]+(/[^\s#]*)?$`
	URL string `json:"url,omitempty"`

	// configMapRef refers to a ConfigMap from which Candor reads the document once a minute.
	// +operator-sdk:csv:customresourcedefinitions:type=spec,displayName="ConfigMap"
	// +optional
	ConfigMapRef *ConfigMapKeyReference `json:"configMapRef,omitempty"`

	// imageRepositories lists the repositories to which the document can apply, without tags or digests. A pattern such as
	// quay.io/prometheus/* selects all repositories under that path.
	// +operator-sdk:csv:customresourcedefinitions:type=spec,displayName="Image repositories"
	// +required
	// +listType=set
	// +kubebuilder:validation:MinItems=1
	// +kubebuilder:validation:MaxItems=100
	// +kubebuilder:validation:items:MaxLength=512
	// +kubebuilder:validation:items:Pattern=`^[A-Za-z0-9][-\w.]*((:[0-9]+)?((/[-\w.]+)+(/\*)?|/\*))?$`
	ImageRepositories []string `json:"imageRepositories,omitempty"`

	// mirrors maps the names of copied images to the names in the document. The copies must also be listed in imageRepositories.
	// +operator-sdk:csv:customresourcedefinitions:type=spec,displayName="Mirrors"
	// +optional
	// +listType=map
	// +listMapKey=prefix
	// +kubebuilder:validation:MaxItems=20
	Mirrors []ImageMirror `json:"mirrors,omitempty"`

	// allowExploited allows the document to suppress vulnerabilities that are in the KEV catalog. Defaults to false.
	// +operator-sdk:csv:customresourcedefinitions:type=spec,displayName="Allow known exploits",xDescriptors={"urn:alm:descriptor:com.tectonic.ui:booleanSwitch"}
	// +optional
	AllowExploited bool `json:"allowExploited,omitempty"`
}

// VEXStatus is the status in an OpenVEX statement.
// +kubebuilder:validation:MaxLength=32
type VEXStatus string

// Statuses in OpenVEX statements.
const (
	// VEXNotAffected means that the vulnerability does not affect the product.
	VEXNotAffected VEXStatus = "not_affected"
	// VEXFixed means that the product contains a fix.
	VEXFixed VEXStatus = "fixed"
	// VEXAffected means that the vulnerability affects the product.
	VEXAffected VEXStatus = "affected"
	// VEXUnderInvestigation means that the effect on the product is not known yet.
	VEXUnderInvestigation VEXStatus = "under_investigation"
)

// VEXPackage is a package in an OpenVEX statement.
type VEXPackage struct {
	// type is the type of the package URL, such as deb.
	// +required
	// +kubebuilder:validation:MinLength=1
	// +kubebuilder:validation:MaxLength=512
	Type string `json:"type,omitempty"`

	// name is the name of the package as Trivy reports it.
	// +required
	// +kubebuilder:validation:MinLength=1
	// +kubebuilder:validation:MaxLength=512
	Name string `json:"name,omitempty"`

	// version is the version of the package. If unset, all versions match.
	// +optional
	// +kubebuilder:validation:MaxLength=512
	Version string `json:"version,omitempty"`
}

// VEXProduct is an image or a package in an OpenVEX statement. All fields that are set must match.
type VEXProduct struct {
	// image is the image's repository, or the last part of the repository.
	// +optional
	// +kubebuilder:validation:MaxLength=512
	Image string `json:"image,omitempty"`

	// repositoryURL is the image's registry and path.
	// +optional
	// +kubebuilder:validation:MaxLength=512
	RepositoryURL string `json:"repositoryURL,omitempty"`

	// program is the main module of the Go program that the statement is about.
	// +optional
	// +kubebuilder:validation:MaxLength=512
	Program string `json:"program,omitempty"`

	// tag is the image tag.
	// +optional
	// +kubebuilder:validation:MaxLength=512
	Tag string `json:"tag,omitempty"`

	// digest is the image digest.
	// +optional
	// +kubebuilder:validation:MaxLength=512
	Digest string `json:"digest,omitempty"`

	// packages lists the packages that the statement covers. If unset, the statement covers all packages in the image.
	// +optional
	// +listType=atomic
	// +kubebuilder:validation:MaxItems=5000
	Packages []VEXPackage `json:"packages,omitempty"`
}

// VEXStatement is the part of an OpenVEX statement that Candor uses.
type VEXStatement struct {
	// vulnerabilityIDs contains the name of the vulnerability, followed by its aliases.
	// +required
	// +listType=atomic
	// +kubebuilder:validation:MinItems=1
	// +kubebuilder:validation:MaxItems=5000
	// +kubebuilder:validation:items:MaxLength=512
	VulnerabilityIDs []string `json:"vulnerabilityIDs,omitempty"`

	// products lists the images and packages that the statement is about.
	// +required
	// +listType=atomic
	// +kubebuilder:validation:MinItems=1
	// +kubebuilder:validation:MaxItems=5000
	Products []VEXProduct `json:"products,omitempty"` //nolint:kubeapilinter // a product is an image, a list of packages, or both

	// status is not_affected, fixed, affected or under_investigation.
	// +required
	// +kubebuilder:validation:MinLength=1
	Status VEXStatus `json:"status,omitempty"`

	// justification is the statement's justification.
	// +optional
	// +kubebuilder:validation:MaxLength=64
	Justification string `json:"justification,omitempty"`

	// reason is the beginning of the statement's impact statement or status notes.
	// +optional
	// +kubebuilder:validation:MaxLength=256
	Reason string `json:"reason,omitempty"`

	// time is the time when the statement was made. The newest statement about an entry applies.
	// +required
	Time metav1.Time `json:"time,omitzero"`
}

// VEXCounts counts the statements in an OpenVEX document.
type VEXCounts struct {
	// matched is the number of statements that suppress at least one entry in a Finding.
	// +optional
	// +kubebuilder:validation:Minimum=0
	Matched int32 `json:"matched"`

	// unmatched is the number of supported statements that suppress nothing.
	// +optional
	// +kubebuilder:validation:Minimum=0
	Unmatched int32 `json:"unmatched"`

	// unsupported is the number of statements that Candor cannot compare with a report. The Ready condition gives an example.
	// +optional
	// +kubebuilder:validation:Minimum=0
	Unsupported int32 `json:"unsupported"`
}

// VEXSourceStatus is the current state of a VEXSource. It describes the last valid document.
type VEXSourceStatus struct {
	// observedGeneration is the most recent generation observed by the controller.
	// +optional
	// +kubebuilder:validation:Minimum=0
	ObservedGeneration int64 `json:"observedGeneration,omitempty"`

	// author is the author of the document. Candor does not verify the author.
	// +operator-sdk:csv:customresourcedefinitions:type=status,displayName="Author"
	// +optional
	// +kubebuilder:validation:MaxLength=128
	Author string `json:"author,omitempty"`

	// counts contains the numbers of matched, unmatched and unsupported statements.
	// +operator-sdk:csv:customresourcedefinitions:type=status,displayName="Counts"
	// +optional
	Counts *VEXCounts `json:"counts,omitempty"`

	// findings is the number of Findings that are fully or partially suppressed.
	// +operator-sdk:csv:customresourcedefinitions:type=status,displayName="Findings"
	// +optional
	// +kubebuilder:validation:Minimum=0
	Findings int32 `json:"findings"`

	// expirationTime is set while the document is missing or invalid. The last valid document applies until this time, which is 30 days
	// after the first failure.
	// +operator-sdk:csv:customresourcedefinitions:type=status,displayName="Expires"
	// +optional
	ExpirationTime *metav1.Time `json:"expirationTime,omitempty"`

	// statements lists the supported statements.
	// +operator-sdk:csv:customresourcedefinitions:type=status,displayName="Statements"
	// +optional
	// +listType=atomic
	// +kubebuilder:validation:MaxItems=5000
	Statements []VEXStatement `json:"statements,omitempty"`

	// conditions contains the Ready condition.
	// +operator-sdk:csv:customresourcedefinitions:type=status,displayName="Conditions",xDescriptors={"urn:alm:descriptor:io.kubernetes.conditions"}
	// +optional
	// +listType=map
	// +listMapKey=type
	// +kubebuilder:validation:MaxItems=16
	Conditions []metav1.Condition `json:"conditions,omitempty"`
}

// VEXSource suppresses the vulnerabilities that an OpenVEX document declares not_affected or fixed. It applies to the listed image
// repositories in all namespaces.
// +kubebuilder:object:root=true
// +kubebuilder:subresource:status
// +kubebuilder:resource:scope=Cluster,categories=candor
// +kubebuilder:validation:XValidation:rule="self.metadata.name.size() <= 128",message="metadata.name must be at most 128 characters"
// +kubebuilder:printcolumn:name="Status",type=string,JSONPath=`.status.conditions[?(@.type=="Ready")].reason`
// +kubebuilder:printcolumn:name="Matched",type=integer,JSONPath=`.status.counts.matched`
// +kubebuilder:printcolumn:name="Unmatched",type=integer,JSONPath=`.status.counts.unmatched`
// +kubebuilder:printcolumn:name="Unsupported",type=integer,JSONPath=`.status.counts.unsupported`
// +kubebuilder:printcolumn:name="Age",type=date,JSONPath=`.metadata.creationTimestamp`
// +kubebuilder:printcolumn:name="Findings",type=integer,priority=1,JSONPath=`.status.findings`
// +kubebuilder:printcolumn:name="Author",type=string,priority=1,JSONPath=`.status.author`
// +operator-sdk:csv:customresourcedefinitions:displayName="VEX Source",resources={{Finding,v1alpha1,""},{ConfigMap,v1,""}}
type VEXSource struct {
	metav1.TypeMeta `json:",inline"`

	// metadata is the standard object metadata.
	// +optional
	metav1.ObjectMeta `json:"metadata,omitempty"`

	// spec locates the document and limits the images to which it applies.
	// +required
	Spec VEXSourceSpec `json:"spec,omitzero"`

	// status is the current state of the VEXSource.
	// +optional
	Status VEXSourceStatus `json:"status,omitzero"`
}

// VEXSourceList is a list of VEXSources.
// +kubebuilder:object:root=true
type VEXSourceList struct {
	metav1.TypeMeta `json:",inline"`
	metav1.ListMeta `json:"metadata,omitempty"`
	Items           []VEXSource `json:"items"`
}

// StatusConditions returns a pointer to the conditions so that a reconciler can change them.
func (s *VEXSource) StatusConditions() *[]metav1.Condition { return &s.Status.Conditions }

// ObservedGeneration returns a pointer to the observed generation so that a reconciler can change it.
func (s *VEXSource) ObservedGeneration() *int64 { return &s.Status.ObservedGeneration }
