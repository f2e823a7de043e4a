// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

// Package apiscan runs the scans of a scanner that takes requests. Such a request returns only when the scan has ended, so it runs in the
// background instead of blocking a controller's worker. The requests are kept in memory, and are repeated after a restart.
package apiscan

import (
	"context"
	"errors"
	"io/fs"
	"sync"
	"time"

	"github.com/go-logr/logr"
	"k8s.io/utils/clock"

	"github.com/candor-dev/candor/internal/findings"
)

const (
	// maxRequests limits concurrent requests. A cluster runs five scans at once for all of RHACS's API clients, and fails the others after
	// five seconds. Those clients include the image checks of CI pipelines.
	maxRequests = 2
	// denialPause is how long rejected credentials are not used.
	denialPause = 30 * time.Minute
	// retention is how long a scan is kept after the last Get. The scan of a deleted ImageUpdate is never released.
	retention = time.Hour
)

// Runner runs the scans of one scanner. It is safe for concurrent use.
type Runner struct {
	api     findings.ScanAPI
	secret  fs.FS
	connect func() (findings.Connection, error)
	clock   clock.PassiveClock
	slots   chan struct{}

	mu     sync.Mutex
	scans  map[string]*scan
	denial denial
}

// denial is the scanner's latest rejection. It is zero once a scan has succeeded.
type denial struct {
	credentials string
	time        time.Time
	err         error
}

type scan struct {
	cancel context.CancelFunc
	expiry *time.Timer
	Progress
}

// Progress is the state of a scan.
type Progress struct {
	// Sent is the time of the request. It is zero while the scan waits for a free slot.
	Sent time.Time
	// Result is nil until the scan has ended.
	Result *Result
}

// Result is the outcome of a scan. Exactly one of the fields is set.
type Result struct {
	Report *findings.Report
	Err    error
}

// Task describes a scan to start.
type Task struct {
	findings.ScanRequest
	// Log gets a line when the request is sent.
	Log logr.Logger
	// Authorize runs before the request, and prevents it by returning an error.
	Authorize func(context.Context) error
	// OnDone is called when the scan has a result, or was denied.
	OnDone func()
}

// NewRunner returns a Runner that reads the credentials from secret, and calls connect for each request.
func NewRunner(api findings.ScanAPI, secret fs.FS, connect func() (findings.Connection, error), c clock.PassiveClock) *Runner {
	return &Runner{api: api, secret: secret, connect: connect, clock: c, slots: make(chan struct{}, maxRequests), scans: map[string]*scan{}}
}

// Check returns an error if the credentials are missing or were rejected. canTry is true if a scan may start, as it may some time after a
// rejection. Check sends no request.
func (r *Runner) Check() (canTry bool, err error) {
	credentials, err := r.api.Identify(r.secret)
	if err != nil {
		return false, err
	}
	r.mu.Lock()
	defer r.mu.Unlock()
	if credentials != r.denial.credentials {
		return true, nil
	}
	return r.clock.Since(r.denial.time) >= denialPause, r.denial.err
}

// Start starts a scan under a key that Get does not know. The scan ends with ctx. A denied scan is forgotten, because it shows nothing
// about the image.
func (r *Runner) Start(ctx context.Context, key string, task Task) {
	ctx, cancel := context.WithCancel(ctx)
	s := &scan{cancel: cancel, expiry: time.AfterFunc(retention, cancel)}
	r.mu.Lock()
	defer r.mu.Unlock()
	r.scans[key] = s
	context.AfterFunc(ctx, func() {
		r.mu.Lock()
		defer r.mu.Unlock()
		r.forget(key, s)
	})
	go func() {
		credentials, _ := r.api.Identify(r.secret) // the scan reports the error
		report, err := r.run(ctx, s, task)
		if ctx.Err() == nil {
			r.finish(key, s, credentials, Result{report, err})
			task.OnDone()
		}
	}()
}

func (r *Runner) run(ctx context.Context, s *scan, task Task) (*findings.Report, error) {
	if err := task.Authorize(ctx); err != nil {
		return nil, err
	}
	select {
	case r.slots <- struct{}{}:
		defer func() { <-r.slots }()
	case <-ctx.Done():
		return nil, ctx.Err()
	}
	r.mu.Lock()
	s.Sent = r.clock.Now()
	r.mu.Unlock()
	connection, err := r.connect()
	if err != nil {
		return nil, err
	}
	defer connection.Client.CloseIdleConnections()

	task.Log.Info("Requested a scan")
	return r.api.Scan(ctx, connection, task.ScanRequest)
}

func (r *Runner) finish(key string, s *scan, credentials string, result Result) {
	r.mu.Lock()
	defer r.mu.Unlock()
	s.Result = &result
	if _, isDenied := errors.AsType[findings.ScanDeniedError](result.Err); isDenied {
		r.denial = denial{credentials, r.clock.Now(), result.Err}
		r.forget(key, s)
	} else if result.Err == nil {
		r.denial = denial{}
	}
}

// Get returns the state of a scan, and keeps the scan for another hour.
func (r *Runner) Get(key string) (progress Progress, isStarted bool) {
	r.mu.Lock()
	defer r.mu.Unlock()
	if s := r.scans[key]; s != nil {
		s.expiry.Reset(retention)
		return s.Progress, true
	}
	return Progress{}, false
}

// Release cancels a scan, or discards its result.
func (r *Runner) Release(key string) {
	r.mu.Lock()
	defer r.mu.Unlock()
	if s := r.scans[key]; s != nil {
		r.forget(key, s)
	}
}

// forget requires the lock.
func (r *Runner) forget(key string, s *scan) {
	s.cancel()
	s.expiry.Stop()
	if r.scans[key] == s {
		delete(r.scans, key)
	}
}
