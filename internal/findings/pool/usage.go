// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package pool

import "github.com/candor-dev/candor/internal/findings"

// A floor is the lowest rank whose entries are kept. At findings.Unknown, all entries are kept.
const (
	// nothing is the floor at which no entries are kept.
	nothing = findings.Critical + 1
	floors  = int(nothing) + 1
)

// Estimates of memory usage, in bytes. They add up to the heap during a restart, when all queues are full.
const (
	reportBytes = 512
	// subjectBytes includes the indexes, and the workload's cached Deployment and ReplicaSet.
	subjectBytes = 1280
	// findingBytes is counted for each subject that has entries.
	findingBytes = 4096
	contentBytes = 640
	entryBytes   = 16
	textBytes    = 80
)

// usage is the number of bytes that are needed at each floor.
type usage [floors]int

// add counts bytes that are needed as long as entries of the given rank are kept.
func (u *usage) add(rank findings.Rank, bytes int) {
	for floor := range rank + 1 {
		u[floor] += bytes
	}
}

// budget is the memory of a namespace or of the cluster.
type budget struct {
	limit int
	// need does not depend on the current floor, so it shows whether a lower floor would fit.
	need  usage
	users map[*content]int32
	floor findings.Rank
}

// count adds a report to the budget if sign is 1, and removes it if sign is -1.
func (b *budget) count(r *Report, sign int, costOf func(*content) *usage) {
	b.need.add(nothing, sign*(reportBytes+len(r.parts)*subjectBytes))
	for _, part := range r.parts {
		c := part.content
		if c == nil {
			continue
		}
		isOnlyUser := b.users[c] == 0
		if b.users[c] += int32(sign); b.users[c] == 0 {
			delete(b.users, c)
			isOnlyUser = true
		}
		for floor, bytes := range costOf(c) {
			if isOnlyUser {
				b.need[floor] += sign * bytes
			}
			if c.counts[floor] > 0 {
				b.need[floor] += sign * findingBytes
			}
		}
	}
}

// lowestFloor returns the lowest floor that needs at most the given number of bytes, or findings.Critical if there is none.
func (b *budget) lowestFloor(bytes int) findings.Rank {
	floor := findings.Unknown
	for floor < findings.Critical && b.need[floor] > bytes {
		floor++
	}
	return floor
}

// raiseFloor raises the floor until the reports fit, and reports whether it has changed.
func (b *budget) raiseFloor() bool {
	previous := b.floor
	b.floor = max(b.floor, b.lowestFloor(b.limit))
	return b.floor != previous
}

// lowerFloor lowers the floor as far as possible, and returns the number of bytes that are free for CRITICAL entries. It leaves a tenth of
// the limit unused, so that small changes do not move the floor back and forth.
func (b *budget) lowerFloor() (free int) {
	target := b.limit - b.limit/10
	b.floor = min(b.floor, b.lowestFloor(target))
	return target - b.need[findings.Critical]
}

func (b *budget) isFull() bool { return b.need[findings.Critical] > b.limit }
