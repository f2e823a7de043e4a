// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package plugin

import (
	"context"
	"errors"
	"fmt"
	"io"
	"net/http"
	"os"

	"github.com/spf13/cobra"

	"github.com/candor-dev/candor/internal/egress"
	"github.com/candor-dev/candor/internal/findings"
	"github.com/candor-dev/candor/internal/findings/exploits"
	"github.com/candor-dev/candor/internal/inspect/preview"
	"github.com/candor-dev/candor/internal/inspect/ui"
)

type previewOptions struct {
	*options
	pageOptions
	// files has at most one element. A plain flag would silently drop all but the last file.
	files      []string
	catalog    string
	showsPages bool
	limit      int
}

func (o *options) newPreviewCommand() *cobra.Command {
	p := &previewOptions{options: o}
	cmd := &cobra.Command{
		Use: "preview", Short: "Show what to fix first, without installing Candor", Args: suggestFileFlag, ValidArgsFunction: cobra.NoFileCompletions,
		Long: `Read your scanner's reports with your permissions, and show what to fix first.
The command writes nothing, starts no scan and contacts no registry.

The reports are Trivy Operator's VulnerabilityReports, unless ROX_ENDPOINT is
set. The command then reads RHACS Central instead, with ROX_API_TOKEN or
ROX_API_TOKEN_FILE, and optionally ROX_CA_CERT_FILE and ROX_CLUSTER.

Like the policy in setup.yaml, the preview selects the vulnerabilities that are
HIGH, CRITICAL or exploited. It uses no Suppressions, deadlines, EPSS scores or
failed checks, even if Candor is installed.

The command downloads CISA's catalog of Known Exploited Vulnerabilities (KEV).
If the download fails or takes more than 5 seconds, the plan states that
exploits are unknown.

With -f, the command needs no kubeconfig file, and covers all of the file's
namespaces unless you add -n. A file does not show what runs, so the plan can
include old revisions of a workload.

A preview is limited to 50,000 reports. RHACS has one for each container. In a
file, each report is limited to about 500,000 values, and to 32 MiB of JSON or
4 MiB of YAML.`,
		Example: "  kubectl candor preview -A\n  kubectl candor preview -n team-a --ui\n  kubectl candor preview -f reports.json --kev=none",
		RunE:    func(cmd *cobra.Command, _ []string) error { return p.run(cmd) },
	}

	flags := cmd.Flags()
	flags.StringArrayVarP(&p.files, "filename", "f", nil, "JSON or YAML `file` with VulnerabilityReports to read instead of a cluster, or - for standard input")
	flags.StringVar(&p.catalog, "kev", preview.DefaultCatalog, "File or URL of the KEV catalog, or none. Defaults to the catalog at cisa.gov.")
	flags.Lookup("kev").DefValue = "" // the URL is wider than a terminal
	flags.BoolVar(&p.showsPages, "ui", false, "Show the preview in the browser")
	flags.IntVar(&p.limit, "limit", 5, "Maximum number of steps in the text. Set to 0 to show all steps, with all images and upgrades.")
	p.addPageFlags(cmd)
	o.addAllNamespacesFlag(cmd)
	o.addOutputFlag(cmd, "json", "wide")
	return cmd
}

func suggestFileFlag(_ *cobra.Command, args []string) error {
	if len(args) > 0 {
		return fmt.Errorf("unexpected argument %q; to read a file, put -f before its name", args[0])
	}
	return nil
}

func (p *previewOptions) run(cmd *cobra.Command) error {
	if err := p.checkFlags(cmd); err != nil {
		return err
	}

	name, result, err := p.read(cmd)
	if err != nil {
		text := explainConnectionError(err).Error()
		return errors.New(findings.Clean(text, len(text))) // the error can quote a file
	}

	if p.showsPages {
		return p.serve(cmd, func() (*ui.Server, error) {
			return ui.ListenForPreview(cmd.Context(), p.port, name, result.Snapshot, result.Reports, p.clock)
		})
	}

	limit := p.limit
	if p.output != "" {
		limit = 0
	}
	plan, err := result.Plan(cmd.Context(), limit)
	if err != nil {
		return err
	}

	defer printWarnings(cmd, incompleteList, plan.Warnings)
	if p.output != "" {
		return printJSON(cmd.OutOrStdout(), plan)
	}
	return previewText{cmd.OutOrStdout(), plan, limit == 0}.print(name, result.Snapshot)
}

func (p *previewOptions) checkFlags(cmd *cobra.Command) error {
	isSet := cmd.Flags().Changed
	switch {
	case len(p.files) > 1:
		return errors.New("-f can name only one file; to join the JSON files of one cluster, run: cat *.json | kubectl candor preview -f -")
	case len(p.files) > 0 && isSet("context"):
		return errors.New("-f reads a file instead of a cluster; remove either -f or --context")
	case p.showsPages && isSet("output"):
		return errors.New("--ui shows pages instead of printing the plan; remove either --ui or -o")
	case !p.showsPages && (isSet("port") || isSet("open")):
		return errors.New("--port and --open apply only to the pages; add --ui")
	case p.showsPages && isSet("limit"):
		return errors.New("--limit applies only to the text; remove either --ui or --limit")
	case p.limit < 0:
		return fmt.Errorf("--limit=%d: must be 0 or more", p.limit)
	default:
		return nil
	}
}

// read returns the name of the context or the file, and its preview.
func (p *previewOptions) read(cmd *cobra.Command) (string, *preview.Preview, error) {
	if len(p.files) == 0 {
		if p.overrides.Timeout == "0" {
			p.overrides.Timeout = requestTimeout
		}
		s, err := p.newSource()
		if err != nil {
			return "", nil, err
		}

		in := preview.Input{Cluster: s.newLister(), Scope: s.scope()}
		if readVariable("ROX_ENDPOINT") != "" {
			in.Central = s.exportFromCentral
		}
		result, err := p.readInput(cmd, in)
		return s.context, result, err
	}

	file := &preview.File{Name: "standard input", Content: cmd.InOrStdin()}
	if name := p.files[0]; name != "-" {
		content, err := os.Open(name)
		if err != nil {
			return "", nil, fmt.Errorf("-f: %w", err)
		}
		defer func() { _ = content.Close() }()
		file = &preview.File{Name: name, Content: content}
	}

	content := interruptible(cmd.Context(), file.Content)
	defer func() { _ = content.Close() }()
	file.Content = content

	selected := &source{}
	if !p.allNamespaces {
		selected.namespace = p.overrides.Context.Namespace
	}
	result, err := p.readInput(cmd, preview.Input{Cluster: file, Scope: selected.scope()})
	return file.Name, result, err
}

// interruptible lets Ctrl-C end a read that waits for a terminal or a pipe.
func interruptible(ctx context.Context, content io.Reader) io.ReadCloser {
	r, w := io.Pipe()
	go func() {
		defer context.AfterFunc(ctx, func() { w.CloseWithError(ctx.Err()) })()
		_, err := io.Copy(w, content)
		w.CloseWithError(err)
	}()
	return r
}

func (p *previewOptions) readInput(cmd *cobra.Command, in preview.Input) (*preview.Preview, error) {
	status := fitTerminal(cmd.ErrOrStderr())
	defer showProgress(status, "")

	showProgress(status, "Reading the KEV catalog…")
	client, err := newUserClient(egress.Options{Proxy: http.ProxyFromEnvironment, MaxBody: exploits.MaxBytes, MaxRedirects: 5})
	if err != nil {
		return nil, err
	}
	if in.Catalog, err = preview.ReadCatalog(cmd.Context(), client, p.catalog); err != nil {
		return nil, fmt.Errorf("--kev: %w", err)
	}

	showProgress(status, "Reading the reports…")
	in.Now = p.clock.Now()
	in.IsSearchable = p.showsPages
	in.Progress = func(reports int) {
		if reports%pageSize == 0 {
			showProgress(status, fmt.Sprintf("Reading the reports: %d so far…", reports))
		}
	}
	return preview.Read(cmd.Context(), in)
}

// showProgress replaces the current line of a terminal. It uses no escape sequence, which some consoles would print.
func showProgress(out io.Writer, text string) {
	if _, isTerminal := out.(terminal); isTerminal {
		fmt.Fprintf(out, "\r%-39s\r", text)
	}
}
