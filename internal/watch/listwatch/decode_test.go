// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package listwatch

import (
	"strings"
	"testing"

	"github.com/go-json-experiment/json/jsontext"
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
