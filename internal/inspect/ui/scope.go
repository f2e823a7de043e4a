// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package ui

import (
	"cmp"
	"fmt"
	"maps"
	"net/url"
	"slices"
	"strings"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/inspect/triage"
)

// A page's scope is the part of the clusters that it covers. The command's flags, the parameters cluster, namespace and owner, and the
// user's permissions each limit it. Every page names its limits, and every link and form keeps them. No limit depends on what lies
// outside of the scope, so a page never reveals whether another namespace has a match.

// limit is one reason why a page covers less than everything.
type limit struct {
	Text string
	// Widen shows the page without the limit. If no link can, Remedy is set instead.
	Widen  link
	Remedy string
}

// Limits returns the limits of the page's scope. An empty answer is an all-clear only if there are none.
func (v *view) Limits() []limit {
	limits := v.listReadLimits()
	addFilter := func(name, text string) {
		limits = append(limits, limit{Text: text, Widen: link{"Show all " + name + "s", v.With(name, "", "page", "")}})
	}

	if v.Cluster != "" && len(v.states) > 1 {
		addFilter("cluster", fmt.Sprintf("Only cluster %s is shown.", v.Cluster))
	}
	if v.Namespace != "" {
		addFilter("namespace", fmt.Sprintf("Only namespace %s is shown.", v.Namespace))
	}
	switch {
	case v.Owner == "", flagOwner(v.states) != "": // listReadLimits has named the flag
	case v.Owner == triage.NoOwner:
		addFilter("owner", "Only the workloads without an owner are shown.")
	default:
		addFilter("owner", fmt.Sprintf("Only owner %s is shown.", v.Owner))
	}
	return limits
}

// listReadLimits returns the limits of flags and permissions. It names the clusters of a limit that does not apply to all.
func (v *view) listReadLimits() []limit {
	var limits []limit
	clusters := map[limit][]string{}
	for _, x := range v.indexes {
		for _, l := range x.listLimits() {
			if clusters[l] == nil {
				limits = append(limits, l)
			}
			clusters[l] = append(clusters[l], x.context)
		}
	}

	for i, l := range limits {
		if len(clusters[l]) < len(v.indexes) {
			limits[i].Text = strings.Join(clusters[l], ", ") + ": " + l.Text
		}
	}
	return limits
}

func (x *index) listLimits() []limit {
	const askForAccess = "To see other namespaces, ask an administrator for access."

	var limits []limit
	switch {
	case !x.IsLimited: // all namespaces were read
	case len(x.Namespaces) == 0:
		limits = append(limits, limit{Text: "You have access to no namespace.", Remedy: askForAccess})
	case x.context == SharedContext:
		limits = append(limits, limit{Text: fmt.Sprintf("You can see only %s.", nameNamespaces(x.Namespaces)), Remedy: askForAccess})
	default:
		limits = append(limits, limit{
			Text:   fmt.Sprintf("The command has read only %s.", nameNamespaces(x.Namespaces)),
			Remedy: "If you have access to all namespaces, run it again with -A.",
		})
	}

	switch {
	case x.hasLabelSelector():
		limits = append(limits, limit{
			Text:   fmt.Sprintf("The command has read only the Findings with the labels %s.", x.Selector),
			Remedy: "For the others, run it again without --selector and --owner.",
		})
	case x.Ownership.Selected != "":
		limits = append(limits, limit{
			Text:   fmt.Sprintf("The command has read only the workloads of owner %s.", x.Ownership.Selected),
			Remedy: "For the others, run it again without --owner.",
		})
	}
	return limits
}

// hasLabelSelector reports whether the Findings were selected by more than their owner.
func (x *index) hasLabelSelector() bool {
	return x.Selector != "" && x.Selector != candorv1alpha1.LabelOwner+"="+x.Ownership.Selected
}

func nameNamespaces(names []string) string {
	if len(names) == 1 {
		return "namespace " + names[0]
	}
	return "the namespaces " + triage.FormatNames(names)
}

// flagOwner returns the value of --owner, which is the same for all clusters.
func flagOwner(states []clusterState) string {
	for _, s := range states {
		if s.index != nil {
			return s.index.Ownership.Selected
		}
	}
	return ""
}

// withFlagOwner makes --owner the default of the owner parameter. The flag alone limits only the Findings that are read.
func withFlagOwner(query url.Values, states []clusterState) url.Values {
	owner := flagOwner(states)
	if owner == "" {
		return query
	}

	query = maps.Clone(query)
	query.Set("owner", cmp.Or(query.Get("owner"), owner))
	return query
}

// checkOwner rejects an owner whose Findings were not read, because that owner would look clean.
func (v *view) checkOwner() error {
	selected, requested := flagOwner(v.states), v.Owner
	if selected == "" || requested == "" || requested == selected {
		return nil
	}

	v.Owner = selected
	return newBadRequest("owner=%s: the command has read only the workloads of owner %s. Run it again without --owner.", requested, selected)
}

// ScopeParameters returns the parameters that every link and form must keep.
func (v *view) ScopeParameters() url.Values {
	parameters := url.Values{"cluster": {v.Cluster}, "namespace": {v.Namespace}, "owner": {v.Owner}}
	maps.DeleteFunc(parameters, func(_ string, values []string) bool { return values[0] == "" })
	return parameters
}

// HasFindingsInScope reports whether the scope has any Finding, whatever its state.
func (v *view) HasFindingsInScope() bool {
	return slices.ContainsFunc(v.indexes, func(x *index) bool { return len(v.listIncluded(x)) > 0 })
}

// formatScopeFlags returns the flags that give a command of the plugin the page's scope.
func (v *view) formatScopeFlags() string {
	var flags []string
	switch first := v.indexes[0].Namespaces; {
	case v.Namespace != "":
		flags = []string{"-n", quoteIfNeeded(v.Namespace)}
	case slices.ContainsFunc(v.indexes, func(x *index) bool { return !slices.Equal(x.Namespaces, first) }): // each context has its own
	case len(first) > 0:
		flags = []string{"-n", quoteIfNeeded(strings.Join(first, ","))}
	default:
		flags = []string{"-A"}
	}

	if v.Owner != "" && v.Owner != triage.NoOwner {
		flags = append(flags, "--owner="+quoteIfNeeded(v.Owner))
	}
	for _, x := range v.indexes {
		if hasContext := x.context != UnnamedContext && x.context != SharedContext && !v.IsPreview(); hasContext {
			flags = append(flags, "--context="+quoteIfNeeded(x.context))
		}
	}
	return strings.Join(flags, " ")
}

func quoteIfNeeded(text string) string {
	if strings.Trim(strings.ToLower(text), "abcdefghijklmnopqrstuvwxyz0123456789@:/,._-") == "" {
		return text
	}
	return quoteForShell(text)
}
