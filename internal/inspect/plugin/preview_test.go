// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package plugin

import (
	"encoding/json"
	"fmt"
	"html"
	"net/http"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"

	. "github.com/onsi/gomega"

	"github.com/candor-dev/candor/test/fakes/rhacsserver"
	"github.com/candor-dev/candor/test/support/builder"
	"github.com/candor-dev/candor/test/support/golden"
)

const savedReport = "../../findings/provider/trivy/testdata/reports/vulnerabilityreport-replicaset-checkout.yaml"

// catalogFlag returns --kev with a file in which one vulnerability is exploited.
func catalogFlag(t testing.TB, id string) string {
	name := filepath.Join(t.TempDir(), "kev.csv")
	NewWithT(t).Expect(os.WriteFile(name, []byte("cveID,dateAdded\n"+id+",2026-11-01\n"), 0o600)).To(Succeed())
	return "--kev=" + name
}

func TestAPreviewOfStandardInputNeedsNoKubeconfig(t *testing.T) {
	g := NewWithT(t)
	content, err := os.ReadFile(savedReport)
	g.Expect(err).NotTo(HaveOccurred())

	var out, status strings.Builder
	cmd := NewCommand("test")
	cmd.SetIn(strings.NewReader(string(content)))
	cmd.SetOut(terminal{&out, 80})
	cmd.SetErr(terminal{&status, 80})
	cmd.SetArgs([]string{"preview", "-f", "-", "--kubeconfig=missing", catalogFlag(t, "CVE-2023-23914")})

	g.Expect(cmd.ExecuteContext(t.Context())).To(Succeed())
	g.Expect(out.String()).To(golden.Message(t, "plan"))
	g.Expect(status.String()).To(MatchRegexp(`Reading the reports… *\r\r +\rWarning: `))
}

func TestAPreviewExplainsWhatItCannotDo(t *testing.T) {
	t.Setenv("ROX_ENDPOINT", "")
	s := &storedResources{forbidden: []string{"VulnerabilityReport"}}
	for args, cause := range map[string]string{
		"-A":                              "forbidden",
		"reports.json":                    "put -f",
		"-f missing":                      "-f: open missing",
		"-f a -f b":                       "only one file",
		"-f a --context=b":                "remove either",
		"--ui -o=json":                    "remove either",
		"--port=1":                        "add --ui",
		"--limit=-1":                      "0 or more",
		"--kev=missing":                   "--kev: open missing",
		"--kev=" + savedReport:            "not a KEV catalog",
		"-n=other -f=" + savedReport:      "no VulnerabilityReports in namespace other",
		"-n=shop,other -f=" + savedReport: "Namespace other has no",
	} {
		_, messages := s.run(t, strings.Fields("preview --kev=none "+args)...)
		NewWithT(t).Expect(messages).To(ContainSubstring(cause), args)
	}
}

func TestAPreviewReadsCentralOnceAndStartsNoScan(t *testing.T) {
	g, s := NewWithT(t), newRHACSNamespace(t)
	central := startCentral(t, rhacsserver.NoFault, "production")

	plan, messages := s.run(t, "preview", "-n=team-a", catalogFlag(t, xz))
	g.Expect(plan).To(And(ContainSubstring("1 report from RHACS"), ContainSubstring("Mitigate "+xz), ContainSubstring("zlib: 1.2 → 1.3")))
	g.Expect(messages).To(BeEmpty())
	g.Expect(central.Requests()).To(Equal(1))
	g.Expect(central.Scans()).To(BeEmpty())

	t.Setenv("ROX_API_TOKEN", "expired")
	plan, messages = s.run(t, "preview", "-n=team-a", "--kev=none")
	g.Expect(plan).To(BeEmpty())
	g.Expect(messages).To(ContainSubstring("ROX_API_TOKEN"))
}

func TestThePageOfAPreviewHasAllSteps(t *testing.T) {
	const steps = 8
	g := NewWithT(t)
	var reports []any
	for i := range steps {
		entries := []any{builder.Vulnerability(fmt.Sprint("CVE-2026-100", i), "zlib", "HIGH")}
		reports = append(reports, builder.VulnerabilityReport("shop", "StatefulSet", fmt.Sprint("web", i), "app", entries, builder.Tag(fmt.Sprint(i))))
	}
	content, err := json.Marshal(reports)
	g.Expect(err).NotTo(HaveOccurred())
	file := filepath.Join(t.TempDir(), "reports.json")
	g.Expect(os.WriteFile(file, content, 0o600)).To(Succeed())

	page := getPage(t, startPages(t.Context(), t, "preview", "--ui", "--kev=none", "-f", file))
	g.Expect(strings.Count(page, "Update or rebuild")).To(Equal(steps))
	g.Expect(page).NotTo(ContainSubstring("Fixes are off"))
}

func TestNoPageOfAPreviewClaimsAHistory(t *testing.T) {
	g := NewWithT(t)
	links := regexp.MustCompile(`href="\./([^"#]*)`)
	for _, catalog := range []string{"--kev=none", catalogFlag(t, "CVE-2023-23914")} {
		address := startPages(t.Context(), t, "preview", "--ui", "-f", savedReport, catalog)

		paths := []string{"", "search?q=curl", "search?q=absent", "?refresh=true"}
		for i := 0; i < len(paths); i++ {
			page := getPage(t, address+paths[i])
			g.Expect(page).To(ContainSubstring("This is a preview"), paths[i])
			g.Expect(page).NotTo(MatchRegexp(`<time|First seen|Due|Deadline|Overdue|this week|Timeline|Download|Suppress|Runs in|it runs`), paths[i])

			for _, link := range links.FindAllStringSubmatch(page, -1) {
				if path := html.UnescapeString(link[1]); !slices.Contains(paths, path) && !strings.Contains(path, "sort=") {
					paths = append(paths, path)
				}
			}
		}
		g.Expect(paths).To(ContainElements("images", HavePrefix("finding?"), HavePrefix("vulnerability?")))

		for _, path := range []string{"report.html", "vulnerabilities.csv", "updates", "exceptions"} {
			g.Expect(http.Get(address + path)).To(And(HaveHTTPStatus(http.StatusNotFound), HaveHTTPBody(ContainSubstring("install Candor"))))
		}
	}
}
