// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package triage

// overlaps has, for each Record, the earlier Records of another scanner that have some of its IDs in the same container. The values are the
// numbers of those IDs.
type overlaps map[*Record]map[*Record]int

// findOverlaps compares the Records of each container, which must be adjacent.
func findOverlaps(records []*Record) overlaps {
	found := overlaps{}
	for len(records) > 0 {
		end, isShared := 1, false
		for end < len(records) && records[end].IsInSameContainer(records[0]) {
			isShared = isShared || records[end].Finding != records[0].Finding
			end++
		}
		if isShared {
			found.addContainer(records[:end])
		}
		records = records[end:]
	}
	return found
}

func (o overlaps) addContainer(records []*Record) {
	byID := map[string][]*Record{}
	for _, r := range records {
		o[r] = map[*Record]int{}
		for _, id := range r.IDs {
			for _, earlier := range byID[id] {
				if earlier.Finding != r.Finding {
					o[r][earlier]++
				}
			}
			byID[id] = append(byID[id], r)
		}
	}
}

// countNew returns the number of r's IDs that no other scanner's Record has added to a sum. isCounted reports whether the sum has a Record.
func (o overlaps) countNew(r *Record, isCounted func(*Record) bool) int {
	n := len(r.IDs)
	for earlier, shared := range o[r] {
		if isCounted(earlier) {
			n -= shared
		}
	}
	return max(n, 0) // an ID that has returned is in several earlier Records
}
