// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package app

import (
	"context"
	"errors"
	"testing"

	. "github.com/onsi/gomega"
	authenticationv1 "k8s.io/api/authentication/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/client/fake"
	"sigs.k8s.io/controller-runtime/pkg/client/interceptor"

	"github.com/candor-dev/candor/test/support/golden"
)

func TestManagerUsername(t *testing.T) {
	for name, test := range map[string]struct {
		username string
		err      error
		valid    bool
	}{
		"a valid response":              {username: "system:serviceaccount:candor-system:candor-controller-manager", valid: true},
		"a response without a username": {},
		"an error":                      {err: errors.New("no such resource")},
		"an error with a username":      {username: "x", err: errors.New("late")},
	} {
		t.Run(name, func(t *testing.T) {
			g := NewWithT(t)
			c := interceptor.NewClient(fake.NewClientBuilder().WithScheme(NewScheme()).Build(), interceptor.Funcs{
				Create: func(_ context.Context, _ client.WithWatch, o client.Object, _ ...client.CreateOption) error {
					o.(*authenticationv1.SelfSubjectReview).Status.UserInfo.Username = test.username
					return test.err
				},
			})
			username, err := getManagerUsername(t.Context(), c)
			if !test.valid {
				g.Expect(err).To(MatchError(golden.Message(t)))
				g.Expect(username).To(BeEmpty())
				return
			}
			g.Expect(err).NotTo(HaveOccurred())
			g.Expect(username).To(Equal(test.username))
		})
	}
}

func TestDisablingAControllerDisablesItsDependents(t *testing.T) {
	g := NewWithT(t)
	b := &builder{options: DefaultOptions()}
	g.Expect(b.disablingFlagFor("collector-discovery")).To(BeEmpty())
	b.options.Controllers["collector"].Enabled = false
	for _, controller := range []string{"collector", "collector-discovery", "external-sync"} {
		g.Expect(b.disablingFlagFor(controller)).To(Equal("--enable-collector-controller=false"), controller)
	}
	g.Expect(b.disablingFlagFor("pipeline-discovery")).To(BeEmpty())
	g.Expect(b.disablingFlagFor("tenant-policy")).To(BeEmpty())
}

func TestEveryFleetManagementKindHasAWebhook(t *testing.T) {
	g := NewWithT(t)
	for _, s := range setups() {
		switch s.name {
		case "pipeline", "collector", "policy", "pipeline-discovery", "collector-discovery", "external-sync", "tenant-policy":
			g.Expect(s.webhook).NotTo(BeNil(), s.name)
		}
	}
}
