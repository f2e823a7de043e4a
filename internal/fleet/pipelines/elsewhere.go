// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package pipelines

import (
	"fmt"
	"strings"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	fleetmanagementv1alpha1 "github.com/candor-dev/candor/api/fleetmanagement/v1alpha1"
	fleetclient "github.com/candor-dev/candor/internal/fleet/client"
	"github.com/candor-dev/candor/internal/fleet/lint"
)

const (
	// mismatchGrace is how long a spec can differ from another cluster's pipeline before that counts as a conflict. A commit reaches the
	// clusters at different times, and Flux is commonly set to reconcile every 10 minutes.
	mismatchGrace = 15 * time.Minute
	// MismatchRecheck is the interval at which the pipelines must be listed during that time.
	MismatchRecheck = 30 * time.Second
	// maxOwnerLength is the maximum length of the cluster and the Pipeline in status.managedElsewhere, in characters.
	maxOwnerLength = 512
)

// follow decides about a name that belongs to the pipeline of another cluster. Only that cluster writes the pipeline.
func (in Input) follow(d Decision, want, named fleetclient.Pipeline) Decision {
	owner, _ := OwnerOf(named)
	elsewhere := &fleetmanagementv1alpha1.ManagedElsewhere{
		Cluster: lint.Shorten(owner.Cluster, maxOwnerLength), Pipeline: lint.Shorten(owner.Namespace+"/"+owner.Name, maxOwnerLength), ID: named.ID,
	}
	fields := Diff(want, named)
	if d.Live != nil {
		if len(fields) > 0 || !in.Owns(*d.Live) {
			return d.nameInUse("Pipeline %s in cluster %s already manages a pipeline named %q. Choose a different spec.name.",
				elsewhere.Pipeline, elsewhere.Cluster, want.Name)
		}
		if ShouldOrphan(in, *d.Live) {
			return d.nameInUse("Pipeline %s in cluster %s already manages an identical pipeline named %q. If that one replaces pipeline %q, "+
				"delete the old pipeline in Grafana. Otherwise, choose a different spec.name.", elsewhere.Pipeline, elsewhere.Cluster, want.Name, d.Live.Name)
		}
		// The other cluster was the first to apply a new name, so the pipeline with the previous name is obsolete.
		d.Duplicates = append(d.Duplicates, d.Live.ID)
		d.Live = nil
	}
	d.Elsewhere = elsewhere
	d.Reason = fleetmanagementv1alpha1.ReasonManagedElsewhere
	if len(fields) == 0 {
		d.Message = DescribeElsewhere(elsewhere, want.Name)
		return d
	}
	elsewhere.MismatchTime = in.mismatchTime()
	if err := CheckWrite(want, &named); err != nil { // the other cluster will not send these contents either
		d.Action, d.Reason, d.Message, d.RetryAfter = Wait, fleetmanagementv1alpha1.ReasonValidationError, err.Error(), in.CheckInterval
		return d
	}
	mismatch := fmt.Sprintf("Pipeline %s in cluster %s manages pipeline %q, which does not match the spec (differences: %s).",
		elsewhere.Pipeline, elsewhere.Cluster, want.Name, strings.Join(fields, ", "))
	if !IsAwaitingChange(elsewhere, in.Now) {
		return d.nameInUse("%s Apply the same spec in both clusters, or choose a different spec.name.", mismatch)
	}
	d.Action, d.RetryAfter = Follow, MismatchRecheck
	d.Message = mismatch + " Candor is waiting for both clusters to have the same spec."
	return d
}

// pendingRename is for a spec whose name no pipeline has. It returns the value for status.managedElsewhere if the Pipeline was in sync with
// a pipeline that another cluster still manages, and otherwise nil.
func (in Input) pendingRename() *fleetmanagementv1alpha1.ManagedElsewhere {
	elsewhere := in.Pipeline.Status.ManagedElsewhere.DeepCopy()
	if elsewhere == nil || in.Pipeline.Status.SyncedHash == "" {
		return nil
	}
	if followed, _ := in.Live.Get(elsewhere.ID); !in.isOwned(followed) {
		return nil
	}

	// A later spec does not restart the wait, because a new name is also the way out of a conflict.
	if elsewhere.MismatchTime == nil {
		elsewhere.MismatchTime = in.mismatchTime()
	}
	return elsewhere
}

// awaitRename creates no second pipeline, because the other cluster may not be allowed to delete the first.
func (in Input) awaitRename(d Decision, want fleetclient.Pipeline) Decision {
	d.Action = Follow
	d.RetryAfter = MismatchRecheck
	d.Elsewhere = in.pendingRename()
	d.Reason = fleetmanagementv1alpha1.ReasonManagedElsewhere
	d.Message = fmt.Sprintf("Pipeline %s in cluster %s manages the pipeline under another name. "+
		"Unless both clusters have the same name by %s, Candor creates pipeline %q.",
		d.Elsewhere.Pipeline, d.Elsewhere.Cluster, d.Elsewhere.MismatchTime.Add(mismatchGrace).UTC().Format(time.RFC3339), want.Name)
	return d
}

// mismatchTime returns the time since which the current spec has differed from the other cluster's pipeline.
func (in Input) mismatchTime() *metav1.Time {
	last := in.Pipeline.Status.ManagedElsewhere
	if last == nil || last.MismatchTime == nil || IsNewSpec(in.Pipeline) {
		return new(metav1.NewTime(in.Now.Truncate(time.Second)))
	}
	return last.MismatchTime
}

// IsAwaitingChange reports whether a spec has differed from another cluster's pipeline so briefly that a change may still be on its way to
// one of the clusters. The first argument can be nil.
func IsAwaitingChange(elsewhere *fleetmanagementv1alpha1.ManagedElsewhere, now time.Time) bool {
	return elsewhere != nil && elsewhere.MismatchTime != nil && now.Sub(elsewhere.MismatchTime.Time) < mismatchGrace
}

// DescribeElsewhere returns the message for a Pipeline whose spec matches the pipeline of another cluster.
func DescribeElsewhere(elsewhere *fleetmanagementv1alpha1.ManagedElsewhere, name string) string {
	return fmt.Sprintf("Remote pipeline %q is in sync and is managed by Pipeline %s in cluster %s.", name, elsewhere.Pipeline, elsewhere.Cluster)
}

// CountedID returns the ID of the pipeline whose collectors p's status counts.
func CountedID(p *fleetmanagementv1alpha1.Pipeline) string {
	if elsewhere := p.Status.ManagedElsewhere; elsewhere != nil {
		return elsewhere.ID
	}
	return p.Status.ID
}
