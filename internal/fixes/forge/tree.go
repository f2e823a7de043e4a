// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package forge

import (
	"errors"
	"path"
	"slices"
	"strings"
)

// maxEntries is the maximum number of entries in one listing.
const maxEntries = 10_000

// ErrTooManyFiles is returned if a directory is too large to list.
var ErrTooManyFiles = errors.New("the directory has too many files")

// listFiles implements Repository.ListFiles. It descends one directory at a time, because a whole repository can be too large to list.
// The list function returns the entries of a directory, with their full paths.
func listFiles(commit, target string, list func(directory File, isRecursive bool) ([]File, error)) ([]File, error) {
	current := File{ID: commit, Mode: "040000"}
	for name := range strings.FieldsFuncSeq(target, func(r rune) bool { return r == '/' }) {
		if !current.isDirectory() {
			return nil, nil
		}
		entries, err := list(current, false)
		i := slices.IndexFunc(entries, func(f File) bool { return f.Path == path.Join(current.Path, name) })
		if err != nil || i < 0 {
			return nil, err
		}
		current = entries[i]
	}
	files := []File{current}
	if current.isDirectory() {
		var err error
		if files, err = list(current, true); err != nil {
			return nil, err
		}
	}
	return slices.DeleteFunc(files, func(f File) bool { return !strings.HasPrefix(f.Mode, "100") }), nil // links and submodules too
}

func (f File) isDirectory() bool { return strings.TrimPrefix(f.Mode, "0") == "40000" }
