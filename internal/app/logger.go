// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package app

import (
	"slices"

	"github.com/go-logr/logr"
	"github.com/go-logr/zapr"
	"go.uber.org/zap"
	"go.uber.org/zap/zapcore"
	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	ctrlzap "sigs.k8s.io/controller-runtime/pkg/log/zap"
)

// newUnsampledLogger returns a logger that writes every line, because a line can be the only record of an action. controller-runtime wraps
// the core in a sampler, which drops most lines beyond 100 a second, and has no option against that.
func newUnsampledLogger(options *ctrlzap.Options) logr.Logger {
	var unsampled zapcore.Core
	remember := zap.WrapCore(func(core zapcore.Core) zapcore.Core {
		unsampled = core
		return core
	})
	restore := zap.WrapCore(func(zapcore.Core) zapcore.Core { return unsampled })

	log := ctrlzap.NewRaw(ctrlzap.UseFlagOptions(options), ctrlzap.RawZapOpts(remember))
	return zapr.NewLogger(log.WithOptions(restore))
}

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
	if isAboutDeletedNamespace(err) {
		s.log.V(1).Info(message, slices.Concat(s.values, values, []any{"error", err.Error()})...)
		return
	}
	s.log.Error(err, message, slices.Concat(s.values, values)...)
}

// isAboutDeletedNamespace reports whether the API server has refused a write only because its namespace is terminating or gone. client-go
// logs each such event as an error. A wrapped error does not count, because it can be joined with others.
func isAboutDeletedNamespace(err error) bool {
	refusal, isRefusal := err.(*apierrors.StatusError) //nolint:errorlint // see above
	if !isRefusal {
		return false
	}

	details := refusal.Status().Details
	isGone := apierrors.IsNotFound(err) && details != nil && details.Kind == "namespaces"
	return isGone || apierrors.HasStatusCause(err, corev1.NamespaceTerminatingCause)
}

func (s lazySink) WithValues(values ...any) logr.LogSink {
	return lazySink{s.log, slices.Concat(s.values, values)}
}

func (s lazySink) WithName(name string) logr.LogSink { return lazySink{s.log.WithName(name), s.values} }
