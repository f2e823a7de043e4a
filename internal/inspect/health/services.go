// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package health

import (
	"fmt"
	"slices"
	"strings"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	fleetmanagementv1alpha1 "github.com/candor-dev/candor/api/fleetmanagement/v1alpha1"
)

const kevMirror = "https://raw.githubusercontent.com/cisagov/kev-data/develop/known_exploited_vulnerabilities.json"

// operatingPolicy returns an empty policy if there is none.
func (c *Cluster) operatingPolicy() (*candorv1alpha1.OperatingPolicy, subject) {
	if len(c.OperatingPolicies.Items) == 0 {
		return &candorv1alpha1.OperatingPolicy{}, subject{}
	}
	p := &c.OperatingPolicies.Items[0]
	return p, subject{"OperatingPolicy " + p.Name, p.Generation, p.Status.Conditions}
}

func checkExploitData(c *Cluster, check *Check) {
	check.addGap(c.OperatingPolicies.Gap)
	operating, s := c.operatingPolicy()
	sources := operating.Spec.ExploitData
	if sources == nil || *sources == (candorv1alpha1.ExploitData{}) {
		check.otherwise(Unused, "No OperatingPolicy sets spec.exploitData.")
		return
	}
	available := s.find(candorv1alpha1.ConditionExploitDataAvailable)
	if check.require(s, candorv1alpha1.ConditionExploitDataAvailable) {
		check.add(OK, "", available.Message)
		return
	}
	usesCISA := sources.KEV != nil && strings.HasPrefix(sources.KEV.URL, "https://www.cisa.gov/")
	if usesCISA && s.hasCurrent(available.Type) && available.Reason == candorv1alpha1.ReasonDownloadFailed {
		check.add(Failed, "", "If cisa.gov is blocked, use CISA's copy on GitHub: "+
			`kubectl patch operatingpolicy default --type=merge -p '{"spec":{"exploitData":{"kev":{"url":"`+kevMirror+`"}}}}'`)
	}
}

func checkLLM(c *Cluster, check *Check) {
	check.addGap(c.OperatingPolicies.Gap)
	operating, s := c.operatingPolicy()
	// The manager's environment can also select a model. Resources then have the BudgetExhausted condition.
	hasBudget := func(s subject) bool { return s.find(candorv1alpha1.ConditionBudgetExhausted).Type != "" }
	if operating.Spec.Model == nil && !hasBudget(s) {
		if slices.ContainsFunc(c.listPolicies(), func(p *candorv1alpha1.SignalPolicy) bool { return hasBudget(subjectOf(p)) }) {
			check.otherwise(Unknown, "The manager reports the state of the LLM only in the OperatingPolicy. Create one.")
		}
		check.otherwise(Unused, "No LLM is configured.")
		return
	}
	check.require(s, candorv1alpha1.ConditionReady)
	check.addIfTrue(Failed, s, candorv1alpha1.ConditionLLMPaused)
	check.addIfTrue(Warning, s, candorv1alpha1.ConditionBudgetExhausted)
	message := s.find(candorv1alpha1.ConditionReady).Message
	if budget := operating.Status.Budget; budget == nil || budget.Calls == 0 {
		check.otherwise(Warning, "Candor has not tried the LLM recently. "+message)
	}
	check.otherwise(OK, message)
}

// idleFleetReasons are the reasons of a resource that has no effect, although nothing has failed.
var idleFleetReasons = []string{
	fleetmanagementv1alpha1.ReasonPaused, fleetmanagementv1alpha1.ReasonDryRun, fleetmanagementv1alpha1.ReasonNoMatch,
	fleetmanagementv1alpha1.ReasonNotRegistered, fleetmanagementv1alpha1.ReasonNotEnforced,
}

func checkFleet(c *Cluster, check *Check) {
	checkFleetAccess(c, check)
	check.addGap(c.Fleet.Gap)
	for _, r := range c.Fleet.Items {
		s := subject{r.Kind + " " + strings.TrimPrefix(r.Namespace+"/"+r.Name, "/"), r.Generation, r.Status.Conditions}
		if ready := s.find(fleetmanagementv1alpha1.ConditionReady); slices.Contains(idleFleetReasons, ready.Reason) {
			check.add(Warning, s.name, ready.Message)
			continue
		}
		// Ready stays True while Fleet Management is unavailable.
		if synced := s.find(fleetmanagementv1alpha1.ConditionSynced); synced.Status == metav1.ConditionFalse {
			check.add(Failed, s.name, synced.Message)
			continue
		}
		check.require(s, fleetmanagementv1alpha1.ConditionReady)
		switch applied := s.find(fleetmanagementv1alpha1.ConditionApplied); {
		case applied.Reason == fleetmanagementv1alpha1.ReasonCollectorsFailed:
			check.add(Failed, s.name, applied.Message)
		case applied.Type != "" && applied.Status != metav1.ConditionTrue:
			check.add(Warning, s.name, applied.Message)
		}
	}
	if n := len(c.Fleet.Items); n > 0 {
		check.otherwise(OK, fmt.Sprintf("All resources are ready (%d).", n))
	}
	check.otherwise(Unused, "There are no Fleet Management resources.")
}
