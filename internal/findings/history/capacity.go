// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package history

// The measured need of the Findings that are no longer open. It follows from the first two rows under "Capacity" in
// docs/reference/figures.md: bytesPer10000 is the difference of their peaks for each 10,000 ended Findings, rounded up.
const (
	defaultMemoryLimit = 512 << 20
	defaultCapacity    = 15_000
	bytesPer10000      = 160 << 20
)

// Capacity returns the number of Findings that are not open for which a memory limit of the manager, in bytes, is sized.
func Capacity(memoryLimit int64) int64 {
	if memoryLimit < defaultMemoryLimit {
		return defaultCapacity * memoryLimit / defaultMemoryLimit
	}
	return defaultCapacity + (memoryLimit-defaultMemoryLimit)*10_000/bytesPer10000
}
