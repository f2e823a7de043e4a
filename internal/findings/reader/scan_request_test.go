// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package reader

import (
	"fmt"
	"testing"

	. "github.com/onsi/gomega"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
)

func TestOnlyAJobThatCannotStartIsAScanRequest(t *testing.T) {
	for _, test := range []struct {
		owner, fields string
		want          bool
	}{
		{"ImageUpdate", `"spec": {"suspend": true, "parallelism": 0}`, true},
		{"ImageUpdate", `"spec": {"suspend": true, "parallelism": 1}`, false},
		{"ImageUpdate", `"spec": {"suspend": false, "parallelism": 0}`, true},
		{"ImageUpdate", `"spec": {"suspend": true}`, false},
		{"ImageUpdate", `"spec": {"suspend": true, "parallelism": 0}, "status": {"active": 1}`, false},
		{"ClusterSignalPolicy", `"spec": {"suspend": true, "parallelism": 0}`, true},
		{"ClusterSignalPolicy", `"spec": {"suspend": true, "parallelism": 1}`, false},
		{"CronJob", `"spec": {"suspend": true, "parallelism": 0}`, false},
	} {
		g, job := NewWithT(t), &unstructured.Unstructured{}
		g.Expect(job.UnmarshalJSON(fmt.Appendf(nil, `{"apiVersion": "batch/v1", "kind": "Job", %s,
			"metadata": {"name": "scan", "ownerReferences": [{"kind": %q, "name": "web", "controller": true}]}}`, test.fields, test.owner))).To(Succeed())
		g.Expect(ObjectOf(job).IsScanRequest).To(Equal(test.want), "%s %s", test.owner, test.fields)
	}
}
