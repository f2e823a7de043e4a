// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package cache

import (
	"context"
	"strconv"
	"testing"

	. "github.com/onsi/gomega"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/candor-dev/candor/internal/findings"
)

// numberingReader returns the number of each request as the resource version.
type numberingReader struct {
	client.Reader
	requests int
}

func (r *numberingReader) Get(_ context.Context, _ client.ObjectKey, object client.Object, _ ...client.GetOption) error {
	r.requests++
	object.SetResourceVersion(strconv.Itoa(r.requests))
	return nil
}

func TestOnlyWorkloadsAreRememberedAndOnlyInTheirContext(t *testing.T) {
	g := NewWithT(t)
	api := &numberingReader{}
	read := func(ctx context.Context, kind schema.GroupVersionKind, namespace string) string {
		var object unstructured.Unstructured
		object.SetGroupVersionKind(kind)
		g.Expect(GetLive(ctx, api, client.ObjectKey{Namespace: namespace, Name: "web"}, &object)).To(Succeed())
		defer object.SetResourceVersion("changed by the caller")
		return object.GetResourceVersion()
	}
	deployment := findings.WorkloadKinds["Deployment"]
	release := schema.GroupVersionKind{Group: "helm.toolkit.fluxcd.io", Version: "v2", Kind: "HelmRelease"}

	ctx := RememberWorkloads(t.Context())
	for range 3 {
		g.Expect(read(ctx, deployment, "shop")).To(Equal("1"))
	}
	g.Expect(read(ctx, deployment, "other")).To(Equal("2"))
	g.Expect(read(ctx, findings.WorkloadKinds["StatefulSet"], "shop")).To(Equal("3"))
	g.Expect(read(ctx, release, "shop")).To(Equal("4"))
	g.Expect(read(ctx, release, "shop")).To(Equal("5"))
	g.Expect(read(RememberWorkloads(t.Context()), deployment, "shop")).To(Equal("6"))
	g.Expect(read(t.Context(), deployment, "shop")).To(Equal("7"))
}
