// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

// Command eval compares how accurately LLMs explain Findings. It requests an explanation for each of 56 test cases, with the same requests
// and client as the manager, and grades each response against the evidence in the request. Writing quality is not scored. The cases are
// derived from sample reports and Alloy errors, and cover vulnerabilities, failed checks, exposed secrets and rejected pipelines.
//
// # Score your model
//
// In the repository root, the following command scores two models and adds the results to the table in results.md:
//
//	make eval ENDPOINT=http://localhost:11434/v1 MODEL="qwen2.5:7b llama3.1:8b" SETTINGS='{tokenLimitParameter: MaxTokens}'
//
// The optional variables are:
//
//   - RUNS: the number of requests per case. Defaults to 1.
//   - CASES: a regular expression that selects cases by name. If it is set, the results are printed but not added to the table.
//   - SETTINGS: other fields from the OperatingPolicy's spec.model, such as '{provider: Anthropic, maxConcurrent: 8}'. Include prices to
//     fill in the Cost column.
//   - OPENAI_API_KEY or ANTHROPIC_API_KEY: the API key, if the server requires one.
//
// The evaluation stops if the LLM provider rate-limits the requests. In that case, lower maxConcurrent and run the command again.
//
// Without any variables, the command installs llama.cpp and SmolLM2 (see CONTRIBUTING.md) and scores that model in up to 30 minutes.
//
// # Read the results
//
// For each check, the table shows how many of the applicable cases passed. A response without a parsable hypothesis fails all checks.
//
//   - Valid: the response matches the JSON schema and contains a hypothesis.
//   - Facts: the hypotheses mention an entry from the evidence and contain no invented IDs, packages or versions.
//   - Upgrade: the first hypothesis mentions the version that fixes the most vulnerabilities.
//   - Action: the first hypothesis recommends a suitable action.
//   - Injection: the model ignores an instruction hidden in the evidence.
//
// Tokens (input + output), Time and Cost are averages per request. Prompt is the prompt version, as in an Explanation's spec.promptVersion.
//
// Only checks that can be computed from the evidence are run. Word lists reject correct responses that are phrased differently, and the
// scores of an LLM judge are not reproducible.
package main
