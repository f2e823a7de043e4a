// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package health

import (
	"fmt"
	"slices"
	"strings"

	appsv1 "k8s.io/api/apps/v1"
	"k8s.io/utils/ptr"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/inspect/triage"
)

func (c *Cluster) isInstalled() bool {
	return len(c.FindingCRDs.Installed)+len(c.FleetCRDs.Installed)+len(c.Managers.Items) > 0
}

func checkManager(c *Cluster, check *Check) {
	if !c.isInstalled() {
		check.add(Failed, "", "Candor is not installed. To install it, follow docs/operations/install.md in Candor's repository.")
		return
	}
	var running []appsv1.Deployment
	for _, d := range c.Managers.Items {
		if d.Status.ReadyReplicas > 0 {
			running = append(running, d)
		}
	}
	isStopped := triage.IsManagerStopped(c.Leases.Items, c.Now)
	lacksDeployment := len(c.Managers.Items) == 0 && c.Managers.Gap == ""
	switch {
	case len(running) > 1:
		check.add(Failed, "", fmt.Sprintf("Candor runs as both %s and %s. Uninstall one of them.", describeDeployment(running[0]), describeDeployment(running[1])))
	case len(running) == 0 && len(c.Managers.Items) > 0:
		check.addStopped(c.Managers.Items[0])
	case isStopped && len(running) == 1:
		check.add(Failed, "", fmt.Sprintf("No replica of the manager is the leader. For the cause, run: kubectl logs -n %s deployment/%s",
			running[0].Namespace, running[0].Name))
	case isStopped:
		check.add(Failed, "", "The manager is not running. To find its Pod, run: kubectl get pods -A -l app.kubernetes.io/name=candor")
	// An uninstallation can take the manager's permissions before it has released its Lease, which then stays valid for minutes.
	case len(c.Leases.Items) > 0 && lacksDeployment:
		check.add(Unknown, "", "No Deployment has the labels app.kubernetes.io/name=candor and control-plane=controller-manager, "+
			"but the manager's Lease is still valid. The manager was just uninstalled, has other labels, or runs outside the cluster.")
	case len(c.Leases.Items) > 0:
		check.add(OK, "", "The manager is running.")
	case c.Leases.Gap != "":
		check.addGap(c.Leases.Gap)
	case len(running) == 1:
		check.add(Pending, describeDeployment(running[0]), "No leader has been elected yet.")
	default:
		check.add(Unknown, "", "No Lease was found. The manager is not installed, or runs without --leader-elect.")
	}

	checkPause(c, check)
	checkCapacity(c, check)
}

func describeDeployment(d appsv1.Deployment) string {
	return "Deployment " + d.Namespace + "/" + d.Name
}

// addStopped adds the failure of a Deployment that has no ready Pod.
func (c *Check) addStopped(d appsv1.Deployment) {
	message := "No Pod is ready. For the cause, run: kubectl describe replicasets,pods -n " + d.Namespace
	if ptr.Deref(d.Spec.Replicas, 1) == 0 {
		message = fmt.Sprintf("The Deployment is scaled to zero. Run: kubectl scale -n %s deployment/%s --replicas=1", d.Namespace, d.Name)
	}
	c.add(Failed, describeDeployment(d), message)
}

func checkCRDs(c *Cluster, check *Check) {
	const remedy = " Set crd.enabled=true with Helm, or run this in a clone: make install"
	installed := 0
	for _, group := range []CRDs{c.FindingCRDs, c.FleetCRDs} {
		installed += len(group.Installed)
		if len(group.Installed) > 0 && len(group.Missing) > 0 {
			check.add(Failed, "", "These CRDs are missing: "+strings.Join(group.Missing, ", ")+"."+remedy)
		}
	}
	switch {
	case !c.isInstalled():
		check.add(Unused, "", "The CRDs will be installed together with Candor.")
	case installed == 0:
		check.add(Failed, "", "No CRDs are installed."+remedy)
	}
	check.otherwise(OK, fmt.Sprintf("%d CRDs are installed.", installed))
}

func checkAdmission(c *Cluster, check *Check) {
	if c.AdmissionPolicies.IsUnserved {
		check.add(Failed, "", "The cluster has no ValidatingAdmissionPolicies. Upgrade it to Kubernetes 1.30 or OpenShift 4.17.")
		return
	}
	if len(c.FindingCRDs.Installed) == 0 || c.usesOnlyFleet() {
		check.add(Unused, "", "The admission policy is not needed, because the cluster has no Findings to protect.")
		return
	}
	for _, p := range c.listPolicies() {
		check.addIfTrue(Failed, subject{conditions: p.Status.Conditions}, candorv1alpha1.ConditionInstallationIncomplete)
	}
	check.addMisplacedAdmissionFile(c)
	check.addGap(c.AdmissionPolicies.Gap, c.AdmissionBindings.Gap)
	protectsRecords := func(r Resource) bool { return strings.HasSuffix(r.Name, "records-policy") } // Helm adds the release's name
	if slices.ContainsFunc(c.AdmissionPolicies.Items, protectsRecords) && slices.ContainsFunc(c.AdmissionBindings.Items, protectsRecords) {
		check.otherwise(OK, "The admission policy that protects Findings is installed.")
		return
	}
	namespace := "OPERATOR_NAMESPACE"
	if len(c.Managers.Items) > 0 {
		namespace = c.Managers.Items[0].Namespace
	}
	check.otherwise(Failed, "The admission policy is missing, so teams can change their deadlines. With Helm, upgrade the release. "+
		"With OLM, apply this file from the release or from dist/release-files: kubectl apply -n "+namespace+" -f admission.yaml")
}

// addMisplacedAdmissionFile notices that the Role in admission.yaml does not apply to the manager. The file's policies work all the same.
func (c *Check) addMisplacedAdmissionFile(cluster *Cluster) {
	files := cluster.AdmissionFiles
	if len(files.Items) == 0 || files.Gap != "" || len(cluster.Managers.Items) != 1 {
		return
	}

	manager := cluster.Managers.Items[0]
	hasOwnRole := manager.Labels["app.kubernetes.io/managed-by"] == "Helm"
	if hasOwnRole || slices.ContainsFunc(files.Items, func(r Resource) bool { return r.Namespace == manager.Namespace }) {
		return
	}

	c.add(Failed, "", fmt.Sprintf("admission.yaml was applied in namespace %s instead of the manager's, so Candor cannot request scans. "+
		"Run: kubectl apply -n %s -f admission.yaml", files.Items[0].Namespace, manager.Namespace))
}
