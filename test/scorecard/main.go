// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

// Command candor-scorecard runs our own tests for Operator SDK's scorecard and prints a TestStatus. The arguments are test names. By
// default, the command runs all tests. The bundle is in /bundle, or in the directory named by BUNDLE_DIR. As the scorecard requires, the
// exit code is 0 even if a test fails.
package main

import (
	"cmp"
	"encoding/json"
	"fmt"
	"os"

	"github.com/candor-dev/candor/test/scorecard/checks"
)

func main() {
	status := checks.Run(cmp.Or(os.Getenv("BUNDLE_DIR"), "/bundle"), os.Args[1:]...)
	encoder := json.NewEncoder(os.Stdout)
	encoder.SetIndent("", "  ")
	if err := encoder.Encode(status); err != nil {
		fmt.Fprintln(os.Stderr, "candor-scorecard:", err)
		os.Exit(1)
	}
}
