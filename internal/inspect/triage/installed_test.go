// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package triage

import (
	"bytes"
	"testing"

	. "github.com/onsi/gomega"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"

	"github.com/candor-dev/candor/internal/findings/coverage"
	"github.com/candor-dev/candor/internal/formats/sparse"
	"github.com/candor-dev/candor/test/support/builder"
)

// readSampleSBOM returns a list with each shape of component that Trivy writes.
func readSampleSBOM(t *testing.T) PackageList {
	inGroup := func(group string, component map[string]any) map[string]any {
		component["group"] = group
		return component
	}
	components := []any{
		map[string]any{"bom-ref": "os", "type": "operating-system", "name": "debian", "version": "12.9"},
		map[string]any{"bom-ref": "gateway", "type": "application", "name": "usr/bin/gateway"},
		builder.Component("deb", "liblzma5", "5.6.0-0.2", map[string]string{"SrcName": "xz-utils", "SrcVersion": "5.6.0"}),
		builder.Component("deb", "libdevmapper1", "2:1.02.185-2", map[string]string{"SrcName": "lvm2", "SrcVersion": "2.03.16"}),
		builder.Component("npm", "ws", "8.17.0", map[string]string{"FilePath": "app/ws/package.json"}),
		builder.Component("npm", "aws-sdk", "8.17.0", nil),
		inGroup("@ctrl", builder.Component("npm", "tinycolor", "4.1.1", nil)),
		inGroup("org.apache.logging.log4j", builder.Component("maven", "log4j-core", "2.14.1", nil)),
		builder.Component("pypi", "typing_extensions", "4.9.0", nil),
		builder.Component("golang", "example.com/gateway", "", nil),
		builder.Component("golang", "golang.org/x/net", "v0.17.0", nil),
		map[string]any{"bom-ref": "local", "type": "library", "name": "./forks/yaml"},
	}
	data, err := builder.SBOMReport("shop", "Deployment", "redis", "app", "sha256:1", components, map[string][]any{
		"gateway":                             {"pkg:golang/example.com/gateway"},
		"pkg:golang/example.com/gateway":      {"pkg:golang/golang.org/x/net@v0.17.0"},
		"pkg:golang/golang.org/x/net@v0.17.0": {"pkg:golang/example.com/gateway"},
	}).MarshalJSON()
	g := NewWithT(t)
	g.Expect(err).NotTo(HaveOccurred())

	fields := sparse.Of(SBOMFields...)
	KeepSBOMAsJSON(fields)
	object, err := fields.Decode(sparse.NewDecoder(bytes.NewBuffer(data)))
	g.Expect(err).NotTo(HaveOccurred())
	list, err := ReadSBOM(&unstructured.Unstructured{Object: object.(map[string]any)})
	g.Expect(err).NotTo(HaveOccurred())
	return list
}

func findInstalled(t *testing.T, text string, lists ...PackageList) []Installation {
	q, err := ParsePackageQuery(text)
	NewWithT(t).Expect(err).NotTo(HaveOccurred(), text)
	s := NewPackageSearch(q)
	for _, list := range lists {
		s.Add(list)
	}
	container := coverage.Container{Namespace: "shop", Kind: "Deployment", Name: "redis", Container: "app"}
	return s.findIn(ContainerCoverage{Container: container}, "redis:7.2", "sha256:1")
}

func TestAPackageQueryMatchesNamesSourcesAndVersions(t *testing.T) {
	const lzma, log4j = "liblzma5", "org.apache.logging.log4j:log4j-core"
	list := readSampleSBOM(t)
	for text, want := range map[string][]string{
		"xz": {lzma}, "XZ@5.6.0": {lzma}, "xz@5.6": {lzma}, "xz 5.6.0": {lzma}, "xz-5.6.0.tar.gz": {lzma}, "lzma@5.6.0": {lzma},
		"xz@5.6.1": nil, "xz 5.4": nil, "xz@5.6.1,xz@5.6.0": {lzma},
		"pkg:deb/debian/xz-utils@5.6.0": {lzma}, "pkg:npm/liblzma5": nil,
		"lvm2@2.03.16": {"libdevmapper1"}, "libdevmapper1@1.02.185": {"libdevmapper1"},
		"ws": {"ws", "aws-sdk"}, "ws@8.17.0": {"ws"}, "ws@8.1": nil, "pkg:npm/ws": {"ws"},
		"@ctrl/tinycolor@4.1.1": {"@ctrl/tinycolor"}, "pkg:npm/%40ctrl/tinycolor@4.1.1": {"@ctrl/tinycolor"},
		"log4j@2.14": {log4j}, "log4j-core-2.14.1.jar": {log4j}, log4j + ":2.14.1": {log4j}, log4j + ":2.17.0": nil,
		"log4j-core:2.14.1": {log4j}, "xz:5.6.1": nil, "xz redis:7.2": {lzma},
		"pkg:maven/org.apache.logging.log4j/log4j-core@2.14.1": {log4j},
		"typing-extensions":       {"typing_extensions"},
		"golang.org/x/net@0.17.0": {"golang.org/x/net"}, "x/net@v0.18.0": nil,

		// A package without a version can have any.
		"example.com/gateway@1.4.0": {"example.com/gateway"}, "gateway 1.4": {"example.com/gateway"}, "example.com/yaml@1.0.0": {"./forks/yaml"},

		// A container narrows a search, but is no package. Neither is the operating system or a program's path.
		"xz shop": {lzma}, "xz deploy/redis": {lzma}, "xz billing": nil, "xz 7.2": nil, "redis": nil, "debian": nil, "usr/bin": nil,
	} {
		var names []string
		for _, match := range findInstalled(t, text, list) {
			names = append(names, match.Package)
		}
		NewWithT(t).Expect(names).To(ConsistOf(want), text)
	}
}

func TestAnInstalledPackageHasItsSourceAndItsFile(t *testing.T) {
	NewWithT(t).Expect(findInstalled(t, "xz,ws@8,x/net", readSampleSBOM(t))).To(ConsistOf(
		And(HaveField("Source", "xz-utils"), HaveField("File", "")),
		HaveField("File", "app/ws/package.json"),
		HaveField("File", "usr/bin/gateway")))
}

func TestAListCannotHideThePackagesInAnotherListOfItsImage(t *testing.T) {
	full, other := readSampleSBOM(t), PackageList{digest: "sha256:1", packages: []listedPackage{{name: "musl"}}}
	NewWithT(t).Expect(findInstalled(t, "xz", other, full, full, other)).To(HaveLen(1))
}

func TestAPackageQueryRejectsWhatNoPackageCanMatch(t *testing.T) {
	for text, want := range map[string]string{
		"": "no package", "5.6.0": "no package", "CVE-2024-3094": "remove --installed", "xz CVE-2024-3094": "remove --installed",
		"xz@5.6.0,5.6.1": "5.6.1 has no package", "xz@5.6.0 5.6.1": "5.6.1 has no package", "xz 5.6.0 5.6.1": "5.6.1 has no package",
		"xz<5.6.2": "each version", "xz >= 5.6": "each version", "xz==5.6.0": "each version", "ws@^8.1": "each version",
		"ws@~8.1": "each version", "xz@5.6.x": "each version", "xz@5.6.*": "each version",
		"pkg:npm/ws@^8.1": "each version", "pkg:npm/ws@8.x": "each version",
		"xz@5.6.0 xz@5.6.1": "with a comma", "ws@8.17.0\n@ctrl/tinycolor@4.1.1": "with a comma",
	} {
		NewWithT(t).Expect(ParsePackageQuery(text)).Error().To(MatchError(ContainSubstring(want)), text)
	}
	for _, text := range []string{"libssl3@3.0.11-1~deb12u1", "pkg:deb/debian/xz@5.6.0?arch=amd64", "7zip", "libstdc++6", "c(@1", "pkg:npm/*"} {
		NewWithT(t).Expect(ParsePackageQuery(text)).Error().NotTo(HaveOccurred(), text)
	}
}
