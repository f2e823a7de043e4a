// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

// Package llmsettings holds the LLM settings that the controllers share.
package llmsettings

import (
	"cmp"
	"context"
	"crypto/sha256"
	"fmt"
	"strings"
	"time"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/findings/llm"
)

// +kubebuilder:rbac:groups=candor.dev,resources=operatingpolicies,verbs=get;list;watch

// KeyCheckInterval is how often the API key is checked. Polling is necessary because changes to the mounted Secret do not trigger events.
const KeyCheckInterval = 30 * time.Second

// Models determines which LLM to use and creates clients for it. A model in the OperatingPolicy takes precedence over the flags.
type Models struct {
	// Default is the model configured by command-line flags. Its Provider field is empty if --llm-provider is not set.
	Default candorv1alpha1.Model
	// NewBackend returns a client for a provider's API.
	NewBackend func(provider candorv1alpha1.ModelProvider, baseURL string) llm.Backend
	// CheckURL returns an error if requests to the given base URL are not allowed.
	CheckURL func(baseURL string) error
	// APIKey returns the current API key for a provider, or an empty string if there is none. It returns an error if a key exists but
	// cannot be read.
	APIKey func(provider candorv1alpha1.ModelProvider) (string, error)
	// LastMode applies to the Default model while no OperatingPolicy exists.
	LastMode LastMode
}

// Get returns the configured model with defaults applied, or nil if no model is configured. operatingPolicy may be nil.
func (m *Models) Get(operatingPolicy *candorv1alpha1.OperatingPolicy) *candorv1alpha1.Model {
	spec := m.Default
	if operatingPolicy != nil && operatingPolicy.Spec.Model != nil {
		spec = *operatingPolicy.Spec.Model
	}
	if spec.Provider == "" {
		return nil
	}
	// CRD defaults do not apply to a model configured by flags.
	spec.MaxOutputTokens = cmp.Or(spec.MaxOutputTokens, 1024)
	spec.TimeoutSeconds = cmp.Or(spec.TimeoutSeconds, 60)
	spec.MaxConcurrent = cmp.Or(spec.MaxConcurrent, 2)
	spec.StructuredOutput = cmp.Or(spec.StructuredOutput, candorv1alpha1.StructuredOutputJSONSchema)
	spec.TokenLimitParameter = cmp.Or(spec.TokenLimitParameter, candorv1alpha1.TokenLimitMaxCompletionTokens)
	return &spec
}

// CheckModel returns a reason and message for the Ready condition if the model is misconfigured. If the configuration is valid, both
// strings are empty.
func (m *Models) CheckModel(model *candorv1alpha1.Model) (reason, message string) {
	if err := m.CheckURL(model.BaseURL); err != nil {
		return candorv1alpha1.ReasonModelInvalid, fmt.Sprintf("spec.model.baseURL: %v.", err)
	}
	key, err := m.APIKey(model.Provider)
	if err != nil {
		return candorv1alpha1.ReasonNoKey,
			fmt.Sprintf("The API key cannot be read: %v. Make the file readable by the manager's user, such as with mode 0644.", err)
	}
	if model.Provider == candorv1alpha1.ModelProviderAnthropic && key == "" {
		return candorv1alpha1.ReasonNoKey, "The API key is missing. Add anthropic-api-key to the candor-llm Secret in the manager's namespace."
	}
	return "", ""
}

// ID is a hash of a model's API key, base URL and the settings that are part of a request. Some errors, such as a rejected key,
// affect all requests with the same ID.
type ID [sha256.Size]byte

// ComputeID returns the ID for a model and its current API key.
func (m *Models) ComputeID(model *candorv1alpha1.Model) ID {
	key, _ := m.APIKey(model.Provider) // CheckModel reports an unreadable key
	return sha256.Sum256([]byte(strings.Join([]string{
		string(model.Provider), model.BaseURL, model.Name, key,
		fmt.Sprint(model.MaxOutputTokens), string(model.ReasoningEffort), string(model.StructuredOutput), string(model.TokenLimitParameter),
	}, "\x00")))
}

// ObserveMode returns the mode that is in effect, and remembers the mode of operatingPolicy. If operatingPolicy is nil, the last mode
// remains in effect. Otherwise, deleting an OperatingPolicy in Audit mode would start sending requests to the Default model.
func (m *Models) ObserveMode(ctx context.Context, operatingPolicy *candorv1alpha1.OperatingPolicy) (candorv1alpha1.Mode, error) {
	if operatingPolicy == nil {
		if m.Default.Provider == "" {
			return candorv1alpha1.ModeActive, nil
		}
		return m.LastMode.get(ctx)
	}
	mode := cmp.Or(operatingPolicy.Spec.Mode, candorv1alpha1.ModeActive)
	if m.Default.Provider == "" {
		return mode, nil
	}
	return mode, m.LastMode.set(ctx, mode)
}

// IsAuditMode reports whether operatingPolicy, which may be nil, is in Audit mode.
func IsAuditMode(operatingPolicy *candorv1alpha1.OperatingPolicy) bool {
	return operatingPolicy != nil && operatingPolicy.Spec.Mode == candorv1alpha1.ModeAudit
}
