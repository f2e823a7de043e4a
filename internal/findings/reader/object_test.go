// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package reader

import (
	"testing"

	. "github.com/onsi/gomega"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
)

func TestObjectOf_ReadsTheRevisionNumber(t *testing.T) {
	for name, test := range map[string]struct {
		key, value string
		want       int
	}{
		"Deployment":       {"deployment.kubernetes.io/revision", "7", 7},
		"Argo Rollout":     {"rollout.argoproj.io/revision", "12", 12},
		"DeploymentConfig": {"openshift.io/deployment-config.latest-version", "3", 3},
		"invalid revision": {"deployment.kubernetes.io/revision", "latest", 0},
	} {
		t.Run(name, func(t *testing.T) {
			resource := &unstructured.Unstructured{}
			resource.SetAnnotations(map[string]string{test.key: test.value})
			NewWithT(t).Expect(ObjectOf(resource).Number).To(Equal(test.want))
		})
	}
}
