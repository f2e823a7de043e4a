// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package docs

import (
	"os"
	"path/filepath"
	"regexp"
	"strings"
	"testing"

	. "github.com/onsi/gomega"
	"sigs.k8s.io/yaml"
)

func readTrivyValues(t *testing.T) []byte {
	t.Helper()
	content, err := os.ReadFile(filepath.Join(root, "config/trivy-operator/values.yaml"))
	NewWithT(t).Expect(err).NotTo(HaveOccurred())
	return content
}

func TestEveryPageInstallsTrivyOperatorWithTheValuesFileAndItsVersion(t *testing.T) {
	version := regexp.MustCompile(`version \d+\.\d+\.\d+`).Find(readTrivyValues(t))
	command := regexp.MustCompile(`helm (?:install|upgrade) .*trivy-operator (?:.*\\\n)*.*`)
	var commands []string
	for _, file := range pagesInOrder(t) {
		commands = append(commands, command.FindAllString(strings.Join(readCodeBlocks(t, file), "\n"), -1)...)
	}
	NewWithT(t).Expect(commands).To(HaveEach(And(
		ContainSubstring("--%s ", version), MatchRegexp(`--values \S+/trivy-operator[-/]values\.yaml`))))
}

func TestTrivyOperatorScansOperatorsButNotOpenShiftItself(t *testing.T) {
	g := NewWithT(t)
	var values struct{ ExcludeNamespaces string }
	g.Expect(yaml.Unmarshal(readTrivyValues(t), &values)).To(Succeed())
	var excluded []string
	for _, namespace := range []string{
		"candor-system", "kube-system", "openshift-operators", "openshift-operators-redhat", "openshift-gitops", "openshift-logging",
		"openshift-cluster-observability-operator", "openshift-etcd", "openshift-kube-apiserver",
	} {
		for pattern := range strings.SplitSeq(values.ExcludeNamespaces, ",") {
			matches, err := filepath.Match(strings.TrimSpace(pattern), namespace)
			g.Expect(err).NotTo(HaveOccurred())
			if matches {
				excluded = append(excluded, namespace)
			}
		}
	}
	g.Expect(excluded).To(ConsistOf("openshift-etcd", "openshift-kube-apiserver"))
}

// Trivy offers an image's credentials to the public registry of its Java database.
func TestTrivyOperatorGetsNoPullSecretByDefault(t *testing.T) {
	g := NewWithT(t)
	var values struct{ Operator map[string]any }
	g.Expect(yaml.Unmarshal(readTrivyValues(t), &values)).To(Succeed())
	g.Expect(values.Operator).To(And(HaveKey("scanJobTimeout"), Not(HaveKey("privateRegistryScanSecretsNames"))))
}
