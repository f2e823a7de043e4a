// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package builder

import (
	"fmt"
	"strings"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
)

// KyvernoRemedy ends the sentence in each failure of a KyvernoReport. As in the Pod Security policies, it comes after the first 256 bytes.
const KyvernoRemedy = "must be set to `Safe`."

// KyvernoReport returns a PolicyReport in the shape that the background scan of Kyverno 1.19 writes for one resource. results is a list of
// ID=OUTCOME, separated by spaces. The ID is POLICY/RULE for a ClusterPolicy, and POLICY for a ValidatingPolicy. The outcome is pass, fail,
// skip, error, excepted, excepted-pass (an exception with reportResult: pass) or unrated (a failure without a severity).
func KyvernoReport(namespace, kind, name, results string) *unstructured.Unstructured {
	items := []any{}
	for text := range strings.FieldsSeq(results) {
		id, outcome, _ := strings.Cut(text, "=")
		items = append(items, kyvernoResult(kind, id, outcome))
	}

	report := PolicyReport(namespace, strings.ToLower(kind)+"-"+name, items, Scope(kind, name))
	report.SetLabels(map[string]string{"app.kubernetes.io/managed-by": "kyverno"})
	return report
}

func kyvernoResult(kind, id, outcome string) map[string]any {
	policy, rule, hasRules := strings.Cut(id, "/")
	path := "/spec"
	switch kind {
	case "Pod":
	case "CronJob":
		rule = "autogen-cronjob-" + rule
		path = "/spec/jobTemplate/spec/template/spec"
	default:
		rule = "autogen-" + rule
		path = "/spec/template/spec"
	}

	result := Result("kyverno", policy, rule, outcome, "medium")
	sentence := "The fields " + strings.Repeat("spec.containers[*].securityContext.mode, ", 13) + "and spec.mode " + KyvernoRemedy
	result["message"] = fmt.Sprintf("validation error: %s rule %s failed at path %s/containers/0/", sentence, rule, path)
	if !hasRules {
		result["source"] = "KyvernoValidatingPolicy"
		result["message"] = sentence
		delete(result, "rule")
	}

	switch outcome {
	case "pass", "skip":
		result["message"] = "no violation"
	case "unrated":
		result["result"] = "fail"
		delete(result, "severity")
	case "error":
		result["message"] = "no such key: mode"
		if !hasRules {
			result["rule"] = "evaluation"
		}
	case "excepted", "excepted-pass":
		result["result"] = map[string]string{"excepted": "skip", "excepted-pass": "pass"}[outcome]
		result["message"] = "an exception applies"
		result["properties"].(map[string]any)["exceptions"] = "accepted"
		if !hasRules {
			result["rule"] = "exception"
		}
	}
	return result
}
