// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package engine

import (
	"fmt"
	"maps"
	"regexp"
	"slices"
	"strings"

	"github.com/candor-dev/candor/internal/fixes/deployer"
)

var (
	placeholder = regexp.MustCompile(`(?s)\{\{.*?\}\}`)
	// controlAction starts a part of a Go template that can be skipped or repeated.
	controlAction = regexp.MustCompile(`\{\{-?\s*(if|range|with|define|block)\b`)
	// patchesSource matches a templatePatch that names a source, or that inserts whole fields from a generator.
	patchesSource = regexp.MustCompile(`(?m)source|^\s*(spec:\s*)?\{\{-?\s*(\.|\$\w*(\.|\s*[|}-])|toYaml|toJson|tpl)`)
	// ignoresSource matches a JSON pointer or jq expression that names a source or the whole spec.
	ignoresSource = regexp.MustCompile(`source|[/.]spec([\s\]]|$)`)
)

// generator has the specs in the template of an ApplicationSet. Candor runs no generators. Instead, it makes the same changes in the live
// Application that lead from the live template to the one in Git.
type generator struct{ inGit, live any }

// readApplicationSet prepares the next link, which is an Application that the set has generated.
func (j *job) readApplicationSet(inGit, live resource) error {
	spec, err := follow[deployer.ApplicationSetSpec](j, inGit)
	if err != nil {
		return err
	}
	template := spec.Template.Spec
	j.generator = &generator{inGit: template, live: field(live.fields, "spec", "template", "spec")}
	for _, override := range []struct {
		name  string
		isSet bool
	}{
		{"spec.templatePatch", patchesSource.MatchString(spec.TemplatePatch)},
		{"spec.ignoreApplicationDifferences", ignoresSource.MatchString(fmt.Sprint(spec.IgnoreApplicationDifferences))},
		{"spec.syncPolicy.applicationsSync", slices.Contains([]string{"create-only", "create-delete"}, spec.SyncPolicy.ApplicationsSync)},
		{"the template in a generator", hasTemplateWithSource(spec.Generators)},
	} {
		if override.isSet {
			j.omitAbove(template, "%s of ApplicationSet %s", override.name, inGit.name())
		}
	}
	return nil
}

func hasTemplateWithSource(generators any) bool {
	switch value := generators.(type) {
	case []any:
		return slices.ContainsFunc(value, hasTemplateWithSource)
	case map[string]any:
		spec := field(value, "template", "spec")
		hasSource := !deployer.IsEmpty([]any{field(spec, "source"), field(spec, "sources"), field(spec, "sourceHydrator")})
		return hasSource || hasTemplateWithSource(slices.Collect(maps.Values(value)))
	}
	return false
}

// regenerate returns an Application as the template in Git would generate it. A nil generator returns it unchanged.
func (g *generator) regenerate(application resource) resource {
	if g == nil {
		return application
	}
	live := g.live
	if live == nil { // the Application is the only evidence of the live template
		live = application.fields["spec"]
	}
	application.fields = maps.Clone(application.fields)
	application.fields["spec"] = regenerateValue(application.fields["spec"], live, g.inGit)
	return application
}

// regenerateValue keeps a generated value unless the live template explains it.
func regenerateValue(generated, live, inGit any) any {
	if inGit == nil {
		return generated
	}
	switch value := generated.(type) {
	case map[string]any:
		fields := map[string]any{}
		for key, inner := range value {
			fields[key] = regenerateValue(inner, field(live, key), field(inGit, key))
		}
		return fields
	case []any:
		if len(list(live)) != len(value) || len(list(inGit)) != len(value) {
			return generated
		}
		items := []any{}
		for i, item := range value {
			items = append(items, regenerateValue(item, list(live)[i], list(inGit)[i]))
		}
		return items
	}
	switch {
	case placeholder.MatchString(text(inGit)):
		return refill(generated, text(live), text(inGit))
	case fmt.Sprint(generated) == fmt.Sprint(live):
		return inGit
	}
	return generated
}

// refill fills the placeholders in Git with the texts that they have in the generated value.
func refill(generated any, live, inGit string) any {
	if controlAction.MatchString(live) || !slices.Equal(placeholder.FindAllString(live, -1), placeholder.FindAllString(inGit, -1)) {
		return generated
	}
	literals := placeholder.Split(live, -1)
	for i, literal := range literals {
		literals[i] = regexp.QuoteMeta(literal)
	}
	pattern, err := regexp.Compile("(?s)^" + strings.Join(literals, "(.*?)") + "$")
	if err != nil || !pattern.MatchString(text(generated)) {
		return generated
	}
	fillings := pattern.FindStringSubmatch(text(generated))
	return placeholder.ReplaceAllStringFunc(inGit, func(string) string {
		fillings = fillings[1:]
		return fillings[0]
	})
}
