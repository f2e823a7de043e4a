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
	"k8s.io/apimachinery/pkg/util/sets"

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
		records = NextReasonRecords(records, rules, nil, nil)
	}

	for n, isKept := range map[int]bool{0: true, 1: false, 200: true, 298: true, 299: true} {
		g.Expect(slices.ContainsFunc(records, func(r candorv1alpha1.ReasonRecord) bool { return r.Reason == reasonOfRule(n) })).To(Equal(isKept), "rule %d", n)
	}
	text, err := json.Marshal(records)
	g.Expect(len(text), err).To(BeNumerically("<=", maxReasonRecordBytes))
	slices.Reverse(rules)
	g.Expect(NextReasonRecords(records, rules, nil, nil)).To(Equal(records), "a second run writes nothing")
}

func TestTheReasonsOfAVEXSourceDisplaceNoneOfAClusterSuppression(t *testing.T) {
	g, rule, source := NewWithT(t), &candorv1alpha1.ClusterSuppression{}, &candorv1alpha1.VEXSource{}
	rule.Spec.Reason = "Accepted"
	for n := range 2000 {
		source.Status.Statements = append(source.Status.Statements, candorv1alpha1.VEXStatement{Reason: fmt.Sprint(n, strings.Repeat(" reason", 30))})
	}
	sources := []*candorv1alpha1.VEXSource{source}

	records := NextReasonRecords(nil, nil, sources, nil)
	records = NextReasonRecords(records, []*candorv1alpha1.ClusterSuppression{rule}, sources, nil)
	g.Expect(records).To(ContainElement(HaveField("Reason", "Accepted")))
	g.Expect(NextReasonRecords(records, nil, sources, nil)).To(Equal(records))
}

func TestFullReasonRecordsMakeRoomForTheStatementsThatApply(t *testing.T) {
	g, rule, source := NewWithT(t), &candorv1alpha1.ClusterSuppression{}, &candorv1alpha1.VEXSource{}
	rule.Spec.Reason = "Accepted"
	var all []candorv1alpha1.ReasonRecord
	for n := range 1000 {
		reason := fmt.Sprint(n, strings.Repeat(" reason", 30))
		source.Status.Statements = append(source.Status.Statements, candorv1alpha1.VEXStatement{Reason: reason})
		all = append(all, newReasonRecord(KindVEXSource, source.Name, reason))
	}
	sources := []*candorv1alpha1.VEXSource{source}
	full := NextReasonRecords(nil, []*candorv1alpha1.ClusterSuppression{rule}, sources, nil)
	omitted := slices.DeleteFunc(slices.Clone(all), func(r candorv1alpha1.ReasonRecord) bool { return slices.Contains(full, r) })

	applied := sets.New(omitted[0].Digest)
	records := NextReasonRecords(full, nil, sources, applied)
	g.Expect(NextReasonRecords(records, nil, sources, applied)).To(Equal(records), "a second run writes nothing")
	g.Expect(NextReasonRecords(records, nil, nil, nil)).To(ContainElement(omitted[0]), "after the source's deletion")

	for _, r := range all {
		applied.Insert(r.Digest)
	}
	g.Expect(NextReasonRecords(records, nil, sources, applied)).To(ContainElement(HaveField("Reason", "Accepted")))
}
