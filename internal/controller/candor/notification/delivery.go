// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package notification

import (
	"context"
	"crypto/sha256"
	"errors"
	"maps"
	"math/rand/v2"
	"slices"
	"sync/atomic"
	"time"

	"k8s.io/apimachinery/pkg/types"
	"k8s.io/apimachinery/pkg/util/sets"
	logf "sigs.k8s.io/controller-runtime/pkg/log"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/notify"
	"github.com/candor-dev/candor/internal/notify/sinkformat"
)

const (
	// maxTurn is the time after which a sink starts no further request and releases its worker.
	maxTurn = 10 * time.Second
	// maxDeliveryAge is the time after which the remaining messages of a delivery are discarded and built again.
	maxDeliveryAge = 5 * time.Minute
	// maxConsecutiveRejections is the number of consecutive rejections after which a sink is assumed to reject every message.
	maxConsecutiveRejections = 32
	// maxConsecutiveMailRejections is lower, because each mail needs a login, and servers lock accounts that fail often.
	maxConsecutiveMailRejections = 3
)

// errTurnEnded means that a delivery has to continue in the next reconciliation.
var errTurnEnded = errors.New("the sink's turn has ended")

// sinkMemory holds the state of a sink between reconciliations. The work queue ensures that only one worker at a time uses it.
type sinkMemory struct {
	policyUID types.UID
	// generation is the policy's generation to which retryTime and delivery apply.
	generation int64
	// retryTime is the time of the next attempt after a failure.
	retryTime time.Time
	// delivery is set if a slow sink has not received all messages yet.
	delivery *delivery
	// states, updates and status hold the deliveries that the API server has not stored yet. Without them, each retry would repeat the
	// messages.
	states  map[stateID]notify.FindingState
	updates map[types.UID]sinkformat.Update
	status  *candorv1alpha1.SinkStatus
	alerts  notify.AlertMemory
	news    notify.NewsMemory
	// deleted and last are the only fields that the handler for deleted Findings uses too. last is nil unless the sink is a program.
	deleted deletedFindings
	last    atomic.Pointer[lastSettings]
	// endTime is the time since which the policy is known to have been deleted with its namespace.
	endTime time.Time
	// acceptedParts holds the hashes of the parts that the sink has accepted since its last complete delivery. Without them, one line that
	// the sink always rejects would repeat the others with each retry.
	acceptedParts sets.Set[[sha256.Size]byte]
	// deferredRetryTime is the time of the next attempt to send status.deferredMails.
	deferredRetryTime time.Time
	// firing holds the alerts of the last complete delivery. It is nil if there has been none since the manager started.
	firing firingAlerts
}

// stateID identifies a value in a Finding's status.notifiedStates.
type stateID struct {
	uid types.UID
	key string
}

// delivery holds the messages that were due at one time.
type delivery struct {
	startTime time.Time
	remaining []notify.Message
	// status is the sink's status with the messages that were delivered so far.
	status candorv1alpha1.SinkStatus
	// states are stored when the delivery is complete, and wait is the time until the next check.
	states []notify.FindingState
	wait   time.Duration
	// unmatchedOwners lists the sink's owners that no Finding has.
	unmatchedOwners []string
	// readErr is the reason why a message that is due could not be built, or nil.
	readErr error
	// rejections counts consecutive rejections. rejection is the error for the last message that could not be split.
	rejections int
	rejection  error
	// hasAccepted is true if the sink has accepted one of the messages.
	hasAccepted bool
	// dispensable holds the rejected summaries and digests, or their parts, that are not recorded yet.
	dispensable []notify.Message
	// firing holds the alerts that the sink has accepted.
	firing firingAlerts
}

// dropDispensable records the rejected summaries and digests as sent, so that they do not delay later notifications. A mail server can
// refuse a sender with the same reply as a content, so a digest stays until the server accepts another mail. A summary cannot wait for
// that, because no other mail is sent before it.
func (d *delivery) dropDispensable(sink candorv1alpha1.Sink, status *candorv1alpha1.SinkStatus) {
	mayRefuseSender := sink.Type == candorv1alpha1.SinkEmail && !d.hasAccepted
	for _, message := range d.dispensable {
		if mayRefuseSender && message.Kind != sinkformat.KindSummary {
			continue
		}
		for _, finished := range message.Finish() {
			finished.Record(status)
		}
	}
	d.dispensable = nil
}

func maxRejections(sink candorv1alpha1.Sink) int {
	if sink.Type == candorv1alpha1.SinkEmail {
		return maxConsecutiveMailRejections
	}
	return maxConsecutiveRejections
}

func (r *Reconciler) loadMemory(key SinkKey) *sinkMemory {
	value, _ := r.memories.LoadOrStore(key, &sinkMemory{acceptedParts: sets.New[[sha256.Size]byte]()})
	return value.(*sinkMemory)
}

// memoryOf returns the memory of a sink, without the parts that a change to the policy has invalidated.
func (r *Reconciler) memoryOf(key SinkKey, p *storedPolicy) *sinkMemory {
	m := r.loadMemory(key)
	if m.policyUID != p.UID {
		m.status, m.endTime = nil, time.Time{}
		m.last.Store(nil)
	}
	if m.policyUID != p.UID || m.generation != p.Generation {
		m.policyUID, m.generation, m.retryTime, m.delivery = p.UID, p.Generation, time.Time{}, nil
		m.news = notify.NewsMemory{}
		m.acceptedParts.Clear()
	}
	if m.delivery != nil && r.Clock.Since(m.delivery.startTime) > maxDeliveryAge {
		m.delivery = nil
	}
	return m
}

// hasDeferredMails reports whether m.status has mails. They must be stored before any Finding records them as delivered.
func (m *sinkMemory) hasDeferredMails() bool {
	return m.status != nil && len(m.status.DeferredMails) > 0
}

func (m *sinkMemory) rememberStates(states ...notify.FindingState) {
	if m.states == nil {
		m.states = map[stateID]notify.FindingState{}
	}
	for _, state := range states {
		m.states[stateID{state.UID, state.Key}] = state
	}
}

func (m *sinkMemory) rememberUpdates(updates []sinkformat.Update) {
	if m.updates == nil {
		m.updates = map[types.UID]sinkformat.Update{}
	}
	for _, update := range updates {
		m.updates[update.UID] = update
	}
}

// addUnrecordedStates replaces each Finding that has an unrecorded delivery with a copy that has the delivered state.
func (m *sinkMemory) addUnrecordedStates(findings []*candorv1alpha1.Finding) {
	unrecorded := map[types.UID][]notify.FindingState{}
	for id, state := range m.states {
		unrecorded[id.uid] = append(unrecorded[id.uid], state)
	}
	for i, f := range findings {
		if len(unrecorded[f.UID]) == 0 {
			continue
		}
		findings[i] = new(*f)
		findings[i].Status.NotifiedStates = map[string]candorv1alpha1.NotifiedState{}
		maps.Copy(findings[i].Status.NotifiedStates, f.Status.NotifiedStates)
		for _, state := range unrecorded[f.UID] {
			findings[i].Status.NotifiedStates[state.Key] = state.State
		}
	}
}

// deliver sends the remaining messages to the sink. Rejected messages are split and resent in parts, so that one Finding cannot block
// notifications about the others. Any other error stops the delivery.
func (r *Reconciler) deliver(
	ctx context.Context, target notify.Target, to Destination, m *sinkMemory, status *candorv1alpha1.SinkStatus,
) error {
	d := m.delivery
	defer d.dropDispensable(target.Sink, status)
	random := rand.New(rand.NewPCG(uint64(r.Clock.Now().UnixNano()), 0))
	for start := r.Clock.Now(); len(d.remaining) > 0; {
		if ctx.Err() != nil {
			return ctx.Err()
		}
		if r.Clock.Since(start) >= maxTurn {
			return errTurnEnded
		}
		message := d.remaining[0]
		d.remaining = d.remaining[1:]
		err := r.deliverMessage(ctx, target, to, message, m, status)
		if err == nil {
			d.rejections = 0
			continue
		}
		if !isRejection(err) {
			return err
		}
		halves := message.Split()
		if halves == nil && message.IsDispensable() {
			d.dispensable = append(d.dispensable, message)
		}
		if d.rejections++; d.rejections == maxRejections(target.Sink) {
			return err
		}
		if halves == nil {
			d.rejection = err
		}
		// Shuffle the messages. In a fixed order, every retry would fail on the same events, and the remaining events would never be sent.
		d.remaining = slices.Concat(d.remaining, halves)
		random.Shuffle(len(d.remaining), func(i, j int) { d.remaining[i], d.remaining[j] = d.remaining[j], d.remaining[i] })
	}
	if d.rejection != nil {
		return d.rejection
	}

	r.logChangedAlerts(ctx, target, m)
	logRecovery(ctx, target, d)
	return nil
}

// deliverMessage sends a message and records the delivery in the sink's status and in each Finding's status.
func (r *Reconciler) deliverMessage(
	ctx context.Context, target notify.Target, to Destination, message notify.Message, m *sinkMemory, status *candorv1alpha1.SinkStatus,
) error {
	ctx, cancel := context.WithTimeout(context.WithoutCancel(ctx), recordTimeout)
	defer cancel()
	if err := r.Watchdog.Check(); err != nil {
		return err
	}
	if err := r.send(ctx, to, message, m); err != nil {
		return err
	}
	var states []notify.FindingState
	for _, finished := range message.Finish() {
		finished.Record(status)
		states = append(states, finished.StatesAfterDelivery()...)
	}
	m.status = status
	var statusErr error
	// After a crash, the status must have what the Findings record. Otherwise, an all-clear would never be taken back, or a mail be lost.
	if message.IsAnnouncement() || len(message.Alarms) > 0 || m.hasDeferredMails() {
		statusErr = r.updatePolicy(ctx, target.Policy, *status)
	}
	m.rememberUpdates(message.Updates)
	if statusErr != nil && m.hasDeferredMails() {
		m.rememberStates(states...)
		return statusErr
	}
	return errors.Join(statusErr, r.recordDelivery(ctx, m, states), r.recordUpdates(ctx, target, m))
}

// send sends a message, unless it is a part that has no content or that an earlier attempt has delivered.
func (r *Reconciler) send(ctx context.Context, to Destination, message notify.Message, m *sinkMemory) error {
	var content [sha256.Size]byte
	if message.IsChatPart() {
		request, err := message.Request()
		if err != nil {
			return err
		}
		content = sha256.Sum256(append(request.Body, request.Key...))
	}
	if message.IsEmpty() || m.acceptedParts.Has(content) {
		return nil
	}
	ctx = logf.IntoContext(ctx, r.messageLog(ctx, message.Message))
	var err error
	if message.Sink.Type == candorv1alpha1.SinkEmail {
		err = r.sendEmail(ctx, to, message.Message, m)
	} else {
		err = r.Sinks.Send(ctx, to, message.Message)
	}
	r.Metrics.CountNotification(message.Message, err)
	m.delivery.hasAccepted = m.delivery.hasAccepted || err == nil
	if err == nil {
		m.delivery.firing.add(message.ListAlerts())
	}
	if err == nil && message.IsChatPart() {
		m.acceptedParts.Insert(content)
	}
	return err
}

// recordDelivery stores delivered states in the Findings, and remembers those that it cannot store.
func (r *Reconciler) recordDelivery(ctx context.Context, m *sinkMemory, states []notify.FindingState) error {
	failed, err := r.storeNotifiedStates(ctx, states)
	for _, state := range states {
		m.deleted.record(state)
		if !failed.Has(state.UID) {
			delete(m.states, stateID{state.UID, state.Key})
			continue
		}
		m.rememberStates(state)
	}
	return err
}
