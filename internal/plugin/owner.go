// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package plugin

import (
	"context"
	"fmt"
	"slices"
	"strings"

	"github.com/spf13/cobra"
	"k8s.io/apimachinery/pkg/util/validation"
	"sigs.k8s.io/controller-runtime/pkg/client"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/triage"
)

// ownerCommands lists the commands that accept --owner.
var ownerCommands = []string{"top", "new", "images", "cve", "coverage", "export", "ui"}

// addOwnerFlags adds --owner, which is short for a --selector with the label candor.dev/owner.
func (o *options) addOwnerFlags(root *cobra.Command) {
	for _, cmd := range root.Commands() {
		if !slices.Contains(ownerCommands, cmd.Name()) {
			continue
		}
		owner := cmd.Flags().String("owner", "", "Include only the workloads of this owner. Requires spec.ownerLabel in the OperatingPolicy.")
		run := cmd.RunE
		cmd.RunE = func(cmd *cobra.Command, args []string) error {
			if !cmd.Flags().Changed("owner") {
				return run(cmd, args)
			}
			if *owner == "" || len(validation.IsValidLabelValue(*owner)) > 0 {
				return fmt.Errorf("--owner=%s: must be the value of a label, such as payments", *owner)
			}
			o.selector = strings.TrimPrefix(o.selector+","+candorv1alpha1.LabelOwner+"="+*owner, ",")
			return run(cmd, args)
		}
	}
}

// loadOwnership reads what is needed to find the owners of workloads without a Finding. If neither the Findings nor the selector have an
// owner, it sends no request. Problems become warnings in l.skipped.
func loadOwnership(ctx context.Context, l *loader, list []candorv1alpha1.Finding) triage.Ownership {
	var ownership triage.Ownership
	if l.selector != nil {
		ownership.Selected, _ = l.selector.RequiresExactMatch(candorv1alpha1.LabelOwner)
	}
	if ownership.Selected == "" && !triage.HasOwners(list) {
		return ownership
	}
	quiet := &loader{client: l.client, namespace: l.namespace}
	operatingPolicy, err := get[candorv1alpha1.OperatingPolicy](ctx, quiet, candorv1alpha1.OperatingPolicyName)
	if operatingPolicy != nil && operatingPolicy.Spec.OwnerLabel != "" {
		ownership.Label = operatingPolicy.Spec.OwnerLabel
		ownership.Namespaces, err = loadNamespaceLabels(ctx, quiet, "")
	}
	switch {
	case ownership.Selected == "":
	case ownership.Label == "" && client.IgnoreNotFound(err) == nil:
		l.skipped = append(l.skipped, "Findings have no owners. Set spec.ownerLabel in the OperatingPolicy.")
	case len(list) == 0:
		l.skipped = append(l.skipped, fmt.Sprintf("No selected Finding has the owner %s. Letter case matters. "+
			"To list the owners, run: kubectl get findings -A -L %s", ownership.Selected, candorv1alpha1.LabelOwner))
	case err != nil || len(quiet.skipped) > 0:
		l.skipped = append(l.skipped,
			"You cannot read the OperatingPolicy or the namespaces, so containers of other owners may be included.")
	}
	return ownership
}
