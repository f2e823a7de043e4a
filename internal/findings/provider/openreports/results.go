// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package openreports

import (
	"cmp"
	"strings"

	"github.com/candor-dev/candor/internal/findings"
	"github.com/candor-dev/candor/internal/findings/provider/trivy"
	"github.com/candor-dev/candor/internal/findings/provider/untrusted"
)

const (
	// OwnSource is the value of the source field in the Reports that Candor publishes.
	OwnSource = "candor"
	// falcoSource is the source of the events that falcosidekick writes.
	falcoSource = "Falco"
	// kyvernoSource starts the source of each of Kyverno's own kinds of policy, in any letter case.
	kyvernoSource = "kyverno"
	// exceptionRule is the rule that Kyverno names for an exception to a policy without rules, such as a ValidatingPolicy.
	exceptionRule   = "exception"
	withheldMessage = "The message can contain a secret, so only the tool's report has it."
	// maxMessageBytes is the maximum length of a result's message.
	maxMessageBytes = 256
)

// result is an item in a report's list of results.
type result struct {
	// failed is false if the rule passed or was skipped.
	failed bool
	// isPass is false for a skipped rule, because tools that report no passes also write "skip".
	isPass bool
	// isExcepted is true if a Kyverno PolicyException applies to the rule.
	isExcepted bool
	entry      findings.Entry
	// message is the whole text that the entry's message starts with, or withheldMessage.
	message string
	objects []any
	// problem describes the first invalid field, such as ".policy is empty". If it is set, the entry is incomplete.
	problem string
	// hasInvalidObjects is true if the resources that the result refers to are unknown.
	hasInvalidObjects bool
}

// readResult parses an item in a report's list of results. If the item has no source, the report's source is used.
func readResult(item any, source string) result {
	object, ok := item.(map[string]any)
	if !ok {
		return result{failed: true, problem: " is not an object", hasInvalidObjects: true}
	}
	f := untrusted.NewItem(object)
	r := result{objects: f.List("resources"), failed: true}
	r.hasInvalidObjects = f.Problem() != ""
	source = cmp.Or(f.Text("source"), source)
	policy, rule := f.Required("policy"), f.Text("rule")
	r.entry = findings.Entry{ID: ruleID(source, policy, rule), Source: source, IsEvent: strings.EqualFold(source, falcoSource)}
	r.message = withheldMessage
	if !canQuoteSecrets(source, policy, rule) {
		r.entry.Message = findings.Truncate(f.Text("message"), maxMessageBytes)
		r.message = f.Hint("message")
	}
	severity := findings.RankOfCheck(f.Text("severity"))
	// The severity of a rule does not apply to an error or an unknown result.
	switch outcome := strings.ToLower(f.Text("result")); {
	case outcome == "skip" && r.entry.IsEvent: // falcosidekick writes "skip" for the priorities up to Notice
		r.entry.Rank = findings.Low
	case outcome == "skip" || outcome == "pass": // an exception can choose either result
		r.failed = false
		r.isPass = outcome == "pass"
		r.isExcepted = hasException(object)
	case outcome == "fail" || outcome == "warn":
		r.entry.Rank = severity
	case outcome == "error":
		r.entry.IsError = true
	}
	if r.isExcepted && rule == exceptionRule {
		r.entry.ID = policy
	}
	if problem := f.Problem(); problem != "" {
		r.problem = "." + problem
	}
	return r
}

func hasException(item map[string]any) bool {
	properties, _ := item["properties"].(map[string]any)
	names, _ := properties["exceptions"].(string)
	name, _ := properties["exception"].(string) // earlier versions of Kyverno
	return names != "" || name != ""
}

// canQuoteSecrets reports whether the messages of a tool's rule can contain a secret or its location. Falco's messages contain command
// lines, and those of secret scanners, such as "Trivy ExposedSecrets", contain the line with the secret.
func canQuoteSecrets(source, policy, rule string) bool {
	if trivy.QuotesSecrets(policy) || trivy.QuotesSecrets(rule) {
		return true
	}
	return strings.EqualFold(source, falcoSource) || strings.Contains(strings.ToLower(source), "secret")
}

// ruleID returns the ID of a rule. It strips the prefix that Kyverno adds when generating workload rules from pod rules. If the prefix were
// kept, Candor would count the same problem twice: once for a Deployment and once for its pods.
func ruleID(source, policy, rule string) string {
	if isKyverno(source) {
		for _, mark := range []string{"autogen-cronjob-", "autogen-"} {
			rule = strings.TrimPrefix(rule, mark)
		}
	}
	if rule == "" || rule == policy {
		return policy
	}
	return untrusted.Clean(policy + "/" + rule)
}

func isKyverno(source string) bool { return strings.HasPrefix(strings.ToLower(source), kyvernoSource) }

// isOwnSource reports whether source refers to Candor. Candor ignores its own results to avoid a feedback loop.
func isOwnSource(source string) bool { return strings.EqualFold(source, OwnSource) }
