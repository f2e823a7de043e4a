// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package plugin

import (
	"bytes"
	"os"
	"strings"
	"testing"

	. "github.com/onsi/gomega"
	"sigs.k8s.io/yaml"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
)

func runImport(input string, args ...string) (manifests, messages string, err error) {
	var out, errOut bytes.Buffer
	cmd := NewCommand("test")
	cmd.SetIn(strings.NewReader(input))
	cmd.SetOut(&out)
	cmd.SetErr(&errOut)
	cmd.SetArgs(append([]string{"import", "-", "--kubeconfig=" + os.DevNull}, args...))
	err = cmd.Execute()
	return out.String(), errOut.String(), err
}

func TestImportPrintsManifestsAndNamesSkippedRules(t *testing.T) {
	g := NewWithT(t)
	manifests, messages, err := runImport("CVE-2030-0001\nMIT\n", "-n=team-a", "--image-repository=example.com/web", "--reason=Reviewed.")
	g.Expect(err).NotTo(HaveOccurred())
	g.Expect(messages).To(And(ContainSubstring("line 2: MIT skipped"), HaveSuffix("Imported 1 of 2 rules.\n")))
	var s candorv1alpha1.Suppression
	g.Expect(yaml.UnmarshalStrict([]byte(manifests), &s)).To(Succeed())
	g.Expect(s.Kind + " " + s.Namespace + "/" + s.Name).To(HavePrefix("Suppression team-a/imported-"))
	g.Expect(s.Labels).To(Equal(map[string]string{"candor.dev/import": "imported"}))
	g.Expect(messages).To(ContainSubstring("not compared with the Findings"))
	g.Expect(s.Spec).To(Equal(candorv1alpha1.SuppressionSpec{
		VulnerabilityIDs: []string{"CVE-2030-0001"}, ImageRepositories: []string{"example.com/web"}, Reason: "Reviewed.",
	}))

	manifests, _, err = runImport("CVE-2030-0001", "--cluster", "--all-images")
	g.Expect(err).NotTo(HaveOccurred())
	g.Expect(manifests).To(And(ContainSubstring("kind: ClusterSuppression\n"), Not(MatchRegexp("namespace|imageRepositories|status"))))
}

func TestImportRejectsInvalidInput(t *testing.T) {
	for args, cause := range map[string]string{
		"": "--image-repository", "--all-images --image-repository=web": "either", "--image-repository=web:1": "remove the tag",
		"--all-images --cluster -n=a": "no namespace", "--all-images --name=A": "--name", "--all-images": ".grype.yaml format",
	} {
		manifests, _, err := runImport("ignore: [{package: {type: binary}}]", strings.Fields(args)...)
		g := NewWithT(t)
		g.Expect(err).To(MatchError(ContainSubstring(cause)))
		g.Expect(manifests).To(BeEmpty())
	}
}
