// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package v1alpha1

// Origin is the Flux or Argo CD resource that deploys a workload.
type Origin struct {
	// kind is Kustomization, HelmRelease or Application. This field is unset if no resource has confirmed that it deploys the workload.
	// +optional
	// +kubebuilder:validation:MaxLength=63
	Kind string `json:"kind,omitempty"`

	// namespace is the namespace of the resource.
	// +optional
	// +kubebuilder:validation:MaxLength=63
	Namespace string `json:"namespace,omitempty"`

	// name is the name of the resource.
	// +optional
	// +kubebuilder:validation:MaxLength=253
	Name string `json:"name,omitempty"`

	// repository is the Git repository that defines the workload, such as "github.com/shop/deploy".
	// +optional
	// +kubebuilder:validation:MaxLength=1024
	Repository string `json:"repository,omitempty"`

	// branch is the branch that is deployed. This field is unset for the repository's default branch, a tag or a commit.
	// +optional
	// +kubebuilder:validation:MaxLength=253
	Branch string `json:"branch,omitempty"`

	// path is the directory in the repository.
	// +optional
	// +kubebuilder:validation:MaxLength=1024
	Path string `json:"path,omitempty"`

	// chart is the name of the Helm chart.
	// +optional
	// +kubebuilder:validation:MaxLength=253
	Chart string `json:"chart,omitempty"`

	// chartVersion is the version of the Helm chart.
	// +optional
	// +kubebuilder:validation:MaxLength=128
	ChartVersion string `json:"chartVersion,omitempty"`

	// message explains why the origin cannot get a pull request.
	// +optional
	// +kubebuilder:validation:MaxLength=1024
	Message string `json:"message,omitempty"`

	// obstacle is set if a commit that changes the image is not deployed without a person. This field is unset while a rollout is merely in
	// progress.
	// +optional
	Obstacle *Obstacle `json:"obstacle,omitempty"`
}

// ObstacleCause is the reason why a commit is not deployed without a person. Clients must accept unknown values.
// +kubebuilder:validation:MinLength=1
// +kubebuilder:validation:MaxLength=64
type ObstacleCause string

// Causes of an Obstacle.
const (
	// ObstacleManualSync means that Argo CD does not sync the Application automatically.
	ObstacleManualSync ObstacleCause = "ManualSync"
	// ObstacleOnlyHooks means that only hooks run the image. Argo CD starts no sync for a change to a hook.
	ObstacleOnlyHooks ObstacleCause = "OnlyHooks"
	// ObstacleOutOfSync means that the Application differs from Git, and that only a person will sync it.
	ObstacleOutOfSync ObstacleCause = "OutOfSync"
	// ObstacleSuspended means that a user has suspended the resource's reconciliation.
	ObstacleSuspended ObstacleCause = "Suspended"
	// ObstacleSyncPaused means that Argo CD has paused the Application's automatic sync after a rollback.
	ObstacleSyncPaused ObstacleCause = "SyncPaused"
	// ObstacleFailed means that the last sync, reconciliation, upgrade or rollout has failed.
	ObstacleFailed ObstacleCause = "Failed"
	// ObstacleHydrationFailed means that Argo CD's source hydrator could not render or push the last commit.
	ObstacleHydrationFailed ObstacleCause = "HydrationFailed"
	// ObstacleRolledBack means that Flux has rolled a failed upgrade back.
	ObstacleRolledBack ObstacleCause = "RolledBack"
	// ObstacleNotReady means that a HelmRelease or a source has not been ready for 10 minutes, for another reason than a failed upgrade.
	ObstacleNotReady ObstacleCause = "NotReady"
)

// Obstacle keeps Flux or Argo CD from deploying a commit.
type Obstacle struct {
	// cause is ManualSync, OnlyHooks, OutOfSync, Suspended, Failed, HydrationFailed, RolledBack, NotReady or SyncPaused.
	// +required
	Cause ObstacleCause `json:"cause,omitempty"`

	// kind is the kind of the resource that needs a person. That resource is the origin, a resource that the origin depends on, or a
	// Deployment whose rollout has failed.
	// +required
	// +kubebuilder:validation:MinLength=1
	// +kubebuilder:validation:MaxLength=63
	Kind string `json:"kind,omitempty"`

	// namespace is the namespace of the resource.
	// +required
	// +kubebuilder:validation:MinLength=1
	// +kubebuilder:validation:MaxLength=63
	Namespace string `json:"namespace,omitempty"`

	// name is the name of the resource.
	// +required
	// +kubebuilder:validation:MinLength=1
	// +kubebuilder:validation:MaxLength=253
	Name string `json:"name,omitempty"`
}

// MaxCompanions is the maximum number of other images that can get their tag from the same value in Git as the running image.
const MaxCompanions = 15

// Coupling describes the images and CRDs that Git deploys together with the running image.
type Coupling struct {
	// companions lists the other images that get their tag from the same value in Git.
	// +optional
	// +listType=atomic
	// +kubebuilder:validation:MaxItems=15
	Companions []Artifact `json:"companions,omitempty"` //nolint:kubeapilinter // Artifact was released without a required field

	// crds is set if the image or one of its companions is a controller whose CRDs the origin also applies. The value is the API group of
	// the CRDs, or their URL. Candor then opens pull requests only for patch versions.
	// +optional
	// +kubebuilder:validation:MaxLength=253
	CRDs string `json:"crds,omitempty"`
}
