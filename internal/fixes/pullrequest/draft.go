// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package pullrequest

import (
	"cmp"
	"fmt"
	"regexp"
	"strings"

	"k8s.io/utils/ptr"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/fixes/forge"
	"github.com/candor-dev/candor/internal/fixes/judgment"
	"github.com/candor-dev/candor/internal/lifecycle/fault"
)

// tradeOffMarker is a line in the description of a trade-off. Such a pull request began as a draft, so only a user can have made it ready.
const tradeOffMarker = "<!-- candor trade-off -->"

func isTradeOffBody(body string) bool { return strings.Contains(body, "\n"+tradeOffMarker) }

// NeedsDraft reports whether u's offer is a trade-off, so that nothing may merge it automatically.
func NeedsDraft(u *candorv1alpha1.ImageUpdate) bool {
	return judgment.RuleFor(u, u.Status.Offer()).IsTradeOff()
}

// EventReason returns the reason under which Events and metrics report a new PullRequest condition. Programs take PullRequestOpen
// for a recommendation.
func EventReason(u *candorv1alpha1.ImageUpdate, reason string) string {
	if reason != candorv1alpha1.ReasonPullRequestOpen {
		return reason
	}
	return cmp.Or(string(judgment.ReadState(u)), candorv1alpha1.ReasonPullRequestLeftAlone)
}

// CanReopen reports whether a pull request that Candor closed suits u's offer. GitHub's REST API cannot convert to or from a draft.
func CanReopen(pull *forge.PullRequest, u *candorv1alpha1.ImageUpdate) bool {
	if NeedsDraft(u) {
		return pull.IsDraft
	}
	return !isTradeOffBody(pull.Body)
}

// isUnguardedTradeOff reports whether the open pull request could be merged although no user has accepted its trade-off.
func (f Facts) isUnguardedTradeOff() bool {
	isMarkedReady := isTradeOffBody(f.Pull.Body) && !f.Record.DraftsUnsupported
	return f.rule().IsTradeOff() && !f.Pull.IsDraft && !isMarkedReady
}

// additionsFormat is that of a line in the description of a trade-off. It has the numbers of CRITICAL, HIGH and all added vulnerabilities.
const additionsFormat = "<!-- candor adds %d %d %d -->"

var additionsLine = regexp.MustCompile(`(?m)^<!-- candor adds \d+ \d+ \d+ -->`)

// additionsMarker gives the total as the limit for each severity if the repository must not show severities.
func additionsMarker(added *candorv1alpha1.VulnerabilitySet, omitSeverities bool) string {
	if omitSeverities {
		return fmt.Sprintf(additionsFormat, added.Total, added.Total, added.Total)
	}
	return fmt.Sprintf(additionsFormat, added.BySeverity.Critical, added.BySeverity.High, added.Total)
}

// exceedsAcceptedTradeOff reports whether the update adds more than the description stated when a user marked the draft as ready. It
// is false if the description lacks the numbers.
func (f Facts) exceedsAcceptedTradeOff() bool {
	if !f.rule().IsTradeOff() || f.Pull.IsDraft || !HasOutdatedText(f.Update, f.Record) {
		return false
	}
	var critical, high, total int32
	if _, err := fmt.Sscanf(additionsLine.FindString(f.Pull.Body), additionsFormat, &critical, &high, &total); err != nil {
		return false
	}
	added := ptr.Deref(f.own().Added, candorv1alpha1.VulnerabilitySet{})
	return added.BySeverity.Critical > critical || added.BySeverity.Critical+added.BySeverity.High > critical+high || added.Total > total
}

func (f Facts) lacksDrafts() bool { return NeedsDraft(f.Update) && f.Record.DraftsUnsupported }

func (f Facts) explainDrafts() string {
	return fmt.Sprintf("%s is a trade-off, and the repository does not support draft pull requests. "+
		"If you accept the added vulnerabilities, change %s yourself.", f.proposal().Version(), fault.OneLine(f.Edit.Places[0].String(), 400))
}
