// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package sinkformat

import (
	"net/url"
	"strings"
	"time"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
)

// webhookHeader holds the fields that appear at the start of a webhook message.
type webhookHeader struct {
	Kind      Kind      `json:"kind"`
	Cluster   string    `json:"cluster,omitempty"`
	Namespace string    `json:"namespace,omitempty"`
	Policy    string    `json:"policy"`
	Key       string    `json:"key"`
	Time      time.Time `json:"time"`
	URL       string    `json:"url,omitempty"`
}

func (m Message) webhookBody() any {
	header := webhookHeader{m.Kind, m.Cluster, m.Namespace, m.Policy, m.Key, m.Time, m.Page.Overview(m.Namespace)}
	switch {
	case m.Kind == KindSummary:
		return struct {
			webhookHeader
			*Summary
		}{header, m.Summary}
	case m.Kind == KindDigest:
		return struct {
			webhookHeader
			*Digest
		}{header, m.Digest}
	case m.Kind == KindBudgetExhausted:
		return struct {
			webhookHeader
			*ExhaustedBudget
		}{header, m.Budget}
	case m.Kind == KindUpdates:
		return struct {
			webhookHeader
			Updates []Update    `json:"updates"`
			Alarms  []alarmBody `json:"alarms,omitempty"`
		}{header, append([]Update{}, m.Updates...), m.alarmBodies()}
	case m.Kind == KindDeletedNamespaces:
		header.Kind = KindEvents // A program can reject a kind that was added after it was written.
		return struct {
			webhookHeader
			Events            []Event            `json:"events"`
			DeletedNamespaces []DeletedNamespace `json:"deletedNamespaces"`
		}{header, []Event{}, m.DeletedNamespaces}
	case m.Kind == KindEntries:
		return struct {
			webhookHeader
			MessageEntries
		}{header, GroupEntries(m.Events)}
	case m.Sink.Name == candorv1alpha1.WebhookSinkName:
		return m.singleEventBody()
	default:
		return struct {
			webhookHeader
			Events []Event `json:"events"`
			MessageEntries
		}{header, m.findingEvents(), GroupEntries(m.Events)}
	}
}

func (m Message) findingEvents() []Event {
	var events []Event
	for _, e := range m.Events {
		if !e.IsAboutEntries() {
			events = append(events, e)
		}
	}
	return events
}

func (m Message) singleEventBody() any {
	return struct {
		Event
		MessageEntries
	}{m.findingEvents()[0], GroupEntries(m.Events)}
}

// cloudEvent is a CloudEvents 1.0 event in the structured JSON format.
type cloudEvent struct {
	SpecVersion     string    `json:"specversion"`
	ID              string    `json:"id"`
	Source          string    `json:"source"`
	Type            string    `json:"type"`
	Subject         string    `json:"subject,omitempty"`
	Time            time.Time `json:"time"`
	DataContentType string    `json:"datacontenttype"`
	Data            any       `json:"data"`
}

func (m Message) cloudEvent() cloudEvent {
	source := "/namespaces/" + m.Namespace + "/signalpolicies/" + m.Policy
	if m.Namespace == "" {
		source = "/clustersignalpolicies/" + m.Policy
	}
	if m.Cluster != "" {
		source = "/clusters/" + url.PathEscape(m.Cluster) + source
	}
	event := cloudEvent{SpecVersion: "1.0", ID: m.Key, Source: source, Time: m.Time, DataContentType: contentTypeJSON}
	if m.Kind == KindEvents {
		e := m.Events[0]
		event.Type, event.Subject, event.Time, event.Data = "dev.candor.finding."+strings.ToLower(string(e.Type))+".v1", e.Finding, e.Time, m.singleEventBody()
		if m.Namespace == "" {
			event.Subject = e.Namespace + "/" + e.Finding
		}
		return event
	}
	event.Type, event.Data = "dev.candor.policy."+strings.ToLower(string(m.Kind))+".v1", m.webhookBody()
	return event
}
