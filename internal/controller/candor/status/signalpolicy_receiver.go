// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package status

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	logf "sigs.k8s.io/controller-runtime/pkg/log"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/cluster/secrets"
	"github.com/candor-dev/candor/internal/controller/candor/report"
	"github.com/candor-dev/candor/internal/findings"
	"github.com/candor-dev/candor/internal/findings/policy"
	"github.com/candor-dev/candor/internal/lifecycle"
)

type receiverState struct {
	// condition has an empty Status if the SignalPolicy does not use the receiver.
	condition metav1.Condition
	// err is set if the receiver's state could not be determined.
	err          error
	recheckAfter time.Duration
}

func (r *SignalPolicyReconciler) checkReceiver(ctx context.Context, p *candorv1alpha1.SignalPolicy) receiverState {
	selectsProvider, hasReceiver := slices.Contains(p.Spec.Providers, findings.ProviderWebhook), p.Spec.WebhookReceiver != nil
	notReady := func(reason, message string) receiverState {
		return receiverState{condition: metav1.Condition{Status: metav1.ConditionFalse, Reason: reason, Message: message}}
	}
	switch {
	case !selectsProvider && !hasReceiver:
		return receiverState{}
	case !hasReceiver:
		return notReady(candorv1alpha1.ReasonNotConfigured, "The webhook provider requires spec.webhookReceiver. Set spec.webhookReceiver, or remove \"webhook\" from spec.providers.")
	case !selectsProvider:
		return notReady(candorv1alpha1.ReasonProviderNotNamed, "spec.webhookReceiver requires the webhook provider. Add \"webhook\" to spec.providers.")
	case r.Receiver == nil:
		return notReady(candorv1alpha1.ReasonReceiverOff, "The signal receiver is disabled. To enable it, set the manager's --signal-receiver-port flag, for example to 9444.")
	}
	_, warning, err := r.Receiver.ReadCredentials(ctx, p)
	if invalid, ok := errors.AsType[*secrets.SecretError](err); ok {
		state := notReady(candorv1alpha1.ReasonSecretUnreadable, invalid.Message)
		state.recheckAfter = secrets.SecretRecheck
		return state
	}
	if err != nil {
		return receiverState{err: err, recheckAfter: secrets.SecretRecheck}
	}
	message := fmt.Sprintf("Accepting signals at /webhook/%s/%s.", p.Namespace, p.Name)
	return receiverState{recheckAfter: secrets.SecretRecheck, condition: metav1.Condition{
		Status: metav1.ConditionTrue, Reason: candorv1alpha1.ReasonListening, Message: strings.TrimSpace(message + " " + warning),
	}}
}

// providerState returns the state of the webhook provider.
func (s receiverState) providerState() providerState {
	switch {
	case s.err != nil:
		return providerState{priorityUnreachable, metav1.ConditionUnknown, candorv1alpha1.ReasonProviderUnreachable, "Failed to read the Secret for spec.webhookReceiver. Candor will retry."}
	case s.condition.Status == metav1.ConditionTrue:
		return providerState{priorityAvailable, metav1.ConditionTrue, candorv1alpha1.ReasonAvailable, s.condition.Message}
	default:
		return providerState{priorityUnavailable, metav1.ConditionFalse, candorv1alpha1.ReasonProviderUnavailable, s.condition.Message}
	}
}

// updateReceiver sets the Receiving and ReceiverFull conditions. It reports whether the receiver has just become full.
func (r *SignalPolicyReconciler) updateReceiver(ctx context.Context, p *candorv1alpha1.SignalPolicy, state receiverState, findings []*candorv1alpha1.Finding) bool {
	switch {
	case state.err != nil:
		logf.FromContext(ctx).Error(state.err, "Failed to read the Secret for a signal receiver")
	case state.condition.Status == "":
		lifecycle.RemoveCondition(p, candorv1alpha1.ConditionReceiving)
	default:
		state.condition.Type = candorv1alpha1.ConditionReceiving
		lifecycle.SetCondition(p, r.Clock.Now(), state.condition)
	}
	counts := report.CountSignalFindings(findings, p)
	if !policy.Receives(p) || !counts.IsFull(p) {
		lifecycle.RemoveCondition(p, candorv1alpha1.ConditionReceiverFull)
		return false
	}
	message := fmt.Sprintf("New signals are being rejected because %d Findings are open. Resolve some of the open Findings, or increase spec.webhookReceiver.maxFindings (%d).", counts.Open, policy.MaxFindings(p))
	if counts.Open < policy.MaxFindings(p) {
		message = fmt.Sprintf("New signals are being rejected because the SignalPolicy has %d Findings, including those that are no longer open. The limit is %d "+
			"(%d times spec.webhookReceiver.maxFindings). Increase maxFindings, or wait for old Findings to be deleted (see --finding-retention).",
			counts.Total, report.MaxTotalFactor*policy.MaxFindings(p), report.MaxTotalFactor)
	}
	return lifecycle.SetCondition(p, r.Clock.Now(), metav1.Condition{
		Type: candorv1alpha1.ConditionReceiverFull, Status: metav1.ConditionTrue, Reason: candorv1alpha1.ReasonMaxFindings, Message: message,
	})
}
