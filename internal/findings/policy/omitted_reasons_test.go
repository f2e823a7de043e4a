// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package policy

import (
	"maps"
	"slices"
	"testing"

	. "github.com/onsi/gomega"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"

	"github.com/candor-dev/candor/internal/findings"
	"github.com/candor-dev/candor/internal/findings/pool"
	"github.com/candor-dev/candor/test/support/builder"
)

func TestOnlyWhatAUserHasNotChosenToDropIsAnOmission(t *testing.T) {
	rule := func(source, namespace, severity string) *unstructured.Unstructured {
		result := builder.Result(source, "limits", "", "fail", severity, builder.Object(namespace, "Deployment", "web"))
		return builder.PolicyReport("shop", "web", []any{result})
	}
	withoutRating := builder.VulnerabilityReport("shop", "StatefulSet", "db", "app", builder.Vulnerabilities(1, "UNKNOWN"))
	unfixed := builder.VulnerabilityReport("shop", "StatefulSet", "db", "app", []any{
		map[string]any{"vulnerabilityID": "GO-1", "resource": "stdlib", "severity": "UNKNOWN"},
	})

	for name, test := range map[string]struct {
		provider  string
		report    *unstructured.Unstructured
		selection string
		want      []string
	}{
		"no rating":                    {"trivy", withoutRating, "min=HIGH", []string{"Unrated"}},
		"the policy assigns a rating":  {"trivy", withoutRating, "min=HIGH&unknown=LOW", nil},
		"neither a rating nor a fix":   {"trivy", unfixed, "min=HIGH", []string{"Unrated"}},
		"the policy requires a fix":    {"trivy", unfixed, "min=HIGH&unfixed=ignore", nil},
		"another namespace's resource": {"policyreport", rule("kyverno", "bank", "high"), "min=HIGH", []string{"OtherNamespace"}},
		"Candor's own report":          {"policyreport", rule("candor", "shop", "high"), "min=HIGH", nil},
	} {
		reportType, _ := reportTypes.ByProvider(test.provider)
		omissions := Omissions{}
		omissions.AddReport(reportType, pool.New(1<<20).Add(reportType, test.report), *ParseSelection(test.selection), func([]findings.Entry) {})

		NewWithT(t).Expect(slices.Sorted(maps.Keys(omissions))).To(Equal(test.want), name)
	}
}

func TestTheExampleOfAnOmissionDoesNotDependOnTheOrder(t *testing.T) {
	for _, names := range [][]string{{"api", "web"}, {"web", "api"}} {
		omissions := Omissions{}
		for _, name := range names {
			omissions.AddRejection(Rejection{Finding: name, Message: "denied"})
		}

		NewWithT(t).Expect(omissions["Rejected"].Example).To(Equal("Finding api: denied"))
	}
}
