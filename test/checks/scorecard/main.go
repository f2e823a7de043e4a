// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

// Command candor-scorecard runs Candor's custom Operator SDK scorecard tests and prints a TestStatus. It runs the tests named in its
// arguments, or all tests if there are no arguments. It reads the bundle from BUNDLE_DIR, which defaults to /bundle. The exit code is 0
// even if a test fails, as required by the scorecard.
//
// The tests supplement Operator SDK's built-in tests and need neither a cluster nor network access.
//
// The olm-v1 test checks the rules by which OLM v1 rejects a bundle. To run one test:
//
//	BUNDLE_DIR=$PWD/bundle go run -C test/checks ./scorecard NAME
package main

import (
	"cmp"
	"encoding/json"
	"fmt"
	"os"
)

func main() {
	status := Run(cmp.Or(os.Getenv("BUNDLE_DIR"), "/bundle"), os.Args[1:]...)
	encoder := json.NewEncoder(os.Stdout)
	encoder.SetIndent("", "  ")
	if err := encoder.Encode(status); err != nil {
		fmt.Fprintln(os.Stderr, "candor-scorecard:", err)
		os.Exit(1)
	}
}
