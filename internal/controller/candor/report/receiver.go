// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package report

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"strings"
	"time"

	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/client-go/util/retry"
	"k8s.io/utils/clock"
	"sigs.k8s.io/controller-runtime/pkg/client"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/controller/candor/cache"
	"github.com/candor-dev/candor/internal/controller/candor/metrics"
	"github.com/candor-dev/candor/internal/controller/candor/reports"
	"github.com/candor-dev/candor/internal/controller/candor/secrets"
	"github.com/candor-dev/candor/internal/findings"
	"github.com/candor-dev/candor/internal/findings/history"
	"github.com/candor-dev/candor/internal/findings/policy"
	"github.com/candor-dev/candor/internal/findings/reader"
	"github.com/candor-dev/candor/internal/findings/receiver"
	"github.com/candor-dev/candor/internal/findings/verify"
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
	Cluster   *reports.Cluster
	Clock     clock.PassiveClock
	Metrics   *metrics.Metrics
}

// GetCredentials implements receiver.Store.
func (r *SignalReceiver) GetCredentials(ctx context.Context, name types.NamespacedName) (receiver.Credentials, error) {
	p, err := r.getPolicy(ctx, name)
	if p == nil || err != nil {
		return receiver.Credentials{}, err
	}
	credentials, _, err := r.ReadCredentials(ctx, p)
	var secretErr *secrets.SecretError
	if errors.As(err, &secretErr) { // the Receiving condition reports the error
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
func (r *SignalReceiver) WriteSignal(ctx context.Context, policyName types.NamespacedName, signal receiver.Signal) (receiver.Result, error) {
	p, err := r.getPolicy(ctx, policyName)
	if err != nil {
		return "", err
	}
	if p == nil {
		return receiver.Filtered, nil
	}
	resolver, object := reader.Reader{Cluster: r.Cluster}, reader.Ref{Kind: signal.Kind, Name: signal.Name}
	workload, exists, err := resolver.Resolve(ctx, p.Namespace, object)
	if err == nil && !exists {
		if workload = object; object.Kind == reader.PodKind {
			workload, err = resolver.ResolveDeletedPod(ctx, p.Namespace, object.Name)
		}
	}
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
	if desired, result := applySignal(withMigratedSpec(cached), id, signal, p, r.Clock.Now()); desired == nil && !signal.Resolved {
		return result, nil
	}
	var result receiver.Result
	var changes history.Result
	err = retry.OnError(retry.DefaultBackoff, isConcurrentWrite, func() error {
		stored, err := cache.GetFinding(ctx, r.APIReader, id)
		if err != nil {
			return err
		}
		current := withMigratedSpec(stored)
		changes = history.Result{}
		var desired *candorv1alpha1.Finding
		if desired, result = applySignal(current, id, signal, p, r.Clock.Now()); desired == nil {
			return nil
		}
		if verify.IsOpen(desired.Spec.Observed) && (current == nil || !verify.IsOpen(current.Spec.Observed)) {
			counts, err := r.countFindings(ctx, p)
			if err != nil {
				return err
			}
			if counts.Open >= policy.MaxFindings(p) || current == nil && counts.IsFull(p) {
				result = receiver.Full
				return nil
			}
		}
		if desired.Spec.Observed == candorv1alpha1.OutcomeStillPresent {
			evidence := findings.WebhookEvidence(id, findings.RankOf(string(desired.Spec.Severity)))
			if _, err := suppressEntries(ctx, r.Client, desired, evidence, policy.Filter{MinRank: evidence.MaxRank}, r.Clock.Now()); err != nil {
				return err
			}
		}
		changes, _, err = recorder{r.Client, r.APIReader, r.Clock.Now()}.record(ctx, current, desired, scanForSignal(id, desired))
		if err != nil {
			return err
		}
		if current == nil {
			return r.Client.Create(ctx, desired)
		}
		return r.Client.Patch(ctx, desired, client.MergeFromWithOptions(stored, client.MergeFromWithOptimisticLock{}))
	})
	if apierrors.HasStatusCause(err, corev1.NamespaceTerminatingCause) {
		return receiver.Filtered, nil
	}
	if err != nil {
		return "", fmt.Errorf("writing the Finding for %s: %w", id, err)
	}
	r.Metrics.CountEntries(changes)
	return result, nil
}

// withMigratedSpec returns a migrated copy of f if f has a deprecated spec, and f otherwise. During a rolling upgrade, signals arrive
// before the leader has migrated the Findings. f may be nil.
func withMigratedSpec(f *candorv1alpha1.Finding) *candorv1alpha1.Finding {
	if f == nil || !f.HasDeprecatedSpec() {
		return f
	}
	migrated := f.DeepCopy()
	migrated.MigrateSpec()
	setObserved(migrated, migrated.Spec.Observed)
	return migrated
}

// isConcurrentWrite reports whether err means that another client created, changed or deleted the Finding after it was read.
func isConcurrentWrite(err error) bool {
	return apierrors.IsConflict(err) || apierrors.IsAlreadyExists(err) || apierrors.IsNotFound(err)
}

// applySignal returns the Finding to write for signal and the result to report to the sender. The Finding is nil if no write is needed.
func applySignal(current *candorv1alpha1.Finding, id findings.Identity, signal receiver.Signal, p *candorv1alpha1.SignalPolicy, now time.Time) (*candorv1alpha1.Finding, receiver.Result) {
	lastSignal, signaledAt := signalTime(current, now), signal.Time
	if signaledAt.IsZero() { // signals without a timestamp are applied in the order they arrive
		signaledAt = now.Truncate(time.Second)
		if lastSignal.After(signaledAt) {
			signaledAt = lastSignal
		}
	}
	if signaledAt.Before(lastSignal) {
		return nil, receiver.Late
	}
	desired := copyOrNewFinding(current, id)
	metav1.SetMetaDataAnnotation(&desired.ObjectMeta, candorv1alpha1.AnnotationSignalTime, signaledAt.UTC().Format(time.RFC3339))

	rank := findings.RankOf(string(signal.Severity))
	isSelected := rank >= policy.MinRank(p)
	if current != nil && !verify.HasEnded(current.Spec.Observed) {
		hasImproved := !isSelected && rank < findings.RankOf(string(current.Spec.Severity))
		if signal.Resolved || hasImproved {
			setObserved(desired, candorv1alpha1.OutcomeResolved)
			return desired, receiver.Resolved
		}
	}
	if signal.Resolved {
		return nil, receiver.Unchanged
	}
	if !isSelected {
		return nil, receiver.Filtered
	}
	spec := findings.WebhookSpec(id, rank, signal.Summary)
	if current != nil && current.Spec.Observed == candorv1alpha1.OutcomeStillPresent && current.Spec.Severity == spec.Severity && current.Spec.Summary == spec.Summary {
		if signaledAt.Sub(lastSignal) > policy.StaleAfter(p)/signalTimeUpdates {
			return desired, receiver.Unchanged
		}
		return nil, receiver.Unchanged
	}
	desired.Spec = spec
	setObserved(desired, candorv1alpha1.OutcomeStillPresent)
	if current == nil {
		return desired, receiver.Created
	}
	return desired, receiver.Updated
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
