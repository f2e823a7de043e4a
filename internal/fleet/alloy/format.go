// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package alloy

import (
	"bytes"
	"strings"

	"github.com/grafana/alloy/syntax/parser"
	"github.com/grafana/alloy/syntax/printer"
)

// maxFormatRounds limits how many times the printer reformats its own output. For some multi-line values, each round changes the output
// again.
const maxFormatRounds = 5

// Format formats a configuration like `alloy fmt`, repeating up to maxFormatRounds times until the text stops changing. It returns false if
// the configuration is invalid or too complex.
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
