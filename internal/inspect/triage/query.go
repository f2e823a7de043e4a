// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package triage

import (
	"slices"
	"strings"
	"unicode/utf8"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/findings"
)

// Query is the text of a search box or of the cve command. It matches if one of its terms does. The zero Query matches everything.
//
// Matching has two stages. In and InText remove the words that a container or a row matches, and Matches compares the rest with an
// entry. One word of a term can therefore match the namespace, and another the package. A word matches a substring in any letter case.
// A whole ID matches only that ID.
type Query struct{ terms []term }

// term matches an entry that has one of the ids, if there are any, and that all of the words match.
type term struct {
	// ids holds normalized IDs, and aliases the other IDs of the same advisories.
	ids, aliases []string
	words        []word
	// isSentence is true if the term is from prose around IDs, and not from a list.
	isSentence bool
}

// word is a part of an ID, a package, a version, an image, a workload or a namespace.
type word struct {
	// spellings is in lowercase, and starts with the word as it was typed.
	spellings []string
	asPackage candorv1alpha1.VEXPackage
}

const (
	// minDigestLength and minIDLength are the lengths from which a word can be the start of a digest, or a part of an ID. Shorter words,
	// such as "db" or "jq", would match by chance.
	minDigestLength = 12
	minIDLength     = 4
	// A text with an ID is prose if one of its terms has more than maxWordsInTerm other words, or if more than maxCapitalized are capitalized.
	maxWordsInTerm, maxCapitalized = 3, 2
)

// ParseQuery parses terms that are separated by commas. Every word of a term must match, except that several whole IDs are alternatives. An
// ID can have any spelling that findings.SameID accepts, and any kind of dash. In prose about an ID, the parts without an ID are ignored.
func ParseQuery(text string) Query {
	text = looseCVE.ReplaceAllString(restoreAtSigns(text), "CVE-$1-$2")
	isSentence := isProseAboutID(dashes.ReplaceAllString(text, "-"))

	var q Query
	for typed := range strings.SplitSeq(text, ",") {
		plain := dashes.ReplaceAllString(typed, "-")
		if strings.TrimSpace(plain) == "" || (isSentence && !containsID(plain)) {
			continue
		}
		// The ID of a failed check can be any text, even with spaces, so the whole text is also tried as one ID.
		asRule := term{ids: []string{findings.NormalizeID(typed), findings.NormalizeID(plain)}, isSentence: isSentence}
		q.terms = append(q.terms, asRule)

		t := parseTerm(plain)
		t.isSentence = isSentence
		if len(t.ids)+len(t.words) > 0 { // an empty term would match everything
			q.terms = append(q.terms, t)
		}

		// A word such as Log4Shell(CVE-2021-44228) can be a name or pasted text, so both the word and its ID are searched.
		if ids := slices.DeleteFunc(findEmbeddedIDs(plain), t.hasID); len(ids) > 0 {
			q.terms = append(q.terms, term{ids: ids})
		}
	}
	return q
}

func containsID(text string) bool {
	return len(findEmbeddedIDs(text)) > 0 || len(parseTerm(text).ids) > 0
}

// isProseAboutID distinguishes a sentence or a title with an ID from a plain list of terms. A shell passes each word of an unquoted title
// as an argument, so commas do not prove that a text is a list.
func isProseAboutID(text string) bool {
	if !containsID(text) {
		return false
	}

	isProse, names, capitals := false, 0, 0
	for item := range strings.SplitSeq(text, ",") {
		fields := strings.Fields(item)
		isProse = isProse || slices.ContainsFunc(fields, func(f string) bool { return proseWord.MatchString(f) || filler.MatchString(strings.ToLower(f)) })

		words := slices.DeleteFunc(fields, func(f string) bool { return containsID(f) || conjunction.MatchString(strings.ToLower(f)) })
		names += len(words)
		isProse = isProse || len(words) > maxWordsInTerm

		for _, w := range words {
			if capitalized.MatchString(w) {
				capitals++
				isProse = isProse || len(words) > 1
			}
		}
	}
	return names > 0 && (isProse || capitals > maxCapitalized)
}

// DescribeIgnoredWords returns a notice if WithIDsAlone or ParseQuery drops a part of the text, and otherwise an empty string.
func (q Query) DescribeIgnoredWords() string {
	switch {
	case slices.ContainsFunc(q.terms, func(t term) bool { return t.isSentence }):
		return "The text reads like a sentence, so only its IDs were searched. To add other terms, list them in lowercase with commas between them."
	case q.HasWordsNextToIDs():
		return "The words next to an ID were not searched. To add them as other terms, put commas between them."
	default:
		return ""
	}
}

// DescribeTerms returns the IDs and the other terms that WithIDsAlone keeps, with commas between them.
func (q Query) DescribeTerms() string {
	texts := q.IDs()
	for _, t := range q.terms {
		if len(t.ids) > 0 {
			continue
		}

		typed := make([]string, len(t.words))
		for i, w := range t.words {
			typed[i] = w.spellings[0]
		}
		if text := strings.Join(typed, " "); !containsID(text) {
			texts = append(texts, text)
		}
	}
	return strings.Join(texts, ",")
}

// WithIDsAlone returns q without the words next to its whole IDs. The cve command and the search page use it, so "CVE-2024-3094 xz" finds
// exactly the containers that have the ID. In the filter of a list, the words narrow the result instead.
func (q Query) WithIDsAlone() Query {
	terms := slices.Clone(q.terms)
	for i, t := range terms {
		if len(t.ids) > 0 {
			terms[i].words = nil
		}
	}
	return Query{terms}
}

// HasWordsNextToIDs reports whether a term has both IDs and other words.
func (q Query) HasWordsNextToIDs() bool {
	return slices.ContainsFunc(q.terms, func(t term) bool { return len(t.ids) > 0 && len(t.words) > 0 })
}

// IDs returns the searched IDs of advisories, normalized and sorted.
func (q Query) IDs() []string {
	var ids []string
	for _, t := range q.terms {
		for _, id := range t.ids {
			if findings.AdvisoryURL(id) != "" {
				ids = AddName(ids, id)
			}
		}
	}
	return ids
}

// NewIDQuery returns a Query for one whole ID, and for the other IDs of its advisory.
func NewIDQuery(id string, aliases ...string) Query {
	t := term{ids: []string{findings.NormalizeID(id)}}
	for _, alias := range aliases {
		t.aliases = append(t.aliases, findings.NormalizeID(alias))
	}
	return Query{[]term{t}}
}

func parseTerm(text string) term {
	var t term
	for field := range strings.FieldsSeq(strings.ToLower(text)) {
		field = trimPunctuation(field)
		if ids := extractIDs(field); len(ids) > 0 {
			t.ids = append(t.ids, ids...)
		} else if field != "" {
			t.words = append(t.words, word{listSpellings(field), parsePackage(field)})
		}
	}

	// In "CVE-A or CVE-B", the word "or" would match every name that contains it, such as log4j-core.
	if len(t.ids) > 0 {
		t.words = slices.DeleteFunc(t.words, func(w word) bool {
			return filler.MatchString(w.spellings[0]) || conjunction.MatchString(w.spellings[0])
		})
	}
	return t
}

// extractIDs returns the normalized IDs in a field that is a URL or starts with an ID. In other fields, an ID can be part of a name.
func extractIDs(field string) []string {
	if !isWholeID(field) && !strings.Contains(field, "://") {
		return nil
	}
	var ids []string
	for _, part := range possibleID.FindAllString(field, -1) {
		if isWholeID(part) {
			ids = append(ids, findings.NormalizeID(part))
		}
	}
	return ids
}

func isWholeID(text string) bool {
	id := findings.NormalizeID(text)
	if strings.HasPrefix(id, "CVE-") {
		return !startOfCVE.MatchString(id)
	}
	return findings.AdvisoryURL(id) != ""
}

// IsEmpty reports whether the Query has no terms.
func (q Query) IsEmpty() bool { return len(q.terms) == 0 }

// HasOnlyIDs reports whether the Query has terms, and all are IDs of vulnerabilities.
func (q Query) HasOnlyIDs() bool {
	return !q.IsEmpty() && !slices.ContainsFunc(q.terms, func(t term) bool { return len(t.ids) == 0 || len(t.words) > 0 })
}

// hasOneID reports whether the Query searches for one ID and nothing else. ParseQuery repeats an ID in several terms.
func (q Query) hasOneID() bool {
	isOther := func(id string) bool { return id != q.terms[0].ids[0] }
	return q.HasOnlyIDs() && !slices.ContainsFunc(q.terms, func(t term) bool { return slices.ContainsFunc(t.ids, isOther) })
}

// WithAliases returns a Query that also finds the other IDs of the searched advisories.
func (q Query) WithAliases(a Aliases) Query {
	terms := slices.Clone(q.terms)
	for i, t := range terms {
		terms[i].aliases = nil
		for _, id := range t.ids {
			for _, alias := range a.Of(id) {
				terms[i].aliases = append(terms[i].aliases, findings.NormalizeID(alias))
			}
		}
	}
	return Query{terms}
}

// In returns q without the words that a container's namespace, workload, name or image matches. The entries of that container have to match
// only the remaining words.
func (q Query) In(id findings.Identity, image candorv1alpha1.Artifact) Query {
	if q.IsEmpty() || q.HasOnlyIDs() {
		return q
	}
	workload := strings.ToLower(id.Kind + "/" + id.Name)
	texts := []string{id.Namespace, workload, strings.ToLower(id.Container), strings.ToLower(formatImage(image))}
	return q.without(func(w word) bool {
		return w.isInAny(texts) || slices.Contains(w.spellings, id.Namespace+"/"+workload) || w.startsDigest(image.Digest)
	})
}

// InText is like In for other texts about the entries, such as their state. The texts can also contain the searched IDs.
func (q Query) InText(texts ...string) Query {
	if q.IsEmpty() {
		return q
	}
	lower := make([]string, len(texts))
	for i, text := range texts {
		lower[i] = strings.ToLower(text)
	}
	left := q.without(func(w word) bool { return w.isInAny(lower) })
	isNamed := func(id string) bool { return word{spellings: []string{strings.ToLower(id)}}.isInAny(lower) }
	for i, t := range left.terms {
		if slices.ContainsFunc(t.ids, isNamed) || slices.ContainsFunc(t.aliases, isNamed) {
			left.terms[i].ids, left.terms[i].aliases = nil, nil
		}
	}
	return left
}

func (q Query) without(isMatched func(word) bool) Query {
	terms := slices.Clone(q.terms)
	for i, t := range terms {
		if slices.ContainsFunc(t.words, isMatched) {
			terms[i].words = slices.DeleteFunc(slices.Clone(t.words), isMatched)
		}
	}
	return Query{terms}
}

// IsMatched reports whether In and InText have left nothing to match.
func (q Query) IsMatched() bool {
	return q.IsEmpty() || slices.ContainsFunc(q.terms, func(t term) bool { return len(t.ids)+len(t.words) == 0 })
}

// Matches reports whether an entry's ID, package and version match what is left of a term.
func (q Query) Matches(e *findings.Entry) bool {
	for i := range q.terms {
		if q.terms[i].matches(e) {
			return true
		}
	}
	return q.IsEmpty()
}

// MatchesDetail is like Matches for any of a Detail's packages.
func (q Query) MatchesDetail(d *Detail) bool {
	for i := range d.Entries {
		if q.Matches(&d.Entries[i]) {
			return true
		}
	}
	return len(d.Entries) == 0 && q.Matches(&findings.Entry{ID: d.ID})
}

// MatchesOccurrence reports whether q also matches the result of another search.
func (q Query) MatchesOccurrence(o Occurrence) bool {
	kind, name, _ := strings.Cut(o.Workload, "/")
	id := findings.Identity{Namespace: o.Namespace, Kind: kind, Name: name, Container: o.Container}
	return q.In(id, candorv1alpha1.Artifact{}).InText(o.Image).Matches(&findings.Entry{ID: o.ID, Package: o.Package, Installed: o.Installed})
}

// matchesID reports whether a term names a whole ID, and has nothing else left to match.
func (q Query) matchesID(id string) bool {
	return slices.ContainsFunc(q.terms, func(t term) bool { return len(t.words) == 0 && t.hasID(id) })
}

// Keep returns a value for Search.Keep that drops only entries which q cannot match. It is nil if that depends on their container.
func (q Query) Keep() func([]findings.Entry) []findings.Entry {
	if !q.HasOnlyIDs() {
		return nil
	}
	return func(entries []findings.Entry) []findings.Entry {
		kept := q.filter(entries)
		if i := slices.IndexFunc(entries, isVendorAdvisory); i >= 0 && len(kept) == 0 {
			// A vendor's advisory can stand for the searched CVE, so Run needs one to warn that the absence proves nothing.
			kept = append(kept, entries[i])
		}
		return kept
	}
}

// filter returns the matching entries in a new slice, so that the other entries can be freed. Only its whole ID finds a failed check.
func (q Query) filter(entries []findings.Entry) []findings.Entry {
	return q.appendMatches(nil, entries)
}

func (q Query) appendMatches(found, entries []findings.Entry) []findings.Entry {
	for i := range entries {
		e := &entries[i]
		if !q.Matches(e) {
			continue
		}
		if isVulnerability(*e) || q.matchesID(e.ID) {
			found = append(found, *e)
		}
	}
	return found
}

// DescribeNoMatch explains what an empty result does not prove. It returns an empty string if there is nothing to add.
func (q Query) DescribeNoMatch() string {
	if q.HasOnlyIDs() {
		return ""
	}
	text := "The search covers IDs, packages, versions, images, workloads and namespaces, but not titles or descriptions. " +
		"Reports list only packages that have vulnerabilities, so a package can be installed although the search does not find it."
	// The hint is for a term with several conditions. Its IDs count as one condition, because they are alternatives.
	if slices.ContainsFunc(q.terms, func(t term) bool { return min(len(t.ids), 1)+len(t.words) > 1 }) {
		text += " Every word must match. To search for alternatives, separate them with commas."
	}
	return text
}

func (t *term) matches(e *findings.Entry) bool {
	if len(t.ids) > 0 && !t.hasID(e.ID) {
		return false
	}
	for i := range t.words {
		if !t.words[i].matches(e) {
			return false
		}
	}
	return true
}

// hasID reports whether an ID is one of the term's, or an alias of one.
func (t *term) hasID(id string) bool {
	if isAmong(id, t.ids) {
		return true
	}
	return len(t.aliases) > 0 && isAmong(id, t.aliases)
}

// isAmong also accepts the form POLICY/RULE, which IDs can have in a report that several tools share.
func isAmong(id string, normalized []string) bool {
	if isNormalized := strings.HasPrefix(id, "CVE-") && !strings.Contains(id, "/"); isNormalized { // nearly all IDs of a large cluster
		return slices.ContainsFunc(normalized, func(searched string) bool { return strings.EqualFold(searched, id) })
	}
	has := func(id string) bool { return slices.Contains(normalized, findings.NormalizeID(id)) }
	if policy, rule, hasRule := strings.Cut(id, "/"); hasRule {
		return has(id) || has(policy) || has(rule)
	}
	return has(id)
}

func (w *word) matches(e *findings.Entry) bool {
	typed := w.spellings[0]
	switch {
	case containsFold(e.Package, typed), containsVersion(e.Installed, typed):
		return true
	case len(typed) >= minIDLength && containsFold(e.ID, typed):
		return true
	default:
		return isPackage(w.asPackage, *e)
	}
}

// isInAny requires texts in lowercase.
func (w word) isInAny(texts []string) bool {
	for _, spelling := range w.spellings {
		if slices.ContainsFunc(texts, func(text string) bool { return strings.Contains(text, spelling) }) {
			return true
		}
	}
	return false
}

func (w word) startsDigest(digest string) bool {
	typed := w.spellings[0]
	start := typed[strings.LastIndex(typed, "@")+1:]
	_, hash, _ := strings.Cut(digest, ":")
	return len(start) >= minDigestLength && (strings.HasPrefix(digest, start) || strings.HasPrefix(hash, start))
}

// containsFold is like strings.Contains in any letter case. It does not allocate, because a search compares every entry in a cluster.
func containsFold(text, part string) bool {
	for end := len(part); end <= len(text); end++ {
		start := end - len(part)
		// The bit 0x20 is the only difference between an ASCII letter's two cases, so most positions need no full comparison.
		canMatch := text[start]|0x20 == part[0]|0x20 || part[0] >= utf8.RuneSelf
		if canMatch && strings.EqualFold(text[start:end], part) {
			return true
		}
	}
	return false
}

// isVulnerability distinguishes a vulnerability from a failed check by its installed version or its CVE ID. Some reports have both.
func isVulnerability(e findings.Entry) bool {
	return e.Installed != "" || strings.HasPrefix(findings.NormalizeID(e.ID), "CVE-")
}
