// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package app

import (
	"cmp"
	"errors"
	"flag"
	"fmt"
	"io/fs"
	"net/http"
	"net/url"
	"os"
	"path/filepath"
	"strings"

	coordinationclient "k8s.io/client-go/kubernetes/typed/coordination/v1"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/cluster/llmsettings"
	"github.com/candor-dev/candor/internal/controller/candor/explain"
	"github.com/candor-dev/candor/internal/controller/candor/status"
	"github.com/candor-dev/candor/internal/egress"
	"github.com/candor-dev/candor/internal/egress/netguard"
	"github.com/candor-dev/candor/internal/findings/llm"
	"github.com/candor-dev/candor/internal/findings/llm/anthropic"
	"github.com/candor-dev/candor/internal/findings/llm/openai"
	"github.com/candor-dev/candor/internal/formats/secrettext"
	"github.com/candor-dev/candor/internal/lifecycle"
)

// ModelOptions contains the options for LLMs.
type ModelOptions struct {
	// Provider, Model and BaseURL specify the default model, which the OperatingPolicy can override.
	Provider, Model, BaseURL string
	// KeyDir is the mount path of the candor-llm Secret.
	KeyDir string
	// CABundle is the path to a file with additional CA certificates.
	CABundle string
	// AllowCIDRs and DenyCIDRs are comma-separated lists of allowed and denied networks for LLM services.
	AllowCIDRs, DenyCIDRs string

	// keys contains the API keys from environment variables.
	keys map[candorv1alpha1.ModelProvider]string
}

// keySources lists where each provider's API key is read from: a file in the candor-llm Secret or, as a fallback, an environment variable.
var keySources = map[candorv1alpha1.ModelProvider]struct{ file, variable string }{
	candorv1alpha1.ModelProviderAnthropic: {"anthropic-api-key", "ANTHROPIC_API_KEY"},
	candorv1alpha1.ModelProviderOpenAI:    {"openai-api-key", "OPENAI_API_KEY"},
}

func (o *ModelOptions) addFlags(flags *flag.FlagSet) {
	flags.StringVar(&o.Provider, "llm-provider", "", "API of the LLM service (anthropic or openai) to use if the OperatingPolicy does not specify a model.")
	flags.StringVar(&o.Model, "llm-model", "", "Name of the model to use with --llm-provider.")
	flags.StringVar(&o.BaseURL, "llm-base-url", "", "Base URL of the LLM API selected by --llm-provider. For the openai provider, the URL usually ends with /v1. Defaults to the provider's public API.")
	flags.StringVar(&o.KeyDir, "llm-key-dir", "/etc/candor/llm", "Directory containing the anthropic-api-key and openai-api-key files. If a file is missing, the ANTHROPIC_API_KEY or OPENAI_API_KEY environment variable is used.")
	flags.StringVar(&o.CABundle, "llm-ca-bundle", "", "PEM file with additional CA certificates for LLM services.")
	flags.StringVar(&o.AllowCIDRs, "llm-allow-cidrs", "", "Comma-separated list of link-local or reserved networks that LLM requests can be sent to.")
	flags.StringVar(&o.DenyCIDRs, "llm-deny-cidrs", "", "Comma-separated list of networks that LLM requests cannot be sent to. Takes precedence over --llm-allow-cidrs.")
}

func (o *ModelOptions) readKeys(lookup func(string) (string, bool)) {
	o.keys = map[candorv1alpha1.ModelProvider]string{}
	for provider, source := range keySources {
		if value, set := lookup(source.variable); set {
			o.keys[provider] = strings.TrimSpace(value)
		}
	}
}

func (o *ModelOptions) validate() error {
	_, err := o.defaultModel()
	guard, guardErr := o.outbound().newGuard()
	if guardErr == nil && o.Provider != "" {
		if urlErr := checkBaseURL(guard, o.BaseURL); urlErr != nil {
			guardErr = fmt.Errorf("--llm-base-url: %w", urlErr)
		}
	}
	return errors.Join(err, guardErr)
}

// defaultModel returns the model configured by flags. It returns an empty Model if --llm-provider is not set.
func (o *ModelOptions) defaultModel() (candorv1alpha1.Model, error) {
	model := candorv1alpha1.Model{Name: o.Model, BaseURL: o.BaseURL}
	switch strings.ToLower(o.Provider) {
	case "":
		return candorv1alpha1.Model{}, nil
	case "anthropic":
		model.Provider = candorv1alpha1.ModelProviderAnthropic
	case "openai":
		model.Provider = candorv1alpha1.ModelProviderOpenAI
	case "ollama":
		return model, errors.New("--llm-provider=ollama: use --llm-provider=openai, and set --llm-base-url to the Ollama URL followed by /v1")
	default:
		return model, fmt.Errorf("--llm-provider=%s: must be anthropic or openai", o.Provider)
	}
	if o.Model == "" {
		return model, errors.New("--llm-model: required with --llm-provider")
	}
	return model, nil
}

func (o *ModelOptions) outbound() outbound {
	return outbound{prefix: "llm", profile: netguard.Administrator, allow: o.AllowCIDRs, deny: o.DenyCIDRs, bundle: o.CABundle}
}

func (o *ModelOptions) newModels(shared ...*egress.CAFile) (*llmsettings.Models, error) {
	defaultModel, err := o.defaultModel()
	if err != nil {
		return nil, err
	}
	guard, err := o.outbound().newGuard()
	if err != nil {
		return nil, err
	}
	client, err := o.outbound().newHTTPClient(guard, llm.MaxResponse, shared...)
	if err != nil {
		return nil, err
	}
	return &llmsettings.Models{
		Default:  defaultModel,
		APIKey:   o.readKey,
		CheckURL: func(baseURL string) error { return checkBaseURL(guard, baseURL) },
		NewBackend: func(provider candorv1alpha1.ModelProvider, baseURL string) llm.Backend {
			options := llm.Options{BaseURL: baseURL, HTTP: client, Proxy: http.ProxyFromEnvironment, Key: func() string {
				key, _ := o.readKey(provider) // CheckModel reports an unreadable key before a request is reserved
				return key
			}}
			if provider == candorv1alpha1.ModelProviderAnthropic {
				return anthropic.New(options)
			}
			return openai.New(options)
		},
	}, nil
}

// setUpModels creates b.models.
func (b *builder) setUpModels(caFiles []*egress.CAFile) error {
	var err error
	if b.models, err = b.options.Models.newModels(caFiles...); err != nil {
		return err
	}
	if namespace := b.options.leaseNamespace(); namespace != "" {
		client, err := coordinationclient.NewForConfigAndClient(b.mgr.GetConfig(), b.mgr.GetHTTPClient())
		if err != nil {
			return fmt.Errorf("creating the client for Leases: %w", err)
		}
		b.models.LastMode.Leases = client.Leases(namespace)
	}
	return nil
}

// checkBaseURL returns an error if baseURL is malformed or is rejected by guard. Host names are not resolved here; their addresses are
// checked at dial time.
func checkBaseURL(guard *netguard.Guard, baseURL string) error {
	if baseURL == "" {
		return nil
	}
	parsed, err := url.Parse(baseURL)
	if err != nil {
		return errors.New("invalid URL") // the original error includes the URL, which may contain a password
	}
	return guard.CheckURL(parsed)
}

// readKey returns the current API key from the mounted Secret, falling back to the environment variable. It returns an error if the file
// exists but cannot be read and the variable is not set.
func (o *ModelOptions) readKey(provider candorv1alpha1.ModelProvider) (string, error) {
	content, err := os.ReadFile(filepath.Join(o.KeyDir, keySources[provider].file))
	key := cmp.Or(strings.TrimSpace(secrettext.Decode(content)), o.keys[provider])
	if key == "" && !errors.Is(err, fs.ErrNotExist) {
		return "", err
	}
	return key, nil
}

// retentionWorkers is the number of concurrent reconciliations of the explanation-retention controller.
const retentionWorkers = 8

func addExplanations(b *builder, workers int) error {
	metrics := llm.NewMetrics()
	if err := registerMetrics(b.deps.Registry, metrics.Collectors()); err != nil {
		return err
	}
	r := &explain.Reconciler{
		Client: b.mgr.GetClient(), APIReader: b.apiReader, Models: b.models, Ledger: b.ledger,
		Recorder: b.mgr.GetEventRecorder("candor"), Clock: b.deps.Clock, Metrics: metrics, Watchdog: b.watchdog,
	}
	err := r.SetupWithManager(b.mgr, lifecycle.NewOptions(b.deps.Clock, workers, func(explain.CallSlot) string { return "" }))
	if err != nil {
		return err
	}
	retention := &explain.RetentionReconciler{
		Client: b.mgr.GetClient(), Clock: b.deps.Clock,
	}
	return retention.SetupWithManager(b.mgr, b.controllerOptions(retentionWorkers))
}

func addOperatingPolicies(b *builder, workers int) error {
	r := &status.OperatingPolicyReconciler{
		Client: b.mgr.GetClient(), Models: b.models, Exploits: b.exploits, Recorder: b.mgr.GetEventRecorder("candor"), Clock: b.deps.Clock,
		Ledger: b.ledger,
	}
	err := r.SetupWithManager(b.mgr, b.controllerOptions(workers))
	if err != nil {
		return err
	}
	return addExploitData(b)
}
