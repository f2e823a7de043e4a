// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package nextstep

import (
	"path"
	"regexp"
	"slices"
	"strings"
)

// Role says what a Sentence is for. Only Fit decides by it what to omit, so an output needs no case for a role.
type Role int

// Roles of a Sentence.
const (
	// RoleAction says what to do, or what the update waits for.
	RoleAction Role = iota
	// RoleWarning says what stays exploited, what must not be merged, or what was not compared.
	RoleWarning
	// RoleFix names another release that a scan supports, such as one that removes an exploit, or says that a release works elsewhere.
	RoleFix
	// RoleDetail is for a cause, or a release that was not scanned. Fit keeps it if there is room.
	RoleDetail
	// RoleBackground elaborates on another Sentence. Fit never keeps it.
	RoleBackground
)

// Style says how an output must treat a Part.
type Style int

// Styles of a Part.
const (
	// StyleQuote is for text that can come from a report, a registry or a Git server. It must not become markup or a link.
	StyleQuote Style = iota
	// StyleOwn is for Candor's own wording.
	StyleOwn
	// StyleLink is for the address of a pull request. It has no character that a format could take for markup.
	StyleLink
)

// Part is a piece of a Sentence.
type Part struct {
	Style Style
	Text  string
}

// IsLink reports whether the Text is an address to link.
func (p Part) IsLink() bool { return p.Style == StyleLink }

// Label returns a short name for a link, such as "#7".
func (p Part) Label() string { return "#" + path.Base(p.Text) }

func own(text string) Part { return Part{StyleOwn, text} }

func quote(text string) Part { return Part{StyleQuote, text} }

var plainAddress = regexp.MustCompile(`^https?://[\w.:/~%+\[\]-]+$`)

// linkTo quotes an unusual address instead, because the Git server supplies it.
func linkTo(address string) Part {
	if !plainAddress.MatchString(address) {
		return quote(address)
	}
	return Part{StyleLink, address}
}

// Sentence is the smallest unit that an output prints or omits. A stored message counts as one, however long it is.
type Sentence struct {
	Role  Role
	Parts []Part
}

// IsWarning reports whether an output should emphasize the first Part.
func (s Sentence) IsWarning() bool { return s.Role == RoleWarning }

// String returns the Sentence as plain text.
func (s Sentence) String() string {
	var text strings.Builder
	for _, part := range s.Parts {
		text.WriteString(part.Text)
	}
	return text.String()
}

// Sentences is a step in words, in the order in which outputs print it.
type Sentences []Sentence

// say returns one Sentence, or none if the parts have no text.
func say(role Role, parts ...Part) Sentences {
	parts = slices.DeleteFunc(parts, func(p Part) bool { return p.Text == "" })
	if len(parts) == 0 {
		return nil
	}
	return Sentences{{role, parts}}
}

// String returns the Sentences as plain text.
func (l Sentences) String() string {
	var texts []string
	for _, s := range l {
		texts = append(texts, s.String())
	}
	return strings.Join(texts, " ")
}

// Fit shortens the list for an output that has room for a number of bytes. It omits only details and background, so the result can be
// longer. If isCut is true, the output must say where the rest is.
func (l Sentences) Fit(room int) (kept Sentences, isCut bool) {
	short := l.Without(RoleBackground)
	room -= len(short.Without(RoleDetail).String())

	for _, s := range short {
		if s.Role != RoleDetail {
			kept = append(kept, s)
			continue
		}

		if length := len(s.String()); length < room {
			kept = append(kept, s)
			room -= length + len(" ")
		}
	}
	return kept, len(kept) < len(l)
}

// Without returns the Sentences that have another role.
func (l Sentences) Without(role Role) Sentences {
	return slices.DeleteFunc(slices.Clone(l), func(s Sentence) bool { return s.Role == role })
}

// as returns the same Sentences with another role.
func (l Sentences) as(role Role) Sentences {
	changed := slices.Clone(l)
	for i := range changed {
		changed[i].Role = role
	}
	return changed
}

func (l Sentences) hasPart(matches func(Part) bool) bool {
	return slices.ContainsFunc(l, func(s Sentence) bool { return slices.ContainsFunc(s.Parts, matches) })
}

// join returns the texts that are not empty, separated by spaces.
func join(texts ...string) string {
	return strings.Join(slices.DeleteFunc(texts, func(s string) bool { return s == "" }), " ")
}
