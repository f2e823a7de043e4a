// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package collectors

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"maps"
	"slices"
	"strconv"
	"strings"
	"sync"
	"time"

	"k8s.io/utils/clock"

	fleetmanagementv1alpha1 "github.com/candor-dev/candor/api/fleetmanagement/v1alpha1"
	"github.com/candor-dev/candor/internal/fleet/attributes"
	"github.com/candor-dev/candor/internal/fleet/client"
	"github.com/candor-dev/candor/internal/lifecycle/fault"
)

const (
	// maxGroup is the maximum number of collectors in one request.
	maxGroup = 500
	// A group is sent when it is full, when no collectors have been added for one flushInterval, or after maxTicks intervals.
	// While more changes are expected, a group that is not full waits for up to maxBacklogTicks intervals.
	flushInterval   = time.Second
	maxTicks        = 5
	maxBacklogTicks = 60
)

// RejectionPeriod is how long to wait before retrying a rejected operation.
const RejectionPeriod = 30 * time.Minute

// API is the part of the Fleet Management client that a Writer uses.
type API interface {
	GetCollector(ctx context.Context, id string) (client.Collector, error)
	UpdateCollector(ctx context.Context, collector client.Collector) error
	BulkUpdateCollectors(ctx context.Context, ids []string, ops []client.Op) error
}

// Settings holds a collector's name and enabled state. If a field is empty, the collector keeps its current value.
type Settings struct {
	Name    string
	Enabled *bool
}

// MatchedBy reports whether c already has these settings.
func (s Settings) MatchedBy(c client.Collector) bool {
	return (s.Name == "" || s.Name == c.Name) && (s.Enabled == nil || c.Enabled != nil && *s.Enabled == *c.Enabled)
}

// Rejection records an operation that Fleet Management rejected for a collector.
type Rejection struct {
	Op     client.Op
	Reason string
	// Until is the time after which the operation can be retried.
	Until time.Time
}

// settingsOp encodes s as an Op so that it can be stored in a Rejection. The empty key distinguishes this Op from attribute operations.
func settingsOp(s Settings) client.Op {
	enabled := ""
	if s.Enabled != nil {
		enabled = strconv.FormatBool(*s.Enabled)
	}
	return client.Op{Value: enabled + "/" + s.Name}
}

// Concerns reports whether the rejection applies to the given operation.
func (r Rejection) Concerns(op client.Op) bool {
	return r.Op.Key == op.Key && r.Op.Value == op.Value && (r.Op.Kind == client.OpRemove) == (op.Kind == client.OpRemove)
}

// Writer batches collector changes into as few requests as possible. Batching is effective because a policy often sets the same attributes
// on many collectors.
//
// Changes are sent asynchronously. The Writer updates the Cache if a change succeeds, and calls Done regardless of the outcome.
type Writer struct {
	API   API
	Cache *Cache
	Clock clock.WithTicker
	// Done is called with a collector's ID after a change to that collector has succeeded or failed. Done must not block.
	Done func(id string)
	// HasBacklog reports whether collectors are waiting to be reconciled, in which case more changes are expected. It must not block.
	HasBacklog func() bool

	// tickers passes each new ticker to Start.
	tickers chan clock.Ticker

	mu sync.Mutex
	// isTicking is true while changes are queued. An idle Writer has no ticker, which would wake the process every second.
	isTicking bool
	// groups maps groupKey(ops) to the group of collectors waiting for those operations. groupOf maps each collector ID to its group.
	groups  map[string]*group
	groupOf map[string]*group
	// settings holds the queued settings, keyed by collector ID.
	settings map[string]Settings
	// writing is the set of collector IDs whose changes are in flight.
	writing    map[string]bool
	failures   map[string]error
	rejections map[string]map[string]Rejection
	// retries maps each collector ID to the value last passed to AllowRetry.
	retries map[string]string
}

type group struct {
	key string
	ops []client.Op
	ids map[string]bool
	// ticks is the group's age in flush intervals. The `grew` field is true if a collector was added during the current interval.
	ticks int
	grew  bool
	// isDue is true if the group is to be sent even though it is not full.
	isDue bool
}

// NewWriter returns a new Writer. No requests are sent until Start is called.
func NewWriter(api API, cache *Cache, c clock.WithTicker) *Writer {
	return &Writer{
		API: api, Cache: cache, Clock: c, Done: func(string) {}, HasBacklog: func() bool { return false },
		groups: map[string]*group{}, groupOf: map[string]*group{}, settings: map[string]Settings{}, writing: map[string]bool{},
		failures: map[string]error{}, rejections: map[string]map[string]Rejection{}, retries: map[string]string{},
		tickers: make(chan clock.Ticker, 1),
	}
}

// Submit queues ops for the collector with the given ID, replacing any operations still queued for that collector.
func (w *Writer) Submit(id string, ops []client.Op) {
	w.mu.Lock()
	defer w.mu.Unlock()
	key := groupKey(ops)
	g := w.groups[key]
	if last := w.groupOf[id]; last != nil {
		if last == g {
			return
		}
		delete(last.ids, id)
	}
	if g == nil {
		g = &group{key: key, ops: ops, ids: map[string]bool{}}
		w.groups[key] = g
	}
	g.ids[id], g.grew, w.groupOf[id] = true, true, g
	w.startTicking()
}

// startTicking requires w.mu.
func (w *Writer) startTicking() {
	if !w.isTicking {
		w.isTicking = true
		w.tickers <- w.Clock.NewTicker(flushInterval)
	}
}

// groupKey returns a map key that uniquely identifies ops.
func groupKey(ops []client.Op) string {
	var key strings.Builder
	for _, op := range ops {
		fmt.Fprintf(&key, "%d %q %q", op.Kind, op.Key, op.Value)
		if op.Old != nil {
			fmt.Fprintf(&key, " %q", *op.Old)
		}
		key.WriteByte(';')
	}
	return key.String()
}

// SubmitSettings queues a change to a collector's settings. Updating settings takes two requests per collector, so the Writer sends
// attribute changes first.
func (w *Writer) SubmitSettings(id string, settings Settings) {
	w.mu.Lock()
	defer w.mu.Unlock()
	w.settings[id] = settings
	w.startTicking()
}

// Pending reports whether a change to a collector is queued or being sent.
func (w *Writer) Pending(id string) bool {
	w.mu.Lock()
	defer w.mu.Unlock()
	_, hasSettings := w.settings[id]
	return w.writing[id] || w.groupOf[id] != nil || hasSettings
}

// TakeFailure returns the error from a collector's last failed change, or nil. Each error is returned only once.
func (w *Writer) TakeFailure(id string) error {
	w.mu.Lock()
	defer w.mu.Unlock()
	err := w.failures[id]
	delete(w.failures, id)
	return err
}

// AllowRetry clears a collector's rejections if the given value has changed since the last call. Pass the value of the Collector's retry
// annotation.
func (w *Writer) AllowRetry(id, value string) {
	w.mu.Lock()
	defer w.mu.Unlock()
	if w.retries[id] != value {
		w.retries[id] = value
		delete(w.rejections, id)
	}
}

// Rejections returns a collector's unexpired rejections, indexed by attribute key.
func (w *Writer) Rejections(id string) map[string]Rejection {
	w.mu.Lock()
	defer w.mu.Unlock()
	now := w.Clock.Now()
	maps.DeleteFunc(w.rejections[id], func(_ string, r Rejection) bool { return !now.Before(r.Until) })
	if len(w.rejections[id]) == 0 {
		delete(w.rejections, id)
	}
	return maps.Clone(w.rejections[id])
}

// RejectedSettings reports whether Fleet Management recently rejected the same settings for this collector and, if so, why.
func (w *Writer) RejectedSettings(id string, settings Settings) (reason string, rejected bool) {
	r := w.Rejections(id)[""]
	return r.Reason, r.Concerns(settingsOp(settings))
}

// Forget clears a collector's errors and rejections. Call it after the Collector has been deleted.
func (w *Writer) Forget(id string) {
	w.mu.Lock()
	defer w.mu.Unlock()
	delete(w.failures, id)
	delete(w.rejections, id)
	delete(w.retries, id)
}

// NeedLeaderElection implements manager.LeaderElectionRunnable.
func (*Writer) NeedLeaderElection() bool { return true }

// Start implements manager.Runnable. Changes that are still queued when ctx is canceled are dropped, and the next leader resubmits them.
func (w *Writer) Start(ctx context.Context) error {
	for {
		select {
		case <-ctx.Done():
			return nil
		case ticker := <-w.tickers:
			w.flush(ctx, ticker)
		}
	}
}

// flush sends the changes as they become due, and returns once none is queued.
func (w *Writer) flush(ctx context.Context, ticker clock.Ticker) {
	defer ticker.Stop()
	for !w.stopIfIdle() {
		select {
		case <-ctx.Done():
			return
		case <-ticker.C():
			w.tick()
		}
		for ctx.Err() == nil && (w.writeGroup(ctx) || w.writeSettings(ctx)) {
			select {
			case <-ticker.C():
				w.tick()
			default:
			}
		}
	}
}

// stopIfIdle returns true if no change is queued. The next one then starts a new ticker.
func (w *Writer) stopIfIdle() bool {
	w.mu.Lock()
	defer w.mu.Unlock()
	w.isTicking = len(w.groups)+len(w.settings) > 0
	return !w.isTicking
}

func (w *Writer) tick() {
	hasBacklog := w.HasBacklog()
	w.mu.Lock()
	defer w.mu.Unlock()
	for key, g := range w.groups {
		if len(g.ids) == 0 {
			delete(w.groups, key)
		}
		if g.ticks++; g.ticks >= maxBacklogTicks || !hasBacklog && (!g.grew || g.ticks >= maxTicks) {
			g.isDue = true
		}
		g.grew = false
	}
}

// writeGroup sends the changes for one group. It returns false if no group is ready.
func (w *Writer) writeGroup(ctx context.Context) bool {
	ids, ops := w.takeGroup()
	if len(ids) == 0 {
		return false
	}
	// Skip collectors that have changed since the operations were submitted. Done is still called for these collectors, so they are
	// reconciled again.
	w.write(ctx, slices.DeleteFunc(slices.Clone(ids), func(id string) bool {
		live, exists := w.Cache.Get(id)
		return !exists || !attributes.Fits(live.RemoteAttributes, ops)
	}), ops)
	w.finish(ids...)
	return true
}

func (w *Writer) takeGroup() (ids []string, ops []client.Op) {
	w.mu.Lock()
	defer w.mu.Unlock()
	for _, g := range w.groups {
		if len(g.ids) == 0 || len(g.ids) < maxGroup && !g.isDue {
			continue
		}
		for id := range g.ids {
			if len(ids) == maxGroup {
				break
			}
			ids = append(ids, id)
			delete(g.ids, id)
			delete(w.groupOf, id)
			w.writing[id] = true
		}
		if len(g.ids) == 0 {
			delete(w.groups, g.key)
		}
		g.ticks = 0 // the remaining collectors start a new group
		return ids, g.ops
	}
	return nil, nil
}

func (w *Writer) finish(ids ...string) {
	w.mu.Lock()
	for _, id := range ids {
		delete(w.writing, id)
	}
	w.mu.Unlock()
	for _, id := range ids {
		w.Done(id)
	}
}

// write applies ops to the collectors in ids. Requests are atomic, so a single bad operation or collector fails the whole request. In that
// case, write splits the request repeatedly to find the operation or collector that caused the failure.
func (w *Writer) write(ctx context.Context, ids []string, ops []client.Op) {
	if len(ids) == 0 {
		return
	}
	err := w.send(ctx, ids, ops)
	kind := fault.Of(err, "").Kind
	switch {
	case err == nil:
		return
	case ctx.Err() != nil || kind != fault.Terminal && kind != fault.NotFound && !errors.Is(err, client.ErrMismatch):
		if mayHaveArrived := fault.Of(err, fleetmanagementv1alpha1.ReasonSyncFailed).Reason == fleetmanagementv1alpha1.ReasonSyncFailed; mayHaveArrived {
			w.Cache.markUnconfirmed(ids, err)
		}
		w.fail(ids, err)
		return
	case kind != fault.Terminal && len(ids) == 1:
		w.reread(ctx, ids[0], err)
		return
	case kind != fault.Terminal && w.Clock.Since(w.Cache.Listed()) > time.Minute && w.Cache.Refresh(ctx, time.Minute) == nil:
		return // the Collectors are reconciled again with the new list
	case kind == fault.Terminal && len(ops) > 1:
		for _, op := range ops {
			w.write(ctx, ids, []client.Op{op})
		}
		return
	case len(ids) == 1:
		w.reject(ids, ops[0], err)
		return
	case kind == fault.Terminal && len(ids) > 2:
		// Most rejections are caused by the operation rather than by a collector. Try the operation on two collectors, one at a time. If
		// both attempts are rejected, assume that the operation would also be rejected for the remaining collectors.
		w.write(ctx, ids[:1], ops)
		w.write(ctx, ids[1:2], ops)
		rejected := w.isRejected(ids[0], ops[0]) && w.isRejected(ids[1], ops[0])
		if ids = ids[2:]; rejected {
			w.reject(ids, ops[0], err)
			return
		}
	}
	half := (len(ids) + 1) / 2
	w.write(ctx, ids[:half], ops)
	w.write(ctx, ids[half:], ops)
}

func (w *Writer) isRejected(id string, op client.Op) bool {
	return w.Rejections(id)[op.Key].Concerns(op)
}

// send sends one request and, if it succeeds, applies the operations to the Cache.
func (w *Writer) send(ctx context.Context, ids []string, ops []client.Op) error {
	err := w.API.BulkUpdateCollectors(ctx, ids, ops)
	if notStored := (*client.NotStoredError)(nil); errors.As(err, &notStored) {
		ops, err = slices.Clone(ops), nil
		ops = slices.DeleteFunc(ops, func(op client.Op) bool {
			ignored := slices.Contains(notStored.Keys, op.Key)
			if ignored {
				w.reject(ids, op, errors.New("the change was accepted but not applied"))
			}
			return ignored
		})
	}
	if err != nil {
		return err
	}
	for _, id := range ids {
		w.Cache.apply(id, ops)
	}
	if w.Cache.Applied != nil {
		w.Cache.Applied(ops)
	}
	return nil
}

// reread refreshes a cached collector after a not-found or mismatch error. If the Cache was already up to date, reread records the original
// error for TakeFailure to return.
func (w *Writer) reread(ctx context.Context, id string, cause error) {
	cached, _ := w.Cache.Get(id)
	switch live, err := w.API.GetCollector(ctx, id); {
	case err == nil:
		w.Cache.Set(live)
		if maps.Equal(live.RemoteAttributes, cached.RemoteAttributes) {
			w.fail([]string{id}, cause)
		}
	case fault.IgnoreNotFound(err) == nil:
		w.Cache.Remove(id)
	default:
		w.fail([]string{id}, err)
	}
}

func (w *Writer) fail(ids []string, err error) {
	w.mu.Lock()
	defer w.mu.Unlock()
	for _, id := range ids {
		w.failures[id] = err
	}
}

func (w *Writer) reject(ids []string, op client.Op, reason error) {
	w.mu.Lock()
	defer w.mu.Unlock()
	rejection := Rejection{op, reason.Error(), w.Clock.Now().Add(RejectionPeriod)}
	for _, id := range ids {
		if w.rejections[id] == nil {
			w.rejections[id] = map[string]Rejection{}
		}
		w.rejections[id][op.Key] = rejection
	}
}

// writeSettings sends the queued settings for one collector. It returns false if the queue is empty. UpdateCollector replaces all remote
// attributes, so writeSettings first reads the current attributes and includes them in the update.
func (w *Writer) writeSettings(ctx context.Context) bool {
	id, settings := w.takeSettings()
	if id == "" {
		return false
	}
	collector, err := w.API.GetCollector(ctx, id)
	if err == nil && !settings.MatchedBy(collector) {
		collector.Name = cmp.Or(settings.Name, collector.Name)
		if settings.Enabled != nil {
			collector.Enabled = settings.Enabled
		}
		err = w.API.UpdateCollector(ctx, collector)
	}
	switch {
	case err == nil:
		w.Cache.Set(collector)
	case fault.IgnoreNotFound(err) == nil:
		w.Cache.Remove(id)
	case fault.Of(err, "").Kind == fault.Terminal:
		w.reject([]string{id}, settingsOp(settings), err)
	default:
		w.fail([]string{id}, err)
	}
	w.finish(id)
	return true
}

func (w *Writer) takeSettings() (string, Settings) {
	w.mu.Lock()
	defer w.mu.Unlock()
	for id, settings := range w.settings {
		delete(w.settings, id)
		w.writing[id] = true
		return id, settings
	}
	return "", Settings{}
}
