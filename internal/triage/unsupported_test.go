// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package triage

import (
	"testing"

	. "github.com/onsi/gomega"
	corev1 "k8s.io/api/core/v1"

	"github.com/candor-dev/candor/internal/findings/coverage"
)

func TestAReportOnAnUnsupportedSystemLeavesTheSearchIncomplete(t *testing.T) {
	for name, test := range map[string]struct {
		family        string
		os            *corev1.PodOS
		nodeSelector  map[string]string
		isUnsupported bool
	}{
		"Fedora":                     {family: "fedora", isUnsupported: true},
		"Windows in spec.os":         {os: &corev1.PodOS{Name: corev1.Windows}, isUnsupported: true},
		"Windows in a node selector": {nodeSelector: map[string]string{corev1.LabelOSStable: "windows"}, isUnsupported: true},
		"no operating system":        {nodeSelector: map[string]string{corev1.LabelOSStable: "linux"}},
	} {
		t.Run(name, func(t *testing.T) {
			pod, report := newPod("db-0", "StatefulSet/db", "a"), newReport("StatefulSet", "db")
			pod.Spec.OS, pod.Spec.NodeSelector = test.os, test.nodeSelector
			report.Object["report"].(map[string]any)["os"] = map[string]any{"family": test.family}
			_, warnings := search(t, xz, pod, report)
			if test.isUnsupported {
				NewWithT(t).Expect(warnings).To(ConsistOf(HaveSuffix(coverage.UnsupportedOS.Describe())))
			} else {
				NewWithT(t).Expect(warnings).To(BeEmpty())
			}
		})
	}
}
