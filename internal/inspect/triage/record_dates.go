// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package triage

import (
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/findings/history"
)

// RecordDates holds those fields of the IDs' EntryDates that queries need. All of them would take more memory than the rest of a page.
type RecordDates struct {
	Severity                                   candorv1alpha1.Severity
	Change                                     candorv1alpha1.Change
	Outcome                                    candorv1alpha1.Outcome
	Exception                                  candorv1alpha1.ScannerException
	FixedBy                                    string
	FirstSeenTime, SuppressionTime, ClosedTime metav1.Time
	NoFix, Suppressed                          bool

	earlierStates string
	timeToFix     time.Duration
}

func newRecordDates(d *candorv1alpha1.EntryDates) RecordDates {
	return RecordDates{
		Severity: d.Severity, Change: d.Change, Outcome: d.Outcome, Exception: d.Exception, FixedBy: d.FixedBy,
		FirstSeenTime: d.FirstSeenTime, SuppressionTime: d.SuppressionTime, ClosedTime: d.ClosedTime, NoFix: d.NoFix, Suppressed: d.Suppressed,
		earlierStates: d.EarlierStates, timeToFix: history.Item{EntryDates: *d}.TimeToFix(),
	}
}

// EarlierStateAt returns the state that the IDs had at a time, or the zero value if no state has ended since.
func (d *RecordDates) EarlierStateAt(t time.Time) candorv1alpha1.EntryDates {
	state, _ := history.StateAt(candorv1alpha1.EntryDates{EarlierStates: d.earlierStates}, t)
	return state
}

func (d *RecordDates) absences() []history.Absence {
	return history.Absences(&candorv1alpha1.EntryDates{EarlierStates: d.earlierStates})
}
