// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package scan

import (
	"fmt"
	"slices"
	"strings"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/findings"
	"github.com/candor-dev/candor/internal/fixes/imageupdate"
)

// DescribeWait returns a sentence about the reports for which u's running scan waits.
func DescribeWait(u *candorv1alpha1.ImageUpdate) string {
	scanner := imageupdate.ScannerOf(u).Name
	scan := u.Status.Scan
	if len(scan.Jobs) == 0 {
		return fmt.Sprintf("Candor is waiting for %s to scan %s.", scanner, findings.FormatCount(len(scan.Requests), "image"))
	}

	var where string
	if scan.Namespace != "" {
		where = " in namespace " + scan.Namespace
	}
	return fmt.Sprintf("Candor is waiting for %s's reports about these Jobs%s: %s.", scanner, where, strings.Join(scan.Jobs, ", "))
}

// ExplainFailure returns the next step for candidates whose scans have failed. A Job yields no error, so it gets a likely cause.
func ExplainFailure(u *candorv1alpha1.ImageUpdate) string {
	const retry = "Candor retries within an hour, and then less often."

	scanner := imageupdate.ScannerOf(u)
	if scanner.API != nil {
		return fmt.Sprintf("%s For the errors of %s, an administrator can run this in its cluster: %s", retry, scanner.Name, scanner.LogCommand)
	}

	cause := "could not pull the image, or ran out of time or memory"
	if slices.ContainsFunc(u.Status.Candidates, lacksBaseline) {
		cause = "excludes namespace " + JobNamespace(u) + ", does not scan Jobs, is busy, or cannot reach the registry or its database"
	}
	if u.Spec.Image.Digest == "" { // the modes that read a node's file system report none, and need a running Pod
		cause = "has a trivy.command other than image, or else " + cause
	}
	return fmt.Sprintf("%s probably %s. %s For the cause, run: %s", scanner.Name, cause, retry, scanner.LogCommand)
}

func lacksBaseline(c candorv1alpha1.Candidate) bool {
	return c.Reason == candorv1alpha1.UnknownRunningScanFailed
}
