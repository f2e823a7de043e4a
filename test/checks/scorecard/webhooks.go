// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package main

import (
	"slices"
	"strings"

	operatorsv1alpha1 "github.com/operator-framework/api/pkg/operators/v1alpha1"
	admissionregistrationv1 "k8s.io/api/admissionregistration/v1"
	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/equality"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/apimachinery/pkg/util/validation"
)

// checkWebhooks checks that the webhooks match config/webhook, that OLM accepts them, and that the Deployment serves them. It also checks
// which controllers are enabled.
func checkWebhooks(b *Bundle, n *notes) {
	want, err := configuredWebhooks()
	if err != nil {
		n.errorf("%v", err)
		return
	}
	for _, webhook := range b.CSV.Spec.WebhookDefinitions {
		if webhook.Type != operatorsv1alpha1.ValidatingAdmissionWebhook {
			n.errorf("webhook %s has the type %s, which config/webhook does not use", webhook.GenerateName, webhook.Type)
			continue
		}
		got := withoutAddress(webhook.GetValidatingWebhook("", nil, nil))
		expected, known := want[webhook.GenerateName]
		switch {
		case !known:
			n.errorf("config/webhook has no webhook %s", webhook.GenerateName)
		case !equality.Semantic.DeepEqual(got, expected):
			n.errorf("webhook %s differs from config/webhook: got %v, want %v", webhook.GenerateName, got, expected)
		}
		delete(want, webhook.GenerateName)
		b.checkWebhook(n, webhook)
	}
	for name := range want {
		n.errorf("the bundle lacks webhook %s from config/webhook", name)
	}
	for _, d := range b.strategy().DeploymentSpecs {
		for _, c := range d.Spec.Template.Spec.Containers {
			n.checkEnabled(c)
		}
	}
}

// configuredWebhooks returns the webhooks in config/webhook, keyed by name.
func configuredWebhooks() (map[string]admissionregistrationv1.ValidatingWebhook, error) {
	objects, err := readConfig("webhook")
	if err != nil {
		return nil, err
	}
	found := map[string]admissionregistrationv1.ValidatingWebhook{}
	for _, o := range objects {
		var configuration admissionregistrationv1.ValidatingWebhookConfiguration
		if err := runtime.DefaultUnstructuredConverter.FromUnstructured(o.Object, &configuration); err != nil {
			return nil, err
		}
		for _, w := range configuration.Webhooks {
			found[w.Name] = withoutMatchConditions(withoutAddress(w))
		}
	}
	return found, nil
}

// withoutAddress removes the webhook server's address because OLM sets it.
func withoutAddress(w admissionregistrationv1.ValidatingWebhook) admissionregistrationv1.ValidatingWebhook {
	w.ClientConfig = admissionregistrationv1.WebhookClientConfig{Service: &admissionregistrationv1.ServiceReference{Path: w.ClientConfig.Service.Path}}
	return w
}

// withoutMatchConditions removes w's match conditions, which bundles do not support. If it removes any conditions, it also sets the
// failure policy to Ignore so that an unavailable webhook cannot block updates.
func withoutMatchConditions(w admissionregistrationv1.ValidatingWebhook) admissionregistrationv1.ValidatingWebhook {
	if len(w.MatchConditions) > 0 {
		w.MatchConditions, w.FailurePolicy = nil, new(admissionregistrationv1.Ignore)
	}
	return w
}

func (b *Bundle) checkWebhook(n *notes, w operatorsv1alpha1.WebhookDescription) {
	if len(w.GenerateName) > validation.LabelValueMaxLength {
		n.errorf("the name of webhook %s has more than %d characters, but OLM uses it as a label value", w.GenerateName, validation.LabelValueMaxLength)
	}
	for _, rule := range w.Rules {
		if slices.ContainsFunc(rule.APIGroups, func(group string) bool { return strings.Contains(group, "*") }) {
			n.errorf("webhook %s matches all API groups, which OLM rejects", w.GenerateName)
		}
	}
	for _, d := range b.strategy().DeploymentSpecs {
		if d.Name == w.DeploymentName && w.TargetPort != nil && listensOn(d.Spec, w.TargetPort.IntVal) {
			return
		}
	}
	n.errorf("webhook %s uses port %v of Deployment %s, which does not listen on this port", w.GenerateName, w.TargetPort, w.DeploymentName)
}

func listensOn(deployment appsv1.DeploymentSpec, port int32) bool {
	return slices.ContainsFunc(deployment.Template.Spec.Containers, func(c corev1.Container) bool {
		return slices.ContainsFunc(c.Ports, func(p corev1.ContainerPort) bool { return p.ContainerPort == port })
	})
}

// optIn is the environment variable that the bundle must set to "true". Fleet Management is opt-in because OLM lets any user with the edit
// role create Pipelines, Collectors and related resources.
const optIn = "CANDOR_FLEET_OPT_IN"

// checkEnabled checks that the container sets optIn and leaves the flags of single controllers to the user.
func (n *notes) checkEnabled(c corev1.Container) {
	for _, argument := range c.Args {
		if strings.HasPrefix(argument, "--enable-") {
			n.errorf("the container %s has the argument %s: remove the argument so that users can set the flag", c.Name, argument)
		}
	}
	for _, variable := range c.Env {
		if strings.HasPrefix(variable.Name, "CANDOR_ENABLE_") {
			n.errorf("the container %s sets %s=%s: remove the variable so that users can set it", c.Name, variable.Name, variable.Value)
		}
	}
	if !slices.Contains(c.Env, corev1.EnvVar{Name: optIn, Value: "true"}) {
		n.errorf("the container %s does not set %s=true, so users with the \"edit\" role could change the whole fleet", c.Name, optIn)
	}
}
