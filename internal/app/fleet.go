// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package app

import (
	"errors"
	"flag"
	"fmt"
	"strings"
	"time"

	fleetmanagementv1alpha1 "github.com/candor-dev/candor/api/fleetmanagement/v1alpha1"
	"github.com/candor-dev/candor/internal/fleet/client"
)

const flagFleetCAFile = "fleet-ca-file"

// FleetOptions contains the options for Grafana Fleet Management.
type FleetOptions struct {
	// OptIn is true if the controllers are disabled by default.
	OptIn bool
	// CredentialsDir is the mount path of the candor-fleet Secret. The files are read for each request, so changes do not require a
	// restart.
	CredentialsDir string
	// CAFile is the path to a PEM file with additional CA certificates.
	CAFile string
	// RPS and Burst limit the combined request rate of all controllers.
	RPS   float64
	Burst int
	// DriftInterval is how often Candor lists all pipelines to detect changes made by other clients. Zero disables periodic listing.
	DriftInterval time.Duration
	// DriftPolicy is the default for Pipelines that do not set spec.driftPolicy.
	DriftPolicy string
	// NameScope determines how pipeline names are prefixed. Valid values are "none", "namespace" and "cluster".
	NameScope string
	// ClusterID identifies this cluster in ownership metadata. Defaults to the UID of the kube-system namespace.
	ClusterID string
	// RetiredClusterIDs holds the comma-separated IDs of clusters that no longer exist.
	RetiredClusterIDs string
	// GCOrphans controls whether Candor deletes orphaned pipelines. A pipeline is orphaned if this cluster owns it but its Pipeline
	// resource no longer exists.
	GCOrphans bool
	// MaxPipelineBytes is the maximum size of a Pipeline's spec.contents.
	MaxPipelineBytes int
	// WebhookRemoteValidate controls whether Fleet Management validates Pipelines during admission. It is one of remoteOff, remoteWarn or
	// remoteEnforce.
	WebhookRemoteValidate string
	// CollectorPollInterval is the interval at which all collectors are listed.
	CollectorPollInterval time.Duration
	// AttributeValueMax is the maximum length of a remote attribute value, in characters.
	AttributeValueMax int
	// EnforceTenantPolicies controls whether TenantPolicies are enforced.
	EnforceTenantPolicies bool
	// AuthorizeDiscoveries controls whether a discovery's author must have permission to create Pipelines or Collectors in the discovery's
	// target namespace.
	AuthorizeDiscoveries bool

	// Sources contains the options for ExternalAttributeSync sources.
	Sources SourceOptions

	// Environment holds the credentials read from environment variables. Candor falls back to these credentials if CredentialsDir contains
	// none.
	Environment client.Credentials
}

const (
	defaultFleetRPS   = 3
	defaultFleetBurst = 50
)

// Values of --webhook-remote-validate.
const (
	remoteOff     = "off"
	remoteWarn    = "warn"
	remoteEnforce = "enforce"
)

func (o *FleetOptions) addFlags(fs *flag.FlagSet) {
	fs.BoolVar(&o.OptIn, "fleet-opt-in", false, "Disable each Fleet Management controller, except tenant-policy, unless its "+
		"--enable-NAME-controller flag is set to true. The OLM bundle sets this flag.")
	fs.StringVar(&o.CredentialsDir, "fleet-credentials-dir", "/etc/candor/fleet", "Directory containing the credential files (base-url, username and password). The files are read for each request. If the files do not exist, the environment variables FLEET_MANAGEMENT_BASE_URL, FLEET_MANAGEMENT_USERNAME and FLEET_MANAGEMENT_PASSWORD are used.")
	fs.StringVar(&o.CAFile, flagFleetCAFile, "", "PEM file with additional CA certificates for the Fleet Management API.")
	fs.Float64Var(&o.RPS, "fleet-api-rps", defaultFleetRPS, "Maximum number of requests per second to the Fleet Management API. Candor never uses more than 80% of the stack's rate limit. If 0, the default is used.")
	fs.IntVar(&o.Burst, "fleet-api-burst", defaultFleetBurst, "Maximum burst of requests to the Fleet Management API. If 0, the default is used.")
	fs.DurationVar(&o.DriftInterval, "drift-interval", 5*time.Minute, "Interval at which Candor lists all pipelines to detect changes made by other clients. The minimum is 1s. Set to 0 to disable periodic listing.")
	fs.StringVar(&o.DriftPolicy, "pipeline-drift-policy", string(fleetmanagementv1alpha1.DriftCorrect), "Drift policy for Pipelines that do not set spec.driftPolicy: Correct, Warn or Ignore.")
	fs.StringVar(&o.NameScope, "pipeline-name-scope", fleetmanagementv1alpha1.NameScopeNone, "Scope of pipeline names in Fleet Management: none (NAME), namespace (NAMESPACE.NAME) or cluster (CLUSTER-ID.NAMESPACE.NAME).")
	fs.StringVar(&o.ClusterID, "cluster-id", "", "Cluster ID to record in pipeline ownership metadata. Must be unique among the clusters that use the same stack. Defaults to the UID of the kube-system namespace.")
	fs.StringVar(&o.RetiredClusterIDs, "retired-cluster-ids", "", "Comma-separated list of IDs of clusters that no longer exist. Pipelines owned by these clusters are treated as unmanaged, so this cluster can adopt them.")
	fs.BoolVar(&o.GCOrphans, "gc-orphans", false, "Delete a pipeline from Fleet Management if this cluster owns it and its Pipeline resource no longer exists.")
	fs.IntVar(&o.MaxPipelineBytes, "max-pipeline-bytes", 512<<10, "Maximum size in bytes of a Pipeline's spec.contents, from 1 to 1048576.")
	fs.StringVar(&o.WebhookRemoteValidate, "webhook-remote-validate", remoteOff,
		"Mode for validating new and updated Pipelines against the Fleet Management API: "+
			"off, warn (return errors as warnings) or enforce (reject invalid Pipelines). "+
			"If Fleet Management does not respond within 2s, the Pipeline is accepted with a warning. "+
			"Slow responses can make other admission requests time out. Each replica has its own rate limit.")
	fs.DurationVar(&o.CollectorPollInterval, "collector-poll-interval", 2*time.Minute, "Interval at which Candor lists all collectors in Fleet Management. The minimum is 1s.")
	fs.IntVar(&o.AttributeValueMax, "attribute-value-max", 150, "Maximum number of characters in a remote attribute value, from 1 to 1024.")
	fs.BoolVar(&o.EnforceTenantPolicies, "enable-tenant-policy-enforcement", true, "Enforce TenantPolicies. The webhooks check requests from each policy's subjects. The controllers check all resources in namespaces that match the policy's spec.namespaceSelector.")
	fs.BoolVar(&o.AuthorizeDiscoveries, "enforce-cross-namespace-discovery-authz", true, "Reject a PipelineDiscovery or CollectorDiscovery that targets another namespace, unless the user can create Pipelines or Collectors in that namespace. Also reject a PipelineDiscovery unless the user can get Pipelines in all namespaces.")
	o.Sources.addFlags(fs)
}

func (o *FleetOptions) retiredClusters() []string {
	return strings.FieldsFunc(o.RetiredClusterIDs, func(r rune) bool { return r == ',' || r == ' ' })
}

func (o *FleetOptions) readCredentials(lookup func(string) (string, bool)) {
	get := func(name string) string {
		value, _ := lookup(name)
		return strings.TrimSpace(value)
	}
	o.Environment = client.Credentials{
		BaseURL: get("FLEET_MANAGEMENT_BASE_URL"), Username: get("FLEET_MANAGEMENT_USERNAME"), Password: get("FLEET_MANAGEMENT_PASSWORD"),
	}
}

func (o *FleetOptions) validate() error {
	var errs []error
	addError := func(name string, value any, want string) {
		errs = append(errs, fmt.Errorf("--%s=%v: %s", name, value, want))
	}
	if o.DriftInterval != 0 && o.DriftInterval < time.Second {
		addError("drift-interval", o.DriftInterval, "must be 0 or at least 1s")
	}
	if o.CollectorPollInterval < time.Second {
		addError("collector-poll-interval", o.CollectorPollInterval, "must be at least 1s")
	}
	switch fleetmanagementv1alpha1.DriftPolicy(o.DriftPolicy) {
	case fleetmanagementv1alpha1.DriftCorrect, fleetmanagementv1alpha1.DriftWarn, fleetmanagementv1alpha1.DriftIgnore:
	default:
		addError("pipeline-drift-policy", o.DriftPolicy, "must be Correct, Warn or Ignore")
	}
	switch o.NameScope {
	case fleetmanagementv1alpha1.NameScopeNone, fleetmanagementv1alpha1.NameScopeNamespace, fleetmanagementv1alpha1.NameScopeCluster:
	default:
		addError("pipeline-name-scope", o.NameScope, "must be none, namespace or cluster")
	}
	switch o.WebhookRemoteValidate {
	case remoteOff, remoteWarn, remoteEnforce:
	default:
		addError("webhook-remote-validate", o.WebhookRemoteValidate, "must be off, warn or enforce")
	}
	if o.MaxPipelineBytes < 1 || o.MaxPipelineBytes > 1<<20 {
		addError("max-pipeline-bytes", o.MaxPipelineBytes, "must be between 1 and 1048576")
	}
	if o.AttributeValueMax < 1 || o.AttributeValueMax > 1024 {
		addError("attribute-value-max", o.AttributeValueMax, "must be between 1 and 1024")
	}
	_, err := addCAFile(nil, flagFleetCAFile, o.CAFile)
	return errors.Join(append(errs, err, o.Sources.validate())...)
}

// rateLimit returns RPS and Burst. A zero or negative value is replaced with its default.
func (o *FleetOptions) rateLimit() (rps float64, burst int) {
	rps, burst = o.RPS, o.Burst
	if rps <= 0 {
		rps = defaultFleetRPS
	}
	if burst <= 0 {
		burst = defaultFleetBurst
	}
	return rps, burst
}
