// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

// Package explanation decides which LLM request to send next and which budget to charge.
package explanation

import (
	"cmp"
	"crypto/sha256"
	"encoding/hex"
	"fmt"
	"strconv"
	"strings"

	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/findings"
	"github.com/candor-dev/candor/internal/findings/llm"
	"github.com/candor-dev/candor/internal/findings/policy"
	"github.com/candor-dev/candor/internal/findings/urgency"
	"github.com/candor-dev/candor/internal/findings/verify"
)

// New returns the Explanation for an LLM request about f. The Explanation's name is derived from a hash of the request and f's retry
// annotation, so identical requests are stored only once. If the Explanation is scoped to a single namespace or Finding, the hash also
// includes the namespace or the Finding's original UID.
func New(f *candorv1alpha1.Finding, sharing candorv1alpha1.Sharing, model *candorv1alpha1.Model, request []byte) *candorv1alpha1.Explanation {
	e := &candorv1alpha1.Explanation{Spec: candorv1alpha1.ExplanationSpec{
		Subject: llm.Subject(f.Spec), Provider: string(model.Provider), Model: model.Name, PromptVersion: llm.PromptVersion, Request: string(request),
	}}
	retry, uid := retryAnnotation(f), ""
	if sharing != candorv1alpha1.SharingCluster || retry != "" {
		e.Spec.Namespace = f.Namespace
	}
	if sharing == candorv1alpha1.SharingNone {
		uid = cmp.Or(f.Annotations[candorv1alpha1.AnnotationOriginalUID], string(f.UID))
	}
	// Without the prefix, some hashes would be parsed as numbers in YAML.
	e.ObjectMeta = metav1.ObjectMeta{Name: "e" + hash(e.Spec.Request, e.Spec.Namespace, uid, retry)[:20]}
	return e
}

// InputsHash returns a hash of all inputs that determine a Finding's Explanation. Unlike the Explanation's name, this hash can be computed
// from a cached Finding, even though the cache omits the entries.
func InputsHash(f *candorv1alpha1.Finding, sharing candorv1alpha1.Sharing, model *candorv1alpha1.Model) string {
	return hashWithSettings(findings.Fingerprint(findings.Of(f)), f, sharing, model)
}

// NewsHash is like InputsHash, but changes only if a new request would describe another risk. It omits the upgrade plan, because the model
// chooses no version. The result is empty if f lists no urgent vulnerabilities.
func NewsHash(f *candorv1alpha1.Finding, sharing candorv1alpha1.Sharing, model *candorv1alpha1.Model) string {
	evidence := f.Spec.Evidence
	if evidence == nil || len(evidence.Urgent) == 0 {
		return ""
	}
	isEndOfLife := f.Spec.UpgradePlan != nil && f.Spec.UpgradePlan.EndOfLifeOS != ""
	news := hash(urgency.HashList(evidence.Urgent), evidence.Artifact.Repository, strconv.FormatBool(isEndOfLife))
	return hashWithSettings(news, f, sharing, model)
}

// StillApplies reports whether f can keep e, which its status refers to. latest has the hashes of f's current content.
func StillApplies(e *candorv1alpha1.Explanation, f *candorv1alpha1.Finding, latest candorv1alpha1.FindingExplanation) bool {
	hasSameInputs := f.Status.Explanation.InputsHash == latest.InputsHash
	hasSameNews := f.Status.Explanation.NewsHash == latest.NewsHash
	isUnsent := IsPending(e) && len(e.Status.Attempts) == 0
	switch {
	case isUnsent && findings.NeedsEnrichment(f): // replacing the request is free
		return hasSameInputs && hasSameNews
	case hasSameInputs:
		return true
	default:
		return hasSameNews && latest.NewsHash != ""
	}
}

// inputsVersion is part of the hashes that Findings have stored. It does not follow llm.PromptVersion, because a new prompt is no reason to
// pay for a Finding again.
const inputsVersion = "6"

func hashWithSettings(content string, f *candorv1alpha1.Finding, sharing candorv1alpha1.Sharing, model *candorv1alpha1.Model) string {
	inputs := []string{
		content, string(sharing), inputsVersion, string(model.Provider), model.Name, fmt.Sprint(model.MaxOutputTokens),
		string(model.StructuredOutput), string(model.TokenLimitParameter), retryAnnotation(f),
	}
	if f.Spec.Evidence != nil && f.Spec.Evidence.Events > 0 {
		inputs = append(inputs, "events") // a request from before the entries were marked as events can contain command lines
	}
	if model.ReasoningEffort != "" { // an empty input would change the hashes that Findings have stored
		inputs = append(inputs, string(model.ReasoningEffort))
	}
	return hash(inputs...)[:16]
}

// retryAnnotation returns the value of the retry annotation, truncated to 64 bytes. The cache also truncates long values. Truncating here
// ensures that a Finding has the same hash whether it is read from the cache or from the API server.
func retryAnnotation(o metav1.Object) string {
	return findings.Truncate(o.GetAnnotations()[candorv1alpha1.AnnotationRetry], 64)
}

func hash(fields ...string) string {
	sum := sha256.Sum256([]byte(strings.Join(fields, "\x00")))
	return hex.EncodeToString(sum[:])
}

// IsOpenAndUnsuppressed reports whether f is open and not suppressed. Candor requests explanations only for these Findings.
func IsOpenAndUnsuppressed(f *candorv1alpha1.Finding) bool {
	isObserved := f.Spec.Observed == "" || f.Spec.Observed == candorv1alpha1.OutcomeStillPresent
	return isObserved && verify.IsOpen(f.Status.VerificationOutcome) && !meta.IsStatusConditionTrue(f.Status.Conditions, candorv1alpha1.ConditionSuppressed)
}

// IsRequested reports whether f still needs the Explanation named in its status and whether the policies allow the request. It returns
// false if f's content or the model has changed, because f then needs a new Explanation.
func IsRequested(f *candorv1alpha1.Finding, policies []candorv1alpha1.SignalPolicy, model *candorv1alpha1.Model) bool {
	mode, sharing := policy.ExplanationSettings(policies, f.Spec.Source.Provider)
	return mode == candorv1alpha1.ExplanationModeActive && IsOpenAndUnsuppressed(f) &&
		f.Status.Explanation != nil && f.Status.Explanation.InputsHash == InputsHash(f, sharing, model)
}

// omittedPrefix is the prefix of the placeholder that OmitRequest stores in place of the request.
const omittedPrefix = "omitted/"

// OmitRequest saves memory by replacing an Explanation's request with the request's size.
func OmitRequest(e *candorv1alpha1.Explanation) {
	e.Spec.Request = omittedPrefix + strconv.Itoa(requestBytes(e))
}

// requestBytes returns the original size of e's request, even after a call to OmitRequest.
func requestBytes(e *candorv1alpha1.Explanation) int {
	if size, isOmitted := strings.CutPrefix(e.Spec.Request, omittedPrefix); isOmitted {
		n, _ := strconv.Atoi(size)
		return n
	}
	return len(e.Spec.Request)
}
