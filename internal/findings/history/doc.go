// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

// Package history records when each ID in a Finding appeared, changed and was fixed.
//
// The history is in the spec, because only the report controller sees all entries, and backups often omit the status. Entries with the same
// dates share a group, which keeps the history small even with thousands of them.
//
//   - One history serves all policies, so it stores facts, and package notify decides what is news for each sink.
//   - The manager's cache holds only a digest and the relevant dates for each severity. That is enough to detect a change, to compute the
//     due date and to decide whether a message is due. The IDs are read from the API server when they change or a message is built.
//   - The plugin and the pages need the IDs of all Findings, so they hold the open and closed lists in the form that Pack returns. Read
//     these lists with Groups or Items, which accept both forms.
//   - The history also records Suppressions of whole Findings, so that only one place pauses an entry's deadline.
//   - A higher severity does not restart a deadline, because a restart could make an overdue vulnerability less urgent.
//   - An entry is news only if the previous policy, which spec.selection stores, would also select it. Otherwise, a policy that was widened
//     while the manager was down would look like a flood of new vulnerabilities.
//   - Each change is at least one second later than the previous one. A single time therefore identifies the changes that a sink has
//     received, even if the clock is set back.
//
// The admission policy in config/records protects the history. It checks whether the user can write the status, so it names no
// ServiceAccount. A CEL rule in the CRD could refuse the updates of older clients, but OLM v1 rejects an upgrade that adds a rule to an
// existing field.
package history
