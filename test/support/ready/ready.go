// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

// Package ready gives the pull requests in fixtures the dated evidence that the imageupdate controller stores.
package ready

import (
	"cmp"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/fixes/judgment"
)

// Confirm records a check of the tag at the given time, if u's pull request could be ready and has no such record. A scan without a date
// gets that time too, and a chart's resources count as compared.
func Confirm(u *candorv1alpha1.ImageUpdate, now time.Time) {
	if claimed := judgment.FindClaimed(u); claimed != nil && u.Status.Readiness == nil {
		claimed.ScanTime = cmp.Or(claimed.ScanTime, metav1.NewTime(now))
		if claimed.Chart != nil {
			claimed.Chart.ResourcesCompared = true
		}

		searched := u.DeepCopy() // most fixtures omit the candidates
		searched.Status.Candidates = []candorv1alpha1.Candidate{*claimed}
		u.Status.Readiness = judgment.NewReadiness(searched, claimed, judgment.TagCheck{}, now)
	}
}
