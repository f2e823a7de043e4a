// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package pool

import (
	"bytes"
	"encoding/json"
	"fmt"
	"testing"

	. "github.com/onsi/gomega"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"

	"github.com/candor-dev/candor/internal/findings"
	"github.com/candor-dev/candor/internal/findings/provider/openreports"
	"github.com/candor-dev/candor/internal/findings/provider/trivy"
	"github.com/candor-dev/candor/internal/formats/sparse"
	"github.com/candor-dev/candor/test/support/builder"
)

// decode returns a report as the manager's watch does.
func decode(t *testing.T, p *Pool, report *unstructured.Unstructured) *unstructured.Unstructured {
	t.Helper()
	fields := sparse.Of(append([]string{"apiVersion", "kind", "metadata"}, trivy.Vulnerabilities().Fields...)...)
	p.SkipKnownLists(trivy.Vulnerabilities(), fields)
	data, err := json.Marshal(report.Object)
	NewWithT(t).Expect(err).NotTo(HaveOccurred())
	value, err := fields.Decode(sparse.NewDecoder(bytes.NewReader(data)))
	NewWithT(t).Expect(err).NotTo(HaveOccurred())
	return &unstructured.Unstructured{Object: value.(map[string]any)}
}

func bodyOf(report *unstructured.Unstructured) map[string]any {
	return report.Object["report"].(map[string]any)
}

func isSkipped(decoded *unstructured.Unstructured) bool {
	return bodyOf(decoded)["vulnerabilities"].(*hashedList).entries != nil
}

func TestAKnownListIsNotDecodedAgain(t *testing.T) {
	g, p := NewWithT(t), New(1<<30)
	first := add(t, p, decode(t, p, newReport("shop", "web", "image", 1, 2, 3)))
	retagged := newReport("lab", "api", "image", 1, 2, 3)
	builder.Tag("other")(retagged)
	decoded := decode(t, p, retagged)
	g.Expect(isSkipped(decoded)).To(BeTrue())
	p.Release(first) // the list is needed after the pool has lost it
	second := add(t, p, decoded)
	g.Expect(read(second)).To(Equal(read(add(t, New(1<<30), retagged))))
	g.Expect(isSkipped(decode(t, p, newReport("shop", "web", "image", 1, 2, 4)))).To(BeFalse())
	p.Release(second)
	g.Expect(p.contents.byList).To(BeEmpty())
}

func TestAKnownListGivesTheSameResultInAnInvalidReport(t *testing.T) {
	for name, change := range map[string]func(*unstructured.Unstructured){
		"an invalid item": func(r *unstructured.Unstructured) {
			bodyOf(r)["vulnerabilities"] = append(bodyOf(r)["vulnerabilities"].([]any), "text")
		},
		"no list": func(r *unstructured.Unstructured) { bodyOf(r)["vulnerabilities"] = nil },
		"a scan Job": func(r *unstructured.Unstructured) {
			r.SetLabels(map[string]string{"trivy-operator.resource.kind": "Job", "trivy-operator.resource.name": "scan-vulnerabilityreport-1"})
		},
	} {
		g, p, report := NewWithT(t), New(1<<30), newReport("shop", "web", "image", 0, 2)
		add(t, p, decode(t, p, newReport("shop", "valid", "image", 0, 2)))
		change(report)
		want := add(t, New(1<<30), report)
		for range 2 {
			got := add(t, p, decode(t, p, report))
			g.Expect(read(got)).To(Equal(read(want)), name)
			g.Expect(got.Drop()).To(And(Not(BeNil()), Equal(want.Drop())), name)
		}
	}
}

func TestAListWithOmittedEntriesIsDecodedAgain(t *testing.T) {
	g, p := NewWithT(t), New(namespaceShares*(64<<10))
	report := newReport("full", "web", "image", 0, 1000, 0, 1)
	g.Expect(add(t, p, decode(t, p, report))).To(hasEntries(1, true))
	g.Expect(isSkipped(decode(t, p, report))).To(BeFalse())
}

func TestContentIsEqualExactlyIfTheEntriesAre(t *testing.T) {
	g, p := NewWithT(t), New(namespaceShares*(64<<10))
	retagged, moved := newReport("b", "retagged", "image", 0, 0, 0, 1), newReport("b", "moved", "image", 0, 0, 0, 1)
	builder.Tag("other")(retagged)
	bodyOf(moved)["vulnerabilities"].([]any)[0].(map[string]any)["packagePath"] = "opt/app.jar"
	original := read(add(t, p, newReport("a", "web", "image", 0, 0, 0, 1)))
	g.Expect(original.Content).NotTo(BeZero())
	for _, same := range []*unstructured.Unstructured{retagged, newReport("full", "cut", "image", 0, 1000, 0, 1)} {
		got := read(add(t, p, same))
		g.Expect(got.Content).To(Equal(original.Content))
		g.Expect(&got.Entries[0]).To(BeIdenticalTo(&original.Entries[0]), "the entries are shared")
	}
	g.Expect(read(add(t, p, moved)).Content).NotTo(Equal(original.Content))
}

func TestUnpackedListsAreLimited(t *testing.T) {
	p := New(1 << 30)
	for i := range 5 {
		read(add(t, p, newReport("shop", "web", fmt.Sprint(i), maxUnpackedEntries/2)))
		NewWithT(t).Expect(len(p.unpacked.lists)).To(BeNumerically("<=", 2))
	}
}

func TestAllFieldsOfAnEntryAreStored(t *testing.T) {
	entries := []findings.Entry{
		{
			Rank: findings.Critical, ID: "id", Package: "package", Installed: "1", Fixed: "2", Source: "source", Message: "message", File: "file",
			IsEvent: true, Ecosystem: findings.EcosystemSwift, Part: findings.PartApplication,
		},
		{ID: "unrated", IsError: true, IsScored: true},
	}
	reportType := openreports.Reports()
	reportType.Read = func(*unstructured.Unstructured) ([]findings.Report, *findings.Drop) {
		return []findings.Report{{Entries: entries}}, nil
	}
	NewWithT(t).Expect(read(New(1<<30).Add(reportType, &unstructured.Unstructured{})).Entries).To(Equal(entries))
}

func TestAKnownListShowsThatTheScannerHasDataForASystem(t *testing.T) {
	for class, isUnsupported := range map[string]bool{"os-pkgs": false, "lang-pkgs": true} {
		g, p := NewWithT(t), New(1<<30)
		report := builder.VulnerabilityReport("shop", "StatefulSet", "web", "app", []any{
			map[string]any{"vulnerabilityID": "CVE-1", "severity": "HIGH", "resource": "library", "class": class},
		})
		bodyOf(report)["os"] = map[string]any{"family": "redhat", "name": "10.1"}
		want := And(HaveField("IsOSUnsupported", isUnsupported), HaveField("OSMajor", "10"))

		g.Expect(read(add(t, p, decode(t, p, report)))).To(want, "the first report with %s", class)

		again := decode(t, p, report)
		g.Expect(isSkipped(again)).To(BeTrue())
		g.Expect(read(add(t, p, again))).To(want, "the second report with %s", class)
	}
}
