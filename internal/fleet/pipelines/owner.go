// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package pipelines

import (
	"fmt"
	"maps"

	fleetmanagementv1alpha1 "github.com/candor-dev/candor/api/fleetmanagement/v1alpha1"
	fleetclient "github.com/candor-dev/candor/internal/fleet/client"
	"github.com/candor-dev/candor/internal/fleet/lint"
)

// These are the keys in a pipeline's ownership metadata.
const (
	keyManagedBy = "k8s.managed-by"
	keyCluster   = "k8s.cluster"
	keyNamespace = "k8s.namespace"
	keyName      = "k8s.name"
	// keyAdopted marks a pipeline that predates its owning Pipeline. The Pipeline's status.adopted field records the same information, but
	// backups usually do not include the status.
	keyAdopted = "k8s.adopted"
	// Candor only removes these keys.
	keyUID      = "k8s.uid"
	keySpecHash = "k8s.spec-hash"

	managedBy = "candor"
	adopted   = "true"
)

// Owner identifies a Pipeline across clusters.
type Owner struct {
	Cluster, Namespace, Name string
}

// String formats the Owner as "cluster/namespace/name".
func (o Owner) String() string { return o.Cluster + "/" + o.Namespace + "/" + o.Name }

// OwnerOf returns the owner recorded in the live pipeline's metadata and reports whether there is one.
func OwnerOf(live fleetclient.Pipeline) (Owner, bool) {
	text := func(key string) string {
		value, _ := live.Metadata[key].(string)
		return value
	}
	owner := Owner{Cluster: text(keyCluster), Namespace: text(keyNamespace), Name: text(keyName)}
	return owner, owner.Cluster != ""
}

// IsAdopted reports whether the live pipeline's metadata marks it as adopted. An adopted pipeline predates its owning Pipeline.
func IsAdopted(live fleetclient.Pipeline) bool { return live.Metadata[keyAdopted] == adopted }

// IsGrafanaManaged reports whether the live pipeline's source is Grafana. Candor never updates or deletes such a pipeline.
func IsGrafanaManaged(live fleetclient.Pipeline) bool {
	return live.Source != nil && live.Source.Type == fleetmanagementv1alpha1.SourceGrafana
}

// describeSource names the tool behind a source, for use at the start of a sentence.
func describeSource(source *fleetclient.Source) string {
	tool := string(source.Type)
	if source.Type == fleetmanagementv1alpha1.SourceUnspecified {
		tool = "Another tool"
	}
	return fmt.Sprintf("%s (source namespace %q)", tool, lint.Shorten(source.Namespace, maxValueLength))
}

// withOwner returns a copy of p with ownership metadata added. Other metadata is kept.
func withOwner(p fleetclient.Pipeline, owner Owner, existedBefore bool) fleetclient.Pipeline {
	p = WithoutOwner(p)
	if p.Metadata == nil {
		p.Metadata = map[string]any{}
	}
	p.Metadata[keyManagedBy], p.Metadata[keyCluster] = managedBy, owner.Cluster
	p.Metadata[keyNamespace], p.Metadata[keyName] = owner.Namespace, owner.Name
	if existedBefore {
		p.Metadata[keyAdopted] = adopted
	}
	return p
}

// WithoutOwner returns a copy of p with the ownership metadata removed. Other metadata is kept.
func WithoutOwner(p fleetclient.Pipeline) fleetclient.Pipeline {
	p.Metadata = maps.Clone(p.Metadata)
	for _, key := range []string{keyManagedBy, keyCluster, keyNamespace, keyName, keyAdopted, keyUID, keySpecHash} {
		delete(p.Metadata, key)
	}
	return p
}
