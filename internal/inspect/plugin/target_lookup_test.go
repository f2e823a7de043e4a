// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package plugin

import (
	"fmt"
	"net"
	"os"
	"strings"
	"testing"

	. "github.com/onsi/gomega"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/findings"
	"github.com/candor-dev/candor/internal/inspect/load"
)

// newNamespaceWithPod has the Finding web-app of Deployment/web, and the Pod web-5d-x2k9b of that Deployment.
func newNamespaceWithPod(t *testing.T) *storedResources {
	s, f := newNamespaceWithFixes(t), newFinding("web", "HIGH")
	f.Name, f.Status.Fingerprint = "web-app", "0a1b"
	s.put(t, load.Findings, &f)

	for _, r := range [][4]string{{"Pod", "web-5d-x2k9b", "ReplicaSet", "web-5d"}, {"ReplicaSet", "web-5d", "Deployment", "web"}} {
		var resource unstructured.Unstructured
		resource.SetGroupVersionKind(findings.WorkloadKinds[r[0]])
		resource.SetNamespace("team-a")
		resource.SetName(r[1])
		resource.SetOwnerReferences([]metav1.OwnerReference{{Kind: r[2], Name: r[3], Controller: new(true)}})
		s.items = append(s.items, resource)
	}
	return s
}

func TestAWorkloadCanBeNamedAsInKubectl(t *testing.T) {
	g, s := NewWithT(t), newNamespaceWithPod(t)
	for _, typed := range []string{
		"web -n=team-a", "deploy web -n=team-a", "finding web-app -n=team-a", "team-a/web", "web -A", "web-app -A", "deploy/web -A",
		"pod/web-5d-x2k9b -n=team-a", "po web-5d-x2k9b -n=team-a", "web-5d-x2k9b -n=team-a", "rs/web-5d -n=team-a",
	} {
		out, messages := s.run(t, strings.Fields("fix "+typed)...)
		g.Expect(out).To(ContainSubstring("(Deployment/web in namespace team-a)"), "%s: %s", typed, messages)
	}
}

func TestAMissingTargetNamesWhatToTypeInstead(t *testing.T) {
	g, s := NewWithT(t), newNamespaceWithPod(t)
	for _, kind := range []string{"Deployment", "StatefulSet"} {
		f := newFinding("db", "HIGH")
		f.Name, f.Spec.Source.Kind = "db-"+strings.ToLower(kind), kind
		s.put(t, load.Findings, &f)
	}

	for typed, want := range map[string]string{
		"fix " + xz:                "kubectl candor cve " + xz + " -A",
		"fix " + xz + " -n=team-a": "kubectl candor cve " + xz + " -n team-a",
		"fix deployment/web":       "use -n team-a",
		"fix api -A":               "kubectl candor coverage -A",
		"fix db -n=team-a":         "team-a/Deployment/db, team-a/StatefulSet/db",
		"fix web api":              "name one Finding or workload",
		"suppress pod/web-5d-x2k9b -n=team-a --reason=accepted --dry-run": "name that instead: team-a/Deployment/web",
	} {
		out, messages := s.run(t, strings.Fields(typed)...)
		g.Expect(out).To(BeEmpty(), typed)
		g.Expect(messages).To(And(HavePrefix("error: "), ContainSubstring(want)), typed)
	}
}

func TestADryRunNeedsNoEqualsSign(t *testing.T) {
	for typed, want := range map[string]string{
		"web --dry-run":               "client [web]",
		"web --dry-run server":        "server [web]",
		"--dry-run none web":          "none [web]",
		"deploy server --dry-run":     "client [deploy server]",
		"deploy web --dry-run server": "server [deploy web]",
	} {
		in := suppressOptions{dryRun: bareDryRun}
		args := in.completeDryRun(strings.Fields(strings.Replace(typed, "--dry-run", "", 1)))
		NewWithT(t).Expect(fmt.Sprint(in.dryRun, " ", args)).To(Equal(want), typed)
	}

	out, messages := newNamespaceWithPod(t).run(t, "suppress", "web", "-n=team-a", "--reason=accepted", "--dry-run")
	NewWithT(t).Expect(out).To(HaveSuffix("created (dry run)\n"), messages)
}

func TestAMistypedCVEIsAnError(t *testing.T) {
	g, s := NewWithT(t), &storedResources{}
	f := newFinding("web", "HIGH")
	f.Spec.Evidence.Top = []candorv1alpha1.Entry{{ID: xz, Severity: "HIGH", Package: "xz", InstalledVersion: "5.6.0"}}
	s.put(t, load.Findings, &f)

	for typed, isMistyped := range map[string]bool{
		"CVE-2026-31OO1": true, "cve-2O26-31001": true, "CVE-2026-310": true, "CVE-26-31001": true, "CVE_2026_31OO1": true,
		"xz CVE-2026-31OO1": true, "https://nvd.nist.gov/vuln/detail/CVE-2026-31OO1": true,
		"CVE-2026-31001": false, "cve 2026 31001": false, "CVE-2026": false, "CVE-2024-309": false, "registry.example.com/cve-scanner": false,
	} {
		_, messages := s.run(t, "cve", typed, "-A", "--exit-code")
		g.Expect(strings.Contains(messages, "is not a CVE ID")).To(Equal(isMistyped), "%s: %s", typed, messages)
	}
}

func TestWithoutAClusterEachCommandNamesThatCause(t *testing.T) {
	g := NewWithT(t)
	listener, err := net.Listen("tcp", "127.0.0.1:0")
	g.Expect(err).NotTo(HaveOccurred())
	g.Expect(listener.Close()).To(Succeed())

	for _, typed := range []string{
		"preview", "check", "check -A", "top", "new", "cve xz", "why web", "why deploy/web", "coverage", "updates", "fix web", "fix web -A",
		"images", "suppress web --reason=accepted", "suppressions", "suppressions web", "export -o=csv", "export -o=openvex", "version",
	} {
		var out strings.Builder
		cmd := NewCommand("test")
		cmd.SetOut(&out)
		cmd.SetErr(&out)
		cmd.SetArgs(append(strings.Fields(typed), "--kubeconfig="+os.DevNull, "--server=http://"+listener.Addr().String()))

		err := cmd.ExecuteContext(t.Context())
		g.Expect(fmt.Sprint(out.String(), err)).To(And(ContainSubstring("API server is unreachable"), Not(ContainSubstring("server groups"))), typed)
		g.Expect(err == nil).To(Equal(typed == "version"), typed)
	}
}
