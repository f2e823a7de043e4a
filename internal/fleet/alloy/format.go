// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package alloy

import (
	"bytes"
	"strings"

	"github.com/grafana/alloy/syntax/parser"
	"github.com/grafana/alloy/syntax/printer"
)

// maxFormatRounds caps the number of formatting passes. The output for some multi-line values never stabilizes.
const maxFormatRounds = 5

// Format formats contents as `alloy fmt` does, then reformats the result until it is stable or maxFormatRounds is reached. Format returns
// false if contents is invalid or too complex.
func Format(contents string) (string, bool) {
	text := []byte(strings.ReplaceAll(contents, "\r\n", "\n"))
	if scan(text).tooComplex != nil {
		return "", false
	}
	for range maxFormatRounds {
		file, err := parser.ParseFile("", text)
		if err != nil {
			return "", false
		}
		var printed bytes.Buffer
		if err := printer.Fprint(&printed, file); err != nil {
			return "", false
		}
		if bytes.Equal(printed.Bytes(), text) {
			break
		}
		text = printed.Bytes()
	}
	return string(text), true
}
