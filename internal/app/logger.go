// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package app

import (
	"slices"

	"github.com/go-logr/logr"
)

// withLazyValues returns a logger that encodes its values only when it writes a line. Each reconciliation creates several loggers, and
// hardly any writes a line.
func withLazyValues(log logr.Logger) logr.Logger {
	return logr.New(lazySink{log: log.WithCallDepth(2)})
}

type lazySink struct {
	log    logr.Logger
	values []any
}

func (lazySink) Init(logr.RuntimeInfo) {}

func (s lazySink) Enabled(level int) bool { return s.log.V(level).Enabled() }

func (s lazySink) Info(level int, message string, values ...any) {
	s.log.V(level).Info(message, slices.Concat(s.values, values)...)
}

func (s lazySink) Error(err error, message string, values ...any) {
	s.log.Error(err, message, slices.Concat(s.values, values)...)
}

func (s lazySink) WithValues(values ...any) logr.LogSink {
	return lazySink{s.log, slices.Concat(s.values, values)}
}

func (s lazySink) WithName(name string) logr.LogSink { return lazySink{s.log.WithName(name), s.values} }
