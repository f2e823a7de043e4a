// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package apiscan

import (
	"context"
	"io/fs"
	"net/http"
	"strconv"
	"sync/atomic"
	"testing"
	"testing/synctest"
	"time"

	"github.com/go-logr/logr/funcr"
	. "github.com/onsi/gomega"
	"k8s.io/utils/clock"

	"github.com/candor-dev/candor/internal/findings"
)

// slowAPI takes a minute for each scan.
type slowAPI struct {
	token    string
	err      error
	requests atomic.Int32
}

func (a *slowAPI) Identify(fs.FS) (string, error) { return "hash of " + a.token, nil }

func (a *slowAPI) Scan(ctx context.Context, _ findings.Connection, _ findings.ScanRequest) (*findings.Report, error) {
	a.requests.Add(1)
	select {
	case <-ctx.Done():
		return nil, ctx.Err()
	case <-time.After(time.Minute):
		return &findings.Report{}, a.err
	}
}

func newRunner(api *slowAPI) *Runner {
	return NewRunner(api, nil, func() (findings.Connection, error) { return findings.Connection{Client: &http.Client{}}, nil }, clock.RealClock{})
}

func start(t *testing.T, r *Runner, key string, refusal error) {
	r.Start(t.Context(), key, Task{Authorize: func(context.Context) error { return refusal }, OnDone: func() {}})
	synctest.Wait()
}

func wait(d time.Duration) {
	time.Sleep(d)
	synctest.Wait()
}

func TestScansAreAuthorizedLimitedAndForgotten(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		g, api := NewWithT(t), &slowAPI{}
		r := newRunner(api)
		start(t, r, "private", fs.ErrPermission)
		progress, _ := r.Get("private")
		g.Expect(progress.Result.Err).To(MatchError(fs.ErrPermission))
		g.Expect(api.requests.Load()).To(BeZero())

		for i := range 10 {
			start(t, r, strconv.Itoa(i), nil)
		}
		g.Expect(api.requests.Load()).To(BeEquivalentTo(maxRequests))
		r.Release("0")
		synctest.Wait()
		g.Expect(api.requests.Load()).To(BeEquivalentTo(maxRequests + 1))
		wait(5 * time.Minute)
		progress, _ = r.Get("9")
		g.Expect(progress.Result.Report).NotTo(BeNil())
		wait(retention)
		g.Expect(r.scans).To(BeEmpty())
	})
}

func TestAScanThatWaitsForASlotIsNotLogged(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		var lines atomic.Int32
		log := funcr.New(func(_, _ string) { lines.Add(1) }, funcr.Options{})
		r := newRunner(&slowAPI{})
		for i := range maxRequests + 1 {
			r.Start(t.Context(), strconv.Itoa(i), Task{Log: log, Authorize: func(context.Context) error { return nil }, OnDone: func() {}})
		}

		synctest.Wait()
		NewWithT(t).Expect(lines.Load()).To(BeEquivalentTo(maxRequests))
		wait(time.Minute)
		NewWithT(t).Expect(lines.Load()).To(BeEquivalentTo(maxRequests + 1))
	})
}

func TestABacklogLeavesMostSlotsFreeAndLosesNoScan(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		const slotsOfACluster, backlog = 5, 200
		g, api := NewWithT(t), &slowAPI{}
		r := newRunner(api)
		for i := range backlog {
			start(t, r, strconv.Itoa(i), nil)
		}
		g.Expect(2 * api.requests.Load()).To(BeNumerically("<", slotsOfACluster))
		last, _ := r.Get(strconv.Itoa(backlog - 1))
		g.Expect(last).To(BeZero(), "the request has not been sent")

		for range 8 { // longer than the retention
			wait(15 * time.Minute)
			for i := range backlog {
				_, isStarted := r.Get(strconv.Itoa(i))
				g.Expect(isStarted).To(BeTrue())
			}
		}
		g.Expect(r.scans).To(HaveEach(HaveField("Progress.Result.Report", Not(BeNil()))))
		g.Expect(api.requests.Load()).To(BeEquivalentTo(backlog))
	})
}

func TestRejectedCredentialsPauseScansAndAreReportedUntilOneSucceeds(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		g, api := NewWithT(t), &slowAPI{token: "old", err: findings.ScanDeniedError("rejected")}
		r := newRunner(api)
		start(t, r, "web", nil)
		wait(time.Minute)
		g.Expect(r.scans).To(BeEmpty())
		g.Expect(r.Check()).Error().To(MatchError("rejected"))
		api.token = "new"
		g.Expect(r.Check()).To(BeTrue())

		api.token, api.err = "old", nil
		wait(denialPause)
		canTry, err := r.Check()
		g.Expect(canTry).To(BeTrue())
		g.Expect(err).To(MatchError("rejected"))
		start(t, r, "web", nil)
		wait(time.Minute)
		g.Expect(r.Check()).To(BeTrue())
	})
}
