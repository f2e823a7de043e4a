// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package plugin

import (
	"testing"

	. "github.com/onsi/gomega"
	"sigs.k8s.io/yaml"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/inspect/load"
)

func TestASearchStartsWithTheUpdatesThatRemoveAMatch(t *testing.T) {
	const left = "CVE-2026-1002"
	n := newScannedNamespace(t)
	entries := []any{debianVulnerability(xz, "HIGH", "xz", "1.0-2"), debianVulnerability(left, "HIGH", "tar", "1.0-2")}
	n.scan("api", "api", entries)
	u := &candorv1alpha1.ImageUpdate{ObjectMeta: n.scan("web", "web", entries).ObjectMeta}
	u.Spec.Image = candorv1alpha1.Artifact{Repository: "web", Tag: "v1"}
	u.Spec.Containers = []candorv1alpha1.AffectedContainer{{Finding: "web"}}
	status := "{proposal: {tag: v2, removed: {total: 1, top: [{id: " + xz + "}]}}, " + withOpen("") + "}"
	n.Expect(yaml.UnmarshalStrict([]byte(status), &u.Status)).To(Succeed())
	n.put(t, load.Updates, u)

	out, _ := n.run(t, "cve", xz, "-A")
	n.Expect(out).To(HavePrefix("Updates remove " + xz + " from 1 of 2 containers:\n\nweb v1 → v2 (1 container in team-a)\n"))
	n.Expect(out).To(ContainSubstring(pullRequestURL))
	n.Expect(findLine(out, "StatefulSet/web")).To(HaveSuffix(" v2"))
	n.Expect(findLine(out, "StatefulSet/api")).To(HaveSuffix(" <none>"))

	out, _ = n.run(t, "cve", xz, "-A", "-o=json")
	n.Expect(out).To(And(ContainSubstring(`"update": "v2"`), ContainSubstring(pullRequestURL)))

	out, _ = n.run(t, "cve", left, "-A")
	n.Expect(out).To(And(HavePrefix("No update is known"), ContainSubstring("kubectl candor updates -A"), Not(ContainSubstring(pullRequestURL))))

	n.forbidden = []string{"ImageUpdate"}
	out, messages := n.run(t, "cve", xz, "-A")
	n.Expect(out).To(HavePrefix("NAMESPACE"))
	n.Expect(messages).To(ContainSubstring("updates may be missing"))

	out, _ = n.run(t, "cve", xz, "-A", "-o=json")
	n.Expect(out).To(MatchRegexp(`"updateGaps": \[\s*"The ImageUpdates`))
}
