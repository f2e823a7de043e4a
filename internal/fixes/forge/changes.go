// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package forge

import (
	"context"
	"maps"
	"path"
	"slices"

	"github.com/candor-dev/candor/internal/fixes/render"
)

// HasChanged reports whether the reads that were made in another commit can have another result in t. It lists only the directories that
// differ between the two commits, and that the reads have entered.
func (t *Tree) HasChanged(ctx context.Context, other *Tree, reads render.ReadSet) (bool, error) {
	if t.commit == other.commit {
		return false, nil
	}
	return t.hasChangedIn(ctx, other, reads, "")
}

func (t *Tree) hasChangedIn(ctx context.Context, other *Tree, reads render.ReadSet, directory string) (bool, error) {
	kinds, err := t.listKinds(ctx, directory)
	if err != nil {
		return false, err
	}
	otherKinds, err := other.listKinds(ctx, directory)
	if err != nil {
		return false, err
	}

	if !maps.Equal(kinds, otherKinds) && reads.MayHave(render.Listed, path.Clean(directory)) {
		return true, nil
	}

	names := slices.AppendSeq(slices.Collect(maps.Keys(kinds)), maps.Keys(otherKinds))
	slices.Sort(names)
	for _, name := range slices.Compact(names) {
		if t.listed[name] == other.listed[name] || !reads.MayHave(render.LookedUp, name) {
			continue
		}

		switch {
		case kinds[name] != otherKinds[name]: // one of them can be missing
			return true, nil
		case kinds[name].IsDir:
			if hasChanged, err := t.hasChangedIn(ctx, other, reads, name); hasChanged || err != nil {
				return hasChanged, err
			}
		case reads.MayHave(render.Opened, name):
			return true, nil
		}
	}
	return false, nil
}

// listKinds returns the entries of a directory by their paths.
func (t *Tree) listKinds(ctx context.Context, directory string) (map[string]render.Entry, error) {
	entries, err := t.List(ctx, directory)

	byPath := make(map[string]render.Entry, len(entries))
	for _, e := range entries {
		byPath[path.Join(directory, e.Name)] = e
	}
	return byPath, err
}
