// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package rollout

import (
	"cmp"
	"fmt"
	"regexp"
	"slices"
	"strings"

	fleetmanagementv1alpha1 "github.com/candor-dev/candor/api/fleetmanagement/v1alpha1"
	fleetclient "github.com/candor-dev/candor/internal/fleet/client"
	"github.com/candor-dev/candor/internal/fleet/matcher"
)

// suspect is a pipeline that might cause an error. It caches its searches, because thousands of collectors can report the same error.
type suspect struct {
	fleetclient.Pipeline
	matchers []matcher.Matcher
	named    *regexp.Regexp
	terms    map[string]bool
	// components lists the pipeline's Alloy components, such as "loki.write.cloud". It is nil until the first search.
	components []string
}

var (
	// termPattern matches the parts of an error that can come from a configuration: a quoted string, the name of a misplaced block, or a
	// file path.
	termPattern = regexp.MustCompile(`"([^"]+)"|(\w+) block not allowed|\s(/[^\s:"]+|[A-Za-z]:\\[^\s:"]+)`)
	// absentTerm matches a name that the invalid pipeline lacks. Searching for that name would find only the valid pipelines.
	absentTerm = regexp.MustCompile(`missing required \w+ "[^"]*"`)
	// unresolvedReference matches Alloy's error for a reference to a component that the pipeline does not define.
	unresolvedReference = regexp.MustCompile(`component "([^"]+)" does not exist or is out of scope`)
	// componentHeader matches the name and the label of an Alloy component.
	componentHeader = regexp.MustCompile(`(?m)^\s*([\w.]+)\s+"(\w+)"\s*\{`)

	nonIdentifierChars = regexp.MustCompile(`\W`)
)

// narrowByMessage returns the suspects that an error message points to. If the message gives no clue or contradictory clues, it returns
// all suspects.
func narrowByMessage(suspects []*suspect, message string) []*suspect {
	if len(suspects) <= 1 {
		return suspects
	}
	if named := filter(suspects, func(s *suspect) bool { return s.isNamedIn(message) }); len(named) > 0 {
		return named
	}
	if match := unresolvedReference.FindStringSubmatch(message); match != nil {
		if users := filter(suspects, func(s *suspect) bool { return s.contains(match[1]) && !s.defines(match[1]) }); len(users) > 0 {
			return users
		}
		return suspects // the cause is a pipeline that is not listed yet, and a search for the text would find only the valid ones
	}
	remaining := suspects
	for _, match := range termPattern.FindAllStringSubmatch(absentTerm.ReplaceAllString(message, ""), -1) {
		containsTerm := func(s *suspect) bool { return s.contains(cmp.Or(match[1:]...)) }
		if len(filter(suspects, containsTerm)) > 0 {
			remaining = filter(remaining, containsTerm)
		}
	}
	if len(remaining) == 0 {
		return suspects
	}
	return remaining
}

func (s *suspect) isNamedIn(message string) bool {
	if s.ConfigType == fleetmanagementv1alpha1.ConfigTypeOTel {
		return false // in this collector's errors, a pipeline is an item of service.pipelines
	}
	if s.named == nil {
		s.named = compileErrorPattern(s.Name)
	}
	return s.named.MatchString(message)
}

// compileErrorPattern returns a regular expression that matches errors about the named pipeline. The name alone could match unrelated text,
// so the expression requires context such as "declare NAME" or "NAME.default". NAME is the pipeline's Alloy module name, which is the
// pipeline name converted to an identifier.
func compileErrorPattern(name string) *regexp.Regexp {
	module := nonIdentifierChars.ReplaceAllString(name, "_")
	return regexp.MustCompile(fmt.Sprintf(
		`(^|[^\w.])%[1]s\.default\b|\b(pipeline|declare|componentName)[ .:=]+["']?(%[1]s|%[2]s)($|[^\w.-])`,
		regexp.QuoteMeta(module), regexp.QuoteMeta(name)))
}

// defines reports whether the pipeline has the component to which a reference such as "loki.write.cloud.receiver" refers.
func (s *suspect) defines(reference string) bool {
	if s.components == nil {
		s.components = []string{}
		for _, header := range componentHeader.FindAllStringSubmatch(s.Contents, -1) {
			s.components = append(s.components, header[1]+"."+header[2])
		}
	}
	return slices.ContainsFunc(s.components, func(component string) bool { return strings.HasPrefix(reference+".", component+".") })
}

// contains reports whether term occurs in the pipeline's contents, other than as part of a longer word.
func (s *suspect) contains(term string) bool {
	found, isKnown := s.terms[term]
	if !isKnown {
		found = containsWord(s.Contents, term) || containsWord(s.Contents, strings.ReplaceAll(term, `\`, `\\`))
		if s.terms == nil {
			s.terms = map[string]bool{}
		}
		s.terms[term] = found
	}
	return found
}

func containsWord(text, word string) bool {
	isBoundary := func(i int) bool { return i < 0 || i >= len(text) || nonIdentifierChars.MatchString(text[i:i+1]) }
	for start := 0; ; start++ {
		offset := strings.Index(text[start:], word)
		if offset < 0 {
			return false
		}
		if start += offset; isBoundary(start-1) && isBoundary(start+len(word)) {
			return true
		}
	}
}
