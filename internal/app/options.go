// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

// Package app parses the manager's options and sets up its controllers and webhooks.
//
// The table of controllers is in setups.go.
//
// The leader's lease is long, as OpenShift recommends. During an upgrade of a single-node cluster, the API server is unavailable for longer
// than the usual deadline of 10 seconds.
//
// The manager does not detect a second installation. That would require permission to read Leases in every namespace, and any user who can
// create a Lease could prevent Candor from running.
package app

import (
	"errors"
	"flag"
	"fmt"
	"io"
	"os"
	"regexp"
	"slices"
	"strings"
	"time"

	"github.com/go-logr/logr"
	"k8s.io/apimachinery/pkg/api/validate/content"
	"k8s.io/client-go/tools/leaderelection"
	"sigs.k8s.io/controller-runtime/pkg/client/config"
	"sigs.k8s.io/controller-runtime/pkg/log/zap"

	fleetmanagementv1alpha1 "github.com/candor-dev/candor/api/fleetmanagement/v1alpha1"
	"github.com/candor-dev/candor/internal/findings/history"
)

// Version is Candor's version number. Release builds set it at build time.
var Version = "development"

// envPrefix is the prefix for environment variables that set flags. Candor supports these variables because an OLM Subscription cannot pass
// command-line arguments.
const envPrefix = "CANDOR_"

// flagVersion is the name of the --version flag. This flag has no environment variable because CANDOR_VERSION would be mistaken for
// Candor's version number.
const flagVersion = "version"

const flagCABundle = "ca-bundle"

// Options configures the manager.
type Options struct {
	LeaderElect             bool
	LeaderElectionNamespace string
	LeaseDuration           time.Duration
	RenewDeadline           time.Duration
	RetryPeriod             time.Duration

	MetricsBindAddress     string
	MetricsSecure          bool
	VulnerabilityMetrics   bool
	HealthProbeBindAddress string
	PprofBindAddress       string
	EnableHTTP2            bool

	WebhookPort          int
	WebhookCertPath      string
	WebhookCertName      string
	WebhookCertKey       string
	WebhookCertSecret    string
	WebhookService       string
	WebhookConfiguration string

	// PodNamespace, PodName and PodUID identify the manager's pod. Any of them may be empty.
	PodNamespace string
	PodName      string
	PodUID       string

	// ClusterResourceNamespace stores the Findings about cluster-scoped resources and the Secrets of ClusterSignalPolicies.
	ClusterResourceNamespace string
	// EvidenceGrace is how long a Finding can go without a report or a Pod with its image before it is marked Stale.
	EvidenceGrace time.Duration
	// FindingRetention is how long Findings are kept once they are no longer open. If it is zero, Findings are kept indefinitely.
	FindingRetention time.Duration
	// MaxClosedFindings is the number of closed Findings that a namespace keeps. If it is zero, there is no limit.
	MaxClosedFindings int

	// CABundle is the path to a file with additional CA certificates for all HTTP clients.
	CABundle string

	ClusterCertificates ClusterCertificateOptions

	Models      ModelOptions
	ExploitData ExploitDataOptions
	Notify      NotifyOptions

	PullRequests PullRequestOptions
	Fixes        FixesOptions
	Receiver     ReceiverOptions
	Fleet        FleetOptions
	Tracing      bool

	// Pollers holds the options of the providers that fetch their reports from an API, keyed by provider name.
	Pollers map[string]*PollerOptions

	// Controllers holds each controller's options, keyed by controller name.
	Controllers map[string]*ControllerOptions

	Settings Settings
	Memory   Memory

	// UnknownVariables lists the CANDOR_* environment variables that do not correspond to a flag.
	UnknownVariables []string

	// PrintVersion is true if the command should print its version and exit.
	PrintVersion bool

	zap zap.Options
	// olmCertDir is the directory where OLM mounts the webhook certificate.
	olmCertDir string
}

// ControllerOptions configures a single controller.
type ControllerOptions struct {
	Enabled bool
	Workers int
}

// DefaultOptions returns the default options.
func DefaultOptions() Options {
	options := Options{}
	options.addFlags(flag.NewFlagSet("", flag.ContinueOnError))
	return options
}

// Parse reads the options from args, environment variables and the settings directory, in that order of precedence. If a value is invalid,
// the error identifies the flag, variable or key and describes the valid values. Parse exports the settings' proxy and OTEL_ variables, so
// call it before the process sends a request.
func Parse(args []string) (Options, error) {
	options, err := parse(args, os.Environ(), os.Stderr)
	if err != nil {
		return options, err
	}
	for name, value := range options.Settings.exported {
		if err := os.Setenv(name, value); err != nil {
			return options, fmt.Errorf("%s: %s: %w", settingsConfigMap, name, err)
		}
	}
	return options, nil
}

func parse(args, environ []string, help io.Writer) (Options, error) {
	lookup := newEnvLookup(environ)
	var options Options
	fs := flag.NewFlagSet("candor", flag.ContinueOnError)
	fs.SetOutput(io.Discard)
	options.addFlags(fs)
	config.RegisterFlags(fs)
	options.UnknownVariables = unknownVariables(fs, environ)
	options.Models.readKeys(lookup)
	options.Fleet.readCredentials(lookup)
	if err := applyEnv(fs, lookup); err != nil {
		return options, err
	}
	if err := fs.Parse(args); errors.Is(err, flag.ErrHelp) {
		fs.SetOutput(help)
		fs.PrintDefaults()
		return options, flag.ErrHelp
	} else if err != nil {
		return options, addFlagUsage(fs, err)
	}
	if err := options.Settings.apply(fs, lookup); err != nil {
		return options, err
	}
	options.Tracing = isTracingEnabled(options.Settings.extendLookup(lookup))
	if options.Fleet.OptIn {
		options.disableFleetControllers(func(name string) bool {
			return isFlagSet(fs, lookup, name) || slices.Contains(options.Settings.Applied, EnvName(name))
		})
	}
	var err error
	options.Memory, err = readMemory(lookup)
	if err != nil {
		return options, err
	}
	if fs.NArg() > 0 {
		return options, fmt.Errorf("unexpected argument %q: specify flags as --name=value", fs.Arg(0))
	}
	return options, options.Settings.nameKeys(options.Validate())
}

// isFlagSet reports whether an argument or an environment variable sets the flag.
func isFlagSet(fs *flag.FlagSet, lookup func(string) (string, bool), name string) bool {
	_, isSet := lookup(EnvName(name))
	fs.Visit(func(f *flag.Flag) { isSet = isSet || f.Name == name })
	return isSet
}

// disableFleetControllers disables the Fleet Management controllers whose flags are not set. The tenant-policy controller stays enabled
// because it only validates resources.
func (o *Options) disableFleetControllers(isSet func(flagName string) bool) {
	for _, name := range ControllerNames()[fleetmanagementv1alpha1.GroupVersion.Group] {
		if name != "tenant-policy" && !isSet("enable-"+name+"-controller") {
			o.Controllers[name].Enabled = false
		}
	}
}

func (o *Options) addFlags(fs *flag.FlagSet) {
	fs.BoolVar(&o.PrintVersion, flagVersion, false, "Print the version and exit.")
	fs.StringVar(&o.Settings.Dir, flagSettingsDir, defaultSettingsDir, "Mount path of the optional ConfigMap candor-settings, whose keys "+
		"are the names of environment variables. Flags and environment variables take precedence. Changes require a restart.")
	fs.BoolVar(&o.LeaderElect, "leader-elect", false, "Enable leader election. Only the leader runs controllers.")
	fs.StringVar(&o.LeaderElectionNamespace, "leader-election-namespace", "", "Namespace of the leader election lease. Defaults to the pod's namespace.")
	fs.DurationVar(&o.LeaseDuration, "leader-election-lease-duration", 137*time.Second, "How long standby replicas wait before acquiring a lease that has not been renewed.")
	fs.DurationVar(&o.RenewDeadline, "leader-election-renew-deadline", 107*time.Second, "How long the leader keeps trying to renew its lease before exiting.")
	fs.DurationVar(&o.RetryPeriod, "leader-election-retry-period", 26*time.Second, "Time between attempts to acquire or renew the lease.")
	fs.StringVar(&o.MetricsBindAddress, "metrics-bind-address", "0", "Address of the metrics endpoint, for example :8443. Set to 0 to disable the endpoint.")
	fs.BoolVar(&o.MetricsSecure, "metrics-secure", true, "Serve metrics over HTTPS, and only to clients that are authorized to read /metrics. If false, any client can read metrics over HTTP.")
	fs.BoolVar(&o.VulnerabilityMetrics, "vulnerability-metrics", false, "Export two series for each of up to 1,000 open vulnerabilities, for alerts and a dashboard across clusters.")
	fs.StringVar(&o.HealthProbeBindAddress, "health-probe-bind-address", ":8081", "Address on which the /healthz and /readyz probes are served. Set to 0 to disable the probes.")
	fs.StringVar(&o.PprofBindAddress, "pprof-bind-address", "0", "Address on which pprof profiles are served at /debug/pprof, for example 127.0.0.1:6060. Clients are not authenticated. Set to 0 to disable profiling.")
	fs.IntVar(&o.WebhookPort, "webhook-port", 9443, "Port for the admission webhooks.")
	fs.StringVar(&o.WebhookCertPath, "webhook-cert-path", "", "Directory containing the admission webhook certificate. Defaults to the certificate directory mounted by OLM, if present.")
	fs.StringVar(&o.WebhookCertName, "webhook-cert-name", "tls.crt", "File name of the certificate in --webhook-cert-path.")
	fs.StringVar(&o.WebhookCertKey, "webhook-cert-key", "tls.key", "File name of the private key in --webhook-cert-path.")
	fs.StringVar(&o.WebhookCertSecret, "webhook-cert-secret", "", "Name of an existing Secret in the pod's namespace. The manager creates a certificate for the admission webhooks and stores it in this Secret. If empty, no certificate is created.")
	fs.StringVar(&o.WebhookService, "webhook-service", "candor-webhook-service", "Name of the Service for the admission webhooks. The manager issues the webhook certificate for this Service's DNS name.")
	fs.StringVar(&o.WebhookConfiguration, "webhook-configuration", "candor-validating-webhook-configuration", "Name of the ValidatingWebhookConfiguration to inject the generated CA certificate into.")
	fs.StringVar(&o.PodNamespace, "pod-namespace", "", "Namespace of the manager's pod. Detected automatically when the manager runs in a cluster.")
	fs.StringVar(&o.ClusterResourceNamespace, "cluster-resource-namespace", "",
		"Namespace for the Findings about cluster-scoped resources, and for the Secrets of ClusterSignalPolicies. "+
			"Only administrators should have access to this namespace. Defaults to the pod's namespace.")
	fs.StringVar(&o.PodName, "pod-name", "", "Name of the manager's pod, used for recording events. If empty, no events are recorded on the pod.")
	fs.StringVar(&o.PodUID, "pod-uid", "", "UID of the manager's pod, used for recording events.")
	fs.BoolVar(&o.EnableHTTP2, "enable-http2", false, "Enable HTTP/2 for the metrics server.")
	fs.DurationVar(&o.EvidenceGrace, "evidence-grace", 2*time.Hour, "How long a Finding can go without a report or a Pod with its image before it is marked Stale, and a container without a report before it gets a coverage Finding. Must be between 0 and 24h.")
	fs.DurationVar(&o.FindingRetention, "finding-retention", history.DefaultRetention,
		"How long to keep Findings that are no longer open. The default is 125 days. A longer period also applies to the fixed entries of "+
			"open Findings. The minimum is 1m. Set to 0 to keep both indefinitely.")
	fs.IntVar(&o.MaxClosedFindings, "max-closed-findings", 1000,
		"Number of resolved Findings to keep in each namespace, and separately of Stale and OutOfPolicy Findings. "+
			"Repeated runs are deleted first, and fixes last. If this flag or --finding-retention is 0, there is no limit, and all runs are kept.")
	fs.StringVar(&o.CABundle, flagCABundle, "", "PEM file with additional CA certificates for LLM services, notification sinks, exploit data, image registries, Git servers, RHACS, Fleet Management and HTTP sources. Changes to the file apply without a restart.")
	o.ClusterCertificates.addFlags(fs)
	o.Models.addFlags(fs)
	o.ExploitData.addFlags(fs)
	o.Notify.addFlags(fs)
	o.PullRequests.addFlags(fs)
	o.Fixes.addFlags(fs)
	o.Receiver.addFlags(fs)
	o.Fleet.addFlags(fs)
	o.addPollerFlags(fs)
	o.olmCertDir = olmCertDir
	o.Controllers = map[string]*ControllerOptions{}
	for _, s := range setups() {
		c := &ControllerOptions{}
		o.Controllers[s.name] = c
		fs.BoolVar(&c.Enabled, "enable-"+s.name+"-controller", !s.isOptional, "Run the "+s.name+" controller: "+s.description+".")
		usage := "Maximum number of concurrent reconciliations for the " + s.name + " controller, from 1 to 64."
		if s.name == "explanation" {
			usage += " Each reconciliation sends one LLM request, so this flag caps spec.model.maxConcurrent in the OperatingPolicy."
		} else if s.workers > 1 {
			usage += " One namespace can use half of them."
		}
		fs.IntVar(&c.Workers, s.workersFlag(), s.workers, usage)
	}
	o.zap.BindFlags(fs)
}

// newEnvLookup returns a function that behaves like os.LookupEnv but reads from environ.
func newEnvLookup(environ []string) func(string) (string, bool) {
	variables := map[string]string{}
	for _, variable := range environ {
		name, value, _ := strings.Cut(variable, "=")
		variables[name] = value
	}
	return func(name string) (string, bool) {
		value, set := variables[name]
		return value, set
	}
}

// EnvName returns the name of the environment variable for a flag.
func EnvName(flagName string) string {
	return envPrefix + strings.ToUpper(strings.ReplaceAll(flagName, "-", "_"))
}

func applyEnv(fs *flag.FlagSet, lookup func(string) (string, bool)) error {
	var errs []error
	fs.VisitAll(func(f *flag.Flag) {
		value, set := lookup(EnvName(f.Name))
		if !set || f.Name == flagVersion {
			return
		}
		if err := f.Value.Set(value); err != nil {
			errs = append(errs, fmt.Errorf("%s=%q: must be %s. %s", EnvName(f.Name), value, describeValidValues(f.Value), f.Usage))
		}
	})
	return errors.Join(errs...)
}

// describeValidValues describes the values that a flag accepts, for example "true or false".
func describeValidValues(value flag.Value) string {
	getter, ok := value.(flag.Getter)
	if !ok {
		return "valid"
	}
	switch getter.Get().(type) {
	case bool:
		return "true or false"
	case time.Duration:
		return "a duration such as 90s or 2h"
	case int:
		return "a whole number"
	case float64:
		return "a number"
	default:
		return "valid"
	}
}

// unknownVariables returns the names of the CANDOR_* variables in environ that do not correspond to a flag.
func unknownVariables(fs *flag.FlagSet, environ []string) []string {
	known := map[string]bool{EnvName(flagVersion): true}
	fs.VisitAll(func(f *flag.Flag) { known[EnvName(f.Name)] = true })
	var unknown []string
	for _, variable := range environ {
		if name, _, _ := strings.Cut(variable, "="); strings.HasPrefix(name, envPrefix) && !known[name] {
			unknown = append(unknown, name)
		}
	}
	return unknown
}

var flagNamePattern = regexp.MustCompile(`for (?:boolean )?(?:flag )?-([a-z0-9-]+)`)

// addFlagUsage extends a flag parsing error with the flag's valid values and usage text.
func addFlagUsage(fs *flag.FlagSet, err error) error {
	if match := flagNamePattern.FindStringSubmatch(err.Error()); match != nil {
		if f := fs.Lookup(match[1]); f != nil {
			message := strings.Replace(err.Error(), f.Name+": parse error", "-"+f.Name+": must be "+describeValidValues(f.Value), 1)
			return fmt.Errorf("%s. %s Default: %s", message, f.Usage, f.DefValue)
		}
	}
	return fmt.Errorf("%w; use --help to list all flags", err)
}

// Validate returns an error that describes every invalid option.
func (o *Options) Validate() error {
	var errs []error
	addError := func(name string, value any, want string) {
		errs = append(errs, fmt.Errorf("--%s=%v: %s", name, value, want))
	}
	if o.EvidenceGrace < 0 || o.EvidenceGrace > 24*time.Hour {
		addError("evidence-grace", o.EvidenceGrace, "must be between 0 and 24h")
	}
	if o.FindingRetention != 0 && o.FindingRetention < time.Minute {
		addError("finding-retention", o.FindingRetention, "must be 0 (keep Findings forever) or at least 1m")
	}
	if o.MaxClosedFindings < 0 {
		addError("max-closed-findings", o.MaxClosedFindings, "must be 0 (no limit) or positive")
	}
	if name := o.ClusterResourceNamespace; name != "" && len(content.IsDNS1123Label(name)) > 0 {
		addError("cluster-resource-namespace", name, "must be the name of a namespace")
	}
	if o.WebhookPort < 1 || o.WebhookPort > 65535 {
		addError("webhook-port", o.WebhookPort, "must be between 1 and 65535")
	}
	if o.LeaseDuration < time.Second || o.RenewDeadline >= o.LeaseDuration {
		addError("leader-election-lease-duration", o.LeaseDuration, fmt.Sprintf(
			"must be at least 1s and longer than --leader-election-renew-deadline=%s", o.RenewDeadline))
	}
	if o.RetryPeriod <= 0 || float64(o.RenewDeadline) <= leaderelection.JitterFactor*float64(o.RetryPeriod) {
		addError("leader-election-retry-period", o.RetryPeriod, fmt.Sprintf(
			"must be greater than 0 and less than --leader-election-renew-deadline=%s divided by %.1f", o.RenewDeadline, leaderelection.JitterFactor))
	}
	if o.LeaderElect && o.leaseNamespace() == "" {
		addError("leader-elect", true, "outside a cluster, set --leader-election-namespace to the namespace of the lease")
	}
	if _, err := addCAFile(nil, flagCABundle, o.CABundle); err != nil {
		errs = append(errs, err)
	}
	errs = append(errs, o.validatePollers())
	_, err := o.webhookCertificate()
	return errors.Join(append(errs, err, o.Models.validate(), o.ExploitData.validate(), o.Notify.validate(), o.Fixes.validate(),
		o.PullRequests.validate(), o.validateReceiver(), o.Fleet.validate(), o.validateControllers())...)
}

func (o *Options) validateControllers() error {
	var errs []error
	enabled := false
	for _, s := range setups() {
		c := o.Controllers[s.name]
		enabled = enabled || o.disablingFlag(s) == ""
		if c.Workers < 1 || c.Workers > 64 {
			errs = append(errs, fmt.Errorf("--%s=%d: must be between 1 and 64", s.workersFlag(), c.Workers))
		}
	}
	if !enabled {
		errs = append(errs, errors.New("all controllers are disabled: enable at least one with --enable-NAME-controller"))
	}
	return errors.Join(errs...)
}

// Logger returns a logger with the configured level and format.
func (o *Options) Logger() logr.Logger { return withLazyValues(newUnsampledLogger(&o.zap)) }

// Flags calls visit for every flag, in lexicographical order.
func Flags(visit func(*flag.Flag)) {
	fs := flag.NewFlagSet("candor", flag.ContinueOnError)
	var options Options
	options.addFlags(fs)
	config.RegisterFlags(fs)
	fs.VisitAll(visit)
}
