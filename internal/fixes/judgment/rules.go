// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package judgment

import (
	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/fixes/imageupdate"
)

// Effect says what a Rule means for a merge.
type Effect string

// Effects of a Rule.
const (
	// Allow means that Candor sees nothing that speaks against a merge. A pull request is ready only if that is so after WithCaveat.
	Allow Effect = "Allow"
	// Review means that a person must decide, or correct something first.
	Review Effect = "Review"
	// Wait forbids the merge, but can end without a person.
	Wait Effect = "Wait"
	// Forbid forbids the merge until the pull request changes.
	Forbid Effect = "Forbid"
	// Reject means that the version itself is harmful.
	Reject Effect = "Reject"
)

// ReasonOtherChanges means that a pull request may change more than the update that Candor has had scanned.
const ReasonOtherChanges = "OtherChanges"

// ReasonUnconfirmed means that the scan of a pull request's image, or the check of its tag, is no longer recent.
const ReasonUnconfirmed = "Unconfirmed"

// ReasonEarlierDecline means that a user has closed, reverted or rolled back another update of the same value in Git.
const ReasonEarlierDecline = "EarlierDecline"

// ForbidsMerge reports whether not even a person should merge the pull request now.
func (e Effect) ForbidsMerge() bool { return e != Allow && e != Review }

// Rule has a test, and all that the outputs print if the test holds. In its texts, {update} stands for a name and a version such as
// "db 1.2.0", {end} for the time when the objection ends, and {place} for the place of a failed rollout.
type Rule struct {
	// Objection is empty if the rule is about a stored status instead of a version.
	Objection candorv1alpha1.Objection
	Effect    Effect
	// State is the ImageUpdate's state and the reason of its Event. If it is empty, neither announces the pull request to programs.
	State candorv1alpha1.ImageUpdateState
	// Reason is that of the next step. If it is empty, the step has the reason of the PullRequest condition.
	Reason string
	// Fact follows the name of the update in a sentence, and Comment is the first sentence of a comment.
	Fact, Comment string

	// Caveat is set for an open pull request that Candor has recommended. It can be empty.
	Caveat candorv1alpha1.Caveat
	// Explain, if set, replaces the scan's message in the description of the Caveat.
	Explain func(u *candorv1alpha1.ImageUpdate, tag string) string
	// Closing, if set, is the cause with which Candor closes its own pull request. Set it only if Candor opens none for such a version.
	Closing string

	applies func(*Row) bool
	step    func(*Row) Phrase
}

// IsTradeOff reports whether a person must accept added vulnerabilities.
func (r Rule) IsTradeOff() bool { return r.Objection == candorv1alpha1.ObjectionTradeOff }

// rules starts with the gravest rule. The first one that applies decides.
var rules = []Rule{
	{
		Objection: candorv1alpha1.ObjectionUnpublished, Effect: Reject, Reason: string(candorv1alpha1.CaveatWithdrawn),
		applies: scanFound(candorv1alpha1.ObjectionUnpublished),
		step:    phrase(doNotMerge, ", whose tag is not in the registry"),
		Fact:    "is not in the registry",
		Comment: "Do not merge this pull request: {update} is not in the registry.",
		Caveat:  candorv1alpha1.CaveatWithdrawn,
	},
	{
		Objection: candorv1alpha1.ObjectionRejected, Effect: Reject, Reason: string(candorv1alpha1.CaveatRejected),
		applies: scanFound(candorv1alpha1.ObjectionRejected),
		step:    describeRejection,
		Fact:    "is rejected",
		Comment: "Do not merge this pull request: Candor has rejected {update}.",
		Caveat:  candorv1alpha1.CaveatRejected,
	},
	{
		Objection: candorv1alpha1.ObjectionOtherDigest, Effect: Forbid, Reason: string(candorv1alpha1.CaveatOutdated),
		applies: func(r *Row) bool { return r.pinsOtherImage() && r.now.Sub(r.Other.FirstSeenTime.Time) >= resolveTime },
		step:    phrase(doNotMerge, ", which pins a digest that its tag does not refer to"),
		Fact:    "pins a digest that its tag does not refer to",
		Comment: "Do not merge this pull request: it pins a digest that {update} does not refer to.",
	},
	{
		Objection: candorv1alpha1.ObjectionDowngrade, Effect: Forbid, Reason: string(candorv1alpha1.ObjectionDowngrade),
		applies: func(r *Row) bool { return r.IsInFiles && imageupdate.IsDowngrade(r.Update, r.Other.Version) },
		step:    describeDowngrade,
		Fact:    "is a downgrade",
		Comment: "Do not merge this pull request: {update} is a downgrade, because the running digest is that of a later version.",
	},
	{
		Objection: candorv1alpha1.ObjectionOtherUpdate, Effect: Wait, Reason: string(candorv1alpha1.ObjectionOtherUpdate),
		applies: func(*Row) bool { return false }, // Note stores it in the place of another namespace's objection
		step:    describeOtherUpdate,
	},
	{
		Objection: candorv1alpha1.ObjectionScanPending, Effect: Wait, Reason: candorv1alpha1.ReasonScanning,
		applies: (*Row).awaitsFirstScan,
		step:    phrase(doNotMerge, " before its scan is complete"),
		Fact:    "awaits its scan",
		Comment: "Do not merge this pull request before Candor has scanned {update}.",
	},
	{
		Objection: candorv1alpha1.ObjectionNeedsCRDs, Effect: Forbid, Reason: string(candorv1alpha1.CaveatRejected),
		applies: func(r *Row) bool { return r.Candidate != nil && imageupdate.NeedsNewCRDs(r.Update, r.Candidate.Tag) },
		step:    phrase(doNotMerge, " unless it also updates the CRDs"),
		Fact:    "must be deployed together with its CRDs",
		Comment: "Do not merge this pull request unless it also updates the CRDs of {update}.",
		Caveat:  candorv1alpha1.CaveatRejected,
		Explain: imageupdate.ExplainCRDs,
		Closing: "a minor version of a controller can fail with the CRDs that Git deploys. Update the whole installation instead",
	},
	{
		Objection: candorv1alpha1.ObjectionTooNew, Effect: Wait, Reason: candorv1alpha1.ReasonTooNew, State: candorv1alpha1.UpdateTooNew,
		applies: (*Row).isTooNew,
		step:    phrase(doNotMerge, " before {end}, when it reaches the minimum age"),
		Fact:    "does not reach the minimum age before {end}",
		Comment: "Do not merge before {end}, when {update} reaches the minimum age.",
		Closing: "the image is younger than the policy's fixes.rules.minimumAgeHours allows",
	},
	{
		Objection: candorv1alpha1.ObjectionStagingFirst, Effect: Wait, Reason: candorv1alpha1.ReasonStagingFirst, State: candorv1alpha1.UpdateStagingFirst,
		applies: func(r *Row) bool { return imageupdate.AwaitsStaging(r.Candidate) && !r.IsObsolete() },
		step:    describeStagingFirst,
		Fact:    "must run in staging first",
		Comment: "Do not merge this pull request yet, because staging comes first, and has not proven {update}.",
	},
	onCaveat(candorv1alpha1.CaveatRejected, Forbid, phrase(doNotMerge, ", whose version Candor has rejected")),
	onCaveat(candorv1alpha1.CaveatWithdrawn, Forbid, phrase(doNotMerge, ", whose version may no longer be in the registry")),
	onCaveat(candorv1alpha1.CaveatSuperseded, Forbid, phrase(doNotMerge, ", because another version supersedes it")),
	onCaveat(candorv1alpha1.CaveatOutdated, Forbid, phrase(doNotMerge, ", which no longer matches its scan")),
	onCaveat(candorv1alpha1.CaveatRetargeted, Forbid, phrase(doNotMerge, ", whose base branch is not the one that Candor has judged")),
	onCaveat(candorv1alpha1.CaveatConflicting, Review, phrase("Resolve the conflicts of", ", or close it to decline this version")),
	onCaveat(candorv1alpha1.CaveatRetitled, Review, describeRetitled),
	onCaveat(candorv1alpha1.CaveatChecksFailed, Review, describeFailedChecks),
	onCaveat(candorv1alpha1.CaveatChangesRequested, Review, phrase("Settle the request for changes to", ", or close it to decline this version")),
	{
		Effect:  Forbid, // another version of Candor has stored a value that no other rule has
		applies: func(r *Row) bool { return r.record.Caveat.IsDefect() || r.hasUnknownObjection },
		step:    phrase(doNotMerge, ", for the reason in the ImageUpdate's status.pullRequest"),
	},
	{
		Effect: Wait, Reason: candorv1alpha1.ReasonNoProposal, // no rule above this one may advise a merge
		applies: func(r *Row) bool { return r.isOutdated },
		step:    describeOutdated,
	},
	{
		Effect: Wait, Reason: candorv1alpha1.ReasonRolloutPending, // the server may not show the merge yet
		applies: (*Row).isDeployed,
		step:    phrase("Wait for the rollout of", ", whose version is already in the cluster"),
	},
	{
		Objection: candorv1alpha1.ObjectionRolledBack, Effect: Review, Reason: string(candorv1alpha1.ObjectionRolledBack),
		applies: doubted(candorv1alpha1.ObjectionRolledBack),
		step:    describeRollback,
		Fact:    "was rolled back",
		Comment: "Candor does not recommend {update}, because a workload has run it, and has gone back.",
		Closing: "a workload has run this version, and has gone back",
	},
	{
		Objection: candorv1alpha1.ObjectionDeclined, Effect: Review, Reason: candorv1alpha1.ReasonPullRequestDeclined,
		applies: (*Row).IsDeclined,
		step:    phrase("Candor does not recommend", ", because a user has closed or reverted an earlier pull request for that version"),
		Fact:    "was closed or reverted in an earlier pull request",
		Comment: "Candor does not recommend {update}, because a user has closed or reverted an earlier pull request for it.",
	},
	{
		Objection: candorv1alpha1.ObjectionRolloutFailed, Effect: Review, Reason: string(candorv1alpha1.ObjectionRolloutFailed),
		applies: doubted(candorv1alpha1.ObjectionRolloutFailed),
		step:    describeBadRollout,
		Fact:    "has failed in {place}",
		Comment: "Review this pull request before you merge it, because {update} has failed in {place}.",
	},
	{
		Objection: candorv1alpha1.ObjectionTakenBack, Effect: Review, Reason: string(candorv1alpha1.ObjectionTakenBack),
		applies: doubted(candorv1alpha1.ObjectionTakenBack),
		step:    describeBadRollout,
		Fact:    "was taken back in {place}",
		Comment: "Review this pull request before you merge it, because {place} has reverted {update}, or has rolled it back.",
	},
	{
		Objection: candorv1alpha1.ObjectionUnproven, Effect: Review, Reason: string(candorv1alpha1.ObjectionUnproven),
		applies: doubted(candorv1alpha1.ObjectionUnproven),
		step:    phrase("Review", " before you merge it, because staging has not proven this version"),
		Fact:    "has no proof from staging",
		Comment: "Review this pull request before you merge it, because staging has not proven {update}.",
	},
	{
		Objection: candorv1alpha1.ObjectionTradeOff, Effect: Review, Reason: candorv1alpha1.ReasonTradeOff, State: candorv1alpha1.UpdateTradeOff,
		applies: scanFound(candorv1alpha1.ObjectionTradeOff),
		step:    describeTradeOff,
		Fact:    "is a trade-off",
		Comment: "Merge this pull request only if you accept the vulnerabilities that {update} adds.",
	},
	{
		Objection: candorv1alpha1.ObjectionDataLoss, Effect: Review, Reason: string(candorv1alpha1.ObjectionDataLoss),
		applies: doubted(candorv1alpha1.ObjectionDataLoss),
		step:    describeHarm,
		Fact:    "can lose data",
		Comment: "Review this pull request before you merge it, because {update} can lose data.",
	},
	{
		Objection: candorv1alpha1.ObjectionImmutableField, Effect: Review, Reason: string(candorv1alpha1.ObjectionImmutableField),
		applies: doubted(candorv1alpha1.ObjectionImmutableField),
		step:    describeHarm,
		Fact:    "changes an immutable field",
		Comment: "Review this pull request before you merge it, because {update} changes an immutable field.",
	},
	{
		Objection: candorv1alpha1.ObjectionUnconfirmedRemovals, Effect: Review, Reason: string(candorv1alpha1.ObjectionUnconfirmedRemovals),
		applies: scanFound(candorv1alpha1.ObjectionUnconfirmedRemovals),
		step:    phrase("Review", ", and check in the publisher's release notes that it has the fixes"),
		Fact:    "may only hide vulnerabilities from the scanner",
		Comment: "Before you merge this pull request, check in the publisher's release notes that {update} has the fixes.",
	},
	{
		Objection: candorv1alpha1.ObjectionMajorUpdate, Effect: Review, Reason: string(candorv1alpha1.ObjectionMajorUpdate),
		applies: func(r *Row) bool { return r.IsMajor() || doubted(candorv1alpha1.ObjectionMajorUpdate)(r) },
		step:    describeMajorUpdate,
		Fact:    "is a major update",
		Comment: "Read the release notes of {update} before you merge this pull request.",
	},
	{
		Objection: candorv1alpha1.ObjectionUnknownVersion, Effect: Review, Reason: string(candorv1alpha1.ObjectionUnknownVersion),
		applies: doubted(candorv1alpha1.ObjectionUnknownVersion),
		step:    phrase("Check the version in", " before you merge it, because its tag can move to any version, even an older one"),
		Fact:    "can be any version",
		Comment: "Check which version {update} is before you merge this pull request, because that tag can move to any version, even an older one.",
	},
	{
		Effect: Review, Reason: ReasonOtherChanges,
		applies: (*Row).mayChangeMore,
		step:    phrase("Review the other changes in", " before you merge it"),
	},
	{
		Effect: Review, Reason: ReasonEarlierDecline,
		applies: (*Row).followsDecline,
		step:    describeEarlierDecline,
	},
	{
		Effect:  Review,
		applies: func(r *Row) bool { return r.record.Draft },
		step:    phrase("Mark the draft", " as ready, and merge it"),
	},
	onCaveat(candorv1alpha1.CaveatChecksUnreadable, Review, describeUnreadableChecks),
	{
		Effect: Wait, Reason: ReasonUnconfirmed, // it is last, because Candor renews the evidence only if nothing else is missing
		applies: (*Row).isUnconfirmed,
		step:    describeUnconfirmed,
	},
	{
		Objection: candorv1alpha1.ObjectionNone, Effect: Allow, State: candorv1alpha1.UpdatePullRequestOpen,
		applies: func(*Row) bool { return true },
		step:    describeMerge,
		Comment: "Review and merge this pull request if its checks pass.",
	},
}

func scanFound(objection candorv1alpha1.Objection) func(*Row) bool {
	return func(r *Row) bool { return r.scan == objection }
}

func doubted(objection candorv1alpha1.Objection) func(*Row) bool {
	return func(r *Row) bool { return imageupdate.HasDoubt(r.Update, r.Candidate, objection) }
}

func onCaveat(caveat candorv1alpha1.Caveat, effect Effect, step func(*Row) Phrase) Rule {
	return Rule{Effect: effect, Reason: string(caveat), step: step, applies: func(r *Row) bool { return r.record.Caveat == caveat }}
}
