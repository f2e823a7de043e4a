// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package plugin

import (
	"context"
	"encoding/json"
	"fmt"
	"io"
	"os"
	"path/filepath"
	"strings"
	"testing"

	. "github.com/onsi/gomega"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime/schema"

	"github.com/candor-dev/candor/internal/inspect/load"
	"github.com/candor-dev/candor/internal/inspect/triage"
	"github.com/candor-dev/candor/test/fakes/rhacsserver"
	"github.com/candor-dev/candor/test/support/builder"
)

// addRunningPod adds a Pod whose container nginx runs a tag with the digest sha256:BUILD.
func (s *storedResources) addRunningPod(t *testing.T, name string, owner metav1.Object, kind, tag, build string) {
	pod := builder.Pod("team-a", name, owner, kind)
	pod.Spec.Containers[0].Image = "nginx:" + tag
	pod.Status.ContainerStatuses = []corev1.ContainerStatus{{Name: "nginx", ImageID: "docker.io/library/nginx@sha256:" + build}}
	s.put(t, load.Pods, pod)
}

// addScan adds a VulnerabilityReport without vulnerabilities for a tag, whose digest is sha256:TAG.
func (s *storedResources) addScan(kind, name, tag string) {
	s.items = append(s.items, *builder.VulnerabilityReport("team-a", kind, name, "nginx", []any{}, builder.Tag(tag), builder.UpdatedAt(noon)))
}

// addSBOM adds an SbomReport in which the digest sha256:BUILD has a version of xz.
func (s *storedResources) addSBOM(kind, name, build, version string) {
	lzma := builder.Component("deb", "liblzma5", version, map[string]string{"SrcName": "xz-utils"})
	s.items = append(s.items, *builder.SBOMReport("team-a", kind, name, "nginx", "sha256:"+build, []any{lzma}, nil))
}

// addScannedStatefulSet adds a StatefulSet whose tag was scanned, and whose Pod runs a build.
func (s *storedResources) addScannedStatefulSet(t *testing.T, name, tag, build string) {
	workload := builder.StatefulSet("team-a", name)
	s.put(t, workloadKind("StatefulSet"), workload)
	s.addRunningPod(t, name+"-0", workload, "StatefulSet", tag, build)
	s.addScan("StatefulSet", name, tag)
}

func (s *storedResources) runInstalled(t *testing.T, text string) string {
	output, messages := s.run(t, "cve", "--installed", text, "-n=team-a", "--exit-code")
	return output + messages
}

type installedOutput struct {
	Items         []triage.Installation
	OtherVersions []triage.OtherVersion
	Complete      bool
	Coverage      struct{ Unscanned []triage.ContainerCoverage }
}

func (s *storedResources) searchInstalled(t *testing.T, text string) (result installedOutput) {
	output, messages := s.run(t, "cve", "--installed", text, "-A", "-o=json")
	NewWithT(t).Expect(json.Unmarshal([]byte(output), &result)).To(Succeed(), messages)
	return result
}

func TestInstalledFindsAPackageWithoutAVulnerability(t *testing.T) {
	g, s := NewWithT(t), &storedResources{forbidden: []string{"Finding", "PolicyReport"}}
	s.addScannedStatefulSet(t, "db", "1", "1")
	s.addSBOM("StatefulSet", "db", "1", "5.6.0-0.2")

	found := s.runInstalled(t, "xz@5.6.0")
	g.Expect(findLine(found, "StatefulSet/db")).To(Equal("team-a StatefulSet/db nginx liblzma5 5.6.0-0.2 xz-utils nginx:1"))
	g.Expect(found).To(HaveSuffix(exitFound.Error()))
	g.Expect(s.runInstalled(t, "xz@5.6.1")).To(And(
		HavePrefix("xz@5.6.1 was not found"), ContainSubstring("1 of 1 container"), Not(MatchRegexp("Warning|error"))))

	g.Expect(s.runSearch(t, "xz@5.6.0")).To(ContainSubstring("--installed"))
	g.Expect(s.runSearch(t, xz)).To(And(ContainSubstring("can lag"), ContainSubstring("--installed NAME")))
	g.Expect(s.runInstalled(t, "Backdoor")).To(ContainSubstring("Only names of packages match"))
}

func TestInstalledNamesThePackagesThatHaveAnotherVersion(t *testing.T) {
	g, s := NewWithT(t), &storedResources{}
	s.addScannedStatefulSet(t, "db", "1", "1")
	s.addSBOM("StatefulSet", "db", "1", "5.6.0")
	s.addSBOM("StatefulSet", "db", "replaced", "5.4.1")

	g.Expect(s.runInstalled(t, "xz@5.6.1")).To(ContainSubstring("Installed in another version: liblzma5 (5.6.0)."))
	for _, text := range []string{"xz@5.6.1,5.6.0", "xz", "curl@8.0.0"} {
		g.Expect(s.runInstalled(t, text)).NotTo(ContainSubstring("another version"), text)
	}

	var components []any
	for n := range 11 {
		components = append(components, builder.Component("npm", fmt.Sprint("@acme/tool", n), "2.0.0", nil))
	}
	s.items = append(s.items, *builder.SBOMReport("team-a", "StatefulSet", "other", "nginx", "sha256:1", components, nil))
	g.Expect(s.runInstalled(t, "xz@5.6.0,@acme@1.0.0")).To(And(ContainSubstring("another version: 11 packages"), HaveSuffix(exitFound.Error())))
	g.Expect(s.searchInstalled(t, "@acme@1.0.0").OtherVersions).To(And(
		HaveLen(11), ContainElement(triage.OtherVersion{Package: "@acme/tool0", Installed: []string{"2.0.0"}})))
}

func TestASearchNamesTheIDsThatNoMatchHas(t *testing.T) {
	g, s := NewWithT(t), &storedResources{}
	s.addVulnerableStatefulSet(t, xz)

	g.Expect(s.runSearch(t, "CVE-2020-0001,lzma")).To(And(ContainSubstring("liblzma5"), ContainSubstring("No match has the ID CVE-2020-0001.")))
	g.Expect(s.runSearch(t, xz+",lzma")).NotTo(ContainSubstring("No match has"))
}

func TestBothSearchesRejectARangeOfVersions(t *testing.T) {
	g, s := NewWithT(t), &storedResources{}
	s.addScannedStatefulSet(t, "db", "1", "1")
	for _, flag := range []string{"--installed=false", "--installed"} {
		output, messages := s.run(t, "cve", flag, "xz <5.6.2", "-n=team-a", "--exit-code")
		g.Expect(output+messages).To(And(ContainSubstring("specify each version"), Not(ContainSubstring("not found"))), flag)
	}
}

func TestInstalledSearchesTheImagesThatRunDuringAndAfterARollout(t *testing.T) {
	g, s, web := NewWithT(t), &storedResources{}, builder.Deployment("team-a", "web")
	old, current := builder.ReplicaSet(web, "team-a", "web-1", 1), builder.ReplicaSet(web, "team-a", "web-2", 2)
	s.put(t, workloadKind("Deployment"), web)
	s.put(t, workloadKind("ReplicaSet"), old)
	s.put(t, workloadKind("ReplicaSet"), current)
	s.addSBOM("ReplicaSet", "web-1", "1", "5.6.0")
	s.addSBOM("ReplicaSet", "web-2", "2", "5.8.1")
	s.addScan("ReplicaSet", "web-2", "2")
	s.addRunningPod(t, "web-2-a", current, "ReplicaSet", "2", "2")
	s.addRunningPod(t, "web-2-b", current, "ReplicaSet", "2", "2")
	g.Expect(s.searchInstalled(t, "xz")).To(And(HaveField("Items", ConsistOf(HaveField("Installed", "5.8.1"))), HaveField("Complete", true)))

	s.addRunningPod(t, "web-1-a", old, "ReplicaSet", "1", "1")
	g.Expect(s.searchInstalled(t, "xz@5.6").Items).To(ConsistOf(And(HaveField("Workload", "Deployment/web"), HaveField("Image", "nginx:1"))))
}

func TestInstalledIgnoresAListOfAnotherImage(t *testing.T) {
	g, s := NewWithT(t), &storedResources{}
	s.addScannedStatefulSet(t, "upgraded", "2", "2")
	s.addSBOM("StatefulSet", "upgraded", "1", "5.6.0")

	g.Expect(strings.Join(strings.Fields(s.runInstalled(t, "xz")), " ")).To(ContainSubstring("If one has an earlier digest"))
	result := s.searchInstalled(t, "xz")
	g.Expect(result.Items).To(BeEmpty())
	g.Expect(result.Complete).To(BeFalse())
	g.Expect(result.Coverage.Unscanned).To(ConsistOf(And(HaveField("Name", "upgraded"), HaveField("Cause", triage.CauseNoPackageList))))
	g.Expect(s.runInstalled(t, "xz")).To(And(
		HavePrefix("xz cannot be ruled out"), ContainSubstring("team-a/StatefulSet/upgraded (nginx)"), HaveSuffix(exitIncomplete.Error())))
}

func TestTheListOfATagShowsAPackageButCannotRuleItOut(t *testing.T) {
	g, s := NewWithT(t), &storedResources{}
	s.addScannedStatefulSet(t, "db", "stable", "of-the-platform")
	s.addSBOM("StatefulSet", "db", "stable", "5.6.0")

	result := s.searchInstalled(t, "xz@5.6.0")
	g.Expect(result.Items).To(ConsistOf(And(HaveField("Workload", "StatefulSet/db"), HaveField("IsMatchedByTag", true))))
	g.Expect(result.Complete).To(BeFalse())
	g.Expect(result.Coverage.Unscanned).To(ConsistOf(HaveField("Cause", triage.CauseMatchedByTag)))
	g.Expect(s.runInstalled(t, "xz@5.6.1")).To(And(
		ContainSubstring("under the tag"), Not(ContainSubstring("rollout")), HaveSuffix(exitIncomplete.Error())))
}

func TestInstalledReadsAListFromAFile(t *testing.T) {
	g, s := NewWithT(t), &storedResources{}
	s.addScannedStatefulSet(t, "db", "1", "1")
	s.addSBOM("StatefulSet", "db", "1", "5.6.0")
	search := func(list string, args ...string) string {
		file := filepath.Join(t.TempDir(), "list")
		g.Expect(os.WriteFile(file, []byte(list), 0o600)).To(Succeed())
		output, messages := s.run(t, append([]string{"cve", "-f", file, "-n=team-a", "--exit-code"}, args...)...)
		return output + messages
	}

	g.Expect(search("\ufeff# Affected\r\nws:8.17.0\r\nxz:5.6.0\r\n", "--installed")).To(HaveSuffix(exitFound.Error()))
	g.Expect(search("ws:8.17.0 # only this", "--installed", "xz")).To(HaveSuffix(exitFound.Error()))
	g.Expect(search("ws:8.17.0\nxz:5.6.1", "--installed")).To(And(HavePrefix("The list has 2 packages, and none"), Not(ContainSubstring("error"))))
	g.Expect(search("ws:8.17.0\nxz < 5.6.2", "--installed")).To(MatchRegexp(`^error: -f .*list: line 2: `))
	other := filepath.Join(t.TempDir(), "other")
	g.Expect(os.WriteFile(other, []byte("ws:8.17.0"), 0o600)).To(Succeed())
	g.Expect(search("xz:5.6.0", "--installed", "-f", other)).To(HaveSuffix(exitFound.Error()), "the second list has replaced the first")
	g.Expect(search("Version,ID,Package\n5.6.0,ADV-1,xz", "--installed", "-f", other)).To(HaveSuffix(exitFound.Error()), "a header is for one file")
	g.Expect(search("", "--installed")).To(ContainSubstring("the file is empty"))
	g.Expect(search("xz")).To(ContainSubstring("add --installed"))

	_, messages := s.run(t, "cve", "--installed", "ws\n# end", "# start\nxz", "-n=team-a", "--exit-code")
	g.Expect(messages).To(HaveSuffix(exitFound.Error()))
}

func TestInstalledSearchesTheImageThatACronJobIsGoingToRun(t *testing.T) {
	s, cronJob := &storedResources{}, builder.CronJob("team-a", "backup")
	cronJob.Spec.JobTemplate.Spec.Template.Spec.Containers = []corev1.Container{{Name: "nginx", Image: "nginx:1"}}
	s.put(t, workloadKind("CronJob"), cronJob)
	s.addScan("CronJob", "backup", "1")
	s.addSBOM("CronJob", "backup", "1", "5.6.0")
	NewWithT(t).Expect(s.searchInstalled(t, "xz")).To(And(
		HaveField("Items", ConsistOf(HaveField("Workload", "CronJob/backup"))), HaveField("Complete", true)))
}

func TestInstalledIgnoresTheReportOnACronJobsPreviousImageWithTheSameTag(t *testing.T) {
	s, cronJob := &storedResources{}, builder.CronJob("team-a", "backup")
	cronJob.Spec.JobTemplate.Spec.Template.Spec.Containers = []corev1.Container{{Name: "nginx", Image: "restic:latest"}}
	s.put(t, workloadKind("CronJob"), cronJob)
	s.addScan("CronJob", "backup", "latest")
	s.addSBOM("CronJob", "backup", "latest", "5.6.0")
	NewWithT(t).Expect(s.searchInstalled(t, "xz")).To(And(HaveField("Items", BeEmpty()), HaveField("Complete", false)))
}

func TestInstalledIsCompleteIfThereAreContainersAndAllHaveAList(t *testing.T) {
	g, s := NewWithT(t), &storedResources{}
	g.Expect(s.searchInstalled(t, "curl").Complete).To(BeFalse())

	s.addScannedStatefulSet(t, "db", "1", "1")
	s.addSBOM("StatefulSet", "db", "1", "5.6.0")
	s.items = append(s.items, *builder.SBOMReport("team-a", "ReplicaSet", "replaced", "nginx", "sha256:2", []any{"invalid"}, nil))
	g.Expect(s.runInstalled(t, "curl")).To(And(HavePrefix("curl was not found"), Not(MatchRegexp("Warning|error|commas"))))
	g.Expect(s.runInstalled(t, "curl xz")).To(And(HavePrefix("error: "), ContainSubstring("with a comma")))
}

func TestInstalledSearchesAPlatformNamespaceThatHasOnlySBOMs(t *testing.T) {
	s, proxy := &storedResources{}, builder.Pod("kube-system", "proxy", nil, "")
	s.addScannedStatefulSet(t, "db", "1", "1")
	s.addSBOM("StatefulSet", "db", "1", "5.8.1")

	proxy.Status.ContainerStatuses = []corev1.ContainerStatus{{Name: "nginx", ImageID: "docker.io/library/nginx@sha256:2"}}
	s.put(t, load.Pods, proxy)
	packages := []any{builder.Component("apk", "xz", "5.6.0", nil)}
	s.items = append(s.items, *builder.SBOMReport("kube-system", "Pod", "proxy", "nginx", "sha256:2", packages, nil))
	NewWithT(t).Expect(s.searchInstalled(t, "xz@5.6.0").Items).To(ConsistOf(HaveField("Workload", "Pod/proxy")))
}

func TestInstalledNamesTheRemedyForMissingLists(t *testing.T) {
	for want, change := range map[string]func(*storedResources){
		"operator.sbomGenerationEnabled=true":                                       func(*storedResources) {},
		"permission to list sbomreports.aquasecurity.github.io in namespace team-a": func(s *storedResources) { s.forbidden = []string{"SbomReport"} },
		"permission to list pods":                                                   func(s *storedResources) { s.forbidden = []string{"Pod"} },
		"try again":                                                                 func(s *storedResources) { s.failing = "SbomReport" },
		"SbomReport team-a/statefulset-db-nginx has no valid": func(s *storedResources) {
			s.items = append(s.items, *builder.SBOMReport("team-a", "StatefulSet", "db", "nginx", "sha256:1", []any{"text"}, nil))
		},
		"lacks a package database": func(s *storedResources) {
			s.items = append(s.items, *builder.SBOMReport("team-a", "StatefulSet", "db", "nginx", "sha256:1", []any{}, nil))
		},
	} {
		s := &storedResources{}
		s.addScannedStatefulSet(t, "db", "1", "1")
		change(s)
		output := s.runInstalled(t, "xz")
		NewWithT(t).Expect(output).To(And(ContainSubstring(want), HaveSuffix(exitIncomplete.Error())))
		NewWithT(t).Expect(strings.Contains(output, "sbomGenerationEnabled")).To(Equal(strings.Contains(want, "sbomGenerationEnabled")), output)
	}
}

// withoutGroup is a cluster that lacks the CRDs of an API group.
type withoutGroup struct {
	*storedResources
	group string
}

func (c withoutGroup) OpenList(ctx context.Context, kind schema.GroupVersionKind, namespace string, o metav1.ListOptions) (io.ReadCloser, error) {
	if kind.Group == c.group {
		return nil, &meta.NoKindMatchError{GroupKind: kind.GroupKind()}
	}
	return c.storedResources.OpenList(ctx, kind, namespace, o)
}

func TestInstalledNeedsTrivyOperatorButNotCandor(t *testing.T) {
	g, s := NewWithT(t), &storedResources{}
	s.addScannedStatefulSet(t, "db", "1", "1")
	s.addSBOM("StatefulSet", "db", "1", "5.6.0")
	query, err := triage.ParsePackageQuery("xz")
	g.Expect(err).NotTo(HaveOccurred())
	searchWithout := func(group string) ([]triage.Installation, []string) {
		cluster := s.source("")
		cluster.client = withoutGroup{s, group}
		parts, grounds, err := newInstalledQuestion(query, nil).askAll(t.Context(), []*source{cluster})
		g.Expect(err).NotTo(HaveOccurred())
		return parts[0].Matches, grounds.listSearchGaps()
	}

	items, gaps := searchWithout(load.Findings.Group)
	g.Expect(items).To(HaveLen(1))
	g.Expect(gaps).To(BeEmpty())

	_, gaps = searchWithout(sbomReports.Group)
	g.Expect(gaps).To(ContainElement(ContainSubstring("Install Trivy Operator")))
}

func TestInstalledCombinesClusters(t *testing.T) {
	g, eu, us := NewWithT(t), &storedResources{}, &storedResources{forbidden: []string{"SbomReport"}}
	eu.addScannedStatefulSet(t, "db", "1", "1")
	eu.addSBOM("StatefulSet", "db", "1", "5.6.0")
	us.addScannedStatefulSet(t, "db", "1", "1")
	sources := []*source{eu.source(""), us.source("")}
	sources[0].context, sources[1].context = "eu", "us"

	query, err := triage.ParsePackageQuery("xz")
	g.Expect(err).NotTo(HaveOccurred())
	parts, grounds, err := newInstalledQuestion(query, nil).askAll(t.Context(), sources)
	g.Expect(err).NotTo(HaveOccurred())
	g.Expect(parts).To(HaveExactElements(HaveField("Matches", ConsistOf(HaveField("Cluster", "eu"))), HaveField("Matches", BeEmpty())))
	g.Expect(grounds.warnings).To(ConsistOf(HavePrefix("us: You do not have permission")))
	g.Expect(grounds.basis.DescribeUnlisted()).To(ConsistOf(ContainSubstring("us/team-a/StatefulSet/db")))
}

func TestInstalledSearchesTheComponentsInRHACS(t *testing.T) {
	g, s := NewWithT(t), newRHACSNamespace(t)
	s.items = s.items[len(s.items)-1:] // only the Finding
	workload := builder.StatefulSet("team-a", "app-0")
	s.put(t, workloadKind("StatefulSet"), workload)
	s.addRunningPod(t, "app-0-0", workload, "StatefulSet", "1.27", "1")
	g.Expect(s.runInstalled(t, "bash")).To(And(
		ContainSubstring("ROX_ENDPOINT"), Not(MatchRegexp("(?i)trivy|sbom")), HaveSuffix(exitIncomplete.Error())))

	central := startCentral(t, rhacsserver.NoFault)
	setScan := func(digest string, notes ...string) {
		central.Set(rhacsserver.NoFault, rhacsserver.Workload{
			Cluster: "production", Namespace: "team-a", Kind: "StatefulSet", Name: "app-0", Containers: []rhacsserver.Container{{
				Name: "nginx", Image: "docker.io/nginx:1.27", Digest: digest,
				Scan: &rhacsserver.Scan{OperatingSystem: "rhel:9", CleanPackages: []string{"bash"}, Notes: notes},
			}},
		})
	}
	setScan("sha256:1")
	g.Expect(s.runInstalled(t, "pkg:rpm/bash@1")).To(And(MatchRegexp(`StatefulSet/app-0 +nginx +bash`), HaveSuffix(exitFound.Error())))
	g.Expect(s.runInstalled(t, "curl")).To(And(
		HavePrefix("curl was not found"), ContainSubstring("no names of source packages"), Not(MatchRegexp("Warning|error"))))

	g.Expect(s.runInstalled(t, "bash,serde")).To(ContainSubstring("no Rust, PHP or .NET libraries"))
	g.Expect(s.runInstalled(t, "crates:serde:1.0.0")).To(HaveSuffix(exitIncomplete.Error()))

	setScan("sha256:1", "LANGUAGE_CVES_UNAVAILABLE")
	g.Expect(s.runInstalled(t, "bash")).To(HaveSuffix(exitFound.Error()))
	g.Expect(s.runInstalled(t, "curl")).To(HaveSuffix(exitIncomplete.Error()))

	setScan("sha256:2")
	g.Expect(s.searchInstalled(t, "bash")).To(And(HaveField("Items", ConsistOf(HaveField("IsMatchedByTag", true))), HaveField("Complete", false)))
	g.Expect(s.runInstalled(t, "curl")).To(HaveSuffix(exitIncomplete.Error()))
}

func TestOnlyInstalledReadsSBOMs(t *testing.T) {
	NewWithT(t).Expect(load.AllKinds).NotTo(ContainElement(HaveField("Kind", sbomReports.Kind)))
}
