// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package plugin

import (
	"cmp"
	"context"
	"fmt"
	"io"
	"slices"
	"strings"

	"github.com/spf13/cobra"
	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/candor-dev/candor/internal/findings"
	"github.com/candor-dev/candor/internal/triage"
)

func (o *options) newCoverageCommand() *cobra.Command {
	cmd := &cobra.Command{
		Use: "coverage", Short: "Show which running containers are not scanned", Args: cobra.NoArgs, ValidArgsFunction: cobra.NoFileCompletions,
		Long: `Show the running containers that have no usable vulnerability report from the last 7 days for their image.

Each container has a cause, and each cause has a remedy.`,
		Example: "  kubectl candor coverage -A",
		RunE: func(cmd *cobra.Command, _ []string) error {
			l, err := o.newLoader()
			if err != nil {
				return err
			}
			list, _ := listFindings(cmd.Context(), l, true) // the pods and the reports are enough
			basis, err := loadBasis(cmd.Context(), l, loadScope(cmd.Context(), l, list, o.clock.Now()))
			if err != nil {
				return withHint(err)
			}
			warnings, err := checkNamespace(cmd.Context(), l, basis)
			if err != nil {
				return err
			}
			printWarnings(cmd, "", slices.Concat(l.skipped, warnings, basis.Warnings()))
			if o.output != "" {
				return printJSON(cmd.OutOrStdout(), basis)
			}
			return printCoverage(cmd.OutOrStdout(), basis)
		},
	}
	o.addAllNamespacesFlag(cmd)
	o.addOutputFlag(cmd, "json", "wide")
	return cmd
}

// isEmptyNamespace reports whether a Basis covers one namespace, and shows that nothing runs there.
func isEmptyNamespace(namespace string, basis triage.Basis) bool {
	return namespace != "" && len(basis.Containers)+len(basis.Unknown) == 0
}

// checkNamespace returns an error if a Basis is empty because its namespace does not exist, and a warning if the user cannot find out.
func checkNamespace(ctx context.Context, l *loader, basis triage.Basis) ([]string, error) {
	if !isEmptyNamespace(l.namespace, basis) {
		return nil, nil
	}
	namespace := &unstructured.Unstructured{}
	namespace.SetGroupVersionKind(corev1.SchemeGroupVersion.WithKind("Namespace"))
	switch err := l.client.Get(ctx, client.ObjectKey{Name: l.namespace}, namespace); {
	case apierrors.IsNotFound(err):
		return nil, fmt.Errorf("namespace %s does not exist; check its name, or add -A", l.namespace)
	case err != nil:
		return []string{fmt.Sprintf("Namespace %s has no running containers and may not exist. Check its name.", l.namespace)}, nil
	default:
		return nil, nil
	}
}

// loadBasis reads the workloads and the reports only for a Basis.
func loadBasis(ctx context.Context, l *loader, scope triage.Scope) (triage.Basis, error) {
	search := triage.NewSearch(triage.Query{})
	// The first entries are the most severe. They are enough to notice a stopped manager, and need little memory.
	search.Keep = func(entries []findings.Entry) []findings.Entry { return slices.Clone(entries[:min(len(entries), 25)]) }
	if _, err := loadReports(ctx, l, search); err != nil {
		return triage.Basis{}, err
	}
	return search.Basis(ctx, scope)
}

// printBasis prints what an answer rests on to standard error.
func printBasis(cmd *cobra.Command, basis triage.Basis, namespace string) {
	text := basis.String()
	if unscanned := basis.Unscanned(); len(unscanned) > 0 {
		flags := "-A"
		if namespace != "" {
			flags = "-n " + namespace
		}
		if name := cmp.Or(unscanned[0].Cluster, firstContext(cmd)); name != "" {
			flags += " --context=" + name
		}
		text += " To list the others, run: kubectl candor coverage " + flags
	}
	if isEmptyNamespace(namespace, basis) {
		text += " If you expect some, check the namespace's name."
	}
	printLine(cmd.ErrOrStderr(), "%s", text)
	printWarnings(cmd, "", basis.Warnings())
}

// firstContext returns the first value of --context, or an empty string.
func firstContext(cmd *cobra.Command) string {
	if names, err := cmd.Flags().GetStringArray("context"); err == nil {
		return cmp.Or(names...)
	}
	return cmd.Flag("context").Value.String()
}

func printCoverage(w io.Writer, basis triage.Basis) error {
	rows := [][]string{{"NAMESPACE", "WORKLOAD", "CONTAINER", "CAUSE", "IMAGE"}}
	var remedies []string
	for _, c := range basis.Unscanned() {
		rows = append(rows, []string{c.Namespace, c.Workload(), c.Container.Container, string(c.Cause), c.Image})
		remedies = triage.AddName(remedies, string(c.Cause)+": "+c.Remedy)
	}
	for _, c := range basis.MatchedByTag() {
		rows = append(rows, []string{c.Namespace, c.Workload(), c.Container.Container, "MatchedByTag", c.Image})
		remedies = triage.AddName(remedies, "MatchedByTag: The tag is scanned, but no report names the digest that a pod runs. "+
			"To be sure that it is the same image, deploy it by digest.")
	}
	if len(remedies) > 0 {
		if err := printTable(w, rows); err != nil {
			return err
		}
		fmt.Fprintf(w, "\n%s\n\n", strings.Join(remedies, "\n"))
	}
	printLine(w, "%s", basis)
	return nil
}
