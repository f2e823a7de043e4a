// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package gitaccess

import (
	"testing"

	. "github.com/onsi/gomega"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/fixes/forge"
	"github.com/candor-dev/candor/internal/fixes/imageupdate"
)

func TestAFailureGetsOnlyARemedyThatFollowsFromIt(t *testing.T) {
	s := &Session{
		Request: Request{Settings: &imageupdate.Settings{Namespace: "shop"}},
		Target:  Target{Repo: &candorv1alpha1.GitOpsRepo{Host: "http://git.example.com", SecretRef: candorv1alpha1.SecretReference{Name: "git"}}},
	}
	for _, c := range []struct {
		response        forge.Error
		reason, message string
	}{
		{forge.Error{Status: 403, Message: "No."}, "GitRefused", `Forbidden \("No\."\)\.$`},
		{forge.Error{Status: 403, Remedy: "Ask."}, "GitRefused", `Forbidden\. Ask\.$`},
		{forge.Error{Status: 400, Message: "A rule."}, "GitRefused", `\("A rule\."\)\.$`},
		{forge.Error{Status: 400}, "GitRefused", "requires HTTPS"},
		{forge.Error{Status: 404}, "GitNotFound", "Secret shop/git can read it"},
		{forge.Error{Status: 404, IsWrite: true}, "GitRefused", `Not Found\.$`},
	} {
		NewWithT(t).Expect(s.diagnose("act", &c.response, 0)).To(And(HaveField("Reason", c.reason), MatchError(MatchRegexp(c.message))))
	}
}
