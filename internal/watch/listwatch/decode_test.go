// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package listwatch

import (
	"encoding/json/jsontext"
	"strings"
	"testing"

	. "github.com/onsi/gomega"
	corev1 "k8s.io/api/core/v1"
)

func TestSlicesOfChangesNoResult(t *testing.T) {
	lists := []string{
		`[{"name": "a", "args": ["1"], "securityContext": {"privileged": true}}, {"name": "b"}]`,
		`[{"image": "c", "args": ["2"], "securityContext": {"runAsUser": 1}}]`,
		`[{"name": "d"}, {"name": 5}]`,
		`[]`,
		`[{}]`,
		`null`,
		`"text"`,
	}
	decodeAll := func(decode Decode) []any {
		results := make([]any, 0, 2*len(lists))
		for _, list := range lists {
			pod, err := decode(jsontext.NewDecoder(strings.NewReader(`{"spec": {"containers": ` + list + `}}`)))
			results = append(results, pod, err)
		}
		return results
	}

	got := decodeAll(Typed(&corev1.Pod{}, SlicesOf[corev1.Container]()))

	g := NewWithT(t)
	g.Expect(got).To(Equal(decodeAll(Typed(&corev1.Pod{}))))
	g.Expect(got).To(ContainElement(MatchError(ContainSubstring("spec.containers.1.name"))))
}

func TestSharedValuesAndTimesChangeNoResult(t *testing.T) {
	g, decode := NewWithT(t), Typed(&corev1.Pod{}, Shared[corev1.ContainerStateRunning]())
	var states []*corev1.ContainerStateRunning
	for _, state := range []string{
		`{"startedAt": "2026-03-01T10:00:00Z"}`,
		`{"startedAt": "2026-03-01T10:00:00Z"}`,
		`{"startedAt": "2026-03-01T10:00:00.5+02:00"}`,
		`{"startedAt": null}`,
		`{"startedAt": "yesterday"}`,
		`{"startedAt": 5}`,
		`null`,
	} {
		text := `{"status": {"containerStatuses": [{"state": {"running": ` + state + `}}]}}`
		got, err := decode(jsontext.NewDecoder(strings.NewReader(text)))

		want, wantErr := Unmarshal([]byte(text), &corev1.Pod{})
		g.Expect([]any{got, err}).To(Equal([]any{want, wantErr}), state)
		if err == nil {
			states = append(states, got.(*corev1.Pod).Status.ContainerStatuses[0].State.Running)
		}
	}

	g.Expect(states).To(HaveLen(5))
	g.Expect(states[1]).To(BeIdenticalTo(states[0]))
}
