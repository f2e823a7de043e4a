// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package render_test

import (
	"context"
	"encoding/json"
	"net/http"
	"net/http/httptest"
	"os"
	"os/exec"
	"path/filepath"
	"runtime"
	"runtime/debug"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	. "github.com/onsi/gomega"

	"github.com/candor-dev/candor/internal/fixes/render"
	"github.com/candor-dev/candor/test/support/rendertest"
	"github.com/candor-dev/candor/test/support/slow"
)

const (
	password = "correct-horse"
	pod      = "apiVersion: v1\nkind: Pod\nmetadata: {name: web}\nspec: {containers: [{name: app, image: 'web:1.0.0'}]}\n"
)

type files = map[string]string

func chartWith(template string) files {
	return files{"Chart.yaml": "apiVersion: v2\nname: web\nversion: 1.0.0\n", "values.yaml": "password: " + password, "templates/a.yaml": template}
}

func renderFiles(t *testing.T, renderer *render.Renderer, all files) (*render.Rendering, error) {
	return renderer.Render(t.Context(), render.Request{
		Source: render.Source{Path: "."}, Files: render.NewFiles(rendertest.NewTree(all), nil), Versions: []string{"1.0.0"},
	})
}

func TestBadSourcesGetACauseAndNoValues(t *testing.T) {
	slow.Scenario(t)
	const lfsPointer = "version https://git-lfs.github.com/spec/v1\noid sha256:4d7a\nsize 12345\n"
	for name, c := range map[string]struct {
		files   files
		cause   render.Cause
		message string
	}{
		"endless growth":     {chartWith(`{{ $s := "x" }}{{ range until 64 }}{{ $s = print $s $s }}{{ end }}`), render.MemoryLimit, "192 MiB"},
		"one large value":    {chartWith(`{{ repeat 2000000000 "x" }}`), render.MemoryLimit, "192 MiB"},
		"endless recursion":  {chartWith(`{{ define "a" }}{{ include "a" . }}{{ end }}{{ include "a" . }}`), render.Invalid, "web/templates/a.yaml"},
		"too much output":    {chartWith(`{{ range until 9 }}{apiVersion: v1, kind: A, metadata: {name: {{ repeat 1000000 "x" }} }}` + "\n---\n{{ end }}"), render.SizeLimit, "too many"},
		"the environment":    {chartWith(`{{ env "HOME" }}`), render.Environment, "web/templates/a.yaml:1"},
		"a value in a fault": {chartWith(`{{ fail .Values.password }}`), render.Invalid, "web/templates/a.yaml:1"},
		"invalid output":     {chartWith(`a: [{{ .Values.password }}`), render.Invalid, "web/templates/a.yaml"},
		"an invalid resource": {
			files{"kustomization.yaml": "resources: [a.yaml]", "a.yaml": "password: " + password}, render.Invalid, "kustomize build",
		},
		"a missing file": {files{"kustomization.yaml": "resources: [sub/gone.yaml]"}, render.Invalid, "has no sub/gone.yaml"},
		"a remote base":  {files{"kustomization.yaml": "resources: ['git@git.invalid:shop/base.git']"}, render.RemoteBase, "kustomization.yaml refers to"},
		"a plugin": {files{
			"kustomization.yaml": "generators: [a.yaml]",
			"a.yaml":             "apiVersion: example.com/v1\nkind: Decrypt\nmetadata: {name: a, annotations: {config.kubernetes.io/function: 'exec: {path: decrypt}'}}\n",
		}, render.Plugin, "does not run"},
		"a base in a submodule": {
			files{"kustomization.yaml": "resources: [vendor/base]", "vendor": rendertest.Submodule}, render.NotInRepository, "vendor is a Git submodule",
		},
		"a subchart in a submodule": {files{
			"Chart.yaml": "{apiVersion: v2, name: web, version: 1.0.0, dependencies: [{name: db, version: 1.0.0}]}", "charts/db": rendertest.Submodule,
		}, render.NotInRepository, "charts/db is a Git submodule"},
		"a subchart in Git LFS": {files{
			"Chart.yaml": "{apiVersion: v2, name: web, version: 1.0.0}", "charts/db-1.0.0.tgz": lfsPointer,
		}, render.NotInRepository, "charts/db-1.0.0.tgz is stored in Git LFS"},
		"a resource in Git LFS": {files{"kustomization.yaml": "resources: [a.yaml]", "a.yaml": lfsPointer}, render.NotInRepository, "Git LFS"},
		"a fault beside unused content": {
			files{"Chart.yaml": "name: [", "icon.png": lfsPointer, "docs": rendertest.Submodule}, render.Invalid, "helm lint",
		},
		"a relative link":    {files{"kustomization.yaml": "resources: [a/b.yaml]", "a/b.yaml": "-> ../../c.yaml"}, render.LinkOutside, "a/b.yaml"},
		"an absolute link":   {files{"a.yaml": "-> " + filepath.Join(t.TempDir(), "a.yaml")}, render.LinkOutside, "a.yaml"},
		"a cycle of links":   {files{"a.yaml": "-> b.yaml", "b.yaml": "-> a.yaml"}, render.Invalid, "cycle"},
		"a link to a parent": {files{"a/b": "-> .."}, render.Invalid, "nested too deeply"},
	} {
		t.Run(name, func(t *testing.T) {
			_, err := renderFiles(t, rendertest.UncachedRenderer(t), c.files)
			NewWithT(t).Expect(err).To(And(HaveField("Cause", c.cause), HaveField("Message", And(ContainSubstring(c.message), Not(ContainSubstring(password))))))
		})
	}
}

func TestALoopCostsOneRendering(t *testing.T) {
	g, renderer := NewWithT(t), rendertest.UncachedRenderer(t)
	renderer.CPUTime = 300 * time.Millisecond
	_, err := renderFiles(t, renderer, chartWith("{{ range 1000000000000 }}{{ end }}"))
	g.Expect(err).To(HaveField("Cause", render.TimeLimit))
	renderer.CPUTime = 0
	g.Expect(renderFiles(t, renderer, chartWith(pod))).To(HaveField("Objects", HaveLen(1)))
}

func TestTheProgramReadsNeitherTheNetworkNorTheDisk(t *testing.T) {
	g, onDisk := NewWithT(t), filepath.Join(t.TempDir(), "a.yaml")
	var requests atomic.Int32
	server := httptest.NewServer(http.HandlerFunc(func(http.ResponseWriter, *http.Request) { requests.Add(1) }))
	defer server.Close()
	g.Expect(os.WriteFile(onDisk, []byte(pod), 0o600)).To(Succeed())

	_, err := renderFiles(t, rendertest.UncachedRenderer(t), files{"kustomization.yaml": "resources: [a.yaml]\npatches: [{path: '" + server.URL + "'}]", "a.yaml": pod})
	g.Expect(err).To(HaveField("Cause", render.RemoteBase))
	for _, name := range []string{onDisk, "../.." + onDisk} {
		_, err = renderFiles(t, rendertest.UncachedRenderer(t), files{"kustomization.yaml": "resources: ['" + name + "']"})
		g.Expect(err).To(HaveField("Cause", render.Invalid))
	}
	chart := chartWith(strings.Replace(pod, "name: web", `name: 'a{{ getHostByName "localhost" }}{{ (lookup "v1" "Secret" "a" "b").data }}'`, 1))
	chart["values.schema.json"] = `{"$ref": "` + server.URL + `"}`
	g.Expect(renderFiles(t, rendertest.UncachedRenderer(t), chart)).To(And(
		HaveField("Objects", ConsistOf(HaveField("Name", "a"))), HaveField("Omitted", ConsistOf("cluster lookups"))))
	g.Expect(requests.Load()).To(BeZero())
}

func TestTheProgramGetsNoEnvironment(t *testing.T) {
	g, program := NewWithT(t), filepath.Join(t.TempDir(), "program")
	t.Setenv("TOKEN", password)
	g.Expect(os.WriteFile(program, []byte("#!/bin/sh\nread -r task\necho '{\"Error\": {\"Message\": \"token='$TOKEN'\"}}'\n"), 0o700)).To(Succeed())
	_, err := renderFiles(t, &render.Renderer{Program: program}, nil)
	g.Expect(err).To(MatchError("token="))
}

func TestAKilledProgramIsNotTheFaultOfTheSource(t *testing.T) {
	g := NewWithT(t)
	run := func(script string) error {
		program := filepath.Join(t.TempDir(), "program")
		g.Expect(os.WriteFile(program, []byte("#!/bin/sh\nread -r task\n"+script+"\n"), 0o700)).To(Succeed())
		_, err := renderFiles(t, &render.Renderer{Program: program}, nil)
		return err
	}
	g.Expect(run("kill -KILL $$")).To(And(MatchError(ContainSubstring("signal: killed")), Not(BeAssignableToTypeOf(&render.Error{}))))
	g.Expect(run("exit 2")).To(HaveField("Cause", render.Invalid))
	g.Expect(run("echo warning; read -r reply")).To(HaveField("Cause", render.Invalid), "the Renderer itself kills this one")
}

func TestAMissingProgramIsNotTheFaultOfTheSource(t *testing.T) {
	_, err := renderFiles(t, &render.Renderer{}, nil)
	NewWithT(t).Expect(err).To(And(MatchError(os.ErrNotExist), MatchError(ContainSubstring("must be in the manager's directory"))))
}

func TestOnlyNamesAndImagesLeaveTheProgram(t *testing.T) {
	g := NewWithT(t)
	rendering, err := renderFiles(t, rendertest.UncachedRenderer(t), chartWith(pod+"---\napiVersion: v1\nkind: Secret\nmetadata: {name: db}\n"+
		"stringData: {a: '{{ .Values.password }}:1.0.0'}\n---\napiVersion: v1\nkind: ConfigMap\nmetadata: {name: db}\n"+
		"data: {url: 'admin:{{ .Values.password }}@db/?version=1.0.0'}\n"))
	g.Expect(err).NotTo(HaveOccurred())
	g.Expect(rendering.Objects).To(HaveLen(3))
	g.Expect(json.Marshal(rendering)).To(And(ContainSubstring("web:1.0.0"), Not(ContainSubstring(password))))
}

func TestAnArchiveIsRenderedWithValuesAndTheClusterVersion(t *testing.T) {
	g, chart := NewWithT(t), chartWith(strings.Replace(pod, "1.0.0", "{{ .Values.tag | upper }}-{{ .Capabilities.KubeVersion.Minor }}", 1))
	chart["Chart.yaml"] += "kubeVersion: '>=1.30.0-0'\n"
	chart["templates/test.yaml"] = strings.Replace(pod, "name: web", "name: test, annotations: {helm.sh/hook: test}", 1)
	chart["values.schema.json"] = `{"properties": {"tag": {"type": "string"}, "password": {"maxLength": 3}}}`
	remote := &render.Chart{Repository: "oci://example.com", Name: "web", Version: "1.0.0"}
	renderWith := func(tag any, kubeVersion string) (*render.Rendering, error) {
		return rendertest.UncachedRenderer(t).Render(t.Context(), render.Request{
			Source: render.Source{Chart: remote, Namespace: "shop", Values: map[string]any{"tag": tag}, KubeVersion: kubeVersion},
			Fetch:  func(context.Context, render.Chart) ([]byte, error) { return rendertest.Archive(chart), nil },
		})
	}
	g.Expect(renderWith("a", "v1.33.2-gke.100")).To(And(HaveField("SchemaErrors", ConsistOf("password (maxLength)")), HaveField("Objects", ConsistOf(And(
		HaveField("Namespace", "shop"), HaveField("Chart", remote), HaveField("Images", ConsistOf(render.Image{Container: "app", Reference: "web:A-33"})))))))
	_, err := renderWith(1, "v1.33.2")
	g.Expect(err).To(And(HaveField("Cause", render.ValuesRejected), HaveField("Message", ContainSubstring("tag (type)"))))
	_, err = renderWith("a", "v1.29.0")
	g.Expect(err).To(HaveField("Cause", render.KubeVersion))
}

func TestTheManagerLinksNeitherKustomizeNorHelm(t *testing.T) {
	slow.Scenario(t)
	g := NewWithT(t)
	out, err := exec.Command("go", "list", "-deps", "github.com/candor-dev/candor/cmd").Output()
	g.Expect(err).NotTo(HaveOccurred())
	g.Expect(strings.Fields(string(out))).To(And(
		ContainElement(HaveSuffix("/internal/fixes/render")), Not(ContainElement(Or(HavePrefix("helm.sh/"), HavePrefix("sigs.k8s.io/kustomize/"))))))
}

func TestASlowDownloadDoesNotDelayOtherRenderings(t *testing.T) {
	g, renderer := NewWithT(t), rendertest.UncachedRenderer(t)
	var downloads int
	slow, err := renderer.Render(t.Context(), render.Request{
		Source: render.Source{Chart: &render.Chart{Repository: "oci://example.com", Name: "web", Version: "1.0.0"}},
		Fetch: func(context.Context, render.Chart) ([]byte, error) {
			downloads++
			g.Expect(renderFiles(t, renderer, chartWith(pod))).To(HaveField("Objects", HaveLen(1)), "the download ends only after this rendering")
			return rendertest.Archive(chartWith(pod)), nil
		},
	})
	g.Expect(slow, err).To(And(HaveField("Objects", HaveLen(1)), HaveField("Charts", HaveLen(1))))
	g.Expect(downloads).To(Equal(1))
}

func TestAFullContainerIsNotTheFaultOfTheSource(t *testing.T) {
	g, renderer := NewWithT(t), rendertest.UncachedRenderer(t)
	beRetried := And(MatchError(ContainSubstring("raise its memory limit")), Not(BeAssignableToTypeOf(&render.Error{})))
	renderer.ContainerMemory = 64 << 20
	g.Expect(renderFiles(t, renderer, chartWith(pod))).Error().To(beRetried)

	debug.FreeOSMemory()
	renderer.ContainerMemory = render.NewMemoryGauge()() + 160<<20
	g.Expect(renderFiles(t, renderer, chartWith(pod))).To(HaveField("Objects", HaveLen(1)))
	_, err := renderFiles(t, renderer, chartWith(`{{ repeat 2000000000 "x" }}`))
	g.Expect(err).To(beRetried)
}

func TestAProgramThatMissesItsMemoryLimitIsStopped(t *testing.T) {
	slow.Scenario(t)
	if runtime.GOOS != "linux" {
		t.Skip("only Linux has /proc")
	}
	g, program := NewWithT(t), filepath.Join(t.TempDir(), "program")
	script := "#!/bin/sh\nread -r task\ns=x\nwhile [ ${#s} -lt 200000000 ]; do s=$s$s; done\nread -r reply\n"
	g.Expect(os.WriteFile(program, []byte(script), 0o700)).To(Succeed())
	_, err := renderFiles(t, &render.Renderer{Program: program}, nil)
	g.Expect(err).To(HaveField("Cause", render.MemoryLimit))
}
