// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package scan

import (
	"testing"

	. "github.com/onsi/gomega"
)

func TestAWaitNamesTheScannerAndItsJobs(t *testing.T) {
	for _, test := range []struct{ update, want string }{
		{"status: {scan: {jobs: [a, b]}}", "Trivy Operator's reports about these Jobs: a, b."},
		{"status: {scan: {jobs: [a], namespace: ops}}", "Trivy Operator's reports about these Jobs in namespace ops: a."},
		{"spec: {provider: rhacs}, status: {scan: {requests: [a, b]}}", "RHACS to scan 2 images."},
	} {
		NewWithT(t).Expect(DescribeWait(newUpdate(test.update))).To(Equal("Candor is waiting for " + test.want))
	}
}

func TestAFailedScanHasALikelyCause(t *testing.T) {
	for _, test := range []struct{ update, want string }{
		{"status: {candidates: [{reason: ScanFailed}]}", "Trivy Operator probably could not pull"},
		{"status: {candidates: [{reason: RunningScanFailed}]}", "probably excludes namespace shop, does not scan Jobs"},
		{"status: {candidates: [{reason: RunningScanFailed}], scan: {namespace: ops}}", "probably excludes namespace ops,"},
		{"spec: {image: {digest: ''}}", "probably has a trivy.command other than image, or else could not pull"},
		{"spec: {provider: rhacs}", "less often. For the errors of RHACS"},
	} {
		NewWithT(t).Expect(ExplainFailure(newUpdate(test.update))).To(And(ContainSubstring(test.want), ContainSubstring("kubectl")))
	}
}
