// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package render

import (
	"context"
	"fmt"
	"path"
	"slices"
	"strings"
)

const (
	// MaxReads limits the requests of one Files to its Tree.
	MaxReads = 2000
	// MaxBytes limits the total size of the files that one Files reads.
	MaxBytes = 32 << 20

	maxLinks = 16
)

// Files reads a Tree on demand, and each file and directory only once. It is not safe for concurrent use.
type Files struct {
	tree        Tree
	reads       *Reads
	directories map[string][]Entry
	contents    map[string][]byte
	size        int
}

// NewFiles returns the Files of a Tree. It reads nothing yet, and adds all that its callers learn to reads, which can be nil.
func NewFiles(tree Tree, reads *Reads) *Files {
	return &Files{tree: tree, reads: reads, directories: map[string][]Entry{}, contents: map[string][]byte{}}
}

// Stat follows symbolic links and describes a path. A link that leaves the repository is an *Error. A nil Files has no files.
func (f *Files) Stat(ctx context.Context, name string) (Reply, error) {
	if f == nil {
		return Reply{}, nil
	}
	current, remaining := Reply{Path: ".", IsDir: true}, strings.Split(path.Clean(name), "/")
	var links []string
	for len(remaining) > 0 {
		next := remaining[0]
		remaining = remaining[1:]
		switch {
		case !current.IsDir:
			return Reply{}, nil
		case next == "" || next == ".":
			continue
		case next == ".." && current.Path != ".":
			current.Path = path.Dir(current.Path)
			continue
		case next == ".." && len(links) > 0:
			return Reply{}, linkOutside(links[len(links)-1])
		}
		found := path.Join(current.Path, next)
		f.reads.add(LookedUp, found)
		entries, err := f.list(ctx, current.Path)
		i := slices.IndexFunc(entries, func(e Entry) bool { return e.Name == next })
		if err != nil || i < 0 {
			return Reply{}, err
		}
		if entries[i].IsSubmodule {
			return Reply{Submodule: found}, nil
		}
		if !entries[i].IsLink {
			current = Reply{Path: found, IsDir: entries[i].IsDir}
			continue
		}
		target, err := f.read(ctx, found)
		if err != nil {
			return Reply{}, err
		}
		links = append(links, found)
		if path.IsAbs(string(target)) {
			return Reply{}, linkOutside(found)
		}
		if len(links) > maxLinks {
			return Reply{}, &Error{Cause: Invalid, Message: fmt.Sprintf("The symbolic link %s is part of a cycle. Remove it.", found)}
		}
		remaining = append(strings.Split(string(target), "/"), remaining...)
	}
	return current, nil
}

// Read is like Stat, but also returns the content or the entries. Callers must not change them.
func (f *Files) Read(ctx context.Context, name string) (Reply, error) {
	reply, err := f.Stat(ctx, name)
	switch {
	case err != nil || reply.Path == "":
	case reply.IsDir:
		f.reads.add(Listed, reply.Path)
		reply.Entries, err = f.list(ctx, reply.Path)
		reply.Entries = slices.DeleteFunc(slices.Clone(reply.Entries), func(e Entry) bool { return e.IsSubmodule })
	default:
		reply.Content, err = f.read(ctx, reply.Path)
	}
	return reply, err
}

func (f *Files) list(ctx context.Context, directory string) ([]Entry, error) {
	if entries, isCached := f.directories[directory]; isCached {
		return entries, nil
	}
	if err := f.checkLimits(); err != nil {
		return nil, err
	}
	entries, err := f.tree.List(ctx, path.Clean("/" + directory)[1:])
	if err != nil {
		return nil, err
	}
	f.directories[directory] = slices.SortedFunc(slices.Values(entries), func(a, b Entry) int { return strings.Compare(a.Name, b.Name) })
	return f.directories[directory], nil
}

func (f *Files) read(ctx context.Context, name string) ([]byte, error) {
	f.reads.add(Opened, name)
	if content, isCached := f.contents[name]; isCached {
		return content, nil
	}
	if err := f.checkLimits(); err != nil {
		return nil, err
	}
	content, err := f.tree.Read(ctx, name)
	if err != nil {
		return nil, err
	}
	f.contents[name], f.size = content, f.size+len(content)
	return content, nil
}

func (f *Files) checkLimits() error {
	if len(f.directories)+len(f.contents) < MaxReads && f.size < MaxBytes {
		return nil
	}
	return &Error{Cause: SizeLimit, Message: fmt.Sprintf(
		"The rendering needs more than %d files or %d MiB. Deploy the workload from a smaller directory.", MaxReads, MaxBytes>>20)}
}

func linkOutside(link string) error {
	return &Error{Cause: LinkOutside, Message: fmt.Sprintf("The symbolic link %s leaves the repository. Replace it with the file.", link)}
}
