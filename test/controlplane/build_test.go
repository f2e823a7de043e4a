// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package main

import (
	"context"
	"io"
	"strings"
	"testing"
)

func TestGoErrorsContainTheCommand(t *testing.T) {
	err := runGo(t.Context(), t.TempDir(), io.Discard, ignoreLines, "build", "example.invalid/none")
	if err == nil {
		t.Fatal("want an error")
	}
	for _, part := range []string{"go build example.invalid/none", "exit status", "GOPROXY"} {
		if !strings.Contains(err.Error(), part) {
			t.Errorf("%q does not contain %q", err, part)
		}
	}
}

func TestInterruptedBuildsAreNotReportedAsFailures(t *testing.T) {
	ctx, cancel := context.WithCancel(t.Context())
	cancel()
	err := commandError(ctx, context.Canceled, []string{"go", "build"}, nil)
	if err == nil || strings.Contains(err.Error(), "GOPROXY") {
		t.Errorf("got %v, want an error without the advice for a failed build", err)
	}
}
