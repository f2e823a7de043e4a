// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package main

import (
	"fmt"
	"go/ast"
	"go/parser"
	"go/token"
	"regexp"
	"strings"

	rbacv1 "k8s.io/api/rbac/v1"
	"k8s.io/apimachinery/pkg/api/meta"

	"github.com/candor-dev/candor/internal/findings"
	"github.com/candor-dev/candor/internal/findings/provider"
)

func providersPage() (string, error) {
	t := table{{"Provider", "Report", "CRD", "Entries", "Installation"}}
	cluster := table{{"In `spec.providers`", "Report", "CRD", "Provider in Findings"}}
	for _, c := range provider.ReportTypes() {
		if c.IsClusterScoped() {
			cluster = append(cluster, []string{inlineCode(c.Parent), c.Kind.Kind, inlineCode(c.CRD), inlineCode(c.Provider)})
			continue
		}
		report, crd := c.Kind.Kind+" ("+c.Kind.GroupVersion().String()+")", inlineCode(c.CRD)
		if c.Fetch != nil {
			report, crd = c.Kind.Kind+" (from the tool's API)", "none"
		}
		if c.IsInternal {
			report, crd = "none (Candor compares Pods with vulnerability reports)", "none"
		}
		t = append(t, []string{inlineCode(c.Provider), report, crd, c.Many, c.Install})
	}
	return "You can use these providers in the `spec.providers` of a SignalPolicy or ClusterSignalPolicy.\n\n" + t.String() +
		"\nThe " + inlineCode(findings.ProviderWebhook) + " provider does not read reports. " +
		"It receives [signals from other tools](../guides/findings/receive.md).\n" +
		"\n## Cluster-scoped reports\n\nA ClusterSignalPolicy with `clusterResources: true` also reads these reports. Each CRD is optional.\n\n" +
		cluster.String(), nil
}

// providerPurposes returns the purposes of the providers' permissions, with the keys of permissions.yaml.
func providerPurposes() map[string]string {
	purposes := map[string]string{}
	for _, t := range provider.ReportTypes().Watched() {
		reports, _ := meta.UnsafeGuessKindToResource(t.Kind)
		purposes[reports.Group+"/"+reports.Resource+" get,list,watch"] = "Read reports for the " + t.Provider + " provider."
		if t.Scan != nil {
			scans, _ := meta.UnsafeGuessKindToResource(t.Scan.Kind)
			purposes[scans.Group+"/"+scans.Resource+" get"] = "Check whether a scan has finished or was deleted."
		}
	}
	return purposes
}

func rbacPage() (string, error) {
	body := "The manager's ServiceAccount has the following permissions.\n\n" +
		"The manager can read only the Secrets that this page names, in its own namespace. For any other Secret,\n" +
		"[create a Role](../operations/allow-secret.md).\n"
	purposes, err := readDescriptions("hack/docgen/permissions.yaml")
	if err != nil {
		return "", err
	}
	generated := providerPurposes()
	for _, file := range []string{
		"rbac/role", "rbac/leader_election_role", "rbac/metrics_auth_role", "secrets/role", "fixes/rbac/role",
		"own-certificate/role", "own-certificate/cluster_role",
	} {
		var role rbacv1.ClusterRole // Roles have the same fields
		if err := readYAML("config/"+file+".yaml", &role); err != nil {
			return "", err
		}
		suffix := ""
		if strings.HasPrefix(file, "own-certificate/") {
			suffix = " (only with config/default)"
		}
		t := table{{"API group", "Resource", "Resource names", "Verbs", "Purpose"}}
		for _, rule := range role.Rules {
			for _, group := range rule.APIGroups {
				for _, resource := range rule.Resources {
					verbs := strings.Join(rule.Verbs, ",")
					key := group + "/" + resource + " " + verbs
					if withRole := role.Name + " " + key; purposes.has(withRole) {
						key = withRole
					}
					purpose, isGenerated := generated[key]
					if !isGenerated {
						purpose = purposes.take(key)
					}
					t = append(t, []string{group, inlineCode(resource), strings.Join(rule.ResourceNames, ", "), verbs, purpose})
				}
			}
		}
		body += fmt.Sprintf("\n## %s %s%s\n\n%s", role.Kind, role.Name, suffix, t)
	}
	return body, purposes.check()
}

// conditionGroups lists, for each API group, the files that contain its condition constants and event descriptions.
var conditionGroups = []struct{ name, constants, events string }{
	{"candor.dev", "api/candor/v1alpha1/conditions.go", "hack/docgen/events.yaml"},
	{"fleetmanagement.grafana.com", "api/fleetmanagement/v1alpha1/conditions.go", "hack/docgen/fleetevents.yaml"},
}

func conditionsPage() (string, error) {
	body := "This page lists the status conditions and reasons for Candor's custom resources. " +
		"For details about a specific condition, see its `message`.\n"
	for _, group := range conditionGroups {
		tables, err := conditionTables(group.constants, group.events)
		if err != nil {
			return "", err
		}
		body += "\n## " + group.name + "\n" + tables
	}
	return body + "\n## Events\n\nCandor records an event when a condition's status or reason changes. The event has the same reason and message as the\n" +
		"condition. No event is recorded for a Finding's first outcome, or when the outcome changes to or from OutOfPolicy.\n\n" +
		"For the BudgetExhausted, LLMPaused and ReceiverFull conditions, the condition type is used as the event reason. Additional events for Fleet Management\n" +
		"resources are listed above. The Exploited event, recorded on Findings and the OperatingPolicy, lists vulnerabilities\n" +
		"that were added to the KEV catalog.\n", nil
}

// conditionTables returns a Markdown table for each const block in the Go file at path.
func conditionTables(path, eventsFile string) (string, error) {
	all, err := parseConstants(path)
	if err != nil {
		return "", err
	}
	events, err := readDescriptions(eventsFile)
	if err != nil {
		return "", err
	}
	body, group := "", ""
	var t table
	for i, c := range all {
		if c.group != group {
			title, text, _ := strings.Cut(c.group, ". ")
			body += strings.TrimRight("\n### "+strings.TrimSuffix(title, ".")+"\n\n"+text, "\n") + "\n\n"
			group, t = c.group, table{{"Name", "Meaning", "Event"}}
		}
		key := c.value
		if strings.HasPrefix(c.name, "Condition") {
			key = "condition " + c.value
		}
		event := events.take(key)
		t = append(t, []string{inlineCode(c.value), c.meaning, event})
		if i == len(all)-1 || all[i+1].group != group {
			body += t.String()
		}
	}
	return body, events.check()
}

// constant holds a parsed string constant, its doc comment (meaning) and the doc comment of the enclosing block (group).
type constant struct{ group, name, value, meaning string }

// parseConstants returns the string constants in the Go file at path. If a constant is not defined by a literal, parseConstants uses the
// constant's name, without the "Reason" prefix, as the value.
func parseConstants(path string) ([]constant, error) {
	file, err := parser.ParseFile(token.NewFileSet(), path, nil, parser.ParseComments)
	if err != nil {
		return nil, err
	}
	var all []constant
	for _, declaration := range file.Decls {
		block, ok := declaration.(*ast.GenDecl)
		if !ok || block.Tok != token.CONST {
			continue
		}
		for _, spec := range block.Specs {
			s := spec.(*ast.ValueSpec)
			c := constant{name: s.Names[0].Name, group: singleLine(block.Doc.Text()), meaning: singleLine(s.Doc.Text())}
			if !block.Lparen.IsValid() {
				c.group, c.meaning = "Other reasons", c.group
			}
			c.value = strings.TrimPrefix(c.name, "Reason")
			if literal, ok := s.Values[0].(*ast.BasicLit); ok {
				c.value = strings.Trim(literal.Value, `"`)
			}
			c.meaning = removeSubject(c.meaning)
			all = append(all, c)
		}
	}
	return all, nil
}

var (
	// laterClause matches the start of each further clause that depends on "means that".
	laterClause = regexp.MustCompile(`(,| and| but| or) that `)
	// leadingField matches a field's path at the start of a text. A capital letter would misspell that path.
	leadingField = regexp.MustCompile(`^\w+(\.\w+)+`)
)

// removeSubject converts a constant's comment to text that stands alone: "X means that A or that B." becomes "A or B."
func removeSubject(comment string) string {
	_, text, _ := strings.Cut(comment, " ")
	if clauses, ok := strings.CutPrefix(text, "means that "); ok {
		first, _, _ := strings.Cut(clauses, ". ")
		text = laterClause.ReplaceAllString(first, "$1 ") + clauses[len(first):]
	}

	text = strings.TrimPrefix(text, "is ")
	text = leadingField.ReplaceAllStringFunc(text, inlineCode)
	return strings.ToUpper(text[:1]) + text[1:]
}
