// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package tenant

import (
	"encoding/json"
	"testing"

	. "github.com/onsi/gomega"

	"github.com/candor-dev/candor/test/support/match"
)

func TestDeprecatedAndCurrentFieldsMustBothAllow(t *testing.T) {
	g := NewWithT(t)
	p := newPolicy("payments")
	g.Expect(json.Unmarshal([]byte(`{
		"allowedAttributes": [{"key": "region", "value": "eu-.*", "valuePattern": ".*-west"}],
		"allowedCollectors": ["collector.ID=~\"edge-.*\""], "collectorMatchers": ["collector.ID=~\".*-1\""]
	}`), &p.Spec)).To(Succeed())
	p.TranslateDeprecated()
	p.TranslateDeprecated()
	compiled, err := Compile(p.DeepCopy())
	g.Expect(err).NotTo(HaveOccurred())
	rules := ForNamespace([]Policy{compiled}, map[string]string{"team": "payments"})

	g.Expect(rules.CheckAttribute("region", "eu-west")).To(BeEmpty())
	g.Expect(rules.CheckAttribute("region", "eu-east")).To(match.Substrings("eu-.*", ".*-west"))
	g.Expect(rules.CheckAttribute("region", "us-west")).To(match.Substrings("eu-.*", ".*-west"))
	g.Expect(rules.CheckCollectorID("edge-1")).To(BeEmpty())
	g.Expect(rules.CheckCollectorID("edge-2")).NotTo(BeEmpty())
	g.Expect(rules.CheckCollectorID("core-1")).NotTo(BeEmpty())
}
