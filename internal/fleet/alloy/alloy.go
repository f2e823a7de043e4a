// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

// Package alloy formats Grafana Alloy configurations and checks their syntax.
package alloy

import (
	"errors"
	"fmt"
	"regexp"
	"strconv"
	"strings"

	"github.com/grafana/alloy/syntax/diag"
	"github.com/grafana/alloy/syntax/parser"
	"github.com/grafana/alloy/syntax/token"

	"github.com/candor-dev/candor/internal/fleet/lint"
)

// Check returns the syntax errors in contents, up to a maximum of lint.MaxProblems. It does not validate components or their arguments,
// which vary between Alloy versions.
func Check(contents string) []lint.Problem {
	src := []byte(contents)
	tokens := scan(src)
	switch {
	case tokens.tooComplex != nil:
		return []lint.Problem{*tokens.tooComplex}
	case len(tokens.illegal) > 0:
		return describeSyntaxErrors(contents, tokens.illegal)
	case tokens.empty:
		return []lint.Problem{{Message: "is empty or contains only comments: add at least one block"}}
	}
	_, err := parser.ParseFile("", src)
	if err == nil {
		return nil
	}
	var diags diag.Diagnostics
	if !errors.As(err, &diags) {
		return []lint.Problem{{Message: err.Error()}}
	}
	return describeSyntaxErrors(contents, convertDiagnostics(diags))
}

// tokenNames makes parser errors readable by replacing token names such as IDENT with plain words.
var tokenNames = strings.NewReplacer("TERMINATOR", "end of line", "IDENT", "identifier", "EOF", "end of file", "STRING", "string",
	"NUMBER", "number", "FLOAT", "number", "BOOL", "boolean", "ILLEGAL", "invalid token")

func convertDiagnostics(diags diag.Diagnostics) []lint.Problem {
	var problems []lint.Problem
	for _, d := range diags {
		problems = append(problems, newProblem(d.StartPos, tokenNames.Replace(d.Message)))
		if len(problems) == lint.MaxProblems {
			break
		}
	}
	return problems
}

func newProblem(at token.Position, message string) lint.Problem {
	return lint.Problem{Line: at.Line, Column: at.Column, Message: message}
}

// maxKeyLength is the maximum length of a YAML key in an error message, in characters.
const maxKeyLength = 120

// yamlKey matches the start of a YAML mapping. It never matches a valid Alloy configuration.
var yamlKey = regexp.MustCompile(`\A(?:\x{FEFF}|\s|#[^\n]*(?:\n|\z)|---[^\n]*(?:\n|\z))*("?[A-Za-z_][\w./-]*"?)\s*:(?:\s|\z)`)

// describeSyntaxErrors adds an excerpt of the offending line to each problem. If contents looks like YAML, describeSyntaxErrors instead
// returns a single problem that points the user to spec.configType.
func describeSyntaxErrors(contents string, problems []lint.Problem) []lint.Problem {
	if at := yamlKey.FindStringSubmatchIndex(contents); at != nil {
		key, line := contents[at[2]:at[3]], strings.Count(contents[:at[2]], "\n")+1
		message := fmt.Sprintf("found the YAML key %s, but spec.configType is Alloy: "+
			"set spec.configType to OpenTelemetryCollector, or write the contents in Alloy syntax", strconv.Quote(lint.Shorten(strings.Trim(key, `"`), maxKeyLength)))
		return []lint.Problem{{Line: line, Message: message}}
	}
	visible := redact([]byte(contents))
	var described []lint.Problem
	for i, p := range problems {
		p.Excerpt = lint.Excerpt(visible, p.Line)
		if i > 0 && p.Excerpt == "" {
			continue // skip follow-on errors at the end of the file
		}
		p.Message = "Alloy syntax error: " + p.Message
		described = append(described, p)
	}
	return described
}
