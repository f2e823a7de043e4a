// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package scan

import (
	"testing"
	"time"

	. "github.com/onsi/gomega"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
)

func TestTheTimeoutCountsFromTheLastRequest(t *testing.T) {
	g := NewWithT(t)
	scan := &candorv1alpha1.CandidateScan{StartTime: metav1.NewTime(start)}
	g.Expect(Progress{}.Deadline(scan)).To(Equal(start.Add(15 * time.Minute)))
	g.Expect(Progress{LastRequest: start.Add(time.Hour)}.Deadline(scan)).To(Equal(start.Add(75 * time.Minute)))
}

func TestOnlyARequestedImageFailsAtTheDeadline(t *testing.T) {
	finished := map[string]Result{"a": found()}
	for name, test := range map[string]struct {
		progress   Progress
		isComplete bool
		want       map[string]Result
	}{
		"finished":    {Progress{Finished: finished}, true, finished},
		"unrequested": {Progress{Finished: finished, Unrequested: []string{"b"}}, false, finished},
		"running":     {Progress{Finished: finished, Running: []string{"b"}}, false, map[string]Result{"a": found(), "b": {}}},
	} {
		NewWithT(t).Expect(test.progress.IsComplete()).To(Equal(test.isComplete), name)
		NewWithT(t).Expect(test.progress.FinalResults()).To(Equal(test.want), name)
	}
}
