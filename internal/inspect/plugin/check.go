// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package plugin

import (
	"context"
	"fmt"
	"io"
	"slices"
	"time"

	"github.com/spf13/cobra"
	"k8s.io/apimachinery/pkg/util/wait"

	"github.com/candor-dev/candor/internal/findings"
	"github.com/candor-dev/candor/internal/inspect/health"
)

// maxCheckDetails is the number of problems that are printed for one part.
const maxCheckDetails = 10

// checkInterval is the time between two rounds of --wait. Tests shorten it.
var checkInterval = 5 * time.Second

func (o *options) newCheckCommand() *cobra.Command {
	var patience time.Duration
	cmd := &cobra.Command{
		Use: "check", Short: "Check that Candor is set up and working", Args: cobra.NoArgs, ValidArgsFunction: cobra.NoFileCompletions,
		Long: `Check each part of Candor, and show the cause and the remedy of each problem.
The command reports the conditions that the manager has set, which can be two
minutes behind. It changes nothing, reads no Secret, and also works before
Candor is installed. Each part has one of these results:

- ok, or unused.
- warning: the part has a limit, such as some containers without a scan.
- unknown: you may not read the part, or the manager is not running.
- pending: the manager or the scanner has not finished.
- failed.

The exit code is 2 if a part has failed, otherwise 3 if a part is unknown or
pending, and otherwise 0. Errors have the exit code 1.

The command reads all namespaces. If you may not, it reads the selected one,
unless you add -A.`,
		Example: "  kubectl candor check\n  kubectl candor check --wait=10m",
		RunE: func(cmd *cobra.Command, _ []string) error {
			if patience < 0 {
				return fmt.Errorf("--wait=%s: must not be negative", patience)
			}
			report, err := o.checkUntilPassing(cmd, patience)
			if err != nil {
				return err
			}
			if o.output != "json" {
				printChecks(cmd.OutOrStdout(), report)
			} else if err := printJSON(cmd.OutOrStdout(), report); err != nil {
				return err
			}
			return exitCodeOf(report.Status)
		},
	}
	cmd.Flags().DurationVar(&patience, "wait", 0, "How long to repeat the checks until they pass, such as 10m")
	o.addAllNamespacesFlag(cmd)
	o.addOutputFlag(cmd, "json")
	return cmd
}

func exitCodeOf(status health.Status) error {
	switch status {
	case health.Failed:
		return exitFound
	case health.Unknown, health.Pending:
		return exitIncomplete
	default:
		return nil
	}
}

func isOpen(s health.Status) bool { return s == health.Failed || s == health.Pending }

// checkUntilPassing returns the last report. Meanwhile, it prints each problem once, so that the user can fix it. An unusable API server is
// an error only in the first and the last round.
func (o *options) checkUntilPassing(cmd *cobra.Command, patience time.Duration) (health.Report, error) {
	var report health.Report
	deadline := o.clock.Now().Add(patience)
	isPrinted, hasConnected := map[string]bool{}, false
	printOnce := func(part string, problem any) {
		if line := fmt.Sprintf("Waiting (%s): %s", part, problem); !isPrinted[line] {
			isPrinted[line] = true
			printLine(cmd.ErrOrStderr(), "%s", line)
		}
	}
	err := wait.PollUntilContextCancel(cmd.Context(), checkInterval, true, func(ctx context.Context) (isSettled bool, err error) {
		report, isSettled, err = o.runChecks(ctx)
		switch {
		case isSettled, !o.clock.Now().Before(deadline), err != nil && !hasConnected:
			return true, err
		case err != nil:
			printOnce("API server", "The API server cannot be reached. The command will retry.")
		}
		hasConnected = true
		for _, check := range report.Checks {
			if isOpen(check.Status) {
				printOnce(check.Name, check.Details[0])
			}
		}
		return false, nil
	})
	return report, err
}

// printChecks prints one line for each part, and more if it has several problems. It wraps no line, so that commands can be pasted.
func printChecks(out io.Writer, report health.Report) {
	printRow := func(name string, status health.Status, text string) {
		fmt.Fprintf(out, "%-18s%-9s%s\n", name, status, findings.Clean(text, len(text)))
	}
	for _, check := range report.Checks {
		first, others := check.Details[0].String(), check.Details[1:]
		if check.Status == health.OK && len(others) > 0 {
			first += " The others are ok too."
		}
		printRow(check.Name, check.Status, first)
		problems := slices.DeleteFunc(slices.Clone(others), func(d health.Detail) bool { return d.Status == health.OK })
		for i, problem := range problems {
			if i+1 == maxCheckDetails {
				printRow("", "", fmt.Sprintf("To see %d more, add -o json.", len(problems)-i))
				break
			}
			printRow("", problem.Status, problem.String())
		}
	}
}
