// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package decide

import (
	"fmt"
	"testing"
	"time"

	. "github.com/onsi/gomega"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/findings"
	"github.com/candor-dev/candor/internal/findings/reader"
)

func TestAnExploitInAKnownWorkloadIsDeployedOnlyWithAnotherImage(t *testing.T) {
	type artifact = candorv1alpha1.Artifact
	tagged := artifact{Repository: "shop/web", Tag: "1"}
	pinned := artifact{Repository: "shop/web", Tag: "1", Digest: "sha256:1"}

	for name, test := range map[string]struct {
		before, after artifact
		isDeployed    bool
	}{
		"a rescan":                     {pinned, pinned, false},
		"a rescan without digests":     {tagged, tagged, false},
		"the scanner adds the digest":  {tagged, pinned, false},
		"the scanner omits the digest": {pinned, tagged, false},
		"another digest":               {pinned, artifact{Repository: "shop/web", Tag: "1", Digest: "sha256:2"}, true},
		"another tag":                  {tagged, artifact{Repository: "shop/web", Tag: "2"}, true},
		"another repository":           {tagged, artifact{Repository: "shop/api", Tag: "1"}, true},
	} {
		c := newWorkload(t, "StatefulSet")
		c.publishExploit(accepted)
		c.report(0, findings.Report{Artifact: test.before, Entries: image("", unrelated).Entries})
		c.report(0, findings.Report{Artifact: test.after, Entries: image("", unrelated, accepted).Entries})

		NewWithT(t).Expect(c.item(accepted).DeployedTime.After(start)).To(Equal(test.isDeployed), name)
	}
}

func TestTheNextRunOfAJobDeploysNoExploit(t *testing.T) {
	for kind, isDeployed := range map[string]bool{"Job": false, "CronJob": false, reader.DeploymentKind: true} {
		c := newWorkload(t, kind)
		c.publishExploit(accepted)
		self := reader.Ref{Kind: kind, Name: c.name}
		c.reports[self] = image("1", unrelated)
		c.reconcile()

		clear(c.reports)
		c.setState(reader.WorkloadGone)
		c.reports[self] = image("1", unrelated, accepted)
		c.setState(reader.WorkloadExists)

		NewWithT(t).Expect(c.item(accepted).DeployedTime.After(start)).To(Equal(isDeployed), kind)
	}
}

func TestTheOldestPodDatesADeploymentIfTheScanFollowsSoon(t *testing.T) {
	for lag, want := range map[time.Duration]time.Time{2 * time.Hour: start, 3 * time.Hour: {}} {
		c := newWorkload(t, "StatefulSet")
		c.publishExploit(accepted)
		for i := range 3 {
			c.runPod(i, "1")
			pod := c.pods[fmt.Sprint("web-", i)]
			pod.CreationTimestamp = metav1.NewTime(start.Add(time.Duration(i) * time.Minute))
			c.pods[pod.Name] = pod
		}

		c.runPod(3, "older")
		c.pods["web-3"].Spec.Containers[0].Image = "shop/web:older"

		c.setTime(start.Add(lag))
		c.report(0, latest("1", accepted))
		NewWithT(t).Expect(c.item(accepted).DeployedTime.Time).To(BeTemporally("==", want), "after %s", lag)
	}
}
