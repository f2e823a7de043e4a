// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package manifest

import (
	"fmt"
	"math/rand/v2"
	"slices"
	"strings"
	"testing"

	. "github.com/onsi/gomega"
)

// restoreAfter undoes the edit from original to edited in current.
func restoreAfter(original, edited, current string) (string, bool) {
	restored, isRestored := Restore([]byte(original), []byte(current), ParseDiff(diff("a.yaml", original, edited))["a.yaml"])
	return string(restored), isRestored
}

func TestParseDiffReadsEachFile(t *testing.T) {
	text := diff("a.yaml", "x\ntag: 1\ndigest: a\n", "x\ntag: 2\ndigest: b\n") + diff("b c.yaml", "-- a/1\n", "-- a/2\n")

	NewWithT(t).Expect(ParseDiff(text)).To(Equal(map[string][]LineChange{
		"a.yaml":   {{2, "tag: 1", "tag: 2"}, {3, "digest: a", "digest: b"}},
		"b c.yaml": {{1, "-- a/1", "-- a/2"}},
	}))
}

func TestRestoreUndoesOnlyTheEdit(t *testing.T) {
	const refused = ""
	for name, c := range map[string]struct{ original, edited, current, want string }{
		"no later commit":     {"a:\n tag: 1\n", "a:\n tag: 2\n", "a:\n tag: 2\n", "a:\n tag: 1\n"},
		"a later value":       {"a:\n tag: 1\n", "a:\n tag: 2\n", "a:\n tag: 3\n", refused},
		"a deleted file":      {"a:\n tag: 1\n", "a:\n tag: 2\n", "", refused},
		"a new final newline": {"a:\n tag: 1", "a:\n tag: 2", "a:\n tag: 2\nb: 1\n", "a:\n tag: 1\nb: 1\n"},
		"other line endings":  {"a:\r\n tag: 1\r\n", "a:\r\n tag: 2\r\n", "a:\n tag: 2\n", "a:\n tag: 1\n"},
		"a byte order mark":   {"\ufefftag: 1\n", "\ufefftag: 2\n", "\ufeff# new\ntag: 2\n", "\ufeff# new\ntag: 1\n"},
		"a line separator in a comment": {
			"# a\u2028# b\n tag: 1\nb:\n tag: 1\n", "# a\u2028# b\n tag: 2\nb:\n tag: 1\n", "# a\u2028# b\n tag: 2\nb:\n tag: 1\n", "# a\u2028# b\n tag: 1\nb:\n tag: 1\n",
		},
		"production has followed in the same file": {
			"staging:\n tag: 1\nprod:\n tag: 1\n", "staging:\n tag: 2\nprod:\n tag: 1\n", "staging:\n tag: 2\nprod:\n tag: 2\n", "staging:\n tag: 1\nprod:\n tag: 2\n",
		},
		"staging has moved on in the same file": {
			"staging:\n tag: 2\nprod:\n tag: 1\n", "staging:\n tag: 2\nprod:\n tag: 2\n", "staging:\n tag: 3\nprod:\n tag: 2\n", "staging:\n tag: 3\nprod:\n tag: 1\n",
		},
		"only production has the line now": {
			"staging:\n tag: 1\nprod:\n tag: 1\n", "staging:\n tag: 2\nprod:\n tag: 1\n", "staging:\n tag: 3\nprod:\n tag: 2\n", refused,
		},
		"the item is deleted, and the next one looks the same": {
			"list:\n- tag: 1\n  name: a\n- tag: 2\n  name: b\n", "list:\n- tag: 2\n  name: a\n- tag: 2\n  name: b\n", "list:\n- tag: 2\n  name: b\n", refused,
		},
		"two equal lines were edited":              {"a:\n- x:1\n- x:1\n", "a:\n- x:2\n- x:2\n", "a:\n- x:2\n# new\n- x:2\n", "a:\n- x:1\n# new\n- x:1\n"},
		"the second of two equal lines was edited": {"a:\n- x:2\n- x:1\n", "a:\n- x:2\n- x:2\n", "# new\na:\n- x:2\n- x:2\n", "# new\na:\n- x:2\n- x:1\n"},
		"such lines may have changed places":       {"a:\n- x:2\n- x:1\n", "a:\n- x:2\n- x:2\n", "a:\n- x:2\n# new\n- x:2\n", refused},
	} {
		t.Run(name, func(t *testing.T) {
			g := NewWithT(t)
			restored, isRestored := restoreAfter(c.original, c.edited, c.current)
			g.Expect(isRestored).To(Equal(c.want != refused))
			g.Expect(restored).To(Equal(c.want))
		})
	}
}

func TestRestoreRefusesChangesThatDoNotFitTheOriginal(t *testing.T) {
	for _, changes := range [][]LineChange{nil, {{0, "tag: 1", "tag: 2"}}, {{9, "tag: 1", "tag: 2"}}, {{1, "tag: 0", "tag: 2"}}} {
		_, isRestored := Restore([]byte("tag: 1\n"), []byte("tag: 2\n"), changes)
		NewWithT(t).Expect(isRestored).To(BeFalse(), "%v", changes)
	}
}

// listItem has few possible values, so that most lines of a listFile are repeated.
type listItem struct{ name, replicas, tag, port, comments int }

type listFile struct {
	items           []listItem
	prefix, newline string
	isNameLast      bool
}

func (f listFile) String() string {
	text := f.prefix + "services:\n"
	for _, item := range f.items {
		name, values := fmt.Sprintf("  name: app%d\n", item.name), fmt.Sprintf("  replicas: %d\n  tag: 1.0.%d\n  port: %d\n", item.replicas, item.tag, item.port)
		if f.isNameLast {
			name, values = values, name
		}
		text += strings.Repeat("# note\n", item.comments) + "-\n" + name + values
	}
	return strings.ReplaceAll(text, "\n", f.newline)
}

// withTag returns a copy in which the first item that was ever added has a tag, if it still exists.
func (f listFile) withTag(tag int) listFile {
	f.items = slices.Clone(f.items)
	for i := range f.items {
		if f.items[i].name == 0 {
			f.items[i].tag = tag
		}
	}
	return f
}

func TestRestoreNeverChangesAnotherLine(t *testing.T) {
	const runs = 4000
	var intact, restoredCount int

	for seed := range uint64(runs) {
		random, names := rand.New(rand.NewPCG(seed, 0)), 0
		file := listFile{
			prefix: []string{"", byteOrderMark}[random.IntN(2)], newline: []string{"\n", "\r\n", "\r"}[random.IntN(3)], isNameLast: random.IntN(2) == 0,
		}
		add := func() {
			file.items = slices.Insert(file.items, random.IntN(len(file.items)+1), listItem{names, random.IntN(3), random.IntN(3), random.IntN(3), 0})
			names++
		}
		for range 2 + random.IntN(5) {
			add()
		}

		original, edited := file.withTag(0).String(), file.withTag(1).String()
		file = file.withTag(1)
		for range random.IntN(5) {
			i, j := random.IntN(len(file.items)), random.IntN(len(file.items))
			switch random.IntN(7) {
			case 0:
				add()
			case 1:
				file.items = slices.Delete(file.items, i, min(i+1, len(file.items)-1))
			case 2:
				file.items[i], file.items[j] = file.items[j], file.items[i]
			case 3:
				file.items[i].comments++
			case 4:
				file.items[i].replicas, file.items[i].port = random.IntN(3), random.IntN(3)
			default:
				file.items[i].tag = random.IntN(3)
			}
		}

		isIntact := slices.ContainsFunc(file.items, func(item listItem) bool { return item.name == 0 && item.tag == 1 })
		restored, isRestored := restoreAfter(original, edited, file.String())
		if isRestored && (!isIntact || restored != file.withTag(0).String()) {
			t.Fatalf("seed %d: edited %q, current %q, restored %q", seed, edited, file, restored)
		}

		if isIntact {
			intact++
		}
		if isRestored {
			restoredCount++
		}
	}

	t.Logf("Restored %d of %d files that still had the value", restoredCount, intact)
	NewWithT(t).Expect(restoredCount).To(BeNumerically(">", intact*3/4))
}
