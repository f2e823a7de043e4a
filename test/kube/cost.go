// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package kube

import (
	"os"
	"sync"
)

// testFlags turn off the parts of the API server that cost CPU time and that no test needs. Authorization, admission and validation are
// unchanged. The benchmark and the demo do not use these flags.
var testFlags = map[string]string{
	"enable-priority-and-fairness": "false",
	// After any write, a list from the watch cache waits up to 100 ms for etcd to confirm that the cache is current.
	"watch-cache": "false",
}

var environmentMu sync.Mutex

// limitChildrenToOneThread applies to the Go programs that start before restore is called. Several control planes share the machine, so
// further threads would only add scheduler overhead. envtest has no option for the environment of its processes.
func limitChildrenToOneThread() (restore func()) {
	const variable = "GOMAXPROCS"
	environmentMu.Lock()
	previous := os.Getenv(variable) // an empty value selects the default
	_ = os.Setenv(variable, "1")
	return func() {
		_ = os.Setenv(variable, previous)
		environmentMu.Unlock()
	}
}
