// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package decide

import (
	"strings"
	"testing"
	"time"

	. "github.com/onsi/gomega"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/findings"
)

func TestFromWhichFindingsANewWorkloadInherits(t *testing.T) {
	type spec = candorv1alpha1.FindingSpec
	type relatives = map[string]func(*spec)
	now := start.Add(30 * day)
	ago := func(d time.Duration) metav1.Time { return metav1.NewTime(now.Add(-d)) }

	open := func(*spec) {}
	sameEntries := func(s *spec) { s.Evidence.Digest = "same" }
	ended := func(d time.Duration) func(*spec) {
		return func(s *spec) { s.History = &candorv1alpha1.History{ChangeTime: ago(d)} }
	}
	young := func(inheritedFrom string) func(*spec) {
		return func(s *spec) {
			s.History.StartTime = ago(30 * time.Second)
			s.Tracking.InheritedFrom = inheritedFrom
		}
	}
	laterDeadline := func(s *spec) {
		s.History.BySeverity = []candorv1alpha1.SeverityHistory{{FixedTime: ago(day)}, {Open: 1, DeadlineStartTime: ago(day)}}
	}
	otherState := func(s *spec) {
		sameEntries(s)
		s.History.Digest = "suppressed"
	}

	for name, test := range map[string]struct {
		relatives relatives
		want      string
	}{
		"the same image comes first":   {relatives{"a": func(s *spec) { s.Evidence.Artifact.Digest = "other" }, "b": ended(day)}, "b a"},
		"then an open Finding":         {relatives{"a": ended(day), "b": open}, "b a"},
		"then the earliest deadline":   {relatives{"a": laterDeadline, "b": open}, "b a"},
		"equal Findings count once":    {relatives{"a": sameEntries, "b": sameEntries, "c": otherState}, "a c"},
		"at most five":                 {relatives{"a": open, "b": open, "c": open, "d": open, "e": open, "f": open}, "a b c d e"},
		"up to a week after the end":   {relatives{"a": ended(7 * day), "b": ended(8 * day)}, "a"},
		"none that awaits its message": {relatives{"a": young(""), "b": young("c")}, "b"},
		"not its own":                  {relatives{"web": open}, ""},
		"not another scanner's":        {relatives{"a": func(s *spec) { s.Source.Provider = "rhacs" }}, ""},
		"none without a record":        {relatives{"a": func(s *spec) { s.History = nil }, "b": func(s *spec) { s.Evidence = nil }}, ""},
	} {
		c := newRunningSet(t, "CVE-1")
		c.now = now
		for workload, change := range test.relatives {
			f := c.finding.DeepCopy()
			f.Spec.Source.Name = workload
			f.Spec.Evidence.Digest = workload
			f.Spec.History.ChangeTime = ago(time.Duration(workload[0]) * time.Minute) // breaks ties in alphabetical order
			change(&f.Spec)
			f.Name = findings.IdentityOf(f).FindingName()
			c.others = append(c.others, f)
		}

		var picked []string
		for _, f := range newStep(nil, c.input()).relatives() {
			picked = append(picked, f.Spec.Source.Name)
		}
		NewWithT(t).Expect(strings.Join(picked, " ")).To(Equal(test.want), name)
	}
}
