// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package sharedpage

import (
	"context"
	"encoding/json/jsontext"
	"errors"
	"fmt"
	"maps"
	"net/http"
	"reflect"
	"slices"
	"sync"
	"time"

	"github.com/go-logr/logr"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/fields"
	"k8s.io/apimachinery/pkg/runtime"
	utilnet "k8s.io/apimachinery/pkg/util/net"
	"k8s.io/apimachinery/pkg/watch"
	"k8s.io/client-go/rest"
	toolscache "k8s.io/client-go/tools/cache"
	"k8s.io/utils/clock"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/candor-dev/candor/internal/inspect/load"
	"github.com/candor-dev/candor/internal/watch/listwatch"
)

const minRetryDelay, maxRetryDelay = time.Second, 30 * time.Second

// tableState says whether a table can be used. Only a table in the state listed has items.
type tableState int

const (
	loading tableState = iota
	listed
	notInstalled
	failed
)

// store holds the resources of all namespaces. Only filter reads its items.
type store map[*load.Kind]*table

// table holds the resources of one kind. It implements toolscache.ReflectorStore.
type table struct {
	mutex sync.RWMutex
	state tableState
	// shelves has an element for each namespace that has items.
	shelves map[string]*shelf
	changes uint64
}

// shelf holds the values of the items in one namespace by name.
type shelf struct {
	values map[string]any
	// version is different after each change.
	version uint64
}

func newStore() store {
	s := store{}
	for _, k := range load.AllKinds {
		s[k] = &table{}
	}
	return s
}

// isReady reports whether the Findings were listed, and the first attempt has ended for the other kinds.
func (s store) isReady() bool {
	isLoading := func(k *load.Kind) bool { return s[k].currentState() == loading }
	return s[load.Findings].currentState() != failed && !slices.ContainsFunc(load.AllKinds, isLoading)
}

// follow keeps the store current until ctx is canceled.
func (s store) follow(ctx context.Context, config *rest.Config, httpClient *http.Client, c clock.Clock) error {
	for k, t := range s {
		decode := func(d *jsontext.Decoder) (client.Object, error) { return decodeItem(k, d) }
		source, err := listwatch.New(config, httpClient, k.Resource, decode, func(o any) (any, error) { return o, nil })
		if err != nil {
			return fmt.Errorf("watching %s: %w", k, err)
		}
		go t.follow(ctx, k, source, c)
	}
	return nil
}

// pagedLister reads the first state with a paged list, whose error tells a missing CRD from other failures.
type pagedLister struct{ *toolscache.ListWatch }

func (pagedLister) IsWatchListSemanticsUnSupported() bool { return true }

func (t *table) follow(ctx context.Context, k *load.Kind, source *listwatch.Source, c clock.Clock) {
	limit := func(options metav1.ListOptions) metav1.ListOptions {
		if k.Only != "" {
			options.FieldSelector = fields.OneTermEqualSelector(metav1.ObjectNameField, k.Only).String()
		}
		return options
	}
	reflector := toolscache.NewReflectorWithOptions(pagedLister{&toolscache.ListWatch{
		ListWithContextFunc: func(ctx context.Context, options metav1.ListOptions) (runtime.Object, error) {
			return source.ListWithContext(ctx, limit(options))
		},
		WatchFuncWithContext: func(ctx context.Context, options metav1.ListOptions) (watch.Interface, error) {
			w, err := source.WatchWithContext(ctx, limit(options))
			if apierrors.IsTooManyRequests(err) || utilnet.IsConnectionRefused(err) {
				return nil, errors.New(err.Error()) // the reflector would retry these errors forever, and the data would look current
			}
			return w, err
		},
	}}, nil, t, toolscache.ReflectorOptions{Name: k.String(), TypeDescription: k.String()})
	for delay := minRetryDelay; ; delay = min(2*delay, maxRetryDelay) {
		started := c.Now()
		err := reflector.ListAndWatchWithContext(ctx)
		if c.Since(started) > 2*maxRetryDelay {
			delay = minRetryDelay
		}
		switch {
		case ctx.Err() != nil:
			return
		case err == nil: // the watch has expired
			delay = minRetryDelay
		case apierrors.IsNotFound(err):
			t.replace(notInstalled, nil)
			delay = maxRetryDelay
		default:
			advice := "Check the connection to the API server."
			if apierrors.IsForbidden(err) || apierrors.IsUnauthorized(err) {
				advice = "Check the ServiceAccount's permissions."
			}
			logr.FromContextOrDiscard(ctx).Error(err, "Cannot list or watch a resource. "+advice, "resource", k.String())
			if t.currentState() != listed || delay == maxRetryDelay { // the items outlast a short outage
				t.replace(failed, nil)
			}
		}
		select {
		case <-ctx.Done():
			return
		case <-c.After(delay):
		}
	}
}

func (t *table) currentState() tableState {
	t.mutex.RLock()
	defer t.mutex.RUnlock()
	return t.state
}

// namespaces returns the namespaces that have items.
func (t *table) namespaces() []string {
	t.mutex.RLock()
	defer t.mutex.RUnlock()
	return slices.Collect(maps.Keys(t.shelves))
}

func (t *table) replace(state tableState, items []any) {
	t.mutex.Lock()
	defer t.mutex.Unlock()
	t.state, t.shelves = state, map[string]*shelf{}
	for _, i := range items {
		t.put(i.(*item))
	}
}

func (t *table) put(i *item) {
	if t.shelves[i.Namespace] == nil {
		t.shelves[i.Namespace] = &shelf{values: map[string]any{}}
	}
	t.changes++
	t.shelves[i.Namespace].values[i.Name], t.shelves[i.Namespace].version = i.value, t.changes
}

func (t *table) Replace(items []any, _ string) error {
	t.replace(listed, items)
	return nil
}

func (t *table) Add(object any) error { return t.Update(object) }

func (t *table) Update(object any) error {
	t.mutex.Lock()
	defer t.mutex.Unlock()
	i := object.(*item)
	if in := t.shelves[i.Namespace]; in == nil || !reflect.DeepEqual(in.values[i.Name], i.value) { // most changes of pods affect no page
		t.put(i)
	}
	return nil
}

func (t *table) Delete(object any) error {
	t.mutex.Lock()
	defer t.mutex.Unlock()
	i := object.(*item)
	t.put(i) // changes the version
	if delete(t.shelves[i.Namespace].values, i.Name); len(t.shelves[i.Namespace].values) == 0 {
		delete(t.shelves, i.Namespace)
	}
	return nil
}

func (*table) Resync() error { return nil }
