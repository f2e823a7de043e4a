// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package report

import (
	"context"
	"fmt"
	"strconv"
	"sync"
	"time"

	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/fields"
	lru "k8s.io/apimachinery/pkg/util/cache"
	"sigs.k8s.io/controller-runtime/pkg/client"
	logf "sigs.k8s.io/controller-runtime/pkg/log"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/findings"
)

const (
	// maxUnread and maxRead limit the Findings that wait for their reconciliation, and for a report.
	maxUnread, maxRead = 16384, 256
	lostTTL            = 24 * time.Hour
)

// lostHistories remembers the Findings with open IDs that another client has deleted, or has updated without their history, so that their
// deadlines continue. The cache has no IDs, so they are read from the API server's state before the change.
// The zero value is ready for concurrent use.
type lostHistories struct {
	once sync.Once
	// unread maps identities to the *client.ListOptions that select the earlier Finding, and whole maps them to the result.
	unread, whole *lru.LRUExpireCache
}

func (d *lostHistories) init() {
	d.once.Do(func() { d.unread, d.whole = lru.NewLRUExpireCache(maxUnread), lru.NewLRUExpireCache(maxRead) })
}

// add records that the cached Finding f was lost. It still existed at the given resourceVersion, or just before it.
func (d *lostHistories) add(f *candorv1alpha1.Finding, resourceVersion string, isBefore bool) {
	hasOpenIDs := f.Spec.History != nil && f.Spec.History.Digest != "" && f.Spec.Observed != candorv1alpha1.OutcomeReplaced
	version, err := strconv.ParseUint(resourceVersion, 10, 64)
	if !hasOpenIDs || !findings.IsManaged(f) || err != nil {
		return
	}
	if isBefore {
		version--
	}
	d.init()
	d.unread.Add(findings.IdentityOf(f), &client.ListOptions{
		Namespace: f.Namespace, FieldSelector: fields.OneTermEqualSelector("metadata.name", f.Name),
		Raw: &metav1.ListOptions{ResourceVersion: strconv.FormatUint(version, 10), ResourceVersionMatch: metav1.ResourceVersionMatchExact},
	}, lostTTL)
}

// read returns the earlier Finding for id, or nil.
func (d *lostHistories) read(ctx context.Context, apiReader client.Reader, id findings.Identity) (*candorv1alpha1.Finding, error) {
	d.init()
	if options, isUnread := d.unread.Get(id); isUnread {
		var list candorv1alpha1.FindingList
		err := apiReader.List(ctx, &list, options.(*client.ListOptions))
		switch {
		case apierrors.IsResourceExpired(err):
			logf.FromContext(ctx).Error(err, "Failed to recover the history of a Finding")
		case err != nil:
			return nil, fmt.Errorf("reading the earlier Finding for %s: %w", id, err)
		case len(list.Items) > 0:
			d.whole.Add(id, &list.Items[0], lostTTL)
		}
		d.unread.Remove(id)
	}
	if f, isKnown := d.whole.Get(id); isKnown {
		return f.(*candorv1alpha1.Finding).DeepCopy(), nil
	}
	return nil, nil
}

// forget discards the Finding that was read for id, once its history is stored again.
func (d *lostHistories) forget(id findings.Identity) {
	d.init()
	d.whole.Remove(id)
}
