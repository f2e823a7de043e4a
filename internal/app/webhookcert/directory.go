// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package webhookcert

import (
	"cmp"
	"context"
	"crypto/tls"
	"fmt"
	"path/filepath"
	"time"

	"k8s.io/apimachinery/pkg/util/wait"
	"sigs.k8s.io/controller-runtime/pkg/certwatcher"
)

// loadRetryDelay is the delay before Directory retries a failed certificate load.
const loadRetryDelay = 2 * time.Second

// Directory reads the certificate from a directory and reloads it when the files change.
type Directory struct {
	Path string
	// CertFile and KeyFile are the names of the certificate and key files. They default to "tls.crt" and "tls.key".
	CertFile, KeyFile string
	Certificate       *Certificate
}

// NeedLeaderElection implements manager.LeaderElectionRunnable. It returns false because every replica serves the webhooks.
func (*Directory) NeedLeaderElection() bool { return false }

// Start implements manager.Runnable.
func (d *Directory) Start(ctx context.Context) error {
	wait.UntilWithContext(ctx, d.watch, loadRetryDelay)
	return nil
}

// watch loads the certificate and reloads it whenever the files change. It blocks until ctx is canceled, but returns early if the initial
// load fails or the files cannot be watched.
func (d *Directory) watch(ctx context.Context) {
	cert, key := cmp.Or(d.CertFile, certFile), cmp.Or(d.KeyFile, keyFile)
	watcher, err := certwatcher.New(filepath.Join(d.Path, cert), filepath.Join(d.Path, key))
	if err == nil {
		watcher.RegisterCallback(func(c tls.Certificate) { d.Certificate.set(&c) })
		err = watcher.Start(ctx)
	}
	if err != nil {
		d.Certificate.setError(fmt.Errorf("the directory %s must contain the PEM files %s and %s from the same key pair: %w", d.Path, cert, key, err))
	}
}
