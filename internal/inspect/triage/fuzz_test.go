// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package triage

import (
	"regexp"
	"slices"
	"strings"
	"testing"

	. "github.com/onsi/gomega"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/findings"
)

func FuzzParseQuery(f *testing.F) {
	for _, text := range []string{
		"", " , ", "cve 2030 0001", "CVE\u20132030\u20130001 or GHSA-aaaa-bbbb-cccc", "xz@5.6 shop, log4j-core", "pkg:deb/debian/xz@5.6",
		"Log4Shell(CVE-2021-44228)", "https://example.com/CVE-2030-0001?x=1", "A flaw in the XZ Library (CVE-2030-0001), which is bad.",
		"redis@sha256:0123456789abcdef", "require-labels/check team", "\"[]\" @ \xff",
	} {
		f.Add(text)
	}
	entry := findings.Entry{ID: "CVE-2030-0001", Package: "xz", Installed: "5.6.0"}
	container := findings.Identity{Namespace: "shop", Kind: "Deployment", Name: "redis", Container: "app"}
	image := candorv1alpha1.Artifact{Repository: "redis", Tag: "7.2", Digest: "sha256:0123456789abcdef"}

	f.Fuzz(func(t *testing.T, text string) {
		g, q := NewWithT(t), ParseQuery(text)
		g.Expect(q.IsMatched()).To(Equal(q.IsEmpty()), "only an empty text matches everything")
		for _, id := range q.IDs() {
			g.Expect(q.WithIDsAlone().Matches(&findings.Entry{ID: id})).To(BeTrue(), id)
		}

		// Each stage of a search only removes conditions.
		if q.Matches(&entry) {
			g.Expect(q.In(container, image).InText("Open").Matches(&entry)).To(BeTrue())
		}

		withID := ParseQuery(text + ", " + entry.ID).WithIDsAlone()
		g.Expect(withID.Matches(&entry)).To(BeTrue(), "no text hides a further ID")
	})
}

var plainName = regexp.MustCompile(`^lib[a-z]{3,20}$`)

func FuzzReadSBOM(f *testing.F) {
	for _, document := range []string{
		`{"components": [{"bom-ref": "app", "type": "application", "name": "usr/bin/app"},` +
			`{"bom-ref": "net", "name": "golang.org/x/net", "version": "v0.17.0", "purl": "pkg:golang/golang.org/x/net@v0.17.0"}],` +
			`"dependencies": [{"ref": "app", "dependsOn": ["net", "net"]}, {"ref": "net", "dependsOn": ["app", "absent"]}]}`,
		`{"components": [{"type": "library", "group": "org.example", "name": "core", "purl": "pkg:maven/org.example/core",` +
			`"properties": [{"name": "aquasecurity:trivy:FilePath", "value": "app.jar"}]}, null], "dependencies": 1}`,
		`{"components": [{"name": "liblzma", "version": "1:5.6.0-2", "purl": "pkg:deb/debian/liblzma@5.6.0-2",` +
			`"properties": [{"name": "aquasecurity:trivy:SrcName", "value": "xz-utils"}]}]}`,
		`{"components": {}}`, "null", "",
	} {
		f.Add(document)
	}
	f.Fuzz(func(t *testing.T, document string) {
		g := NewWithT(t)
		list, err := ReadSBOM(&unstructured.Unstructured{Object: map[string]any{
			"report": map[string]any{"artifact": map[string]any{"digest": "sha256:1"}, "components": []byte(document)},
		}})
		if err != nil {
			g.Expect(list).To(BeZero(), "an unreadable list proves no absence")
			return
		}

		g.Expect(list.digest).To(Equal("sha256:1"))
		g.Expect(len(list.packages)).To(BeNumerically("<", max(strings.Count(document, "{"), 1)))
		for ref, programs := range list.findPrograms() {
			g.Expect(slices.Compact(slices.Sorted(slices.Values(programs)))).To(HaveLen(len(programs)), ref)
		}

		// A package that the list has is found by its name.
		for _, p := range list.packages {
			if plainName.MatchString(p.name) {
				g.Expect(findInstalled(t, p.name, list)).NotTo(BeEmpty(), p.name)
			}
		}
	})
}
