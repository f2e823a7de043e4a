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
	s := NewSearch()
	for name, own := range map[string]map[string]string{"labeled": {"team": "red"}, "plain": nil} {
		deployment := &unstructured.Unstructured{}
		deployment.SetKind("Deployment")
		deployment.SetNamespace("shop")
		deployment.SetName(name)
		deployment.SetLabels(own)
		s.Add(NewObjectPart(deployment))
	}
	owners := s.Owners(nil, Ownership{Label: "team", Namespaces: map[string]labels.Set{"shop": {"team": "blue"}}})
	for workload, want := range map[string]Owner{"Deployment/labeled": "red", "Deployment/plain": "blue", "Rollout/a": "blue", "CronJob/unread": ""} {
		NewWithT(t).Expect(owners.Of("shop", workload)).To(Equal(want), workload)
	}
}

func TestALabelOnThePodsCountsAfterTheWorkloadsAndBeforeTheNamespaces(t *testing.T) {
	labeled := newRevision("StatefulSet", "labeled", "", 1)
	labeled.SetLabels(map[string]string{"team": "red"})
	resources := []any{labeled, newRevision("StatefulSet", "plain", "", 1), newRevision("ReplicaSet", "canary-1", "Rollout/canary", 1)}
	for name, controller := range map[string]string{"a": "StatefulSet/labeled", "b": "StatefulSet/plain", "c": "ReplicaSet/canary-1", "d": "Kafka/bus"} {
		pod := newPod(name, controller, "a")
		pod.Labels = map[string]string{"team": "green"}
		resources = append(resources, pod)
	}
	s := NewSearch()
	fill(s, append(resources, newCronJob("nightly", "nginx:1.27", false)))
	owners := s.Owners(nil, Ownership{Label: "team", Namespaces: map[string]labels.Set{"team-a": {"team": "blue"}}})
	for workload, want := range map[string]Owner{
		"CronJob/nightly":     "green",
		"StatefulSet/labeled": "red", "StatefulSet/plain": "green", "Rollout/canary": "green", "Kafka/bus": "green", "Kafka/other": "blue",
	} {
		NewWithT(t).Expect(owners.Of("team-a", workload)).To(Equal(want), workload)
	}
}

func TestAPodWithoutAControllerHasTheOwnerOfItsOwnLabel(t *testing.T) {
	pod := newPod("debug", "", "a")
	pod.Labels = map[string]string{"team": "red"}
	s := NewSearch()
	s.Add(NewPodPart(pod))
	NewWithT(t).Expect(s.Owners(nil, Ownership{Label: "team"}).Of("team-a", "Pod/debug")).To(Equal(Owner("red")))
}
