// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package explanation_test

import (
	"testing"

	. "github.com/onsi/gomega"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/findings"
	"github.com/candor-dev/candor/internal/findings/explanation"
	"github.com/candor-dev/candor/internal/findings/llm"
	"github.com/candor-dev/candor/internal/findings/llm/anthropic"
	"github.com/candor-dev/candor/internal/findings/llm/openai"
	"github.com/candor-dev/candor/internal/findings/policy"
	"github.com/candor-dev/candor/internal/findings/provider/trivy"
	"github.com/candor-dev/candor/test/support/builder"
)

type storedHashes struct{ Fingerprint, Digest, Inputs, OpenAIRequest, AnthropicRequest string }

// Users have stored these values. If one of them changes, Suppressions stop matching or explanations are paid for again, so never update
// them. The legacy values come from commit fa67a2f, and the others from commit 068a5459. Only the names of requests change, together with
// llm.PromptVersion. A Finding keeps the name that it has stored for as long as Inputs is the same, but pays again if it is restored
// from an older backup without its status.
func TestStoredHashesNeverChange(t *testing.T) {
	for ids, want := range map[int]struct {
		storedHashes
		legacyFingerprint string
	}{
		1: {storedHashes{
			"f726d5ffed285aab577489b1946ee373f587a7178ffdf6fd8ff00e06a4a2aa73",
			"1dae76ae13bd8dc230db78385fc809134bf571cdfbf668253e305376cdc4b8cb",
			"045970cca3a0ce32", "ee07d92ebd1f94fb83b7b", "eea3f65be2ca4695ae8a9",
		}, "f726d5ffed285aab577489b1946ee373f587a7178ffdf6fd8ff00e06a4a2aa73"},
		4: {storedHashes{
			"ef7eac91d5d55c1a4de2bcd93251c2420e8860f5fdfea48d419fc94f5083e4b9",
			"3c6fe0e7884730cba4b320baa1e3a4c0edc2f4288ad990f5a2c96439adb1d999",
			"71069c24c7c22914", "e6978b9d7492b686a8aad", "e7fdbcb5b1affbdccd481",
		}, "6f34877f037b3de27d82e35e6ad08996489ab6b99fd604670fc73f036043a09e"},
		40: {storedHashes{
			"314c248dec9c4c9ecbc3946e9f2d428d75a384deaeb93f911849aab90b2a9f32",
			"2864830e6b7f0fbf6e8cba1dc12e6bebcf9dca60d2edc166a0af90011adc93db",
			"91113b24dde71bf5", "e771adbba5472afd317de", "e9c6b23904b9d312c12e1",
		}, "89d0a525632c88469a7626e6541f2f6ede63968292132c7f5f955c9b77bfe421"},
	} {
		g := NewWithT(t)
		id := findings.Identity{Provider: "trivy", Namespace: "shop", Kind: "StatefulSet", Name: "web", Container: "app"}
		reportType := trivy.Vulnerabilities()
		reports, drop := reportType.Read(builder.VulnerabilityReport("shop", "StatefulSet", "web", "app", builder.Vulnerabilities(ids, "HIGH")))
		g.Expect(drop).To(BeZero())
		report := reports[0]
		f := &candorv1alpha1.Finding{
			ObjectMeta: metav1.ObjectMeta{Namespace: "shop"},
			Spec:       findings.Spec(reportType, id, report, policy.Filter{MinRank: findings.High}.Select(report.Entries)),
		}
		model := &candorv1alpha1.Model{
			Provider: candorv1alpha1.ModelProviderOpenAI, Name: "model", MaxOutputTokens: 1024,
			StructuredOutput: candorv1alpha1.StructuredOutputJSONSchema, TokenLimitParameter: candorv1alpha1.TokenLimitMaxCompletionTokens,
		}
		hashRequest := func(backend llm.Backend) string {
			request, err := backend.Render(llm.Compose(f.Spec, f.Namespace, candorv1alpha1.SharingCluster), model)
			g.Expect(err).NotTo(HaveOccurred())
			return explanation.New(f, candorv1alpha1.SharingCluster, model, request).Name
		}
		got := storedHashes{
			findings.Fingerprint(findings.Of(f)), f.Spec.Evidence.Digest, explanation.InputsHash(f, candorv1alpha1.SharingCluster, model),
			hashRequest(openai.New(llm.Options{})), hashRequest(anthropic.New(llm.Options{})),
		}
		g.Expect(got).To(Equal(want.storedHashes))
		g.Expect(findings.MatchesFingerprint(f, want.legacyFingerprint)).To(BeTrue())
		g.Expect(id.FindingName()).To(Equal("web-app-trivy-72c09877c77f"))
		g.Expect(id.LegacyFindingName()).To(Equal("trivy-72c09877c77fd380846d"))
	}
}
