// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package suppression

import (
	"encoding/json"
	"fmt"
	"slices"
	"strings"
	"testing"

	. "github.com/onsi/gomega"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
)

func TestReasonRecordsKeepTheLatestReasonsWithinTheirRoom(t *testing.T) {
	g := NewWithT(t)
	reasonOfRule := func(n int) string { return fmt.Sprint(n, strings.Repeat(" reason", 140)) }
	var records []candorv1alpha1.ReasonRecord
	var rules []*candorv1alpha1.ClusterSuppression
	for n := range 300 { // The first rule stays, and each other one replaces its predecessor.
		s := &candorv1alpha1.ClusterSuppression{}
		s.Name, s.Spec.Reason = fmt.Sprint("rule-", n), reasonOfRule(n)
		rules = append(rules[:min(n, 1)], s)
		records = NextReasonRecords(records, rules)
	}

	for n, isKept := range map[int]bool{0: true, 1: false, 200: true, 298: true, 299: true} {
		g.Expect(slices.ContainsFunc(records, func(r candorv1alpha1.ReasonRecord) bool { return r.Reason == reasonOfRule(n) })).To(Equal(isKept), "rule %d", n)
	}
	text, err := json.Marshal(records)
	g.Expect(len(text), err).To(BeNumerically("<=", maxReasonRecordBytes))
	slices.Reverse(rules)
	g.Expect(NextReasonRecords(records, rules)).To(Equal(records), "a second run writes nothing")
}
