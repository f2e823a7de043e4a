// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package main

import (
	"bytes"
	"fmt"
	"maps"
	"os"
	"path/filepath"
	"slices"
	"strconv"
	"strings"
	"time"
)

// clockTick is the unit of the times in /proc/<pid>/stat.
const clockTick = 10 * time.Millisecond

// cpuTime is a process's total CPU time (user plus system).
type cpuTime struct {
	name string
	used time.Duration
}

// cpuTimes returns the CPU times of this process and its children, keyed by PID. On systems without /proc, the map is empty.
func cpuTimes() map[string]cpuTime {
	found, self := map[string]cpuTime{}, strconv.Itoa(os.Getpid())
	files, _ := filepath.Glob("/proc/[0-9]*/stat")
	for _, file := range files {
		pid := filepath.Base(filepath.Dir(file))
		stat, err := os.ReadFile(file)
		if err != nil {
			continue // the process has exited
		}
		// The process name is in parentheses and can contain spaces, so only the fields after the name are split.
		open, end := bytes.IndexByte(stat, '('), bytes.LastIndexByte(stat, ')')
		fields := strings.Fields(string(stat[end+1:]))
		if len(fields) < 13 || (pid != self && fields[1] != self) {
			continue
		}
		user, _ := strconv.Atoi(fields[11])
		system, _ := strconv.Atoi(fields[12])
		found[pid] = cpuTime{name: string(stat[open+1 : end]), used: time.Duration(user+system) * clockTick}
	}
	return found
}

// formatCPUTimes formats the CPU time used by each program between two snapshots, for example "kube-apiserver 4.2 s, manager 2.0 s".
func formatCPUTimes(before, after map[string]cpuTime) string {
	used := map[string]time.Duration{}
	for pid, p := range after {
		used[p.name] += p.used - before[pid].used
	}
	var parts []string
	for _, name := range slices.Sorted(maps.Keys(used)) {
		parts = append(parts, fmt.Sprintf("%s %.1f s", name, used[name].Seconds()))
	}
	return strings.Join(parts, ", ")
}
