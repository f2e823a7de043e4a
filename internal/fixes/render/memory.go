// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package render

import (
	"errors"
	"fmt"
	"os"
	"runtime/debug"
	"runtime/metrics"
	"time"
)

const (
	// minMemory is the least memory with which the program starts.
	minMemory = 48 << 20
	// containerOverhead is the memory that neither Go runtime counts, such as that of the kernel and of the executables.
	containerOverhead = 32 << 20
	// managerHeadroom lets the manager allocate during a rendering without collecting garbage all the time.
	managerHeadroom = 16 << 20
	watchInterval   = 10 * time.Millisecond
)

// errNoMemory is not the fault of the Source, which can be rendered later.
var errNoMemory = errors.New("the manager's container has too little free memory for this rendering, so raise its memory limit")

// footprint returns the peak of a program that ends at the given memory. It notices that limit only after an allocation.
func footprint(memory int64) int64 { return memory * 4 / 3 }

// divideMemory returns the program's limit and the manager's target, which together fit the container. used is the manager's memory.
func divideMemory(container, used int64) (program, manager int64) {
	available := container - containerOverhead
	manager = max(available-footprint(MaxMemory), used+managerHeadroom)
	return (available - manager) * 3 / 4, manager
}

// reserveMemory returns the program's limit, and lowers the manager's target until restore is called. The caller must hold the slot.
func (r *Renderer) reserveMemory() (limit int64, restore func(), err error) {
	if r.ContainerMemory == 0 {
		return MaxMemory, func() {}, nil
	}
	usedMemory := NewMemoryGauge()
	limit, target := divideMemory(r.ContainerMemory, usedMemory())
	if limit < MaxMemory {
		debug.FreeOSMemory()
		limit, target = divideMemory(r.ContainerMemory, usedMemory())
	}
	if limit < minMemory {
		return 0, nil, errNoMemory
	}
	usual := debug.SetMemoryLimit(-1)
	debug.SetMemoryLimit(min(usual, target))
	return limit, func() { debug.SetMemoryLimit(usual) }, nil
}

// NewMemoryGauge returns a function that reads the memory that the Go runtime of this process holds. The function allocates nothing,
// because an allocation can wait for the garbage collector while a template fills the memory.
func NewMemoryGauge() func() int64 {
	samples := []metrics.Sample{{Name: "/memory/classes/total:bytes"}, {Name: "/memory/classes/heap/released:bytes"}}
	return func() int64 {
		metrics.Read(samples)
		return int64(samples[0].Value.Uint64() - samples[1].Value.Uint64())
	}
}

// watchMemory kills a program that outgrows its limit, until the result is called. The result reports whether it has. The program's own
// check pauses with its garbage collector, which one large allocation can block. Without /proc, only that check applies.
func watchMemory(program *os.Process, limit int64) (stop func() (hasKilled bool)) {
	done := make(chan struct{})
	killed := make(chan bool)
	go func() {
		ticker := time.NewTicker(watchInterval)
		defer ticker.Stop()
		for readPrivateMemory(program.Pid) <= limit {
			select {
			case <-ticker.C:
			case <-done:
				killed <- false
				return
			}
		}
		killed <- program.Kill() == nil
	}()
	return func() bool {
		close(done)
		return <-killed
	}
}

// readPrivateMemory returns the resident memory of a process without its executable, or zero.
func readPrivateMemory(pid int) int64 {
	statm, _ := os.ReadFile(fmt.Sprintf("/proc/%d/statm", pid))
	var size, resident, shared int64
	_, _ = fmt.Sscan(string(statm), &size, &resident, &shared)
	return (resident - shared) * int64(os.Getpagesize())
}
