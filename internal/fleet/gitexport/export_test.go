// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package gitexport

import (
	"flag"
	"maps"
	"math/rand/v2"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"time"

	. "github.com/onsi/gomega"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/util/sets"
	"sigs.k8s.io/kustomize/api/krusty"
	"sigs.k8s.io/kustomize/kyaml/filesys"
	"sigs.k8s.io/yaml"

	fleetmanagementv1alpha1 "github.com/candor-dev/candor/api/fleetmanagement/v1alpha1"
	"github.com/candor-dev/candor/internal/fleet/attributes"
	fleetclient "github.com/candor-dev/candor/internal/fleet/client"
	"github.com/candor-dev/candor/internal/fleet/discovery"
	"github.com/candor-dev/candor/internal/fleet/pipelines"
	"github.com/candor-dev/candor/test/support/golden"
	"github.com/candor-dev/candor/test/support/slow"
)

var configurations = flag.String("configurations", "../validation/testdata/configurations", "directory with real configurations of collectors")

var (
	exportTime = time.Date(2030, time.January, 2, 15, 4, 5, 0, time.UTC)
	options    = Options{PipelineNamespace: "pipelines"}
)

func ready() []metav1.Condition {
	return []metav1.Condition{{Type: fleetmanagementv1alpha1.ConditionReady, Status: metav1.ConditionTrue}}
}

func importedMeta(remote string) metav1.ObjectMeta {
	return metav1.ObjectMeta{Namespace: "imported", Name: slices.Collect(discovery.Names(remote, "p"))[0]}
}

// newCopy returns the read-only copy of a live pipeline.
func newCopy(live fleetclient.Pipeline) *fleetmanagementv1alpha1.Pipeline {
	p := &fleetmanagementv1alpha1.Pipeline{ObjectMeta: importedMeta(live.Name)}
	p.Annotations = map[string]string{fleetmanagementv1alpha1.AnnotationImportMode: fleetmanagementv1alpha1.ImportModeReadOnly}
	p.Spec = fleetmanagementv1alpha1.PipelineSpec{
		Name: live.Name, Contents: live.Contents, Matchers: live.Matchers, Enabled: &live.Enabled, ConfigType: live.ConfigType,
	}
	p.Status = fleetmanagementv1alpha1.PipelineStatus{ID: live.ID, SyncedName: live.Name, UpdatedAt: &metav1.Time{Time: exportTime}, Conditions: ready()}
	if live.Source != nil {
		p.Status.Source = &fleetmanagementv1alpha1.ObservedSource{Type: string(live.Source.Type), Namespace: live.Source.Namespace}
	}
	live.Source = nil
	p.Status.SyncedHash = pipelines.Hash(live)
	return p
}

func newCollector(id string, remote map[string]string) *fleetmanagementv1alpha1.Collector {
	return &fleetmanagementv1alpha1.Collector{
		ObjectMeta: importedMeta(id), Spec: fleetmanagementv1alpha1.CollectorSpec{ID: id},
		Status: fleetmanagementv1alpha1.CollectorStatus{Registered: true, OtherRemoteAttributes: remote, Conditions: ready()},
	}
}

func newDiscoveries(pipelines, collectors int32) (*fleetmanagementv1alpha1.PipelineDiscovery, *fleetmanagementv1alpha1.CollectorDiscovery) {
	return &fleetmanagementv1alpha1.PipelineDiscovery{
		ObjectMeta: importedMeta("stack"),
		Status:     fleetmanagementv1alpha1.PipelineDiscoveryStatus{PipelinesObserved: pipelines, PipelinesManaged: pipelines, Conditions: ready()},
	}, &fleetmanagementv1alpha1.CollectorDiscovery{
		ObjectMeta: importedMeta("stack"),
		Spec:       fleetmanagementv1alpha1.CollectorDiscoverySpec{IncludeInactive: true},
		Status:     fleetmanagementv1alpha1.CollectorDiscoveryStatus{CollectorsObserved: collectors, CollectorsManaged: collectors, Conditions: ready()},
	}
}

// exportAll exports resources whose import is complete.
func exportAll(t *testing.T, options Options, resources ...metav1.Object) *Export {
	t.Helper()
	imported := NewImport("imported")
	pipelineDiscovery, collectorDiscovery := newDiscoveries(0, 0)
	for _, resource := range append(resources, pipelineDiscovery, collectorDiscovery) {
		imported.Add(resource)
	}
	export, err := imported.Export(options)
	NewWithT(t).Expect(err).NotTo(HaveOccurred())
	return export
}

// awkward has the pieces of text that YAML treats specially, and other scripts.
var awkward = []string{
	"\n", "\n", "\n\n", " ", "  ", "\t", "#", " # ", ": ", "- ", "---", "...", "'", `"`, `\`, "|", ">", "&a", "*a", "!", "%", "{", "[", "~",
	"${1}", "yes", "No", "null", "7", "1e3", "0x1f", "12:30", "2030-01-02", "<<", "=", "word", "日本語", "العربية", "Ж", "🙂", "\u00a0", "\u200d",
	"\r\n", "\r", "\u2028", "\u0085", "\ufeff", "\x00", "\x1b", "\x7f",
}

// unquotable is the number of pieces at the end of awkward that no block can hold.
const unquotable = 8

func randomText(random *rand.Rand, pieces []string, maxPieces int) string {
	var text strings.Builder
	for range 1 + random.IntN(maxPieces) {
		text.WriteString(pieces[random.IntN(len(pieces))])
	}
	return text.String()
}

func readConfigurations(t *testing.T) []fleetclient.Pipeline {
	paths, err := filepath.Glob(filepath.Join(*configurations, "*"))
	NewWithT(t).Expect(paths, err).NotTo(BeEmpty())

	var all []fleetclient.Pipeline
	for _, path := range paths {
		contents, err := os.ReadFile(path)
		NewWithT(t).Expect(err).NotTo(HaveOccurred())
		live := fleetclient.Pipeline{Contents: string(contents), ConfigType: fleetmanagementv1alpha1.ConfigTypeAlloy}
		if filepath.Ext(path) == ".yaml" {
			live.ConfigType = fleetmanagementv1alpha1.ConfigTypeOTel
		}
		all = append(all, live)
	}
	return all
}

// randomPipeline varies a real configuration, or replaces its contents with awkward text.
func randomPipeline(random *rand.Rand, live fleetclient.Pipeline) fleetclient.Pipeline {
	switch random.IntN(6) {
	case 0:
		live.Contents = strings.ReplaceAll(live.Contents, "\n", "\r\n")
	case 1:
		live.Contents = strings.TrimSpace(live.Contents)
	case 2:
		live.Contents = randomText(random, awkward, 12)
	case 3, 4:
		live.Contents = randomText(random, awkward[:len(awkward)-unquotable], 12)
	}

	live.Name = randomText(random, []string{"logs", "Logs", "_", "-", ".", "1", "no", "aux", "é"}, 3)
	live.Enabled, live.UpdatedAt = random.IntN(4) > 0, exportTime
	live.Matchers = []string{`env="prod"`, `team=~"it's|a\\.b"`, `site!="東京 #1"`}[random.IntN(4):]
	if random.IntN(3) == 0 {
		live.Source = &fleetclient.Source{Type: fleetmanagementv1alpha1.SourceTerraform, Namespace: "in" + randomText(random, awkward, 2)}
	}
	return live
}

// stack holds the pipelines in Fleet Management by their names. None of them has an owner.
type stack map[string]fleetclient.Pipeline

func (stack) Get(string) (fleetclient.Pipeline, bool) { return fleetclient.Pipeline{}, false }
func (stack) OwnedBy(string) []fleetclient.Pipeline   { return nil }

func (s stack) Named(name string) []fleetclient.Pipeline {
	if live, exists := s[name]; exists {
		return []fleetclient.Pipeline{live}
	}
	return nil
}

// decide returns what the manager does with a new Pipeline.
func (s stack) decide(p *fleetmanagementv1alpha1.Pipeline) pipelines.Decision {
	return pipelines.Decide(pipelines.Input{
		Pipeline: p, Name: pipelines.EffectiveName(p, "", "cluster"), Cluster: "cluster", Live: s,
		ManagerOf: func(fleetclient.Pipeline) string { return "" },
	})
}

func decode[T any](t *testing.T, data []byte) *T {
	t.Helper()
	var manifest T
	NewWithT(t).Expect(yaml.UnmarshalStrict(data, &manifest)).To(Succeed(), "%s", data)
	return &manifest
}

// expectSameWithKustomize checks that Flux, Argo CD and "kubectl apply -k" read the same specs as "kubectl apply -f" does, unless the
// export warns.
func expectSameWithKustomize(t *testing.T, files []File) {
	t.Helper()
	g, directory := NewWithT(t), filesys.MakeFsInMemory()
	for _, file := range files {
		g.Expect(directory.WriteFile("/"+file.Path, file.Data)).To(Succeed())
	}

	built, err := krusty.MakeKustomizer(krusty.MakeDefaultOptions()).Run(directory, "/")
	g.Expect(err).NotTo(HaveOccurred())
	g.Expect(built.Resources()).To(HaveLen(len(files) - 1))
	for n, resource := range built.Resources() {
		if files[n].DefeatsKustomize {
			continue
		}
		data, err := resource.AsYAML()
		g.Expect(err).NotTo(HaveOccurred(), "%s", files[n].Data)
		g.Expect(decode[map[string]any](t, data)).To(Equal(decode[map[string]any](t, files[n].Data)), "%s", files[n].Data)
	}
}

func TestExportedPipelinesAreAdoptedWithoutAChange(t *testing.T) {
	g, samples := NewWithT(t), readConfigurations(t)
	for seed := range slow.Seeds(40) {
		random, live := rand.New(rand.NewPCG(seed, 0)), stack{}
		for _, sample := range samples {
			p := randomPipeline(random, sample)
			p.ID = p.Name
			live[p.Name] = p
		}
		var copies []metav1.Object
		for _, name := range slices.Sorted(maps.Keys(live)) {
			copies = append(copies, newCopy(live[name]))
		}

		files, paths, names := exportAll(t, options, copies...).Files, sets.New[string](), sets.New[string]()
		for _, file := range files[:len(files)-1] {
			p := decode[fleetmanagementv1alpha1.Pipeline](t, file.Data)
			paths.Insert(file.Path)
			names.Insert(p.Name)

			decision := live.decide(p)
			g.Expect(decision.Reason).To(Equal(fleetmanagementv1alpha1.EventAdopted), "seed %d: %s", seed, file.Data)
			g.Expect(decision.Drifted).To(BeEmpty())
			g.Expect(decision.Write.Contents).To(Equal(decision.Live.Contents), "seed %d: %s", seed, file.Data)
			g.Expect(decision.Write.Source).To(Equal(decision.Live.Source))
			g.Expect(pipelines.Diff(decision.Write, *decision.Live)).To(BeEmpty())

			finished, err := Finish(file.Data)
			g.Expect(err).NotTo(HaveOccurred(), "seed %d: %s", seed, file.Data)
			g.Expect(decode[fleetmanagementv1alpha1.Pipeline](t, finished).Spec).To(And(
				HaveField("Contents", p.Spec.Contents), HaveField("DeletionPolicy", fleetmanagementv1alpha1.DeletionDelete)))
		}
		g.Expect([]int{paths.Len(), names.Len()}).To(HaveEach(len(live)), "seed %d", seed)
		expectSameWithKustomize(t, files)
	}
}

func TestExportedAttributesAreAppliedWithoutAChange(t *testing.T) {
	g := NewWithT(t)
	for seed := range slow.Seeds(400) {
		random, remote := rand.New(rand.NewPCG(seed, 0)), map[string]string{"empty": ""}
		for range 5 {
			remote[randomText(random, awkward, 2)] = randomText(random, awkward, 3)
		}
		imported := newCollector("id"+randomText(random, awkward, 3), remote)

		files := exportAll(t, options, imported).Files
		expectSameWithKustomize(t, files)

		file := files[0]
		c := decode[fleetmanagementv1alpha1.Collector](t, file.Data)
		g.Expect([]string{c.Namespace, c.Name, c.Spec.ID}).To(Equal([]string{imported.Namespace, imported.Name, imported.Spec.ID}))
		g.Expect(c.Spec.RemoteAttributes).To(Equal(remote), "seed %d: %s", seed, file.Data)

		desired := attributes.Merge([]attributes.Layer{{Attributes: c.Spec.RemoteAttributes}}, attributes.DefaultLimits())
		plan := attributes.Diff(desired, remote, nil, attributes.Policies{Conflict: c.Spec.ConflictPolicy})
		g.Expect(plan).To(And(HaveField("Ops", BeEmpty()), HaveField("Conflicts", BeEmpty()), HaveField("Owners", HaveLen(len(remote)))))

		finished, err := Finish(file.Data)
		g.Expect(err).NotTo(HaveOccurred(), "seed %d: %s", seed, file.Data)
		g.Expect(decode[fleetmanagementv1alpha1.Collector](t, finished).Spec).To(Equal(fleetmanagementv1alpha1.CollectorSpec{
			ID: c.Spec.ID, RemoteAttributes: remote, ReleasePolicy: fleetmanagementv1alpha1.ReleaseRemove,
		}))
	}
}

func newLive(name, contents string) fleetclient.Pipeline {
	return fleetclient.Pipeline{
		ID: name, Name: name, Contents: contents, Enabled: true, ConfigType: fleetmanagementv1alpha1.ConfigTypeAlloy, UpdatedAt: exportTime,
	}
}

func TestAnEditedManifestOverwritesOnlyTheExportedVersion(t *testing.T) {
	g, live := NewWithT(t), newLive("logs", `loki.echo "password" { }`)
	p := decode[fleetmanagementv1alpha1.Pipeline](t, exportAll(t, options, newCopy(live)).Files[0].Data)
	p.Spec.Contents = `loki.echo "variable" { }`
	g.Expect(stack{"logs": live}.decide(p).Action).To(Equal(pipelines.Update))

	live.UpdatedAt = exportTime.Add(time.Minute)
	g.Expect(stack{"logs": live}.decide(p).Reason).To(Equal(fleetmanagementv1alpha1.ReasonRemoteModified))
}

func TestManifestsAreEasyToRead(t *testing.T) {
	logs := newLive("node_logs", "// 日本語 🙂 \nloki.echo \"a\" {\n\n\tpassword = \"x\"\n}\n")
	logs.Matchers, logs.Source = []string{`env="prod"`}, &fleetclient.Source{Type: fleetmanagementv1alpha1.SourceTerraform, Namespace: "default"}
	windows := newLive("windows", "loki.echo \"a\" {\r\n  password = \"x\"\r\n}\r\n")
	edge := newCollector("Edge.example.com", map[string]string{"rack": "7", "token": "${x} y", "collector.os": "linux"})
	edge.Spec.RemoteAttributes = map[string]string{"team": "a"}
	edge.Status.EffectiveRemoteAttributes = map[string]string{"team": "a", "of-a-policy": "b"}

	for _, file := range exportAll(t, Options{PipelineNamespace: "git", IgnoresNameScope: true}, newCopy(logs), newCopy(windows), edge).Files {
		g, lines := NewWithT(t), strings.Split(string(file.Data), "\n")
		g.Expect(string(file.Data)).To(golden.Message(t, file.Path))
		g.Expect(file.DefeatsKustomize).To(BeFalse())
		if file.Path != KustomizationFile {
			g.Expect(file.SecretLines).To(HaveLen(1))
			g.Expect(lines[file.SecretLines[0]-1]).To(MatchRegexp("password|token"))
		}
	}
}

func TestANameHasAHashOnlyIfTwoWouldBeEqual(t *testing.T) {
	NewWithT(t).Expect(chooseNames([]naming{
		{"node_logs", "node-logs-a"}, {"App_Logs", "app-logs-b"}, {"app_logs", "app-logs-c"}, {"app_logs_c", "app-logs-c-d"}, {"日本", "p-e"},
	})).To(Equal([]string{"node-logs", "app-logs-b", "app-logs-c", "app-logs-c-d", "p-e"}))
}

func TestACollectorKeepsTheSettingsThatItHasInFleetManagement(t *testing.T) {
	g, c := NewWithT(t), newCollector("edge", map[string]string{"rack": "7"})
	c.Spec.Name, c.Spec.Enabled, c.Spec.ConflictPolicy = "spec", new(true), fleetmanagementv1alpha1.ConflictSkip
	c.Status.Name, c.Status.Enabled = "grafana", new(false)
	exported := func() fleetmanagementv1alpha1.CollectorSpec {
		return decode[fleetmanagementv1alpha1.Collector](t, exportAll(t, options, c).Files[0].Data).Spec
	}
	g.Expect(exported()).To(And(HaveField("Name", "spec"), HaveField("Enabled", new(true)), HaveField("ConflictPolicy", c.Spec.ConflictPolicy)))

	c.Status.Conditions = []metav1.Condition{{Type: fleetmanagementv1alpha1.ConditionDrifted, Status: metav1.ConditionTrue}}
	g.Expect(exported()).To(And(HaveField("Name", "grafana"), HaveField("Enabled", new(false))))
}
