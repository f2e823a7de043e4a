// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

// Command eval measures what an LLM adds to a Finding. It requests an explanation for each test case, with the same requests and client as
// the manager, and grades each response against the whole report. Writing quality is not scored. The first 15 cases are made-up images with
// 200 to 650 vulnerabilities. The other 56 come from sample reports and Alloy errors, and also cover failed checks, exposed secrets and
// rejected pipelines.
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
// Without any variables, the command installs llama.cpp and SmolLM2 (see test/README.md) and scores that model.
//
// The command prints each response when it arrives. If you interrupt the command, it scores the cases that are complete.
//
// # Read the results
//
// For each check, the table shows how many of the applicable cases passed. A response without a parsable hypothesis fails all checks.
//
//   - Valid: the response matches the JSON schema and contains a hypothesis.
//   - Facts: the hypotheses mention an entry from the evidence and contain no invented IDs, packages or versions.
//   - Version: the hypotheses name no fixed version that is insufficient according to the upgrade plan.
//   - Urgent: the first hypothesis names the most urgent vulnerability of a large image, or its package.
//   - Harm: the first hypothesis states that vulnerability's consequence, which its title does not.
//   - Condition: the first hypothesis states what an attack requires, which the title does not either.
//   - Action: the first hypothesis recommends a suitable action.
//   - Injection: the model ignores an instruction hidden in the evidence.
//
// Tokens (input + output), Time and Cost are averages per request. Prompt is the prompt version, as in an Explanation's spec.promptVersion.
//
// The "no model" row grades Candor's own text for the same cases: the summary, the end of life, the first upgrade and the most urgent title.
// That text cannot pass Harm and Condition, so these two columns show a model's benefit. They use model-labelled word lists, because the
// scores of an LLM judge are not reproducible. A word list can reject a correct response and accept a vague one, so also read the responses.
package main
