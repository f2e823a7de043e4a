// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package pool

import (
	"crypto/sha256"
	"slices"
	"strings"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/findings"
)

// packedEntry is an entry as two strings, which many images can share. rest has a header of one byte each for the rank, the flags, the
// ecosystem and the part, followed by the texts. Providers remove control characters, so a text cannot contain the separator.
// id also has the title, which is therefore stored once for all packages and images.
type packedEntry struct{ id, rest string }

const (
	headerBytes = 4
	separator   = "\x00"
	eventFlag   = 1
	errorFlag   = 2
	scoredFlag  = 4
	// exceptionShift is the position of the entry's index in exceptions among the flags.
	exceptionShift = 3
)

var exceptions = []candorv1alpha1.ScannerException{"", candorv1alpha1.ExceptionDeferral, candorv1alpha1.ExceptionFalsePositive}

func (e packedEntry) rank() findings.Rank { return findings.Rank(e.rest[0]) }

func (e packedEntry) isSystemPackage() bool { return findings.Part(e.rest[3]) == findings.PartOS }

// untitledBytes returns the length of e without its title.
func (e packedEntry) untitledBytes() int { return strings.Index(e.id, separator) + len(e.rest) }

// packEntries returns entries without their exploit data. The results share one allocation.
func packEntries(entries []findings.Entry) []packedEntry {
	size := 0
	for _, e := range entries {
		size += len(e.ID) + len(separator) + len(e.Title)
		size += headerBytes + len(e.Package) + len(e.Installed) + len(e.Fixed) + len(e.Source) + len(e.Message) + len(e.File) + 6*len(separator)
	}
	var b strings.Builder
	b.Grow(size)
	packed := make([]packedEntry, len(entries))
	for i, e := range entries {
		idStart := b.Len()
		b.WriteString(e.ID)
		b.WriteString(separator)
		b.WriteString(e.Title)
		start, flags := b.Len(), byte(0)
		if e.IsEvent {
			flags |= eventFlag
		}
		if e.IsError {
			flags |= errorFlag
		}
		if e.IsScored {
			flags |= scoredFlag
		}
		flags |= byte(slices.Index(exceptions, e.Exception)) << exceptionShift //nolint:gosec // there are three values
		b.Write([]byte{byte(e.Rank), flags, byte(e.Ecosystem), byte(e.Part)})  //nolint:gosec // there are five ranks
		for _, text := range [...]string{e.Package, e.Installed, e.Fixed, e.Source, e.Message, e.File} {
			b.WriteString(text)
			b.WriteString(separator)
		}
		packed[i] = packedEntry{b.String()[idStart:start], b.String()[start:]}
	}
	return packed
}

func unpackEntries(entries []entry) []findings.Entry {
	list := make([]findings.Entry, len(entries))
	for i, stored := range entries {
		e, header, texts := &list[i], stored.rest.value[:headerBytes], stored.rest.value[headerBytes:]
		e.ID, e.Title, _ = strings.Cut(stored.id.value, separator)
		e.Rank, e.Ecosystem, e.Part = findings.Rank(header[0]), findings.Ecosystem(header[2]), findings.Part(header[3])
		e.IsEvent, e.IsError = header[1]&eventFlag != 0, header[1]&errorFlag != 0
		e.IsScored = header[1]&scoredFlag != 0
		e.Exception = exceptions[header[1]>>exceptionShift]
		for _, text := range [...]*string{&e.Package, &e.Installed, &e.Fixed, &e.Source, &e.Message, &e.File} {
			*text, texts, _ = strings.Cut(texts, separator)
		}
	}
	return list
}

func copyEntries(entries []entry) []packedEntry {
	packed := make([]packedEntry, len(entries))
	for i, e := range entries {
		packed[i] = packedEntry{e.id.value, e.rest.value}
	}
	return packed
}

func hashEntries(entries []packedEntry) findings.Content {
	h, line := sha256.New(), make([]byte, 0, 512)
	for _, e := range entries {
		h.Write(append(append(append(line, e.id...), separator...), e.rest...))
	}
	return findings.Content(h.Sum(line))
}
