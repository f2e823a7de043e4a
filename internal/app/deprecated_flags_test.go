// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package app

import (
	"testing"

	. "github.com/onsi/gomega"

	"github.com/candor-dev/candor/test/support/match"
)

func TestRenamedFlagsSetTheirReplacements(t *testing.T) {
	const previous, current = "CANDOR_LLM_KEY_FOLDER", "CANDOR_LLM_KEY_DIR"
	for name, test := range map[string]struct {
		env  map[string]string
		args []string
	}{
		"flag":                                {nil, []string{"--llm-key-folder=/a"}},
		"variable":                            {map[string]string{previous: "/a"}, nil},
		"the current flag overrides the flag": {nil, []string{"--llm-key-dir=/a", "--llm-key-folder=/b"}},
		"the current flag overrides the variable":     {map[string]string{previous: "/b"}, []string{"--llm-key-dir=/a"}},
		"the current variable overrides the variable": {map[string]string{previous: "/b", current: "/a"}, nil},
		"the flag overrides both variables":           {map[string]string{previous: "/b", current: "/b"}, []string{"--llm-key-folder=/a"}},
	} {
		t.Run(name, func(t *testing.T) {
			g := NewWithT(t)
			options, err := parseOptions(test.env, test.args...)
			g.Expect(err).NotTo(HaveOccurred())
			g.Expect(options.Models.KeyDir).To(Equal("/a"))
			g.Expect(options.Deprecations).To(ConsistOf(ContainSubstring("use --llm-key-dir")))
			g.Expect(options.UnknownVariables).To(BeEmpty())
		})
	}
}

func TestEachDeprecatedFlagCausesOneNotice(t *testing.T) {
	g := NewWithT(t)
	options, err := parseOptions(nil)
	g.Expect(err).NotTo(HaveOccurred())
	g.Expect(options.Deprecations).To(BeEmpty())

	options, err = parseOptions(map[string]string{"CANDOR_FLEET_CREDENTIALS_FOLDER": "/fleet", "CANDOR_VALIDATE_BEFORE_APPLY": "false"},
		"--validate-before-apply", "--operator-condition", "candor.v0.1.0")
	g.Expect(err).NotTo(HaveOccurred())
	g.Expect(options.Fleet.CredentialsDir).To(Equal("/fleet"))
	g.Expect(options.Deprecations).To(ConsistOf(
		match.Substrings("CANDOR_FLEET_CREDENTIALS_FOLDER", "CANDOR_FLEET_CREDENTIALS_DIR"),
		match.Substrings("--validate-before-apply", "ignored"),
		match.Substrings("--operator-condition", "ignored"),
	))
}

func TestThePreviewCommandPointsToExplanations(t *testing.T) {
	_, err := parseOptions(nil, "preview", "team-a/web")
	NewWithT(t).Expect(err).To(MatchError(ContainSubstring("kubectl get explanation NAME")))
}
