// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package charts

import (
	"fmt"
	"io"
	"strings"
	"testing"

	. "github.com/onsi/gomega"
)

func TestEachLayoutOfAnIndexGivesTheSameVersions(t *testing.T) {
	const helm = `apiVersion: v1
entries:
  empty: []
  shop:
  - annotations:
      changes: |
        - version: 9.9.9

        # text
    dependencies:
    - name: common
      version: 2.x
    deprecated: true
    description: "A long
      version: 8.8.8"
    digest: abc
    kubeVersion: '>=1.21.0-0
      <2'
    urls:
    - shop-1.1.0.tgz
    - mirror.tgz
    version: 1.1.0
  - version: 1.10
    maintainers: *shared
generated: "2099-01-01T00:00:00Z"
`
	for name, index := range map[string]string{
		"Helm":    helm,
		"Windows": "\ufeff---\r\n" + strings.ReplaceAll(helm, "\n", "\r\n"),
		"indented lists": `entries: # all charts
    "shop":
        -
            "version": 1.1.0
            urls: [shop-1.1.0.tgz]
            keywords:
                - version
            digest: abc
            deprecated: true
            kubeVersion: ">=1.21.0-0 <2"
        - {version: "1.10"}
`,
		"JSON": `{"apiVersion": "v1", "entries": {"empty": null, "shop": [{"version": "1.1.0", "urls": ["shop-1.1.0.tgz"], "digest": "abc",
			"deprecated": true, "kubeVersion": ">=1.21.0-0 <2", "dependencies": [{"version": "2.x"}]}, {"version": "1.10"}]}, "serverInfo": {}}`,
	} {
		NewWithT(t).Expect(parseIndex(strings.NewReader(index))).To(WithTransform(func(e *entries) any { return e.charts }, Equal(map[string][]Version{
			"shop": {{Version: "1.1.0", Digest: "abc", KubeVersion: ">=1.21.0-0 <2", Deprecated: true, URLs: []string{"shop-1.1.0.tgz"}}, {Version: "1.10"}},
		})), name)
	}
}

func TestAMalformedIndexIsAnErrorThatQuotesNothing(t *testing.T) {
	for _, index := range []string{
		"", "<html>hunter2</html>", "entries: hunter2", "entries:\n  shop:\n    version: hunter2", "entries:\n  shop:\n  - urls: hunter2\n",
		"entries:\n  shop:\n  - version: [hunter2\n  - version: 1.0.0", `{"entries": {"shop": [{"version": "1.0.0"}`, `{"entries": ["hunter2"]}`, `{}`,
		"entries:\n  shop:\n  - description: " + strings.Repeat("x", maxEntryBytes), `{"a": "` + strings.Repeat("x", 2*maxEntryBytes) + `", "entries": {}}`,
	} {
		_, err := parseIndex(strings.NewReader(index))
		NewWithT(t).Expect(err).To(MatchError(Not(ContainSubstring("hunter2"))), "%.80s", index)
	}
}

// largeIndex has 1.6 KB for each version, like those of public repositories.
func largeIndex(versions int) io.Reader {
	r, w := io.Pipe()
	notes := strings.Repeat("        - An entry in the list of changes, which is most of an index.\n", 20)
	go func() {
		_, err := fmt.Fprint(w, "entries:\n")
		for i := 0; i < versions && err == nil; i++ {
			if i%100 == 0 {
				fmt.Fprintf(w, "  chart-%d:\n", i/100)
			}
			_, err = fmt.Fprintf(w, "  - annotations:\n      changes: |\n%s    digest: %064d\n    urls:\n    - chart-1.0.%[2]d.tgz\n    version: 1.0.%[2]d\n", notes, i)
		}
		_ = w.Close()
	}()
	return r
}

func TestALargeIndexKeepsOnlyTheNeededFields(t *testing.T) {
	g := NewWithT(t)
	e, err := parseIndex(largeIndex(20_000))
	g.Expect(err).NotTo(HaveOccurred())
	g.Expect(e.charts).To(And(HaveLen(200), HaveEach(HaveLen(100))))
	g.Expect(e.size).To(BeNumerically("<", 5<<20))
}
