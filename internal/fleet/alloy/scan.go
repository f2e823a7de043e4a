// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package alloy

import (
	"bytes"
	"fmt"
	"strings"

	"github.com/grafana/alloy/syntax/scanner"
	"github.com/grafana/alloy/syntax/token"

	"github.com/candor-dev/candor/internal/fleet/lint"
)

// These limits prevent the recursive parser from overflowing the stack or exhausting memory.
const (
	maxNesting   = 200
	maxOperators = 1000
	// maxTokens caps the parser's memory usage. Each token takes up to 80 bytes, and a realistic 512 KiB configuration has up to 150,000
	// tokens.
	maxTokens = 200_000
)

type scanResult struct {
	empty   bool
	illegal []lint.Problem
	// tooComplex is set if the parser could overflow the stack or run out of memory.
	tooComplex *lint.Problem
}

// scan tokenizes src and checks it against the complexity limits. Unlike the parser, scan is safe to run on any input.
func scan(src []byte) scanResult {
	file := token.NewFile("")
	result := scanResult{empty: true}
	s := scanner.New(file, src, func(pos token.Pos, message string) {
		// Later errors on the same line are usually caused by the first error.
		at := file.PositionFor(pos)
		if n := len(result.illegal); n == 0 || n < lint.MaxProblems && result.illegal[n-1].Line != at.Line {
			result.illegal = append(result.illegal, newProblem(at, message))
		}
	}, 0)
	nesting, operators := 0, 0
	for tokens := 1; ; tokens++ {
		pos, tok, _ := s.Scan()
		if tokens > maxTokens {
			problem := newProblem(file.PositionFor(pos), fmt.Sprintf("the configuration has more than %d tokens: split the pipeline", maxTokens))
			result.tooComplex = &problem
			return result
		}
		switch tok {
		case token.EOF:
			return result
		case token.LCURLY, token.LPAREN, token.LBRACK:
			nesting++
		case token.RCURLY, token.RPAREN, token.RBRACK:
			nesting = max(nesting-1, 0)
		case token.TERMINATOR, token.COMMA:
			operators = 0
		case token.IDENT, token.STRING, token.NUMBER, token.FLOAT, token.BOOL, token.NULL, token.ASSIGN:
		default:
			operators++
		}
		result.empty = result.empty && tok == token.TERMINATOR
		if nesting > maxNesting || operators > maxOperators {
			problem := newProblem(file.PositionFor(pos),
				fmt.Sprintf("the value is too complex: the maximum is %d nested brackets and %d operators", maxNesting, maxOperators))
			result.tooComplex = &problem
			return result
		}
		if s.NumErrors() > 0 && len(result.illegal) == lint.MaxProblems {
			return result
		}
	}
}

// redact replaces the strings and comments in src with ellipses to hide any secrets. Line numbers and block labels are preserved.
func redact(src []byte) string {
	var b strings.Builder
	s := scanner.New(token.NewFile(""), src, nil, scanner.IncludeComments)
	end, before := 0, token.EOF
	for {
		pos, tok, lit := s.Scan()
		start := pos.Offset()
		switch {
		case tok == token.EOF:
			b.Write(src[end:])
			return b.String()
		case tok == token.COMMENT:
			b.Write(src[end:start])
			end = commentEnd(src, start)
			b.WriteString("//…" + strings.Repeat("\n", bytes.Count(src[start:end], []byte("\n"))))
		case tok == token.STRING && before != token.IDENT, tok == token.ILLEGAL && strings.HasPrefix(lit, "'"):
			b.Write(src[end:start])
			end = start + len(lit)
			b.WriteString(lit[:1] + "…" + strings.Repeat("\n", strings.Count(lit, "\n")) + lit[:1])
		}
		before = tok
	}
}

// commentEnd returns the offset just past the comment that begins at start. The token's length is unreliable here because the scanner
// strips carriage returns.
func commentEnd(src []byte, start int) int {
	closing, after := "\n", 0
	if bytes.HasPrefix(src[start:], []byte("/*")) {
		closing, after = "*/", len("*/")
		start += len("/*")
	}
	length := bytes.Index(src[start:], []byte(closing))
	if length < 0 {
		return len(src)
	}
	return start + length + after
}
