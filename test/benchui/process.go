// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package main

import (
	"context"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"strconv"
	"strings"
	"time"
)

// cost is what a process has used.
type cost struct {
	cpu     time.Duration
	peakMiB int
}

// command returns a command that reads the stand-in, with the default settings of the garbage collector.
func (b *bench) command(ctx context.Context, program, args string) *exec.Cmd {
	cmd := exec.CommandContext(ctx, program, strings.Fields(args)...)
	cmd.Env = append(os.Environ(), "KUBECONFIG="+b.server.kubeconfig(), "KUBECACHEDIR="+b.server.dir, "GOGC=100", "GOMEMLIMIT=off")
	return cmd
}

// measure runs a command. It samples the memory, because the peak that the kernel reports at the end includes that of the parent.
func measure(cmd *exec.Cmd) (used cost, _ error) {
	var messages strings.Builder
	cmd.Stderr = &messages
	if err := cmd.Start(); err != nil {
		return used, err
	}

	ended := make(chan error)
	go func() { ended <- cmd.Wait() }()
	for samples := time.Tick(5 * time.Millisecond); ; {
		select {
		case <-samples:
			used.peakMiB = max(used.peakMiB, readPeakMiB(cmd.Process.Pid))
		case err := <-ended:
			used.cpu = cmd.ProcessState.UserTime() + cmd.ProcessState.SystemTime()
			if err != nil {
				return used, fmt.Errorf("%s: %w: %s", cmd, err, &messages)
			}
			return used, nil
		}
	}
}

var peakLine = regexp.MustCompile(`VmHWM:\s*(\d+)`)

// readPeakMiB returns 0 if the process has ended.
func readPeakMiB(pid int) int {
	status, _ := os.ReadFile(fmt.Sprintf("/proc/%d/status", pid))
	match := peakLine.FindSubmatch(status)
	if match == nil {
		return 0
	}

	kibibytes, _ := strconv.Atoi(string(match[1]))
	return kibibytes / 1024
}

// readCPUTime returns the time that the threads of a running process have used so far.
func readCPUTime(pid int) (total time.Duration) {
	threads, _ := filepath.Glob(fmt.Sprintf("/proc/%d/task/*/schedstat", pid))
	for _, name := range threads {
		text, _ := os.ReadFile(name)
		first, _, _ := strings.Cut(string(text), " ")
		nanoseconds, _ := strconv.ParseInt(first, 10, 64)
		total += time.Duration(nanoseconds)
	}
	return total
}
