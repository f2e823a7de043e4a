// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package health

import (
	"fmt"
	"testing"

	. "github.com/onsi/gomega"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
)

func TestFleetManagementWithOLMNeedsItsAdmissionPolicy(t *testing.T) {
	set := func(key, value string) func(fixture) {
		return func(f fixture) {
			f.Settings.Items = []corev1.ConfigMap{{ObjectMeta: metav1.ObjectMeta{Namespace: "operators"}, Data: map[string]string{key: value}}}
		}
	}
	pipelinesOn := set("CANDOR_ENABLE_PIPELINE_CONTROLLER", "true")
	withPolicy := func(f fixture) { addItem(&f.AdmissionPolicies).Name = fleetAccessPolicy }
	withBinding := func(f fixture) { addItem(&f.AdmissionBindings).Name = fleetAccessPolicy }
	withoutOptIn := func(f fixture) { f.Managers.Items[0].Spec.Template.Spec.Containers[0].Env[0].Value = "false" }
	withoutOLM := func(f fixture) { f.Managers.Items[0].Labels = nil }
	withoutFindings := func(f fixture) { f.ClusterPolicies.Items = nil }
	unreadable := func(f fixture) { f.AdmissionPolicies.Gap = "forbidden" }

	for name, test := range map[string]struct {
		changes []func(fixture)
		want    Status
	}{
		"controllers off":       {nil, Warning},
		"pipeline controller":   {[]func(fixture){pipelinesOn}, Failed},
		"collector controller":  {[]func(fixture){set("CANDOR_ENABLE_COLLECTOR_CONTROLLER", "true\n")}, Failed},
		"all controllers":       {[]func(fixture){withoutOptIn}, Failed},
		"only Fleet Management": {[]func(fixture){pipelinesOn, withoutFindings}, Failed},
		"no binding":            {[]func(fixture){pipelinesOn, withPolicy}, Failed},
		"installed policy":      {[]func(fixture){pipelinesOn, withPolicy, withBinding}, OK},
		"unreadable policies":   {[]func(fixture){pipelinesOn, unreadable}, Unknown},
		"another installer":     {[]func(fixture){pipelinesOn, withoutOLM}, OK},
	} {
		t.Run(name, func(t *testing.T) {
			g, f := NewWithT(t), newFixture()
			manager := &f.Managers.Items[0]
			manager.Labels = map[string]string{"olm.owner": "candor.v1.0.0"}
			manager.Spec.Template.Spec.Containers = []corev1.Container{{Name: "manager", Env: []corev1.EnvVar{{Name: "CANDOR_FLEET_OPT_IN", Value: "true"}}}}
			for _, change := range test.changes {
				change(f)
			}

			check := runRule(f.Cluster, "Fleet Management", checkFleet)
			g.Expect(check.Status).To(Equal(test.want))
			if test.want == Failed {
				g.Expect(fmt.Sprint(check.Details)).To(ContainSubstring("kubectl apply -n operators -f admission.yaml"))
			}
		})
	}
}

func TestATenantPolicyThatIsNotEnforcedIsAWarning(t *testing.T) {
	f := newFixture()
	f.pipeline.set("True", "NotEnforced", "Ready")
	NewWithT(t).Expect(Run(f.Cluster).namesWith(Warning)).To(ConsistOf("Fleet Management"))
}
