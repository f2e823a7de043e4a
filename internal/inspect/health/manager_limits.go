// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package health

import (
	"fmt"
	"slices"
	"strconv"
	"strings"

	corev1 "k8s.io/api/core/v1"

	"github.com/candor-dev/candor/internal/findings/history"
)

// SettingsName is the name of the ConfigMap with the manager's settings.
const SettingsName = "candor-settings"

// managerContainer returns the manager's namespace and container. The container is empty if there is no Deployment.
func managerContainer(c *Cluster) (string, corev1.Container) {
	for _, d := range c.Managers.Items {
		for _, container := range d.Spec.Template.Spec.Containers {
			if container.Name == "manager" {
				return d.Namespace, container
			}
		}
	}

	if len(c.Leases.Items) > 0 {
		return c.Leases.Items[0].Namespace, corev1.Container{}
	}
	return "", corev1.Container{}
}

// checkPause notices a manager that runs without the controllers that write Findings, as during a restore.
func checkPause(c *Cluster, check *Check) {
	if c.usesOnlyFleet() {
		return
	}

	for _, controller := range []string{"report", "finding"} {
		value, source := c.managerSetting("enable-" + controller + "-controller")
		if isEnabled, err := strconv.ParseBool(strings.TrimSpace(value)); err == nil && !isEnabled {
			check.add(Failed, "", fmt.Sprintf("Candor is paused and updates no Findings, because %s is false. "+
				`To enable all controllers again, follow "Resume Candor" in docs/operations/backup.md, and remove any such flag or variable.`, source))
			return
		}
	}
}

// managerSetting returns the value that the manager uses for a flag, and describes where it is set.
func (c *Cluster) managerSetting(flag string) (value, source string) {
	namespace, container := managerContainer(c)
	var settings map[string]string
	for _, configMap := range c.Settings.Items {
		if configMap.Namespace == namespace {
			settings = configMap.Data
		}
	}

	for _, arg := range slices.Backward(container.Args) {
		if name, text, _ := strings.Cut(strings.TrimLeft(arg, "-"), "="); name == flag {
			return text, "the Deployment's flag --" + flag
		}
	}

	key := "CANDOR_" + strings.ToUpper(strings.ReplaceAll(flag, "-", "_"))
	for _, variable := range slices.Backward(container.Env) {
		if variable.Name == key {
			return variable.Value, "the Deployment's variable " + key
		}
	}
	return settings[key], key + " in the ConfigMap " + SettingsName
}

// FindingCapacity returns the number of closed Findings for which the manager is sized, or zero if it has no known memory limit.
func (c *Cluster) FindingCapacity() int64 {
	_, container := managerContainer(c)
	return history.Capacity(container.Resources.Limits.Memory().Value())
}

func checkCapacity(c *Cluster, check *Check) {
	capacity := c.FindingCapacity()
	closed := int64(len(c.ClosedFindings.Items))
	if capacity == 0 || closed <= capacity {
		check.addGap(c.ClosedFindings.Gap)
		return
	}

	counts := map[string]int{}
	largest := ""
	for _, namespace := range c.ClosedFindings.Items {
		counts[namespace]++
		if counts[namespace] > counts[largest] {
			largest = namespace
		}
	}

	check.add(Warning, "", fmt.Sprintf("%d Findings are no longer open, but the manager's memory limit is sized for %d. "+
		"Namespace %s has the most (%d). Raise the limit to %dMi, or lower CANDOR_MAX_CLOSED_FINDINGS.",
		closed, capacity, largest, counts[largest], suggestMebibytes(closed)))
}

// suggestMebibytes returns a round memory limit with room for a number of closed Findings.
func suggestMebibytes(closed int64) int64 {
	const step = 128
	limit := int64(step)
	for history.Capacity(limit<<20) < closed {
		limit += step
	}
	return limit
}
