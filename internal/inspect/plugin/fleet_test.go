// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package plugin

import (
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	. "github.com/onsi/gomega"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"sigs.k8s.io/yaml"

	fleetmanagementv1alpha1 "github.com/candor-dev/candor/api/fleetmanagement/v1alpha1"
	"github.com/candor-dev/candor/test/support/golden"
)

// newFleetImport returns a complete import, whose discovery of collectors is in another namespace.
func newFleetImport(t *testing.T) *storedResources {
	const ready = `conditions: [{type: Ready, status: "True"}]`
	s := &storedResources{}
	for _, text := range []string{
		`{kind: PipelineDiscovery, metadata: {namespace: imported, name: stack}, status: {pipelinesObserved: 1, ` + ready + `}}`,
		`{kind: CollectorDiscovery, metadata: {namespace: admin, name: stack}, spec: {targetNamespace: imported, includeInactive: true},
		  status: {` + ready + `}}`,
		`{kind: Pipeline, metadata: {namespace: imported, name: node-logs-abc, annotations: {fleetmanagement.grafana.com/import-mode: read-only}},
		  spec: {contents: "a {\n password = \"hunter2\"\n}"}, status: {id: "1", syncedName: node_logs, source: {type: Git, namespace: a}, ` + ready + `}}`,
		`{kind: Collector, metadata: {namespace: imported, name: edge-abc, labels: {fleetmanagement.grafana.com/discovery-namespace: admin}},
		  spec: {id: Edge}, status: {registered: true, otherRemoteAttributes: {rack: "7"}}}`,
		`{kind: Collector, metadata: {namespace: imported, name: bare}, spec: {id: bare}, status: {registered: true}}`,
	} {
		var resource unstructured.Unstructured
		NewWithT(t).Expect(yaml.Unmarshal([]byte(text), &resource.Object)).To(Succeed())
		resource.SetAPIVersion(fleetmanagementv1alpha1.GroupVersion.String())
		s.items = append(s.items, resource)
	}
	return s
}

func TestFleetExportReportsItsFilesWithoutTheirSecrets(t *testing.T) {
	g, directory := NewWithT(t), t.TempDir()
	output, messages := newFleetImport(t).run(t, "fleet", "export", directory, "-n=imported")
	g.Expect(filepath.ToSlash(strings.ReplaceAll(messages+output, directory, "fleet"))).To(And(golden.Message(t), Not(ContainSubstring("hunter2"))))

	for _, path := range []string{"kustomization.yaml", "pipelines/node-logs.yaml", "collectors/edge.yaml"} {
		g.Expect(filepath.Join(directory, path)).To(BeARegularFile())
	}
}

func TestFleetExportOverwritesOnlyOnRequest(t *testing.T) {
	g, s, directory := NewWithT(t), newFleetImport(t), t.TempDir()
	export := func(flags ...string) string {
		output, messages := s.run(t, append([]string{"fleet", "export", directory, "-n=imported"}, flags...)...)
		return messages + output
	}
	edited, removed := filepath.Join(directory, "pipelines", "node-logs.yaml"), filepath.Join(directory, "collectors", "edge.yaml")
	export()
	g.Expect(export()).To(ContainSubstring("3 unchanged"))

	leftover := filepath.Join(directory, "pipelines", "old.yaml")
	g.Expect(os.Rename(removed, leftover)).To(Succeed())
	g.Expect(os.WriteFile(edited, []byte("edited"), 0o600)).To(Succeed())
	g.Expect(export()).To(And(ContainSubstring(edited+" differs"), Not(MatchRegexp("--overwrite|password"))))
	g.Expect(os.ReadFile(edited)).To(BeEquivalentTo("edited"))
	g.Expect(removed).To(BeARegularFile())

	g.Expect(export("--overwrite")).To(And(ContainSubstring("1 updated"), ContainSubstring(leftover)))
	g.Expect(os.ReadFile(edited)).To(ContainSubstring("node_logs"))
	g.Expect(leftover).To(BeARegularFile())
}

func TestFleetExportAddsALateManifestAndKeepsTheFinishedOnes(t *testing.T) {
	g, s, directory := NewWithT(t), newFleetImport(t), t.TempDir()
	s.run(t, "fleet", "export", directory, "-n=imported")
	s.run(t, "fleet", "finish", directory)

	s.items[4].Object["status"] = map[string]any{"registered": true, "otherRemoteAttributes": map[string]any{"rack": "8"}}
	output, messages := s.run(t, "fleet", "export", directory, "-n=imported")
	g.Expect(output).To(ContainSubstring("1 were new, 1 updated and 2 unchanged"))
	g.Expect(messages).To(And(
		ContainSubstring("bare.yaml was added to kustomization.yaml"), ContainSubstring("node-logs.yaml was kept, and still seems to have a password"),
		Not(ContainSubstring("edge.yaml"))))
	g.Expect(os.ReadFile(filepath.Join(directory, "kustomization.yaml"))).To(ContainSubstring("collectors/bare.yaml"))
	g.Expect(os.ReadFile(filepath.Join(directory, "pipelines", "node-logs.yaml"))).To(ContainSubstring("deletionPolicy: Delete"))
}

func TestFleetExportKeepsTheOtherManifestsOfADirectory(t *testing.T) {
	g, s, directory := NewWithT(t), newFleetImport(t), t.TempDir()
	kustomization := filepath.Join(directory, "kustomization.yaml")
	g.Expect(os.WriteFile(filepath.Join(directory, "own.yaml"), nil, 0o600)).To(Succeed())
	_, messages := s.run(t, "fleet", "export", directory, "-n=imported", "--overwrite")
	g.Expect(messages).To(And(HavePrefix("error: "), ContainSubstring("own.yaml")))
	g.Expect(kustomization).NotTo(BeAnExistingFile())

	g.Expect(os.WriteFile(kustomization, []byte("resources:\n- own.yaml\n"), 0o600)).To(Succeed())
	s.run(t, "fleet", "export", directory, "-n=imported", "--overwrite")
	g.Expect(os.ReadFile(kustomization)).To(And(ContainSubstring("own.yaml"), ContainSubstring("pipelines/node-logs.yaml")))
}

func TestFleetExportWritesNothingAfterAnError(t *testing.T) {
	for keyword, test := range map[string]struct {
		change func(*storedResources)
		flags  []string
	}{
		"permission":            {change: func(s *storedResources) { s.forbidden = []string{"CollectorDiscovery"} }},
		"try again":             {change: func(s *storedResources) { s.failing = "Collector" }},
		"incomplete":            {change: func(s *storedResources) { s.items = slices.Delete(s.items, 2, 3) }},
		"cannot be decoded":     {change: func(s *storedResources) { s.items[3].Object["spec"] = "text" }},
		"no discovery":          {flags: []string{"-n=default"}},
		"one namespace":         {flags: []string{"-n=a,b"}},
		"cannot share":          {flags: []string{"--pipeline-namespace=imported"}},
		"name of a namespace":   {flags: []string{"--pipeline-namespace=A B"}},
		"specify one directory": {flags: []string{"second"}},
	} {
		g, s, directory := NewWithT(t), newFleetImport(t), filepath.Join(t.TempDir(), "fleet")
		if test.change != nil {
			test.change(s)
		}
		_, messages := s.run(t, append([]string{"fleet", "export", directory, "-n=imported"}, test.flags...)...)
		g.Expect(messages).To(And(HavePrefix("error: "), ContainSubstring(keyword)))
		g.Expect(directory).NotTo(BeAnExistingFile())
	}
}

func TestFleetFinishChangesAllFilesOrNone(t *testing.T) {
	g, s, directory := NewWithT(t), newFleetImport(t), t.TempDir()
	finish := func() string {
		output, messages := s.run(t, "fleet", "finish", directory)
		return messages + output
	}
	g.Expect(finish()).To(ContainSubstring("has no manifests"))

	s.run(t, "fleet", "export", directory, "-n=imported")
	pipeline, broken := filepath.Join(directory, "pipelines", "node-logs.yaml"), filepath.Join(directory, "collectors", "broken.yaml")
	g.Expect(os.WriteFile(broken, []byte("{"), 0o600)).To(Succeed())
	g.Expect(finish()).To(And(HavePrefix("error: "), ContainSubstring(broken)))
	g.Expect(os.ReadFile(pipeline)).NotTo(ContainSubstring("deletionPolicy"))

	g.Expect(os.Remove(broken)).To(Succeed())
	g.Expect(finish()).To(And(HavePrefix("Changed 2 of 2 files"), ContainSubstring(pipeline+" was managed by another tool (Git)")))
	g.Expect(os.ReadFile(pipeline)).To(ContainSubstring("deletionPolicy: Delete"))
	g.Expect(finish()).To(And(HavePrefix("Changed 0 of 2 files"), Not(ContainSubstring("another tool"))))
}
