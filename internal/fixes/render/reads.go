// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package render

import (
	"crypto/sha256"
	"encoding/binary"
	"iter"

	"k8s.io/apimachinery/pkg/util/sets"
)

// Access is what a rendering has learned about a path.
type Access byte

// A stored ReadSet depends on these values, so they must not change.
const (
	// LookedUp means that it has learned whether the path exists, and whether it is a file, a directory, a link or a submodule.
	LookedUp Access = 'p'
	// Listed means that it has learned the names and the kinds of a directory's entries.
	Listed Access = 'd'
	// Opened means that it has learned the content of a file, or the target of a link.
	Opened Access = 'f'
)

// With bytesPerRead, about one in 25,000 other paths seems to have been read. Beyond 1,000 reads, maxReadSet makes that more frequent.
const bytesPerRead, minReadSet, maxReadSet = 3, 8, 3000

// Reads collects what the renderings of one commit have read. The zero value is ready to use. It is not safe for concurrent use.
type Reads struct{ hashes sets.Set[readHash] }

// add does nothing if r is nil.
func (r *Reads) add(access Access, name string) {
	if r == nil {
		return
	}
	if r.hashes == nil {
		r.hashes = sets.New[readHash]()
	}
	r.hashes.Insert(hashRead(access, name))
}

// Set returns the reads so far.
func (r *Reads) Set() ReadSet {
	set := make(ReadSet, min(minReadSet+bytesPerRead*len(r.hashes), maxReadSet))
	for hash := range r.hashes {
		for index, mask := range hash.bits(len(set)) {
			set[index] |= mask
		}
	}
	return set
}

// ReadSet is a Bloom filter of reads, so it is small enough to be stored, and shows no path. An empty one has every read.
type ReadSet []byte

// MayHave is true for each read, and rarely for another one. The path of the root is ".".
func (s ReadSet) MayHave(access Access, name string) bool {
	if len(s) == 0 {
		return true
	}
	for index, mask := range hashRead(access, name).bits(len(s)) {
		if s[index]&mask == 0 {
			return false
		}
	}
	return true
}

type readHash [sha256.Size]byte

func hashRead(access Access, name string) readHash {
	return sha256.Sum256(append([]byte{byte(access)}, name...))
}

// bits yields the index and the mask of each of the read's eight bits in a set of the given size.
func (h readHash) bits(size int) iter.Seq2[int, byte] {
	return func(yield func(int, byte) bool) {
		for i := 0; i < len(h); i += 4 {
			bit := int(binary.BigEndian.Uint32(h[i:]) % uint32(8*size))
			if !yield(bit/8, 1<<(bit%8)) {
				return
			}
		}
	}
}
