// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package app

import (
	"bytes"
	"flag"
	"fmt"
	"testing"
	"time"

	. "github.com/onsi/gomega"

	"github.com/candor-dev/candor/internal/fleet/client"
	"github.com/candor-dev/candor/test/support/golden"
)

func parseOptions(env map[string]string, args ...string) (Options, error) {
	var environ []string
	for name, value := range env {
		environ = append(environ, name+"="+value)
	}
	return parse(args, environ, &bytes.Buffer{})
}

func TestDefaults(t *testing.T) {
	g := NewWithT(t)
	options, err := parseOptions(nil)
	g.Expect(err).NotTo(HaveOccurred())
	g.Expect(options.EvidenceGrace).To(Equal(2 * time.Hour))
	g.Expect(options.FindingRetention).To(Equal(125 * 24 * time.Hour))
	g.Expect(options.MetricsBindAddress).To(Equal("0"))
	g.Expect(options.Controllers).To(Equal(map[string]*ControllerOptions{
		"report": {Enabled: true, Workers: 8}, "finding": {Enabled: true, Workers: 8},
		"signalpolicy": {Enabled: true, Workers: 1}, "suppression": {Enabled: true, Workers: 1},
		"operatingpolicy": {Enabled: true, Workers: 1}, "explanation": {Enabled: true, Workers: 32}, "notification": {Enabled: true, Workers: 8},
		"imageupdate": {Enabled: true, Workers: 4}, "pullrequest": {Enabled: true, Workers: 4}, "openreports": {Workers: 1},
		"pipeline": {Enabled: true, Workers: 1}, "collector": {Enabled: true, Workers: 4}, "policy": {Enabled: true, Workers: 4},
		"pipeline-discovery": {Enabled: true, Workers: 1}, "collector-discovery": {Enabled: true, Workers: 1},
		"external-sync": {Enabled: true, Workers: 4}, "tenant-policy": {Enabled: true, Workers: 1},
	}))
	defaults := DefaultOptions()
	g.Expect(defaults.Validate()).To(Succeed())
	g.Expect(defaults.Controllers).To(Equal(options.Controllers))
}

func TestUnknownVariablesAreReported(t *testing.T) {
	g := NewWithT(t)
	options, err := parseOptions(map[string]string{"CANDOR_EVIDENCE_GRAZE": "4h", "CANDOR_EVIDENCE_GRACE": "3h", "CANDOR_VERSION": "1", "OTHER": "x"})
	g.Expect(err).NotTo(HaveOccurred())
	g.Expect(options.UnknownVariables).To(Equal([]string{"CANDOR_EVIDENCE_GRAZE"}))
}

func TestArgumentsTakePrecedenceOverTheEnvironment(t *testing.T) {
	for name, test := range map[string]struct {
		env  map[string]string
		args []string
		want time.Duration
	}{
		"neither":                       {nil, nil, 2 * time.Hour},
		"the environment":               {map[string]string{"CANDOR_EVIDENCE_GRACE": "5m"}, nil, 5 * time.Minute},
		"an argument":                   {nil, []string{"--evidence-grace=7m"}, 7 * time.Minute},
		"an argument with one dash":     {nil, []string{"-evidence-grace", "7m"}, 7 * time.Minute},
		"both":                          {map[string]string{"CANDOR_EVIDENCE_GRACE": "5m"}, []string{"--evidence-grace=7m"}, 7 * time.Minute},
		"a repeated argument":           {nil, []string{"--evidence-grace=7m", "--evidence-grace=8m"}, 8 * time.Minute},
		"a variable without the prefix": {map[string]string{"EVIDENCE_GRACE": "5m"}, nil, 2 * time.Hour},
	} {
		t.Run(name, func(t *testing.T) {
			options, err := parseOptions(test.env, test.args...)
			NewWithT(t).Expect(err).NotTo(HaveOccurred())
			NewWithT(t).Expect(options.EvidenceGrace).To(Equal(test.want))
		})
	}
}

func TestEveryFlagHasAnEnvironmentVariable(t *testing.T) {
	g := NewWithT(t)
	flags, env := map[string]string{}, map[string]string{}
	Flags(func(f *flag.Flag) {
		name := EnvName(f.Name)
		g.Expect(name).To(MatchRegexp(`^CANDOR_[A-Z0-9_]+$`))
		g.Expect(flags).NotTo(HaveKey(name))
		flags[name] = f.Name
		if f.DefValue != "" {
			env[name] = f.DefValue
		}
	})
	g.Expect(flags).To(And(HaveKeyWithValue("CANDOR_LEADER_ELECT", "leader-elect"), HaveKeyWithValue("CANDOR_ENABLE_REPORT_CONTROLLER", "enable-report-controller")))
	options, err := parseOptions(env)
	g.Expect(err).NotTo(HaveOccurred(), "defaults are valid values")
	g.Expect(options.Controllers).To(Equal(DefaultOptions().Controllers))

	options, err = parseOptions(map[string]string{
		"CANDOR_LEADER_ELECT": "true", "CANDOR_POD_NAMESPACE": "candor-system", "CANDOR_ENABLE_REPORT_CONTROLLER": "false", "CANDOR_CONTROLLER_FINDING_MAX_CONCURRENT": "3",
	})
	g.Expect(err).NotTo(HaveOccurred())
	g.Expect(options.LeaderElect).To(BeTrue())
	g.Expect(options.Controllers).To(Equal(map[string]*ControllerOptions{
		"report": {Enabled: false, Workers: 8}, "finding": {Enabled: true, Workers: 3},
		"signalpolicy": {Enabled: true, Workers: 1}, "suppression": {Enabled: true, Workers: 1}, "operatingpolicy": {Enabled: true, Workers: 1},
		"explanation": {Enabled: true, Workers: 32}, "notification": {Enabled: true, Workers: 8},
		"imageupdate": {Enabled: true, Workers: 4}, "pullrequest": {Enabled: true, Workers: 4}, "openreports": {Workers: 1},
		"pipeline": {Enabled: true, Workers: 1}, "collector": {Enabled: true, Workers: 4}, "policy": {Enabled: true, Workers: 4},
		"pipeline-discovery": {Enabled: true, Workers: 1}, "collector-discovery": {Enabled: true, Workers: 1},
		"external-sync": {Enabled: true, Workers: 4}, "tenant-policy": {Enabled: true, Workers: 1},
	}))
}

func TestFlagErrorsContainTheNameValueAndHelp(t *testing.T) {
	for name, test := range map[string]struct {
		env  map[string]string
		args []string
	}{
		"a word instead of a number":     {args: []string{"--webhook-port=https"}},
		"a number instead of a duration": {args: []string{"--evidence-grace=2"}},
		"an invalid boolean":             {args: []string{"--leader-elect=maybe"}},
		"an unknown flag":                {args: []string{"--evidence-grase=2h"}},
		"a flag without a value":         {args: []string{"--webhook-port"}},
		"an argument that is not a flag": {args: []string{"--leader-elect", "false"}},
		"an invalid variable":            {env: map[string]string{"CANDOR_WEBHOOK_PORT": "https"}},
		"two invalid variables":          {env: map[string]string{"CANDOR_WEBHOOK_PORT": "https", "CANDOR_LEADER_ELECT": "maybe"}},
		"a value out of range":           {env: map[string]string{"CANDOR_WEBHOOK_PORT": "70000"}},
	} {
		t.Run(name, func(t *testing.T) {
			_, err := parseOptions(test.env, test.args...)
			NewWithT(t).Expect(err).To(MatchError(golden.Message(t)))
		})
	}
}

func TestHelpListsEveryFlag(t *testing.T) {
	g := NewWithT(t)
	var help bytes.Buffer
	_, err := parse([]string{"--help"}, nil, &help)
	g.Expect(err).To(MatchError(flag.ErrHelp))
	Flags(func(f *flag.Flag) { g.Expect(help.String()).To(ContainSubstring("  -" + f.Name)) })
	g.Expect(help.String()).To(ContainSubstring("-kubeconfig"))
}

func TestValidFlagsAreAccepted(t *testing.T) {
	for name, args := range map[string][]string{
		"the minimum of some options and the maximum of others":  {"--evidence-grace=0", "--finding-retention=1m", "--webhook-port=65535", "--controller-report-max-concurrent=64"},
		"the maximum of some options and the minimum of others":  {"--evidence-grace=24h", "--finding-retention=0", "--webhook-port=1", "--controller-report-max-concurrent=1"},
		"the minimum notification window and digest interval":    {"--notification-window=0", "--digest-interval=1m"},
		"the maximum notification window, with digests disabled": {"--notification-window=10m", "--digest-interval=0", "--notification-allow-cidrs=10.96.0.0/12,127.0.0.0/8"},
		"a negative digest interval":                             {"--digest-interval=-1s"},
		"one controller is enough":                               {"--enable-report-controller=false", "--enable-finding-controller=false", "--enable-signalpolicy-controller=false"},
		"a valid remote validation mode":                         {"--webhook-remote-validate=enforce"},
		"networks with spaces":                                   {"--external-source-allow-cidrs= 10.0.0.0/8 , 127.0.0.0/8,", "--external-source-deny-cidrs=10.1.0.0/16"},
		"a rate of 0":                                            {"--fleet-api-rps=0", "--fleet-api-burst=-1"},
	} {
		t.Run(name, func(t *testing.T) {
			_, err := parseOptions(nil, args...)
			NewWithT(t).Expect(err).NotTo(HaveOccurred())
		})
	}
}

func TestAllInvalidFlagsAreReported(t *testing.T) {
	var disableAll []string
	for _, s := range setups() {
		disableAll = append(disableAll, "--enable-"+s.name+"-controller=false")
	}
	for name, args := range map[string][]string{
		"a window that is too long, and digests that are too frequent": {"--notification-window=11m", "--digest-interval=59s"},
		"an address of the page without a scheme":                      {"--ui-url=candor.example.com"},
		"an invalid network for sinks":                                 {"--notification-allow-cidrs=ten"},
		"a missing CA bundle for sinks":                                {"--notification-ca-bundle=/nowhere/ca.pem"},
		"a missing CA bundle for all clients":                          {"--ca-bundle=/nowhere/ca.pem"},
		"a CA bundle without certificates":                             {"--fleet-ca-file=../../LICENSE"},
		"a negative grace period":                                      {"--evidence-grace=-1s"},
		"a grace period of more than a day":                            {"--evidence-grace=24h1s"},
		"a retention period of less than a minute":                     {"--finding-retention=59s"},
		"a negative number of closed Findings":                         {"--max-closed-findings=-1"},
		"a negative retention period":                                  {"--finding-retention=-1h"},
		"a port of 0":                                                  {"--webhook-port=0"},
		"a lease that is as long as the renew deadline":                {"--leader-election-lease-duration=107s"},
		"a retry period that is longer than the renew deadline":        {"--leader-election-retry-period=108s"},
		"a retry period of 0":                                          {"--leader-election-retry-period=0"},
		"leader election without a namespace":                          {"--leader-elect"},
		"no workers":                                                   {"--controller-report-max-concurrent=0"},
		"too many workers":                                             {"--controller-suppression-max-concurrent=65"},
		"all controllers disabled":                                     disableAll,
		"a short drift interval":                                       {"--drift-interval=1ms"},
		"a collector poll interval of 0":                               {"--collector-poll-interval=0"},
		"an unknown drift policy":                                      {"--pipeline-drift-policy=correct"},
		"an unknown name scope":                                        {"--pipeline-name-scope=ns"},
		"an invalid remote validation mode":                            {"--webhook-remote-validate=on"},
		"a maximum of 0 bytes for pipelines":                           {"--max-pipeline-bytes=0"},
		"a maximum length that the API rejects":                        {"--attribute-value-max=1025"},
		"an invalid allowed network":                                   {"--external-source-allow-cidrs=10.0.0.0/8,ten"},
		"an invalid denied network":                                    {"--external-source-deny-cidrs=10.0.0.1/8"},
		"an invalid selector":                                          {"--external-source-secret-label-selector=a=b=c"},
		"a negative rate":                                              {"--controller-sync-target-rate=-1"},
		"a burst of 0":                                                 {"--controller-sync-target-burst=0"},
		"too many external sync workers":                               {"--controller-sync-max-concurrent=65"},
		"several errors": append([]string{
			"--evidence-grace=25h", "--finding-retention=1s", "--webhook-port=-1", "--leader-election-renew-deadline=1h", "--controller-finding-max-concurrent=-1",
		}, disableAll...),
	} {
		t.Run(name, func(t *testing.T) {
			_, err := parseOptions(nil, args...)
			NewWithT(t).Expect(err).To(MatchError(golden.Message(t)))
		})
	}
}

func TestFleetManagementCredentialsAreReadFromTheEnvironment(t *testing.T) {
	g := NewWithT(t)
	options, err := parseOptions(map[string]string{
		"FLEET_MANAGEMENT_BASE_URL": "https://fleet.example.com", "FLEET_MANAGEMENT_USERNAME": "1", "FLEET_MANAGEMENT_PASSWORD": "secret\n",
	})
	g.Expect(err).NotTo(HaveOccurred())
	g.Expect(options.Fleet.Environment).To(Equal(client.Credentials{BaseURL: "https://fleet.example.com", Username: "1", Password: "secret"}))
	g.Expect(fmt.Sprintf("%v %+v %#v", options, options, options)).NotTo(ContainSubstring("secret"))
	rps, burst := options.Fleet.rateLimit()
	g.Expect([]float64{rps, float64(burst)}).To(Equal([]float64{3, 50}))
}

func TestParseReadsTheProcessEnvironment(t *testing.T) {
	t.Setenv("CANDOR_EVIDENCE_GRACE", "5m")
	options, err := Parse([]string{"--finding-retention=1h"})
	NewWithT(t).Expect(err).NotTo(HaveOccurred())
	NewWithT(t).Expect([]time.Duration{options.EvidenceGrace, options.FindingRetention}).To(Equal([]time.Duration{5 * time.Minute, time.Hour}))
}
