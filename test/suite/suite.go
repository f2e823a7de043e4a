// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

// Package suite provides the shared setup for integration tests. All specs in a suite use the same control plane, and each manager runs
// with its ServiceAccount's permissions.
//
//	func TestControllers(t *testing.T) { suite.Run(t, "Controllers of candor.dev") }
//
//	var cluster *suite.Cluster
//
//	var _ = BeforeSuite(func(ctx SpecContext) { cluster = suite.Start(ctx) })
//
// The helpers in this package fail the current spec instead of returning errors, so call them only from Ginkgo nodes.
package suite

import (
	"context"
	"testing"
	"time"

	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"
	"k8s.io/klog/v2"
	"sigs.k8s.io/controller-runtime/pkg/log"

	"github.com/candor-dev/candor/internal/app"
	"github.com/candor-dev/candor/test/kube"
)

// Run runs a package's specs. Unless a label filter is set, it skips specs labeled "long".
func Run(t *testing.T, description string) {
	t.Helper()
	RegisterFailHandler(Fail)
	SetDefaultEventuallyTimeout(30 * time.Second)
	configuration, reporter := GinkgoConfiguration()
	if configuration.LabelFilter == "" {
		configuration.LabelFilter = "!long"
	}
	RunSpecs(t, description, configuration, reporter)
}

// Cluster is a suite's control plane.
type Cluster struct {
	*kube.Cluster

	forbidden *kube.ForbiddenLog
}

// Start starts a control plane with the CRDs and the manager's RBAC resources. The control plane is stopped when the suite ends.
func Start(ctx context.Context) *Cluster {
	GinkgoHelper()
	logger, forbidden := kube.WatchForbidden(GinkgoLogr)
	log.SetLogger(logger)
	klog.SetLogger(logger)
	started, err := kube.Start(kube.Options{Scheme: app.NewScheme()})
	Expect(err).NotTo(HaveOccurred())
	DeferCleanup(started.Stop)
	Expect(started.InstallManagerRBAC(ctx)).To(Succeed())
	return &Cluster{Cluster: started, forbidden: forbidden}
}

// Forbidden starts tracking log lines that contain "forbidden", which indicate that the manager lacks a permission. Call the returned
// function to get the lines logged since tracking started.
func (c *Cluster) Forbidden() func() []string {
	before := len(c.forbidden.Lines())
	return func() []string { return c.forbidden.Lines()[before:] }
}
