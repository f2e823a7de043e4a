// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package app

import (
	"context"
	"errors"
	"fmt"
	"strings"
	"time"

	"go.opentelemetry.io/otel"
	"go.opentelemetry.io/otel/attribute"
	"go.opentelemetry.io/otel/exporters/otlp/otlptrace/otlptracegrpc"
	"go.opentelemetry.io/otel/sdk/resource"
	sdktrace "go.opentelemetry.io/otel/sdk/trace"
	"go.opentelemetry.io/otel/trace"
	"go.opentelemetry.io/otel/trace/noop"
	ctrl "sigs.k8s.io/controller-runtime"
)

// flushTimeout is the maximum time allowed for sending the remaining spans during shutdown.
const flushTimeout = 5 * time.Second

// tracingVariables lists the environment variables that enable tracing. Candor only checks whether they are set. The OpenTelemetry SDK
// reads their values. The SDK also reads the variables that configure headers, certificates and sampling.
var tracingVariables = []string{"OTEL_EXPORTER_OTLP_ENDPOINT", "OTEL_EXPORTER_OTLP_TRACES_ENDPOINT"}

func isTracingEnabled(lookup func(string) (string, bool)) bool {
	if disabled, _ := lookup("OTEL_SDK_DISABLED"); strings.EqualFold(disabled, "true") {
		return false
	}
	for _, name := range tracingVariables {
		if value, _ := lookup(name); value != "" {
			return true
		}
	}
	return false
}

// newTracing returns a TracerProvider and a function that flushes the remaining spans. If tracing is disabled, both are no-ops.
func newTracing(ctx context.Context, options Options) (trace.TracerProvider, func() error, error) {
	if !options.Tracing {
		return noop.NewTracerProvider(), func() error { return nil }, nil
	}
	exporter, err := otlptracegrpc.New(ctx)
	if err != nil {
		return nil, nil, fmt.Errorf("setting up tracing (enabled by %s): %w", strings.Join(tracingVariables, " or "), err)
	}
	serviceResource, err := resource.New(ctx, resource.WithTelemetrySDK(), resource.WithAttributes(
		attribute.String("service.name", "candor"), attribute.String("service.version", Version)), resource.WithFromEnv())
	if err != nil && !errors.Is(err, resource.ErrPartialResource) {
		return nil, nil, fmt.Errorf("reading OTEL_RESOURCE_ATTRIBUTES for tracing: %w", err)
	}
	log := ctrl.Log.WithName("tracing")
	otel.SetErrorHandler(otel.ErrorHandlerFunc(func(err error) { log.Info("Failed to send spans", "error", err.Error()) }))
	provider := sdktrace.NewTracerProvider(sdktrace.WithBatcher(exporter), sdktrace.WithResource(serviceResource))
	return provider, func() error {
		// Detach from ctx, which has already been canceled.
		flushCtx, cancel := context.WithTimeout(context.WithoutCancel(ctx), flushTimeout)
		defer cancel()
		return provider.Shutdown(flushCtx)
	}, nil
}
