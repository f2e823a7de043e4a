// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package status

import (
	"context"
	"strings"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/cluster/fixsetup"
	"github.com/candor-dev/candor/internal/fixes/imageupdate"
	"github.com/candor-dev/candor/internal/lifecycle"
)

// updateFixesBlocked sets the FixesBlocked condition, and returns the time until the next check, or zero. operating can be nil.
func (r *SignalPolicyReconciler) updateFixesBlocked(
	ctx context.Context, p *candorv1alpha1.SignalPolicy, settings *imageupdate.Settings, operating *candorv1alpha1.OperatingPolicy,
) (time.Duration, error) {
	var allowedHosts, missing []string
	if operating != nil {
		allowedHosts = operating.Spec.AllowedGitHosts
	}
	if r.FixSetup != nil && settings.Provider != "" {
		var err error
		missing, err = r.FixSetup.ListMissing(ctx, settings, allowedHosts)
		if err != nil {
			return 0, err
		}
	}
	if len(missing) == 0 {
		lifecycle.RemoveCondition(p, candorv1alpha1.ConditionFixesBlocked)
		return 0, nil
	}
	lifecycle.SetCondition(p, r.Clock.Now(), metav1.Condition{
		Type: candorv1alpha1.ConditionFixesBlocked, Status: metav1.ConditionTrue, Reason: candorv1alpha1.ReasonSetupIncomplete,
		Message: strings.Join(missing, "\n"), // a message can end with a command
	})
	return fixsetup.Recheck, nil
}
