// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

// Package errortext compares the errors that collectors report about their configuration.
package errortext

import "regexp"

// position matches "40:17: " and "config.alloy:40:17: " from Alloy, and "line 40: " from a YAML parser.
var position = regexp.MustCompile(`(^|\s)(?:(?:\S*:)?\d+:\d+: |line \d+: )+`)

// WithoutPositions removes lines and columns from an error. They refer to the combination of all of a collector's pipelines, so they differ
// between collectors and move when another pipeline changes. The result is hashed into the IDs of entries, so it must not change.
func WithoutPositions(message string) string { return position.ReplaceAllString(message, "$1") }
