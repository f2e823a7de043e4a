// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package triage

import (
	"bytes"
	"strings"
	"testing"

	. "github.com/onsi/gomega"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"

	"github.com/candor-dev/candor/internal/findings"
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
		builder.Component("golang", "example.com/go-kit-extras", "v0.3.0", nil),
		builder.Component("golang", "stdlib", "v1.24.1", nil),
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
	return s.findIn(ContainerCoverage{Container: container}, "redis:7.2", "sha256:1", map[string][]string{})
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
		"typing-extensions==4.9":                               {"typing_extensions"}, "typing-extensions==4.8": nil, "pypi:ws": nil, "npm:ws": {"ws"},
		"ws 8.17.0": {"ws"}, "ws 8.1": nil, "ws 17.0": nil, "sdk@8.17.0": nil, "aws.sdk@8.17.0": nil, "tinycolor@4.1.1": nil, "ws\n": {"ws"},
		"@ctrl\n": {"@ctrl/tinycolor"}, "xz\n": {lzma}, "pkg:npm/*": {"ws", "aws-sdk", "@ctrl/tinycolor", "./forks/yaml"}, "pkg:generic/xz@5.6.0": {lzma},
		"ws,8.16.0": nil, "ws@8.17.0.0": {"ws"}, "ws@8.0.0": nil, "liblzma5:amd64": {lzma}, "liblzma5-5.6.0-1": nil,
		"golang.org/x/net/http2": {"golang.org/x/net"}, "golang.org/x/net/v2/http2": nil, "golang.org/x/network": nil,
		"example.com/go-kit\n": nil, "example.com/go-kit": {"example.com/go-kit-extras"},
		"go@1.24": {"stdlib"}, "toolchain@1.24.1": {"stdlib"},
		"go1.24.1": {"stdlib"}, "net/http@1.24.1": {"stdlib"}, "golang@0.17": nil, "go@1.23": nil,
		"typing-extensions":       {"typing_extensions"},
		"golang.org/x/net@0.17.0": {"golang.org/x/net"}, "x/net@v0.18.0": nil,

		"log4j-core:jar:2.14.1": {log4j}, "log4j-core:jar:2.14.1:compile": {log4j}, "log4j-core:jar:2.17.0": nil,
		"ctrl-tinycolor-4.1.1.tgz": {"@ctrl/tinycolor"}, "tinycolor-4.1.1.tgz": {"@ctrl/tinycolor"}, "aws-sdk-8.17.0.tgz": {"aws-sdk"},
		"ctrl-tinycolor-4.1.0.tgz": nil, "other-tinycolor-4.1.1.tgz": nil, "ws8.17.0": {"ws"}, "ws8.16.0": nil,
		"wsv8.17.0": {"ws"}, "liblzma55.6.0": {lzma}, "liblzma55.6.1": nil,

		"log4j2": {log4j}, "Apache Log4j2 2.14.1": {log4j}, "apache-log4j-2.14.1-bin.tar.gz": {log4j}, "ws 8.16.0 & 8.17.0": {"ws"},
		"pip/typing_extensions": {"typing_extensions"}, "pip/ws": nil,

		// The last number belongs to the version.
		"log4j-core==2.14.0-1": nil, "log4j-core 2.14.0-3": nil, "ws:8.0.0-129\n": nil,

		"ws:*": {"ws"}, "ws@*": {"ws"}, "npm:ws:*\n": {"ws"}, "pypi:ws:*": nil, `"ws": "*",` + "\n": {"ws"}, "ws 8.1, *": {"ws"},

		// A version belongs to the name before it.
		"xz 5.6.0 shop": {lzma}, "shop 8.17.0 ws": nil, "ws@8.1, xz@5.6.0\n": {lzma},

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

func TestAListFindsExactlyItsNamesAndScopes(t *testing.T) {
	list := PackageList{digest: "sha256:1"}
	for _, name := range []string{"@ctrl/tinycolor", "@ctrlplane/cli", "tinycolor", "package-versions", "version", "@types/version"} {
		list.packages = append(list.packages, listedPackage{name: name, version: "4.1.1", ecosystem: findings.EcosystemNPM})
	}

	for line, want := range map[string]string{
		"@ctrl": "@ctrl/tinycolor", "@ctrl/": "@ctrl/tinycolor", "@ctrl/*": "@ctrl/tinycolor", "@ctrl 4.1.1": "@ctrl/tinycolor", "@ctrl/tinycolor-4.1.1": "@ctrl/tinycolor",
		"version-4.1.1.tgz": "version",
		"package-versions":  "package-versions", "package_name,version\ntinycolor,": "tinycolor", "tinycolor,4.0.0,@4.1": "tinycolor",
	} {
		t.Run(line, func(t *testing.T) {
			NewWithT(t).Expect(findInstalled(t, line+"\n", list)).To(ConsistOf(HaveField("Package", want)))
		})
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

func TestAPackageQueryRejectsWhatItDoesNotUnderstand(t *testing.T) {
	for want, texts := range map[string][]string{
		"no package":         {"", "5.6.0", "# nothing\n", "xz@5.6.0\n5.6.1"},
		"remove --installed": {"CVE-2024-3094", "xz CVE-2024-3094", "CVE 2024 3094", "MAL-2025-46969", "pkg:oci/nginx"},
		"each version": {
			"xz<5.6.2", "xz >= 5.6", "xz!=5.6.0", "xz~=5.6", "ws@^8.1", "ws@~8.1", "ws:~8.1", "xz@5.6.x", "xz@5.6.*", "xz 5.6+", "pkg:npm/ws@^8.1",
			"pkg:npm/ws@8.x", "pkg:npm/ws@latest", "xz 5.6.0–5.6.1", "xz@5.6.0-5.6.1", "xz 5.4-5.6", "xz 5.6.0 - 5.6.1", "xz 5.6.0 to 5.6.1",
			"xz before 5.6.2", "xz 5.6.0 and later", "xz 5.6.0/5.6.1", "xz 5.6.0..5.6.1", "log4j [2.0,2.15)", "log4j (,2.15]", "log4j:2.0-2.14.1",
			"xz-5.6.0-5.6.1",
		},
		"NAME@VERSION":          {"c(@1", "ws@latest", "ws:latest", "ws@", "ws@a@1", "https://example.com/list", "-", "ws…", "#", "a:b:c", `{"name":"ws"}`},
		"with a comma":          {"xz@5.6.0 xz@5.6.1", "ws==1 xz==2", "List of malware\nws@8.17.0"},
		"put @ before":          {"xz-5.6.0 and 5.6.1", "log4j-core-2.14.1.jar, 2.15.0", "ws,2025-09-08\n"},
		"add a header":          {"ws,8.17.0,npm\n", "chalk,5.6.1,shai-hulud\n", "ws@8.1, xz\n", "package-json, all versions\nws", "| ws | 8.17.0 |\n"},
		"another column":        {"next,15.0.0,9.8\n", "ws,8.16.0,8\n", "chalk,5.6.1,2025-09-15\n", "ws:8.16.0\t9.8\n", "ws@8.1, 2025-09-15\n"},
		"one package":           {"ws 8.1 xz 5.6.0", "- ws 8.17.0 (yanked)\n"},
		"words after a version": {"ws 8.1 and 8.17.0 (yanked)", "ws 8.1, 8.17.0 ADV-1001\n", "5.6.0 xz"},
		"not a package":         {"xz[5.6.0]"},
		"several names":         {"npm,ws,8.17.0"},
		"its advisory":          {"Log4Shell", "Shai-Hulud", "Shai Hulud", "xz,heartbleed", "log4shell@2.14.1", "shai-hulud-2.0", "Log4Shell:2.14\n"},
		"use -f":                {"packages.txt"},
		"line 3: ":              {"# list\nws@8.17.0\nxz<5.6.2"},
	} {
		for _, text := range texts {
			NewWithT(t).Expect(ParsePackageQuery(text)).Error().To(MatchError(ContainSubstring(want)), text)
		}
	}
	for _, text := range []string{
		"libssl3@3.0.11-1~deb12u1", "pkg:deb/debian/xz@5.6.0?arch=amd64", "7zip", "libstdc++6", "bzip2@1.0.8-1.1", "rpm:libz1@1.2.11-3.21.1",
		"python-3.11 3.11.2", "re2@2023-03-01", "npm:heartbleed", "libxml2-2.9.7-3.37.1.x86_64", "rpm:libz1-1.2.11-3.21.1",
	} {
		NewWithT(t).Expect(ParsePackageQuery(text)).Error().NotTo(HaveOccurred(), text)
	}
}

func TestSeveralWordsWithoutAMatchMustNameContainers(t *testing.T) {
	searched := Basis{Containers: []ContainerCoverage{
		{Container: coverage.Container{Namespace: "shop", Kind: "Deployment", Name: "redis", Container: "app", Image: "redis:7.2"}},
	}}
	for text, isUnderstood := range map[string]bool{
		"curl shop": true, "curl deploy/redis": true, "curl redis:7.2": true, "xz sho": true, "log4j core": true,
		"curl sho": false, "ws xz": false, "ws:8.17.0 xz:5.6.0": false, "xz,ws curl": false,
	} {
		q, err := ParsePackageQuery(text)
		NewWithT(t).Expect(err).NotTo(HaveOccurred(), text)
		NewWithT(t).Expect(q.CheckWords(findInstalled(t, text, readSampleSBOM(t)), searched) == nil).To(Equal(isUnderstood), text)
	}
}

func TestALongEntryIsRefusedWithItsStart(t *testing.T) {
	for _, text := range []string{
		strings.Repeat("name ", 1000), "example.org" + strings.Repeat("/a", 1000), "ws@8." + strings.Repeat("1", 1000),
		"Package,Version\n" + strings.Repeat("a", 1000) + ",1.0.0", "Package,Version\nws,1." + strings.Repeat("1", 1000),
	} {
		g := NewWithT(t)
		_, err := ParsePackageQuery(text)
		g.Expect(err).To(MatchError(ContainSubstring("longer than 512 bytes")))
		g.Expect(len(err.Error())).To(BeNumerically("<", 250))
	}

	manyVersions := "ws@1.0.0" + strings.Repeat(", 1.0.1", 1000) + ", 8.17.0"
	NewWithT(t).Expect(findInstalled(t, manyVersions, readSampleSBOM(t))).To(HaveLen(1))
}
