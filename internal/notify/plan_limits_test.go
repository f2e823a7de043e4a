// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package notify

import (
	"testing"
	"time"

	. "github.com/onsi/gomega"

	"github.com/candor-dev/candor/internal/findings/coverage"
	"github.com/candor-dev/candor/test/fakes/sinkserver"
)

func TestAPlanNamesTheIDsThatNoCatalogCanList(t *testing.T) {
	for want, entries := range map[string][]string{
		"Exploited: unknown for 1 of 1 vulnerability, such as RHSA-2030:1, because": {"RHSA-2030:1 HIGH"},
		"only CVE IDs. The others have no known exploits. Vulnerabilities below":    {"RHSA-2030:1 HIGH", "CVE-2030-1 HIGH"},
		"Exploited: none of these.": {"CVE-2030-1 HIGH"},
	} {
		s := newScanner(t, sinkserver.Slack, waitingFor(0))
		s.target.HasExploitData = true
		s.summarize("web", entries...)
		s.deliver()
		s.Expect(s.lastText()).To(ContainSubstring(want))
	}
}

// podScanner lists one running container.
type podScanner struct {
	*fakeScanner
	running coverage.Container
}

func (s podScanner) Containers() ([]coverage.Container, bool) {
	return []coverage.Container{s.running}, true
}

func TestAWorkloadWithoutPodsDoesNotLeadThePlan(t *testing.T) {
	s := newScanner(t, sinkserver.Slack, waitingFor(0))
	legacy, web := s.summarize("legacy", "CVE-1 CRITICAL"), s.summarize("web", "CVE-2 HIGH")
	legacy.Spec.Source.Container, web.Spec.Source.Container = "app", "app"
	running := coverage.Container{Namespace: web.Namespace, Kind: web.Spec.Source.Kind, Name: web.Spec.Source.Name}
	s.target.Scanner = podScanner{&fakeScanner{own: reportsBetween(day, time.Hour)}, running}
	s.deliver()
	s.Expect(s.lastText()).To(And(ContainSubstring("1. shop/web"), MatchRegexp(`2\. shop/legacy.*No Pod runs it`)))
}
