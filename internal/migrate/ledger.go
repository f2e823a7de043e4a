// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package migrate

import (
	"context"
	"fmt"
	"strings"
	"sync"
	"time"

	"k8s.io/apimachinery/pkg/api/meta"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime"
	"sigs.k8s.io/controller-runtime/pkg/client"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/findings/explanation"
)

// +kubebuilder:rbac:groups=candor.dev,resources=ledgers,resourceNames=default,verbs=get

// Ledger reads the resource in which commit fa67a2f recorded LLM usage, so that an upgrade does not reset the budgets. It is safe for
// concurrent use.
type Ledger struct {
	APIReader client.Reader

	mu     sync.Mutex
	isRead bool
	usage  []explanation.EarlierUsage
}

// Usage returns the recorded usage, which is empty if the cluster has no Ledger or l is nil. The Ledger is read only once, so call Usage
// only as the leader. Until then, the previous version can still write to the Ledger.
func (l *Ledger) Usage(ctx context.Context) ([]explanation.EarlierUsage, error) {
	if l == nil {
		return nil, nil
	}
	l.mu.Lock()
	defer l.mu.Unlock()
	if l.isRead {
		return l.usage, nil
	}
	object := &unstructured.Unstructured{}
	object.SetGroupVersionKind(candorv1alpha1.GroupVersion.WithKind("Ledger"))
	var ledger ledgerContent
	err := l.APIReader.Get(ctx, client.ObjectKey{Name: "default"}, object)
	if err == nil {
		err = runtime.DefaultUnstructuredConverter.FromUnstructured(object.Object, &ledger)
	}
	if client.IgnoreNotFound(err) != nil && !meta.IsNoMatchError(err) {
		return nil, fmt.Errorf("reading the LLM usage in Ledger default (to discard that usage, delete the CRD ledgers.candor.dev): %w", err)
	}
	for _, scope := range ledger.Status.Scopes {
		namespace, isNamespace := strings.CutPrefix(scope.Name, "ns/")
		if !isNamespace {
			namespace = ""
		}
		for _, b := range scope.Buckets {
			l.usage = append(l.usage, explanation.EarlierUsage{
				Namespace: namespace, Time: time.Unix(b.End, 0), Cost: explanation.Cost{Calls: b.Calls, Tokens: b.Tokens, Money: b.CostMicros},
			})
		}
	}
	l.isRead = true
	return l.usage, nil
}

type ledgerContent struct {
	Status struct {
		Scopes []struct {
			// Name is "cluster" or "ns/NAMESPACE".
			Name    string `json:"name"`
			Buckets []struct {
				End        int64 `json:"end"`
				Calls      int64 `json:"calls"`
				Tokens     int64 `json:"tokens"`
				CostMicros int64 `json:"costMicros"`
			} `json:"buckets"`
		} `json:"scopes"`
	} `json:"status"`
}
