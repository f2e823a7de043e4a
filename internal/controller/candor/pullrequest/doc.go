// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

// Package pullrequest opens, revises, merges and closes the pull requests for ImageUpdates, and comments on those of users and other tools.
// It has the requests and the writes. Package fixes/pullrequest chooses each step, and has all texts.
//
// # Where to start
//
// Reconcile in controller.go contacts the Git server only if the inputs have changed, or a check is due. check.go then repeats two things
// until there is a result: it asks pullrequest.Next for a step, and performs that step. These files have the steps:
//
//	experiment.go, chart.go    find the edit by rendering the base branch
//	propose.go                 adopt a pull request for the edit, or open one
//	branches.go                find earlier branches and pull requests, also if the status was lost
//	limits.go                  wait for the proposal's turn, and charge the budgets
//	write.go                   commit, open, revise, replace and close
//	merge.go                   read everything again, record the request, and merge
//	revert.go                  open and close the pull request that goes back after a failed merge
//	disclosure.go              find out whether a text may name vulnerabilities
//	explanation.go             read the LLM's passage for a description
//	annotate.go                add labels and comments
//	record.go                  copy what the server shows into the record
//	share.go                   follow another ImageUpdate's pull request for the same value
//	external.go, changes.go    track the pull requests of users and other tools, and read what they change
//	store.go                   write the record, unless a check has found nothing new
//	groups.go                  keep the ImageUpdates of one pull request in step
//
// The manager can stop after any request. A check therefore stores its intent before it opens a pull request, and reads the comments before
// it adds one. It reads the resources again before it commits, opens or closes, because a rendering can take minutes.
//
// # Terms
//
// The glossary in docs/concepts/overview.md defines candidate, proposal and step for users. Here, a step is one action of a check.
//
//	check       one comparison of an ImageUpdate with the Git server
//	inputs      the resources that determine a pull request. Their hash tells whether a check is needed before its time.
//	record      the ImageUpdate's status.pullRequest, which a check changes in memory and then stores
//	value       the setting in Git that selects the image or the chart's version
//	edit        the changed files that give the value the proposed version
//	experiment  the renderings that find the edit, and show what else it changes
//	basis       the commit of an experiment, and what it has read there. Its result stays valid until a commit changes one of those reads.
//	own         a pull request that Candor opened for this ImageUpdate, and that no user has changed
//	touched     a pull request that Candor opened, but that a user has changed or reopened, or that belongs to another cluster
//	holder      the ImageUpdate whose pull request another one follows, because both have the same value
//	other       an open pull request from a user or another tool, such as Renovate
//	external    the other pull request that Candor treats as the fix
//	group       a pull request that updates several images
//	sibling     another ImageUpdate of the same repository that lists one of the same pull requests
//	companion   another image that the edit changes
//	decline     a user's closing or revert of a pull request, after which Candor does not propose that version again
//	fault       an error that a user can correct. It becomes the PullRequest condition, whereas the queue retries other errors.
package pullrequest
