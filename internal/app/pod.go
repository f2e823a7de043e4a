// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package app

import (
	"cmp"
	"fmt"
	"os"
	"strings"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/candor-dev/candor/internal/lifecycle"
)

// namespaceFile is the path of the file that contains the pod's namespace. Kubernetes mounts this file into the pod.
const namespaceFile = "/var/run/secrets/kubernetes.io/serviceaccount/namespace"

// podNamespace returns the manager's namespace. Outside a cluster, it returns "" unless --pod-namespace is set.
func (o *Options) podNamespace() string {
	if o.PodNamespace != "" {
		return o.PodNamespace
	}
	content, err := os.ReadFile(namespaceFile)
	if err != nil {
		return ""
	}
	return strings.TrimSpace(string(content))
}

// leaseNamespace returns the namespace of the leader election Lease, which defaults to the pod's namespace. It returns "" if neither is
// known.
func (o *Options) leaseNamespace() string { return cmp.Or(o.LeaderElectionNamespace, o.podNamespace()) }

// recordPodEvent records an event on the manager's pod, so that "kubectl describe pod" shows why the pod is not ready.
func (b *builder) recordPodEvent(kind, reason, message string) {
	namespace := b.options.podNamespace()
	if b.options.PodName == "" || namespace == "" {
		return
	}
	pod := &corev1.Pod{ObjectMeta: metav1.ObjectMeta{Namespace: namespace, Name: b.options.PodName, UID: types.UID(b.options.PodUID)}}
	lifecycle.RecordEvent(b.mgr.GetEventRecorder("candor"), pod, kind, reason, message)
}

// newUncachedClient returns a client that bypasses the cache and so does not need permission to list resources.
func (b *builder) newUncachedClient() (client.WithWatch, error) {
	c, err := client.NewWithWatch(b.mgr.GetConfig(), client.Options{HTTPClient: b.mgr.GetHTTPClient(), Scheme: b.mgr.GetScheme(), Mapper: b.mgr.GetRESTMapper()})
	if err != nil {
		return nil, fmt.Errorf("creating an uncached client: %w", err)
	}
	return c, nil
}
