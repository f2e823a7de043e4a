// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package llm

import (
	"encoding/json"
	"fmt"
	"iter"
	"math"
	"slices"
	"strconv"
	"strings"
	"unicode"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/findings"
)

// Limits on hypotheses. The CRD enforces the character limits but not the byte limits.
const (
	maxHypotheses     = 3
	maxCauseRunes     = 300
	maxCauseBytes     = 600
	maxRationaleRunes = 1000
	maxRationaleBytes = 1500
	// maxHypothesesBytes is the maximum JSON-encoded size of all hypotheses combined.
	maxHypothesesBytes = 3 << 10
)

// searchEffort bounds the work done by findObjects. The search stops once the number of bytes scanned reaches searchEffort times the length
// of the response.
const searchEffort = 8

// actions lists the actions that a model can recommend.
var actions = []candorv1alpha1.Action{candorv1alpha1.ActionNone, candorv1alpha1.ActionNotify, candorv1alpha1.ActionProposePullRequest}

// Decode searches the given text for the first JSON object that contains hypotheses. It returns up to three hypotheses, in the model's
// order. Decode removes links from the hypotheses and truncates them to the API's limits. All returned errors are of type *Error and have
// the reason InvalidOutput.
func Decode(text string) ([]candorv1alpha1.Hypothesis, error) {
	problem := `contains no JSON object with a list named "hypotheses"`
	for object := range findObjects(skipReasoning(text)) {
		hypotheses, ok := parseHypotheses(object)
		if len(hypotheses) > 0 {
			return shortenHypotheses(selectHypotheses(hypotheses)), nil
		}
		if ok {
			problem = "contains no hypothesis with a cause"
		}
	}
	return nil, &Error{Reason: InvalidOutput, Billed: true, Err: fmt.Errorf("the response (%d bytes) %s", len(text), problem)}
}

// skipReasoning removes the reasoning that some servers leave in the text, because reasoning can contain drafts of the response. The
// opening tag is missing if it was part of the chat template.
func skipReasoning(text string) string {
	if json.Valid([]byte(text)) { // any tag is inside a string
		return text
	}
	_, response, isClosed := strings.Cut(text, "</think>")
	if isClosed || strings.HasPrefix(strings.TrimSpace(text), "<think>") {
		return response
	}
	return text
}

// findObjects yields all candidate JSON objects from left to right, including nested objects.
func findObjects(text string) iter.Seq[string] {
	return func(yield func(string) bool) {
		for at, left := 0, searchEffort*len(text); left > 0; at++ {
			next := strings.IndexByte(text[at:], '{')
			if next < 0 {
				return
			}
			at += next
			if !strings.HasPrefix(strings.TrimLeft(text[at+1:], " \t\r\n"), `"`) {
				continue
			}
			length, isClosed := matchBraces(text[at:])
			left -= length
			if isClosed && !yield(text[at:at+length]) {
				return
			}
		}
	}
}

// matchBraces returns the offset just past the closing brace that matches the opening brace at the start of text. If there is no match, it
// returns len(text) and false.
func matchBraces(text string) (length int, isClosed bool) {
	depth, isQuoted := 0, false
	for i := 0; i < len(text); i++ {
		switch c := text[i]; {
		case isQuoted && c == '\\':
			i++
		case c == '"':
			isQuoted = !isQuoted
		case isQuoted:
		case c == '{':
			depth++
		case c == '}':
			if depth--; depth == 0 {
				return i + 1, true
			}
		}
	}
	return len(text), false
}

// parseHypotheses returns the hypotheses in a JSON object and reports whether the object has a "hypotheses" list. It skips any hypothesis
// whose cause contains no letters.
func parseHypotheses(object string) ([]candorv1alpha1.Hypothesis, bool) {
	var response struct {
		Hypotheses []json.RawMessage `json:"hypotheses"`
	}
	if err := json.Unmarshal([]byte(object), &response); err != nil || response.Hypotheses == nil {
		return nil, false
	}
	var hypotheses []candorv1alpha1.Hypothesis
	for _, item := range response.Hypotheses {
		var fields struct {
			Cause             json.RawMessage `json:"cause"`
			Confidence        json.RawMessage `json:"confidence"`
			Rationale         json.RawMessage `json:"rationale"`
			RecommendedAction json.RawMessage `json:"recommendedAction"`
		}
		if err := json.Unmarshal(item, &fields); err != nil {
			continue
		}
		// Small models sometimes copy the punctuation from the prompt's example into the cause field.
		if cause := toPlainText(parseString(fields.Cause), maxCauseRunes, maxCauseBytes); strings.ContainsFunc(cause, unicode.IsLetter) {
			hypotheses = append(hypotheses, candorv1alpha1.Hypothesis{
				Cause: cause, Confidence: parsePercentage(fields.Confidence),
				Rationale:         toPlainText(parseString(fields.Rationale), maxRationaleRunes, maxRationaleBytes),
				RecommendedAction: parseAction(parseString(fields.RecommendedAction)),
			})
		}
	}
	return hypotheses, true
}

// selectHypotheses returns the first three hypotheses that have distinct causes. The prompt asks for the most urgent entry first, which
// need not have the highest confidence.
func selectHypotheses(hypotheses []candorv1alpha1.Hypothesis) []candorv1alpha1.Hypothesis {
	seen := map[string]bool{}
	hypotheses = slices.DeleteFunc(hypotheses, func(h candorv1alpha1.Hypothesis) bool {
		cause := strings.ToLower(h.Cause)
		isDuplicate := seen[cause]
		seen[cause] = true
		return isDuplicate
	})
	return slices.Clone(hypotheses[:min(len(hypotheses), maxHypotheses)])
}

// shortenHypotheses truncates hypotheses to fit in maxHypothesesBytes. Space left over by later hypotheses goes to earlier ones.
func shortenHypotheses(hypotheses []candorv1alpha1.Hypothesis) []candorv1alpha1.Hypothesis {
	left := maxHypothesesBytes
	for i := range slices.Backward(hypotheses) {
		h, share := &hypotheses[i], left/(i+1)
		h.Cause = findings.TruncateJSON(h.Cause, share/2)
		h.Rationale = findings.TruncateJSON(h.Rationale, share-len(encode(*h))+len(encode(h.Rationale))-len(","))
		left -= len(encode(*h)) + len(",")
	}
	return hypotheses
}

// parseString returns the value of a JSON string, or an empty string for other types.
func parseString(raw json.RawMessage) string {
	var text string
	if json.Unmarshal(raw, &text) != nil {
		return ""
	}
	return text
}

// parsePercentage converts a number or string, such as 85 or "85%", to a confidence from 0 to 100. If a number has a decimal point and is
// at most 1, it is treated as a fraction: 1.0 means 100%, but 1 means 1%. Non-numeric values yield 0.
func parsePercentage(raw json.RawMessage) int32 {
	number, isPercentage := strings.CutSuffix(strings.Trim(string(raw), `" `), "%")
	number = strings.TrimSpace(number)
	value, _ := strconv.ParseFloat(number, 64)
	if !isPercentage && value <= 1 && strings.ContainsAny(number, ".eE") {
		value *= 100
	}
	if math.IsNaN(value) {
		return 0
	}
	return int32(math.Round(min(max(value, 0), 100)))
}

// parseAction returns the action that matches text, ignoring case. It returns ActionNone if there is no match.
func parseAction(text string) candorv1alpha1.Action {
	for _, action := range actions {
		if strings.EqualFold(strings.TrimSpace(text), string(action)) {
			return action
		}
	}
	return candorv1alpha1.ActionNone
}
