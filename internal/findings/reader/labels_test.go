// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package reader

import (
	"testing"

	. "github.com/onsi/gomega"
)

func TestChooseLabel(t *testing.T) {
	for name, test := range map[string]struct {
		values     []string
		last, want string
	}{
		"no pod has the label":     {[]string{""}, "red", ""},
		"one pod has it":           {[]string{"", "red"}, "", "red"},
		"pods that differ":         {[]string{"red", "blue"}, "", "blue"},
		"a rollout that has begun": {[]string{"blue", "red"}, "red", "red"},
		"a complete rollout":       {[]string{"blue", "blue"}, "red", "blue"},
	} {
		NewWithT(t).Expect(ChooseLabel(test.values, test.last)).To(Equal(test.want), name)
	}
}
