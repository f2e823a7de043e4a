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
	"github.com/candor-dev/candor/internal/cluster/gitaccess"
	"github.com/candor-dev/candor/internal/fixes/imageupdate"
	"github.com/candor-dev/candor/internal/lifecycle"
)

// updateFixesBlocked sets the FixesBlocked and GitAvailable conditions, and returns the time until the next check, or zero. operating can
// be nil.
func (r *SignalPolicyReconciler) updateFixesBlocked(
	ctx context.Context, p *candorv1alpha1.SignalPolicy, settings *imageupdate.Settings, operating *candorv1alpha1.OperatingPolicy,
) (time.Duration, error) {
	isEnabled := settings.Mode == candorv1alpha1.FixModeSuggest || settings.Mode == candorv1alpha1.FixModePullRequest
	if r.FixSetup == nil || settings.Provider == "" || !isEnabled {
		lifecycle.RemoveCondition(p, candorv1alpha1.ConditionFixesBlocked)
		lifecycle.RemoveCondition(p, candorv1alpha1.ConditionGitAvailable)
		return 0, nil
	}
	missing, err := r.updateGitAvailable(ctx, p, settings, operating)
	if err != nil {
		return 0, err
	}
	forScans, err := r.FixSetup.ListMissing(ctx, settings)
	if err != nil {
		return 0, err
	}
	missing = append(missing, forScans...)
	if len(missing) == 0 {
		lifecycle.RemoveCondition(p, candorv1alpha1.ConditionFixesBlocked)
	} else {
		lifecycle.SetCondition(p, r.Clock.Now(), metav1.Condition{
			Type: candorv1alpha1.ConditionFixesBlocked, Status: metav1.ConditionTrue, Reason: candorv1alpha1.ReasonSetupIncomplete,
			Message: strings.Join(missing, "\n"), // a message can end with a command
		})
	}
	hasToken := settings.Mode == candorv1alpha1.FixModePullRequest || settings.ScansWithAPI()
	if len(missing) == 0 && !hasToken {
		return 0, nil
	}
	return fixsetup.Recheck, nil // a token can change at any time
}

// updateGitAvailable sets the GitAvailable condition. If that is False, it returns its message.
func (r *SignalPolicyReconciler) updateGitAvailable(
	ctx context.Context, p *candorv1alpha1.SignalPolicy, settings *imageupdate.Settings, operating *candorv1alpha1.OperatingPolicy,
) ([]string, error) {
	if settings.Mode != candorv1alpha1.FixModePullRequest || settings.Namespace == "" {
		lifecycle.RemoveCondition(p, candorv1alpha1.ConditionGitAvailable)
		return nil, nil
	}
	access, err := r.probeGit(ctx, settings, operating)
	if err != nil {
		return nil, err
	}
	var missing []string
	available := metav1.Condition{Type: candorv1alpha1.ConditionGitAvailable, Status: metav1.ConditionTrue, Reason: access.Reason, Message: access.Message}
	if access.Reason != candorv1alpha1.ReasonAvailable {
		available.Status = metav1.ConditionFalse
		missing = []string{access.Message}
	}
	lifecycle.SetCondition(p, r.Clock.Now(), available)
	return missing, nil
}

func (r *SignalPolicyReconciler) probeGit(
	ctx context.Context, settings *imageupdate.Settings, operating *candorv1alpha1.OperatingPolicy,
) (gitaccess.Access, error) {
	if r.Git == nil {
		return gitaccess.Access{
			Reason:  candorv1alpha1.ReasonGitMisconfigured,
			Message: "The pullrequest controller is disabled. Set the manager's --enable-pullrequest-controller flag to true.",
		}, nil
	}
	var allowedHosts []string
	if operating != nil {
		allowedHosts = operating.Spec.AllowedGitHosts
	}
	return r.Git.Probe(ctx, settings, allowedHosts)
}
