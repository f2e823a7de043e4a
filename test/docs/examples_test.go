// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package docs

import (
	"fmt"
	"maps"
	"os"
	"path/filepath"
	"reflect"
	"regexp"
	"slices"
	"strings"
	"testing"

	. "github.com/onsi/gomega"
	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/yaml"

	"github.com/candor-dev/candor/test/kube"
	"github.com/candor-dev/candor/test/support/needs"
)

const (
	root = "../.."
	// exampleNamespace is the namespace for manifests that do not specify one.
	exampleNamespace = "team-a"
)

var (
	page    = regexp.MustCompile(`\S+\.md`)
	heredoc = regexp.MustCompile(`(?ms)^(?:kubectl|oc) apply([^\n]*) -f - <<'?END'?\n(.*?)^END$`)
	sample  = regexp.MustCompile(`(?m)^(?:kubectl|oc) apply([^\n]*) -f (config/samples/\S+)$`)
	option  = regexp.MustCompile(`(?:-n|--namespace)[ =](\S+)`)
	// deletion matches commands that delete a namespace or a single resource.
	deletion = regexp.MustCompile(`(?m)^(?:kubectl|oc) delete ([a-z]\S*) ([a-z]\S*)(?: -n (\S+))?$`)
)

// example is a resource that a page creates.
type example struct {
	page   string
	object *unstructured.Unstructured
	// isSetup is true for the resources in setup.yaml, which come before all others.
	isSetup bool
}

// TestExamplesKeepEarlierResources works through the documentation in order, applying each page's manifests and deletions. A page may add
// fields to a resource from an earlier page, but it must not remove fields or delete the resource.
func TestExamplesKeepEarlierResources(t *testing.T) {
	needs.ControlPlane(t)
	cluster, err := kube.Start(kube.Options{})
	NewWithT(t).Expect(err).NotTo(HaveOccurred())
	t.Cleanup(func() { NewWithT(t).Expect(cluster.Stop()).To(Succeed()) })

	var created []example
	applied := map[string]int{}
	for _, file := range pagesInOrder(t) {
		if file == "docs/operations/uninstall.md" { // deletes everything on purpose
			continue
		}
		g, blocks := NewWithT(t), readCodeBlocks(t, file)
		for _, found := range findExamples(t, file, blocks) {
			object := found.object
			if object.GetKind() == "OperatingPolicy" {
				// Even with its own field manager, "kubectl apply --server-side" removes the fields of an earlier "kubectl apply".
				g.Expect(found.isSetup).To(BeTrue(), "%s must patch the OperatingPolicy instead of applying it", file)
			}
			if !ensureNamespace(t, cluster.Client, object) {
				continue
			}
			err := cluster.Client.Apply(t.Context(), client.ApplyConfigurationFromUnstructured(object.DeepCopy()), client.FieldOwner("kubectl"))
			g.Expect(err).NotTo(HaveOccurred(), "%s: %s %s", file, object.GetKind(), object.GetName())
			found.object = getStored(t, cluster.Client, object)
			created = append(created, found)
			applied[file]++
		}
		for _, command := range deletion.FindAllStringSubmatch(strings.Join(blocks, "\n"), -1) {
			isDeleted := func(e example) bool { return commandDeletes(command, e.object) }
			for _, e := range created {
				if isDeleted(e) {
					g.Expect(client.IgnoreNotFound(cluster.Client.Delete(t.Context(), e.object))).To(Succeed())
				}
			}
			created = slices.DeleteFunc(created, func(e example) bool { return e.page == file && isDeleted(e) })
		}
		for _, e := range created {
			changes := findLostFields("", withoutMetadataAndStatus(e.object), withoutMetadataAndStatus(getStored(t, cluster.Client, e.object)))
			g.Expect(changes).To(BeEmpty(), "%s removes or changes fields of %s %s, which %s created", file, e.object.GetKind(), e.object.GetName(), e.page)
		}
	}
	NewWithT(t).Expect(applied).To(And(HaveKey("docs/get-started/findings.md"), HaveKey("docs/operations/openshift-alertmanager.md")),
		"pages with examples")
}

// By default, Candor limits response length with max_completion_tokens, which Ollama ignores.
func TestOllamaExamplesLimitResponseLength(t *testing.T) {
	for _, file := range pagesInOrder(t) {
		for _, block := range readCodeBlocks(t, file) {
			if strings.Contains(block, "://ollama") {
				NewWithT(t).Expect(block).To(ContainSubstring("tokenLimitParameter: MaxTokens"), file)
			}
		}
	}
}

// pagesInOrder returns the README and the changelog, followed by the pages under docs/ in navigation order.
func pagesInOrder(t *testing.T) []string {
	t.Helper()
	site, err := os.ReadFile(filepath.Join(root, "mkdocs.yml"))
	NewWithT(t).Expect(err).NotTo(HaveOccurred())
	_, navigation, _ := strings.Cut(string(site), "\nnav:\n")
	pages := []string{"README.md", "CHANGELOG.md"}
	for _, name := range page.FindAllString(navigation, -1) {
		if !strings.HasPrefix(name, "project/") { // pages in the repository root
			pages = append(pages, filepath.Join("docs", name))
		}
	}
	return pages
}

// findExamples returns the objects that a page's examples create or update. It looks for them in YAML blocks, shell heredocs and references
// to config/samples.
func findExamples(t *testing.T, file string, blocks []string) []example {
	t.Helper()
	var objects []example
	setup := readFile(t, setupFile)
	add := func(options, manifests string) {
		namespace := exampleNamespace
		if match := option.FindStringSubmatch(options); match != nil {
			namespace = match[1]
		}
		for manifest := range strings.SplitSeq(manifests, "\n---\n") {
			object := &unstructured.Unstructured{}
			NewWithT(t).Expect(yaml.Unmarshal([]byte(manifest), &object.Object)).To(Succeed(), "%s: %s", file, manifest)
			if object.GetNamespace() == "" {
				object.SetNamespace(namespace)
			}
			objects = append(objects, example{file, object, manifests == setup})
		}
	}
	for _, block := range blocks {
		if strings.HasPrefix(block, "apiVersion:") {
			add("", block)
		}
		for _, match := range heredoc.FindAllStringSubmatch(block, -1) {
			add(match[1], match[2])
		}
		for _, match := range sample.FindAllStringSubmatch(block, -1) {
			add(match[1], readFile(t, match[2]))
		}
	}
	return objects
}

func readCodeBlocks(t *testing.T, file string) []string {
	t.Helper()
	blocks, err := ReadBlocks(filepath.Join(root, file))
	NewWithT(t).Expect(err).NotTo(HaveOccurred())
	var texts []string
	for _, block := range blocks {
		texts = append(texts, block.Text)
	}
	return texts
}

// ensureNamespace creates the object's namespace if necessary. It returns false if the CRD for the object's kind is not installed. For
// example, the OLM CRDs are not installed.
func ensureNamespace(t *testing.T, c client.Client, object *unstructured.Unstructured) bool {
	t.Helper()
	g := NewWithT(t)
	mapping, err := c.RESTMapper().RESTMapping(object.GroupVersionKind().GroupKind(), object.GroupVersionKind().Version)
	if meta.IsNoMatchError(err) {
		return false
	}
	g.Expect(err).NotTo(HaveOccurred())
	if mapping.Scope.Name() == meta.RESTScopeNameRoot {
		object.SetNamespace("")
		return true
	}
	err = c.Create(t.Context(), &corev1.Namespace{ObjectMeta: metav1.ObjectMeta{Name: object.GetNamespace()}})
	g.Expect(err).To(Or(Not(HaveOccurred()), Satisfy(apierrors.IsAlreadyExists)))
	return true
}

// commandDeletes reports whether a command deletes the object. The command argument is a regexp match that holds the full text, kind, name
// and namespace. The object's kind is not compared because commands may abbreviate kinds.
func commandDeletes(command []string, object *unstructured.Unstructured) bool {
	kind, name, namespace := command[1], command[2], command[3]
	if kind == "namespace" {
		return object.GetNamespace() == name
	}
	return object.GetName() == name && object.GetNamespace() == namespace
}

// getStored returns the stored object, or an empty object if none exists.
func getStored(t *testing.T, c client.Client, object *unstructured.Unstructured) *unstructured.Unstructured {
	t.Helper()
	stored := &unstructured.Unstructured{}
	stored.SetGroupVersionKind(object.GroupVersionKind())
	NewWithT(t).Expect(client.IgnoreNotFound(c.Get(t.Context(), client.ObjectKeyFromObject(object), stored))).To(Succeed())
	return stored
}

// withoutMetadataAndStatus returns all of the object's fields except metadata and status.
func withoutMetadataAndStatus(object *unstructured.Unstructured) map[string]any {
	content := maps.Clone(object.Object)
	delete(content, "metadata")
	delete(content, "status")
	return content
}

// findLostFields compares two versions of a value and returns the paths of the fields that were removed or changed.
func findLostFields(path string, before, after any) []string {
	switch before := before.(type) {
	case nil:
		return nil
	case bool:
		if !before && after == nil { // omitted
			return nil
		}
	case map[string]any:
		now, _ := after.(map[string]any)
		var paths []string
		for key, value := range before {
			paths = append(paths, findLostFields(path+"."+key, value, now[key])...)
		}
		return paths
	case []any:
		now, _ := after.([]any)
		var paths []string
		for i, value := range before {
			kept := slices.ContainsFunc(now, func(other any) bool { return len(findLostFields("", value, other)) == 0 })
			if !kept {
				paths = append(paths, fmt.Sprintf("%s[%d]: %v", path, i, value))
			}
		}
		return paths
	}
	if reflect.DeepEqual(before, after) {
		return nil
	}
	return []string{fmt.Sprintf("%s: %v became %v", path, before, after)}
}
