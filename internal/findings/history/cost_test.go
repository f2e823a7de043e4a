// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

// The race detector changes how much a program allocates.
//go:build !race

package history

import (
	"runtime"
	"testing"

	. "github.com/onsi/gomega"

	"github.com/candor-dev/candor/internal/findings"
	"github.com/candor-dev/candor/internal/findings/policy"
)

// One new CVE can change every history in a cluster.
func TestANewIDAllocatesAtMost5KiBForEachRecordedID(t *testing.T) {
	const recorded = 1000
	g := NewWithT(t)
	filter := policy.Filter{MinRank: findings.High}
	entries := manyEntries(recorded+1, findings.High, "CVE-2026-%d")
	previous := Update(nil, scanWith(filter, entries[:recorded]), onDay(0)).History
	scan := scanWith(filter, entries)

	var before, after runtime.MemStats
	runtime.ReadMemStats(&before)
	result := Update(previous, scan, onDay(1))
	runtime.ReadMemStats(&after)

	g.Expect(result.Opened).To(HaveLen(1))
	g.Expect((after.TotalAlloc - before.TotalAlloc) / recorded).To(BeNumerically("<=", 5<<10))
}
