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

// folderRetry is how long Folder waits before retrying after failing to load a certificate.
const folderRetry = 2 * time.Second

// Folder reads the certificate from a directory and reloads it when the files change.
type Folder struct {
	Path string
	// CertFile and KeyFile are the file names. They default to tls.crt and tls.key.
	CertFile, KeyFile string
	Certificate       *Certificate
}

// NeedLeaderElection implements manager.LeaderElectionRunnable. It returns false because every replica serves the webhooks.
func (*Folder) NeedLeaderElection() bool { return false }

// Start implements manager.Runnable.
func (f *Folder) Start(ctx context.Context) error {
	wait.UntilWithContext(ctx, f.watch, folderRetry)
	return nil
}

// watch loads the certificate and reloads it whenever the files change. It blocks until ctx is canceled, but returns early if the initial
// load fails or the files cannot be watched.
func (f *Folder) watch(ctx context.Context) {
	cert, key := cmp.Or(f.CertFile, certFile), cmp.Or(f.KeyFile, keyFile)
	watcher, err := certwatcher.New(filepath.Join(f.Path, cert), filepath.Join(f.Path, key))
	if err == nil {
		watcher.RegisterCallback(func(c tls.Certificate) { f.Certificate.set(&c) })
		err = watcher.Start(ctx)
	}
	if err != nil {
		f.Certificate.setError(fmt.Errorf("the directory %s must contain the PEM files %s and %s from the same key pair: %w", f.Path, cert, key, err))
	}
}
