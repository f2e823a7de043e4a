// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package forge_test

import (
	"net/http"
	"testing"

	. "github.com/onsi/gomega"
	"k8s.io/utils/clock"

	"github.com/candor-dev/candor/internal/fixes/forge"
	"github.com/candor-dev/candor/test/fakes/gitserver"
)

func TestLabelsAreAddedOnGitHub(t *testing.T) {
	g := NewWithT(t)
	s := gitserver.StartGitHub(t, map[string]string{valuesPath: oldValues})
	s.Open("update", "Title", map[string]string{valuesPath: newValues})
	r := connect(t, forge.Options{Provider: forge.GitHub, Host: s.URL, Token: gitserver.Token})

	g.Expect(r.AddLabels(t.Context(), 1, []string{"security", "keep open"})).To(Succeed())
	g.Expect(s.PullRequests()[0].Labels).To(HaveExactElements("security", "keep open"))
	g.Expect(forge.IsNotFound(r.AddLabels(t.Context(), 2, []string{"security"}))).To(BeTrue())
}

func TestEachKindOfCredentialsIsCheckedOnGitHub(t *testing.T) {
	g := NewWithT(t)
	app, key := newApp(t)
	s := gitserver.StartGitHub(t, nil)
	s.AppKey = key
	check := func(o forge.Options) error {
		o.Provider, o.Host = forge.GitHub, s.URL
		o.HTTP, o.Clock, o.Pauses = &http.Client{Transport: http.DefaultTransport}, clock.RealClock{}, &forge.Pauses{}
		return forge.CheckCredentials(t.Context(), o)
	}

	g.Expect(check(forge.Options{App: app})).To(Succeed())
	g.Expect(check(forge.Options{Token: gitserver.ClassicToken})).To(Succeed())
	g.Expect(check(forge.Options{Token: gitserver.InstallationToken})).To(Succeed())
	g.Expect(statusOf(check(forge.Options{Token: "wrong"}))).To(Equal(http.StatusUnauthorized))
}
