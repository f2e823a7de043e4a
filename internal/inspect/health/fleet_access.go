// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package health

import (
	"slices"
	"strconv"
	"strings"
)

// fleetAccessPolicy is the name of the admission policy in config/release/admission, and of its binding.
const fleetAccessPolicy = "candor-fleet-access"

// checkFleetAccess notices that users with the edit role can write Fleet Management resources, as OLM lets them unless the admission
// policy is installed. OLM v1, Helm and Kustomize grant no such permission.
func checkFleetAccess(c *Cluster, check *Check) {
	if len(c.Managers.Items) == 0 || c.Managers.Items[0].Labels["olm.owner"] == "" {
		return
	}
	if c.AdmissionPolicies.Gap != "" || c.AdmissionBindings.Gap != "" {
		check.addGap(c.AdmissionPolicies.Gap, c.AdmissionBindings.Gap)
		return
	}

	isFleetAccess := func(r Resource) bool { return r.Name == fleetAccessPolicy }
	if slices.ContainsFunc(c.AdmissionPolicies.Items, isFleetAccess) && slices.ContainsFunc(c.AdmissionBindings.Items, isFleetAccess) {
		return
	}

	const cause = "The admission policy " + fleetAccessPolicy + " is missing, so users with the edit role "
	remedy := " Apply this file from the release or from dist/release-files: kubectl apply -n " + c.Managers.Items[0].Namespace + " -f admission.yaml"
	if c.writesToFleet() {
		check.add(Failed, "", cause+"can reconfigure every collector."+remedy)
		return
	}
	check.add(Warning, "", cause+"can create Pipelines, which take effect once you enable Fleet Management."+remedy)
}

// writesToFleet reports whether the manager runs a controller that changes pipelines or collectors. The other Fleet Management controllers
// take effect only through these.
func (c *Cluster) writesToFleet() bool {
	readSwitch := func(flag string, byDefault bool) bool {
		value, _ := c.managerSetting(flag)
		isOn, err := strconv.ParseBool(strings.TrimSpace(value))
		if err != nil {
			return byDefault
		}
		return isOn
	}

	byDefault := !readSwitch("fleet-opt-in", false)
	return readSwitch("enable-pipeline-controller", byDefault) || readSwitch("enable-collector-controller", byDefault)
}
