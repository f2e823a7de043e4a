// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package client_test

import (
	"testing"

	"connectrpc.com/connect"
	. "github.com/onsi/gomega"

	"github.com/candor-dev/candor/internal/fleet/client"
	"github.com/candor-dev/candor/test/fakes/fleetserver"
)

func TestTheErrorForARefusedNameHasARemedy(t *testing.T) {
	for _, c := range []struct{ name, message, want string }{
		{"edge-logs", "name must be a valid identifier", `set spec.name to "edge_logs"`},
		{"shop.9logs", "invalid pipeline name", `set spec.name to "shop_9logs"`},
		{"9logs", "invalid pipeline name", `set spec.name to "_9logs"`},
		{"edge_logs", "name is too long", ""},
		{"edge-logs", "1:1: expected block label", ""},
	} {
		g, f := NewWithT(t), newFixture(t, fleetserver.Options{})
		f.server.Fail(fleetserver.Rule{Respond: fleetserver.ConnectError(connect.CodeInvalidArgument, c.message)})
		p := client.Pipeline{ID: "1", Name: c.name, Contents: "logging {}"}
		_, createErr := f.CreatePipeline(t.Context(), p)
		_, updateErr := f.UpdatePipeline(t.Context(), p)
		for _, err := range []error{createErr, updateErr, f.ValidatePipeline(t.Context(), p)} {
			if c.want == "" {
				g.Expect(err).To(MatchError(HaveSuffix(c.message)))
			} else {
				g.Expect(err).To(MatchError(ContainSubstring(c.want)))
			}
		}
	}
}
