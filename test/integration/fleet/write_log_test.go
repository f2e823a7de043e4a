// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package fleet_test

import (
	"bytes"
	"context"
	"encoding/json"
	"fmt"
	"io"
	"maps"
	"net/http"
	"slices"
	"strconv"
	"sync"

	. "github.com/onsi/gomega"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"k8s.io/apimachinery/pkg/types"
	"sigs.k8s.io/controller-runtime/pkg/client"

	fleetmanagementv1alpha1 "github.com/candor-dev/candor/api/fleetmanagement/v1alpha1"
	"github.com/candor-dev/candor/test/kube"
	"github.com/candor-dev/candor/test/support/suite"
)

// writeLog records the results of the current spec's writes to the API server, including the manager's writes. A cache that contains these
// results is current, so no list request is needed to check it.
type writeLog struct {
	mu sync.Mutex
	// results is keyed by resource, such as "pipelines".
	results map[string]map[types.UID]writeResult
	total   int
}

type writeResult struct {
	version   int
	isDeleted bool
}

func (l *writeLog) reset() {
	l.mu.Lock()
	defer l.mu.Unlock()
	l.results = map[string]map[types.UID]writeResult{}
}

// wrap returns a transport that records writes. It reads each response before it returns, so a kube.Counter around it counts the request
// as active until then.
func (l *writeLog) wrap(next http.RoundTripper) http.RoundTripper {
	return suite.RoundTrip(func(r *http.Request) (*http.Response, error) {
		response, err := next.RoundTrip(r)
		query := r.URL.Query()
		if err != nil || query.Has("watch") {
			return response, err
		}
		body, err := io.ReadAll(response.Body)
		_ = response.Body.Close()
		if err != nil {
			return nil, err
		}
		response.Body = io.NopCloser(bytes.NewReader(body))
		if r.Method != http.MethodGet && response.StatusCode < http.StatusMultipleChoices && !query.Has("dryRun") {
			l.record(body)
		}
		return response, nil
	})
}

func (l *writeLog) record(body []byte) {
	var response struct {
		Kind     string               `json:"kind"`
		Metadata metav1.ObjectMeta    `json:"metadata"`
		Details  metav1.StatusDetails `json:"details"`
	}
	if json.Unmarshal(body, &response) != nil {
		return // only kinds that the manager does not watch are written as protobuf
	}
	resource := resourceOf(schema.GroupVersionKind{Kind: response.Kind})
	uid := response.Metadata.UID
	version, _ := strconv.Atoi(response.Metadata.ResourceVersion)
	isDeleted := response.Metadata.DeletionTimestamp != nil && len(response.Metadata.Finalizers) == 0
	if response.Kind == "Status" { // the response to an immediate deletion
		resource = response.Details.Kind
		uid = response.Details.UID
		isDeleted = true
	}
	l.mu.Lock()
	defer l.mu.Unlock()
	l.total++
	if l.results[resource] == nil {
		l.results[resource] = map[types.UID]writeResult{}
	}
	last := l.results[resource][uid] // responses can arrive out of order
	l.results[resource][uid] = writeResult{version: max(version, last.version), isDeleted: isDeleted || last.isDeleted}
}

func (l *writeLog) count() int {
	l.mu.Lock()
	defer l.mu.Unlock()
	return l.total
}

func (l *writeLog) resultsFor(kind schema.GroupVersionKind) map[types.UID]writeResult {
	l.mu.Lock()
	defer l.mu.Unlock()
	return maps.Clone(l.results[resourceOf(kind)])
}

// writtenKinds returns the kinds in fleetmanagement.grafana.com that the current spec has written.
func writtenKinds() []schema.GroupVersionKind {
	return slices.DeleteFunc(slices.Clone(fleetKinds()), func(kind schema.GroupVersionKind) bool { return len(written.resultsFor(kind)) == 0 })
}

func resourceOf(kind schema.GroupVersionKind) string {
	resource, _ := meta.UnsafeGuessKindToResource(kind)
	return resource.Resource
}

// findUncachedWrite describes a write that has not reached the manager's cache. It returns an empty string if there is none.
func (env *environment) findUncachedWrite() string {
	requests := env.requests.Requests()
	for _, kind := range append(writtenKinds(), corev1.SchemeGroupVersion.WithKind("Namespace")) {
		resource := resourceOf(kind)
		if !slices.ContainsFunc(requests, func(r kube.Request) bool { return r.Verb == "watch" && r.Resource == resource }) {
			continue // reading the cache would start a watch
		}
		cached := env.cachedVersions(kind)
		for uid, result := range written.resultsFor(kind) {
			version, isCached := cached[uid]
			if result.isDeleted && isCached {
				return fmt.Sprintf("the cache still contains %s %s", kind.Kind, uid)
			}
			if !result.isDeleted && version < result.version {
				return fmt.Sprintf("the cache lacks version %d of %s %s", result.version, kind.Kind, uid)
			}
		}
	}
	return ""
}

// cachedVersions returns the resourceVersion of each resource of a kind in the manager's cache.
func (env *environment) cachedVersions(kind schema.GroupVersionKind) map[types.UID]int {
	kind.Kind += "List"
	list := client.ObjectList(suite.MetadataList(kind)) // the manager caches only the metadata of namespaces
	if kind.Group == fleetmanagementv1alpha1.GroupVersion.Group {
		typed, err := cluster.Client.Scheme().New(kind)
		Expect(err).NotTo(HaveOccurred())
		list = typed.(client.ObjectList)
	}
	Expect(env.manager.Cache.List(context.Background(), list, client.UnsafeDisableDeepCopy)).To(Succeed())
	versions := map[types.UID]int{}
	Expect(meta.EachListItem(list, func(item runtime.Object) (err error) {
		o := item.(client.Object)
		versions[o.GetUID()], err = strconv.Atoi(o.GetResourceVersion())
		return err
	})).To(Succeed())
	return versions
}
