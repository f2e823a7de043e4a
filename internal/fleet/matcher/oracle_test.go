// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package matcher

import (
	"errors"
	"math/rand/v2"
	"regexp"
	"strconv"
	"strings"
	"testing"
	"unicode/utf8"

	. "github.com/onsi/gomega"
	"github.com/prometheus/alertmanager/matcher/parse"
)

var (
	names      = []string{"env", "team", "app.kubernetes.io/name", "a-b", "région", "a b", `q"q`, "a=b", "x,y", "!", "host:port"}
	values     = []string{"", "prod", "preprod", "production", "dev", "a b", "a.b", "axb", `a\b`, "é", "prod\n", "\nprod", "PROD", "a=b", "{}", ".*", "aa", "10.0.0.1"}
	patterns   = []string{"", ".*", ".+", "prod", "pre.*", "prod|dev", "(prod|dev).*", "[a-z]+", `a\.b`, "a.b", "(?i)prod", "^prod$", "a{2}", "(?s).*", "prod$|x", "[^p].*", `\d+(\.\d+){3}`, "(", "[a-", "a**", "é?"}
	operators  = []string{"=", "!=", "=~", "!~"}
	separators = []string{"", "", "", " ", "\t", "\u00a0"}
)

func pick(random *rand.Rand, from []string) string { return from[random.IntN(len(from))] }

// randomLiteral returns text as a matcher literal. If quotes are optional, it omits them half of the time.
func randomLiteral(random *rand.Rand, text string) string {
	if text != "" && !strings.ContainsFunc(text, isReserved) && random.IntN(2) == 0 {
		return text
	}
	return strconv.Quote(text)
}

func randomMatcher(random *rand.Rand) string {
	operator := pick(random, operators)
	value := pick(random, values)
	if strings.Contains(operator, "~") {
		value = pick(random, patterns)
	}
	text := pick(random, separators) + randomLiteral(random, pick(random, names)) + pick(random, separators) + operator +
		pick(random, separators) + randomLiteral(random, value) + pick(random, separators)
	if random.IntN(10) > 0 {
		return text
	}
	// Replace or remove a character in 10% of the matchers.
	runes := []rune(text)
	at := random.IntN(len(runes))
	return string(runes[:at]) + pick(random, []string{"", "=", "!", "~", `"`, `\`, " ", "'", "x"}) + string(runes[at+1:])
}

// parseBoth passes text to both Parse and Alertmanager's parser, and fails the test if the results differ. The `ok` result is false if the
// text is invalid or the parsers are allowed to disagree on it.
func parseBoth(g *WithT, text string) (ours Matcher, matches func(string) bool, ok bool) {
	ours, err := Parse(text)
	theirs, theirErr := parse.Matcher(text)
	if mayDiffer(text) {
		return ours, nil, false
	}
	if errors.Is(err, errTooLarge) {
		return ours, nil, false
	}
	if theirErr != nil || theirs.Name == "" || dependsOnAnchors(theirs.Value, theirs.Type.String()) {
		g.Expect(err).To(HaveOccurred(), "%q", text)
		return ours, nil, false
	}
	g.Expect(err).NotTo(HaveOccurred(), "%q", text)
	name := theirs.Name
	if name == collectorIDLowerCase {
		name = CollectorID
	}
	g.Expect([]string{ours.Name(), string(ours.op), ours.value}).To(Equal([]string{name, theirs.Type.String(), theirs.Value}), "%q", text)
	return ours, theirs.Matches, true
}

// mayDiffer reports whether Alertmanager might accept text even though Parse rejects it. Alertmanager has different limits and escape
// sequences. It also accepts braces and a trailing comma.
func mayDiffer(text string) bool {
	trimmed := strings.TrimSpace(text)
	return !utf8.ValidString(text) || utf8.RuneCountInString(trimmed) > MaxLength ||
		strings.HasPrefix(trimmed, "{") || strings.HasSuffix(trimmed, ",") || unsupportedEscape.MatchString(text)
}

// dependsOnAnchors reports whether value is a regular expression that is invalid unless it is enclosed in a group. For example, a)|(b
// compiles only after Alertmanager has wrapped it in an anchored group.
func dependsOnAnchors(value, operator string) bool {
	if !strings.Contains(operator, "~") {
		return false
	}
	_, err := regexp.Compile(value)
	return err != nil
}

func TestMatchersBehaveAsInAlertmanager(t *testing.T) {
	g, random := NewWithT(t), rand.New(rand.NewPCG(19, 0))
	parsed, compared, matched := 0, 0, 0
	for range 8000 {
		text := randomMatcher(random)
		ours, theirs, ok := parseBoth(g, text)
		if !ok {
			continue
		}
		parsed++
		for range 2 {
			value := pick(random, values)
			g.Expect(ours.Matches(value)).To(Equal(theirs(value)), "%q against %q", text, value)
			compared++
			if ours.Matches(value) {
				matched++
			}
		}
	}
	t.Logf("%d matchers, %d pairs, of which %d match", parsed, compared, matched)
	g.Expect(compared).To(BeNumerically(">=", 10000))
	g.Expect(matched).To(And(BeNumerically(">", compared/10), BeNumerically("<", compared*9/10)))
}

func TestOnlyEqualMatchersShareACanonicalForm(t *testing.T) {
	g, random := NewWithT(t), rand.New(rand.NewPCG(43, 0))
	type parts struct{ name, operator, value string }
	seen := map[string]parts{}
	texts := map[parts]string{}
	for range 8000 {
		m, err := Parse(randomMatcher(random))
		if err != nil {
			continue
		}
		p := parts{m.Name(), string(m.op), m.value}
		if other, known := seen[m.Canonical()]; known {
			g.Expect(other).To(Equal(p))
		}
		if other, known := texts[p]; known {
			g.Expect(other).To(Equal(m.Canonical()))
		}
		seen[m.Canonical()], texts[p] = p, m.Canonical()
	}
	g.Expect(len(seen)).To(BeNumerically(">", 300))
}

func FuzzParse(f *testing.F) {
	random := rand.New(rand.NewPCG(1, 0))
	for range 100 {
		f.Add(randomMatcher(random), pick(random, values))
	}
	for _, text := range []string{"", "=", `"`, `{a="b"}`, "a=b,", "a==b", `collector.id=x`, "a=\xff", `a="\x00"`, `a=~"a)|(b"`, `"\n"=x`, "\u00a0a=b", "a\u0085=b"} {
		f.Add(text, "x")
	}
	f.Fuzz(func(t *testing.T, text, value string) {
		g := NewWithT(t)
		m, theirs, ok := parseBoth(g, text)
		if ok {
			g.Expect(m.Matches(value)).To(Equal(theirs(value)))
		}
		if m.Name() == "" {
			return
		}
		forms := []string{m.Text()}
		if !strings.ContainsFunc(text, isUnprintable) { // Canonical uses Go escape sequences for these characters, which Parse rejects
			forms = append(forms, m.Canonical())
		}
		for _, again := range forms {
			same, err := Parse(again)
			if utf8.RuneCountInString(again) > MaxLength {
				continue
			}
			g.Expect(err).NotTo(HaveOccurred(), "%q", again)
			g.Expect(same.Canonical()).To(Equal(m.Canonical()))
			g.Expect(same.Matches(value)).To(Equal(m.Matches(value)))
		}
	})
}

func isUnprintable(r rune) bool { return !strconv.IsPrint(r) }
