// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package decide

import (
	"testing"

	. "github.com/onsi/gomega"

	"github.com/candor-dev/candor/internal/findings/reader"
)

func TestOnlyAWorkloadThatStartsHasDeployedAnExploit(t *testing.T) {
	const id = "CVE-2026-1003"
	for name, test := range map[string]struct {
		prepare    func(*fakeCluster)
		isDeployed bool
	}{
		"the scan precedes the first Pod": {func(*fakeCluster) {}, true},
		"an old Pod runs the image":       {func(c *fakeCluster) { c.runPod(1, "1") }, false},
		"the workload is scaled to zero":  {func(c *fakeCluster) { c.scaleToZero(1) }, false},
	} {
		c := newWorkload(t, reader.DeploymentKind)
		c.publishExploit(id)
		c.deploy(1)
		test.prepare(c)
		c.report(1, latest("1", id))
		NewWithT(t).Expect(c.item(id).DeployedTime.After(start)).To(Equal(test.isDeployed), name)
	}
}
