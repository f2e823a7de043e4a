// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package pullrequest

import (
	"encoding/json"
	"net/http"
	"os"
	"strings"
	"testing"

	. "github.com/onsi/gomega"
	"k8s.io/client-go/tools/events"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/fixes/nextstep"
	"github.com/candor-dev/candor/test/fakes/gitserver"
)

// restoreRelease repeats the requests with which a release opened a pull request, and returns the ImageUpdate that it stored last.
func restoreRelease(t *testing.T, name string) (*fixture, *candorv1alpha1.ImageUpdate) {
	f := newCrashFixture(t, newEdits())
	var stored struct {
		Image string
		Posts []struct {
			Path string
			Body json.RawMessage
		}
		Update candorv1alpha1.ImageUpdate
	}
	content, err := os.ReadFile("testdata/" + name + ".json")
	f.Expect(err).NotTo(HaveOccurred())
	f.Expect(json.Unmarshal(content, &stored)).To(Succeed())
	f.git.Commit("main", map[string]string{"web.yaml": deployment("web", stored.Image)})
	for _, post := range stored.Posts {
		request, err := http.NewRequestWithContext(f.ctx, http.MethodPost, f.git.URL+post.Path, strings.NewReader(string(post.Body)))
		f.Expect(err).NotTo(HaveOccurred())
		request.Header.Set("Authorization", "Bearer "+gitserver.Token)
		response, err := f.transport.RoundTrip(request)
		f.Expect(err).NotTo(HaveOccurred())
		f.Expect(response).To(HaveHTTPStatus(http.StatusCreated))
		f.Expect(response.Body.Close()).To(Succeed())
	}
	u := f.addUpdate("shop", "web")
	f.edit(u, func() { u.Spec = stored.Update.Spec })
	f.editStatus(u, func() { u.Status = stored.Update.Status })
	return f, u
}

func TestAnUpgradeNeitherRepeatsNorEditsAPullRequest(t *testing.T) {
	for _, version := range []string{"0.6.0", "0.7.0", "0.8.0", "0.9.0", "0.11.0", "0.12.0", "0.13.0", "0.14.0", "0.15.0"} {
		t.Run(version, func(t *testing.T) {
			f, u := restoreRelease(t, version+"/open")
			writes := f.git.Writes()
			f.expect(u, 0, "PullRequestOpen")
			f.git.Edit(1, func(p *gitserver.PullRequest) { p.Body += "\n\nSummary by a bot" })
			f.expect(u, day, "PullRequestOpen")
			f.editStatus(u, func() { u.Status.PullRequest = nil })
			f.expect(u, day, "PullRequestOpen")
			f.Expect(f.git.Writes()).To(Equal(writes))
		})
	}
}

func TestAnUpgradeAdvisesAMergeOnlyAfterItHasStoredAJudgment(t *testing.T) {
	f, u := restoreRelease(t, "0.9.0/open")
	f.Expect(nextstep.Of(u)).To(And(HaveField("State", nextstep.Waiting), HaveField("Message", HavePrefix("Do not merge"))))
	f.Expect(nextstep.SummarizeState(u, "")).To(Equal(candorv1alpha1.UpdateProposed))

	recorder := events.NewFakeRecorder(1)
	f.running = f.newReconciler()
	f.running.Recorder = recorder
	f.reconcile(u, poll)
	f.Expect(recorder.Events).To(BeEmpty())
	f.Expect(nextstep.Of(u).State).To(Equal(nextstep.Ready))
}

func TestAnUpgradeKeepsADeclinedTagBeyondTheRunningImage(t *testing.T) {
	f, u := restoreRelease(t, "0.6.0/declined-tag")
	f.git.Close(1)
	f.expect(u, day, "PullRequestDeclined")
	f.git.Commit("main", map[string]string{"web.yaml": deployment("web", "web:1.0.1")})
	f.expect(f.rollOut(u, better("1.0.1", 0)), day, "PullRequestDeclined")
	f.expectStates("closed")
}

func TestAnUpgradeNarrowsTheDeclineOfABuildToItsDigest(t *testing.T) {
	f, u := restoreRelease(t, "0.6.0/declined-digest")
	f.git.Close(1)
	f.expect(u, day, "PullRequestDeclined")
	f.editStatus(u, func() { u.Status.Proposal.Digest = otherDigest })
	f.expect(u, 0, "PullRequestOpen")
	f.expectStates("closed", "open")
}
