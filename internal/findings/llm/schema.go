// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package llm

// Schema returns the JSON schema of a response. It uses only features that all LLM services accept: all properties are required,
// additional properties are forbidden, and values and lengths have no limits. Decode enforces the limits.
func Schema() map[string]any {
	return objectSchema(map[string]any{
		"hypotheses": map[string]any{
			"type":        "array",
			"description": "One to three hypotheses, most urgent first.",
			"items": objectSchema(map[string]any{
				"cause":             propertySchema("string", "One sentence: what is at risk, and under which condition."),
				"confidence":        propertySchema("integer", "How certain you are, in percent, from 0 to 100."),
				"rationale":         propertySchema("string", "Why, based only on the evidence."),
				"recommendedAction": map[string]any{"type": "string", "enum": actions, "description": "The next step."},
			}, "cause", "confidence", "rationale", "recommendedAction"),
		},
	}, "hypotheses")
}

func objectSchema(properties map[string]any, required ...string) map[string]any {
	return map[string]any{"type": "object", "properties": properties, "required": required, "additionalProperties": false}
}

func propertySchema(kind, description string) map[string]any {
	return map[string]any{"type": kind, "description": description}
}
