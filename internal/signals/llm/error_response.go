// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package llm

import (
	"encoding/json"
	"errors"
	"fmt"
	"net/http"
	"slices"
	"strings"

	"github.com/candor-dev/candor/internal/fault"
)

var (
	// quotaCodes lists the error types and codes returned when an account is out of credit or quota.
	quotaCodes = []string{
		"insufficient_quota", "billing_not_active", "billing_hard_limit_reached", "billing_error", "contract_spend_limit_reached", "enforced_spend_limit_reached",
		"linked_organization_spend_limit_reached", "linked_organization_billing_unavailable",
	}
	// quotaPatterns lists the message prefixes that identify a quota error when the response contains none of the quotaCodes.
	quotaPatterns = []string{"Your credit balance is too low", "You have reached your specified "}
	// modelLoadingCode is the error type that llama.cpp returns while it is loading the model.
	modelLoadingCode = "unavailable_error"
	remedies         = map[ErrorReason]string{
		QuotaExhausted: "; add credit or increase the account's limit",
		AuthFailed:     "; check the API key and its permissions",
		ModelNotFound:  "; check model.name and model.baseURL",
	}
)

// errorResponse converts an HTTP error response to an *Error. A request that fails with a server error is treated as billed, unless the
// server was still loading the model.
func (x *Exchange) errorResponse(response *http.Response, body []byte) *Error {
	status, details := response.StatusCode, parseErrorDetails(body)
	reason := classify(status, details)
	serverTime, _ := http.ParseTime(response.Header.Get("Date"))
	text := strings.TrimSpace(fmt.Sprintf("the server responded with %d %s", status, http.StatusText(status)))
	if message := x.redact(details.message, maxQuoted); message != "" {
		text += ": " + message
	}
	if remedy := remedies[reason]; remedy != "" {
		text = strings.TrimSuffix(text, ".") + remedy
	}
	return &Error{
		Reason: reason, RetryAfter: fault.RetryAfter(response.Header.Get("Retry-After"), serverTime), Billed: status >= http.StatusInternalServerError && !slices.Contains(details.codes, modelLoadingCode),
		Err: errors.New(text),
	}
}

func classify(status int, details errorDetails) ErrorReason {
	switch {
	case status >= http.StatusInternalServerError:
		return Unavailable
	case status == http.StatusPaymentRequired, details.isAboutQuota():
		return QuotaExhausted
	case status == http.StatusUnauthorized, status == http.StatusForbidden:
		return AuthFailed
	case status == http.StatusNotFound, slices.Contains(details.codes, "model_not_found"):
		return ModelNotFound
	case status == http.StatusTooManyRequests:
		return RateLimited
	case status == http.StatusRequestTimeout, status == http.StatusConflict, status == http.StatusTooEarly:
		return Unavailable
	default:
		return ConfigInvalid
	}
}

type errorDetails struct {
	message string
	codes   []string
}

func (d errorDetails) isAboutQuota() bool {
	return slices.ContainsFunc(d.codes, func(code string) bool { return slices.Contains(quotaCodes, code) }) ||
		slices.ContainsFunc(quotaPatterns, func(start string) bool { return strings.HasPrefix(d.message, start) })
}

// parseErrorDetails parses error responses from Anthropic, OpenAI and compatible servers. Some servers return the error as a string, or
// return its fields at the top level. The result is empty if the format is not recognized.
func parseErrorDetails(body []byte) errorDetails {
	var top map[string]any
	_ = json.Unmarshal(body, &top)
	inner, ok := top["error"].(map[string]any)
	if !ok {
		inner = top
	}
	nested, _ := inner["details"].(map[string]any)
	var details errorDetails
	for _, value := range []any{inner["type"], inner["code"], nested["error_code"]} {
		if code, ok := value.(string); ok {
			details.codes = append(details.codes, code)
		}
	}
	for _, value := range []any{inner["message"], top["error"], top["detail"]} {
		if text, ok := value.(string); ok && details.message == "" {
			details.message = text
		}
	}
	return details
}
