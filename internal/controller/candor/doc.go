// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

// Package candor documents the candor.dev controllers, each of which is in a subpackage. Their specs are in test/integration.
//
// The list gives each controller's name, its package if that differs, what it reconciles, and what it writes:
//
//   - report: an identity. Writes Finding.spec, the state, owner and severity labels, and the annotations about the previous owner.
//   - report-selection (report): all providers at once. Starts and stops the watches on reports.
//   - coverage (coveragecheck): a namespace. Is the source of the coverage provider's reports.
//   - finding: a Finding. Writes Finding.status, creates Explanations, and deletes expired Findings.
//   - finding-limit (finding): a namespace. Deletes repeated runs and the closed Findings that exceed --max-closed-findings, and writes
//     Finding.status.retention.evictedUntilTime.
//   - explanation (explain): a slot for an LLM request. Writes Explanation.status and the OperatingPolicy's LLMPaused condition.
//   - explanation-retention (explain): an Explanation. Writes status.findings, copies the status to an annotation and back after a restore,
//     and deletes unused Explanations.
//   - notification, clusternotification (notification): a sink. Write Finding.status.notifiedStates, ImageUpdate.status.notifiedDigests,
//     and the policy's status.sinks and Notifying condition.
//   - imageupdate-inventory (imageupdate): a namespace. Writes ImageUpdate.spec.
//   - imageupdate: an ImageUpdate. Writes the rest of its status, creates and deletes scan Jobs, and deletes obsolete
//     ImageUpdates, whose merges it then writes to Finding.status.merges.
//   - imageupdate-orphans (imageupdate): Candor's namespace. Deletes the scan Jobs that no ImageUpdate lists.
//   - pullrequest: an ImageUpdate. Writes status.pullRequest, status.coupling, the PullRequest condition and
//     the OperatingPolicy's status.pullRequestAttempts and status.declinedVersions.
//   - openreports (publish): a namespace. Writes the openreports.io Report named candor.
//   - exporter: all Findings at once, with its own watch, because the cache drops their IDs. Exports the leader's candor_vulnerability_*
//     series.
//   - exploit-data (exploitdata): the OperatingPolicy. Writes the ExploitDataAvailable condition.
//   - vexsource: a VEXSource. Writes its status.
//   - signalpolicy, clustersignalpolicy, operatingpolicy, suppression, clustersuppression (status): the resource. Write all other status
//     fields and the candor.dev/creation-time annotation.
package candor
