// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package plugin

import (
	"testing"

	. "github.com/onsi/gomega"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/inspect/load"
	"github.com/candor-dev/candor/test/support/match"
)

func TestWhyAndThePageShowThePullRequestAndItsFailure(t *testing.T) {
	const url = "https://git.example.com/pulls/7"
	g, s, f := NewWithT(t), &storedResources{}, newRecordedFinding("app-0", "trivy")
	s.put(t, load.Findings, f)

	u := &candorv1alpha1.ImageUpdate{ObjectMeta: metav1.ObjectMeta{Namespace: f.Namespace, Name: "app"}}
	u.Status.PullRequestHistory = []candorv1alpha1.PullRequestEvent{
		{State: candorv1alpha1.PullRequestMerged, URL: url, Version: "1.0.1", Time: metav1.NewTime(noon)},
	}
	u.Status.Rollouts = []candorv1alpha1.Rollout{
		{Container: candorv1alpha1.AffectedContainer{Finding: f.Name}, Tag: "1.0.1", FailureTime: metav1.NewTime(noon)},
	}
	s.put(t, load.Updates, u)

	table, _ := s.run(t, "why", f.Name, "-n=team-a")
	g.Expect(table).To(match.Substrings("a user or another tool merged the pull request for 1.0.1. "+url, "The rollout of 1.0.1 failed"))

	data, _ := s.run(t, "why", f.Name, "-n=team-a", "-o=json")
	g.Expect(data).To(ContainSubstring(`"url": "` + url))
	g.Expect(listAnswers(t, s)["/finding?name=team-a/app-0"]).To(match.Substrings(`href="`+url, "The rollout of 1.0.1 failed"))
}

func TestWhyShowsTheWaitForStaging(t *testing.T) {
	s, _, _ := storeStatuses(t, []string{"web"}, []string{withUnstaged + withCondition("Ready", "True", "StagingFirst")}, "CVE-1")
	output, _ := s.run(t, "why", "deployment/web", "-n=team-a")
	NewWithT(t).Expect(output).To(MatchRegexp(`Waiting +yes .*v2.*staging`))
}
