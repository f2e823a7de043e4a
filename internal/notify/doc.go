// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

// Package notify determines which notifications to send to a sink. Package sinkformat encodes them.
//
// A Finding's history stores facts about each entry, and its status stores how much each sink has received. News is the difference between
// the sink's current view of the facts and its view at that time, so a sink catches up even after a long outage.
//
// # Where to start
//
// Start with Target.Plan in target.go. It returns the messages to send now, and the writes that need no message. The notification
// controller sends them, and then stores the results of Message.Record and Message.StatesAfterDelivery.
//
// Each kind of sink has one planner. Its plan method lists the steps, and its judge method returns a verdict about one Finding, whose
// reason kubectl candor why prints:
//
//	programPlanner  program.go       Webhook and CloudEvents: one event for each changed Finding
//	chatPlanner     chat.go          Slack, Teams and email: one line for each changed ID, at once or in the daily message
//	alertPlanner    alertmanager.go  Alertmanager: all open Findings, every five minutes, and short-lived alerts for other changes
//
// Read program.go first, with state.go and events.go. updates.go has the messages about image updates, and alarms.go those about
// failed rollouts. For chat, continue with news.go and judge.go for the messages that are sent at once, daily.go and overview.go for the
// daily ones, and followups.go for the endings of updates.
// new_exploits.go has the exploits that do not wait for a summary, and exploit_alerts.go those for which Alertmanager can page.
//
// # Terms
//
// The glossary in docs/concepts/overview.md defines Finding, entry, sink, owner, run, step and proposal. These terms concern all sinks:
//
//	ID            the name of an entry, such as a CVE or a check; an item is an ID with its dates in one Finding's history
//	chat          Slack, Teams and email, which people read; a program is a Webhook or CloudEvents sink
//	recipient     a sink with its policy and its status, at one time
//	cached        a Finding from the manager's cache, which lacks the IDs; a complete or whole Finding has them, and costs a request
//	summary       a new sink's first message, which stands for all Findings that exist by then; Alertmanager receives none
//	greeting      a short message that a new chat sink receives first if its summary is empty or must wait
//	digest        the daily summary; without changes, a chat sink receives it only as a reminder of a concern or a waiting step
//	state         the part of a Finding's status that causes an event about the whole Finding, such as its severity
//	record        what a Finding stores for one sink: the last state that the sink received, and a time in the history
//	pending       changed, but not yet recorded as received by the sink; a pendingEvent goes from a known state to the current one
//	known         what the sink is taken to have received, from a record or from its summary
//	summarized    the time up to which the summary stands for all changes: one quiet period of 30 seconds before it was sent
//	rank          a severity as a number, which is higher for a more severe one; findings.Unknown is the lowest
//	verdict       a planner's decision about one Finding: an event, or the reason why there is none
//	silent event  an event that is recorded without a message
//	view          an ID's severity, fix and exploit at one time, under the sink's own policy and minimum severity
//	gain          a change between two views that makes an ID more urgent: an exploit, a higher severity or a fixed version
//	held          an ID, severity or fix that a rescan of an unchanged image has lost, and that views keep for 7 days
//	present       open or held
//	inherited     a Finding whose entries all come from earlier ones for the same image repository, as with the next run of a Job
//	hidden        suppressed
//	missing scan  a Finding about a container that has no scan; its ID is the cause, and it is sent like a failed check
//	stage         how near an ID is to its deadline: on time, due soon (in the last fifth of its period) or overdue
//	window        the GroupingDelay, for which the oldest event waits so that others can join its message
//	storm         25 or more changes in quick succession, as after an update of the scanner's database
//	offer         an ImageUpdate's proposal or trade-off
//	alarm         a workload that has failed with an update, or is down with it; a crowd stands for many with the same version
//	receipt       the fields that the delivery of a message sets in the sink's status
//	wait          the time until the controller plans again, unless a resource changes first; maxWait, one day, means that nothing is due
//
// These concern only chat:
//
//	position       the time in a Finding's history up to which the sink has been notified, from the summary or a new owner (start)
//	sent by ID     a vulnerability or a failed check, which is one problem in all workloads; a secret or an event is sent by Finding
//	selected       an ID that meets the sink's policy and minimum severity, and is not suppressed
//	news key       the name of an ID across Findings, which keeps a check apart from a CVE with the same name
//	knowledge      the merged views of one ID that the sink has received, from all of its Findings
//	survey         a search of all of the sink's Findings for that knowledge
//	line           one change to the IDs of one package, with the workloads that have it
//	announcement   a line that the sink's status records, so that it outlasts deleted Findings
//	announcing     the part of a Message that turns its lines into announcements on delivery; if it is zero, the lines are not recorded
//	all-clear      the line that an ID is fixed in all of the sink's workloads
//	daily message  the digest, or for a sink without digests, a message with only the deferred changes and the changed steps
//	deferral       the part of a record that leaves a Finding's changes to the next daily message
//	digested       like summarized, for the last digest; it is zero except in forDigest's planner, which finds the events that a sink omits
//	overview       the counts in a summary or a digest
//	task           the work that removes some IDs, as package nextstep ranks it; a sinkformat.Todo prints a task or a single step
//	follow-up      a step that waits for a person, or its ending: a defect of the pull request, a decline or a withdrawal
//	link           a LinkKey, which names a pull request and the exploit that it removes; it is empty unless that exploit is from the last 7 days
//	release        the images that one Helm release deploys, whose ImageUpdates share the offer of a chart version
//	concern        something that a reminder repeats because it is overdue, exploited or unscanned
//
// # States
//
// A state's status field holds the severity while the Finding is open, and otherwise "Resolved" or "Suppressed". Its recurrences field
// holds status.timesRecurred as text, so "0" differs from an empty, unknown count. Its exploited field is the latest date on which one of
// the IDs entered the catalog of known exploited vulnerabilities (KEV). Dates are text that sorts by time. record.go encodes the fields as
// in "HIGH/0". Some values have a special meaning:
//
//	the zero state         isNew is true: the Finding is not verified yet or, in a record, the sink has confirmed no event about it
//	suppressedState        the whole Finding is suppressed or, in a record, the sink has not confirmed the end of that suppression
//	unconfirmedRecurrence  "Resolved" without a count: the sink has not confirmed the Recurred event
//	a severity alone       a guess that the sink received an unconfirmed event before the Finding ended
//
// A sink can accept a request whose response is lost. The known state is therefore recorded before a delivery, and the current one after
// it. In between, the event is unconfirmed. A position has its own isNew, which is true if the sink has received nothing about the Finding.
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
//   - Each Finding stores the sink's position, although that costs a write. One time for the whole sink would skip a change that reaches
//     the cache late, and would be lost with the policy.
//   - Events about Findings wait for the end of a storm, because an update of the scanner's database takes longer than the notification
//     window. Chat's lines about IDs wait only for that window, unless the storm is one of Findings without a report.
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
