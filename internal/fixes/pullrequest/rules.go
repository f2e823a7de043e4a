// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package pullrequest

import (
	"strings"

	"k8s.io/utils/ptr"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/fixes/forge"
	"github.com/candor-dev/candor/internal/lifecycle/fault"
)

// WithPrefix returns a result of Title after the prefix from the rules, which can be nil. After a colon, the title continues in lowercase,
// as checks for conventional commits require.
func WithPrefix(title string, rules *candorv1alpha1.FixRules) string {
	prefix := strings.TrimSpace(ptr.Deref(rules, candorv1alpha1.FixRules{}).TitlePrefix)
	if strings.HasSuffix(prefix, ":") {
		title = strings.ToLower(title[:1]) + title[1:]
	}
	return strings.TrimSpace(prefix + " " + title)
}

// SignOff returns the identity from the rules, or nil if there is none. rules can be nil.
func SignOff(rules *candorv1alpha1.FixRules) *forge.Author {
	if rules == nil || rules.SignOff == "" {
		return nil
	}
	name, email, _ := strings.Cut(strings.TrimSuffix(rules.SignOff, ">"), "<")
	return &forge.Author{Name: strings.TrimSpace(name), Email: email}
}

// FollowsRules reports whether the message of Candor's commit has the prefix and the sign-off from the rules, which can be nil.
func FollowsRules(message string, rules *candorv1alpha1.FixRules) bool {
	prefix := fault.OneLine(ptr.Deref(rules, candorv1alpha1.FixRules{}).TitlePrefix, forge.MaxTitle)
	author := SignOff(rules)

	hasSignOff := author == nil || strings.Contains(message, signOffTrailer(author))
	return hasSignOff && strings.HasPrefix(message, strings.TrimSpace(prefix))
}

// failsRules reports whether the policy's rules may cure a failed check. A pull request that passes its checks stays as it is.
func (f Facts) failsRules() bool {
	return f.Record.BreaksRules && f.checksCaveat() == candorv1alpha1.CaveatChecksFailed
}
