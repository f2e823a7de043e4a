// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package plugin

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"io"
	"slices"
	"strings"

	"github.com/spf13/cobra"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"sigs.k8s.io/controller-runtime/pkg/client"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/inspect/load"
	"github.com/candor-dev/candor/internal/inspect/triage"
)

// requireTarget checks the arguments of a command that takes a Finding or a workload.
func requireTarget(_ *cobra.Command, args []string) error {
	if len(args) != 1 {
		return errors.New("name one Finding or workload, such as deployment/web; to list them, run: kubectl candor top")
	}
	return nil
}

// findTargets returns the Findings that an argument names: [NAMESPACE/]FINDING or [NAMESPACE/]KIND/NAME. For a workload, it returns the
// open Findings if there are any. It sets s's namespace to that of the result.
func findTargets(ctx context.Context, s *source, argument string) ([]candorv1alpha1.Finding, error) {
	list, err := findAllTargets(ctx, s, argument)
	return prefer(list, hasOpenLabel), err
}

func hasOpenLabel(f *candorv1alpha1.Finding) bool {
	return f.Labels[candorv1alpha1.LabelState] == "open"
}

// findAllTargets is like findTargets, but returns a workload's Findings in all states.
func findAllTargets(ctx context.Context, s *source, argument string) ([]candorv1alpha1.Finding, error) {
	parts := strings.Split(argument, "/")
	if len(parts) > 3 || slices.Contains(parts, "") {
		return nil, fmt.Errorf("%q must have the form [NAMESPACE/]FINDING or [NAMESPACE/]KIND/NAME", argument)
	}
	if len(parts) == 3 {
		s.namespace, parts = parts[0], parts[1:]
	}
	if strings.Contains(s.namespace, ",") {
		return nil, fmt.Errorf("--namespace=%s: select the one namespace of %s", s.namespace, argument)
	}
	if len(parts) == 1 {
		return getFinding(ctx, s, parts[0])
	}
	word, _, _ := strings.Cut(strings.ToLower(parts[0]), ".")
	if word == "finding" || word == "findings" {
		return getFinding(ctx, s, parts[1])
	}
	list, err := listWorkloadFindings(ctx, s, cmp.Or(triage.ParseKind(word), word), parts[1])
	if len(list) > 0 {
		return list, nil
	}
	other := &source{client: s.client, namespace: parts[0]}
	if list, otherErr := getFinding(ctx, other, parts[1]); otherErr == nil {
		s.namespace = other.namespace
		return list, nil
	}
	if err != nil {
		return nil, withHint(err)
	}
	return nil, fmt.Errorf("%s is neither a Finding nor a workload with Findings in namespace %s; to check whether it is scanned, run: "+
		"kubectl candor coverage -n %[2]s", argument, s.namespace)
}

func getFinding(ctx context.Context, s *source, name string) ([]candorv1alpha1.Finding, error) {
	d, err := getJSON(ctx, s.client, load.Findings, client.ObjectKey{Namespace: s.namespace, Name: name})
	if apierrors.IsNotFound(err) {
		return nil, fmt.Errorf("namespace %s has no Finding named %s; to list its Findings, run: kubectl get findings -n %[1]s", s.namespace, name)
	} else if err != nil {
		return nil, withHint(err)
	}
	f, err := load.Findings.Decode(d)
	if err != nil {
		return nil, err
	}
	return []candorv1alpha1.Finding{*f.(*candorv1alpha1.Finding)}, nil
}

func listWorkloadFindings(ctx context.Context, s *source, kind, name string) ([]candorv1alpha1.Finding, error) {
	all, err := listValid[candorv1alpha1.Finding](ctx, s, load.Findings)
	all = slices.DeleteFunc(all, func(f candorv1alpha1.Finding) bool {
		return !strings.EqualFold(f.Spec.Source.Kind, kind) || f.Spec.Source.Name != name
	})
	return all, err
}

// prefer returns the matching Findings, or all of them if none matches.
func prefer(all []candorv1alpha1.Finding, matches func(*candorv1alpha1.Finding) bool) []candorv1alpha1.Finding {
	if matching := slices.DeleteFunc(slices.Clone(all), func(f candorv1alpha1.Finding) bool { return !matches(&f) }); len(matching) > 0 {
		return matching
	}
	return all
}

func isOpenOrStale(f *candorv1alpha1.Finding) bool {
	return hasOpenLabel(f) || f.Status.VerificationOutcome == candorv1alpha1.OutcomeStale
}

// preferUnresolved keeps the stale Findings beside the open ones, unless the output has room for only one.
func (o *options) preferUnresolved(list []candorv1alpha1.Finding) []candorv1alpha1.Finding {
	if o.output != "" {
		return prefer(list, hasOpenLabel)
	}
	return prefer(list, isOpenOrStale)
}

// preferPlans returns the Findings that have an upgrade plan, or else those that best explain why there is none.
func preferPlans(list []candorv1alpha1.Finding) []candorv1alpha1.Finding {
	list = prefer(list, func(f *candorv1alpha1.Finding) bool { return triage.HasPackages(f) && isOpenOrStale(f) })
	list = prefer(list, hasOpenLabel)
	list = prefer(list, triage.HasPackages)
	list = prefer(list, isSettled)
	return prefer(list, triage.IsUnscanned)
}

// describeAmbiguity returns an error unless there is one Finding.
func describeAmbiguity(argument string, list []candorv1alpha1.Finding) error {
	if len(list) == 1 {
		return nil
	}
	names := make([]string, len(list))
	for i := range list {
		names[i] = list[i].Name
	}
	return fmt.Errorf("%s has %d Findings; name one of them: %s", argument, len(list), joinWithOr(names))
}

// forEachTarget calls show for each Finding that an argument names. If choose is set, a workload stands only for the Findings that choose
// returns. JSON output describes one Finding.
func (o *options) forEachTarget(
	cmd *cobra.Command, argument string, choose func([]candorv1alpha1.Finding) []candorv1alpha1.Finding,
	show func(*source, *candorv1alpha1.Finding) error,
) error {
	s, err := o.newSource()
	if err != nil {
		return err
	}
	all, err := findAllTargets(cmd.Context(), s, argument)
	if err != nil {
		return err
	}

	list := all
	if choose != nil {
		list = choose(list)
	}
	list = o.preferUnresolved(list)
	if err := describeAmbiguity(argument, list); err != nil && o.output != "" {
		return err
	}
	for i := range list {
		if i > 0 {
			fmt.Fprintln(cmd.OutOrStdout())
		}
		if err := show(s, &list[i]); err != nil {
			return withHint(err)
		}
	}

	printOmittedEndings(fitTerminal(cmd.ErrOrStderr()), all, list)
	return nil
}

// maxOmittedEndings is the number of ended Findings that are named below the output for a workload.
const maxOmittedEndings = 3

// printOmittedEndings names those of a workload's ended Findings that are not shown, so that an open Finding does not hide a fix.
func printOmittedEndings(w io.Writer, all, shown []candorv1alpha1.Finding) {
	omitted := slices.DeleteFunc(slices.Clone(all), func(f candorv1alpha1.Finding) bool {
		isShown := slices.ContainsFunc(shown, func(other candorv1alpha1.Finding) bool { return other.Name == f.Name })
		return isShown || triage.EndingOf(&f) == nil
	})
	slices.SortStableFunc(omitted, func(a, b candorv1alpha1.Finding) int {
		return triage.EndingOf(&b).Time.Compare(triage.EndingOf(&a).Time.Time)
	})

	for i := range omitted {
		f := &omitted[i]
		fmt.Fprintln(w)
		if i == maxOmittedEndings {
			printLine(w, "To list the workload's other ended Findings (%d), run: kubectl get findings -n %s -o wide", len(omitted)-i, f.Namespace)
			return
		}
		printLine(w, "The workload's Finding %s has ended. %s For its history, run: kubectl candor why %[1]s -n %[3]s",
			f.Name, triage.EndingOf(f).Message, f.Namespace)
	}
}
