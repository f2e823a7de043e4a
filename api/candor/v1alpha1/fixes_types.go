// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package v1alpha1

import metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

// FixMode controls whether Candor searches for better images.
// +kubebuilder:validation:Enum=Disabled;Suggest;PullRequest
type FixMode string

// Fix modes.
const (
	// FixModeDisabled creates no ImageUpdates.
	FixModeDisabled FixMode = "Disabled"
	// FixModeSuggest creates ImageUpdates and sends notifications about them.
	FixModeSuggest FixMode = "Suggest"
	// FixModePullRequest also opens pull requests.
	FixModePullRequest FixMode = "PullRequest"
)

// UpdateScope is the largest part of a version that an update can change.
// +kubebuilder:validation:Enum=Patch;Minor
type UpdateScope string

// Update scopes.
const (
	// UpdateScopePatch keeps the major and minor version.
	UpdateScopePatch UpdateScope = "Patch"
	// UpdateScopeMinor keeps the major version.
	UpdateScopeMinor UpdateScope = "Minor"
)

// Fixes configures the search for images that remove vulnerabilities.
type Fixes struct {
	// mode is Disabled, Suggest or PullRequest. With Suggest, Candor lists the tags of vulnerable images, has the scanner scan newer
	// ones, and records the results in ImageUpdates. With PullRequest, Candor also opens pull requests in spec.gitOpsRepo. Defaults to
	// Disabled.
	// +operator-sdk:csv:customresourcedefinitions:type=spec,displayName="Mode",xDescriptors={"urn:alm:descriptor:com.tectonic.ui:select:Disabled","urn:alm:descriptor:com.tectonic.ui:select:Suggest","urn:alm:descriptor:com.tectonic.ui:select:PullRequest"}
	// +optional
	Mode FixMode `json:"mode,omitempty"`

	// scope is Patch or Minor. With Patch, 1.27.1 can become 1.27.5. With Minor, it can also become 1.28.0. Candor never changes the major
	// version in a tag. Defaults to Patch.
	// +operator-sdk:csv:customresourcedefinitions:type=spec,displayName="Scope",xDescriptors={"urn:alm:descriptor:com.tectonic.ui:select:Patch","urn:alm:descriptor:com.tectonic.ui:select:Minor"}
	// +optional
	Scope UpdateScope `json:"scope,omitempty"`

	// registrySecretRef refers to a Secret of type kubernetes.io/dockerconfigjson or kubernetes.io/dockercfg that Candor uses to list
	// tags. A Role in the namespace must allow Candor to get the Secret. If this field is unset, or the Secret has no credentials for a
	// registry, Candor uses those pull Secrets of the workload that it is allowed to get.
	// +optional
	RegistrySecretRef *SecretReference `json:"registrySecretRef,omitempty"`

	// rules lists the images and charts that Candor ignores, the minimum age of new images, and the conventions for pull requests.
	// +optional
	Rules *FixRules `json:"rules,omitempty"`

	// after makes the namespace's updates wait until staging has run the version. Only the namespaces that share a ClusterSignalPolicy with
	// this one can be staging.
	// +operator-sdk:csv:customresourcedefinitions:type=spec,displayName="Update staging first"
	// +optional
	After *Staging `json:"after,omitempty"`

	// merge lets Candor merge its own routine pull requests. It requires after. If this field is unset, Candor merges nothing.
	// +operator-sdk:csv:customresourcedefinitions:type=spec,displayName="Merge routine fixes"
	// +optional
	Merge *MergePolicy `json:"merge,omitempty"`
}

// Staging names the environments that get an update first. The fix for an exploit of the last seven days does not wait for them.
// +kubebuilder:validation:XValidation:rule="has(self.namespaceSelector) || has(self.clusters)",message="set namespaceSelector, clusters or both"
type Staging struct {
	// namespaceSelector selects the staging namespaces in this cluster by their labels.
	// +operator-sdk:csv:customresourcedefinitions:type=spec,displayName="Staging namespaces",xDescriptors={"urn:alm:descriptor:com.tectonic.ui:selector:core:v1:Namespace"}
	// +optional
	NamespaceSelector *metav1.LabelSelector `json:"namespaceSelector,omitempty"`

	// clusters lists the staging clusters by their CANDOR_CLUSTER_NAME. Such a cluster writes the result of an update into its merged pull
	// request, so both clusters need the mode PullRequest and the same repository.
	// +operator-sdk:csv:customresourcedefinitions:type=spec,displayName="Staging clusters"
	// +optional
	// +listType=atomic
	// +kubebuilder:validation:MinItems=1
	// +kubebuilder:validation:MaxItems=8
	// +kubebuilder:validation:items:MinLength=1
	// +kubebuilder:validation:items:MaxLength=253
	Clusters []string `json:"clusters,omitempty"`

	// hours is the time for which staging must have run a version. Defaults to 24.
	// +operator-sdk:csv:customresourcedefinitions:type=spec,displayName="Hours in staging"
	// +optional
	// +kubebuilder:validation:Minimum=0
	// +kubebuilder:validation:Maximum=2160
	Hours *int32 `json:"hours,omitempty"`
}

// FixRules adapts proposals and pull requests to a team's conventions. Only ignore and minimumAgeHours affect pull requests that are
// already open.
type FixRules struct {
	// ignore lists the images and charts that get no proposal, such as "postgres", "ghcr.io/shop/*" or "cert-manager". Each item is the name
	// of a chart, or of an image without a tag. A name without a registry matches in every registry. "*" matches any characters but "/", and
	// a final "/**" matches all longer names. Findings are not affected.
	// +optional
	// +listType=atomic
	// +kubebuilder:validation:MaxItems=64
	// +kubebuilder:validation:items:MaxLength=256
	// +kubebuilder:validation:items:XValidation:rule="self.matches('^([a-z0-9*.-]+:[0-9]+/)?[a-z0-9_.*-]+(/[a-z0-9_.*-]+)*$')",message="write the lowercase name of a chart or an image, such as postgres or ghcr.io/shop/*, without a scheme, tag or digest"
	Ignore []string `json:"ignore,omitempty"`

	// minimumAgeHours is the age that an image must have before Candor proposes it, unless it removes an exploited vulnerability. The age
	// counts from when Candor first saw the digest, or from a credible build date if the digest was there at the first search. An
	// automatic merge never relies on a build date. Defaults to 72 in a policy with fixes.merge, and otherwise to 0.
	// +optional
	// +kubebuilder:validation:Minimum=0
	// +kubebuilder:validation:Maximum=2160
	MinimumAgeHours *int32 `json:"minimumAgeHours,omitempty"`

	// labels lists the labels for new pull requests. On Gitea, the labels must exist, and the token needs the scope write:issue.
	// +optional
	// +listType=atomic
	// +kubebuilder:validation:MaxItems=16
	// +kubebuilder:validation:items:MaxLength=50
	// +kubebuilder:validation:items:XValidation:rule="self.matches('^[^,[:space:]]([^,[:cntrl:]]*[^,[:space:]])?$')",message="write one label in each entry, without commas or surrounding spaces"
	Labels []string `json:"labels,omitempty"`

	// titlePrefix starts the title and the commit message of new pull requests, such as "fix(deps):".
	// +optional
	// +kubebuilder:validation:MaxLength=64
	// +kubebuilder:validation:XValidation:rule="!self.matches('[[:cntrl:]]')",message="write the prefix on one line"
	TitlePrefix string `json:"titlePrefix,omitempty"`

	// branchPrefix starts the names of new branches, such as "deps/" or "OPS-12-". Defaults to "candor/". Clusters that share a
	// repository must use the same prefix.
	// +optional
	// +kubebuilder:validation:MaxLength=64
	// +kubebuilder:validation:XValidation:rule="self.matches('^([A-Za-z0-9_][A-Za-z0-9_-]*/?)*$')",message="write letters, digits, hyphens and underscores, separated by single slashes, such as deps/"
	BranchPrefix string `json:"branchPrefix,omitempty"`

	// signOff is the identity in the Signed-off-by line of new commits, such as "Candor <candor@example.com>". It is also their author,
	// unless a GitHub App makes them.
	// +optional
	// +kubebuilder:validation:MaxLength=256
	// +kubebuilder:validation:XValidation:rule="self.matches('^[^<>[:space:]][^<>[:cntrl:]]* <[^<>@[:space:]]+@[^<>@[:space:]]+>$')",message="write a name and an email address, such as Candor <candor@example.com>"
	SignOff string `json:"signOff,omitempty"`
}

// DefaultGitSecret is the default for a ClusterSignalPolicy's spec.fixes.secretRef. The installation allows Candor to get it.
const DefaultGitSecret = "candor-git" //nolint:gosec // the name of a Secret

// ClusterFixes configures the search for images that remove vulnerabilities, in all namespaces that a ClusterSignalPolicy selects. Its
// Secrets and its scan Jobs are in the policy's status.clusterResourceNamespace.
// +kubebuilder:validation:XValidation:rule="!has(self.mode) || self.mode != 'PullRequest' || has(self.repositories)",fieldPath=".repositories",reason="FieldValueRequired",message="list the repositories that Candor may change, such as github.com/shop/*, or set mode to Suggest"
// +kubebuilder:validation:XValidation:rule="has(self.provider) || !has(self.repositories) || self.repositories.all(r, r.matches('^(https://)?(github[.]com|gitlab[.]com|codeberg[.]org)/'))",fieldPath=".provider",reason="FieldValueRequired",message="set it to github, gitlab or gitea for a self-hosted server"
type ClusterFixes struct {
	// mode is Disabled, Suggest or PullRequest. With Suggest, Candor lists the tags of vulnerable images, has the scanner scan newer
	// ones, and records the results in ImageUpdates. With PullRequest, Candor also opens pull requests in the repository from which Flux or
	// Argo CD deploys the workload. Defaults to Disabled.
	// +operator-sdk:csv:customresourcedefinitions:type=spec,displayName="Mode",xDescriptors={"urn:alm:descriptor:com.tectonic.ui:select:Disabled","urn:alm:descriptor:com.tectonic.ui:select:Suggest","urn:alm:descriptor:com.tectonic.ui:select:PullRequest"}
	// +optional
	Mode FixMode `json:"mode,omitempty"`

	// scope is Patch or Minor. With Patch, 1.27.1 can become 1.27.5. With Minor, it can also become 1.28.0. Candor never changes the major
	// version in a tag. Defaults to Patch.
	// +operator-sdk:csv:customresourcedefinitions:type=spec,displayName="Scope",xDescriptors={"urn:alm:descriptor:com.tectonic.ui:select:Patch","urn:alm:descriptor:com.tectonic.ui:select:Minor"}
	// +optional
	Scope UpdateScope `json:"scope,omitempty"`

	// registrySecretRef refers to a Secret of type kubernetes.io/dockerconfigjson or kubernetes.io/dockercfg with which Candor lists tags
	// and Trivy Operator scans candidates. Each selected namespace can learn the tags and vulnerabilities of the images that the Secret can
	// read. Candor never uses the pull Secrets of workloads for a ClusterSignalPolicy.
	// +optional
	RegistrySecretRef *SecretReference `json:"registrySecretRef,omitempty"`

	// repositories lists the Git repositories that Candor may change, such as "github.com/shop/*". In the path, "*" matches any characters
	// but "/", and a final "/**" matches all subgroups. All items must name the same server, which is reached by HTTPS unless they start
	// with "http://". The OperatingPolicy's spec.allowedGitHosts must include the server. The mode PullRequest requires this field.
	// +operator-sdk:csv:customresourcedefinitions:type=spec,displayName="Git repositories"
	// +optional
	// +listType=atomic
	// +kubebuilder:validation:MinItems=1
	// +kubebuilder:validation:MaxItems=64
	// +kubebuilder:validation:items:MaxLength=256
	// +kubebuilder:validation:items:XValidation:rule="self.matches('^(https?://)?[a-z0-9][a-z0-9.-]*(:[0-9]+)?(/[A-Za-z0-9_.*-]+){2,}$') && !self.matches('[*][*].|[^/][*][*]')",message="write HOST/OWNER/REPOSITORY, such as github.com/shop/deploy or github.com/shop/*, with a lowercase host that has no wildcard and no user name"
	// +kubebuilder:validation:XValidation:rule="self.all(r, r.find('^(https?://)?[^/]+') == self[0].find('^(https?://)?[^/]+'))",message="all entries must start with the same server, because they share one token: use one ClusterSignalPolicy for each server"
	Repositories []string `json:"repositories,omitempty"`

	// provider is github, gitlab or gitea. Use gitea for Forgejo. This field is required unless the repositories are on github.com,
	// gitlab.com or codeberg.org.
	// +optional
	Provider GitProvider `json:"provider,omitempty"`

	// secretRef refers to the Secret whose "token" key holds the access token for the repositories. For a GitHub App, use the keys
	// "githubAppID" and "githubAppPrivateKey" instead. Defaults to the Secret candor-git, which Helm and Kustomize allow Candor to get.
	// +optional
	SecretRef *SecretReference `json:"secretRef,omitempty"`

	// pullRequestBudget limits the number of pull requests that Candor opens for each namespace. Defaults to 1 per 24 hours.
	// Without maxPullRequests, fixes for exploits have a limit of 2, and no limit in the week after the KEV catalog added them.
	// The default limits skip the pull requests that Candor merges, and releases that staging has proven.
	// +optional
	PullRequestBudget *PullRequestBudget `json:"pullRequestBudget,omitempty"`

	// maxOpenPullRequests is the maximum number of open pull requests for each namespace. Defaults to 5.
	// If this field is unset, fixes for exploited vulnerabilities have a limit of 10, or 20 in the week after the KEV catalog added them.
	// +optional
	// +kubebuilder:validation:Minimum=1
	// +kubebuilder:validation:Maximum=100
	MaxOpenPullRequests int32 `json:"maxOpenPullRequests,omitempty"`

	// omitVulnerabilities controls whether pull requests omit the IDs, packages and severities of vulnerabilities. If it is unset,
	// Candor omits them unless the Git server reports the repository as private or internal. False includes them even in a public repository.
	// +optional
	OmitVulnerabilities *bool `json:"omitVulnerabilities,omitempty"`

	// rules lists the images and charts that Candor ignores, the minimum age of new images, and the conventions for pull requests.
	// +optional
	Rules *FixRules `json:"rules,omitempty"`

	// after makes the updates outside staging wait until staging has run the version.
	// +operator-sdk:csv:customresourcedefinitions:type=spec,displayName="Update staging first"
	// +optional
	After *Staging `json:"after,omitempty"`

	// merge lets Candor merge its own routine pull requests. It requires after. If this field is unset, Candor merges nothing.
	// +operator-sdk:csv:customresourcedefinitions:type=spec,displayName="Merge routine fixes"
	// +optional
	// +kubebuilder:validation:XValidation:rule="has(self.namespaceSelector)",fieldPath=".namespaceSelector",reason="FieldValueRequired",message="select the namespaces whose pull requests Candor may merge"
	Merge *MergePolicy `json:"merge,omitempty"`
}
