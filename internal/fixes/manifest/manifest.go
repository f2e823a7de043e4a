// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

// Package manifest finds the edit to a repository that deploys an image or a chart. It renders the repository, changes the places that
// contain the running version, and renders it again. An edit changes only the bytes of the version.
//
// Matching text would not show whether an edit deploys an image, because an overlay, a patch or a values file can override a value.
package manifest

import (
	"errors"
	"fmt"
	"strings"

	"github.com/candor-dev/candor/internal/fixes/render"
	"github.com/candor-dev/candor/internal/formats/imagename"
	"github.com/candor-dev/candor/internal/lifecycle/fault"
)

const (
	maxListed  = 10
	maxMessage = 2000
)

// Image is a container image. Either Tag or Digest can be empty.
type Image struct{ Repository, Tag, Digest string }

// ParseImage splits an image reference into its parts.
func ParseImage(reference string) Image {
	repository, tag, digest := imagename.Split(reference)
	return Image{repository, tag, digest}
}

// Version returns the tag and the digest as they appear in an image reference.
func (i Image) Version() string { return strings.Trim(i.Tag+"@"+i.Digest, "@") }

// String returns the repository with the tag, or else with the digest.
func (i Image) String() string {
	if i.Tag == "" {
		return strings.TrimSuffix(i.Repository+"@"+i.Digest, "@")
	}
	return i.Repository + ":" + i.Tag
}

// Selects reports whether a reference pulls the given image. A digest decides if both have one.
func (i Image) Selects(image Image) bool {
	switch {
	case !isSameRepository(i.Repository, image.Repository):
		return false
	case i.Digest != "" && image.Digest != "":
		return i.Digest == image.Digest
	}
	return i.Tag != "" && i.Tag == image.Tag
}

// replacedBy returns the reference with the tag and the digest of another image. It does not add a part that the reference lacks.
func (i Image) replacedBy(image Image) Image {
	if i.Tag != "" {
		i.Tag = image.Tag
	}
	if i.Digest != "" {
		i.Digest = image.Digest
	}
	return i
}

// isSameRepository ignores the differences between the names of an image on Docker Hub.
func isSameRepository(a, b string) bool {
	return imagename.Shorten(a) == imagename.Shorten(b)
}

// Repository is a commit of a repository, with the means to render it.
type Repository struct {
	Tree render.Tree
	// Reads, if set, collects all that an experiment reads from the Tree.
	Reads *render.Reads
	// Fetch can be nil. It is called once for each chart.
	Fetch    render.FetchChart
	Renderer *render.Renderer
}

// Container identifies a container of a running workload.
type Container struct {
	Kind, Workload, Name string
	// Owners are the resources that own the workload, directly or not. If the workload is not in Git, one of them can set the image.
	Owners []Owner
	// IsHook is true if the workload is a hook, whose name can be generated.
	IsHook bool `json:",omitempty"`
}

// Owner identifies a resource in the workload's namespace.
type Owner struct{ Kind, Name string }

// Query describes a running image and its replacement. Both images have the same repository.
type Query struct {
	Current, Proposed Image
	Namespace         string
	Containers        []Container
	// Others also run the image, but the Sources need not yield them. The edit includes them if it can.
	Others []Container `json:",omitempty"`
	// Sources are the origins of the containers. If there are none, they are searched for in Paths, where the root is "".
	Sources []render.Source
	Paths   []string
	// Downstream has the links of an origin that deploys something built from the repository, such as an artifact or another branch. If the
	// Sources do not fit the repository, Paths are then searched too. The build is unknown, so an edit from that search is not verified.
	Downstream []render.Resource `json:",omitempty"`
	// KubeVersion and APIVersions describe the cluster, for all Sources.
	KubeVersion string
	APIVersions []string
	// File and YAMLPath, if both are set, exclude all other tags in that file. YAMLPath has a form such as image.tag. If nothing can be
	// rendered, this value is edited without verification.
	File, YAMLPath string
}

// Outcome is the conclusion of an experiment.
type Outcome string

const (
	// Found means that the Result has Edits.
	Found Outcome = "Found"
	// NotFound means that the repository does not yield the running image, or that no file in it sets the version.
	NotFound Outcome = "NotFound"
	// Ambiguous means that several roots yield the workload.
	Ambiguous Outcome = "Ambiguous"
	// NotEditable means that another tool manages the version, that an omitted input can override it, or that the edit would
	// change more than the image.
	NotEditable Outcome = "NotEditable"
	// AlreadyUpdated means that the repository yields the proposed image instead of the running image.
	AlreadyUpdated Outcome = "AlreadyUpdated"
	// NotPinned means that only the digest differs, and that the repository sets no digest.
	NotPinned Outcome = "NotPinned"
	// NotRendered means that the repository cannot be rendered. The Result has Err.
	NotRendered Outcome = "NotRendered"
	// InvalidPaths means that one of the Query's Paths does not exist, or that they contain too many files.
	InvalidPaths Outcome = "InvalidPaths"
)

// BlamesRepository reports whether the Outcome asks a user to correct a file or a path.
func (o Outcome) BlamesRepository() bool {
	return o == NotFound || o == NotRendered || o == InvalidPaths
}

// Result is the result of an experiment.
type Result struct {
	Outcome Outcome
	// Message states the cause and the remedy, unless the outcome is Found.
	Message string
	Err     *render.Error

	// Edits has one item for each changed file.
	Edits []Edit
	// Places are the changed values. The first one sets the tag, if any does.
	Places []Place
	// Image has the tag and the digest that the repository sets after the edit.
	Image Image
	// InGit has the images that the containers get without an edit. Only FindSources sets it.
	InGit []Image `json:",omitempty"`
	// Roots describes what was rendered.
	Roots []string
	// Omitted describes the inputs that the renderings lacked. None of them outranks the Places.
	Omitted []string
	// Companions are other images that get the same tag, as they are after the edit.
	Companions []Image
	// Siblings are other images of the same publisher that keep the running tag, such as the worker of a server.
	Siblings []Image
	// Workloads has the resources that get another image.
	Workloads []Workload
	// Unreached has the hooks and the Query's Others that can keep the running image, such as "Job/migrate".
	Unreached []string
	// CRDs is the API group or the URL of the CRDs that the roots apply for a controller whose image changes, or "".
	CRDs string
	// IsVerified is true if a rendering has shown the effect of the Edits. IsShared is true if other environments can use an edited file.
	IsVerified, IsShared bool
	// ChangesTemplate is true if the Edits change an ApplicationSet.
	ChangesTemplate bool
}

// refusal ends an experiment with an outcome other than Found.
type refusal struct{ Result }

func (r *refusal) Error() string { return r.Message }

func refuse(outcome Outcome, format string, arguments ...any) error {
	return &refusal{Result{Outcome: outcome, Message: fault.OneLine(fmt.Sprintf(format, arguments...), maxMessage)}}
}

// conclude converts the errors for which the repository is at fault to a Result.
func conclude(result Result, err error) (Result, error) {
	var refused *refusal
	var notRendered *render.Error
	switch {
	case errors.As(err, &refused):
		return refused.Result, nil
	case errors.As(err, &notRendered):
		return Result{Outcome: NotRendered, Message: fault.OneLine(notRendered.Message, maxMessage), Err: notRendered}, nil
	}
	return result, err
}

// enumerate lists the first items for users.
func enumerate[T any](items []T) string {
	var texts []string
	for _, item := range items[:min(len(items), maxListed)] {
		texts = append(texts, fault.OneLine(fmt.Sprint(item), 160))
	}
	if more := len(items) - len(texts); more > 0 {
		texts = append(texts, fmt.Sprint(more, " more"))
	}
	return strings.Join(texts, ", ")
}
