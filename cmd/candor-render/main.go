// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

//go:build unix

// Command candor-render renders one Kustomize or Helm source for the manager. Package render describes its input and output.
package main

import (
	"fmt"
	"os"
	"runtime/debug"
	"syscall"
	"time"

	"github.com/candor-dev/candor/cmd/candor-render/internal/engine"
	"github.com/candor-dev/candor/internal/fixes/render"
)

func main() {
	if err := engine.Serve(os.Stdin, os.Stdout, confine); err != nil {
		fmt.Fprintln(os.Stderr, "candor-render is started by Candor's manager:", err)
		os.Exit(1)
	}
}

// confine limits the time and the memory of this process. It also prevents it from opening any file, pipe or socket.
func confine(cpuTime time.Duration) error {
	maxMemory := min(debug.SetMemoryLimit(-1), render.MaxMemory)
	debug.SetMemoryLimit(maxMemory * 3 / 4)
	// The runtime opens its own file descriptors for the first timer.
	ticker := time.NewTicker(5 * time.Millisecond)
	<-ticker.C
	go func() {
		usedMemory := render.NewMemoryGauge()
		for range ticker.C {
			if usedMemory() > maxMemory {
				os.Exit(render.ExitMemoryLimit)
			}
			var usage syscall.Rusage
			if syscall.Getrusage(syscall.RUSAGE_SELF, &usage) != nil || time.Duration(usage.Utime.Nano()+usage.Stime.Nano()) > cpuTime {
				os.Exit(render.ExitTimeLimit)
			}
		}
	}()
	return syscall.Setrlimit(syscall.RLIMIT_NOFILE, &syscall.Rlimit{})
}
