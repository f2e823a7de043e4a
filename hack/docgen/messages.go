// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package main

import (
	"errors"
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
	otherMessages        = "Errors"
)

var (
	// A string counts as a message if it is a sentence or has at least three words. This rule filters out names, patterns, SQL and
	// fragments.
	sentence = regexp.MustCompile(`^[\w…].*[a-z]{2} .*(\.$|\. [A-Z])`)
	phrase   = regexp.MustCompile(`^([\w…*-]|[;:,] |==).* [a-z]{2,} .*[a-z]{2}`)
	// errorContext matches the prefixes that are added to wrapped errors.
	errorContext = regexp.MustCompile(`^[a-z]+ing .*: …$`)
	formatVerb   = regexp.MustCompile(`%[-+#.\d]*(\[\d\])?[a-zT]`)
	markdown     = regexp.MustCompile("[\\\\`*_\\[\\]]")
)

// messagesPage lists the messages in the source code so that Vale can check all wording in one place.
func messagesPage() (string, error) {
	messages := map[string][]string{}
	collect := func(path string, _ fs.DirEntry, err error) error {
		// Skip the LLM prompt and the metrics. Golden files cover the prompt, and the metrics have their own page.
		if err != nil || filepath.Ext(path) != ".go" || containsAny(path, "_test.go", "llm/prompt.go", "llm/schema.go", "metrics.go") {
			return err
		}
		file, err := parser.ParseFile(token.NewFileSet(), path, nil, parser.SkipObjectResolution)
		if err != nil {
			return err
		}
		ast.PreorderStack(file, nil, func(node ast.Node, parents []ast.Node) bool {
			if strings.HasSuffix(calledFunction(node), "Var") && !strings.Contains(path, "/plugin/") {
				return false // the manager's flags have their own page
			}
			if isPattern(node) {
				return false
			}
			text := formatVerb.ReplaceAllString(stringValue(node), "…")
			if text == "…" {
				return true
			}
			section := sectionFor(path, calledFunction(parents[len(parents)-1]), singleLine(text))
			text = strings.NewReplacer("<", "&lt;", "%%", "%").Replace(markdown.ReplaceAllString(singleLine(text), `\$0`))
			messages[section] = append(messages[section], "- "+text+"\n")
			return section == "" // a concatenation can contain a call with a message
		})
		return nil
	}
	err := errors.Join(filepath.WalkDir("internal", collect), filepath.WalkDir("cmd/candor-render/internal", collect))
	page := "This page lists the messages that Candor produces. An ellipsis (…) represents a name, a number or another message.\n" +
		"Errors can appear in conditions, events and logs, often after the name of a field or flag.\n"
	for _, section := range []string{conditionMessages, admissionMessages, notificationMessages, pluginMessages, logMessages, otherMessages} {
		page += "\n## " + section + "\n\n" + strings.Join(sets.List(sets.New(messages[section]...)), "")
	}
	return page, err
}

// sectionFor returns the section that text belongs in, or "" if text is not a message. The path and function arguments identify the source
// file and the function that receives the text.
func sectionFor(path, function, text string) string {
	switch {
	case !sentence.MatchString(text) && !phrase.MatchString(text), errorContext.MatchString(text), strings.HasPrefix(text, "kubectl "), strings.Contains(text, "SET LOCAL"):
		return ""
	case strings.Contains(path, "/plugin/"):
		return pluginMessages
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

// isPattern reports whether node contains text that Candor searches for in another program's output.
func isPattern(node ast.Node) bool {
	if declaration, ok := node.(*ast.ValueSpec); ok {
		return strings.Contains(declaration.Names[0].Name, "Pattern")
	}
	return slices.Contains([]string{"Contains", "HasPrefix", "Replace"}, calledFunction(node))
}

// stringValue evaluates a string literal or a concatenation. Any other expression is replaced with an ellipsis.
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

// calledFunction returns "Name" if node is a call of the form x.Name(), and "" otherwise.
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
