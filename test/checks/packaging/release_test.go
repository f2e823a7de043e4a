// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package packaging

import (
	"crypto/sha256"
	"encoding/base64"
	"io"
	"log"
	"net/http/httptest"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"runtime"
	"strings"
	"testing"

	"github.com/google/go-containerregistry/pkg/name"
	ociregistry "github.com/google/go-containerregistry/pkg/registry"
	"github.com/google/go-containerregistry/pkg/v1/random"
	"github.com/google/go-containerregistry/pkg/v1/remote"
	. "github.com/onsi/gomega"
	"helm.sh/helm/v4/pkg/action"
	"helm.sh/helm/v4/pkg/cli"
	"helm.sh/helm/v4/pkg/kube"
	"helm.sh/helm/v4/pkg/registry"

	"github.com/candor-dev/candor/test/support/match"
)

const (
	firstVersion, version = "9.8.6", "9.8.7"
	// owner publishes the releases. GitHub allows capitals in its name, but registries do not.
	owner      = "Ada-Labs"
	repository = owner + "/scanner"
	proxyImage = "registry.example.com/ose-oauth-proxy-rhel9@sha256:0f8712a36f0a800ea929f7ee8289889c6ea14c378fad17c6782121cdb44bb8fb"
)

// startRegistry starts a registry, configures make to publish there as the owner, and returns the prefix of the owner's images.
func startRegistry(t *testing.T) string {
	t.Helper()
	if os.Getenv("TEST_RELEASE") == "" {
		t.Skip("builds several tools, which takes minutes the first time: run make test-release")
	}
	g := NewWithT(t)
	server := httptest.NewServer(ociregistry.New(ociregistry.Logger(log.New(io.Discard, "", 0))))
	t.Cleanup(server.Close)
	host := strings.TrimPrefix(server.URL, "http://")
	base, err := random.Image(1024, 1)
	g.Expect(err).NotTo(HaveOccurred())
	g.Expect(remote.Write(parseReference(t, host+"/base:latest"), base)).To(Succeed())
	address := host + "/" + strings.ToLower(owner)
	for variable, value := range map[string]string{
		"BASE_IMAGE": host + "/base:latest", "GITHUB_REPOSITORY": repository, "REGISTRY": address, "PROXY_IMG": proxyImage,
		"GITHUB_OUTPUT": filepath.Join(t.TempDir(), "output"),
	} {
		t.Setenv(variable, value)
	}
	return address
}

// publish runs "make release" for one platform. The scanner stands in for Grype.
func publish(t *testing.T, version, scanner string, arguments ...string) (string, error) {
	t.Helper()
	platform := "linux/" + runtime.GOARCH
	return tryMake(t, append(arguments, "release", "VERSION="+version, "GRYPE="+scanner, "PLATFORMS="+platform, "PLUGIN_PLATFORMS="+platform)...)
}

func tryMake(t *testing.T, arguments ...string) (string, error) {
	t.Helper()
	command := exec.CommandContext(t.Context(), "make", append([]string{"--no-print-directory"}, arguments...)...)
	command.Dir = root
	output, err := command.CombinedOutput()
	return string(output), err
}

func runMake(t *testing.T, arguments ...string) {
	t.Helper()
	output, err := tryMake(t, arguments...)
	NewWithT(t).Expect(err).NotTo(HaveOccurred(), output)
}

func parseReference(t *testing.T, text string) name.Reference {
	t.Helper()
	parsed, err := name.ParseReference(text)
	NewWithT(t).Expect(err).NotTo(HaveOccurred())
	return parsed
}

func readFile(t *testing.T, path ...string) string {
	t.Helper()
	content, err := os.ReadFile(filepath.Join(path...))
	NewWithT(t).Expect(err).NotTo(HaveOccurred())
	return string(content)
}

func TestReleaseCanBeInstalledFromTheRegistry(t *testing.T) {
	g, address := NewWithT(t), startRegistry(t)
	server := newGitHub(t)

	output, err := publish(t, firstVersion, "false")
	g.Expect(err).To(HaveOccurred(), "the scan has failed")
	g.Expect(output).To(ContainSubstring("scan] Error"))
	for _, image := range []string{"candor", "candor-scorecard", "candor-bundle"} {
		g.Expect(remote.List(parseReference(t, address+"/"+image).Context())).To(ConsistOf("unreleased"), image)
	}

	output, err = publish(t, firstVersion, "true", "BASE_IMAGE="+address+"/missing")
	g.Expect(err).To(HaveOccurred(), output)
	g.Expect(filepath.Join(root, "dist/release/images.txt")).NotTo(BeAnExistingFile(), "a failed push ends the release")

	for _, v := range []string{firstVersion, version} {
		output, err := publish(t, v, "true")
		g.Expect(err).NotTo(HaveOccurred(), output)
		server.submit(v)
	}
	images := strings.Fields(readFile(t, root, "dist/release/images.txt"))
	g.Expect(images).To(HaveExactElements(
		HavePrefix(address+"/candor@sha256:"), HavePrefix(address+"/candor-scorecard@sha256:"),
		HavePrefix(address+"/candor-bundle@sha256:"), HavePrefix(address+"/charts/candor@sha256:")))
	g.Expect(readFile(t, os.Getenv("GITHUB_OUTPUT"))).To(HaveSuffix("image=" + strings.Replace(images[0], "@", "\ndigest=", 1) + "\n"))

	t.Run("no address of the original owner", func(t *testing.T) {
		for _, v := range []string{firstVersion, version} {
			for _, image := range []string{"candor:v", "candor-scorecard:v", "candor-bundle:v", "charts/candor:"} {
				expectImageWithoutOriginalOwner(t, address+"/"+image+v)
			}
		}
		files, err := filepath.Glob(root + "/dist/release/*.yaml")
		NewWithT(t).Expect(files, err).To(HaveLen(9))
		for _, dir := range []string{root + "/dist/release/bundle", server.clone(operatorHub), server.clone(openShift)} {
			files = append(files, listFiles(t, dir)...)
		}
		for _, file := range files {
			expectWithoutOriginalOwner(t, file, []byte(readFile(t, file)))
		}
	})

	t.Run("image", func(t *testing.T) {
		g := NewWithT(t)
		index, err := remote.Index(parseReference(t, images[0]))
		g.Expect(err).NotTo(HaveOccurred())
		manifest, err := index.IndexManifest()
		g.Expect(err).NotTo(HaveOccurred())
		g.Expect(manifest.Manifests).To(HaveExactElements(HaveField("Platform.Architecture", runtime.GOARCH)))
		image, err := index.Image(manifest.Manifests[0].Digest)
		g.Expect(err).NotTo(HaveOccurred())
		config, err := image.ConfigFile()
		g.Expect(err).NotTo(HaveOccurred())
		g.Expect(config.Config.Entrypoint).To(Equal([]string{"/manager"}))
		g.Expect(config.Config.User).To(Equal("65532:65532"))
		g.Expect(config.Config.Labels).To(And(HaveKeyWithValue("version", version), HaveKeyWithValue("vendor", "The Candor Authors")))
	})

	t.Run("release files", func(t *testing.T) {
		g := NewWithT(t)
		g.Expect(readFile(t, root, "dist/release/shared-page.yaml")).To(match.Substrings("image: "+images[0], "image: "+proxyImage))
		g.Expect(readFile(t, root, "dist/release/monitoring.yaml")).To(ContainSubstring("https://github.com/" + repository + "/blob/"))
		g.Expect(readFile(t, root, "dist/release/setup.yaml")).To(ContainSubstring("kind: ClusterSignalPolicy"))
		g.Expect(readFile(t, root, "dist/release/alertmanager-sender.yaml")).To(ContainSubstring("monitoring-alertmanager-edit"))
		g.Expect(readFile(t, root, "dist/release/trivy-operator-values.yaml")).To(ContainSubstring("backend: memory"))
		csv := readFile(t, root, "dist/release/bundle/manifests/candor.clusterserviceversion.yaml")
		g.Expect(csv).To(match.Substrings("- image: "+proxyImage, repository+"/releases/download/v"+version+"/admission.yaml"))
		for file, purpose := range map[string]string{
			"admission.yaml": "admission", "monitoring.yaml": "monitoring", "openshift.yaml": "monitoring", "shared-page.yaml": "shared-page",
		} {
			marker := "candor-" + purpose + "-version"
			g.Expect(splitManifest(t, readFile(t, root, "dist/release", file))["ConfigMap "+marker]).To(
				HaveKeyWithValue("data", values{file: version}))
			g.Expect(csv).To(ContainSubstring("name: %s\n", marker), "the manager mounts the ConfigMap")
		}
	})

	t.Run("install.yaml", func(t *testing.T) {
		NewWithT(t).Expect(readFile(t, root, "dist/release/install.yaml")).To(ContainSubstring("image: " + images[0]))
	})

	t.Run("kubectl plugin", func(t *testing.T) {
		archive := "kubectl-candor-linux-" + runtime.GOARCH + ".tar.gz"
		NewWithT(t).Expect(readFile(t, root, "dist/release/candor.yaml")).To(And(
			ContainSubstring(repository+"/releases/download/v"+version+"/"+archive), ContainSubstring("sha256: %x", sha256.Sum256([]byte(readFile(t, root, "dist/release", archive)))),
		))
	})

	t.Run("chart", func(t *testing.T) {
		c := newCluster(t)
		client, err := registry.NewClient(registry.ClientOptPlainHTTP())
		c.Expect(err).NotTo(HaveOccurred())
		install := action.NewInstall(c.helm)
		install.SetRegistryClient(client)
		install.ReleaseName, install.Namespace, install.CreateNamespace = release, namespace, true
		install.Version, install.PlainHTTP, install.WaitStrategy = version, true, kube.HookOnlyStrategy
		settings := cli.New()
		settings.RepositoryCache, settings.ContentCache = t.TempDir(), t.TempDir()
		path, err := install.LocateChart("oci://"+address+"/charts/candor", settings)
		c.Expect(err).NotTo(HaveOccurred())
		_, err = install.Run(loadChart(t, path), values{})
		c.Expect(err).NotTo(HaveOccurred())
		c.Expect(c.get("apps/v1", "Deployment", "candor-controller-manager").Object).To(
			HaveKeyWithValue("spec", HaveKeyWithValue("template", HaveKeyWithValue("spec", HaveKeyWithValue("containers",
				ConsistOf(HaveKeyWithValue("image", address+"/candor:v"+version)))))))
	})

	t.Run("submission to OperatorHub.io", func(t *testing.T) {
		g, operator := NewWithT(t), server.clone(operatorHub)
		const csv = "manifests/candor.clusterserviceversion.yaml"
		g.Expect(readFile(t, operator, firstVersion, csv)).NotTo(ContainSubstring("replaces:"))
		g.Expect(readFile(t, operator, version, csv)).To(match.Substrings(
			"replaces: candor.v"+firstVersion+"\n", "containerImage: "+images[0], "email: ada@example.com\n"))
		created := regexp.MustCompile(`createdAt: ".*"\n`).FindString(readFile(t, root, "dist/release/bundle", csv))
		g.Expect(created).NotTo(BeEmpty())
		g.Expect(readFile(t, operator, version, csv)).To(ContainSubstring(created))
		g.Expect(readFile(t, operator, "ci.yaml")).To(Equal("---\nreviewers: [ada]\nupdateGraph: replaces-mode\n"))
		g.Expect(filepath.Join(operator, version, "release-config.yaml")).NotTo(BeAnExistingFile())
		g.Expect(filepath.Join(operator, version, "manifests/candor-cli-download.yaml")).NotTo(BeAnExistingFile())
	})

	t.Run("submission to OpenShift's catalog", func(t *testing.T) {
		g, operator := NewWithT(t), server.clone(openShift)
		g.Expect(readFile(t, operator, version, "manifests/candor-cli-download.yaml")).To(
			ContainSubstring(repository + "/releases/download/v" + version + "/kubectl-candor-linux-s390x.tar.gz"))
		g.Expect(readFile(t, operator, "ci.yaml")).To(And(ContainSubstring("reviewers: [ada]\nfbc:\n  enabled: true"), Not(ContainSubstring("updateGraph"))))
		g.Expect(readFile(t, operator, "ci.yaml")).To(ContainSubstring(`catalog_names: ["v4.17", "v4.22", "v5.0"]`))
		g.Expect(readFile(t, operator, version, "release-config.yaml")).To(match.Substrings("template_name: basic.yaml", "replaces: candor.v"+firstVersion))
		icon := base64.StdEncoding.EncodeToString([]byte(readFile(t, root, "docs/icon.svg")))
		g.Expect(readFile(t, operator, "catalog-templates/basic.yaml")).To(match.Substrings("schema: olm.package", "base64data: "+icon+"\n"))
	})

	t.Run("scorecard of both submissions", func(t *testing.T) {
		for _, catalog := range []string{operatorHub, openShift} {
			scorecard := exec.Command(filepath.Join(root, "bin/candor-scorecard"))
			scorecard.Env = append(os.Environ(), "BUNDLE_DIR="+filepath.Join(server.clone(catalog), version))
			output, err := scorecard.Output()
			NewWithT(t).Expect(err).NotTo(HaveOccurred(), catalog)
			NewWithT(t).Expect(string(output)).To(And(ContainSubstring(`"console"`), Not(ContainSubstring(`"errors"`))), catalog)
		}
	})

	t.Run("submission by hand", func(t *testing.T) {
		g, clone := NewWithT(t), t.TempDir()
		operator := filepath.Join(clone, "operators/candor")
		for _, earlier := range []string{"0.0.9", "0.0.10"} {
			g.Expect(os.MkdirAll(filepath.Join(operator, earlier), 0o755)).To(Succeed())
		}
		output, err := tryMake(t, "submission", "VERSION="+version, "SUBMISSION="+clone)
		g.Expect(err).To(HaveOccurred())
		g.Expect(output).To(ContainSubstring("Set REVIEWERS"))
		runMake(t, "submission", "VERSION="+version, "SUBMISSION="+clone, "REVIEWERS=ada", "PROXY_IMG=")
		g.Expect(readFile(t, operator, version, "manifests/candor.clusterserviceversion.yaml")).To(And(
			match.Substrings("replaces: candor.v0.0.10\n", `disconnected: "true"`), Not(ContainSubstring("oauth-proxy"))))
	})

	t.Run("catalog with digests", func(t *testing.T) {
		g, dir := NewWithT(t), t.TempDir()
		policy := `{"default": [{"type": "reject"}], "transports": {"docker": {"` + address + `": [{"type": "insecureAcceptAnything"}]}}}`
		g.Expect(os.WriteFile(dir+"/policy.json", []byte(policy), 0o600)).To(Succeed())
		t.Setenv("CONTAINERS_POLICY_JSON", dir+"/policy.json") // opm pulls no image without a signature policy
		runMake(t, "catalog", "BUNDLES="+address+"/candor-bundle:v"+version, "CATALOG="+dir+"/catalog", "USE_IMAGE_DIGESTS=true")
		g.Expect(readFile(t, dir, "catalog/candor/index.yaml")).To(And(
			ContainSubstring("\nimage: "+images[2]), ContainSubstring("- image: "+images[0])))
		runMake(t, "bundle", "IMG="+address+"/candor:v"+version, "BUNDLE="+dir+"/bundle", "USE_IMAGE_DIGESTS=true")
		g.Expect(readFile(t, dir, "bundle/manifests/candor.clusterserviceversion.yaml")).To(ContainSubstring("- image: " + images[0]))
	})
}
