// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package app

import (
	"context"
	"errors"
	"net/http"

	admissionv1 "k8s.io/api/admission/v1"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/webhook/admission"

	"github.com/candor-dev/candor/internal/watch/listwatch"
)

// Register implements webhook.Server. It lets users repair stored objects that cannot be decoded.
func (s *webhookServer) Register(path string, hook http.Handler) {
	if validating, ok := hook.(*admission.Webhook); ok {
		validating.Handler = allowRepairs(NewScheme(), validating.Handler)
	}
	s.Server.Register(path, hook)
}

// allowRepairs hides from next the undecodable values that a request does not introduce: those in the stored object, in the status, and in
// an object that is being deleted. It rejects all other undecodable values. All of next's checks still apply.
func allowRepairs(scheme *runtime.Scheme, next admission.Handler) admission.HandlerFunc {
	return func(ctx context.Context, request admission.Request) admission.Response {
		if request.Operation != admissionv1.Create {
			if stored := findUndecodable(scheme, request, request.OldObject.Raw); stored != nil {
				request.OldObject.Raw = stored.JSON
			}
		}
		if e := findUndecodable(scheme, request, request.Object.Raw); e != nil {
			if !e.IsStatusOnly() && e.Object.GetDeletionTimestamp() == nil {
				return admission.Denied(e.Error())
			}
			request.Object.Raw = e.JSON
		}
		return next.Handle(ctx, request)
	}
}

// findUndecodable returns nil unless data has undecodable values. The next handler reports all other errors.
func findUndecodable(scheme *runtime.Scheme, request admission.Request, data []byte) *listwatch.UndecodableError {
	empty, _ := scheme.New(schema.GroupVersionKind(request.Kind))
	object, ok := empty.(client.Object)
	if !ok {
		return nil
	}
	_, err := listwatch.Unmarshal(data, object)
	undecodable, _ := errors.AsType[*listwatch.UndecodableError](err)
	return undecodable
}
