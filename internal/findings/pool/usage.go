// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package pool

import (
	"slices"

	"github.com/candor-dev/candor/internal/findings"
)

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
	// revisionBytes is counted for each cached ReplicaSet or ReplicationController without replicas.
	revisionBytes = 512
	entryBytes    = 16
	passBytes     = 8
	textBytes     = 80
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
	need usage
	// users counts the subjects that share a content, by the lowest floor that they are counted for.
	users map[*content][floors]int32
	floor findings.Rank
}

func newBudget(limit int) budget { return budget{limit: limit, users: map[*content][floors]int32{}} }

// count adds a report to the budget if sign is 1, and removes it if sign is -1. It ignores the entries below from.
func (b *budget) count(r *Report, sign int, from findings.Rank, costOf func(*content) *usage) {
	b.need.add(nothing, sign*(reportBytes+len(r.parts)*subjectBytes))
	for _, part := range r.parts {
		c := part.content
		if c == nil {
			continue
		}
		users := b.users[c]
		before := lowestUsed(users)
		users[from] += int32(sign)
		after := lowestUsed(users)
		if b.users[c] = users; after < 0 {
			delete(b.users, c)
		}
		for floor := range floors {
			if before >= 0 {
				b.need[floor] -= costOf(c)[max(floor, before)]
			}
			if after >= 0 {
				b.need[floor] += costOf(c)[max(floor, after)]
			}
			if c.counts[max(findings.Rank(floor), from)] > 0 {
				b.need[floor] += sign * findingBytes
			}
		}
	}
}

// lowestUsed returns the lowest floor that has users, or -1.
func lowestUsed(users [floors]int32) int {
	return slices.IndexFunc(users[:], func(n int32) bool { return n > 0 })
}

// lowestFloor returns the lowest floor that needs at most the given number of bytes, or findings.Critical if there is none.
func (b *budget) lowestFloor(bytes int) findings.Rank {
	floor := findings.Unknown
	for floor < findings.Critical && b.need[floor] > bytes {
		floor++
	}
	return floor
}

// raisedFloor returns the floor at which the reports fit. It is not below the current floor.
func (b *budget) raisedFloor() findings.Rank { return max(b.floor, b.lowestFloor(b.limit)) }

// loweredFloor returns the lowest possible floor, and the number of bytes that are free for CRITICAL entries. It leaves a tenth of the
// limit unused, so that small changes do not move the floor back and forth.
func (b *budget) loweredFloor() (floor findings.Rank, free int) {
	target := b.limit - b.limit/10
	return min(b.floor, b.lowestFloor(target)), target - b.need[findings.Critical]
}

func (b *budget) isFull() bool { return b.need[findings.Critical] > b.limit }
