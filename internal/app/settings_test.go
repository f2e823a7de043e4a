// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package app

import (
	"net/url"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"time"

	. "github.com/onsi/gomega"
	xproxy "golang.org/x/net/http/httpproxy"

	"github.com/candor-dev/candor/test/support/match"
)

type keys = map[string]string

// mountSettings writes the files as the kubelet does for a ConfigMap, and returns the flag that selects their directory.
func mountSettings(t *testing.T, settings keys) string {
	t.Helper()
	g, dir := NewWithT(t), t.TempDir()
	g.Expect(os.Mkdir(filepath.Join(dir, "..2030_01_01"), 0o700)).To(Succeed())
	g.Expect(os.Symlink("..2030_01_01", filepath.Join(dir, "..data"))).To(Succeed())
	for key, value := range settings {
		g.Expect(os.WriteFile(filepath.Join(dir, "..data", key), []byte(value), 0o600)).To(Succeed())
		g.Expect(os.Symlink(filepath.Join("..data", key), filepath.Join(dir, key))).To(Succeed())
	}
	return "--settings-dir=" + dir
}

func TestFlagsAndVariablesTakePrecedenceOverSettings(t *testing.T) {
	g := NewWithT(t)
	options, err := parseOptions(
		keys{"CANDOR_CLUSTER_NAME": "", "CANDOR_FINDING_RETENTION": "2h", "CANDOR_LLM_KEY_DIR": "/variable"},
		"--webhook-port=9443", mountSettings(t, keys{
			"CANDOR_EVIDENCE_GRACE": "4h", "CANDOR_CLUSTER_NAME": "prod", "CANDOR_FINDING_RETENTION": "3h", "CANDOR_WEBHOOK_PORT": "1",
			"CANDOR_LLM_KEY_DIR": "/setting",
		}))
	g.Expect(err).NotTo(HaveOccurred())
	g.Expect(options).To(And(
		HaveField("EvidenceGrace", 4*time.Hour), HaveField("Notify.ClusterName", ""), HaveField("FindingRetention", 2*time.Hour),
		HaveField("WebhookPort", 9443), HaveField("Models.KeyDir", "/variable"),
		HaveField("Settings.Applied", ConsistOf("CANDOR_EVIDENCE_GRACE")), HaveField("Settings.Overridden", HaveLen(4)),
	))
}

func TestSettingsAreOptional(t *testing.T) {
	g := NewWithT(t)
	options, err := parseOptions(nil, mountSettings(t, nil))
	g.Expect(err).NotTo(HaveOccurred())
	g.Expect(options.Controllers).To(Equal(DefaultOptions().Controllers))

	_, err = parseOptions(nil, "--settings-dir="+filepath.Join(t.TempDir(), "missing"))
	g.Expect(err).To(MatchError(match.Substrings("--settings-dir", "must be a directory")))
}

func TestSettingsIgnoreLineEndingsAndByteOrderMarks(t *testing.T) {
	for _, value := range []string{
		"10.0.0.0/8,fd00::/8", "10.0.0.0/8,fd00::/8\n", "\ufeff10.0.0.0/8\r\nfd00::/8\r\n", "\n  10.0.0.0/8 \n\n\tfd00::/8",
	} {
		options, err := parseOptions(nil, mountSettings(t, keys{"CANDOR_NOTIFICATION_ALLOW_CIDRS": value}))
		NewWithT(t).Expect(err).NotTo(HaveOccurred())
		NewWithT(t).Expect(options.Notify.AllowCIDRs).To(Equal("10.0.0.0/8,fd00::/8"), "%q", value)
	}
}

func TestSettingErrorsContainTheKeyAndTheRemedy(t *testing.T) {
	const secret = "hunter2"
	for _, test := range []struct{ key, value, remedy string }{
		{"CANDOR_EVIDENCE_GRAZE", "4h", "rename it to CANDOR_EVIDENCE_GRACE"},
		{"CANDOR_ENABLE_PIPELINES_CONTROLLER", "true", "rename it to CANDOR_ENABLE_PIPELINE_CONTROLLER"},
		{"CANDOR_NOTIFICATION_ALLOW_CIDR", "10.0.0.0/8", "rename it to CANDOR_NOTIFICATION_ALLOW_CIDRS"},
		{"HTTPS_PORXY", "http://jane:" + secret + "@proxy.invalid", "rename it to HTTPS_PROXY"},
		{"RHACS_TOKEN", secret, "candor-rhacs"},
		{"CANDOR_CLUSTER_ID", `"prod"`, "quotes"},
		{"CANDOR_CLUSTER_NAME", "'prod'\r\n", "quotes"},
		{"HTTPS_PROXY", `"http://jane:` + secret + `@proxy.invalid"`, "quotes"},
		{"NO_PROXY", `".svc,.cluster.local"`, "quotes"},
		{"NO_PROXY", ".svc .cluster.local", "commas"},
		{"NO_PROXY", ".svc;.cluster.local", "commas"},
		{"NO_PROXY", "- .svc\n- .cluster.local\n", "commas"},
		{"evidence-grace", "4h", "Rename it to CANDOR_EVIDENCE_GRACE"},
		{"https_proxy", "http://jane:" + secret + "@proxy.invalid", "Rename it to HTTPS_PROXY"},
		{"CANDOR_SETTINGS_DIR", "/other", "Remove it"},
		{"CANDOR_VERSION", "true", "Remove it"},
		{"FLEET_MANAGEMENT_PASSWORD", secret, "candor-fleet"},
		{"CANDOR_EVIDENCE_GRACE", "2 days", "a duration such as"},
		{"CANDOR_EVIDENCE_GRACE", "48h", "between 0 and 24h"},
		{"CANDOR_ENABLE_PIPELINE_CONTROLLER", "yes", "true or false"},
		{"CANDOR_NOTIFICATION_ALLOW_CIDRS", "10.0.0.0/33", "Correct or remove"},
		{"CANDOR_CLUSTER_NAME", "p\x00r\x00", "UTF-8"},
		{"HTTPS_PROXY", "jane:" + secret + "@proxy.invalid:3128", "must be a URL"},
	} {
		t.Run(test.key+" "+test.remedy, func(t *testing.T) {
			_, err := parseOptions(nil, mountSettings(t, keys{test.key: test.value}))
			NewWithT(t).Expect(err).To(MatchError(And(
				match.Substrings("ConfigMap candor-settings: "+test.key, test.remedy), Not(ContainSubstring(secret)))))
		})
	}
}

func TestFleetOptInRunsOnlyTheControllersThatAreEnabledExplicitly(t *testing.T) {
	g := NewWithT(t)
	options, err := parseOptions(keys{"CANDOR_FLEET_OPT_IN": "true", "CANDOR_ENABLE_COLLECTOR_CONTROLLER": "true"},
		"--enable-policy-controller", mountSettings(t, keys{"CANDOR_ENABLE_PIPELINE_CONTROLLER": "true"}))
	g.Expect(err).NotTo(HaveOccurred())
	want := DefaultOptions().Controllers
	for _, name := range []string{"pipeline-discovery", "collector-discovery", "external-sync"} {
		want[name].Enabled = false
	}
	g.Expect(options.Controllers).To(Equal(want))

	options, err = parseOptions(keys{"CANDOR_FLEET_OPT_IN": "true"})
	g.Expect(err).NotTo(HaveOccurred())
	for _, name := range []string{"pipeline", "collector", "policy"} {
		want[name].Enabled = false
	}
	g.Expect(options.Controllers).To(Equal(want))
}

func TestProxySettingsApplyToEverythingButTheAPIServer(t *testing.T) {
	const fromSettings, fromVariable = "http://settings.invalid:3128", "http://variable.invalid:3128"
	for name, test := range map[string]struct{ env, want keys }{
		"no variables":     {nil, keys{"llm.invalid": fromSettings, "alertmanager.monitoring.svc": "", "10.96.0.1:443": ""}},
		"a proxy variable": {keys{"https_proxy": fromVariable}, keys{"llm.invalid": fromVariable}},
		"excluded hosts":   {keys{"no_proxy": "llm.invalid"}, keys{"llm.invalid": "", "a.b.svc": fromSettings, "10.96.0.1:443": ""}},
	} {
		t.Run(name, func(t *testing.T) {
			g := NewWithT(t)
			t.Setenv("KUBERNETES_SERVICE_HOST", "10.96.0.1")
			for _, variable := range proxyVariables {
				t.Setenv(variable, "")
				t.Setenv(strings.ToLower(variable), test.env[strings.ToLower(variable)])
			}
			settings := keys{"HTTPS_PROXY": fromSettings + "\n", "NO_PROXY": ".svc\n.cluster.local, [fd00::1]:443"}
			_, err := Parse([]string{mountSettings(t, settings)})
			g.Expect(err).NotTo(HaveOccurred())
			for host, want := range test.want {
				got := ""
				proxy, err := xproxy.FromEnvironment().ProxyFunc()(&url.URL{Scheme: "https", Host: host})
				g.Expect(err).NotTo(HaveOccurred())
				if proxy != nil {
					got = proxy.String()
				}
				g.Expect(got).To(Equal(want), host)
			}
		})
	}
}

func TestSettingsCanEnableTraces(t *testing.T) {
	const endpoint, sampler = "OTEL_EXPORTER_OTLP_ENDPOINT", "OTEL_TRACES_SAMPLER"
	g := NewWithT(t)
	settings := mountSettings(t, keys{endpoint: "http://alloy.monitoring:4317\n", sampler: "always_off"})
	t.Setenv(sampler, "always_on")
	t.Setenv(endpoint, "") // restores the variable after the test
	g.Expect(os.Unsetenv(endpoint)).To(Succeed())

	options, err := Parse([]string{settings})
	g.Expect(err).NotTo(HaveOccurred())
	g.Expect(options.Tracing).To(BeTrue())
	g.Expect(os.Getenv(endpoint)).To(Equal("http://alloy.monitoring:4317"), "the SDK reads the environment")
	g.Expect(os.Getenv(sampler)).To(Equal("always_on"))
	g.Expect(options.Settings.Overridden).To(ConsistOf(sampler))

	options, err = parseOptions(keys{"OTEL_SDK_DISABLED": "true"}, settings)
	g.Expect(err).NotTo(HaveOccurred())
	g.Expect(options.Tracing).To(BeFalse())
}

func TestASettingCanBeSavedAsUTF16(t *testing.T) {
	options, err := parseOptions(nil, mountSettings(t, keys{"CANDOR_CLUSTER_NAME": "\xff\xfee\x00u\x00"}))
	NewWithT(t).Expect(options, err).To(HaveField("Notify.ClusterName", "eu"))
}
