// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package main

import (
	"cmp"
	"encoding/base64"
	"maps"
	"os"
	"os/exec"
	"regexp"
	"slices"
	"strings"
	"sync"
	"testing"

	. "github.com/onsi/gomega"
	"github.com/operator-framework/api/pkg/apis/scorecard/v1alpha3"
	operatorsv1alpha1 "github.com/operator-framework/api/pkg/operators/v1alpha1"
	"sigs.k8s.io/yaml"

	fleetmanagementv1alpha1 "github.com/candor-dev/candor/api/fleetmanagement/v1alpha1"
	"github.com/candor-dev/candor/internal/app"
	"github.com/candor-dev/candor/test/support/match"
)

const (
	root      = "../../.."
	committed = root + "/bundle"
)

// bundleDir is the directory of the bundle under test. "make bundle-validate" can override it by setting BUNDLE_DIR.
var bundleDir = cmp.Or(os.Getenv("BUNDLE_DIR"), committed)

var readCommitted = sync.OnceValues(func() (*Bundle, error) { return Read(committed) })

// readBundle returns a copy of the committed bundle, which the caller can change. Parsing the CRDs again for each test would be slow.
func readBundle(t *testing.T) *Bundle {
	t.Helper()
	original, err := readCommitted()
	NewWithT(t).Expect(err).NotTo(HaveOccurred())
	content := *original.Bundle
	content.CSV = content.CSV.DeepCopy()
	content.Objects = deepCopyAll(content.Objects)
	content.V1CRDs = deepCopyAll(content.V1CRDs)
	return &Bundle{&content, maps.Clone(original.Annotations), slices.Clone(original.Properties), slices.Clone(original.Dependencies)}
}

func deepCopyAll[T interface{ DeepCopy() T }](objects []T) []T {
	var copies []T
	for _, object := range objects {
		copies = append(copies, object.DeepCopy())
	}
	return copies
}

func TestBundlePasses(t *testing.T) {
	results := Run(bundleDir).Results
	NewWithT(t).Expect(results).To(HaveLen(len(all)))
	for _, result := range results {
		t.Run(result.Name, func(t *testing.T) {
			g := NewWithT(t)
			g.Expect(result.State).To(Equal(v1alpha3.PassState), "%v", result.Errors)
			g.Expect(result.Errors).To(BeEmpty())
			g.Expect(result.Suggestions).To(BeEmpty())
		})
	}
}

func TestFleetManagementControllersAreOptIn(t *testing.T) {
	g := NewWithT(t)
	for _, variable := range readBundle(t).container().Env {
		if strings.HasPrefix(variable.Name, "CANDOR_") {
			t.Setenv(variable.Name, variable.Value)
		}
	}
	options, err := app.Parse(nil)
	g.Expect(err).NotTo(HaveOccurred())
	for _, controller := range app.ControllerNames()[fleetmanagementv1alpha1.GroupVersion.Group] {
		// The tenant-policy controller does not change Fleet Management.
		g.Expect(options.Controllers[controller].Enabled).To(Equal(controller == "tenant-policy"), controller)
	}
}

func TestBundleWithConsoleResourcesPasses(t *testing.T) {
	g, dir := NewWithT(t), t.TempDir()
	g.Expect(os.CopyFS(dir, os.DirFS(committed))).To(Succeed())
	script := exec.Command(root+"/hack/console.sh", dir)
	script.Env = append(os.Environ(), "VERSION=9.8.7", "PLUGIN_PLATFORMS=linux/s390x darwin/arm64")
	output, err := script.CombinedOutput()
	g.Expect(err).NotTo(HaveOccurred(), "%s", output)
	g.Expect(Run(dir).Results).To(HaveEach(And(HaveField("Errors", BeEmpty()), HaveField("State", v1alpha3.PassState))))

	b, err := Read(dir)
	g.Expect(err).NotTo(HaveOccurred())
	g.Expect(b.groupKinds()).To(ContainElements("ConsoleQuickStart.console.openshift.io", "ConsoleYAMLSample.console.openshift.io"))
	const release = "https://github.com/candor-dev/candor/releases/download/v9.8.7/"
	g.Expect(b.find("kubectl-candor").Object["spec"]).To(HaveKeyWithValue("links", HaveExactElements(
		HaveKeyWithValue("href", release+"kubectl-candor-linux-s390x.tar.gz"),
		HaveKeyWithValue("href", release+"kubectl-candor-darwin-arm64.tar.gz"),
	)))
	g.Expect(readBundle(t).groupKinds()).NotTo(ContainElement(HaveSuffix(".openshift.io")), "other clusters lack these APIs")

	trustedCA, serviceCA := b.find("candor-openshift-ca"), b.find("candor-openshift-service-ca")
	g.Expect(trustedCA.GetLabels()).To(HaveKeyWithValue("config.openshift.io/inject-trusted-cabundle", "true"))
	g.Expect(serviceCA.GetAnnotations()).To(HaveKeyWithValue("service.beta.openshift.io/inject-cabundle", "true"))
	mounted := map[string]string{}
	for _, volume := range b.strategy().DeploymentSpecs[0].Spec.Template.Spec.Volumes {
		if volume.Name != "cluster-ca" {
			continue
		}
		for _, source := range volume.Projected.Sources {
			for _, item := range source.ConfigMap.Items {
				mounted[source.ConfigMap.Name+"/"+item.Key] = item.Path
			}
		}
	}
	g.Expect(mounted).To(HaveKeyWithValue(trustedCA.GetName()+"/ca-bundle.crt", "openshift-ca.crt"))
	g.Expect(mounted).To(HaveKeyWithValue(serviceCA.GetName()+"/service-ca.crt", "openshift-service-ca.crt"))
	g.Expect(b.find("candor-trusted-ca")).To(BeNil(), "OLM would overwrite the CAs that a user has stored")
}

func TestBundleListsTheArchitecturesOfTheRelease(t *testing.T) {
	g := NewWithT(t)
	makefile, err := os.ReadFile(root + "/Makefile")
	g.Expect(err).NotTo(HaveOccurred())
	var platforms []string
	for label := range readBundle(t).CSV.Labels {
		if arch, found := strings.CutPrefix(label, "operatorframework.io/arch."); found {
			platforms = append(platforms, "linux/"+arch)
		}
	}
	released := regexp.MustCompile(`(?m)^PLATFORMS \?= (.*)$`).FindStringSubmatch(string(makefile))
	g.Expect(platforms).To(ConsistOf(strings.Split(released[1], ",")))
}

func TestInvalidRunsReturnAnError(t *testing.T) {
	g := NewWithT(t)
	unknown := Run(bundleDir, "icons").Results
	g.Expect(unknown).To(HaveExactElements(And(HaveField("State", v1alpha3.ErrorState),
		HaveField("Errors", ConsistOf(match.Substrings(`"icons"`, "optional-dependency, rbac"))))))
	g.Expect(Run(t.TempDir(), "rbac").Results).To(HaveExactElements(And(HaveField("State", v1alpha3.ErrorState),
		HaveField("Errors", ConsistOf(ContainSubstring("unable to find a csv"))))))
}

func TestTheScorecardRunsEveryCheck(t *testing.T) {
	g := NewWithT(t)
	var configuration v1alpha3.Configuration
	content, err := os.ReadFile(bundleDir + "/tests/scorecard/config.yaml")
	g.Expect(err).NotTo(HaveOccurred())
	g.Expect(yaml.Unmarshal(content, &configuration)).To(Succeed())
	g.Expect(configuration.Stages).To(HaveLen(1))
	var run []string
	builtIn := 0
	for _, test := range configuration.Stages[0].Tests {
		if test.Labels["suite"] != "candor" {
			builtIn++
			continue
		}
		g.Expect(test.Entrypoint).To(HaveLen(2))
		g.Expect(test.Entrypoint[0]).To(Equal("candor-scorecard"))
		g.Expect(test.Labels).To(HaveKeyWithValue("test", test.Entrypoint[1]+"-test"))
		run = append(run, test.Entrypoint[1])
	}
	g.Expect(run).To(Equal(Names()))
	g.Expect(builtIn).To(Equal(6))
}

func TestImageLabelsMatchTheBundleAnnotations(t *testing.T) {
	g := NewWithT(t)
	recipe, err := os.ReadFile(committed + ".Dockerfile")
	g.Expect(err).NotTo(HaveOccurred())
	labels := map[string]string{}
	for _, label := range regexp.MustCompile(`(?m)^LABEL ([^=]+)=(.*)$`).FindAllStringSubmatch(string(recipe), -1) {
		labels[label[1]] = label[2]
	}
	g.Expect(labels).To(Equal(readBundle(t).Annotations))
}

func TestTheIconIsTheOneInTheDocumentation(t *testing.T) {
	g := NewWithT(t)
	icon, err := os.ReadFile(root + "/docs/icon.svg")
	g.Expect(err).NotTo(HaveOccurred())
	icons := readBundle(t).CSV.Spec.Icon
	g.Expect(icons).To(HaveExactElements(HaveField("MediaType", "image/svg+xml")))
	embedded, err := base64.StdEncoding.DecodeString(icons[0].Data)
	g.Expect(err).NotTo(HaveOccurred())
	g.Expect(string(embedded)).To(Equal(string(icon)))
}

func TestOneDescriptionServesAllCatalogs(t *testing.T) {
	g := NewWithT(t)
	oneLine := func(text string) string { return strings.Join(strings.Fields(text), " ") }
	description, _, _ := strings.Cut(readBundle(t).CSV.Spec.Description, "\n\n")
	g.Expect(description).To(ContainSubstring("pull request"))
	for _, file := range []string{"charts/candor/Chart.yaml", "config/manifests/console/quick-start.yaml", "docs/README.md"} {
		content, err := os.ReadFile(root + "/" + file)
		g.Expect(err).NotTo(HaveOccurred())
		g.Expect(oneLine(string(content))).To(ContainSubstring(oneLine(description)), file)
	}
}

func TestBundleListsTheProxyOfTheSharedPage(t *testing.T) {
	g := NewWithT(t)
	page, err := os.ReadFile(root + "/config/ui/deployment.yaml")
	g.Expect(err).NotTo(HaveOccurred())
	var proxy operatorsv1alpha1.RelatedImage
	g.Expect(readBundle(t).CSV.Spec.RelatedImages).To(ContainElement(HaveField("Name", proxyImage), &proxy))
	g.Expect(string(page)).To(ContainSubstring("image: " + proxy.Image + "\n"))
}
