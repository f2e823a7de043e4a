// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package sinkformat

import (
	"fmt"
	"slices"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/findings"
	"github.com/candor-dev/candor/internal/findings/provider"
	"github.com/candor-dev/candor/internal/findings/verify"
)

// revokeSecret is the step for an exposed secret.
const revokeSecret = "Revoke each exposed secret, because everyone who can pull the image can read it."

func isSecretProvider(name string) bool { return provider.ClassOf(name) == findings.ClassSecret }

func (e Event) isAboutSecrets() bool { return isSecretProvider(e.Provider) }

// splitSecrets returns the events about exposed secrets, and the others.
func splitSecrets(events []Event) (secrets, others []Event) {
	for _, e := range events {
		if e.isAboutSecrets() {
			secrets = append(secrets, e)
		} else {
			others = append(others, e)
		}
	}
	return secrets, others
}

// describeSecretIDs returns a title's subject, such as "Exposed secret github-pat".
func describeSecretIDs(ids []NewsID) string {
	if len(ids) == 1 && simpleID.MatchString(ids[0].ID) {
		return "Exposed secret " + ids[0].ID
	}
	return findings.FormatCount(len(ids), "kind") + " of exposed secret"
}

// describeSecretSteps returns the remedy for the exposed secrets in m's events, and a command for each of the first Findings.
func (m Message) describeSecretSteps(maxItems int) []section {
	if m.Sink.Type == candorv1alpha1.SinkAlertmanager { // programs read its annotations
		return nil
	}

	secrets, _ := splitSecrets(m.Events)
	var open []Event
	isAnyRemoved := false
	for _, e := range secrets {
		switch {
		case e.Type == candorv1alpha1.EventSuppressed:
		case e.IsAboutEntries() && len(e.Entries) == 0: // the message does not mention the event
		case e.Type == candorv1alpha1.EventEntriesFixed, !verify.IsOpen(e.Outcome):
			isAnyRemoved = true
		default:
			open = append(open, e)
		}
	}

	var sections []section
	if isAnyRemoved {
		sections = append(sections, section{{plain("Earlier images still contain a removed secret, so revoke it if you have not done so.")}})
	}
	if len(open) > 0 {
		sections = append(sections, section{{plain("Next step: %s", revokeSecret)}})
	}
	for _, e := range open[:min(len(open), maxItems, maxNewsWorkloads)] {
		sections = append(sections, section{m.describeSecretCommand(e)})
	}
	if len(open) > min(maxItems, maxNewsWorkloads) {
		sections = append(sections, section{{plain("To list all Findings, run "), code("kubectl candor top "+m.namespaceFlag(), maxChatName)}})
	}
	return sections
}

func (m Message) describeSecretCommand(e Event) line {
	var deadline line
	if e.DueTime != nil {
		deadline = NewsLine{DueTime: *e.DueTime}.describeDeadline(m.Time)
	}

	command := fmt.Sprintf("kubectl candor fix %s -n %s", e.Finding, e.Namespace)
	return slices.Concat(line{e.Resource.describe().linkTo(e.URL), plain(":")}, deadline,
		line{plain(" To see the files, run "), code(command, 2*maxChatName)})
}
