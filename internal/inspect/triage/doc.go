// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

// Package triage has the queries behind the kubectl plugin, its pages and its exports. Package load reads the resources, this package
// computes a result from them, and the packages plugin and ui format it. It changes no resource, and has no client for the cluster.
// Only Planner.CompleteFailures causes requests, through the ReportLister that its caller passes.
//
// # Where to start
//
// Find your command in this table. rank.go is the shortest way from Findings to a result. Most queries about the past start in records.go,
// and all queries about reports start in search.go, which keeps its data in inventory.go and parts.go.
//
//	top              RankProblems                          rank.go, findings.go
//	new              ListNews                              news.go
//	why              History.Steps, Timeline, EndingOf     why.go, timeline.go, ending.go
//	fix              Planner.Plan                          planner.go, failures.go, failure_reports.go
//	images           ListImages                            images.go, image_plan.go, details.go
//	updates          ListUpdates, ListCompletedUpdates     update_rows.go, updates_completed.go
//	cve              ParseQuery, Search.Run, Remedies      query.go, aliases.go, search*.go, remedies.go
//	  --installed    ParsePackageQuery, PackageSearch      installed*.go, sbom.go
//	coverage         Search.Basis                          basis.go, stall.go
//	suppressions     RuleSet.ListExceptions                exceptions.go
//	  for a Finding  Planner.ListDecisions                 decisions.go
//	export           ListRecordsAt, Planner.ListAllDetails records.go, details.go, recorded_decisions.go
//	  as OpenVEX     Planner.Assess                        decisions.go
//	ui, preview      ListActions, Summarize, and the above actions.go, summary.go, vulnerabilities.go
//
// # Two sources
//
// A Finding has only the entries that a policy selects. Its history (spec.history) lists all of their IDs with dates, but no packages. Its
// evidence (spec.evidence) has packages, but only for the first entries. A scanner's report has all entries with their packages, but no
// past. Most queries therefore combine both, and use the Finding alone if the report is missing. cve searches the reports, so it also finds
// the entries that no policy selects.
//
// The user may lack the permission for any kind of resource. A query then uses what the Findings record about the missing policy or
// Suppression, and returns a warning. An empty result must never look like proof that nothing is wrong.
//
// # What a Finding's fields mean
//
//	spec.observed        the outcome: StillPresent (open), Stale, OutOfPolicy, Resolved, WorkloadGone or Replaced. The status follows later.
//	spec.observedReason  a sentence that is set if the latest report alone does not explain the outcome, as when an old revision still runs
//	spec.history         groups of IDs that have the same dates. It is nil until a manager that records histories has written the Finding.
//	  open, closed       An open ID has an empty Outcome. A closed ID was fixed if it is Resolved, and vanished without proof if it is Stale.
//	  omitted            the number of open IDs that are missing because the history is at its size limit
//	spec.evidence        the image, the counts, and the first entries (top). It can be nil, and keeps its values when the Finding is closed.
//	status.deadlines     the deadlines that the policies have set over time, so that a query does not need the policies
//
// # Terms
//
// The glossary in docs/concepts/overview.md defines Finding, entry, occurrence, covered, stale, ended, owner, candidate, proposal and step.
// These terms are about Findings:
//
//	ID          the name of an entry, such as a CVE ID. It has one entry for each affected package. history.Key makes spellings comparable.
//	            Where all else is equal, lists of vulnerabilities sort IDs in descending order, which puts the CVEs of recent years first.
//	alias       another ID of the same advisory, which a Finding has recorded when the scanner renamed it
//	provider    the source of a Finding, such as Trivy's vulnerability reports. Findings of coverage.Provider are about missing scans.
//	scanner     in names such as isScanner, a provider of vulnerabilities. Other providers report failed checks, secrets or signals.
//	exploited   listed in the KEV catalog of known exploited vulnerabilities
//	Rank        a severity as a number that can be compared
//	urgency     the usual order of a list: exploited first, then fixable and at least HIGH, then overdue, and then by severity. Some
//	            lists ignore deadlines, or put idle workloads last.
//	selection   spec.selection, which records the filter of a Finding's policies
//	Problem     a row of top: the open Findings that have the same entries
//	Record      the IDs of one Finding that have the same dates, state and deadline
//	Detail      one ID of a Record, with its packages and its image
//	last known  a vulnerability of a stale Finding. It counts as open, because nothing shows that it is gone. new omits it.
//	current     an ID that is still reported or last known, even if it is suppressed
//	Failure     an entry that is not a vulnerability, such as a failed check or an exposed secret
//	Task        the work for one image, from package nextstep: to take an update's step, to rebuild, or to mitigate an exploit without a fix
//	Action      a line in the list of things to do: the Tasks with the same cause, which for rebuilds is their most urgent vulnerability
//	offer       an ImageUpdate's proposal, or else its trade-off
//	rule        a Suppression, a ClusterSuppression or a VEXSource
//	Exception   a rule as a row of a list
//	Decision    the effect of one rule on one entry
//
// These terms are about reports:
//
//	identity    the provider, namespace, workload and container for which there can be one Finding
//	subject     the resource that a report is about. It can be a workload, or one of its Pods or revisions.
//	revision    a resource between a workload and its Pods, such as a ReplicaSet or a Job
//	idle        a workload that has no Pods, but can start some
//	Search      the workloads, Pods and reports that were read from one cluster. Every query that needs reports has one.
//	Part        the few fields of one workload, Pod or report that a Search keeps
//	inventory   all Parts of a Search. It answers the questions for which the manager uses its cache, so both judge reports alike.
//	view        the reports that count for one identity now, as package reader chooses them
//	Cause       the reason why a container is not scanned. It is empty for a covered container.
//	unlisted    a kind of resource that the user could not list in a namespace
//	fetched     the reports that come from a scanner's API, as with RHACS, instead of the API server
//	unread      a provider whose reports the Search does not have, so that only its Findings are known
//	gap         a sentence that says why a result may lack something
//	Basis       the coverage, the stale Findings and the signs of a stopped manager, which every result is shown with
package triage
