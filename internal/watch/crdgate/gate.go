// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package crdgate

import (
	"context"
	"fmt"
	"sync"
	"time"

	"github.com/go-logr/logr"
	apiextensionsv1 "k8s.io/apiextensions-apiserver/pkg/apis/apiextensions/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/fields"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/client-go/metadata"
	"k8s.io/client-go/metadata/metadatainformer"
	toolscache "k8s.io/client-go/tools/cache"
	"sigs.k8s.io/controller-runtime/pkg/client"
)

// Phase is the state of the CRD and its watch.
type Phase int

const (
	// Unreachable means that the CRD could not be read, or that the watch could not be started.
	Unreachable Phase = iota
	// Absent means that the CRD is not installed.
	Absent
	// Idle means that the CRD is installed, but its custom resources are not needed.
	Idle
	// Starting means that the initial list has not completed yet.
	Starting
	// Serving means that the cache has synced.
	Serving
)

// State holds a gate's phase and most recent error.
type State struct {
	Phase Phase
	// Err is the last error, or nil if there is none. After an error in the Serving phase, the cache may be stale.
	Err error
}

// retryDelay is how long to wait before retrying a failed check of the CRD. After a successful check, the Gate does not poll the CRD.
const retryDelay = 5 * time.Second

// Gate watches a CRD. While the CRD is established and the Gate is not idle, the Gate also watches the CRD's custom resources.
type Gate struct {
	// CRD is the name of the CRD, and Kind is the kind of its custom resources.
	CRD  string
	Kind schema.GroupVersionKind
	// Metadata is used to watch the CRD. The watch selects the CRD by name, so it needs no permissions on other CRDs.
	Metadata metadata.Interface
	// Live is used to read the full CRD from the API server, because the metadata watch does not include the Established condition.
	Live client.Reader
	// NewInformer returns an informer for Kind. The Gate calls NewInformer each time the watch starts, and cancels ctx when the watch ends.
	// The informer must call onError whenever a list or watch request fails.
	NewInformer func(ctx context.Context, onError func(error)) (toolscache.SharedIndexInformer, error)
	// Deactivate, if set, is called after an informer has stopped.
	Deactivate func()
	Log        logr.Logger

	// changed signals that the CRD must be checked again. Start sets it while holding mu.
	changed chan struct{}
	// handlersMu guards handlers and ensures that state changes are delivered in order.
	handlersMu sync.Mutex
	handlers   []func(State)

	mu     sync.Mutex
	state  State
	isIdle bool
	active *activation
}

// activation is a running watch on a CRD's custom resources.
type activation struct {
	crd      types.UID
	informer toolscache.SharedIndexInformer
	stop     context.CancelFunc
	done     chan struct{}
}

// AddEventHandler registers a function to be called after each state change. The handler is not called for the current state.
func (g *Gate) AddEventHandler(handler func(State)) {
	g.handlersMu.Lock()
	defer g.handlersMu.Unlock()
	g.handlers = append(g.handlers, handler)
}

// State returns the current state.
func (g *Gate) State() State {
	g.mu.Lock()
	defer g.mu.Unlock()
	return g.state
}

// SetIdle stops or resumes the watch on the custom resources. It does not wait for the change.
func (g *Gate) SetIdle(isIdle bool) {
	g.mu.Lock()
	defer g.mu.Unlock()
	if g.isIdle != isIdle {
		g.isIdle = isIdle
		g.trigger(nil)
	}
}

// Indexer returns the cache of custom resources, or nil until the cache has synced.
func (g *Gate) Indexer() toolscache.Indexer {
	g.mu.Lock()
	defer g.mu.Unlock()
	if g.active == nil || g.state.Phase != Serving {
		return nil
	}
	return g.active.informer.GetIndexer()
}

// Start implements manager.Runnable. It returns when ctx is canceled.
func (g *Gate) Start(ctx context.Context) error {
	g.mu.Lock()
	g.changed = make(chan struct{}, 1)
	g.mu.Unlock()
	go g.newCRDInformer().RunWithContext(ctx)
	defer g.deactivate()
	timer := time.NewTimer(0)
	defer timer.Stop()
	for {
		select {
		case <-ctx.Done():
			return nil
		case <-g.changed:
		case <-timer.C:
		}
		if err := g.reconcile(ctx); err != nil && ctx.Err() == nil {
			g.Log.Error(err, "Failed to watch reports, retrying", "crd", g.CRD, "after", retryDelay.String())
			timer.Reset(retryDelay)
		}
	}
}

// trigger schedules a check of the CRD. It never blocks.
func (g *Gate) trigger(any) {
	select {
	case g.changed <- struct{}{}:
	default:
	}
}

func (g *Gate) newCRDInformer() toolscache.SharedIndexInformer {
	selectByName := func(o *metav1.ListOptions) {
		o.FieldSelector = fields.OneTermEqualSelector(metav1.ObjectNameField, g.CRD).String()
	}
	resource := apiextensionsv1.SchemeGroupVersion.WithResource("customresourcedefinitions")
	informer := metadatainformer.NewFilteredMetadataInformer(g.Metadata, resource, metav1.NamespaceAll, 0, toolscache.Indexers{}, selectByName).Informer()
	_, err := informer.AddEventHandler(toolscache.ResourceEventHandlerFuncs{
		AddFunc: g.trigger, UpdateFunc: func(_, updated any) { g.trigger(updated) }, DeleteFunc: g.trigger,
	})
	if err != nil {
		g.Log.Error(err, "Failed to watch the CRD", "crd", g.CRD)
	}
	return informer
}

// reconcile starts or stops the watch for the custom resources.
func (g *Gate) reconcile(ctx context.Context) error {
	crd, err := g.establishedCRD(ctx)
	if err != nil {
		if g.active == nil {
			g.setState(nil, State{Phase: Unreachable, Err: err})
		}
		return err
	}
	if g.active != nil && g.active.crd != crd {
		g.deactivate()
		g.Log.Info("The CRD was deleted or recreated. Existing Findings will be kept", "crd", g.CRD)
	}
	g.mu.Lock()
	state, isIdle := g.state, g.isIdle
	g.mu.Unlock()
	switch {
	case crd == "":
		g.setState(nil, State{Phase: Absent})
		return nil
	case isIdle:
		g.deactivate()
		g.setState(nil, State{Phase: Idle})
		return nil
	case g.active == nil:
		return g.activate(ctx, crd)
	case state.Phase != Serving || state.Err == nil:
		return nil
	default:
		return g.probe(ctx)
	}
}

// probe sends a list request and clears the gate's error if the request succeeds. Probing is necessary because the watch reports failures
// but not recovery.
func (g *Gate) probe(ctx context.Context) error {
	list := &metav1.PartialObjectMetadataList{}
	list.SetGroupVersionKind(g.Kind.GroupVersion().WithKind(g.Kind.Kind + "List"))
	if err := g.Live.List(ctx, list, client.Limit(1)); err != nil {
		return fmt.Errorf("listing %s: %w", g.Kind.Kind, err)
	}
	g.setState(g.active, State{Phase: Serving})
	return nil
}

// establishedCRD returns the CRD's UID, or an empty string if the CRD is not installed or not established. A CRD that is being deleted
// still counts as established, because its custom resources are deleted first.
func (g *Gate) establishedCRD(ctx context.Context) (types.UID, error) {
	var crd apiextensionsv1.CustomResourceDefinition
	if err := g.Live.Get(ctx, client.ObjectKey{Name: g.CRD}, &crd); apierrors.IsNotFound(err) {
		return "", nil
	} else if err != nil {
		return "", fmt.Errorf("reading the CRD %s: %w", g.CRD, err)
	}
	for _, condition := range crd.Status.Conditions {
		if condition.Type == apiextensionsv1.Established && condition.Status == apiextensionsv1.ConditionTrue {
			return crd.UID, nil
		}
	}
	return "", nil
}

func (g *Gate) activate(parent context.Context, crd types.UID) error {
	ctx, stop := context.WithCancel(parent)
	active := &activation{crd: crd, stop: stop, done: make(chan struct{})}
	informer, err := g.NewInformer(ctx, func(err error) { g.watchFailed(active, err) })
	if err != nil {
		stop()
		g.setState(nil, State{Phase: Unreachable, Err: err})
		return fmt.Errorf("starting the watch for %s: %w", g.CRD, err)
	}
	active.informer = informer
	g.mu.Lock()
	g.active = active
	g.mu.Unlock()
	g.setState(active, State{Phase: Starting})
	go func() {
		defer close(active.done)
		informer.RunWithContext(ctx)
	}()
	go func() {
		if toolscache.WaitForCacheSync(ctx.Done(), informer.HasSynced) && g.setState(active, State{Phase: Serving}) {
			g.Log.Info("Watching reports", "crd", g.CRD)
		}
	}()
	return nil
}

// watchFailed records err in the gate's state. Once the initial list has completed, only permanent errors are recorded.
func (g *Gate) watchFailed(active *activation, err error) {
	switch phase := g.State().Phase; {
	case phase == Starting:
		g.setState(active, State{Phase: Starting, Err: err})
	case phase == Serving && isPermanent(err) && g.setState(active, State{Phase: Serving, Err: err}):
		g.trigger(nil)
	}
}

// isPermanent reports whether an error is caused by a missing permission or by a kind that is no longer served.
func isPermanent(err error) bool {
	return apierrors.IsForbidden(err) || apierrors.IsNotFound(err) || apierrors.IsMethodNotSupported(err)
}

func (g *Gate) deactivate() {
	g.mu.Lock()
	active := g.active
	g.active = nil
	g.mu.Unlock()
	if active == nil {
		return
	}
	active.stop()
	<-active.done
	if g.Deactivate != nil {
		g.Deactivate()
	}
}

// setState stores state and notifies the handlers if it differs from the previous state. It reports whether the state changed. source is
// the watch that produced the update, or nil if no watch is running. Updates from a stopped watch are ignored.
func (g *Gate) setState(source *activation, state State) bool {
	g.handlersMu.Lock()
	defer g.handlersMu.Unlock()
	g.mu.Lock()
	same := g.state.Phase == state.Phase && fmt.Sprint(g.state.Err) == fmt.Sprint(state.Err)
	if g.active != source || same {
		g.mu.Unlock()
		return false
	}
	g.state = state
	g.mu.Unlock()
	for _, handler := range g.handlers {
		handler(state)
	}
	return true
}
