// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package app

import (
	"os"
	"path/filepath"
	"testing"

	. "github.com/onsi/gomega"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/test/support/golden"
)

func TestDefaultModel(t *testing.T) {
	for name, test := range map[string]struct {
		env  map[string]string
		want candorv1alpha1.Model
		err  string
	}{
		"none":      {nil, candorv1alpha1.Model{}, ""},
		"Anthropic": {map[string]string{"CANDOR_LLM_PROVIDER": "anthropic", "CANDOR_LLM_MODEL": "m"}, candorv1alpha1.Model{Provider: candorv1alpha1.ModelProviderAnthropic, Name: "m"}, ""},
		"a compatible server": {
			map[string]string{"CANDOR_LLM_PROVIDER": "OpenAI", "CANDOR_LLM_MODEL": "m", "CANDOR_LLM_BASE_URL": "http://ollama.models.svc:11434/v1"},
			candorv1alpha1.Model{Provider: candorv1alpha1.ModelProviderOpenAI, Name: "m", BaseURL: "http://ollama.models.svc:11434/v1"},
			"",
		},
		"a provider without a model": {map[string]string{"CANDOR_LLM_PROVIDER": "openai"}, candorv1alpha1.Model{}, "--llm-model"},
		"an unknown provider":        {map[string]string{"CANDOR_LLM_PROVIDER": "gemini"}, candorv1alpha1.Model{}, "--llm-provider=gemini"},
		"the ollama provider":        {map[string]string{"CANDOR_LLM_PROVIDER": "ollama"}, candorv1alpha1.Model{}, "/v1"},
		"a cloud metadata address":   {map[string]string{"CANDOR_LLM_PROVIDER": "openai", "CANDOR_LLM_MODEL": "m", "CANDOR_LLM_BASE_URL": "http://169.254.169.254/v1"}, candorv1alpha1.Model{}, "--llm-base-url"},
		"an invalid network":         {map[string]string{"CANDOR_LLM_DENY_CIDRS": "10.0.0.0/33"}, candorv1alpha1.Model{}, "10.0.0.0/33"},
	} {
		t.Run(name, func(t *testing.T) {
			g := NewWithT(t)
			options, err := parseOptions(test.env)
			if test.err != "" {
				g.Expect(err).To(MatchError(And(ContainSubstring(test.err), golden.Message(t))))
				return
			}
			g.Expect(err).NotTo(HaveOccurred())
			g.Expect(options.Models.defaultModel()).To(Equal(test.want))
		})
	}
}

func TestAPIKeyIsReadFromTheMountedSecretEachTime(t *testing.T) {
	g, directory := NewWithT(t), t.TempDir()
	options, err := parseOptions(map[string]string{"ANTHROPIC_API_KEY": " from-the-environment\n", "CANDOR_LLM_KEY_DIR": directory})
	g.Expect(err).NotTo(HaveOccurred())
	key := func() (string, error) { return options.Models.readKey(candorv1alpha1.ModelProviderAnthropic) }
	g.Expect(key()).To(Equal("from-the-environment"))
	for _, renewed := range []string{"first", "second"} {
		g.Expect(os.WriteFile(filepath.Join(directory, "anthropic-api-key"), []byte(renewed+"\n"), 0o600)).To(Succeed())
		g.Expect(key()).To(Equal(renewed))
	}
	g.Expect(options.Models.readKey(candorv1alpha1.ModelProviderOpenAI)).To(BeEmpty())
}

func TestUnreadableAPIKeyIsReported(t *testing.T) {
	for provider, source := range keySources {
		t.Run(string(provider), func(t *testing.T) {
			g, options := NewWithT(t), DefaultOptions()
			options.Models.KeyDir = t.TempDir()
			// File modes do not apply to root, but no user can read a directory as a file.
			file := filepath.Join(options.Models.KeyDir, source.file)
			g.Expect(os.Mkdir(file, 0o700)).To(Succeed())
			models, err := options.Models.newModels()
			g.Expect(err).NotTo(HaveOccurred())
			model := &candorv1alpha1.Model{Provider: provider, Name: "m"}

			reason, message := models.CheckModel(model)
			g.Expect(reason).To(Equal(candorv1alpha1.ReasonNoKey))
			g.Expect(message).To(HavePrefix("The API key cannot be read: read " + file + ": is a directory."))

			options.Models.keys = map[candorv1alpha1.ModelProvider]string{provider: "from-the-environment"}
			g.Expect(models.APIKey(provider)).To(Equal("from-the-environment"))
		})
	}
}

func TestAByteOrderMarkIsNotPartOfTheAPIKey(t *testing.T) {
	g := NewWithT(t)
	options := ModelOptions{KeyDir: t.TempDir()}
	g.Expect(os.WriteFile(filepath.Join(options.KeyDir, "openai-api-key"), []byte("\ufeffkey\r\n"), 0o600)).To(Succeed())
	g.Expect(options.readKey(candorv1alpha1.ModelProviderOpenAI)).To(Equal("key"))
}

func TestBlockedBaseURLIsReported(t *testing.T) {
	g := NewWithT(t)
	options := DefaultOptions()
	options.Models.keys = map[candorv1alpha1.ModelProvider]string{candorv1alpha1.ModelProviderAnthropic: "k"}
	models, err := options.Models.newModels()
	g.Expect(err).NotTo(HaveOccurred())
	operatingPolicy := &candorv1alpha1.OperatingPolicy{}
	operatingPolicy.Spec.Model = &candorv1alpha1.Model{Provider: candorv1alpha1.ModelProviderAnthropic, Name: "m", BaseURL: "http://169.254.169.254"}
	reason, message := models.CheckModel(models.Get(operatingPolicy))
	g.Expect(reason).To(Equal(candorv1alpha1.ReasonModelInvalid))
	g.Expect(message).To(ContainSubstring("169.254.169.254"))
	operatingPolicy.Spec.Model.BaseURL = ""
	reason, _ = models.CheckModel(models.Get(operatingPolicy))
	g.Expect(reason).To(BeEmpty())
}
