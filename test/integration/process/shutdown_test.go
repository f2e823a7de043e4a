// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package process

import (
	"slices"
	"syscall"
	"testing"

	. "github.com/onsi/gomega"
	rbacv1 "k8s.io/api/rbac/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/candor-dev/candor/internal/lifecycle"
)

func TestLeaderReleasesTheLeaseOnShutdown(t *testing.T) {
	cluster := startCluster(t)
	g, ctx := NewWithT(t), t.Context()
	manager := startManager(t, cluster)
	g.Eventually(manager.readLog, eventuallyTimeout).Should(ContainSubstring("Starting workers"))
	g.Expect(getLeaseHolder(ctx, cluster)).NotTo(BeEmpty())

	g.Expect(manager.Process.Signal(syscall.SIGTERM)).To(Succeed())
	g.Eventually(manager.exited, eventuallyTimeout).Should(BeClosed())
	g.Expect(manager.ProcessState.ExitCode()).To(BeZero())
	g.Expect(getLeaseHolder(ctx, cluster)).To(BeEmpty())
}

// A pod that starts while Candor is being uninstalled can lose its permissions before its cache has synced.
func TestManagerShutsDownIfItsCacheCannotSync(t *testing.T) {
	cluster := startCluster(t)
	g, ctx := NewWithT(t), t.Context()
	var role rbacv1.ClusterRole
	g.Expect(cluster.Client.Get(ctx, client.ObjectKey{Name: "candor-manager-role"}, &role)).To(Succeed())
	role.Rules = slices.DeleteFunc(role.Rules, func(r rbacv1.PolicyRule) bool { return slices.Contains(r.Resources, "findings") })
	g.Expect(cluster.Client.Update(ctx, &role)).To(Succeed())
	manager := startManager(t, cluster)
	g.Eventually(manager.readLog, eventuallyTimeout).Should(MatchRegexp("Failed to watch.*findings.candor.dev is forbidden"))

	g.Expect(manager.Process.Signal(syscall.SIGTERM)).To(Succeed())
	g.Eventually(manager.exited, eventuallyTimeout).Should(BeClosed())
	g.Expect(manager.ProcessState.ExitCode()).To(BeZero())
}

func TestSuspendedLeaderExitsWithoutReleasingTheLease(t *testing.T) {
	cluster := startCluster(t)
	g, ctx := NewWithT(t), t.Context()
	shortLease := []string{"--leader-election-lease-duration=20s", "--leader-election-renew-deadline=10s", "--leader-election-retry-period=1s"}
	suspended := startManager(t, cluster, shortLease...)
	g.Eventually(suspended.readLog, eventuallyTimeout).Should(ContainSubstring("Starting workers"))
	oldLeader, err := getLeaseHolder(ctx, cluster)
	g.Expect(err).NotTo(HaveOccurred())

	g.Expect(suspended.Process.Signal(syscall.SIGSTOP)).To(Succeed())
	newLeader := startManager(t, cluster, shortLease...)
	g.Eventually(newLeader.readLog, eventuallyTimeout).Should(ContainSubstring("Starting workers"))
	// Suspend the new leader too, so that it cannot reacquire a lease that the old leader has released.
	g.Expect(newLeader.Process.Signal(syscall.SIGSTOP)).To(Succeed())

	g.Expect(suspended.Process.Signal(syscall.SIGCONT)).To(Succeed())
	g.Eventually(suspended.exited, eventuallyTimeout).Should(BeClosed())
	g.Expect(suspended.ProcessState.ExitCode()).To(Equal(1))
	g.Expect(suspended.readLog()).To(ContainSubstring(lifecycle.ErrSuspended.Error()))
	g.Expect(getLeaseHolder(ctx, cluster)).NotTo(BeElementOf("", oldLeader))
}
