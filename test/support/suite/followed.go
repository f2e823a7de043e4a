// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package suite

import (
	"bytes"
	"context"
	"encoding/json"
	"io"
	"net/http"
	"path"
	"strconv"
	"sync"

	. "github.com/onsi/ginkgo/v2"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/apimachinery/pkg/watch"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/candor-dev/candor/internal/findings"
)

// followedKinds maps the resources that the manager watches without a cache to their kinds.
var followedKinds = map[string]string{"pods": "Pod", "statefulsets": "StatefulSet", "daemonsets": "DaemonSet", "cronjobs": "CronJob"}

// followedWatches records what a manager has read from its watches on the followedKinds.
type followedWatches struct {
	// byResource maps a resource to its latest *followedWatch.
	byResource sync.Map
}

func (f *followedWatches) wrap(next http.RoundTripper) http.RoundTripper {
	return RoundTrip(func(r *http.Request) (*http.Response, error) {
		response, err := next.RoundTrip(r)
		resource := path.Base(r.URL.Path)
		isFollowed := followedKinds[resource] != "" && r.URL.Query().Has("watch") && r.Header.Get("Accept") == runtime.ContentTypeJSON
		if err != nil || !isFollowed || response.StatusCode != http.StatusOK {
			return response, err
		}
		start := parseVersion(r.URL.Query().Get("resourceVersion"))
		w := &followedWatch{ReadCloser: response.Body, version: start, existing: map[client.ObjectKey]bool{}}
		f.byResource.Store(resource, w)
		response.Body = w
		return response, nil
	})
}

// hasCurrentWorkloads is like HasCurrentRevisions for the followedKinds.
func (m *Manager) hasCurrentWorkloads(ctx context.Context, resources ...string) bool {
	GinkgoHelper()
	for resource, w := range m.followed.byResource.Range {
		kind := findings.WorkloadKinds[followedKinds[resource.(string)]]
		if isAmong(kind, resources) && !w.(*followedWatch).hasDelivered(m.storedVersions(ctx, kind)) {
			return false
		}
	}
	return true
}

// followedWatch is the body of a watch response, which has one event on each line.
type followedWatch struct {
	io.ReadCloser
	mu         sync.Mutex
	incomplete []byte
	// version is the resourceVersion of the last event.
	version uint64
	// existing holds the objects whose last event was not a deletion.
	existing map[client.ObjectKey]bool
}

func (w *followedWatch) Read(p []byte) (int, error) {
	n, err := w.ReadCloser.Read(p)
	w.mu.Lock()
	defer w.mu.Unlock()
	w.incomplete = append(w.incomplete, p[:n]...)
	for {
		line, rest, isComplete := bytes.Cut(w.incomplete, []byte("\n"))
		if !isComplete {
			return n, err
		}
		w.record(line)
		w.incomplete = rest
	}
}

func (w *followedWatch) record(line []byte) {
	var event struct {
		Type   watch.EventType
		Object metav1.PartialObjectMetadata
	}
	if json.Unmarshal(line, &event) != nil || event.Object.Name == "" { // a bookmark or an error
		return
	}
	w.version = parseVersion(event.Object.ResourceVersion)
	if key := client.ObjectKeyFromObject(&event.Object); event.Type == watch.Deleted {
		delete(w.existing, key)
	} else {
		w.existing[key] = true
	}
}

// hasDelivered reports whether the watch has caught up with the stored versions. It cannot detect a pending deletion of an object that has
// had no other event.
func (w *followedWatch) hasDelivered(stored map[client.ObjectKey]string) bool {
	w.mu.Lock()
	defer w.mu.Unlock()
	for _, version := range stored {
		if parseVersion(version) > w.version {
			return false
		}
	}
	for key := range w.existing {
		if stored[key] == "" {
			return false
		}
	}
	return true
}

// parseVersion returns zero for an empty resourceVersion.
func parseVersion(text string) uint64 {
	version, _ := strconv.ParseUint(text, 10, 64)
	return version
}
