// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package plugin

import (
	"fmt"
	"os/exec"
	"runtime"

	"github.com/spf13/cobra"

	"github.com/candor-dev/candor/internal/inspect/ui"
)

func (o *options) newUICommand() *cobra.Command {
	var contexts []string
	var pages pageOptions
	cmd := &cobra.Command{
		Use: "ui", Short: "Show Findings in the browser", Args: cobra.NoArgs, ValidArgsFunction: cobra.NoFileCompletions,
		Long: `Show Findings, vulnerabilities, images, Suppressions and Pipelines in a browser,
with your permissions. The pages are read-only and are served on 127.0.0.1 until
you press Ctrl-C. Their address contains a random token.

Without --namespace, the pages cover all namespaces. If you cannot list Findings
in all of them, the pages cover the context's namespace.

The command reads the cluster again when you choose Refresh, or when you open a
page whose data is more than 5 minutes old. With several contexts, the pages
name an unreachable cluster and show the others without waiting for it.`,
		Example: "  kubectl candor ui\n  kubectl candor ui --context=production --context=staging",
		RunE: func(cmd *cobra.Command, _ []string) error {
			if o.overrides.Timeout == "0" {
				o.overrides.Timeout = requestTimeout
			}
			sources, err := o.newSources(contexts)
			if err != nil {
				return err
			}
			clusters := make([]ui.Source, len(sources))
			for i, s := range sources {
				if clusters[i] = s; o.overrides.Context.Namespace == "" {
					s.namespace, s.fallback = "", s.namespace
				}
			}
			return pages.serve(cmd, func() (*ui.Server, error) { return ui.Listen(pages.port, clusters, o.clock) })
		},
	}
	o.addContextsFlag(cmd, &contexts, "Name of the kubeconfig context to use. Repeat the flag to show several clusters.")
	pages.addPageFlags(cmd)
	o.addAllNamespacesFlag(cmd)
	o.addSelectorFlag(cmd)
	return cmd
}

// pageOptions holds the flags of the commands that serve pages.
type pageOptions struct {
	port         uint16
	opensBrowser bool
}

func (p *pageOptions) addPageFlags(cmd *cobra.Command) {
	cmd.Flags().Uint16Var(&p.port, "port", 0, "Port to listen on, for example for an SSH tunnel. If 0, any free port is used.")
	cmd.Flags().BoolVar(&p.opensBrowser, "open", true, "Open the page in the default browser")
}

// serve shows the pages until the command is interrupted.
func (p *pageOptions) serve(cmd *cobra.Command, listen func() (*ui.Server, error)) error {
	server, err := listen()
	if err != nil {
		return fmt.Errorf("--port=%d: %w; choose another port, or 0 for any free port", p.port, err)
	}

	cmd.Println(server.URL())
	cmd.PrintErrln("Other users of this machine can see your data if they have this address. To stop, press Ctrl-C.")
	if p.opensBrowser {
		if err := openBrowser(server.LaunchURL()); err != nil {
			cmd.PrintErrf("Open the address in a browser. Starting one failed: %v\n", err)
		}
	}
	return server.Serve(cmd.Context())
}

func openBrowser(address string) error {
	browser := exec.Command("xdg-open", address)
	switch runtime.GOOS {
	case "darwin":
		browser = exec.Command("open", address)
	case "windows":
		browser = exec.Command("rundll32", "url.dll,FileProtocolHandler", address)
	}
	if err := browser.Start(); err != nil {
		return err
	}
	go func() { _ = browser.Wait() }() // xdg-open can run for as long as the browser does
	return nil
}
