// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package docs

import (
	"path/filepath"
	"regexp"
	"testing"

	. "github.com/onsi/gomega"
)

var (
	// unquotedSecret matches a URL or a credential for a Secret, unless it is in single quotes or is a quoted expansion.
	unquotedSecret = regexp.MustCompile(`--from-literal=[\w.-]*(?i:url|token|secret|password|key|dsn|headers)=(?:[^'"\s]|"[^"$]*")\S*`)
	hereDocument   = regexp.MustCompile(`(?ms)<<-?\s?'?(?:END|EOF)'?.*?^(?:END|EOF)$`)
	comment        = regexp.MustCompile(`(?m)(^|\s)# .*$`)
	quotedText     = regexp.MustCompile(`'[^']*'|"(?:[^"\\]|\\.)*"`)
	urlWithQuery   = regexp.MustCompile(`\w+://\S*[?&]\S*`)
)

// listUnquoted returns the URLs with a query that a script has outside of quotes.
func listUnquoted(script string) []string {
	for _, harmless := range []*regexp.Regexp{hereDocument, comment, quotedText} {
		script = harmless.ReplaceAllString(script, " ")
	}
	return urlWithQuery.FindAllString(script, -1)
}

func TestNoCommandBreaksOnACharacterOfTheShell(t *testing.T) {
	for _, file := range pagesInOrder(t) {
		faults := unquotedSecret.FindAllString(readFile(t, file), -1)
		blocks, err := ReadBlocks(filepath.Join(root, file))
		NewWithT(t).Expect(err).NotTo(HaveOccurred())
		for _, block := range blocks {
			faults = append(faults, listUnquoted(block.Script())...)
		}
		for _, fault := range faults {
			t.Errorf("%s: put the value in single quotes, or read it from a file: %s", file, fault)
		}
	}
}

func TestUnquotedValuesAreFound(t *testing.T) {
	for command, isFault := range map[string]bool{
		`--from-literal=url=https://example.com/…`:    true,
		`--from-literal=client-secret="SECRET"`:       true,
		`--from-literal=token=$(cat token.txt)`:       true,
		`curl https://example.com/?a=1&b=2`:           true,
		`--from-literal=url='https://example.com/…'`:  false,
		`--from-literal=token="$(cat token.txt)"`:     false,
		`--from-literal=username=git`:                 false,
		`curl 'https://example.com/?a=1&b=2' && true`: false,
	} {
		NewWithT(t).Expect(unquotedSecret.MatchString(command) || len(listUnquoted(command)) > 0).To(Equal(isFault), command)
	}
}
