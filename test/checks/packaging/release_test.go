// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package packaging

import (
	"crypto/sha256"
	"io"
	"log"
	"net/http/httptest"
	"os"
	"os/exec"
	"path/filepath"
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
)

const version = "9.8.7"

// publish runs "make release" against a local registry and returns the registry's address.
func publish(t *testing.T) string {
	t.Helper()
	if os.Getenv("TEST_RELEASE") == "" {
		t.Skip("builds several tools, which takes minutes the first time: run make test-release")
	}
	g := NewWithT(t)
	server := httptest.NewServer(ociregistry.New(ociregistry.Logger(log.New(io.Discard, "", 0))))
	t.Cleanup(server.Close)
	address := strings.TrimPrefix(server.URL, "http://")
	base, err := random.Image(1024, 1)
	g.Expect(err).NotTo(HaveOccurred())
	g.Expect(remote.Write(parseReference(t, address+"/base:latest"), base)).To(Succeed())
	t.Setenv("BASE_IMAGE", address+"/base:latest")
	runMake(t, "release", "VERSION="+version, "REGISTRY="+address, "PLATFORMS=linux/"+runtime.GOARCH, "PLUGIN_PLATFORMS=linux/"+runtime.GOARCH)
	return address
}

func runMake(t *testing.T, arguments ...string) {
	t.Helper()
	command := exec.CommandContext(t.Context(), "make", append([]string{"--no-print-directory"}, arguments...)...)
	command.Dir = root
	output, err := command.CombinedOutput()
	NewWithT(t).Expect(err).NotTo(HaveOccurred(), string(output))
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
	g, address := NewWithT(t), publish(t)
	images := strings.Fields(readFile(t, root, "dist/release/images.txt"))
	g.Expect(images).To(HaveExactElements(
		HavePrefix(address+"/candor@sha256:"), HavePrefix(address+"/candor@sha256:"), HavePrefix(address+"/candor-scorecard@sha256:"),
		HavePrefix(address+"/candor-bundle@sha256:"), HavePrefix(address+"/charts/candor@sha256:")))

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

	t.Run("image for OpenShift certification", func(t *testing.T) {
		_, err := remote.Index(parseReference(t, address+"/candor:v"+version+"-ubi"))
		NewWithT(t).Expect(err).NotTo(HaveOccurred())
	})

	t.Run("install.yaml", func(t *testing.T) {
		NewWithT(t).Expect(readFile(t, root, "dist/release/install.yaml")).To(ContainSubstring("image: " + images[0]))
	})

	t.Run("kubectl plugin", func(t *testing.T) {
		archive := "kubectl-candor-linux-" + runtime.GOARCH + ".tar.gz"
		NewWithT(t).Expect(readFile(t, root, "dist/release/candor.yaml")).To(And(
			ContainSubstring("/releases/download/v"+version+"/"+archive), ContainSubstring("sha256: %x", sha256.Sum256([]byte(readFile(t, root, "dist/release", archive)))),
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
				ConsistOf(HaveKeyWithValue("image", "ghcr.io/candor-dev/candor:v"+version)))))))
	})

	t.Run("submission to a community catalog", func(t *testing.T) {
		g, clone := NewWithT(t), t.TempDir()
		operator := filepath.Join(clone, "operators/candor")
		for _, earlier := range []string{"0.0.9", "0.0.10"} {
			g.Expect(os.MkdirAll(filepath.Join(operator, earlier), 0o755)).To(Succeed())
		}
		runMake(t, "submission", "VERSION="+version, "REGISTRY="+address, "SUBMISSION="+clone, "REVIEWERS=ada")
		g.Expect(readFile(t, operator, version, "manifests/candor.clusterserviceversion.yaml")).To(ContainSubstring("replaces: candor.v0.0.10\n"))
		g.Expect(readFile(t, operator, "ci.yaml")).To(Equal("---\nreviewers: [ada]\nupdateGraph: replaces-mode\n"))
		g.Expect(filepath.Join(operator, version, "release-config.yaml")).NotTo(BeAnExistingFile())
		g.Expect(readFile(t, operator, version, "manifests/candor.clusterserviceversion.yaml")).To(ContainSubstring("containerImage: " + images[0]))

		download := filepath.Join(operator, version, "manifests/candor-cli-download.yaml")
		g.Expect(download).NotTo(BeAnExistingFile())
		g.Expect(os.RemoveAll(operator)).To(Succeed())
		runMake(t, "submission", "VERSION="+version, "REGISTRY="+address, "SUBMISSION="+clone,
			"REPOSITORY=redhat-openshift-ecosystem/community-operators-prod")
		g.Expect(readFile(t, download)).To(ContainSubstring("/v" + version + "/kubectl-candor-linux-s390x.tar.gz"))
		g.Expect(readFile(t, operator, "ci.yaml")).To(And(ContainSubstring("fbc:\n  enabled: true"), Not(ContainSubstring("updateGraph"))))
		g.Expect(readFile(t, operator, version, "release-config.yaml")).To(ContainSubstring("template_name: basic.yaml"))
	})

	t.Run("catalog with digests", func(t *testing.T) {
		g, dir := NewWithT(t), t.TempDir()
		policy := `{"default": [{"type": "reject"}], "transports": {"docker": {"` + address + `": [{"type": "insecureAcceptAnything"}]}}}`
		g.Expect(os.WriteFile(dir+"/policy.json", []byte(policy), 0o600)).To(Succeed())
		t.Setenv("CONTAINERS_POLICY_JSON", dir+"/policy.json") // opm pulls no image without a signature policy
		runMake(t, "catalog", "BUNDLES="+address+"/candor-bundle:v"+version, "CATALOG="+dir+"/catalog", "USE_IMAGE_DIGESTS=true")
		g.Expect(readFile(t, dir, "catalog/candor/index.yaml")).To(And(
			ContainSubstring("\nimage: "+images[3]), ContainSubstring("- image: "+images[0])))
		runMake(t, "bundle", "IMG="+address+"/candor:v"+version, "BUNDLE="+dir+"/bundle", "USE_IMAGE_DIGESTS=true")
		g.Expect(readFile(t, dir, "bundle/manifests/candor.clusterserviceversion.yaml")).To(ContainSubstring("- image: " + images[0]))
	})
}
