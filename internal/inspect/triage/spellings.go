// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package triage

import (
	"cmp"
	"regexp"
	"slices"
	"strings"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/findings"
	"github.com/candor-dev/candor/internal/findings/suppression"
	"github.com/candor-dev/candor/internal/formats/imagename"
)

var (
	// dashes matches the characters that word processors and web pages put in place of a hyphen.
	dashes = regexp.MustCompile(`[\p{Pd}\x{2212}\x{AD}]`)
	// looseCVE matches a CVE ID with any separators. Commas count, because they also separate the arguments of a command.
	looseCVE = regexp.MustCompile(`(?i)\bCVE[^\pL\pN]*(\d{4})[^\pL\pN]+(\d{4,})`)
	// startOfCVE matches what is too short to be a whole CVE ID, such as CVE-2026.
	startOfCVE = regexp.MustCompile(`^CVE-(\d{4}(-\d{0,3})?)?$`)
	// spacedCVE is like looseCVE, but also matches a number with letters.
	spacedCVE = regexp.MustCompile(`(?i)\bCVE[^\pL\pN]*(\d{4})[^\pL\pN]+(\d\w{3,})`)
	// meantAsCVE matches an uppercase word that was probably meant as a CVE ID, and wellFormedCVE matches such an ID or its year.
	meantAsCVE    = regexp.MustCompile(`^(CVE|CEV|VCE)[-_:]?\d`)
	wellFormedCVE = regexp.MustCompile(`^CVE-(\d{4}(-(\d{4,})?)?)?$`)
	// versionRange matches the notations of advisories and package managers, which would match nothing and so read as an all-clear.
	versionRange = regexp.MustCompile(`[<>=^*≤≥]|(^|@)~|\d\.[xX]\W*$`)
	// packageURLParts matches the parts of a package URL that can have those characters without being a range.
	packageURLParts = regexp.MustCompile(`^pkg:[^@]*|\?.*`)
	// possibleID matches the lowercase parts of a URL or a list that can be IDs. Some IDs have a colon, but no CVE ID does.
	possibleID = regexp.MustCompile(`cve-[\pL\pN-]+|[\pL\pN:-]+`)
	// embeddedID matches a CVE ID or a GHSA ID in any text, and continuesID matches the text after it if the ID does not end there.
	embeddedID  = regexp.MustCompile(`(?i)cve-\d{4}-\d{4,}|ghsa(-[a-z\d]{4}){3}`)
	continuesID = regexp.MustCompile(`(?i)^(-?\d|[a-z])`)
	// conjunction matches the lowercase words and the punctuation that connect the items of a list, and filler those of a sentence.
	conjunction = regexp.MustCompile(`^(and|and/or|or|vs|[^\pL\pN]+)$`)
	filler      = regexp.MustCompile(`^(a|an|are|as|by|for|from|has|in|is|it|of|on|the|to|via|was|with)$`)
	// proseWord matches a word that an advisory has, but a list of terms does not: jargon, a lone dash, or a word with punctuation.
	proseWord = regexp.MustCompile(`(?i)^(affect(s|ed|ing)?|allows?|vulnerab\w+|flaw|bug|exploited|rce|dos|xss|-+|\(.*|.*[.:!?])$`)
	// capitalized matches a word of a title, but not a name such as Deployment/web or KSV001.
	capitalized = regexp.MustCompile(`^\p{Lu}\pL*\d?$`)
	// packageFile matches the name and the version in a file name such as lib/log4j-core-2.14.1.jar.
	packageFile = regexp.MustCompile(`^(?:[^:@]*/)?([^/:@]+)-(\d+(?:\.\d+)+|\d{4,})[^/:@]*$`)

	nameSeparators = strings.NewReplacer("_", "-", ".", "-")
)

// shortKinds holds kubectl's short names for workloads.
var shortKinds = map[string]string{
	"deploy": "Deployment", "sts": "StatefulSet", "ds": "DaemonSet", "cj": "CronJob", "po": "Pod", "rs": "ReplicaSet", "rc": "ReplicationController",
}

// ParseKind returns the common kind that kubectl accepts a word for, such as "deploy" or "deployments.apps", or an empty string.
func ParseKind(word string) string {
	word, _, _ = strings.Cut(strings.ToLower(word), ".")
	return cmp.Or(shortKinds[word], findings.CommonKind(word), findings.KindOfResource(word))
}

// FindMistypedCVE returns a malformed CVE ID in the text of a search, or an empty string. Such an ID matches nothing, which would read as
// an all-clear. It is accepted if it is part of an ID that the search has found, because a user can type only the start of an ID. A name
// such as cve-bin-tool is accepted if the search has found anything. A year alone, as in CVE-2024, and other separators are always
// accepted. So is a whole ID with text after it, as in CVE-2024-3094-related. Call it after the search.
func FindMistypedCVE(text string, foundIDs []string) string {
	text = dashes.ReplaceAllString(spacedCVE.ReplaceAllString(text, "CVE-$1-$2"), "-")
	for field := range strings.FieldsSeq(strings.ReplaceAll(strings.ToLower(text), ",", " ")) {
		field = trimPunctuation(field)
		ids := extractIDs(field)
		if len(ids) == 0 {
			ids = []string{strings.ToUpper(field)}
		}

		for _, id := range ids {
			isUnmatchedName := strings.HasPrefix(id, "CVE-") && len(foundIDs) == 0
			isMeantAsCVE := meantAsCVE.MatchString(id) || isUnmatchedName
			if !isMeantAsCVE || wellFormedCVE.MatchString(id) || len(findEmbeddedIDs(id)) > 0 {
				continue
			}
			if !slices.ContainsFunc(foundIDs, func(found string) bool { return containsFold(found, id) }) {
				return id
			}
		}
	}
	return ""
}

// CheckVersions returns an error if the text of a search has a range or a pattern of versions, which no search understands. If the search
// has found an ID that the text names, the rest may be pasted from its advisory, and is accepted.
func CheckVersions(text string, foundIDs []string) error {
	if slices.ContainsFunc(ParseQuery(text).terms, func(t term) bool { return len(t.ids) > 0 && slices.ContainsFunc(foundIDs, t.hasID) }) {
		return nil
	}
	for field := range strings.FieldsSeq(strings.ReplaceAll(text, ",", " ")) {
		// The markup around an ID has the same characters as a range.
		if versionRange.MatchString(packageURLParts.ReplaceAllString(field, "")) && len(ParseQuery(field).IDs()) == 0 {
			return newRangeError(field)
		}
	}
	return nil
}

// findEmbeddedIDs returns the normalized CVE IDs and GHSA IDs in a text, even if no space separates them from their neighbors.
func findEmbeddedIDs(text string) []string {
	var ids []string
	for _, bounds := range embeddedID.FindAllStringIndex(text, -1) {
		if !continuesID.MatchString(text[bounds[1]:]) {
			ids = append(ids, findings.NormalizeID(text[bounds[0]:bounds[1]]))
		}
	}
	return ids
}

// listSpellings returns term, which must be lowercase, and the forms in which reports name the same image or workload.
func listSpellings(term string) []string {
	registry, _ := imagename.CutRegistry(term)
	if name := imagename.Shorten(term); imagename.IsDockerHub(registry) && name != "" {
		return []string{term, "docker.io/" + name, "docker.io/library/" + name}
	}
	if pinned := pinnedPackage.FindStringSubmatch(term); pinned != nil && pinned[2] == "@" { // the name can be an image's, as in nginx@1.27
		return []string{term, pinned[1] + ":" + pinned[3]}
	}
	parts := strings.Split(term, "/")
	// The term can be KIND/NAME or NAMESPACE/KIND/NAME, with a short kind as in deploy/web.
	if i := len(parts) - 2; i >= 0 && ParseKind(parts[i]) != "" {
		parts[i] = strings.ToLower(ParseKind(parts[i]))
		return []string{term, strings.Join(parts, "/")}
	}
	return []string{term}
}

// restoreAtSigns reverts the replacement with which chat messages prevent a mention.
func restoreAtSigns(text string) string { return strings.ReplaceAll(text, "＠", "@") }

// trimPunctuation removes the quotes, brackets and punctuation that are copied together with a word from a sentence.
func trimPunctuation(field string) string {
	const enclosing = "()[]{}<>\"'`“”‘’«»"
	return strings.TrimRight(strings.TrimLeft(field, enclosing), enclosing+".:;!?")
}

// parsePackage accepts the name of a package's file in addition to the forms that a Suppression accepts.
func parsePackage(field string) candorv1alpha1.VEXPackage {
	if parts := packageFile.FindStringSubmatch(field); parts != nil {
		return candorv1alpha1.VEXPackage{Name: parts[1], Version: parts[2]}
	}
	return suppression.ParsePackage(field)
}

// isPackage reports whether p, in lowercase, names an entry's package. A search must miss nothing, so it accepts more than a Suppression
// does: the start of a version, any type for an entry without one, and a part of a name before a version.
func isPackage(p candorv1alpha1.VEXPackage, e findings.Entry) bool {
	if known := e.Ecosystem.String(); p.Type != "" && known != "" && p.Type != known {
		return false
	}
	isAnyName := p.Type != "" && p.Name == suppression.AnyName
	matchesName := isAnyName || isSameName(p.Name, e.Package) || isPartOfName(p, e.Package)
	return matchesName && startsWithVersion(e.Installed, p.Version)
}

// isPartOfName lets log4j@2.14.1 find log4j-core, as log4j does. SelectUnknown accepts that name, so a miss would be an all-clear. In a
// package URL, the part must consist of whole words.
func isPartOfName(p candorv1alpha1.VEXPackage, name string) bool {
	if p.Version == "" || p.Name == "" || !containsFold(name, p.Name) {
		return false
	}
	return p.Type == "" || containsWord(strings.ToLower(name), p.Name)
}

// isSameName ignores the separators in a name, and a Maven group that only one of the names has.
func isSameName(a, b string) bool {
	if !strings.Contains(a, ":") || !strings.Contains(b, ":") {
		a, b = a[strings.IndexByte(a, ':')+1:], b[strings.IndexByte(b, ':')+1:]
	}
	return len(a) == len(b) && strings.EqualFold(nameSeparators.Replace(a), nameSeparators.Replace(b))
}

// startsWithVersion reports whether start is empty or has the first parts of a version: 1.2 starts 1.2.3-1, but not 1.20.
func startsWithVersion(version, start string) bool {
	if start == "" {
		return true
	}
	version, start = trimVersionPrefix(actualVersion(strings.ToLower(version), start)), trimVersionPrefix(start)
	if rest, isStart := strings.CutPrefix(version, start); isStart {
		return strings.TrimLeft(rest, digits) == rest
	}

	// Advisories write 6.0.0 for 6.0.
	number := version[:len(version)-len(strings.TrimLeft(version, digits+"."))]
	zeros, isLonger := strings.CutPrefix(start, number)
	return number != "" && isLonger && strings.ReplaceAll(zeros, ".0", "") == ""
}

const digits = "0123456789"

// trimVersionPrefix removes an epoch, or the prefix in v1.2.3 and go1.22.1.
func trimVersionPrefix(version string) string {
	if rest, hasEpoch := strings.CutPrefix(strings.TrimLeft(version, digits), ":"); hasEpoch {
		return rest
	}
	return strings.TrimPrefix(strings.TrimPrefix(version, "v"), "go")
}

// containsVersion reports whether typed is a part of a version.
func containsVersion(version, typed string) bool {
	return containsFold(version, typed) && containsFold(actualVersion(version, typed), typed) // the first test is cheaper
}

// actualVersion returns 5.4.5-1 for 5.6.1+really5.4.5-1, which is how Debian reverts a package, unless typed has that form too.
func actualVersion(version, typed string) string {
	const marker = "really"
	if _, actual, isReverted := strings.Cut(version, marker); isReverted && !strings.Contains(typed, marker) {
		return strings.TrimLeft(actual, ".+-~")
	}
	return version
}
