// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package load

import (
	"testing"

	. "github.com/onsi/gomega"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/util/sets"
	"sigs.k8s.io/yaml"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
)

func TestFixesAreOffOnlyIfThePoliciesShowIt(t *testing.T) {
	const selective = "fixes: {mode: Suggest}, namespaceSelector: {matchLabels: {stage: production}}"
	for name, c := range map[string]struct {
		spec, provider, namespace string
		lacks                     *Kind
		want                      bool
	}{
		"no fixes":            {provider: "trivy", want: true},
		"disabled":            {provider: "trivy", spec: "fixes: {mode: Disabled}", namespace: "shop", want: true},
		"enabled":             {provider: "trivy", spec: "fixes: {mode: Suggest}"},
		"enabled elsewhere":   {provider: "trivy", spec: selective, want: true},
		"unreadable labels":   {provider: "trivy", spec: selective, lacks: Namespaces},
		"unreadable policies": {provider: "trivy", lacks: ClusterPolicies},
		"only failed checks":  {provider: "trivy/config"},
		"an empty namespace":  {provider: "trivy", namespace: "blog"},
	} {
		g := NewWithT(t)
		var p candorv1alpha1.ClusterSignalPolicy
		g.Expect(yaml.UnmarshalStrict([]byte("{providers: [trivy], "+c.spec+"}"), &p.Spec)).To(Succeed())
		f := candorv1alpha1.Finding{ObjectMeta: metav1.ObjectMeta{Namespace: "shop"}}
		f.Spec.Source.Provider = c.provider

		s := &Snapshot{Findings: []candorv1alpha1.Finding{f}, Lacks: sets.New(c.lacks)}
		s.Policies.Cluster = append(s.Policies.Cluster, p)
		g.Expect(s.AreFixesOff(c.namespace)).To(Equal(c.want), name)
	}
}
