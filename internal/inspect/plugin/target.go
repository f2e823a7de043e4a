// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package plugin

import (
	"context"
	"errors"
	"fmt"
	"io"
	"slices"

	"github.com/spf13/cobra"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/inspect/triage"
)

// findTargets is like findAllTargets, but returns only the open Findings of a workload that has any.
func findTargets(ctx context.Context, s *source, argument string) ([]candorv1alpha1.Finding, error) {
	list, err := findAllTargets(ctx, s, argument)
	return prefer(list, hasOpenLabel), err
}

func hasOpenLabel(f *candorv1alpha1.Finding) bool {
	return f.Labels[candorv1alpha1.LabelState] == "open"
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
	if owned, isOwned := errors.AsType[*ownedError](err); isOwned {
		all, err = owned.findings, nil
	}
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
	printOmittedExclusions(fitTerminal(cmd.ErrOrStderr()), all, list)
	return nil
}

// printOmittedExclusions names the Findings that no policy selects any more, if only fixes are shown. Those would read as an all-clear.
func printOmittedExclusions(w io.Writer, all, shown []candorv1alpha1.Finding) {
	if slices.ContainsFunc(shown, func(f candorv1alpha1.Finding) bool { return triage.EndingOf(&f) == nil }) {
		return
	}

	for _, f := range all {
		if f.Status.VerificationOutcome == candorv1alpha1.OutcomeOutOfPolicy {
			printLine(w, "The workload's Finding %s is not fixed, but no policy selects it any more.", f.Name)
		}
	}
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
