// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package findingsuite

import (
	"context"
	"embed"
	"regexp"
	"strings"
	"time"

	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/types"
)

//go:embed testdata/released
var released embed.FS

var timestamp = regexp.MustCompile(`\d{4}-\d\d-\d\dT\d\d:\d\d:\d\dZ`)

// ReadReleased returns the resources in a file in testdata/released. If the file starts with the time of its capture, all timestamps are
// moved so that the capture happened a minute ago.
func ReadReleased(name string) []*unstructured.Unstructured {
	GinkgoHelper()
	content, err := released.ReadFile("testdata/released/" + name)
	Expect(err).NotTo(HaveOccurred())
	header, text, _ := strings.Cut(string(content), "\n")
	if captured, err := time.Parse(time.RFC3339, timestamp.FindString(header)); err == nil {
		shift := Clock.Now().Add(-time.Minute).Sub(captured)
		text = timestamp.ReplaceAllStringFunc(text, func(match string) string {
			at, _ := time.Parse(time.RFC3339, match)
			return at.Add(shift).Format(time.RFC3339)
		})
	}
	var objects []*unstructured.Unstructured
	for document := range strings.SplitSeq(text, "\n---\n") {
		objects = append(objects, ParseManifest(document))
	}
	return objects
}

// CreateWithStatus creates a resource together with its status, and returns its UID. The API server prunes unknown fields, as it does when
// it reads a stored resource. The fixture is not modified, so comparing with it reveals pruned fields.
func CreateWithStatus(ctx context.Context, fixture *unstructured.Unstructured) types.UID {
	GinkgoHelper()
	o := fixture.DeepCopy()
	Cluster.Create(ctx, o)
	if status, hasStatus := fixture.Object["status"]; hasStatus {
		o.Object["status"] = status
		Expect(Cluster.Client.Status().Update(ctx, o)).To(Succeed())
	}
	return o.GetUID()
}
