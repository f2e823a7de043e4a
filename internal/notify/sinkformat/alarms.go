// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package sinkformat

import (
	"fmt"
	"strconv"
	"time"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/findings"
	"github.com/candor-dev/candor/internal/fixes/nextstep"
	"github.com/candor-dev/candor/internal/fixes/rollout"
)

// Alarm is a workload that has failed with an update, or the end of that. A message has only Alarms with an End, or only those without.
type Alarm struct {
	// Alarm is the workload to name. It has no name at the end of a crowd.
	candorv1alpha1.Alarm
	// Record is what the delivery stores in the sink's status, or removes from it. Previous is the value that it replaces, and can be nil.
	Record   candorv1alpha1.Alarm
	Previous *candorv1alpha1.Alarm
	// ID is the same for all alarms of a workload, and for their ends. Key is the idempotency key.
	ID, Key string
	// End is empty while the alarm lasts.
	End       rollout.End
	Sentences nextstep.Sentences

	// The remaining fields are empty at the end. Others is the number of further workloads with the version that no message names.
	Others int
	// Serves is true if other Pods keep the workload up.
	Serves                               bool
	Cause                                candorv1alpha1.FailureCause
	ImageUpdate, Owner, PullRequest, URL string
	// Revert is the open pull request that goes back from Candor's own merge.
	Revert string
}

// alarmBody is an Alarm in the Webhook and CloudEvents formats.
type alarmBody struct {
	ID          string                      `json:"id"`
	State       string                      `json:"state"`
	End         rollout.End                 `json:"end,omitempty"`
	Resource    Resource                    `json:"resource,omitzero"`
	Down        bool                        `json:"down"`
	Staging     bool                        `json:"staging"`
	StartTime   time.Time                   `json:"startTime"`
	Version     string                      `json:"version,omitempty"`
	Cause       candorv1alpha1.FailureCause `json:"cause,omitempty"`
	Summary     string                      `json:"summary"`
	PullRequest string                      `json:"pullRequest,omitempty"`
	Revert      string                      `json:"revert,omitempty"`
	ImageUpdate string                      `json:"imageUpdate,omitempty"`
	Owner       string                      `json:"owner,omitempty"`
	Others      int                         `json:"others,omitempty"`
	URL         string                      `json:"url,omitempty"`
	Key         string                      `json:"key"`
}

func (m Message) alarmBodies() []alarmBody {
	var bodies []alarmBody
	for _, a := range m.Alarms {
		state := "Firing"
		if a.End != "" {
			state = "Ended"
		}

		bodies = append(bodies, alarmBody{
			ID: a.ID, State: state, End: a.End, Resource: Resource{Namespace: a.Namespace, Kind: a.Kind, Name: a.Name},
			Down: a.Down, Staging: a.Staging, StartTime: a.StartTime.UTC(), Version: a.Version, Cause: a.Cause, Summary: a.Sentences.String(),
			PullRequest: a.PullRequest, Revert: a.Revert, ImageUpdate: a.ImageUpdate, Owner: a.Owner, Others: a.Others, URL: a.URL, Key: a.Key,
		})
	}
	return bodies
}

// alarmAlerts returns an alert for each of m's Alarms. Labels identify an alert, so a change to them also resolves the previous one.
func (m Message) alarmAlerts() []Alert {
	var alerts []Alert
	for _, a := range m.Alarms {
		labels := m.labelAlarm(a.Record)
		wording := chatMessage{sections: []section{m.describeAlarm(a)}}
		wording.quoteCode()
		annotations := map[string]string{"summary": m.withCluster(a.headline()), "description": wording.text()}

		if a.End != "" {
			alerts = append(alerts, ResolvedAlert(labels, annotations, m.Time, m.Time))
			continue
		}

		if m.Runbooks != "" {
			annotations["runbook_url"] = m.Runbooks + "/CandorRolloutFailed.md"
		}
		if a.PullRequest != "" {
			annotations["pull_request"] = a.PullRequest
		}
		if a.Revert != "" {
			annotations["revert"] = a.Revert
		}
		alerts = append(alerts, WithURL([]Alert{FiringAlert(labels, annotations, a.StartTime.Time, m.Time)}, a.URL)...)

		if p := a.Previous; p != nil && (p.Down != a.Record.Down || p.Staging != a.Record.Staging) {
			alerts = append(alerts, ResolvedAlert(m.labelAlarm(*p), annotations, m.Time, m.Time))
		}
	}
	return alerts
}

// labelAlarm returns the labels that the Prometheus alert of the same name has too, and those of the workload.
func (m Message) labelAlarm(a candorv1alpha1.Alarm) map[string]string {
	severity := "warning"
	if a.Down && !a.Staging {
		severity = "critical"
	}

	return AddCommonLabels("CandorRolloutFailed", m.Cluster, map[string]string{
		"severity": severity, "down": strconv.FormatBool(a.Down), "staging": strconv.FormatBool(a.Staging),
		"namespace": a.Namespace, "resource_kind": a.Kind, "resource_name": a.Name,
	})
}

func (m Message) describeAlarms() []section {
	var sections []section
	for _, a := range m.Alarms {
		sections = append(sections, m.describeAlarm(a))
	}
	return sections
}

func (m Message) describeAlarm(a Alarm) section {
	return append(describeSentences(a.Sentences), m.describeAlike(a.Others)...)
}

// alarmsTitle names the first workload, which is the most urgent one.
func (m Message) alarmsTitle() string {
	others := -1
	for _, a := range m.Alarms {
		others += 1 + a.Others
	}

	title := m.withCluster(m.Alarms[0].headline())
	switch {
	case others == 0:
		return title
	case m.Alarms[0].End != "":
		return fmt.Sprintf("%s; %s ended", title, findings.FormatCount(others, "more alarm"))
	default:
		return fmt.Sprintf("%s; %s failed", title, findings.FormatCount(others, "more workload"))
	}
}

// headline returns a text such as "shop/mail is DOWN with mail 4.0.1".
func (a Alarm) headline() string {
	workload := a.Namespace + "/" + a.Name
	if a.Staging {
		workload += " (staging)"
	}

	switch {
	case a.Name == "" && a.Down:
		return "The outage has ended for the remaining workloads"
	case a.Name == "":
		return "The alarm has ended for the remaining workloads"
	case a.End == rollout.EndRecovered:
		return workload + " has recovered with " + a.Version
	case a.Down && (a.End == rollout.EndReplaced || a.End == rollout.EndServing):
		return workload + " is no longer down"
	case a.End != "":
		return workload + " no longer has an alarm for " + a.Version
	case a.Down:
		return workload + " is DOWN with " + a.Version
	case a.Serves:
		return workload + " still serves, but has failed with " + a.Version
	default:
		return workload + " has failed with " + a.Version
	}
}
