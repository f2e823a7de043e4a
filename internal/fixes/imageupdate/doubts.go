// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package imageupdate

import (
	"slices"
	"strings"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
)

// This file has all that speaks against a version that a scan has found better. The judgment, the steps, the advice, the conditions and
// the comments ask it about every version that they name, so a new doubt needs only a row here, and a rule in package judgment.

// Doubt is a reason why a person must review a version.
type Doubt struct {
	Objection candorv1alpha1.Objection
	Warning
}

// Warning is a sentence in parts. Outputs emphasize the Lead. Only the Quote can contain third-party text.
type Warning struct{ Lead, Text, Quote, End string }

// String returns the Warning as plain text.
func (w Warning) String() string { return w.Lead + w.Text + w.Quote + w.End }

// doubtRule gets a candidate that is not nil.
type doubtRule struct {
	objection candorv1alpha1.Objection
	applies   func(*candorv1alpha1.ImageUpdate, *candorv1alpha1.Candidate) bool
	warn      func(*candorv1alpha1.Candidate) Warning
}

// doubtRules starts with the gravest doubt.
var doubtRules = []doubtRule{
	{candorv1alpha1.ObjectionRolledBack, ofCandidate(IsRolledBack), func(c *candorv1alpha1.Candidate) Warning {
		return Warning{"Candor does not recommend it", ", because ", DescribeRollback(c.Rollback), "."}
	}},
	{candorv1alpha1.ObjectionRolloutFailed, ofCandidate(hasFailed), warnOfRollout},
	{candorv1alpha1.ObjectionTakenBack, ofCandidate(isTakenBack), warnOfRollout},
	{candorv1alpha1.ObjectionUnproven, ofCandidate(lacksStaging), func(*candorv1alpha1.Candidate) Warning {
		return Warning{Lead: "Review the update", Text: ", because staging has not proven this version."}
	}},
	{candorv1alpha1.ObjectionTradeOff, ofCandidate(IsTradeOff), func(*candorv1alpha1.Candidate) Warning {
		return Warning{} // DescribeEffect names the additions wherever a version is named
	}},
	{candorv1alpha1.ObjectionDataLoss, ofCandidate(LosesData), warnOfHarm},
	{candorv1alpha1.ObjectionImmutableField, ofCandidate(ChangesImmutableField), warnOfHarm},
	{candorv1alpha1.ObjectionUnconfirmedRemovals, ofCandidate(isUnconfirmed), func(c *candorv1alpha1.Candidate) Warning {
		return Warning{"Unconfirmed:", " the removal of ", NameWorst(c.Unconfirmed), ". " + UnconfirmedCause}
	}},
	{candorv1alpha1.ObjectionMajorUpdate, ofCandidate(hasMajorChanges), func(c *candorv1alpha1.Candidate) Warning {
		return Warning{"Read the release notes", " before you deploy the new version, which takes ", NameMajorChanges(c), "."}
	}},
	{candorv1alpha1.ObjectionUnknownVersion, CanBeAnyVersion, func(*candorv1alpha1.Candidate) Warning {
		return Warning{Lead: "Check the new image's version", Text: ", because its tag can move to any version, even an older one."}
	}},
}

func ofCandidate(applies func(*candorv1alpha1.Candidate) bool) func(*candorv1alpha1.ImageUpdate, *candorv1alpha1.Candidate) bool {
	return func(_ *candorv1alpha1.ImageUpdate, c *candorv1alpha1.Candidate) bool { return applies(c) }
}

func isUnconfirmed(c *candorv1alpha1.Candidate) bool { return c.Unconfirmed != nil }

func hasMajorChanges(c *candorv1alpha1.Candidate) bool { return len(ListMajorChanges(c)) > 0 }

func warnOfRollout(c *candorv1alpha1.Candidate) Warning {
	return Warning{Lead: "Review the update", Text: ", because " + DescribeBadResult(c.RolloutResult) + "."}
}

func warnOfHarm(c *candorv1alpha1.Candidate) Warning {
	return Warning{Lead: "Chart version ", Quote: c.Version() + " " + DescribeHarms(c.Chart), End: ". " + AdviseOnHarm(c)}
}

// ListDoubts returns the doubts about one of u's candidates, the gravest first. One that has the same Warning as the previous one is
// omitted. c can be nil.
func ListDoubts(u *candorv1alpha1.ImageUpdate, c *candorv1alpha1.Candidate) []Doubt {
	var doubts []Doubt
	for _, rule := range doubtRules {
		if c != nil && rule.applies(u, c) {
			doubts = append(doubts, Doubt{rule.objection, rule.warn(c)})
		}
	}
	return slices.CompactFunc(doubts, func(a, b Doubt) bool { return a.Warning == b.Warning })
}

// HasDoubt reports whether one of u's candidates has the doubt with the given objection. c can be nil.
func HasDoubt(u *candorv1alpha1.ImageUpdate, c *candorv1alpha1.Candidate, objection candorv1alpha1.Objection) bool {
	return c != nil && slices.ContainsFunc(doubtRules, func(rule doubtRule) bool { return rule.objection == objection && rule.applies(u, c) })
}

// explainDoubts returns the warnings about c, apart from those for the stated objections. Each starts with a space.
func explainDoubts(u *candorv1alpha1.ImageUpdate, c *candorv1alpha1.Candidate, stated ...candorv1alpha1.Objection) string {
	var text strings.Builder
	for _, d := range ListDoubts(u, c) {
		if d.Lead != "" && !slices.Contains(stated, d.Objection) {
			text.WriteString(" " + d.String())
		}
	}
	return text.String()
}
