// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package main

import (
	"go/ast"
	"go/parser"
	"go/token"
	"io/fs"
	"path/filepath"
	"regexp"
	"slices"
	"strconv"
	"strings"

	"k8s.io/apimachinery/pkg/util/sets"
)

const (
	conditionMessages    = "Conditions and events"
	admissionMessages    = "Admission warnings and errors"
	notificationMessages = "Notifications"
	pluginMessages       = "kubectl plugin"
	logMessages          = "Logs"
	otherMessages        = "Errors and details"
)

var (
	// prose distinguishes messages from names, keys and patterns.
	prose      = regexp.MustCompile(`[A-Za-z]{2} (\S+ )?[a-z]{2}`)
	sentence   = regexp.MustCompile(`^[A-Z][a-z]|^[A-Z…].*\.$`)
	formatVerb = regexp.MustCompile(`%[-+#.\d]*(\[\d\])?[a-zT]`)
	markdown   = regexp.MustCompile("[\\\\`*_\\[\\]]")
)

// messagesPage lists the messages in the source code. Reviewers see changes to the wording in one place, and Vale can check it.
func messagesPage() (string, error) {
	messages := map[string][]string{}
	err := filepath.WalkDir("internal", func(path string, _ fs.DirEntry, err error) error {
		// The LLM prompt has golden files, and metrics have their own page.
		if err != nil || filepath.Ext(path) != ".go" || containsAny(path, "_test.go", "prompt.go", "metrics.go") {
			return err
		}
		file, err := parser.ParseFile(token.NewFileSet(), path, nil, parser.SkipObjectResolution)
		if err != nil {
			return err
		}
		ast.PreorderStack(file, nil, func(node ast.Node, parents []ast.Node) bool {
			text := formatVerb.ReplaceAllString(stringValue(node), "…")
			if !prose.MatchString(text) {
				return true
			}
			section := sectionFor(path, calledFunction(parents[len(parents)-1]), text)
			text = strings.NewReplacer("<", "&lt;", "%%", "%").Replace(markdown.ReplaceAllString(singleLine(text), `\$0`))
			messages[section] = append(messages[section], "- "+text+"\n")
			return false
		})
		return nil
	})
	page := "This page lists the messages that Candor writes. An ellipsis (…) replaces a name, a number or another message.\n"
	for _, section := range []string{conditionMessages, admissionMessages, notificationMessages, pluginMessages, logMessages, otherMessages} {
		page += "\n## " + section + "\n\n" + strings.Join(sets.List(sets.New(messages[section]...)), "")
	}
	return page, err
}

// sectionFor returns the section for a text that is passed to function, or "" for flag help, which has its own page.
func sectionFor(path, function, text string) string {
	switch {
	case strings.Contains(path, "/plugin/"):
		return pluginMessages
	case strings.HasSuffix(function, "Var"):
		return ""
	case function == "Info" || function == "Error":
		return logMessages
	case containsAny(path, "/webhook/", "/validation/", "/tenant/"):
		return admissionMessages
	case strings.Contains(path, "/notify/"):
		return notificationMessages
	case sentence.MatchString(text):
		return conditionMessages
	default:
		return otherMessages
	}
}

// stringValue returns the value of a string literal or a concatenation, with an ellipsis for any other expression.
func stringValue(node ast.Node) string {
	if literal, ok := node.(*ast.BasicLit); ok && literal.Kind == token.STRING {
		text, _ := strconv.Unquote(literal.Value)
		return text
	}
	if sum, ok := node.(*ast.BinaryExpr); ok && sum.Op == token.ADD {
		return stringValue(sum.X) + stringValue(sum.Y)
	}
	return "…"
}

// calledFunction returns Name if node is a call of the form x.Name().
func calledFunction(node ast.Node) string {
	if call, ok := node.(*ast.CallExpr); ok {
		if selector, ok := call.Fun.(*ast.SelectorExpr); ok {
			return selector.Sel.Name
		}
	}
	return ""
}

func containsAny(text string, parts ...string) bool {
	return slices.ContainsFunc(parts, func(part string) bool { return strings.Contains(text, part) })
}
