// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package recipe

import (
	"maps"
	"strings"
	"testing"
	"time"

	. "github.com/onsi/gomega"

	"github.com/candor-dev/candor/test/fakes/gitserver"
)

func (r row) with(key string, value any) row {
	changed := maps.Clone(r)
	changed[key] = value
	return changed
}

func TestAnyRowCanExcludeItsPullRequest(t *testing.T) {
	for _, c := range []struct {
		key   string
		value any
		want  string
	}{
		{"state", "NeedsPerson", "it is not ready"},
		{"commit", nil, "it is not ready"},
		{"external", true, "Candor did not open it"},
		{"updateType", "Minor", "it is not a patch update"},
		{"verified", nil, "the edit is not verified"},
		{"otherEnvironments", true, "it can change other environments"},
		{"new", true, "below the minimum age"},
		{"base", nil, "upgrade the kubectl plugin"},
		{"title", nil, "upgrade the kubectl plugin"},
		{"readyUntil", nil, "upgrade the kubectl plugin"},
	} {
		t.Run(c.key, func(t *testing.T) {
			t.Parallel()
			f := newFake(t, "github")

			f.Expect(f.run(f.row(1), f.row(1).with(c.key, c.value))).To(skip(c.want))
			f.Expect(f.server.Requests()).To(BeZero())
		})
	}
}

func TestEachRowMustMatchThePullRequest(t *testing.T) {
	for _, c := range []struct{ key, value, want string }{
		{"commit", "other", "has not judged its latest commit"},
		{"base", "production", "base branch has changed"},
		{"title", "Other", "title was edited"},
		{"readyUntil", formatTimeIn(-time.Minute), "not confirmed it recently"},
		{"readyUntil", "tomorrow", "does not match format"},
	} {
		t.Run(c.key, func(t *testing.T) {
			t.Parallel()
			f := newFake(t, "gitlab")

			f.Expect(f.run(f.row(1), f.row(1).with(c.key, c.value))).To(refuse(c.want))
			f.Expect(f.server.Writes()).To(BeZero())
		})
	}
}

func TestTheTimeZoneDoesNotExtendAClaim(t *testing.T) {
	t.Parallel()
	f := newFake(t, "gitlab")
	expired := f.row(1).with("readyUntil", formatTimeIn(-time.Minute))

	// At any time, one of these has daylight saving time.
	for _, zone := range []string{"EST5EDT,M3.2.0,M11.1.0", "AEST-10AEDT,M10.1.0,M4.1.0"} {
		f.variables = []string{"TZ=" + zone}
		f.Expect(f.run(expired)).To(refuse("not confirmed it recently"), zone)
	}
}

func TestOtherRepositoriesAndRoutineUpdatesAreIgnored(t *testing.T) {
	t.Parallel()
	f := newFake(t, "github")
	routine := f.row(1).with("removed", map[string]int{"total": 3})
	elsewhere := f.row(1).with("pullRequest", f.url+"2/pull/1")

	f.Expect(f.run(routine, elsewhere, row{"state": "Waiting"})).To(haveResult(0, "No fix for an exploit", ""))
	f.Expect(f.server.Requests()).To(Equal(1))

	t.Log("but fails for a repository that it cannot read")
	f.Expect(newJob(t, "github", f.url+"x", gitserver.Token).run(routine)).To(haveResult(1, "", "404"))
}

func TestAllowNewIncludesANewImage(t *testing.T) {
	t.Parallel()
	f := newFake(t, "gitlab")
	f.variables = []string{"ALLOW_NEW=true"}

	f.Expect(f.run(f.row(1).with("new", true))).To(merge())
}

func TestWrongUsageIsExplained(t *testing.T) {
	g := NewWithT(t)
	const url = "http://git.invalid/shop/deploy"

	g.Expect(newJob(t, "bitbucket", url, gitserver.Token).run()).To(haveResult(2, "usage:", ""))
	g.Expect(newJob(t, "gitea", "shop/deploy", gitserver.Token).run()).To(haveResult(2, "usage:", ""))
	g.Expect(newJob(t, "gitea", "http://bot@git.invalid/shop/deploy", gitserver.Token).run()).To(haveResult(2, "usage:", ""))
	g.Expect(newJob(t, "gitea", url, "").run()).To(haveResult(1, "", "GIT_TOKEN"))
}

// curl only prints its arguments here, so the test contacts no server. The job also checks that the token is not among them.
func TestTheAPIFollowsFromTheRepositoryURL(t *testing.T) {
	for _, c := range []struct{ provider, url, want string }{
		{"github", "https://github.com/shop/deploy.git", "https://api.github.com/repos/shop/deploy/"},
		{"github", "https://shop.ghe.com/shop/deploy", "https://api.shop.ghe.com/repos/shop/deploy/"},
		{"github", "https://git.invalid/shop/deploy/", "https://git.invalid/api/v3/repos/shop/deploy/"},
		{"gitlab", "https://git.invalid/shop/team/deploy", "https://git.invalid/api/v4/projects/shop%2Fteam%2Fdeploy/"},
		{"gitea", "https://git.invalid/shop/deploy", "https://git.invalid/api/v1/repos/shop/deploy/"},
	} {
		j := newJob(t, c.provider, c.url, gitserver.Token)
		j.replaceProgram("curl", `echo "$@" >&2; return 1`)
		pull := strings.TrimSuffix(strings.TrimSuffix(c.url, "/"), ".git") + "/pull/1"

		NewWithT(t).Expect(j.run(newReadyRow(pull, "judged"))).To(refuse(" " + c.want))
	}
}
