// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package imageupdate

import (
	"fmt"
	"slices"
	"strings"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/findings"
)

// A version of a chart does harm if it loses data, or if the API server would refuse it. Package chartupdate finds that in the renderings.
// Harm is no part of the verdict, so such a version can be the offer, but it needs a person.

// lostContents maps the kinds that hold data to what is lost with them.
var lostContents = map[string]string{
	"CustomResourceDefinition": "all its custom resources",
	"Namespace":                "all its resources",
	"PersistentVolume":         "its data",
	"PersistentVolumeClaim":    "its data",
}

// IsHarmful reports whether c loses data, or changes an immutable field. c can be nil.
func IsHarmful(c *candorv1alpha1.Candidate) bool {
	return c != nil && c.Chart != nil && len(c.Chart.Harms) > 0
}

// LosesData reports whether c deletes a resource that holds data, or stops using one. c can be nil.
func LosesData(c *candorv1alpha1.Candidate) bool {
	isLoss := func(harm candorv1alpha1.Harm) bool { return harm.Type != candorv1alpha1.HarmRefused }
	return IsHarmful(c) && slices.ContainsFunc(c.Chart.Harms, isLoss)
}

// ChangesImmutableField reports whether the API server would refuse a change that c makes. c can be nil.
func ChangesImmutableField(c *candorv1alpha1.Candidate) bool {
	isRefusal := func(harm candorv1alpha1.Harm) bool { return harm.Type == candorv1alpha1.HarmRefused }
	return IsHarmful(c) && slices.ContainsFunc(c.Chart.Harms, isRefusal)
}

// AvoidsHarm reports whether other does harm, and c does none and removes as much.
func AvoidsHarm(c, other *candorv1alpha1.Candidate) bool {
	return isMoreHarmful(other, c) && slices.Compare(netGain(c), netGain(other)) >= 0
}

func isMoreHarmful(c, other *candorv1alpha1.Candidate) bool { return IsHarmful(c) && !IsHarmful(other) }

// DescribeHarm returns a phrase such as "deletes Namespace jobs with all its resources". quote formats the resource's name.
func DescribeHarm(harm candorv1alpha1.Harm, quote func(string) string) string {
	resource := harm.Kind + " " + quote(harm.Name)

	switch harm.Type {
	case candorv1alpha1.HarmDeleted:
		return fmt.Sprintf("deletes %s with %s", resource, lostContents[harm.Kind])
	case candorv1alpha1.HarmUnmounted:
		return fmt.Sprintf("stops using %s and its data", resource)
	default:
		return fmt.Sprintf("changes %s of %s, which the API server refuses", harm.Field, resource)
	}
}

// DescribeHarms is like DescribeHarm for the first harms of a version, and counts the others.
func DescribeHarms(chart *candorv1alpha1.ChartUpdate) string {
	var phrases []string
	for _, harm := range chart.Harms[:min(len(chart.Harms), maxNamed)] {
		phrases = append(phrases, DescribeHarm(harm, func(name string) string { return findings.Clean(name, 100) }))
	}

	if more := len(chart.Harms) + int(chart.OmittedHarms) - len(phrases); more > 0 {
		phrases = append(phrases, "harms "+findings.FormatCount(more, "more resource"))
	}
	return strings.Join(phrases, ", and ")
}

// AdviseOnHarm returns a sentence with what to do before c is deployed.
func AdviseOnHarm(c *candorv1alpha1.Candidate) string {
	if LosesData(c) {
		return "Back up that data first, and look in the chart's release notes for a way to keep it."
	}
	return "Look in the chart's release notes for the upgrade steps."
}

// explainHarm returns a sentence that starts with a space, or an empty string.
func explainHarm(c *candorv1alpha1.Candidate) string {
	if !IsHarmful(c) {
		return ""
	}
	return " It " + DescribeHarms(c.Chart) + "."
}
