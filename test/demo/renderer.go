// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package main

import (
	"context"
	"fmt"
	"os"
	"os/exec"
	"syscall"

	"github.com/candor-dev/candor/internal/fixes/render"
)

// compileRenderer compiles candor-render in the background, until it has finished or the demo stops.
func (d *demo) compileRenderer(ctx context.Context) {
	ctx, cancel := context.WithCancel(ctx)
	command := exec.CommandContext(ctx, "go", "build", "-buildvcs=false", "-o", d.path(render.ProgramName),
		"github.com/candor-dev/candor/cmd/"+render.ProgramName)
	command.Env = append(os.Environ(), "GOTMPDIR="+d.dir) // a killed build does not delete its files
	// Killing only the go command would leave its compilers running.
	command.SysProcAttr = &syscall.SysProcAttr{Setpgid: true}
	command.Cancel = func() error { return syscall.Kill(-command.Process.Pid, syscall.SIGKILL) }
	d.compiled = make(chan error, 1)
	go func() {
		defer close(d.compiled)
		if output, err := command.CombinedOutput(); err != nil {
			d.compiled <- fmt.Errorf("compiling %s: %w\n%s", render.ProgramName, err, output)
		}
	}()
	d.Cleanup(func() {
		cancel()
		for range d.compiled { // an interrupted compiler always fails
		}
	})
}

// waitForRenderer has no time limit. If the demo is interrupted, the compiler ends with an error.
func (d *demo) waitForRenderer() error {
	select {
	case err := <-d.compiled:
		return err
	default:
		fmt.Fprintln(os.Stderr, "\nPull requests need candor-render, which is still being compiled …") // not part of a recording
		return <-d.compiled
	}
}
