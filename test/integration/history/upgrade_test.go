// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package history_test

import (
	"encoding/json"
	"flag"
	"os"
	"testing"
	"time"

	. "github.com/onsi/gomega"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
)

var recordRelease = flag.String("record-release", "", "write testdata/COMMIT.json; use it only in a checkout of that commit")

// storedResources is what a release has left in the API server.
type storedResources struct {
	Policy   *candorv1alpha1.ClusterSignalPolicy
	Findings []*candorv1alpha1.Finding
}

// playRelease leaves an overdue backlog, an exploit in two namespaces, a rollback, an all-clear, an ended Suppression, and two
// Suppressions that hide an exploit.
func (c *channel) playRelease() {
	const accepted, fixed = "CVE-2026-5001", "CVE-2026-5002"
	c.changeClusterPolicy(func(spec *candorv1alpha1.ClusterSignalPolicySpec) {
		spec.Deadlines = &candorv1alpha1.Deadlines{CriticalDays: 1, HighDays: 30}
	})
	c.disclose(accepted, "sudo", high)
	c.disclose(fixed, "curl", high)
	production := c.deploy("tar", "git", "curl")
	c.suppress(c.deploy("tar", "sudo"), accepted)
	c.suppress(c.deploy("sudo"))
	ended := c.suppress(production, fixed)
	for _, step := range []func(){
		func() { c.api.remove(ended); c.suppressions = c.suppressions[:2] },
		func() { c.disclose(flaw, "git", high); c.exploit(flaw); c.exploit(accepted) },
		func() { c.deploy("tar", "git") },
		func() { c.release(production, "curl", 2) },
		func() { c.release(production, "git", 2) },
		func() { c.release(production, "git", 1) },
	} {
		c.runFor(6 * time.Hour)
		step()
		for _, w := range c.workloads {
			c.scan(w)
		}
	}
	c.runFor(time.Hour)
}

func TestAnUpgradeAnnouncesNothingAgain(t *testing.T) {
	if *recordRelease != "" {
		c := newChannel(t, 0, high)
		c.playRelease()
		stored := storedResources{c.clusterPolicy(), list[*candorv1alpha1.Finding](c.api.stored)}
		must(0, os.WriteFile("testdata/"+*recordRelease+".json", append(must(json.MarshalIndent(stored, "", " ")), '\n'), 0o600))
		t.Skip("recorded after these messages:", c.news(0))
	}
	for _, commit := range []string{"452cc63e", "efe0f71a", "eab1ddab", "b86930d6", "e0a4f806", "7d8c92f6", "59047c79", "453b898b", "f03f5f3b", "ca8f0211"} {
		t.Run(commit, func(t *testing.T) { newChannel(t, 0, high).expectSilentUpgrade("testdata/" + commit + ".json") })
	}
}

func (c *channel) expectSilentUpgrade(file string) {
	c.restartTime = forever
	c.playRelease()
	var stored storedResources
	must(0, json.Unmarshal(must(os.ReadFile(file)), &stored))
	c.api.save(stored.Policy, false)
	for _, f := range stored.Findings {
		c.api.save(f, false)
	}

	c.stopManager(0)
	c.runFor(time.Hour)
	c.catchUp()
	c.Expect(c.chat.posts).To(BeEmpty())
	c.Expect(c.chat.greetings).To(BeZero())

	c.disclose("CVE-2026-5003", "tar", high)
	c.catchUp()
	c.Expect(c.chat.posts).To(HaveExactElements(WithTransform(func(p post) string { return p.title }, Equal("CVE-2026-5003 (HIGH) new in the cluster"))))
}
