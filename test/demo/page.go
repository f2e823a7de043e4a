// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package main

import (
	"bufio"
	"context"
	"errors"
	"fmt"
	"io"
	"os/exec"
	"strings"

	"k8s.io/client-go/tools/clientcmd"

	"github.com/candor-dev/candor/internal/inspect/plugin"
	"github.com/candor-dev/candor/test/support/browser"
)

// servePage records three months of history and runs `kubectl candor ui` until ctx is canceled. It returns the address of the page.
func (d *demo) servePage(ctx context.Context) (string, error) {
	d.print("\nRecording three months of scans for %d more workloads …", len(services))
	if err := d.replayQuarter(ctx); err != nil {
		return "", d.withLog(err)
	}
	config, err := clientcmd.LoadFromFile(d.path("kubeconfig"))
	if err != nil {
		return "", err
	}
	config.Contexts["demo"], config.CurrentContext = config.Contexts[config.CurrentContext], "demo" // the page shows the name
	if err := clientcmd.WriteToFile(*config, d.path("kubeconfig")); err != nil {
		return "", err
	}
	output, input := io.Pipe()
	cmd := plugin.NewCommand("demo")
	cmd.SetOut(input)
	cmd.SetErr(io.Discard)
	cmd.SetArgs([]string{"ui", "--open=false", "--kubeconfig=" + d.path("kubeconfig")})
	go func() { input.CloseWithError(cmd.ExecuteContext(ctx)) }()
	address, err := bufio.NewReader(output).ReadString('\n')
	return strings.TrimSpace(address), err
}

// writeScreenshot writes a picture of the overview page to a PNG file.
func (d *demo) writeScreenshot(ctx context.Context, address, path string) error {
	for _, name := range browser.Programs {
		if program, err := exec.LookPath(name); err == nil {
			b, err := browser.Start(ctx, program, d.path("browser"))
			if err != nil {
				return err
			}
			defer b.Close()
			const isLoaded = `document.querySelector("main:not(:has(#progress)) .chart")`
			return errors.Join(b.Emulate(1240, "light"), b.Open(address), b.WaitFor(isLoaded), b.Screenshot("body", path))
		}
	}
	return fmt.Errorf("none of %s is installed: run make test-programs", strings.Join(browser.Programs, ", "))
}
