// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package origins

import (
	"crypto/sha256"
	"encoding/json"
	"fmt"
	"sync"
	"sync/atomic"
	"time"

	"k8s.io/apimachinery/pkg/types"
	"sigs.k8s.io/controller-runtime/pkg/client"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/memory/sizedcache"
)

// maxRecentBytes limits the Deployments that a Reader remembers. Each takes about bytesPerJSONByte times the size of its JSON.
const maxRecentBytes, bytesPerJSONByte = 8 << 20, 6

// recent has the latest Deployment of each ImageUpdate, because two controllers need it at about the same times.
type recent struct {
	once        sync.Once
	deployments *sizedcache.Cache[types.UID, reading]
	onChange    atomic.Pointer[func(client.ObjectKey)]
}

type reading struct {
	Deployment
	time time.Time
	// inputs identifies the workloads and the retry annotation, and content the Deployment.
	inputs, content [sha256.Size]byte
}

func (r *recent) cache() *sizedcache.Cache[types.UID, reading] {
	r.once.Do(func() { r.deployments = sizedcache.New[types.UID, reading](maxRecentBytes) })
	return r.deployments
}

func hashInputs(u *candorv1alpha1.ImageUpdate) [sha256.Size]byte {
	return sha256.Sum256(fmt.Append(nil, u.Spec.Containers, u.Annotations[candorv1alpha1.AnnotationRetry]))
}

// remember reports whether d differs from the previous Deployment of the same workloads.
func (r *recent) remember(u *candorv1alpha1.ImageUpdate, d Deployment, now time.Time) (hasChanged bool) {
	if u.UID == "" { // the caller has made it up for one workload
		return false
	}

	d.workloads = nil
	encoded, _ := json.Marshal(d) // it was decoded from JSON
	next := reading{Deployment: d, time: now, inputs: hashInputs(u), content: sha256.Sum256(encoded)}

	last, isKnown := r.cache().Get(u.UID)
	r.cache().Add(u.UID, next, bytesPerJSONByte*len(encoded))
	return isKnown && last.inputs == next.inputs && last.content != next.content
}

// Recall returns the Deployment that Find or Status has read for u within maxAge, which the caller must not modify. It returns none with
// a missing origin or a Problem, because a user may be correcting that.
func (r *Reader) Recall(u *candorv1alpha1.ImageUpdate, maxAge time.Duration) (d Deployment, isRecent bool) {
	last, isKnown := r.recent.cache().Get(u.UID)
	if !isKnown || last.inputs != hashInputs(u) || r.Clock.Since(last.time) >= maxAge {
		return Deployment{}, false
	}
	return last.Deployment, last.Origin != nil && last.Origin.Problem == nil
}

// OnChange sets the function that Find and Status call if they find another Deployment than Recall has returned for an ImageUpdate.
func (r *Reader) OnChange(handle func(client.ObjectKey)) { r.recent.onChange.Store(&handle) }
