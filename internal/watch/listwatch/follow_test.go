// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package listwatch

import (
	"context"
	"fmt"
	"net/http"
	"sync/atomic"
	"testing"
	"time"

	. "github.com/onsi/gomega"
	"k8s.io/utils/clock"
	clocktesting "k8s.io/utils/clock/testing"
	"sigs.k8s.io/controller-runtime/pkg/client"
)

func TestFollowReportsChangesAndGapsWithoutListingAllObjects(t *testing.T) {
	g, calls := NewWithT(t), make(chan string, 10)
	event := func(kind, object string) string { return fmt.Sprintf(`{"type":%q,"object":%s}`, kind, object) }
	watches := make(chan string, 2)
	watches <- event("MODIFIED", thingJSON("a")) + event("DELETED", thingJSON("b")) + event("ERROR", expiredStatus)
	watches <- event("ADDED", thingJSON("c"))
	s := newSource(t, func(w http.ResponseWriter, r *http.Request) {
		w.Header().Set("Content-Type", "application/json")
		query := r.URL.Query()
		g.Expect(query).NotTo(Or(HaveKey("continue"), HaveKey("sendInitialEvents")))
		if !query.Has("watch") {
			g.Expect(query.Get("limit")).To(Equal("1"))
			_, _ = fmt.Fprintf(w, listTemplate, "more", thingJSON("listed"))
			return
		}
		g.Expect(query.Get("resourceVersion")).To(Equal("7"))
		_, _ = w.Write([]byte(<-watches))
		w.(http.Flusher).Flush()
		<-r.Context().Done()
	}, nil)
	ctx, cancel := context.WithCancel(t.Context())
	defer cancel()
	go s.Follow(ctx, clock.RealClock{}, func(o client.Object) { calls <- o.GetName() }, func() { calls <- "missed" })
	for _, want := range []string{"missed", "a", "b", "missed", "c"} {
		g.Expect(<-calls).To(Equal(want))
	}
}

func TestFollowReportsAGapPeriodicallyWhileTheWatchIsForbidden(t *testing.T) {
	var watches, missed atomic.Int32
	clk := clocktesting.NewFakeClock(time.Date(2026, time.March, 1, 12, 0, 0, 0, time.UTC))
	ctx, cancel := context.WithCancel(t.Context())
	defer cancel()
	s := newSource(t, func(w http.ResponseWriter, r *http.Request) {
		if !r.URL.Query().Has("watch") {
			_, _ = fmt.Fprintf(w, listTemplate, "", "")
			return
		}
		if watches.Add(1) == 3 {
			clk.Step(missedInterval)
			cancel()
		}
		w.WriteHeader(http.StatusForbidden)
	}, nil)
	s.Follow(ctx, clk, func(client.Object) {}, func() { missed.Add(1) })
	NewWithT(t).Expect(missed.Load()).To(BeEquivalentTo(2), "after the first and the third attempt")
}
