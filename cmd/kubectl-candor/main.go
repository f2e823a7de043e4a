// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

// Command kubectl-candor is a kubectl plugin that shows what to fix first.
package main

import (
	"context"
	"errors"
	"fmt"
	"os"
	"os/signal"
	"runtime/debug"

	"github.com/go-logr/logr"
	_ "k8s.io/client-go/plugin/pkg/client/auth" // authentication plugins for kubeconfig files
	"sigs.k8s.io/controller-runtime/pkg/log"

	"github.com/candor-dev/candor/internal/inspect/plugin"
)

// version is set at build time for releases.
var version string

func main() {
	log.SetLogger(logr.Discard()) // otherwise, controller-runtime prints a warning
	ctx, stop := signal.NotifyContext(context.Background(), os.Interrupt)
	defer stop()
	info, _ := debug.ReadBuildInfo()
	cmd := plugin.NewCommand(plugin.ChooseVersion(version, info))
	cmd.SetOut(os.Stdout)
	err := cmd.ExecuteContext(ctx)
	if code, isCode := errors.AsType[plugin.ExitCode](err); isCode {
		os.Exit(int(code))
	}
	if err != nil {
		fmt.Fprintln(os.Stderr, "error:", err)
		os.Exit(1)
	}
}
