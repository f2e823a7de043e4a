// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package rhacs

import (
	"testing"

	. "github.com/onsi/gomega"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"

	"github.com/candor-dev/candor/test/fakes/rhacsserver"
)

func TestTheExportIsOutdatedWhileSensorIsDisconnected(t *testing.T) {
	for name, test := range map[string]struct {
		state rhacsserver.State
		want  OmegaMatcher
	}{
		"disconnected":    {rhacsserver.State{Sensors: map[string]string{"prod": "UNHEALTHY"}}, MatchError(errSensorDisconnected)},
		"restarting":      {rhacsserver.State{Sensors: map[string]string{"prod": "DEGRADED"}}, Succeed()},
		"another cluster": {rhacsserver.State{Sensors: map[string]string{"prod": "HEALTHY", "prod-2": "UNHEALTHY"}}, Succeed()},
		"no permission":   {rhacsserver.State{IsForbidden: true}, Succeed()},
	} {
		g, reports := NewWithT(t), 0
		server, connection := central(t, rhacsserver.RecordPerName, "example.com/web:1.0", false)
		server.SetState(test.state)

		g.Expect(fetch(t.Context(), connection, func(*unstructured.Unstructured) { reports++ })).To(test.want, name)
		g.Expect(reports).To(Equal(1), name)
	}
}
