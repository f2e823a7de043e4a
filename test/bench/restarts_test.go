// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package main

import (
	"fmt"
	"os"
	"testing"

	"github.com/go-logr/logr"
	. "github.com/onsi/gomega"
	ctrl "sigs.k8s.io/controller-runtime"

	"github.com/candor-dev/candor/internal/app"
	"github.com/candor-dev/candor/test/support/needs"
)

// runManagerVariable makes the test binary run the manager instead of the tests.
const runManagerVariable = "RUN_MANAGER"

func TestMain(m *testing.M) {
	if os.Getenv(runManagerVariable) == "" {
		ctrl.SetLogger(logr.Discard())
		os.Exit(m.Run())
	}
	options, err := app.Parse(os.Args[1:])
	if err == nil {
		ctrl.SetLogger(options.Logger())
		err = app.Run(ctrl.SetupSignalHandler(), options)
	}
	if err != nil {
		fmt.Fprintln(os.Stderr, err)
		os.Exit(1)
	}
}

func TestARestartAllocatesAtMost150KiBForEachReport(t *testing.T) {
	if testing.Short() {
		t.Skip("make test-long runs this test")
	}
	needs.ControlPlane(t)
	t.Setenv(runManagerVariable, "true")
	g, s := NewWithT(t), size{data: realistic, reports: 600, replicas: 1, namespaces: 10, workers: 4}
	var costs []restartCost
	g.Expect(withBench(t.Context(), s, func(b *bench) (err error) {
		costs, err = b.measureRestarts(t.Context(), []string{os.Args[0]})
		return err
	})).To(Succeed())
	t.Logf("%.0f KiB for each report", costs[0].allocatedKiB(s.reports))
	g.Expect(costs[0].full.writes).To(BeZero())
	g.Expect(costs[0].allocatedKiB(s.reports)).To(And(BeNumerically(">", 0), BeNumerically("<=", 150)))
}
