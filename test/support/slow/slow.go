// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

// Package slow runs the tests of a package that can exceed the default timeout of go test.
package slow

import (
	"flag"
	"log"
	"testing"
)

const defaultTimeout = "10m0s"

// Run is the body of TestMain. Under the default timeout, it implies -short.
func Run(m *testing.M) {
	flag.Parse()

	if flag.Lookup("test.timeout").Value.String() == defaultTimeout && !testing.Short() {
		log.Print("The default timeout implies -short. For the full length, run make test-long, or add -timeout 30m.")
		if err := flag.Set("test.short", "true"); err != nil {
			log.Fatal(err)
		}
	}

	m.Run()
}
