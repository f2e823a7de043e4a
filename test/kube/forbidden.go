// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package kube

import (
	"fmt"
	"strings"
	"sync"

	"github.com/go-logr/logr"
)

// WatchForbidden wraps a logger so that every line containing "forbidden" is also recorded in the returned ForbiddenLog. These lines
// indicate that the manager lacks a permission. client-go reports failed watches through klog, so pass the returned logger to
// klog.SetLogger too.
func WatchForbidden(next logr.Logger) (logr.Logger, *ForbiddenLog) {
	log := &ForbiddenLog{}
	return logr.New(&forbiddenSink{next: next.GetSink(), log: log}), log
}

// ForbiddenLog holds the log lines that contain "forbidden".
type ForbiddenLog struct {
	mu    sync.Mutex
	lines []string
}

// Lines returns the recorded lines, oldest first.
func (l *ForbiddenLog) Lines() []string {
	l.mu.Lock()
	defer l.mu.Unlock()
	return append([]string(nil), l.lines...)
}

func (l *ForbiddenLog) record(line string) {
	if !strings.Contains(strings.ToLower(line), "forbidden") {
		return
	}
	l.mu.Lock()
	defer l.mu.Unlock()
	l.lines = append(l.lines, line)
}

// forbiddenSink is a LogSink that records lines containing "forbidden", including debug messages that the wrapped sink discards.
type forbiddenSink struct {
	next   logr.LogSink // nil for logr.Discard
	log    *ForbiddenLog
	values []any
}

func (s *forbiddenSink) Init(info logr.RuntimeInfo) {
	if s.next != nil {
		info.CallDepth++
		s.next.Init(info)
	}
}

// Enabled returns false for levels above 5 because client-go logs every request and response at those levels.
func (*forbiddenSink) Enabled(level int) bool { return level <= 5 }

func (s *forbiddenSink) Info(level int, message string, values ...any) {
	s.log.record(s.line(nil, message, values))
	if s.next != nil && s.next.Enabled(level) {
		s.next.Info(level, message, values...)
	}
}

func (s *forbiddenSink) Error(err error, message string, values ...any) {
	s.log.record(s.line(err, message, values))
	if s.next != nil {
		s.next.Error(err, message, values...)
	}
}

func (s *forbiddenSink) WithValues(values ...any) logr.LogSink {
	derived := &forbiddenSink{log: s.log, values: append(s.values[:len(s.values):len(s.values)], values...)}
	if s.next != nil {
		derived.next = s.next.WithValues(values...)
	}
	return derived
}

func (s *forbiddenSink) WithName(name string) logr.LogSink {
	derived := &forbiddenSink{log: s.log, values: s.values}
	if s.next != nil {
		derived.next = s.next.WithName(name)
	}
	return derived
}

func (s *forbiddenSink) line(err error, message string, values []any) string {
	parts := []any{message}
	if err != nil {
		parts = append(parts, err)
	}
	return strings.TrimSuffix(fmt.Sprintln(append(append(parts, s.values...), values...)...), "\n")
}
