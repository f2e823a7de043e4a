// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package plugin

import (
	"os"
	"path/filepath"
	"slices"
	"testing"

	. "github.com/onsi/gomega"
	batchv1 "k8s.io/api/batch/v1"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/candor-dev/candor/internal/inspect/load"
	"github.com/candor-dev/candor/internal/inspect/triage"
	"github.com/candor-dev/candor/test/fakes/rhacsserver"
	"github.com/candor-dev/candor/test/support/builder"
)

func workloadKind(name string) *load.Kind {
	return load.WorkloadKinds[slices.Index(triage.WorkloadKinds, name)]
}

func TestTheTokenForCentralCanBeInAFile(t *testing.T) {
	g, s, path := NewWithT(t), newRHACSNamespace(t), filepath.Join(t.TempDir(), "token")
	startCentral(t, rhacsserver.NoFault, "production")
	g.Expect(os.WriteFile(path, []byte(rhacsserver.Token+"\r\n"), 0o600)).To(Succeed())
	t.Setenv("ROX_API_TOKEN", "expired")
	t.Setenv("ROX_API_TOKEN_FILE", path)
	g.Expect(s.runSearch(t, xz)).To(HaveSuffix(exitFound.Error()))

	for content, want := range map[string]string{"\n": "ROX_API_TOKEN_FILE names is empty", "expired": "in the file that ROX_API_TOKEN_FILE names"} {
		g.Expect(os.WriteFile(path, []byte(content), 0o600)).To(Succeed())
		g.Expect(s.runSearch(t, xz)).To(ContainSubstring(want))
	}

	t.Setenv("ROX_API_TOKEN_FILE", rhacsserver.Token)
	g.Expect(s.runSearch(t, xz)).To(And(ContainSubstring("ROX_API_TOKEN_FILE"), Not(ContainSubstring(rhacsserver.Token))))
}

func TestCentralSendsOnlyTheSelectedNamespaces(t *testing.T) {
	s, central := newRHACSNamespace(t), startCentral(t, rhacsserver.NoFault, "production")
	t.Setenv("ROX_CLUSTER", "production")
	s.runSearch(t, xz)
	NewWithT(t).Expect(central.Queries()).To(ConsistOf(`Cluster:"production"+Namespace:"team-a"`))
}

func TestAFailedConnectionToCentralHasOneRemedy(t *testing.T) {
	s := newRHACSNamespace(t)
	startCentral(t, rhacsserver.NoFault, "production")
	t.Setenv("ROX_CA_CERT_FILE", "")
	NewWithT(t).Expect(s.runSearch(t, xz)).To(And(
		ContainSubstring("ROX_CA_CERT_FILE"), Not(ContainSubstring("ROX_API_TOKEN")), HaveSuffix(exitIncomplete.Error())))
}

func TestAnotherClustersVulnerabilitiesAreNotFound(t *testing.T) {
	s, workload := newRHACSNamespace(t), builder.StatefulSet("team-a", "db")
	workload.UID = "ours"
	s.put(t, workloadKind("StatefulSet"), workload)
	startCentral(t, rhacsserver.NoFault).Set(rhacsserver.NoFault, rhacsserver.Workload{
		Cluster: "staging", Namespace: "team-a", Kind: "StatefulSet", Name: "db", UID: "theirs", Containers: []rhacsserver.Container{{
			Name: "app", Image: "example.com/db:1", Digest: "sha256:1",
			Scan: &rhacsserver.Scan{Vulnerabilities: []rhacsserver.Vulnerability{{CVE: xz, Package: "xz", Severity: "CRITICAL"}}},
		}},
	})
	NewWithT(t).Expect(s.runSearch(t, xz)).To(And(ContainSubstring("set ROX_CLUSTER"), HaveSuffix(exitIncomplete.Error())))
}

func TestCoverageBlamesCentralOnlyForAnImageThatHasRun(t *testing.T) {
	s := newRHACSNamespace(t)
	cronJob := &batchv1.CronJob{ObjectMeta: metav1.ObjectMeta{Namespace: "team-a", Name: "monthly"}}
	cronJob.Spec.JobTemplate.Spec.Template.Spec.Containers = []corev1.Container{{Name: "app", Image: "example.com/app:1"}}
	s.put(t, workloadKind("CronJob"), cronJob)
	pod := &corev1.Pod{ObjectMeta: metav1.ObjectMeta{Namespace: "team-a", Name: "started"}, Spec: cronJob.Spec.JobTemplate.Spec.Template.Spec}
	pod.Status.ContainerStatuses = []corev1.ContainerStatus{{Name: "app", ImageID: "example.com/app@sha256:1"}}
	s.put(t, load.Pods, pod)
	withoutDigest := []rhacsserver.Container{{Name: "app", Image: "example.com/app:1"}}
	startCentral(t, rhacsserver.NoFault).Set(rhacsserver.NoFault,
		rhacsserver.Workload{Cluster: "production", Namespace: "team-a", Kind: "CronJob", Name: "monthly", Containers: withoutDigest},
		rhacsserver.Workload{Cluster: "production", Namespace: "team-a", Kind: "Pod", Name: "started", Containers: withoutDigest})
	output, _ := s.run(t, "coverage", "-n=team-a")
	NewWithT(t).Expect(output).To(And(MatchRegexp(`CronJob/monthly .*NotStarted`), MatchRegexp(`Pod/started .*ImageNotScanned`)))
}
