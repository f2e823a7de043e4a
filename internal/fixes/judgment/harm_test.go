// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package judgment

import candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"

func harms(harmType candorv1alpha1.HarmType) change {
	return func(u *update) {
		candidate(u).Chart = &candorv1alpha1.ChartUpdate{
			Name: "web", CurrentVersion: "1.0.0", Version: "1.2.0", Harms: []candorv1alpha1.Harm{{Type: harmType, Kind: "PersistentVolumeClaim", Name: "data"}},
		}
	}
}

func runsDigestOf(tag string) change {
	return func(u *update) { u.Status.RegistryCheck = &candorv1alpha1.RegistryCheck{RunningTag: tag} }
}

func newDigestOf(tag string) change {
	return func(u *update) {
		u.Spec.Image.Tag = tag
		candidate(u).Tag = tag
		other(u).Version = tag
	}
}
