// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package plugin

import (
	"fmt"
	"strings"
	"testing"
	"time"

	. "github.com/onsi/gomega"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/candor-dev/candor/internal/inspect/triage"
)

func TestSinceIsADurationOrADate(t *testing.T) {
	g, now := NewWithT(t), time.Date(2026, 12, 15, 12, 0, 0, 0, time.UTC)
	for text, hours := range map[string]time.Duration{"36h": 36, "7d": 7 * 24, "2w": 14 * 24, "1d12h": 36, "2026-12-14": 36} {
		g.Expect(triage.ParseSince("--since", text, now)).To(Equal(now.Add(-hours*time.Hour)), text)
	}
	for _, text := range []string{"", "7", "-7d", "1.5d", "7 days", "yesterday", "2026-13-01", "12/01/2026", "99999999999w"} {
		g.Expect(triage.ParseSince("--since", text, now)).Error().To(MatchError(HavePrefix("--since=" + text + ": must be a duration such as")))
	}
	for _, text := range []string{"0", "0d", "2026-12-16"} {
		g.Expect(triage.ParseSince("--since", text, now)).Error().To(MatchError("--since=" + text + ": must be in the past"))
	}
}

func TestALongTimelineShowsTheLatestChanges(t *testing.T) {
	g, timeline := NewWithT(t), make([]triage.TimelineEntry, 30)
	for i := range 3000 {
		e := &timeline[i/100]
		e.Time, e.Change, e.IDs = metav1.NewTime(noon.AddDate(0, 0, i/100-32)), "Detected", append(e.IDs, fmt.Sprint("CVE-", i))
	}
	var out strings.Builder
	g.Expect(printTimeline(&out, timeline, noon)).To(Succeed())
	g.Expect(strings.Count(out.String(), "Detected")).To(Equal(maxTimelineRows))
	g.Expect(findLine(out.String(), "CVE-2900")).To(Equal("3d ago Detected 100 CVE-2900, CVE-2901, CVE-2902 and 97 more"))
	g.Expect(out.String()).To(ContainSubstring("omits 10 earlier changes"))
}
