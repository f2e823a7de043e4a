// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package render

import "time"

// Limits of the program for one rendering. The program shares the memory of the manager's container, so GOMEMLIMIT can
// set a lower limit than MaxMemory.
const (
	MaxCPUTime = 20 * time.Second
	MaxMemory  = 192 << 20
)

// Exit codes of the program.
const (
	ExitTimeLimit   = 3
	ExitMemoryLimit = 4
)

// Task is the first line of JSON that the program reads. It then writes Messages, and reads a Reply to each one but the last.
type Task struct {
	Source   Source
	Versions []string
	CPUTime  time.Duration
}

// Message is a line of JSON that the program writes. One field is set.
type Message struct {
	// Stat and Read request a file or a directory. The root is ".".
	Stat, Read string
	// Chart requests an archive.
	Chart *Chart

	Rendering *Rendering
	Error     *Error
}

// Reply describes a file, a directory or a chart.
type Reply struct {
	// Path is the path after following symbolic links. It is empty if the file does not exist.
	Path  string
	IsDir bool
	// Submodule is set instead of Path if the file would be in a submodule.
	Submodule string `json:",omitempty"`
	// Content and Entries are set only for Read.
	Content []byte
	Entries []Entry
}
