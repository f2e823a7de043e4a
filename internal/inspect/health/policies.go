// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package health

import (
	"fmt"
	"slices"
	"strings"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/util/sets"
	"k8s.io/apimachinery/pkg/util/version"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/findings"
	"github.com/candor-dev/candor/internal/findings/coverage"
	"github.com/candor-dev/candor/internal/findings/policy"
	"github.com/candor-dev/candor/internal/findings/provider"
	"github.com/candor-dev/candor/internal/notify"
)

// installTrivy is run in a clone.
const installTrivy = "helm upgrade --install trivy-operator trivy-operator --repo https://aquasecurity.github.io/helm-charts " +
	"--version 0.36.0 --namespace trivy-system --create-namespace --values config/trivy-operator/values.yaml"

// firstScanTime is how long a new policy may have no scanned container. A new scanner downloads its database first.
const firstScanTime = 15 * time.Minute

var (
	// minTrivy is the version after that in OperatorHub's Trivy Operator, which lacks the settings in Candor's values.
	minTrivy         = version.MajorMinor(0, 54)
	recommendedTrivy = version.MajorMinor(0, 72)
)

// listPolicies returns the policies of both kinds.
func (c *Cluster) listPolicies() []*candorv1alpha1.SignalPolicy {
	var all []*candorv1alpha1.SignalPolicy
	for i := range c.ClusterPolicies.Items {
		all = append(all, new(policy.FromCluster(&c.ClusterPolicies.Items[i])))
	}
	for i := range c.Policies.Items {
		all = append(all, &c.Policies.Items[i])
	}
	return all
}

// usesOnlyFleet reports whether the installation needs neither a policy nor a scanner.
func (c *Cluster) usesOnlyFleet() bool {
	if len(c.FindingCRDs.Installed) == 0 {
		return len(c.FleetCRDs.Installed) > 0
	}
	return len(c.Fleet.Items) > 0 && len(c.listPolicies()) == 0
}

func checkScanner(c *Cluster, check *Check) {
	check.addGap(c.Policies.Gap, c.ClusterPolicies.Gap)
	selected := sets.New[string]()
	var available []*candorv1alpha1.SignalPolicy
	for _, p := range c.listPolicies() {
		if check.require(subjectOf(p), candorv1alpha1.ConditionProviderAvailable) {
			available = append(available, p)
		}
		for _, name := range p.Spec.Providers {
			if provider.ClassOf(name) != "" && name != coverage.Provider {
				selected.Insert(provider.SelectedBy(name))
			}
		}
	}
	reading := "Candor reads the reports of " + strings.Join(sets.List(selected), ", ") + "."
	switch {
	case selected.Has("trivy"):
		checkTrivy(c, check, reading)
	case len(selected) > 0:
		check.otherwise(OK, reading)
	case c.usesOnlyFleet():
		check.otherwise(Unused, "No policy selects a provider.")
	case c.TrivyVersions.IsUnserved:
		check.otherwise(Unknown, "No policy selects a scanner. Use RHACS, or run this in a clone: "+installTrivy)
	default:
		checkTrivy(c, check, "Trivy Operator is installed.")
	}
	checkReports(c, check, available)
}

func checkTrivy(c *Cluster, check *Check, summary string) {
	for _, d := range c.TrivyOperators.Items {
		if d.Status.ReadyReplicas == 0 {
			check.addStopped(d)
		}
	}
	if c.TrivyVersions.IsUnserved {
		check.add(Failed, "", "To install Trivy Operator, run this in a clone: "+installTrivy)
		return
	}
	if len(c.TrivyVersions.Items) == 0 {
		check.addGap(c.TrivyVersions.Gap)
		check.otherwise(Pending, "There is no VulnerabilityReport yet. If this lasts, check that alternateReportStorage is disabled, "+
			"and run: kubectl logs -n trivy-system deployment/trivy-operator")
		return
	}
	reported, err := version.ParseGeneric(c.TrivyVersions.Items[0])
	switch {
	case err != nil:
		check.otherwise(OK, summary+" Trivy's version is unknown.")
	case reported.LessThan(minTrivy):
		check.add(Failed, "", fmt.Sprintf("The newest report is from Trivy %s, which is too old. If OLM installed Trivy Operator, uninstall it. "+
			"Then run this in a clone: %s", reported, installTrivy))
	case reported.LessThan(recommendedTrivy):
		check.add(Warning, "", fmt.Sprintf("The newest report is from Trivy %s, which can miss containers. Upgrade to Trivy %s or newer.",
			reported, recommendedTrivy))
	default:
		check.otherwise(OK, fmt.Sprintf("%s Trivy is version %s.", summary, reported))
	}
}

// IsOldTrivy reports whether the check would object to a version of Trivy.
func IsOldTrivy(text string) bool {
	reported, err := version.ParseGeneric(text)
	return err == nil && reported.LessThan(recommendedTrivy)
}

func checkPolicies(c *Cluster, check *Check) {
	check.addGap(c.Policies.Gap, c.ClusterPolicies.Gap)
	all := c.listPolicies()
	for _, p := range all {
		s := subjectOf(p)
		ready := s.find(candorv1alpha1.ConditionReady)
		available := s.find(candorv1alpha1.ConditionProviderAvailable)
		if available.Status == metav1.ConditionFalse && ready.Message == available.Message {
			check.add(Failed, s.name, "Candor cannot read a provider that the policy selects. Fix the scanner first.")
		} else if check.require(s, candorv1alpha1.ConditionReady) && ready.Reason == candorv1alpha1.ReasonNoMatch {
			check.add(Failed, s.name, ready.Message)
		}
		if receiving := s.find(candorv1alpha1.ConditionReceiving); receiving.Status == metav1.ConditionFalse {
			check.add(Failed, s.name, receiving.Message)
		}
		check.addIfTrue(Failed, s, candorv1alpha1.ConditionReceiverFull, candorv1alpha1.ConditionMemoryLimitReached)
		check.addIfTrue(Warning, s, candorv1alpha1.ConditionFieldsWithoutEffect)
		for _, omission := range p.Status.Omitted {
			if omission.Reason == policy.ReasonRejected {
				check.add(Failed, s.name, fmt.Sprintf("Writes to Findings fail. %s. %s", strings.TrimSuffix(omission.Example, "."), omission.Remedy))
				continue
			}
			check.add(Warning, s.name, describeOmission(omission))
		}
	}
	switch {
	case len(all) > 0:
		check.otherwise(OK, fmt.Sprintf("All policies are ready (%d).", len(all)))
	case !c.isInstalled(), c.usesOnlyFleet():
		check.otherwise(Unused, "There are no policies.")
	default:
		check.otherwise(Failed, "There are no policies. Copy setup.yaml from the release or from config/samples, and run: kubectl apply -f setup.yaml")
	}
}

func describeOmission(o candorv1alpha1.Omission) string {
	if o.Reason == policy.ReasonNotScanned {
		return fmt.Sprintf("RHACS has no complete scan for %s. For the causes, run: kubectl candor coverage -A",
			findings.FormatCount(int(o.Count), "container"))
	}
	return fmt.Sprintf("The Findings omit entries for the reason %s, as status.omitted shows. %s", o.Reason, o.Remedy)
}

func checkCoverage(c *Cluster, check *Check) {
	const remedy = " For the causes, run: kubectl candor coverage -A"
	check.addGap(c.Policies.Gap, c.ClusterPolicies.Gap)
	for _, p := range c.listPolicies() {
		if !slices.Contains(p.Spec.Providers, coverage.Provider) {
			continue
		}
		name, counts := policy.Describe(p), p.Status.Coverage
		if counts == nil {
			check.add(Pending, name, "Candor is waiting for the scanner.")
			continue
		}
		scanned := fmt.Sprintf("The scanner covers %d of %s. Containers that have just started are not included.",
			counts.CoveredContainers, findings.FormatCount(int(counts.Containers), "container"))
		switch {
		case counts.Containers == 0:
			check.add(Warning, name, "The policy selects no container that has run long enough to need a scan."+remedy)
		case counts.CoveredContainers+counts.SuppressedContainers >= counts.Containers:
			check.add(OK, name, scanned)
		case counts.CoveredContainers == 0 && c.awaitsFirstScan(p):
			check.add(Pending, name, "Candor is waiting for the first scan. "+scanned+suggestClusterName(p.Spec.Providers...)+remedy)
		case counts.CoveredContainers == 0:
			check.add(Failed, name, scanned+suggestClusterName(p.Spec.Providers...)+remedy)
		default:
			check.add(Warning, name, scanned+remedy)
		}
	}
	check.otherwise(Unused, "No policy selects the coverage provider.")
}

// suggestClusterName returns the step for a policy whose workloads RHACS does not describe, with a leading space. It is empty for other
// providers.
func suggestClusterName(providers ...string) string {
	if !slices.Contains(providers, "rhacs") {
		return ""
	}
	return " Check that the key cluster in the candor-rhacs Secret is this cluster's name in RHACS, and that the token's access scope " +
		"includes the namespaces."
}

// awaitsFirstScan reports whether a policy is new, and has no scan that is already outdated.
func (c *Cluster) awaitsFirstScan(p *candorv1alpha1.SignalPolicy) bool {
	isOutdated := func(r candorv1alpha1.ProviderReports) bool { return r.State == candorv1alpha1.ReportsOutdated }
	return c.Now.Sub(p.CreationTimestamp.Time) < firstScanTime && !slices.ContainsFunc(p.Status.Reports, isOutdated)
}

func checkSinks(c *Cluster, check *Check) {
	check.addGap(c.Policies.Gap, c.ClusterPolicies.Gap)
	for _, p := range c.listPolicies() {
		for _, sink := range notify.SinksOf(p) {
			status := notify.StatusOf(p, sink.Name)
			s := subject{name: policy.Describe(p) + ", sink " + sink.Name, conditions: status.Conditions}
			if !check.require(s, candorv1alpha1.ConditionReady) {
				continue
			}
			switch ready := s.find(candorv1alpha1.ConditionReady); {
			case ready.Reason == candorv1alpha1.ReasonOwnerNotFound:
				check.add(Warning, s.name, ready.Message)
			case p.Status.Findings == 0 && status.GreetingTime.IsZero():
				check.add(Warning, s.name, "Candor may not have tried the sink yet, because the policy has no Findings to send.")
			default:
				check.add(OK, s.name, ready.Message)
			}
		}
	}
	check.otherwise(Unused, "No policy has sinks.")
}
