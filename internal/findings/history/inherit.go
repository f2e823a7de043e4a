// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package history

import (
	"cmp"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
)

// chooseInherited returns one record for each ID that is open in another Finding or was closed within ReturnWindow. It prefers a record
// that was announced and is not fixed, and then the earliest deadline.
func chooseInherited(items []Item, now time.Time) map[string]Item {
	distance := func(item Item) int {
		switch {
		case item.Suppressed:
			return 2
		case item.IsFixed():
			return 1
		default:
			return 0
		}
	}
	chosen := map[string]Item{}
	for _, item := range items {
		if item.Outcome != "" && now.Sub(item.ClosedTime.Time) > ReturnWindow {
			continue
		}
		other, exists := chosen[Key(item.ID)]
		if !exists || cmp.Or(cmp.Compare(distance(item), distance(other)), item.DeadlineStart().Compare(other.DeadlineStart())) < 0 {
			chosen[Key(item.ID)] = limitTimes(item, now)
		}
	}
	return chosen
}

// inherit returns the first record of an ID that another Finding knows, and its change, if any.
func inherit(known, current Item) (Item, candorv1alpha1.Change) {
	item := asOpen(known)
	item.ID, item.Change, item.ChangeTime, item.EarlierStates = current.ID, "", metav1.Time{}, ""
	item.OpenedTime = metav1.Time{}
	item.DeployedTime = metav1.Time{}
	item.ReturnedSoon = false
	switch {
	case known.Suppressed && !current.Suppressed: // no sink may have heard of the ID
		return item, candorv1alpha1.ChangeNew
	case known.IsFixed():
		return item, candorv1alpha1.ChangeReturned
	case known.Suppressed && !known.ChangeTime.Before(&known.SuppressionTime): // the change is announced when the suppression ends
		item.Change = known.Change
		item.ChangeTime = known.ChangeTime
		item.OpenedTime = known.OpenedTime
		return item, ""
	default:
		return item, ""
	}
}
