// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package findings

import (
	"strings"

	"k8s.io/apimachinery/pkg/runtime/schema"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
)

// ProviderWebhook is the provider for signals that other tools send over HTTP.
const ProviderWebhook = "webhook"

// webhookRefKind is the prefix of spec.source.refKind in a webhook Finding. The SignalPolicy's name follows the prefix.
const webhookRefKind = "WebhookEvent/"

// WebhookIdentity returns a signal's identity, which includes the SignalPolicy's name and the signal's ID.
func WebhookIdentity(namespace, policy, id, kind, name, container string) Identity {
	return Identity{Provider: ProviderWebhook, Namespace: namespace, Kind: kind, Name: name, Container: container, Ref: policy + "/" + id}
}

// Policy returns the name of the SignalPolicy that received the signal, or an empty string if the identity comes from a report.
func (i Identity) Policy() string {
	policy, _, _ := strings.Cut(i.Ref, "/")
	return policy
}

// signalID returns the signal's ID, or an empty string if the identity comes from a report.
func (i Identity) signalID() string {
	_, id, _ := strings.Cut(i.Ref, "/")
	return id
}

// signalRef returns the value of Identity.Ref for a Finding.
func signalRef(s candorv1alpha1.Source) string {
	if s.Provider != ProviderWebhook {
		return ""
	}
	return strings.TrimPrefix(s.RefKind, webhookRefKind) + "/" + s.RefName
}

// WebhookSpec builds a Finding's spec from a signal. If summary is empty, a default summary is generated.
func WebhookSpec(id Identity, rank Rank, summary string) candorv1alpha1.FindingSpec {
	reportType := ReportType{Provider: ProviderWebhook, Kind: schema.GroupVersionKind{Kind: webhookRefKind + id.Policy()}, One: "signal", Many: "signals"}
	evidence := WebhookEvidence(id, rank)
	evidence.Entries[0].Message = summary
	report := Report{
		Subject: Subject{Namespace: id.Namespace, Kind: id.Kind, Name: id.Name, Container: id.Container},
		Name:    id.signalID(), Summary: TruncateJSON(summary, maxSummaryBytes), Entries: evidence.Entries,
	}
	return Spec(reportType, id, report, evidence)
}

// WebhookEvidence returns the evidence for a signal. The evidence consists of a single entry that has no message.
func WebhookEvidence(id Identity, rank Rank) Evidence {
	return Evidence{Entries: []Entry{{Rank: rank, ID: id.signalID()}}, MaxRank: rank}
}
