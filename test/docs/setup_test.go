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
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/yaml"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
)

const setupFile = "config/samples/setup.yaml"

func readFile(t *testing.T, file string) string {
	t.Helper()
	content, err := os.ReadFile(filepath.Join(root, file))
	NewWithT(t).Expect(err).NotTo(HaveOccurred())
	return string(content)
}

func parse[T any](t *testing.T, manifest string) (object T) {
	t.Helper()
	NewWithT(t).Expect(yaml.UnmarshalStrict([]byte(manifest), &object)).To(Succeed())
	return object
}

func TestTheConsolesExamplesFollowTheSetup(t *testing.T) {
	g := NewWithT(t)
	operating, platform, _ := strings.Cut(readFile(t, setupFile), "\n---\n")
	example := parse[candorv1alpha1.ClusterSignalPolicy](t, readFile(t, "config/manifests/examples/clustersignalpolicy.yaml")).Spec
	setup := parse[candorv1alpha1.ClusterSignalPolicy](t, platform).Spec
	g.Expect(setup.ClusterResources).To(BeFalse(), "the platform's own ClusterRoles would be the first things to fix")
	// The form would add both objects, so the example has them with values that enable nothing.
	g.Expect(example.Explanations.Mode).To(BeEquivalentTo("Disabled"))
	g.Expect(example.Fixes.PullRequestBudget.HasLimit()).To(BeFalse(), "a limit would leave no room for exploits")
	setup.Explanations = example.Explanations
	setup.Fixes.PullRequestBudget = example.Fixes.PullRequestBudget
	g.Expect(example).To(Equal(setup))
	g.Expect(example.ExploitedMinSeverity).To(BeEquivalentTo("LOW"))
	g.Expect(example.Deadlines).To(HaveValue(Equal(candorv1alpha1.Deadlines{ExploitedDays: 3, CriticalDays: 7, HighDays: 30})))

	var csv metav1.PartialObjectMetadata
	g.Expect(yaml.Unmarshal([]byte(readFile(t, "config/manifests/bases/candor.clusterserviceversion.yaml")), &csv)).To(Succeed())
	offered := csv.Annotations["operatorframework.io/initialization-resource"]
	g.Expect(parse[candorv1alpha1.ClusterSignalPolicy](t, offered).Spec).To(Equal(example))
	g.Expect(offered).NotTo(ContainSubstring("null"), "a server-side apply refuses nulls")

	want := parse[candorv1alpha1.OperatingPolicy](t, operating).Spec
	want.Mode = candorv1alpha1.ModeActive // the default
	g.Expect(parse[candorv1alpha1.OperatingPolicy](t, readFile(t, "config/manifests/examples/operatingpolicy.yaml")).Spec).To(Equal(want))
}

func TestTheConsolesFormsNameTheFieldsForStaging(t *testing.T) {
	csv := readFile(t, "config/manifests/bases/candor.clusterserviceversion.yaml")
	for _, field := range []string{"", ".namespaceSelector", ".clusters", ".hours"} {
		NewWithT(t).Expect(strings.Count(csv, "path: fixes.after"+field+"\n")).To(Equal(2), "both kinds of policies need fixes.after"+field)
	}
}

func TestTheSetupSuggestsImagesWithoutASecret(t *testing.T) {
	_, platform, _ := strings.Cut(readFile(t, setupFile), "\n---\n")
	want := parse[candorv1alpha1.ClusterFixes](t, "{mode: Suggest, scope: Minor, rules: {minimumAgeHours: 72}}")
	NewWithT(t).Expect(parse[candorv1alpha1.ClusterSignalPolicy](t, platform).Spec.Fixes).To(HaveValue(Equal(want)))
}

func TestTheOptionalLinesOfTheSetupCanBeUncommented(t *testing.T) {
	g := NewWithT(t)
	uncommented := regexp.MustCompile(`# (\w+: )`).ReplaceAllString(readFile(t, setupFile), "$1")
	operating, platform, _ := strings.Cut(uncommented, "\n---\n")

	g.Expect(parse[candorv1alpha1.OperatingPolicy](t, operating).Spec).To(And(
		HaveField("OwnerLabel", "team"), HaveField("Mode", candorv1alpha1.ModeAudit)))
	g.Expect(parse[candorv1alpha1.ClusterSignalPolicy](t, platform).Spec).To(And(
		HaveField("Sinks", HaveLen(1)), HaveField("Fixes.Repositories", HaveLen(1)),
		HaveField("Fixes.After.NamespaceSelector.MatchLabels", HaveKeyWithValue("environment", "staging")),
		HaveField("Fixes.Merge.NamespaceSelector.MatchLabels", HaveKeyWithValue("candor.dev/merge", "true"))))
}
