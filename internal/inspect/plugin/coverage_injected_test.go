// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package plugin

import (
	"slices"
	"testing"

	. "github.com/onsi/gomega"
	corev1 "k8s.io/api/core/v1"

	"github.com/candor-dev/candor/internal/inspect/load"
	"github.com/candor-dev/candor/internal/inspect/triage"
	"github.com/candor-dev/candor/test/support/builder"
)

func TestCoverageAdvisesACronJobForAnInjectedImageOnlyAfterReadingAllNamespaces(t *testing.T) {
	g, s := NewWithT(t), newRandomNamespace(t, 1, healthy)
	workload := builder.StatefulSet("team-a", "meshed")
	s.put(t, load.WorkloadKinds[slices.Index(triage.WorkloadKinds, "StatefulSet")], workload)
	pod := builder.Pod("team-a", "meshed-0", workload, "StatefulSet")
	pod.Spec.Containers = append(pod.Spec.Containers, corev1.Container{Name: "proxy", Image: "mesh:2"})
	pod.Status.ContainerStatuses = []corev1.ContainerStatus{{Name: "proxy", ImageID: "mesh@sha256:amd64"}}
	s.put(t, load.Pods, pod)

	output, _ := s.run(t, "coverage", "-n=team-a")
	g.Expect(output).To(And(ContainSubstring("coverage -A"), Not(ContainSubstring("CronJob"))))

	output, _ = s.run(t, "coverage", "-A")
	g.Expect(output).To(And(ContainSubstring("CronJob"), ContainSubstring("mesh:2@sha256:amd64")))
}
