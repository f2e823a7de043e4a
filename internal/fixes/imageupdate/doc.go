// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

// Package imageupdate decides which images can replace a running image, and whether a scan shows that they are better. It makes no requests.
// In each function, u is the ImageUpdate for one running image, and c is one of its candidates.
//
// # Where to start
//
// The controllers call these functions in this order:
//
//	origins.go     [Inventory.Specs] turns a namespace's Findings into ImageUpdates.
//	tag_order.go   [NewerTags] selects the candidates among a repository's tags, which tags.go parses.
//	plan.go        [PlanScan] decides which candidates are worth a scan.
//	verdict.go     [Judge] compares the reports about the running image and a candidate.
//	choose.go      [ChooseFor] picks the offer.
//	conclusion.go  [Conclude] describes the offer, or explains why there is none.
//	advice*.go     [AdviseWithoutOffer] and others name what a person can do instead of a merge.
//
// # Terms
//
//   - A candidate is a newer tag, a new image under the running tag, or a newer version of the Helm chart that sets the image.
//   - A search lists the candidates in the registry or the chart repository. status.registryCheck describes the latest one.
//   - A verdict is the result of a candidate's scan. A gain is the verdict Better or TradeOff. A trade-off is a gain whose additions
//     are severe enough that a person must decide. [Judge] has the rules. The baseline is the report about the running image. The other
//     verdicts are Rejected, Unknown (no comparison was possible) and Skipped (no scan was needed). Only a comparison sets c.Removed,
//     c.Remaining and c.Added. Their Top lists start with the exploits, which are the vulnerabilities that are known to be exploited.
//   - A spare candidate is one after the first [MaxCandidates]. It is scanned only if none of those is a gain that Candor would prefer.
//   - The offer is the one gain that Candor has chosen. It is stored as status.proposal if it is Better, and otherwise as status.tradeOff.
//     It keeps its verdict while the candidates are scanned again.
//   - The scope is the largest update that the policy lets Candor propose: Patch or Minor. A later release is a candidate beyond the
//     scope, which the advice only names, unless a pull request sets it. The distance of a version is Patch, Minor or Major.
//     For a chart, only the chart's own version must be within the scope.
//   - A series is a minor version with its patches, or a major version for images such as postgres. It has ended if a later release
//     exists, its last release is much older than the repository's latest build, and no scan has shown a gain.
//   - A far older candidate was built long before the running image, whatever its number suggests. It is rejected without a scan.
//   - An unavailable candidate is one whose image the registry has refused or lacked. The next search tries it again.
//   - A build is an image whose tag has no order, such as a commit hash. A newer build is AdviceOnly: Candor never proposes it.
//   - A variant is the part of a tag that an update must keep, such as "-alpine".
//   - A release is the set of images that one edit in Git updates together: those of a chart, or an image and its companions. A companion is
//     another image that gets its tag from the same value. Each vulnerable image of a release has its own ImageUpdate, and a parameter
//     named others holds the rest of them. They share one pull request. [Changes] lists the images that a candidate replaces, and [Pairs]
//     those that a scan must compare. A candidate without pairs gets its verdict without a scan.
//   - An other version is one that an open pull request from a user or a tool such as Renovate sets. It becomes a candidate too.
//     Such a pull request is external if Candor tracks it as the fix, instead of one of its own.
//   - The pinned version is that of the open or merged pull request. Candor keeps it as the offer, unless another supersedes it, which
//     means that it is enough of an improvement to be worth another review. Nothing supersedes a merged version.
//   - A declined version is one whose pull request a user has closed or reverted, or from which a workload has gone back. It can
//     still be the offer.
//   - A young candidate has not reached the policy's minimum age. It waits, unless it removes an exploited vulnerability.
//   - An unconfirmed removal is a vulnerability that may only be hidden, because the scanner may not have checked the system packages.
//     It counts for the verdict, but not for the choice among gains.
//   - A scan is current while the vulnerabilities of the running images, the scanner and the retry annotation are unchanged. A recheck is
//     the scan that a pull request waits for if the last one is not current, or is older than [ProofLifetime]. A renewal repeats the scan
//     of any other offer after [RenewalAge].
//   - The origin is the Flux or Argo CD resource that deploys the workloads. The owner is a resource from which an operator creates them.
//   - The needs of an image are the package upgrades that a rebuild must include.
package imageupdate
