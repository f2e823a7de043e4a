// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package triage

import (
	"encoding/csv"
	"fmt"
	"math/rand/v2"
	"slices"
	"strings"
	"testing"

	. "github.com/onsi/gomega"

	"github.com/candor-dev/candor/internal/findings"
	"github.com/candor-dev/candor/test/support/slow"
)

// tables maps lists to the packages that they find in readSampleSBOM.
var tables = map[string][]string{
	"| Package | Versions | ID |\n| :-- | :-- | :-- |\n| `ws` | 8.16.0, 8.17.0 | ADV-1001 |\n":      {"ws"},
	"Package | Version(s)\n--- | ---\nws | 8.16.0<br />8.17.0\n\nxz@5.6.0":                          {"ws", "liblzma5"},
	"| Package | Compromised Versions | Safe Version |\n|---|---|---|\n| ws | 8.16.0 | 8.17.0 |\n":  nil,
	"| Name | Notes | Versions |\n|-|-|-|\n| **ws** | a \\| b, see CVE-2026-1234 | All |\n":         {"ws"},
	"package_name,package_versions,sources\nws,8.16.0,\"xz, aws-sdk\"\n":                            nil,
	"package_name,package_type,versions\nws,npm,\"[8.16.0], [8.17.0]\"\n":                           {"ws"},
	"artifact_type,name,affected_versions\npypi package,ws,8.17.0\nnpm package,aws-sdk,8.17.0\n":    {"aws-sdk"},
	"Ecosystem,Package,Version\nmaven,log4j,2.14.1\nmaven,xz,5.6.0\n":                               {"org.apache.logging.log4j:log4j-core"},
	"group,name,version\n@ctrl,tinycolor,4.1.1\n":                                                   {"@ctrl/tinycolor"},
	"Org,Name,Version\n@ctrl/,tinycolor,4.1.1\n":                                                    {"@ctrl/tinycolor"},
	"Package scope,Name,Version\n@ctrl,tinycolor,4.1.1\n":                                           {"@ctrl/tinycolor"},
	"Type,Package,Version\nGo backdoor,ws,8.17.0\n":                                                 {"ws"},
	"Ecosystem,Namespace,Name,Version\nnpm,@ctrl,tinycolor,4.1.1\nnpm,,ws,8.17.0\n":                 {"@ctrl/tinycolor", "ws"},
	"Package,Version\nws,= 8.16.0 || = 8.17.0\n,\n# xz,5.6.0\naws-sdk,\n":                           {"ws", "aws-sdk"},
	"Issue;Package;Upload time, UTC;Version\n#12;ws;\"one\ntwo\";8.17.0\n":                          {"ws"},
	"Notes\tPackage\tID\tVersion\n\tws\t\t8.17.0\n":                                                 {"ws"},
	"| Package | Affected | Patched |\n|-|-|-|\n| ws | 8.17.0 | 8.17.1 |\n| xz | 5.4.0 | 5.6.0 |\n": {"ws"},
	"Name,Version,Kind,Status\nws,,package,affected\nxz,5.6.0,,\n":                                  {"ws", "liblzma5"},
	"| Package | Version |\n|-|-|\n|[`ws`](https://example.com/a,b)|[8.17.0](/v)|\n":                {"ws"},
	"- [ws](https://example.com) 8.17.0\n":                                                          {"ws"},
	"Package,ID\nws,ADV-1001\n":                                                                     {"ws"},
	"Package,Version\nws,8.17.0\nVersion,Name\n5.6.0,xz\n":                                          {"ws", "liblzma5"},
	"| Name | Version |\n|-|-|\n| ws | 8.17.0 |\n\n| Version | Name |\n|-|-|\n| 5.6.0 | xz |\n":     {"ws", "liblzma5"},
	"name,1.0.0\npkg,2\ngem,*\ncomponent\nws,8.17.0\n":                                              {"ws"},
}

// unclearTables maps a part of an error to the lists that cause it.
var unclearTables = map[string][]string{
	`which of the columns "type", "ID", "Version" has the names`: {"| type | ID | Version |\n|-|-|-|\n| ws | ADV-1 | 8.17.0 |"},
	`which of the columns "Name", "Artifact" has the names`:      {"Ecosystem,Namespace,Name,Version,Artifact\nnpm,,ws,8.17.0,ws.tgz"},
	`which of the columns "Version", "Affected" has`:             {"Package,Version,Affected\nws,8.17.1,8.17.0"},
	"has the names": {"Package,Name,Version\nws,x,1.0", "| A | B |\n|-|-|\n| ws | 1.0 |", "| ws | 1.0 |\n|-|-|\n| xz | 1.0 |"},
	"has the affected versions": {
		"Package,Version,Malicious versions\nws,1.0,2.0", "Package,Version,Unsafe versions\nws,1.0,2.0", "Package,Fixed version\nws,8.17.0",
		"Package,Releases\nws,8.17.0",
	},
	"line 3: the row has more or fewer": {"Package,Version\nxz,1.0\nws,8.16.0,8.17.0", "| Name | ID | Version |\n|-|-|-|\n| ws | 8.17.0 |"},
	"line 2: the row is not valid CSV":  {"Package,Version\nws,\"8.16.0\nxz,5.6.0"},
	"each version": {
		"Package,Version\nws,8.17.0 (yanked)", "Package,Version\nws,-", "Package,Version\nws,< 8.18", "Package,Version\nws,8.1 to 8.17",
		"Package,Version\nws,\"[8.1,8.18]\"", "Ecosystem,Package,Version\ndeb,xz-utils,5.6.0-5.6.1",
	},
	"but no rows":        {"ws@8.17.0\npkg, xz"},
	"not one name":       {"Package,Version\nws xz,8.17.0", "Package,Version\n\"ws, xz\",8.17.0"},
	"start of the name":  {"Namespace,Name,Version\nctrl,tinycolor,4.1.1", "Org,Name,Version\nctrl,tinycolor,4.1.1", "Owner,Name,Version\n@ctrl,tinycolor,4.1.1"},
	"remove --installed": {"Type,Name,Version\ndocker image,shop/web,1.0", "Name,Version\nCVE-2026-1234,1.0"},

	"repeat the package's name": {"Package,Version\n,8.17.0", "| Package | Version |\n|-|-|\n| @ctrl/tinycolor | 4.1.1 |\n| | 4.1.2 |"},
}

func nameMatches(matches []Installation) []string {
	var names []string
	for _, match := range matches {
		names = append(names, match.Package)
	}
	return names
}

func TestATableIsReadByItsHeader(t *testing.T) {
	list := readSampleSBOM(t)
	for text, want := range tables {
		NewWithT(t).Expect(nameMatches(findInstalled(t, text, list))).To(ConsistOf(want), text)
	}
}

func TestAnUnclearTableIsRefused(t *testing.T) {
	for want, texts := range unclearTables {
		for _, text := range texts {
			NewWithT(t).Expect(ParsePackageQuery(text)).Error().To(MatchError(And(ContainSubstring(want), Not(ContainSubstring(`"# "`)))), text)
		}
	}
}

func TestAHeadingIsNeverAnEntry(t *testing.T) {
	for _, line := range []string{"npm:", "Go:", "- Go: \r", "`Go:`", "Go: # modules", "Affected packages:"} {
		NewWithT(t).Expect(ParsePackageQuery(line+"\nws@8.17.0")).Error().To(MatchError(MatchRegexp(`^line 1: .*colon.*"# "$`)), line)
	}
}

func TestNoErrorAdvisesToSkipARowOrAVersion(t *testing.T) {
	for _, line := range []string{"| | 4.1.2 |", "4.1.2", "xz<5.6.2", "Paket,Fassung"} {
		NewWithT(t).Expect(ParsePackageQuery("ws@8.17.0\n"+line)).Error().To(MatchError(Not(ContainSubstring(`"# "`))), line)
	}
}

// randomColumn is a column of a table. cell gets the row's package, and another one that is installed but not listed.
type randomColumn struct {
	title string
	cell  func(own, other findings.Entry) string
}

// listFurtherColumns returns columns whose cells would match if they were read as names or as affected versions.
func listFurtherColumns(r *rand.Rand) []randomColumn {
	return []randomColumn{
		{pickOne(r, "Safe Version", "fixed_in", "Patched versions"), func(own, _ findings.Entry) string { return own.Installed }},
		{pickOne(r, "Sources", "Imitates"), func(_, other findings.Entry) string { return other.Package + ", " + other.Package }},
		{"Depends on", func(_, other findings.Entry) string { return other.Package + "@" + other.Installed }},
		{pickOne(r, "Ecosystem", "package_type"), func(own, _ findings.Entry) string { return own.Ecosystem.String() }},
		{"ID", func(_, _ findings.Entry) string { return pickOne(r, "ADV-1001", "CVE-2026-1234", "#7", "") }},
		{"Date, UTC", func(_, _ findings.Entry) string { return "2026-03-01" }},
		{"Notes", func(_, other findings.Entry) string { return `Fixed in "` + other.Installed + `"; prior to that, < 2` }},
	}
}

// formatTable returns the rows in Markdown, or as CSV with a separator.
func formatTable(rows [][]string, separator rune) string {
	var text strings.Builder
	if separator != '|' {
		w := csv.NewWriter(&text)
		w.Comma = separator
		_ = w.WriteAll(rows)
		return text.String()
	}

	for i, cells := range rows {
		text.WriteString("| " + strings.Join(cells, " | ") + " |\n")
		if i == 0 {
			text.WriteString(strings.Repeat("|---", len(cells)) + "|\n")
		}
	}
	return text.String()
}

func TestATableFindsExactlyItsAffectedVersionsOrIsRefused(t *testing.T) {
	for seed := range slow.Seeds(200) {
		r, g := rand.New(rand.NewPCG(seed, 0)), NewWithT(t)

		// The first third is affected, the second is listed with other versions, and the last is only in further columns.
		const third = 4
		var installed []findings.Entry
		for n := range 3 * third {
			e, _ := newRandomPackage(r, 100+n)
			installed = append(installed, e)
		}

		columns := slices.DeleteFunc(listFurtherColumns(r), func(randomColumn) bool { return r.IntN(2) == 0 })
		columns = append(columns,
			randomColumn{pickOne(r, "Package", "package_name", "Name"), func(own, _ findings.Entry) string {
				return fmt.Sprintf(pickOne(r, "%s", "`%s`"), own.Package)
			}},
			randomColumn{pickOne(r, "Version", "Malicious Versions", "affected_versions"), func(own, _ findings.Entry) string {
				versions := []string{"99.1.1", "99.1.2"}[:1+r.IntN(2)]
				if slices.Index(installed, own) < third {
					versions = slices.Insert(versions, r.IntN(len(versions)+1), own.Installed)
				}
				return strings.Join(versions, pickOne(r, ", ", ";", " ", " and "))
			}})

		// A title that is unknown or repeated can make the header unclear.
		isClear := r.IntN(4) > 0
		if !isClear {
			columns[r.IntN(len(columns))].title = pickOne(r, "Paket", "Releases", "Other versions", "")
		}
		r.Shuffle(len(columns), func(i, j int) { columns[i], columns[j] = columns[j], columns[i] })

		rows := make([][]string, 1+2*third)
		for _, c := range columns {
			rows[0] = append(rows[0], c.title)
			for n, own := range installed[:2*third] {
				rows[1+n] = append(rows[1+n], c.cell(own, installed[2*third+r.IntN(third)]))
			}
		}
		text := formatTable(rows, pickOne(r, ',', ';', '\t', '|'))

		if _, err := ParsePackageQuery(text); err != nil && !isClear {
			continue
		}
		var want []string
		for _, e := range installed[:third] {
			want = append(want, e.Package)
		}
		g.Expect(nameMatches(findInstalled(t, text, NewPackageList("sha256:1", installed, true)))).To(ConsistOf(want), "seed %d:\n%s", seed, text)
	}
}

func FuzzParsePackageQuery(f *testing.F) {
	for text := range tables {
		f.Add(text)
	}
	for _, texts := range unclearTables {
		for _, text := range texts {
			f.Add(text)
		}
	}
	for _, text := range []string{
		"xz 5.6.0 deploy/web", "@ctrl/*", "- npm:ws:*\n1. @ctrl/tinycolor@4.1.1, @4.1.2 # new", "pkg:npm/%40ctrl/tinycolor@4.1.1?a=b",
		"org.example:core:jar:2.14.1:compile", "openssl-1:3.0.7-27.el9.x86_64", "golang.org/x/net/http2@v0.17.0", "ctrl-tinycolor-4.1.1.tgz",
	} {
		f.Add(text)
	}

	list := NewPackageList("sha256:1", []findings.Entry{{Package: "ws", Installed: "8.17.0"}, {Package: "@ctrl/tinycolor"}}, true)
	f.Fuzz(func(t *testing.T, text string) {
		g := NewWithT(t)
		q, err := ParsePackageQuery(text)
		if err != nil {
			g.Expect(len(err.Error())).To(BeNumerically("<", 5000), "an error quotes only the start of each text")
			return
		}

		g.Expect(q.Len()).To(BeNumerically(">", 0))
		for _, e := range q.entries {
			g.Expect(e.readings).NotTo(BeEmpty())
			for _, w := range e.readings {
				g.Expect(len(w.name)).To(And(BeNumerically(">", 0), BeNumerically("<=", 3*maxEntryBytes)), w.name)
			}
		}

		// No text can hide the line before it.
		if _, err := ParsePackageQuery("ws@8.17.0\n" + text); err == nil {
			g.Expect(findInstalled(t, "ws@8.17.0\n"+text, list)).To(ContainElement(HaveField("Package", "ws")))
		}
	})
}
