// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package imageupdate

import (
	"crypto/sha256"
	"encoding/base64"
	"slices"
	"strings"

	"k8s.io/apimachinery/pkg/util/sets"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/findings/history"
)

// A candidate's removedHashes is hashesPrefix, followed by one hash of hashLength characters for each ID. The prefix distinguishes an
// empty set from a missing one.
const (
	hashesPrefix = "1:"
	hashLength   = 8
	maxHashes    = (65536 - len(hashesPrefix)) / hashLength
)

// Removals holds the vulnerabilities that a candidate removes from the image of its ImageUpdate, whereas c.Removed covers the whole
// release. It includes unconfirmed removals, but no ID that is suppressed or that the policy does not select. Package nextstep uses it
// to decide whether an update fixes a given vulnerability.
type Removals struct{ hashes sets.Set[string] }

// RemovalsOf returns the removals of a Better or TradeOff candidate. The boolean is false if the candidate does not store them, for example
// because they are too many. Has is then false for every ID, even for one that c removes.
func RemovalsOf(c *candorv1alpha1.Candidate) (Removals, bool) {
	encoded, isStored := strings.CutPrefix(c.RemovedHashes, hashesPrefix)
	r := Removals{sets.New[string]()}
	for hash := range slices.Chunk([]byte(encoded), hashLength) {
		r.hashes.Insert(string(hash))
	}
	return r, isStored
}

// Has reports whether the candidate removes the vulnerability that has the given ID.
func (r Removals) Has(id string) bool { return r.hashes.Has(hashID(id)) }

func hashID(id string) string {
	sum := sha256.Sum256([]byte(history.Key(id)))
	return base64.RawURLEncoding.EncodeToString(sum[:])[:hashLength]
}

// encodeRemovals returns the value for removedHashes, which is empty if the IDs do not fit. Candidates need the hashes, because their Top
// lists are truncated. An ID that also remains is not removed.
func encodeRemovals(d difference) string {
	hashes := sets.New[string]()
	for _, e := range d.removed {
		hashes.Insert(hashID(e.ID))
	}
	for _, e := range d.remaining {
		hashes.Delete(hashID(e.ID))
	}
	if len(hashes) > maxHashes {
		return ""
	}
	return hashesPrefix + strings.Join(sets.List(hashes), "")
}

// replacesOwnImage reports whether the change with the given index in Changes is that of the ImageUpdate's own image.
func replacesOwnImage(c *candorv1alpha1.Candidate, image int) bool {
	if c.Chart == nil {
		return image == 0
	}
	return c.Chart.Images[image].To.Digest == c.Digest
}
