// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package imageupdate

import (
	"context"
	"io/fs"
	"net/http"
	"testing"
	"testing/synctest"
	"time"

	. "github.com/onsi/gomega"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/utils/clock"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/findings"
	"github.com/candor-dev/candor/internal/fixes/scan"
	"github.com/candor-dev/candor/internal/fixes/scan/apiscan"
)

// slowScanner takes nine minutes for each scan.
type slowScanner struct{}

func (slowScanner) Identify(fs.FS) (string, error) { return "token", nil }

func (slowScanner) Scan(context.Context, findings.Connection, findings.ScanRequest) (*findings.Report, error) {
	time.Sleep(9 * time.Minute)
	return &findings.Report{}, nil
}

func TestARequestThatWaitsForASlotDoesNotTimeOut(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		g := NewWithT(t)
		connect := func() (findings.Connection, error) { return findings.Connection{Client: &http.Client{}}, nil }
		s := apiScanner{Sources: &Sources{Clock: clock.RealClock{}}, runner: apiscan.NewRunner(slowScanner{}, nil, connect, clock.RealClock{})}
		u := &candorv1alpha1.ImageUpdate{}
		u.Status.Scan = &candorv1alpha1.CandidateScan{StartTime: metav1.Now(), Requests: []string{"a", "b", "c", "d", "e", "f", "g"}}
		for _, container := range u.Status.Scan.Requests {
			s.runner.Start(t.Context(), requestKey(u, container), apiscan.Task{Authorize: func(context.Context) error { return nil }, OnDone: func() {}})
		}
		for {
			synctest.Wait()
			state, err := s.read(t.Context(), u)
			g.Expect(err).NotTo(HaveOccurred())
			if len(state.Running) == 0 {
				g.Expect(state.Finished).To(HaveLen(len(u.Status.Scan.Requests)))
				break
			}
			g.Expect(state.Deadline(u.Status.Scan)).To(BeTemporally(">", time.Now()))
			time.Sleep(time.Minute)
		}
		g.Expect(time.Since(u.Status.Scan.StartTime.Time)).To(BeNumerically(">", 2*scan.Timeout))
	})
}
