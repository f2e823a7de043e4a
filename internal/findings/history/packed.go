// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package history

import (
	"encoding/binary"
	"iter"
	"slices"
	"strings"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
)

// packedPrefix starts the IDs of a group that holds other groups. It is not valid UTF-8, so no stored ID has it.
const packedPrefix = "\xff"

// packedFields points to all fields of a group. In the packed form, each group is a list of the fields that differ from the previous
// group, which ends with endOfGroup. A field is its position in one byte, followed by its value:
//
//	text  the length in four bytes, and the text
//	time  the Unix seconds in eight bytes
//	flag  nothing, because it can only have changed to its opposite
type packedFields struct {
	texts [10]*string
	times [18]*metav1.Time
	flags [6]*bool
}

const firstTime, firstFlag, endOfGroup = 10, 28, 0xff

func fieldsOf(g *candorv1alpha1.EntryGroup) packedFields {
	f := packedFields{
		texts: [...]*string{
			&g.IDs, (*string)(&g.Severity), (*string)(&g.Rating), (*string)(&g.Change), (*string)(&g.LoweredFrom), (*string)(&g.Exception),
			(*string)(&g.Outcome), &g.FixedBy, &g.ExploitedDate, &g.EarlierStates,
		},
		times: [18]*metav1.Time{&g.DueTime},
		flags: [...]*bool{&g.Unrated, &g.ReturnedSoon, &g.NoFix, &g.Suppressed, &g.Exploited, &g.Unconfirmed},
	}
	others := times(&g.EntryDates)
	copy(f.times[1:], others[:])
	return f
}

// Pack returns the compact form of a history's open or closed list, for a program that keeps many histories in memory. A group takes more
// than 600 bytes, although most of its fields are unset. Packed, it takes about 40 bytes in addition to its IDs.
//
// The result is empty if groups is. Otherwise, only Groups and the functions that are built on it can read the result, which must never be
// stored.
func Pack(groups []candorv1alpha1.EntryGroup) []candorv1alpha1.EntryGroup {
	if len(groups) == 0 {
		return nil
	}

	var previous, current candorv1alpha1.EntryGroup
	before, after := fieldsOf(&previous), fieldsOf(&current)
	data := append(make([]byte, 0, 8<<10), packedPrefix...)
	for _, current = range groups {
		for i, text := range after.texts {
			if *text != *before.texts[i] {
				data = binary.BigEndian.AppendUint32(append(data, byte(i)), uint32(len(*text)))
				data = append(data, *text...)
			}
		}
		for i, t := range after.times {
			if t.Unix() != before.times[i].Unix() {
				data = binary.BigEndian.AppendUint64(append(data, byte(firstTime+i)), uint64(t.Unix()))
			}
		}
		for i, flag := range after.flags {
			if *flag != *before.flags[i] {
				data = append(data, byte(firstFlag+i))
			}
		}
		data = append(data, endOfGroup)
		previous = current
	}
	return []candorv1alpha1.EntryGroup{{IDs: string(data)}}
}

// Groups yields the groups in a history's open or closed list, whether or not it is packed. Packed times are in UTC, and are whole seconds.
func Groups(list []candorv1alpha1.EntryGroup) iter.Seq[candorv1alpha1.EntryGroup] {
	return func(yield func(candorv1alpha1.EntryGroup) bool) {
		if len(list) != 1 || !strings.HasPrefix(list[0].IDs, packedPrefix) {
			slices.Values(list)(yield)
			return
		}

		var group candorv1alpha1.EntryGroup
		fields := fieldsOf(&group)
		for data := list[0].IDs[len(packedPrefix):]; data != ""; {
			position := data[0]
			data = data[1:]

			switch {
			case position < firstTime:
				end := 4 + binary.BigEndian.Uint32([]byte(data[:4]))
				*fields.texts[position], data = data[4:end], data[end:]
			case position < firstFlag:
				seconds := int64(binary.BigEndian.Uint64([]byte(data[:8])))
				fields.times[position-firstTime].Time, data = time.Unix(seconds, 0).UTC(), data[8:]
			case position < endOfGroup:
				*fields.flags[position-firstFlag] = !*fields.flags[position-firstFlag]
			case !yield(group):
				return
			}
		}
	}
}

// HasGroup reports whether a history's open or closed list has a group that matches.
func HasGroup(list []candorv1alpha1.EntryGroup, matches func(candorv1alpha1.EntryGroup) bool) bool {
	for group := range Groups(list) {
		if matches(group) {
			return true
		}
	}
	return false
}

// Items yields each ID in a history's open or closed list. Unlike OpenEntries, it needs no memory for all of them.
func Items(list []candorv1alpha1.EntryGroup) iter.Seq[Item] {
	return func(yield func(Item) bool) {
		for group := range Groups(list) {
			item := NewItem("", group.EntryDates)
			for _, item.ID = range SplitIDs(group.IDs) {
				if !yield(item) {
					return
				}
			}
		}
	}
}
