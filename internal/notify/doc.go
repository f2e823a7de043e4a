// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

// Package notify determines which notifications to send to a sink. Package sinkformat encodes them.
//
// A Finding's history stores facts about each ID, and its status stores how much each sink has been told. News is the difference between
// the sink's current view of the facts and its view at that time, so a sink catches up even after a long outage:
//
//	Target.Plan     the messages to send now, and the writes that need no message
//	record          what a Finding stores for one sink
//	viewer          what the sink's own policy makes of an ID's facts
//	Message.Record  updates the sink's status after delivery
//
// Each kind of sink has one planner. Its plan method lists the steps, and its judge method returns a verdict about one Finding, whose reason
// kubectl candor why prints:
//
//	programPlanner  Webhook and CloudEvents: one event for each changed Finding
//	chatPlanner     Slack, Teams and email: one line for each changed ID, at once or in the daily message
//	alertPlanner    Alertmanager: all open Findings, every five minutes
//
// # Design
//
// A queue of events would expire during a long outage, or deliver changes that have long since been reverted.
//
//   - The 7 days of tolerance for unsteady scans are part of a sink's view, so no entry can leave and return unseen.
//   - Trivy Operator rescans each workload when its report expires, so one CVE arrives over a day. No wait could merge those messages
//     without delaying the first, which is why a chat sink compares all of its Findings.
//   - A chat sink needs NewEntries for a new ID, unless Created, Recurred or SuppressionEnded covers its whole Finding. An escalation needs
//     NewEntries or Escalated, and an all-clear needs Resolved or EntriesFixed.
//   - An all-clear is checked against all Findings and reports, not against the sink's view, because a filter makes nothing absent.
//   - A chat sink's status lists its recent announcements, because a deleted namespace takes its Findings with it.
//   - Each Finding stores the sink's position, although that costs a write. One time for the whole sink would skip a change that reaches the
//     cache late, and would be lost with the policy.
//   - Events about Findings wait for the end of a storm, because an update of the scanner's database takes longer than the notification
//     window.
//   - A Finding without a stored state is treated as reported by the initial summary, so the first scan needs no additional writes. If the
//     Finding has changed since, its state is compared with status.previousState.
//   - The finding controller stores the state that a sink last received together with each change. A sink in backoff therefore reads no
//     Findings.
//   - A Finding that inherits a history is compared with what the sink knows of the earlier Findings, so a deadline that passes between two
//     Findings is announced once.
//   - After a change of owner, a sink that selects only the new owner and has no stored state receives Created. The finding controller
//     removes the states of sinks that no longer select the owner.
//   - status.sinks[].suppressedEventsStartTime keeps an upgrade from announcing existing Suppressions.
//   - An event's idempotency key is a hash of the Finding's UID, its state and the sink, so a resent notification has the same key.
//   - The alerts for open Findings have no label for their content, because each change would leave a firing alert behind.
package notify
