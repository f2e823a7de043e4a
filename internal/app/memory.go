// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package app

import (
	"fmt"
	"strconv"
)

// envContainerMemory is the variable in which the Deployment passes the container's memory limit, in bytes.
const envContainerMemory = "CONTAINER_MEMORY_LIMIT"

// Memory has the limits of the process, in bytes.
type Memory struct {
	// Container is zero if the limit is not known.
	Container int64
	// Target is the target for the garbage collector. It is zero if GOMEMLIMIT is set, or if the container's limit is not known.
	Target int64
}

// readMemory leaves a fifth of the limit for the memory that Go does not count, and for peaks. A rendering lowers the target further.
func readMemory(lookup func(string) (string, bool)) (Memory, error) {
	text, _ := lookup(envContainerMemory)
	if text == "" {
		return Memory{}, nil
	}
	limit, err := strconv.ParseInt(text, 10, 64)
	if err != nil || limit <= 0 {
		return Memory{}, fmt.Errorf("%s=%q: must be a number of bytes, such as 536870912", envContainerMemory, text)
	}
	if own, _ := lookup("GOMEMLIMIT"); own != "" {
		return Memory{Container: limit}, nil
	}
	return Memory{Container: limit, Target: limit / 5 * 4}, nil
}
