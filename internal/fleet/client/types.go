// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package client

import (
	"time"

	fleetmanagementv1alpha1 "github.com/candor-dev/candor/api/fleetmanagement/v1alpha1"
)

// Pipeline is a configuration pipeline in Fleet Management.
type Pipeline struct {
	ID, Name, Contents string
	Matchers           []string
	Enabled            bool
	// ConfigType is the type of the pipeline's configuration. It is never empty.
	ConfigType fleetmanagementv1alpha1.ConfigType
	// Source is nil if the pipeline has no source.
	Source *Source
	// Metadata holds arbitrary key-value pairs. Updating the pipeline replaces all of its metadata.
	Metadata             map[string]any
	CreatedAt, UpdatedAt time.Time
}

// Source is the origin of a pipeline: Git, Terraform or Grafana.
type Source struct {
	Type      fleetmanagementv1alpha1.SourceType
	Namespace string
}

// Collector is a collector in Fleet Management.
type Collector struct {
	ID, Name string
	// Enabled is nil if Fleet Management does not return the field.
	Enabled *bool
	// Type is "Alloy", "OpenTelemetryCollector" or "Unspecified".
	Type                                   string
	LocalAttributes, RemoteAttributes      map[string]string
	CreatedAt, UpdatedAt, MarkedInactiveAt time.Time
	// State is populated only if the stack supports version 2 of the API.
	State CollectorState
}

// CollectorState is the state that a collector reports.
type CollectorState struct {
	// Health is "healthy", "warning" or "error".
	Health string
	// LastSeen is the time of the last heartbeat.
	LastSeen time.Time
	// Config is the overall state of the collector's remote configuration: "APPLIED", "APPLYING" or "FAILED". It is empty if the state is
	// unknown.
	Config string
	// ConfigError is the collector's error message, truncated to 512 bytes. It is set if Config is "FAILED".
	ConfigError string
	// RecentChange is the last change to the collector, unless the state covers it. Only the cache sets it.
	RecentChange *CollectorChange
}

// ReportDelay is the time after a change from which a collector's state is about that change. By default, Alloy polls once a minute. The
// poll that fetches a change still reports the previous state, and loading the change takes further time.
const ReportDelay = 2 * time.Minute

// Covers reports whether the state is recent enough to include the result of a change at the given time.
func (s CollectorState) Covers(changed time.Time) bool {
	return s.LastSeen.Sub(changed) >= ReportDelay
}

// CollectorChange is a change that can affect which pipelines a collector receives.
type CollectorChange struct {
	Time time.Time
	// Keys lists the remote attributes that have changed. It is nil if any pipeline can be affected.
	Keys []string
}

// These are the possible states of a remote configuration.
const (
	ConfigApplied  = "APPLIED"
	ConfigApplying = "APPLYING"
	ConfigFailed   = "FAILED"
)

// OpKind defines how an Op changes an attribute.
type OpKind int

// Kinds of operations.
const (
	OpAdd OpKind = iota
	OpReplace
	OpRemove
)

// Op changes one remote attribute of a collector.
type Op struct {
	Kind OpKind
	Key  string
	// Value is the attribute's new value. For OpRemove, Value is the value that the attribute is expected to have. In that case, an empty
	// string matches any value.
	Value string
	// Old is the current value that OpReplace expects. If Old is nil, the value is replaced unconditionally.
	Old *string
}

// Limits holds a stack's limits on collectors, pipelines and requests per second. Unknown limits are zero.
type Limits struct {
	Collectors, Pipelines int64
	// APIRequestsPerSecond is the combined limit for all clients of the stack.
	APIRequestsPerSecond float64
}
