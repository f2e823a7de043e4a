// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package app

import (
	"bytes"
	"flag"
	"fmt"
	"strings"
	"testing"
	"time"

	. "github.com/onsi/gomega"

	"github.com/candor-dev/candor/internal/fleet/client"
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
	g.Expect(options.FindingRetention).To(Equal(30 * 24 * time.Hour))
	g.Expect(options.MetricsBindAddress).To(Equal("0"))
	g.Expect(options.Controllers).To(Equal(map[string]*ControllerOptions{
		"report": {Enabled: true, Workers: 8}, "finding": {Enabled: true, Workers: 8},
		"signalpolicy": {Enabled: true, Workers: 1}, "suppression": {Enabled: true, Workers: 1},
		"operatingpolicy": {Enabled: true, Workers: 1}, "explanation": {Enabled: true, Workers: 8}, "notification": {Enabled: true, Workers: 8}, "openreports": {Workers: 1},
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
		"explanation": {Enabled: true, Workers: 8}, "notification": {Enabled: true, Workers: 8}, "openreports": {Workers: 1},
		"pipeline": {Enabled: true, Workers: 1}, "collector": {Enabled: true, Workers: 4}, "policy": {Enabled: true, Workers: 4},
		"pipeline-discovery": {Enabled: true, Workers: 1}, "collector-discovery": {Enabled: true, Workers: 1},
		"external-sync": {Enabled: true, Workers: 4}, "tenant-policy": {Enabled: true, Workers: 1},
	}))
}

func TestFlagErrorsContainTheNameValueAndHelp(t *testing.T) {
	for name, test := range map[string]struct {
		env  map[string]string
		args []string
		want string
	}{
		"a word instead of a number": {
			nil,
			[]string{"--webhook-port=https"},
			`invalid value "https" for flag -webhook-port: parse error. --webhook-port: Port for the admission webhooks. Default: 9443`,
		},
		"a number instead of a duration": {
			nil,
			[]string{"--evidence-grace=2"},
			`invalid value "2" for flag -evidence-grace: parse error. --evidence-grace: How long a Finding can go without a report before it becomes Stale, from 0 to 24h. Default: 2h0m0s`,
		},
		"an invalid boolean": {
			nil,
			[]string{"--leader-elect=maybe"},
			`invalid boolean value "maybe" for -leader-elect: parse error. --leader-elect: Elect a leader among the replicas. Only the leader runs controllers. Default: false`,
		},
		"an unknown flag":                {nil, []string{"--evidence-grase=2h"}, `flag provided but not defined: -evidence-grase; use --help to list all flags`},
		"a flag without a value":         {nil, []string{"--webhook-port"}, `flag needs an argument: -webhook-port; use --help to list all flags`},
		"an argument that is not a flag": {nil, []string{"--leader-elect", "false"}, `unexpected argument "false": specify flags as --name=value`},
		"an invalid variable": {
			map[string]string{"CANDOR_WEBHOOK_PORT": "https"}, nil, `environment variable CANDOR_WEBHOOK_PORT: "https" is not a whole number: Port for the admission webhooks.`,
		},
		"two invalid variables": {
			map[string]string{"CANDOR_WEBHOOK_PORT": "https", "CANDOR_LEADER_ELECT": "maybe"},
			nil,
			"environment variable CANDOR_LEADER_ELECT: \"maybe\" is not true or false: Elect a leader among the replicas. Only the leader runs controllers.\n" +
				`environment variable CANDOR_WEBHOOK_PORT: "https" is not a whole number: Port for the admission webhooks.`,
		},
		"a value out of range": {
			map[string]string{"CANDOR_WEBHOOK_PORT": "70000"}, nil, `--webhook-port=70000: must be between 1 and 65535`,
		},
	} {
		t.Run(name, func(t *testing.T) {
			_, err := parseOptions(test.env, test.args...)
			NewWithT(t).Expect(err).To(MatchError(test.want))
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

func TestAllInvalidFlagsAreReported(t *testing.T) {
	var disableAll []string
	for _, s := range setups() {
		disableAll = append(disableAll, "--enable-"+s.name+"-controller=false")
	}
	const (
		grace       = "must be between 0 and 24h"
		retention   = "must be 0 (keep Findings forever) or at least 1m"
		workers     = "must be between 1 and 64"
		allDisabled = "all controllers are disabled: enable at least one with --enable-NAME-controller"
	)
	lease := func(lease, renew string) string {
		return "--leader-election-lease-duration=" + lease + ": must be at least 1s and longer than --leader-election-renew-deadline=" + renew
	}
	retry := func(retry, renew string) string {
		return "--leader-election-retry-period=" + retry +
			": must be greater than 0 and less than --leader-election-renew-deadline=" + renew + " divided by 1.2"
	}
	for name, test := range map[string]struct {
		args []string
		want []string
	}{
		"the minimum of some options and the maximum of others":  {[]string{"--evidence-grace=0", "--finding-retention=1m", "--webhook-port=65535", "--controller-report-max-concurrent=64"}, nil},
		"the maximum of some options and the minimum of others":  {[]string{"--evidence-grace=24h", "--finding-retention=0", "--webhook-port=1", "--controller-report-max-concurrent=1"}, nil},
		"the minimum notification window and digest interval":    {[]string{"--notification-window=0", "--digest-interval=1m"}, nil},
		"the maximum notification window, with digests disabled": {[]string{"--notification-window=10m", "--digest-interval=0", "--notification-allow-cidrs=10.96.0.0/12,127.0.0.0/8"}, nil},
		"a negative digest interval":                             {[]string{"--digest-interval=-1s"}, nil},
		"a window that is too long, and digests that are too frequent": {
			[]string{"--notification-window=11m", "--digest-interval=59s"},
			[]string{"--notification-window=11m0s: must be between 0s and 10m", "--digest-interval=59s: must be 0 or at least 1m"},
		},
		"an invalid network for sinks": {
			[]string{"--notification-allow-cidrs=ten"},
			[]string{`--notification-allow-cidrs=ten: allow: "ten" is not a valid CIDR: use a format such as 10.0.0.0/8 or fd00::/8`},
		},
		"a missing CA bundle for sinks":                         {[]string{"--notification-ca-bundle=/nowhere/ca.pem"}, []string{"--notification-ca-bundle: open /nowhere/ca.pem: no such file or directory"}},
		"a negative grace period":                               {[]string{"--evidence-grace=-1s"}, []string{"--evidence-grace=-1s: " + grace}},
		"a grace period of more than a day":                     {[]string{"--evidence-grace=24h1s"}, []string{"--evidence-grace=24h0m1s: " + grace}},
		"a retention period of less than a minute":              {[]string{"--finding-retention=59s"}, []string{"--finding-retention=59s: " + retention}},
		"a negative retention period":                           {[]string{"--finding-retention=-1h"}, []string{"--finding-retention=-1h0m0s: " + retention}},
		"a port of 0":                                           {[]string{"--webhook-port=0"}, []string{"--webhook-port=0: must be between 1 and 65535"}},
		"a lease that is as long as the renew deadline":         {[]string{"--leader-election-lease-duration=107s"}, []string{lease("1m47s", "1m47s")}},
		"a retry period that is longer than the renew deadline": {[]string{"--leader-election-retry-period=108s"}, []string{retry("1m48s", "1m47s")}},
		"a retry period of 0":                                   {[]string{"--leader-election-retry-period=0"}, []string{retry("0s", "1m47s")}},
		"leader election without a namespace": {
			[]string{"--leader-elect"}, []string{"--leader-elect=true: outside a cluster, set --leader-election-namespace to the namespace of the lease"},
		},
		"no workers":       {[]string{"--controller-report-max-concurrent=0"}, []string{"--controller-report-max-concurrent=0: " + workers}},
		"too many workers": {[]string{"--controller-suppression-max-concurrent=65"}, []string{"--controller-suppression-max-concurrent=65: " + workers}},
		"one controller is enough": {
			[]string{"--enable-report-controller=false", "--enable-finding-controller=false", "--enable-signalpolicy-controller=false"}, nil,
		},
		"all controllers disabled": {
			disableAll, []string{allDisabled},
		},
		"a short drift interval":                {[]string{"--drift-interval=1ms"}, []string{"--drift-interval=1ms: must be 0 or at least 1s"}},
		"a collector poll interval of 0":        {[]string{"--collector-poll-interval=0"}, []string{"--collector-poll-interval=0s: must be at least 1s"}},
		"an unknown drift policy":               {[]string{"--pipeline-drift-policy=correct"}, []string{"--pipeline-drift-policy=correct: must be Correct, Warn or Ignore"}},
		"an unknown name scope":                 {[]string{"--pipeline-name-scope=ns"}, []string{`--pipeline-name-scope=ns: must be one of "none", "namespace" or "cluster"`}},
		"an invalid remote validation mode":     {[]string{"--webhook-remote-validate=on"}, []string{`--webhook-remote-validate=on: must be one of "off", "warn" or "enforce"`}},
		"a valid remote validation mode":        {[]string{"--webhook-remote-validate=enforce"}, nil},
		"a maximum of 0 bytes for pipelines":    {[]string{"--max-pipeline-bytes=0"}, []string{"--max-pipeline-bytes=0: must be between 1 and 1048576"}},
		"a maximum length that the API rejects": {[]string{"--attribute-value-max=1025"}, []string{"--attribute-value-max=1025: must be between 1 and 1024"}},
		"an invalid allowed network":            {[]string{"--external-source-allow-cidrs=10.0.0.0/8,ten"}, []string{`--external-source-allow-cidrs=10.0.0.0/8,ten: allow: "ten" is not a valid CIDR: use a format such as 10.0.0.0/8 or fd00::/8`}},
		"an invalid denied network":             {[]string{"--external-source-deny-cidrs=10.0.0.1/8"}, []string{`--external-source-deny-cidrs=10.0.0.1/8: deny: "10.0.0.1/8" has host bits set: use 10.0.0.0/8`}},
		"networks with spaces":                  {[]string{"--external-source-allow-cidrs= 10.0.0.0/8 , 127.0.0.0/8,", "--external-source-deny-cidrs=10.1.0.0/16"}, nil},
		"an invalid selector":                   {[]string{"--external-source-secret-label-selector=a=b=c"}, []string{"--external-source-secret-label-selector=a=b=c: must be a label selector: found '=', expected: ',' or 'end of string'"}},
		"a negative rate":                       {[]string{"--controller-sync-target-rate=-1"}, []string{"--controller-sync-target-rate=-1: must not be negative"}},
		"a burst of 0":                          {[]string{"--controller-sync-target-burst=0"}, []string{"--controller-sync-target-burst=0: must be at least 1"}},
		"too many external sync workers":        {[]string{"--controller-sync-max-concurrent=65"}, []string{"--controller-sync-max-concurrent=65: must be between 1 and 64"}},
		"a rate of 0":                           {[]string{"--fleet-api-rps=0", "--fleet-api-burst=-1"}, nil},
		"several errors": {
			append([]string{
				"--evidence-grace=25h", "--finding-retention=1s", "--webhook-port=-1", "--leader-election-renew-deadline=1h", "--controller-finding-max-concurrent=-1",
			}, disableAll...),
			[]string{
				"--evidence-grace=25h0m0s: " + grace, "--finding-retention=1s: " + retention, "--webhook-port=-1: must be between 1 and 65535",
				lease("2m17s", "1h0m0s"), "--controller-finding-max-concurrent=-1: " + workers, allDisabled,
			},
		},
	} {
		t.Run(name, func(t *testing.T) {
			_, err := parseOptions(nil, test.args...)
			if test.want == nil {
				NewWithT(t).Expect(err).NotTo(HaveOccurred())
				return
			}
			NewWithT(t).Expect(err).To(MatchError(strings.Join(test.want, "\n")))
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
