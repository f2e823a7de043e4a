// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package report

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"
	"sync"
	"time"

	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"
	lru "k8s.io/apimachinery/pkg/util/cache"
	"k8s.io/client-go/util/retry"
	"k8s.io/utils/clock"
	"sigs.k8s.io/controller-runtime/pkg/client"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/cluster/cache"
	"github.com/candor-dev/candor/internal/cluster/metrics"
	"github.com/candor-dev/candor/internal/cluster/reportstore"
	"github.com/candor-dev/candor/internal/cluster/secrets"
	"github.com/candor-dev/candor/internal/findings"
	"github.com/candor-dev/candor/internal/findings/decide"
	"github.com/candor-dev/candor/internal/findings/policy"
	"github.com/candor-dev/candor/internal/findings/reader"
	"github.com/candor-dev/candor/internal/findings/receiver"
	"github.com/candor-dev/candor/internal/findings/verify"
	"github.com/candor-dev/candor/internal/migrate"
)

const (
	// signingKeyName and tokenKeyName are the keys in the Secret that spec.webhookReceiver refers to.
	signingKeyName, tokenKeyName = "secret", "token"
	// minCredentialBytes is the minimum length of a signing key or token.
	minCredentialBytes = 16
	// signalTimeUpdates limits how often repeated signals update AnnotationSignalTime. It is the maximum number of updates per
	// staleAfterHours period.
	signalTimeUpdates = 8
)

// SignalReceiver creates and updates Findings in response to signals from other tools. It runs on every replica and relies on optimistic
// locking to detect concurrent writes.
type SignalReceiver struct {
	Client    client.Client
	APIReader client.Reader
	Secrets   *secrets.Secrets
	Cluster   *reportstore.Cluster
	Clock     clock.PassiveClock
	Metrics   *metrics.Metrics
	// Retention is the value of --finding-retention.
	Retention time.Duration

	missingPods     *lru.LRUExpireCache
	initMissingPods sync.Once
}

// GetCredentials implements receiver.Store.
func (r *SignalReceiver) GetCredentials(ctx context.Context, name types.NamespacedName) (receiver.Credentials, error) {
	p, err := r.getPolicy(ctx, name)
	if p == nil || err != nil {
		return receiver.Credentials{}, err
	}
	credentials, _, err := r.ReadCredentials(ctx, p)
	if _, ok := errors.AsType[*secrets.SecretError](err); ok { // the Receiving condition reports the error
		return receiver.Credentials{}, nil
	}
	return credentials, err
}

// getPolicy returns the named SignalPolicy, or nil if the policy does not exist or does not accept signals.
func (r *SignalReceiver) getPolicy(ctx context.Context, name types.NamespacedName) (*candorv1alpha1.SignalPolicy, error) {
	var p candorv1alpha1.SignalPolicy
	err := r.Client.Get(ctx, name, &p, client.DisableReadYourWritesConsistency)
	if client.IgnoreNotFound(err) != nil {
		return nil, fmt.Errorf("reading SignalPolicy %s: %w", name, err)
	}
	if err != nil || !policy.Receives(&p) {
		return nil, nil
	}
	return &p, nil
}

// ReadCredentials reads the signing key and the token from p's Secret. A value that is too short is ignored and reported in the returned
// warning. If neither value is usable, the error is a SecretError.
func (r *SignalReceiver) ReadCredentials(ctx context.Context, p *candorv1alpha1.SignalPolicy) (receiver.Credentials, string, error) {
	name := types.NamespacedName{Namespace: p.Namespace, Name: p.Spec.WebhookReceiver.SecretRef.Name}
	data, err := r.Secrets.Read(ctx, name, signingKeyName, tokenKeyName)
	if err != nil {
		return receiver.Credentials{}, "", err
	}
	var shortKeys []string
	readValue := func(key string) []byte {
		value := bytes.TrimRight(data[key], " \t\r\n")
		if len(value) > 0 && len(value) < minCredentialBytes {
			shortKeys = append(shortKeys, key)
			return nil
		}
		return value
	}
	credentials := receiver.Credentials{SigningKey: readValue(signingKeyName), Token: readValue(tokenKeyName)}
	warning := ""
	if len(shortKeys) > 0 {
		warning = fmt.Sprintf("Secret %s: %s must be at least %d bytes long. Generate a longer value with: openssl rand -hex 32.", name.Name, strings.Join(shortKeys, " and "), minCredentialBytes)
	}
	if len(credentials.SigningKey) == 0 && len(credentials.Token) == 0 {
		if warning == "" {
			warning = fmt.Sprintf("Secret %s does not contain the key %s or %s. Add one of these keys.", name.Name, signingKeyName, tokenKeyName)
		}
		return credentials, "", &secrets.SecretError{Message: warning}
	}
	return credentials, warning, nil
}

// WriteSignal implements receiver.Store.
func (r *SignalReceiver) WriteSignal(
	ctx context.Context, policyName types.NamespacedName, signal receiver.Signal, allow func() bool,
) (receiver.Result, error) {
	p, err := r.getPolicy(ctx, policyName)
	if err != nil {
		return "", err
	}
	if p == nil {
		return receiver.Filtered, nil
	}
	allow = sync.OnceValue(allow)
	workload, err := r.findWorkload(ctx, p.Namespace, reader.Ref{Kind: signal.Kind, Name: signal.Name}, allow)
	if err != nil {
		return "", err
	}
	id := findings.WebhookIdentity(p.Namespace, p.Name, signal.ID, workload.Kind, workload.Name, signal.Container)
	if signal.OriginalKind != "" { // a Finding that is stored under the sender's spelling keeps its name and fingerprint
		original := findings.WebhookIdentity(p.Namespace, p.Name, signal.ID, signal.OriginalKind, signal.Name, signal.Container)
		if stored, err := cache.GetFinding(ctx, r.Client, original); err != nil {
			return "", err
		} else if stored != nil {
			id = original
		}
	}

	// Most signals are repeats and can be checked against the cache. For resolved signals, always read from the API server, because another
	// replica may have just created the Finding.
	cached, err := cache.GetFinding(ctx, r.Client, id)
	if err != nil {
		return "", err
	}
	if result, needsWrite := classify(migrate.WithCurrentSpec(cached), id, signal, p, r.Clock.Now()); !needsWrite && !signal.Resolved {
		return result, nil
	}
	if !allow() {
		return "", receiver.ErrRateLimited
	}
	var result receiver.Result
	err = retry.OnError(retry.DefaultBackoff, isConcurrentWrite, func() (err error) {
		result, err = r.write(ctx, id, signal, p)
		return err
	})
	if apierrors.HasStatusCause(err, corev1.NamespaceTerminatingCause) {
		return receiver.Filtered, nil
	}
	if err != nil {
		return "", fmt.Errorf("writing the Finding for %s: %w", id, err)
	}
	return result, nil
}

// write applies a signal to the Finding that the API server has.
func (r *SignalReceiver) write(ctx context.Context, id findings.Identity, signal receiver.Signal, p *candorv1alpha1.SignalPolicy) (receiver.Result, error) {
	stored, err := cache.GetFinding(ctx, r.APIReader, id)
	if err != nil {
		return "", err
	}
	current := migrate.WithCurrentSpec(stored) // during a rolling upgrade, signals arrive before the leader has migrated the Findings
	now := r.Clock.Now()
	result, needsWrite := classify(current, id, signal, p, now)
	if !needsWrite {
		return result, nil
	}
	if isOpening := result != receiver.Resolved && (current == nil || !verify.IsOpen(current.Spec.Observed)); isOpening {
		counts, err := r.countFindings(ctx, p)
		if err != nil {
			return "", err
		}
		if counts.Open >= policy.MaxFindings(p) {
			return receiver.Full, nil
		}
		if current == nil && counts.IsFull(p) {
			return receiver.Full, nil
		}
	}
	in, err := readSettings(ctx, r.Client, id, r.Retention, now)
	if err != nil {
		return "", err
	}
	in.Signal, in.Lookup = &decide.Signal{Policy: p, Received: &signal}, signalLookup{stored: current}
	next, err := decide.Next(current, in)
	if err != nil {
		return "", err
	}
	owner, err := ownerReader{cached: r.Client, cluster: r.Cluster}.next(ctx, current, next.Finding, now)
	if err != nil {
		return "", err
	}
	f := next.Finding.DeepCopy()
	owner.applyTo(f)
	metav1.SetMetaDataAnnotation(&f.ObjectMeta, candorv1alpha1.AnnotationSignalTime, timeOf(signal, current, now).UTC().Format(time.RFC3339))
	if current == nil {
		err = r.Client.Create(ctx, f)
	} else {
		migrate.RemoveRetiredLabel(stored, f)
		err = r.Client.Patch(ctx, f, client.MergeFromWithOptions(stored, client.MergeFromWithOptimisticLock{}))
	}
	if err == nil {
		r.Metrics.CountEntries(next.Changes)
	}
	return result, err
}

// signalLookup implements decide.Lookup for a signal that has just arrived, which needs nothing but the Finding.
type signalLookup struct {
	decide.Lookup
	stored *candorv1alpha1.Finding
}

func (l signalLookup) Stored() (*candorv1alpha1.Finding, error) { return l.stored, nil }

// isConcurrentWrite reports whether err means that another client created, changed or deleted the Finding after it was read.
func isConcurrentWrite(err error) bool {
	return apierrors.IsConflict(err) || apierrors.IsAlreadyExists(err) || apierrors.IsNotFound(err)
}

// classify returns the result to report to the sender of a signal, and whether the Finding must be written. current can be nil.
func classify(current *candorv1alpha1.Finding, id findings.Identity, signal receiver.Signal, p *candorv1alpha1.SignalPolicy, now time.Time) (receiver.Result, bool) {
	sinceLast := timeOf(signal, current, now).Sub(signalTime(current, now))
	if sinceLast < 0 {
		return receiver.Late, false
	}
	rank := findings.RankOf(string(signal.Severity))
	isSelected := rank >= policy.MinRank(p)
	if current != nil && !verify.HasEnded(current.Spec.Observed) {
		hasImproved := !isSelected && rank < findings.RankOf(string(current.Spec.Severity))
		if signal.Resolved || hasImproved {
			return receiver.Resolved, true
		}
	}
	switch {
	case signal.Resolved:
		return receiver.Unchanged, false
	case !isSelected:
		return receiver.Filtered, false
	case current == nil:
		return receiver.Created, true
	}
	spec := findings.WebhookSpec(id, rank, signal.Summary)
	if current.Spec.Observed == candorv1alpha1.OutcomeStillPresent && current.Spec.Severity == spec.Severity && current.Spec.Summary == spec.Summary {
		return receiver.Unchanged, sinceLast > policy.StaleAfter(p)/signalTimeUpdates
	}
	return receiver.Updated, true
}

// timeOf returns the time of a signal. Signals without a timestamp are applied in the order they arrive.
func timeOf(signal receiver.Signal, current *candorv1alpha1.Finding, now time.Time) time.Time {
	if !signal.Time.IsZero() {
		return signal.Time
	}
	return slices.MaxFunc([]time.Time{now.Truncate(time.Second), signalTime(current, now)}, time.Time.Compare)
}

// signalTime returns the time of f's latest signal, or the zero time if that time is unknown. A timestamp too far in the future is ignored,
// because it would cause all subsequent signals to be rejected as late.
func signalTime(f *candorv1alpha1.Finding, now time.Time) time.Time {
	if f == nil {
		return time.Time{}
	}
	t, err := time.Parse(time.RFC3339, f.Annotations[candorv1alpha1.AnnotationSignalTime])
	if err != nil || t.After(now.Add(2*receiver.MaxClockSkew)) {
		return time.Time{}
	}
	return t
}
