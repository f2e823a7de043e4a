// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package main

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"os"
	"strings"
	"time"

	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"
	"sigs.k8s.io/controller-runtime/pkg/client"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/app"
	"github.com/candor-dev/candor/test/builder"
	"github.com/candor-dev/candor/test/fakes/sinkserver"
)

// showBudget demonstrates that Candor stops generating explanations for new Findings once the LLM budget is exhausted.
func (d *demo) showBudget(ctx context.Context) error {
	d.printStep("You limit Candor to one LLM request per day. Step 1 already used it, so a new Finding is not explained.")
	policy := &candorv1alpha1.OperatingPolicy{ObjectMeta: metav1.ObjectMeta{Name: candorv1alpha1.OperatingPolicyName}}
	budget := client.RawPatch(types.MergePatchType, []byte(`{"spec":{"budget":{"maxCalls":1}}}`))
	if err := errors.Join(
		d.cluster.Client.Patch(ctx, policy, budget),
		d.rollOut(ctx, "team-b", "api", 1, []any{builder.Vulnerability("CVE-2021-44228", "log4j-core", "CRITICAL")}),
	); err != nil {
		return err
	}
	var exhausted *metav1.Condition
	err := d.waitFor(ctx, "the budget to be exhausted", func(ctx context.Context) (bool, error) {
		err := d.cluster.Client.Get(ctx, client.ObjectKeyFromObject(policy), policy)
		exhausted = meta.FindStatusCondition(policy.Status.Conditions, candorv1alpha1.ConditionBudgetExhausted)
		return exhausted != nil && exhausted.Status == metav1.ConditionTrue, err
	})
	if err != nil {
		return err
	}
	d.print("The OperatingPolicy reports %s: %s", exhausted.Type, exhausted.Message)
	if err := d.settle(ctx); err != nil {
		return err
	}
	d.printCost()
	return nil
}

// showNotifications adds a Slack sink to a SignalPolicy and prints the resulting messages.
func (d *demo) showNotifications(ctx context.Context) error {
	d.printStep("team-b adds Slack to its SignalPolicy. The first message is a summary, sent 30 seconds after the last change.")
	policy := &candorv1alpha1.SignalPolicy{}
	if err := d.cluster.Client.Get(ctx, client.ObjectKey{Namespace: "team-b", Name: "default"}, policy); err != nil {
		return err
	}
	policy.Spec.Sinks = []candorv1alpha1.Sink{{Name: "slack", Type: candorv1alpha1.SinkSlack, URL: d.slack.URL(sinkserver.Slack, "team-b")}}
	if err := errors.Join(d.cluster.Client.Update(ctx, policy), d.printSlack(ctx, 1)); err != nil {
		return err
	}
	d.printStep("team-b also updates the base image.")
	return errors.Join(d.rollOutFix(ctx, "team-b", 3), d.printSlack(ctx, 2))
}

// startSlack starts a fake Slack server and allows the manager to send notifications to it.
func (d *demo) startSlack(o *app.NotifyOptions) error {
	d.slack = sinkserver.Start(sinkserver.Options{})
	o.ClusterName, o.GroupingDelay, o.AllowCIDRs, o.CABundle = "demo", time.Second, "127.0.0.0/8", d.path("slack-ca.pem")
	return os.WriteFile(o.CABundle, d.slack.CA(), 0o600)
}

// printSlack waits until Slack has received the given number of messages, and prints the last one.
func (d *demo) printSlack(ctx context.Context, messages int) error {
	err := d.waitFor(ctx, "a message in Slack", func(context.Context) (bool, error) { return len(d.slack.Requests()) >= messages, nil })
	if err != nil {
		return err
	}
	var message struct{ Text string }
	if err := json.Unmarshal(d.slack.Requests()[messages-1].Body, &message); err != nil {
		return fmt.Errorf("parsing the Slack message: %w", err)
	}
	d.print("\nSlack message:\n  %s", strings.ReplaceAll(message.Text, "\n", "\n  "))
	return nil
}
