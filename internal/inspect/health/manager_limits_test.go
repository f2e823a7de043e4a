// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package health

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	. "github.com/onsi/gomega"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/resource"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
)

func TestTheManagersSettingsAndLimitAreChecked(t *testing.T) {
	const key = "CANDOR_ENABLE_REPORT_CONTROLLER"
	for name, test := range map[string]struct {
		pausedIn, variable, flag, memory string
		closed                           int
		status                           Status
		keyword                          string
	}{
		"paused for a restore":       {pausedIn: "operators", status: Failed, keyword: "ConfigMap"},
		"a tenant's ConfigMap":       {pausedIn: "shop", status: OK},
		"a variable beats the key":   {pausedIn: "operators", variable: "true", status: OK},
		"paused by a variable":       {variable: "0", status: Failed, keyword: "variable " + key},
		"a flag beats the variable":  {variable: "false", flag: "--enable-report-controller", status: OK},
		"paused by a flag":           {flag: "--enable-finding-controller=false", status: Failed, keyword: "flag"},
		"at the default capacity":    {memory: "512Mi", closed: 15_000, status: OK},
		"above the default capacity": {memory: "512Mi", closed: 15_001, status: Warning, keyword: "Namespace ci"},
		"four times the capacity":    {memory: "512Mi", closed: 60_000, status: Warning, keyword: "1280Mi"},
		"the suggested limit":        {memory: "1280Mi", closed: 60_000, status: OK},
		"a lower limit":              {memory: "256Mi", closed: 8_000, status: Warning, keyword: "7500"},
		"no limit":                   {closed: 60_000, status: OK},
	} {
		t.Run(name, func(t *testing.T) {
			container := corev1.Container{Name: "manager", Args: strings.Fields(test.flag)}
			if test.variable != "" {
				container.Env = []corev1.EnvVar{{Name: key, Value: test.variable}}
			}
			if test.memory != "" {
				container.Resources.Limits = corev1.ResourceList{corev1.ResourceMemory: resource.MustParse(test.memory)}
			}

			f := newFixture()
			f.Managers.Items[0].Spec.Template.Spec.Containers = []corev1.Container{{Name: "sidecar"}, container}
			f.ClosedFindings.Items = slices.Repeat([]string{"ci"}, test.closed)
			settings := addItem(&f.Settings)
			settings.Namespace = test.pausedIn
			settings.Data = map[string]string{key: "false"}

			g := NewWithT(t)
			report := Run(f.Cluster)
			g.Expect(report.Status).To(Equal(test.status))
			g.Expect(report.Checks[0].Details[0].Message).To(ContainSubstring(test.keyword))
		})
	}
}

func TestAFindingThatCannotBeWrittenFailsTheCheckWithItsCause(t *testing.T) {
	f := newFixture()
	f.platform.Status.Omitted = []candorv1alpha1.Omission{{Reason: "Rejected", Example: "Finding web: failed calling webhook"}}

	g := NewWithT(t)
	report := Run(f.Cluster)
	g.Expect(report.namesWith(Failed)).To(ConsistOf("Policies"))
	g.Expect(fmt.Sprint(report)).To(ContainSubstring("failed calling webhook"))
}
