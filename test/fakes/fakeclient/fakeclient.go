// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

// Package fakeclient configures controller-runtime's fake client for tests with many writes.
package fakeclient

import (
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/apimachinery/pkg/runtime/serializer"
	clienttesting "k8s.io/client-go/testing"
	"sigs.k8s.io/controller-runtime/pkg/client/fake"
)

// NewBuilder returns a builder whose client maintains no managedFields, because that rebuilds a REST mapper for each write.
func NewBuilder(scheme *runtime.Scheme) *fake.ClientBuilder {
	tracker := clienttesting.NewObjectTracker(scheme, serializer.NewCodecFactory(scheme).UniversalDecoder())
	return fake.NewClientBuilder().WithScheme(scheme).WithObjectTracker(tracker)
}
