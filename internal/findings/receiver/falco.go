// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package receiver

import (
	"errors"
	"slices"
	"strings"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/findings"
)

var falcoSeverities = map[string]candorv1alpha1.Severity{
	"emergency": candorv1alpha1.SeverityCritical, "alert": candorv1alpha1.SeverityCritical, "critical": candorv1alpha1.SeverityCritical,
	"error": candorv1alpha1.SeverityHigh, "warning": candorv1alpha1.SeverityMedium, "notice": candorv1alpha1.SeverityLow,
	"informational": candorv1alpha1.SeverityLow, "info": candorv1alpha1.SeverityLow, "debug": candorv1alpha1.SeverityLow,
}

// parseFalcoEvent parses an event from Falco or falcosidekick. It ignores the rule's output, which can contain secrets. The output also
// includes timestamps and process IDs that would change the Finding with every event.
func parseFalcoEvent(body []byte) (Signal, error) {
	var event struct {
		Rule     string      `json:"rule"`
		Priority string      `json:"priority"`
		Hostname string      `json:"hostname"`
		Tags     []string    `json:"tags"`
		Fields   falcoFields `json:"output_fields"`
	}
	if err := unmarshal(body, &event); err != nil {
		return Signal{}, err
	}
	severity, isKnown := falcoSeverities[strings.ToLower(event.Priority)]
	if !isKnown {
		return Signal{}, errors.New("priority: must be Emergency, Alert, Critical, Error, Warning, Notice, Informational or Debug")
	}
	s := event.Fields.subject()
	s.Format, s.ID, s.Severity, s.Summary = FormatFalco, findings.Truncate(event.Rule, maxIDBytes), severity, event.Rule
	if s.Name == "" { // the event is about a process on the node, or does not identify a resource
		s.Kind, s.Name = "Node", event.Hostname
		if s.Container == "host" {
			s.Container = ""
		}
	}
	slices.Sort(event.Tags) // the order of tags varies
	if tags := slices.Compact(event.Tags); len(tags) > 0 {
		s.Summary += " (" + strings.Join(tags, ", ") + ")"
	}
	switch {
	case findings.Clean(s.ID, maxIDBytes) == "":
		return Signal{}, errors.New("rule: must not be empty")
	case s.Kind == "Pod" && s.Namespace == "":
		return Signal{}, errors.New("output_fields.k8s.ns.name: required if k8s.pod.name is set")
	case s.Name == "":
		return Signal{}, errors.New("hostname: required if output_fields.k8s.pod.name is not set")
	}
	return s, nil
}
