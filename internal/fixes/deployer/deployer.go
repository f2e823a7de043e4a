// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

// Package deployer has the resources of Flux and Argo CD as typed structs, and the rules by which those tools name things.
//
// A spec has the fields that Candor follows. The tag "inert" of its blank field lists those that cannot change an image. Unfollowed
// reports all others, so a field that a later release adds is never ignored. The value "*" is for a part of a spec that cannot affect
// what is rendered.
package deployer

import (
	"encoding/json"
	"maps"
	"reflect"
	"slices"
	"strings"
)

// The kinds of resources.
const (
	KindKustomization     = "Kustomization"
	KindHelmRelease       = "HelmRelease"
	KindGitRepository     = "GitRepository"
	KindHelmRepository    = "HelmRepository"
	KindOCIRepository     = "OCIRepository"
	KindHelmChart         = "HelmChart"
	KindExternalArtifact  = "ExternalArtifact"
	KindArtifactGenerator = "ArtifactGenerator"
	KindApplication       = "Application"
	KindApplicationSet    = "ApplicationSet"
)

// The API groups.
const (
	GroupKustomize        = "kustomize.toolkit.fluxcd.io"
	GroupHelm             = "helm.toolkit.fluxcd.io"
	GroupSource           = "source.toolkit.fluxcd.io"
	GroupSourceExtensions = "source.extensions.fluxcd.io"
	GroupArgo             = "argoproj.io"
)

// The annotations that make a resource a hook.
const (
	AnnotationArgoHook = "argocd.argoproj.io/hook"
	AnnotationHelmHook = "helm.sh/hook"
)

// IsHook reports whether a kind of deployer runs a resource with the given annotations as a hook.
func IsHook(deployerKind string, annotations map[string]string) bool {
	switch deployerKind {
	case KindApplication:
		return annotations[AnnotationArgoHook]+annotations[AnnotationHelmHook] != ""
	case KindHelmRelease:
		return annotations[AnnotationHelmHook] != ""
	}
	return false
}

// Metadata identifies a resource.
type Metadata struct {
	Namespace, Name string
	Generation      int64
	Annotations     map[string]string
}

// Decode returns a typed copy of an unstructured value. If a field has the wrong type, it returns an error and the other fields.
func Decode[T any](value any) (T, error) {
	var typed T
	encoded, err := json.Marshal(value)
	if err != nil {
		return typed, err
	}
	err = json.Unmarshal(encoded, &typed)
	return typed, err
}

// Read is like Decode, but leaves a field of the wrong type empty. Use it for resources that the API server has validated.
func Read[T any](value any) T {
	typed, _ := Decode[T](value)
	return typed
}

// Unfollowed returns the paths of the fields in an unstructured spec that have a value, and that T neither has nor lists as inert.
func Unfollowed[T any](spec any) []string {
	return slices.Compact(slices.Sorted(slices.Values(unfollowed("spec", spec, reflect.TypeFor[T]()))))
}

func unfollowed(path string, value any, t reflect.Type) []string {
	var paths []string
	switch t.Kind() {
	case reflect.Pointer:
		return unfollowed(path, value, t.Elem())
	case reflect.Slice:
		items, _ := value.([]any)
		for _, item := range items {
			paths = append(paths, unfollowed(path, item, t.Elem())...)
		}
	case reflect.Struct:
		fields, _ := value.(map[string]any)
		blank, _ := t.FieldByName("_")
		inert := strings.Fields(blank.Tag.Get("inert"))
		isAllInert := slices.Contains(inert, "*")
		for key, inner := range fields {
			field, isFollowed := t.FieldByNameFunc(func(name string) bool { return strings.EqualFold(name, key) })
			if isFollowed {
				paths = append(paths, unfollowed(path+"."+key, inner, field.Type)...)
			} else if !isAllInert && !slices.Contains(inert, key) && !IsEmpty(inner) {
				paths = append(paths, path+"."+key)
			}
		}
	}
	return paths
}

// IsEmpty reports whether an unstructured value has only zero values, which the tools treat like a missing field.
func IsEmpty(value any) bool {
	switch value := value.(type) {
	case nil:
		return true
	case map[string]any:
		return IsEmpty(slices.Collect(maps.Values(value)))
	case []any:
		return !slices.ContainsFunc(value, func(item any) bool { return !IsEmpty(item) })
	default:
		return reflect.ValueOf(value).IsZero()
	}
}

// Chart identifies a chart outside Git.
type Chart struct {
	// Repository is the URL of the directory that has index.yaml, or an oci:// URL without the chart's name.
	Repository, Name string
	// Version is the version, tag or range as it is written. Digest is set if the source pins one.
	Version, Digest string
}

// splitChartURL splits an oci:// URL that includes the chart's name.
func splitChartURL(url string) (repository, name string) {
	url = strings.TrimRight(url, "/")
	i := strings.LastIndex(url, "/")
	return url[:max(i, 0)], url[i+1:]
}
