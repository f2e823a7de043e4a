// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package triage

import (
	"testing"

	. "github.com/onsi/gomega"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/labels"
)

func TestAWorkloadWithoutAFindingHasTheOwnerOfItsLabels(t *testing.T) {
	s := NewSearch(Query{})
	for name, own := range map[string]map[string]string{"labeled": {"team": "red"}, "plain": nil} {
		deployment := &unstructured.Unstructured{}
		deployment.SetKind("Deployment")
		deployment.SetNamespace("shop")
		deployment.SetName(name)
		deployment.SetLabels(own)
		s.AddObject(deployment)
	}
	owners := s.Owners(nil, Ownership{Label: "team", Namespaces: map[string]labels.Set{"shop": {"team": "blue"}}})
	for workload, want := range map[string]Owner{"Deployment/labeled": "red", "Deployment/plain": "blue", "Rollout/a": "blue", "CronJob/unread": ""} {
		NewWithT(t).Expect(owners.Of("shop", workload)).To(Equal(want), workload)
	}
}
