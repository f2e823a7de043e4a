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

	"github.com/candor-dev/candor/internal/lifecycle/fault"
)

var (
	// quotaCodes lists the error types and codes returned when an account is out of credit or quota.
	quotaCodes = []string{
		"insufficient_quota", "billing_not_active", "billing_hard_limit_reached", "billing_error", "contract_spend_limit_reached",
		"enforced_spend_limit_reached", "linked_organization_spend_limit_reached", "linked_organization_billing_unavailable",
		"credit_balance_exhausted", "organization_spend_limit_exceeded", "project_spend_limit_exceeded", "organization_usage_limit_exceeded",
	}
	// quotaPatterns lists the message prefixes that identify a quota error when the response contains none of the quotaCodes.
	quotaPatterns = []string{"Your credit balance is too low", "You have reached your specified "}
	// modelLoadingCode is the error type that llama.cpp returns while it is loading the model.
	modelLoadingCode = "unavailable_error"
	remedies         = map[ErrorReason]string{
		QuotaExhausted: "; add credit or increase the account's limit",
		AuthFailed:     "; check the API key and its permissions",
		ModelNotFound:  "; check model.name and model.baseURL",
		Refused:        "; try another model or content filter",
	}
)

// errorResponse converts an HTTP error response to an *Error. A request that fails with a server error is treated as billed, unless the
// server was still loading the model.
func (x *Exchange) errorResponse(response *http.Response, body []byte) *Error {
	status, details := response.StatusCode, parseErrorDetails(body)
	reason := classify(status, details)
	serverTime, _ := http.ParseTime(response.Header.Get("Date"))
	text := strings.TrimSpace(fmt.Sprintf("the server responded with %d %s", status, http.StatusText(status)))
	if message := x.Quote(details.message); message != "" {
		text += ": " + message
	}
	remedy := remedies[reason]
	switch {
	case reason == AuthFailed && details.isAboutWorkspace():
		remedy = "; use an API key that belongs to a single workspace"
	case status == http.StatusProxyAuthRequired, details.message == "": // the response may not be from the LLM service
		remedy += x.describeProxy()
	}
	if remedy != "" {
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
	case status == http.StatusUnauthorized, status == http.StatusForbidden, slices.Contains(details.codes, "API_KEY_INVALID"),
		details.isAboutWorkspace():
		return AuthFailed
	case status == http.StatusProxyAuthRequired:
		return Unreachable
	case slices.Contains(details.codes, "content_filter"):
		return Refused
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

// isAboutWorkspace reports whether Anthropic rejected an API key that has access to several workspaces. The response has no error code.
func (d errorDetails) isAboutWorkspace() bool {
	return strings.Contains(d.message, "anthropic-workspace-id")
}

// parseErrorDetails parses error responses from Anthropic, OpenAI and compatible servers. Some servers return the error as a string, or
// return its fields at the top level. Gemini wraps the response in a list. The result is empty if the format is not recognized.
func parseErrorDetails(body []byte) errorDetails {
	var value any
	_ = json.Unmarshal(body, &value)
	top := firstObject(value)
	inner, ok := top["error"].(map[string]any)
	if !ok {
		inner = top
	}
	nested := firstObject(inner["details"])
	var details errorDetails
	for _, value := range []any{inner["type"], inner["code"], nested["error_code"], nested["reason"]} {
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

// firstObject returns a JSON object, or the object at the start of a list. It returns nil for other values.
func firstObject(value any) map[string]any {
	if list, ok := value.([]any); ok && len(list) > 0 {
		value = list[0]
	}
	object, _ := value.(map[string]any)
	return object
}
