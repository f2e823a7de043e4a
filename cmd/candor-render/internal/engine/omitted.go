// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package engine

import (
	"crypto/sha256"
	"encoding/json"
	"fmt"
	"regexp"
	"slices"
	"strings"

	chartv2 "helm.sh/helm/v4/pkg/chart/v2"

	"github.com/candor-dev/candor/internal/fixes/deployer"
)

// versionKey matches the keys of the values from which charts usually compose an image.
var versionKey = regexp.MustCompile(`(?i)images?$|tag|version|digest|sha(256)?$`)

// omit records an input that was not available, and that overrides no value in Git.
func (j *job) omit(format string, arguments ...any) {
	if name := fmt.Sprintf(format, arguments...); !slices.Contains(j.result.Omitted, name) {
		j.result.Omitted = append(j.result.Omitted, name)
	}
}

// omitAbove records an input that was not available, and that can override the given values.
func (j *job) omitAbove(outranked any, format string, arguments ...any) {
	name := fmt.Sprintf(format, arguments...)
	j.omit("%s", name)
	j.outrank(outranked, name)
}

// outrank records that an edit of the given values may have no effect.
func (j *job) outrank(outranked any, name string) {
	if j.result.Outranked == nil {
		j.result.Outranked = map[string]string{}
	}
	j.result.Outranked[name] = hashOf(j.result.Outranked[name], outranked)
}

// omitUnfollowed records an input whose effect is not known.
func (j *job) omitUnfollowed(format string, arguments ...any) {
	j.omit(format, arguments...)
	j.unfollowed = append(j.unfollowed, fmt.Sprintf(format, arguments...))
}

// outrankEverything completes the records of omitUnfollowed, after the last step.
func (j *job) outrankEverything() {
	if len(j.unfollowed) == 0 {
		return
	}
	everything := hashOf(encodeResources(j.rendered))
	for _, name := range j.unfollowed {
		j.omitAbove(everything, "%s", name)
	}
	j.result.LooseValues = nil
}

// follow returns the spec of a resource of Flux or Argo CD, and omits the fields that the type does not know.
func follow[Spec any](j *job, r resource) (Spec, error) {
	for _, name := range deployer.Unfollowed[Spec](r.fields["spec"]) {
		j.omitUnfollowed("%s of %s %s", name, r.kind(), r.name())
	}
	return decode[Spec](r, r.fields["spec"])
}

// omitValues records values that would be merged next. keys is nil unless their structure is known.
func (j *job) omitValues(r *release, keys map[string]any, format string, arguments ...any) {
	outranked := []any{selectKeys(r.values, keys)}
	switch {
	case r.remote != nil:
	case keys == nil || hasVersionKey(keys):
		outranked = append(outranked, defaultsInGit(r.chart))
	default:
		outranked = append(outranked, selectKeys(r.chart.Values, keys))
	}
	j.omitAbove(outranked, format, arguments...)
}

// hasVersionKey reports whether values can select an image. A template can prefer such a value to one with another name, or to appVersion.
func hasVersionKey(value any) bool {
	if items, isList := value.([]any); isList {
		return slices.ContainsFunc(items, hasVersionKey)
	}
	for key, inner := range fieldsOf(value) {
		isMetadata := key == "sops"
		if !isMetadata && (versionKey.MatchString(key) || hasVersionKey(inner)) {
			return true
		}
	}
	return false
}

// selectKeys returns the parts of a value that another one with the given keys would replace.
func selectKeys(value any, keys map[string]any) any {
	if keys == nil {
		return value
	}
	selected := map[string]any{}
	for key := range keys {
		selected[key] = selectKeys(field(value, key), fieldsOf(keys, key))
	}
	return selected
}

// defaultsInGit hashes the parts of a chart that can set a tag, except for those of dependencies from a chart repository.
func defaultsInGit(chart *chartv2.Chart) string {
	dependencies := map[string]string{}
	for _, inner := range chart.Dependencies() {
		isDownloaded := slices.ContainsFunc(chart.Metadata.Dependencies, func(d *chartv2.Dependency) bool {
			return d.Name == inner.Name() && d.Repository != "" && !strings.HasPrefix(d.Repository, "file://")
		})
		if !isDownloaded {
			dependencies[inner.Name()] = defaultsInGit(inner)
		}
	}
	templates := map[string][]byte{}
	for _, file := range chart.Templates {
		templates[file.Name] = file.Data
	}
	return hashOf(chart.Values, templates, chart.Metadata.Version, chart.Metadata.AppVersion, dependencies)
}

func hashOf(values ...any) string {
	encoded, _ := json.Marshal(values)
	return fmt.Sprintf("%.16x", sha256.Sum256(encoded))
}
