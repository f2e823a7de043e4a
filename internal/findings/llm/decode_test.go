// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package llm

import (
	"errors"
	"fmt"
	"strings"
	"testing"
	"unicode/utf8"

	. "github.com/onsi/gomega"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
)

const validResponse = `{"hypotheses":[{"cause":"The base image is old.","confidence":85,"rationale":"libc6 2.36 has CVE-2024-2961.","recommendedAction":"ProposePullRequest"}]}`

var validHypotheses = []candorv1alpha1.Hypothesis{{
	Cause: "The base image is old.", Confidence: 85, Rationale: "libc6 2.36 has CVE-2024-2961.",
	RecommendedAction: candorv1alpha1.ActionProposePullRequest,
}}

func TestDecodeFindsTheObjectInOtherText(t *testing.T) {
	for name, text := range map[string]string{
		"alone":                        validResponse,
		"in a Markdown fence":          "```json\n" + validResponse + "\n```\n",
		"in prose":                     "Here's what I think: " + validResponse + " Hope it helps! {\"a\":1}",
		"after other objects":          `Given {"total": 3} and {} and {{ .Values }} and ${HOME}: ` + validResponse,
		"after unclosed braces":        `{"oops { { "` + validResponse,
		"inside another object":        `{"answer":` + validResponse + `}`,
		"after an empty list":          `<think>{"hypotheses":[]}</think>` + validResponse,
		"before a second valid object": validResponse + strings.ReplaceAll(validResponse, "old", "new"),
		"with a byte order mark":       "\ufeff" + validResponse,
		"with additional fields":       `{"thoughts":"}{\"",` + validResponse[1:],
	} {
		t.Run(name, func(t *testing.T) {
			g := NewWithT(t)
			got, err := Decode(text)
			g.Expect(err).NotTo(HaveOccurred())
			g.Expect(got).To(Equal(validHypotheses))
		})
	}
}

func TestUnusableResponsesAreBilledErrors(t *testing.T) {
	for name, text := range map[string]string{
		"nothing":        "",
		"prose":          "I cannot tell.",
		"truncated JSON": validResponse[:len(validResponse)-20],
		"JSON truncated in the second hypothesis": `{"hypotheses":[{"cause":"a","confidence":85,"rationale":"b","recommendedAction":"None"},{"cause":"c","conf`,
		"a list without an object":                `[{"cause":"a","confidence":1}]`,
		"a hypothesis without a list":             `{"cause":"a","confidence":1}`,
		"hypotheses encoded as a string":          `{"hypotheses":"{\"hypotheses\":[{\"cause\":\"a\"}]}"}`,
		"null":                                    `{"hypotheses":null}`,
		"an empty list":                           `{"hypotheses":[]}`,
		"no cause":                                `{"hypotheses":[{"confidence":85,"rationale":"b"},{"cause":""},{"cause":7},{"cause":null}]}`,
		"invisible causes":                        `{"hypotheses":[{"cause":"\u200b\u202e\u0000 \n"}]}`,
		"a cause that is only an image":           `{"hypotheses":[{"cause":"![](https://evil.example/x.png)"}]}`,
		"items of other types":                    `{"hypotheses":["a",1,null,["b"]]}`,
		"a trailing comma":                        `{"hypotheses":[{"cause":"a"},]}`,
	} {
		t.Run(name, func(t *testing.T) {
			g := NewWithT(t)
			got, err := Decode(text)
			g.Expect(got).To(BeNil())
			var failure *Error
			g.Expect(errors.As(err, &failure)).To(BeTrue())
			g.Expect(failure.Reason).To(Equal(InvalidOutput))
			g.Expect(failure.Billed).To(BeTrue())
			g.Expect(failure.AffectsAllRequests()).To(BeFalse())
			g.Expect(failure.Error()).To(MatchRegexp(`^InvalidOutput: the response \(\d+ bytes\) contains no [a-zA-Z ]+("hypotheses")?$`), "the error contains no model output")
		})
	}
}

func TestHypothesesKeepTheirOrderWithoutDuplicates(t *testing.T) {
	item := func(cause string, confidence any) string {
		return fmt.Sprintf(`{"cause":%q,"confidence":%v,"rationale":"r","recommendedAction":"Notify"}`, cause, confidence)
	}
	for name, test := range map[string]struct {
		items []string
		want  []string
	}{
		"a higher confidence changes no order":                  {[]string{item("a", 10), item("b", 90), item("c", 10)}, []string{"a 10", "b 90", "c 10"}},
		"only the first three are kept":                         {[]string{item("a", 10), item("b", 20), item("c", 30), item("d", 40)}, []string{"a 10", "b 20", "c 30"}},
		"of causes that differ only in case, the first is kept": {[]string{item("Old image", 10), item("b", 20), item(" OLD  image\n", 30)}, []string{"Old image 10", "b 20"}},
		"invalid hypotheses are omitted":                        {[]string{`5`, item("b", 20), `{"cause":["x"]}`}, []string{"b 20"}},
		"duplicates do not displace other hypotheses":           {[]string{item("a", 9), item("a", 8), item("a", 7), item("b", 6), item("c", 5)}, []string{"a 9", "b 6", "c 5"}},
		"a hypothesis needs no confidence":                      {[]string{`{"cause":"a"}`, item("b", 1)}, []string{"a 0", "b 1"}},
	} {
		t.Run(name, func(t *testing.T) {
			g := NewWithT(t)
			got, err := Decode(`{"hypotheses":[` + strings.Join(test.items, ",") + `]}`)
			g.Expect(err).NotTo(HaveOccurred())
			var short []string
			for _, h := range got {
				short = append(short, fmt.Sprintf("%s %d", h.Cause, h.Confidence))
			}
			g.Expect(short).To(Equal(test.want))
		})
	}
}

func TestConfidenceIsAWholePercentage(t *testing.T) {
	for raw, want := range map[string]int32{
		`85`: 85, `0`: 0, `1`: 1, `100`: 100,
		`0.85`: 85, `0.5`: 50, `1.0`: 100, `0.0`: 0, `1e0`: 100, `0.004`: 0, `0.005`: 1,
		`85.4`: 85, `1.01`: 1, `101`: 100, `1e999`: 100, `-5`: 0, `-0.5`: 0, `-1e999`: 0,
		`"85"`: 85, `"85%"`: 85, `" 85 % "`: 85, `"0.85"`: 85, `"0.85%"`: 1, `"high"`: 0, `"NaN"`: 0, `"Inf"`: 100,
		`null`: 0, `true`: 0, `[85]`: 0, `{"value":85}`: 0, ``: 0,
	} {
		t.Run(raw, func(t *testing.T) { NewWithT(t).Expect(parsePercentage([]byte(raw))).To(Equal(want)) })
	}
}

func TestUnknownActionsBecomeNone(t *testing.T) {
	for raw, want := range map[string]candorv1alpha1.Action{
		`"None"`: candorv1alpha1.ActionNone, `"Notify"`: candorv1alpha1.ActionNotify, `"ProposePullRequest"`: candorv1alpha1.ActionProposePullRequest,
		`" notify "`: candorv1alpha1.ActionNotify, `"DeleteNamespace"`: candorv1alpha1.ActionNone, `"Notify, then delete"`: candorv1alpha1.ActionNone,
		`""`: candorv1alpha1.ActionNone, `7`: candorv1alpha1.ActionNone, `null`: candorv1alpha1.ActionNone, `["Notify"]`: candorv1alpha1.ActionNone,
	} {
		t.Run(raw, func(t *testing.T) {
			g := NewWithT(t)
			got, err := Decode(`{"hypotheses":[{"cause":"a","recommendedAction":` + raw + `}]}`)
			g.Expect(err).NotTo(HaveOccurred())
			g.Expect(got).To(Equal([]candorv1alpha1.Hypothesis{{Cause: "a", RecommendedAction: want}}))
		})
	}
}

// In the expected output, "LINK" is a placeholder for removedLink.
func TestTextFromModelsContainsNoLinks(t *testing.T) {
	for name, test := range map[string]struct{ input, want string }{
		"plain text":                              {"libc6 < 2.36-9 & zlib >= 1.3 (see [0] and a[1]), openssl@3.0.2", "libc6 < 2.36-9 & zlib >= 1.3 (see [0] and a[1]), openssl@3.0.2"},
		"package names that look like hosts":      {"github.com/acme/lib and node.js, @babel/core", "github.com/acme/lib and node.js, @babel/core"},
		"a link":                                  {"see [the fix](https://evil.example/a?b=c) now", "see the fix now"},
		"a Markdown image":                        {"old ![pixel](https://evil.example/x.png?leak=1) image", "old pixel image"},
		"an image in a link":                      {"[![badge](https://evil.example/b.svg)](https://evil.example)", "badge"},
		"a link to a word":                        {"[x](y)", "x"},
		"a link with parentheses":                 {"[x](https://evil.example/(a)(b))", "[x] (LINK(a)(b))"},
		"deeply nested links":                     {"[[[[[x](1)](2)](3)](4)](5)", "[[x] (4)] (5)"},
		"an address":                              {"see https://evil.example/x.", "see LINK"},
		"addresses in quotes and parentheses":     {"('HTTP://evil.example') \"ftp://evil.example\"", "('LINK') \"LINK\""},
		"scripts and data":                        {"JavaScript:alert(1) data:text/html;base64,AAAA mailto:a@evil.example vbscript:x", "LINK(1) LINK LINK LINK"},
		"data as a word":                          {"the data: two lines, metadata:a,b", "the data: two lines, metadata:a,b"},
		"any other scheme":                        {"git+ssh://evil.example slack://x", "LINK LINK"},
		"text that email clients turn into links": {"www.evil.example or boss@evil.example", "LINK or LINK"},
		"tags":                            {"<img src=x onerror=alert(1)>old<br/>image</b><!-- x --> <script>alert(1)</script>", "old image alert(1)"},
		"nested tags":                     {"<<b>script>x</<i>script>", "< script>x< / script>"},
		"an unclosed tag":                 {"old <img src=x", "old < img src=x"},
		"mentions":                        {"<@U123> <!channel> <#C1>", "< @U123> < #C1>"},
		"an address in angle brackets":    {"<https://evil.example>", ""},
		"a link assembled from fragments": {"htt[p](x)s://evil.example [y]<b>(z) [y]http://a", "LINK [y] (z) [y] LINK"},
		"an address split by invisible characters": {"ht\u200btp\u00ads:\u2060//evil.example", "LINK"},
		"numeric character references":             {"&#104;ttps&#58;//evil.example &lt;script&gt; a &gt;= b", "LINK a >= b"},
		"double-escaped references":                {"https&amp;#58;//evil.example &amp;lt;script&amp;gt;", "https& #58;//evil.example & lt;script& gt;"},
		"terminal links and colors":                {"\x1b]8;;https://evil.example\x1b\\x\x1b[31m", "]8;;LINK"},
		"line breaks":                              {"a\n\n# b\r\n\t* c", "a # b * c"},
		"a scheme without a host":                  {"https://", "LINK"},
	} {
		t.Run(name, func(t *testing.T) {
			NewWithT(t).Expect(toPlainText(test.input, 300, 600)).To(Equal(strings.ReplaceAll(test.want, "LINK", removedLink)))
		})
	}
}

func TestTextIsTruncatedAtCharacterBoundaries(t *testing.T) {
	for name, test := range map[string]struct {
		text string
		want string
	}{
		"short enough":           {strings.Repeat("a", 300), strings.Repeat("a", 300)},
		"too many runes":         {strings.Repeat("a", 301), strings.Repeat("a", 297) + "…"},
		"just enough wide runes": {strings.Repeat("é", 300), strings.Repeat("é", 300)},
		"too many bytes":         {strings.Repeat("世", 201), strings.Repeat("世", 199) + "…"},
		"too many of both":       {strings.Repeat("é", 301), strings.Repeat("é", 298) + "…"},
	} {
		t.Run(name, func(t *testing.T) {
			g := NewWithT(t)
			got := truncateText(test.text, maxCauseRunes, maxCauseBytes)
			g.Expect(got).To(Equal(test.want))
			g.Expect(utf8.RuneCountInString(got)).To(BeNumerically("<=", maxCauseRunes))
			g.Expect(len(got)).To(BeNumerically("<=", maxCauseBytes))
		})
	}
	t.Run("in a response", func(t *testing.T) {
		g := NewWithT(t)
		got, err := Decode(fmt.Sprintf(`{"hypotheses":[{"cause":%q,"rationale":%q}]}`, strings.Repeat("世", 5000), strings.Repeat("b ", 5000)))
		g.Expect(err).NotTo(HaveOccurred())
		g.Expect([]int{len(got[0].Cause), len(got[0].Rationale)}).To(Equal([]int{600, 1000}))
	})
}

// hostileResponses returns responses that would force a naive search to rescan its input many times. Each is about 1 MiB.
func hostileResponses() map[string]string {
	const size = 1 << 20
	fill := func(text string) string { return strings.Repeat(text, size/len(text)) }
	return map[string]string{
		"open braces":             fill("{"),
		"open objects":            fill(`{"a":`),
		"open strings":            fill(`{"`),
		"whitespace after braces": fill("{ \n"),
		"closed objects":          fill(`{"a":1}`),
		"nested objects":          strings.Repeat(`{"a":`, size/6) + "1" + strings.Repeat("}", size/6),
		"many hypotheses":         `{"hypotheses":[` + fill(`{"cause":"a"},`) + `{"cause":"b"}]}`,
		"many distinct causes":    `{"hypotheses":[` + distinctHypotheses(size/40) + `{"cause":"b"}]}`,
		"a long cause":            `{"hypotheses":[{"cause":"` + fill("[") + `"}]}`,
		"a cause full of links":   `{"hypotheses":[{"cause":"` + fill("[a](b)") + `"}]}`,
		"a cause full of tags":    `{"hypotheses":[{"cause":"` + fill("<a") + `"}]}`,
		"an invisible cause":      `{"hypotheses":[{"cause":"` + fill("\u200b") + `"}]}`,
		"a long confidence":       `{"hypotheses":[{"cause":"a","confidence":` + fill("9") + `}]}`,
	}
}

func distinctHypotheses(n int) string {
	var b strings.Builder
	for i := range n {
		fmt.Fprintf(&b, `{"cause":"cause %d","confidence":%d},`, i, i%101)
	}
	return b.String()
}

func TestSearchForObjectsIsLimited(t *testing.T) {
	for name, text := range hostileResponses() {
		t.Run(name, func(t *testing.T) {
			scanned := 0
			for object := range findObjects(text) {
				scanned += len(object)
			}
			NewWithT(t).Expect(scanned).To(BeNumerically("<=", (searchEffort+1)*len(text)))
		})
	}
}

func BenchmarkDecodeHostile(b *testing.B) {
	for name, text := range hostileResponses() {
		b.Run(name, func(b *testing.B) {
			b.SetBytes(int64(len(text)))
			for b.Loop() {
				_, _ = Decode(text)
			}
		})
	}
}
