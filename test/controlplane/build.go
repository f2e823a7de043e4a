// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package main

import (
	"bufio"
	"bytes"
	"context"
	"fmt"
	"io"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"time"
)

const (
	listFormat       = `{{.ImportPath}} {{join .Imports " "}}`
	maxErrorLines    = 20 // number of output lines included in the error when a command fails
	interruptTimeout = 10 * time.Second
)

// build compiles the binaries into dir. The builds run sequentially so that the second can reuse the packages compiled by the first.
func build(ctx context.Context, p pins, dir string, m *meter) error {
	began := time.Now()
	module, err := writeModule(p)
	if err != nil {
		return err
	}
	defer os.RemoveAll(module)
	m.start()
	defer m.clearLine()

	list := []string{"list", "-deps", "-trimpath", "-f", listFormat}
	for _, b := range p.binaries {
		list = append(list, b.pkg)
	}
	var listing bytes.Buffer
	if err := runGo(ctx, module, &listing, ignoreLines, list...); err != nil {
		return err
	}
	packages := newTracker(listing.String())
	for _, b := range p.binaries {
		handleLine := func(line string) bool {
			if !packages.recordLine(line) {
				return false
			}
			m.show(b.name, packages.percent())
			return true
		}
		err := runGo(ctx, module, io.Discard, handleLine, "build", "-v", "-trimpath", "-gcflags=all=-dwarf=false", "-tags", "",
			"-ldflags", p.linkerFlags(), "-o", filepath.Join(dir, b.name), b.pkg)
		if err != nil {
			return err
		}
	}
	m.printSummary(time.Since(began), filepath.Dir(dir))
	return nil
}

// writeModule writes go.mod and go.sum to a temporary directory because the checkout may be read-only.
func writeModule(p pins) (string, error) {
	dir, err := os.MkdirTemp("", "candor-controlplane-")
	if err != nil {
		return "", err
	}
	for name, content := range map[string]string{"go.mod": p.mod, "go.sum": p.sum} {
		if err := os.WriteFile(filepath.Join(dir, name), []byte(content), 0o600); err != nil {
			return "", err
		}
	}
	return dir, nil
}

func ignoreLines(string) bool { return false }

// runGo runs the go command in dir and passes each line of standard error to handleLine. That callback returns true if it handled the line.
// If the command fails, the error includes the last few unhandled lines.
func runGo(ctx context.Context, dir string, stdout io.Writer, handleLine func(line string) bool, args ...string) error {
	cmd := exec.CommandContext(ctx, "go", args...)
	cmd.Dir, cmd.Stdout = dir, stdout
	// Prevent the caller's GOFLAGS and workspace from affecting the binaries. GOFLAGS must be non-empty, or the go command falls back to
	// the "go env -w" setting.
	cmd.Env = append(os.Environ(), "CGO_ENABLED=0", "GOWORK=off", "GOFLAGS=-mod=readonly", "PWD="+dir)
	cmd.Env = append(cmd.Env, "GOGC=off", "GOMEMLIMIT=1GiB") // the compiler would spend a third of its time collecting garbage
	cmd.Cancel = func() error { return cmd.Process.Signal(os.Interrupt) }
	cmd.WaitDelay = interruptTimeout
	stderr, err := cmd.StderrPipe()
	if err != nil {
		return err
	}
	if err := cmd.Start(); err != nil {
		return fmt.Errorf("starting the go command, which must be in PATH: %w", err)
	}
	var rest []string
	for lines := bufio.NewScanner(stderr); lines.Scan(); {
		if line := lines.Text(); !handleLine(line) {
			rest = append(rest, line)
		}
	}
	if err := cmd.Wait(); err != nil {
		return commandError(ctx, err, cmd.Args, rest)
	}
	return nil
}

func commandError(ctx context.Context, err error, args, output []string) error {
	if ctx.Err() != nil {
		return fmt.Errorf("interrupted: run the command again to resume from Go's build cache")
	}
	output = output[max(0, len(output)-maxErrorLines):]
	return fmt.Errorf("%s: %w\n  %s\nThe build needs a Go module proxy (go env GOPROXY) and disk space for the build cache (go env GOCACHE). "+
		"Fix the problem and run the command again to resume", strings.Join(args, " "), err, strings.Join(output, "\n  "))
}
