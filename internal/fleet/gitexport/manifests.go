// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package gitexport

import (
	"cmp"
	"fmt"
	"maps"
	"slices"
	"strconv"
	"strings"
	"time"

	"k8s.io/apimachinery/pkg/api/meta"
	"k8s.io/utils/ptr"

	fleetmanagementv1alpha1 "github.com/candor-dev/candor/api/fleetmanagement/v1alpha1"
)

// noSubstitution keeps Flux from replacing expressions such as ${1}.
const noSubstitution = "    kustomize.toolkit.fluxcd.io/substitute: disabled"

// checksumLength is the number of digits of status.syncedHash in AnnotationExportedVersion.
const checksumLength = 2

// renderPipeline returns the manifest for a read-only copy. The policies in the copy's spec are omitted, because they have no effect there.
func renderPipeline(p *fleetmanagementv1alpha1.Pipeline, name string, options Options) File {
	d := newDocument("Pipeline", options.PipelineNamespace, name)
	d.addLine("  annotations:")
	if updated := p.Status.UpdatedAt; updated != nil {
		version := fmt.Sprintf("%s/%.*s", updated.UTC().Format(time.RFC3339), checksumLength, p.Status.SyncedHash)
		d.addLine("    " + fleetmanagementv1alpha1.AnnotationExportedVersion + ": " + version)
	}
	if options.IgnoresNameScope {
		d.addField("    ", fleetmanagementv1alpha1.AnnotationNameScope, fleetmanagementv1alpha1.NameScopeNone)
	}
	d.addLine(noSubstitution)

	d.addLine("spec:")
	d.addField("  ", "name", p.Status.SyncedName)
	d.addField("  ", "configType", string(cmp.Or(p.Spec.ConfigType, fleetmanagementv1alpha1.ConfigTypeAlloy)))
	d.addLine("  enabled: " + strconv.FormatBool(ptr.Deref(p.Spec.Enabled, true)))
	if len(p.Spec.Matchers) > 0 {
		d.addLine("  matchers:")
	}
	for _, matcher := range p.Spec.Matchers {
		d.addData("  - "+formatScalar(matcher), matcher)
	}

	// The copy's spec keeps the source from the time of the import. A spec cannot name a source of an unknown type.
	source := p.Status.Source
	if source != nil && source.Type != string(fleetmanagementv1alpha1.SourceUnspecified) {
		d.addLine("  source:")
		d.addField("    ", "type", source.Type)
		d.addField("    ", "namespace", source.Namespace)
	}

	d.addText("  ", "contents", p.Spec.Contents)
	d.Source = source
	return d.File
}

func renderCollector(c *fleetmanagementv1alpha1.Collector, attributes map[string]string) File {
	d, keys := newDocument("Collector", c.Namespace, c.Name), slices.Sorted(maps.Keys(attributes))
	if slices.ContainsFunc(keys, func(key string) bool { return strings.Contains(key+attributes[key], "$") }) {
		d.addLine("  annotations:")
		d.addLine(noSubstitution)
	}

	d.addLine("spec:")
	d.addField("  ", "id", c.Spec.ID)

	// Any change to the spec would overwrite the settings that have differed since a migration.
	name, enabled := c.Spec.Name, c.Spec.Enabled
	if meta.IsStatusConditionTrue(c.Status.Conditions, fleetmanagementv1alpha1.ConditionDrifted) {
		name, enabled = c.Status.Name, c.Status.Enabled
	}
	if c.Spec.Name != "" {
		d.addField("  ", "name", name)
	}
	if c.Spec.Enabled != nil && enabled != nil {
		d.addLine("  enabled: " + strconv.FormatBool(*enabled))
	}

	// Fail reports an attribute that is edited after the export, which the default would overwrite.
	policy := fleetmanagementv1alpha1.ConflictFail
	if c.Spec.ConflictPolicy == fleetmanagementv1alpha1.ConflictSkip {
		policy = c.Spec.ConflictPolicy
	}
	d.addField("  ", "conflictPolicy", string(policy))

	d.addLine("  remoteAttributes:")
	for _, key := range keys {
		d.addField("    ", key, attributes[key])
	}
	return d.File
}

// renderKustomization sets no namespace, because that would also move the Collectors.
func renderKustomization(files []File) File {
	d := &document{File: File{Path: KustomizationFile}}
	d.addLine("apiVersion: kustomize.config.k8s.io/v1beta1")
	d.addLine("kind: Kustomization")
	if len(files) == 0 {
		d.addLine("resources: []")
		return d.File
	}

	d.addLine("resources:")
	for _, file := range files {
		d.addLine("- " + file.Path)
	}
	return d.File
}
