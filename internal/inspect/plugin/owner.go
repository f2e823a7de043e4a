// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package plugin

import (
	"fmt"
	"slices"
	"strings"

	"github.com/spf13/cobra"
	"k8s.io/apimachinery/pkg/util/validation"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
)

// ownerCommands lists the commands that accept --owner.
var ownerCommands = []string{"top", "new", "updates", "images", "cve", "coverage", "export", "ui"}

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
