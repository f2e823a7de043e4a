// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package plugin

import (
	"errors"
	"fmt"
	"slices"
	"strconv"
	"strings"
	"time"

	"github.com/spf13/cobra"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/yaml"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/findings"
)

var categories = []string{string(candorv1alpha1.CategoryFalsePositive), string(candorv1alpha1.CategoryAcceptedRisk), string(candorv1alpha1.CategoryNotAffected)}

func (o *options) newSuppressCommand() *cobra.Command {
	var reason, category, until, dryRun string
	cmd := &cobra.Command{
		Use: "suppress FINDING --reason=REASON", Short: "Suppress a Finding until its content changes", Args: cobra.ExactArgs(1), ValidArgsFunction: o.completeFinding,
		Long: "Create a Suppression for a Finding's current content. The Suppression stops applying when the content changes, for example when a new vulnerability is found.",
		Example: "  kubectl candor suppress web-nginx-trivy-fa8dd5a24c3a -n team-a --reason='Only reachable from the test network' --until=2027-03-31\n" +
			"  kubectl candor suppress web-nginx-trivy-fa8dd5a24c3a -n team-a --reason='False positive' --until=90d --dry-run=client -o yaml",
		RunE: func(cmd *cobra.Command, args []string) error {
			c, namespace, err := o.connect()
			if err != nil {
				return err
			}
			f, err := getFinding(cmd.Context(), c, namespace, args[0])
			if err != nil {
				return err
			}
			s, err := NewSuppression(f, reason, category, until, o.clock.Now())
			if err != nil {
				return err
			}
			suffix := ""
			switch dryRun {
			case "none":
				err = c.Create(cmd.Context(), s.DeepCopy())
			case "server":
				suffix = " (server dry run)"
				err = c.Create(cmd.Context(), s.DeepCopy(), client.DryRunAll)
			case "client":
				suffix = " (dry run)"
			default:
				return fmt.Errorf("--dry-run=%s: must be none, client or server", dryRun)
			}
			if apierrors.IsAlreadyExists(err) {
				return fmt.Errorf("a Suppression named %[1]s already exists; if it has expired, delete it first: kubectl delete suppression %[1]s -n %[2]s", s.Name, s.Namespace)
			} else if err != nil {
				return withHint(err)
			}
			switch o.output {
			case "json":
				return printJSON(cmd.OutOrStdout(), s)
			case "yaml":
				text, err := yaml.Marshal(s)
				cmd.Print(string(text))
				return err
			default:
				cmd.Printf("suppression.candor.dev/%s created%s\n", s.Name, suffix)
				return nil
			}
		},
	}
	flags := cmd.Flags()
	flags.StringVar(&reason, "reason", "", "Reason for suppressing the Finding. Shown in the Finding's Suppressed condition.")
	flags.StringVar(&until, "until", "", "Last day on which the Suppression applies, such as 2027-03-31, or a duration in days, such as 90d. If unset, only the maximum age set in the OperatingPolicy applies.")
	flags.StringVar(&category, "category", "", "Triage result: "+strings.Join(categories, ", "))
	flags.StringVar(&dryRun, "dry-run", "none", "Must be none, client or server. If client, the Suppression is not sent to the API server. If server, the Suppression is validated but not stored. To generate a manifest for Git, use --dry-run=client -o yaml.")
	_ = cmd.MarkFlagRequired("reason")
	_ = cmd.RegisterFlagCompletionFunc("category", cobra.FixedCompletions(categories, cobra.ShellCompDirectiveNoFileComp))
	_ = cmd.RegisterFlagCompletionFunc("dry-run", cobra.FixedCompletions([]string{"none", "client", "server"}, cobra.ShellCompDirectiveNoFileComp))
	o.addOutputFlag(cmd, "yaml", "json")
	return cmd
}

// NewSuppression returns a Suppression for f's current content. The Suppression's name includes part of the fingerprint, so f can be
// suppressed again after its content changes. See parseUntil for the format of the until argument.
func NewSuppression(f *candorv1alpha1.Finding, reason, category, until string, now time.Time) (*candorv1alpha1.Suppression, error) {
	if strings.TrimSpace(reason) == "" {
		return nil, errors.New("set --reason to explain why you are suppressing the Finding")
	}
	if category != "" && !slices.Contains(categories, category) {
		last := len(categories) - 1
		return nil, fmt.Errorf("--category=%s: must be %s or %s", category, strings.Join(categories[:last], ", "), categories[last])
	}
	expiresAt, err := parseUntil(until, now)
	if err != nil {
		return nil, err
	}
	fingerprint := findings.Fingerprint(findings.Of(f))
	return &candorv1alpha1.Suppression{
		TypeMeta:   metav1.TypeMeta{APIVersion: candorv1alpha1.GroupVersion.String(), Kind: "Suppression"},
		ObjectMeta: metav1.ObjectMeta{Namespace: f.Namespace, Name: f.Name + "-" + fingerprint[:8]},
		Spec: candorv1alpha1.SuppressionSpec{
			Fingerprint: fingerprint, Reason: reason, Category: candorv1alpha1.SuppressionCategory(category), ExpiresAt: expiresAt,
		},
	}, nil
}

// parseUntil parses a date such as 2027-03-31, or a number of days such as 90d. An empty string means no expiration. A date is inclusive:
// the result is the end of that day in UTC.
func parseUntil(text string, now time.Time) (*metav1.Time, error) {
	if text == "" {
		return nil, nil
	}
	var end time.Time
	days, isDays := strings.CutSuffix(text, "d")
	if n, err := strconv.Atoi(days); isDays && err == nil {
		end = now.UTC().AddDate(0, 0, n).Truncate(time.Second)
	} else if date, err := time.Parse(time.DateOnly, text); err == nil {
		end = date.AddDate(0, 0, 1)
	} else {
		return nil, fmt.Errorf("--until=%s: must be a date such as 2027-03-31, or a number of days such as 90d", text)
	}
	if !end.After(now) {
		return nil, fmt.Errorf("--until=%s: must be in the future", text)
	}
	return &metav1.Time{Time: end}, nil
}
