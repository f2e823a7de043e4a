// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package decide

import (
	"slices"

	"github.com/candor-dev/candor/internal/findings/reader"
)

// A scanner that reads only pod templates reports on an injected image only if a CronJob names it. That CronJob has no Pods, and its
// Finding stands for the injected containers in all namespaces.

// isInjected reports whether the Finding stands for injected containers, and one of them runs one of the digests.
func (s *step) isInjected(digests []string) bool {
	if s.ID.Kind != "CronJob" || len(digests) == 0 {
		return false
	}
	isInjected, err := s.Lookup.IsInjected(digests)
	s.lookedUp(err)
	return isInjected
}

// findOldSidecars returns a gap if the CronJob has a new image, and injected containers still run the previous one. The message names
// no Pod, because the Finding's readers may have no access to its namespace.
func (s *step) findOldSidecars() *reader.Gap {
	if !s.isAboutImage() || !s.HasDigests() {
		return nil
	}
	if replaced := slices.DeleteFunc(slices.Clone(s.lastReportedDigests()), s.HasScanned); !s.isInjected(replaced) {
		return nil
	}
	return &reader.Gap{IsStillRunning: true, Message: "Injected containers still run the CronJob's previous image. " +
		"To list their workloads, run: kubectl candor coverage -A"}
}
