// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package reader

import (
	"cmp"
	"regexp"
	"strconv"
	"strings"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"

	"github.com/candor-dev/candor/internal/findings"
)

// Kinds that the reader treats specially.
const (
	PodKind                   = "Pod"
	DeploymentKind            = "Deployment"
	replicaSetKind            = "ReplicaSet"
	replicationControllerKind = "ReplicationController"
	jobKind                   = "Job"
)

// ObjectKinds lists the kinds that can be a revision of a workload. Their API groups are in findings.WorkloadKinds.
var ObjectKinds = []string{DeploymentKind, jobKind, replicaSetKind, replicationControllerKind}

// ObjectFields lists the paths that ObjectOf reads in addition to the name, labels, annotations, owners and creation time.
var ObjectFields = []string{
	"metadata.deletionTimestamp", "spec.replicas", "spec.parallelism", "status.replicas", "status.active",
}

// JobFields lists the further paths that ObjectOf reads in a Job.
var JobFields = []string{"status.conditions.type", "status.conditions.status", "status.conditions.lastTransitionTime"}

// Ref identifies a resource within a namespace.
type Ref struct{ Kind, Name string }

// String formats r for messages, such as "ReplicaSet web-6d5f7c8b9".
func (r Ref) String() string { return r.Kind + " " + r.Name }

// Object is a resource of one of the ObjectKinds.
type Object struct {
	Ref
	// Owner is the resource that the object is a revision of. It is zero if the object is a workload.
	Owner Ref
	// Number is the revision number, or zero if there is none.
	Number  int
	Created time.Time
	// Finished is the time when a Job succeeded or failed, or zero.
	Finished time.Time
	// HasReplicas is true if the object has pods or is about to create them.
	HasReplicas, IsTerminating bool
	// IsScanRequest is true for a Job with which an ImageUpdate requests a scan. Such a Job belongs to no workload.
	IsScanRequest bool
}

// ObjectOf reads an Object from a resource of one of the ObjectKinds.
func ObjectOf(resource *unstructured.Unstructured) Object {
	o := Object{
		Ref: Ref{resource.GetKind(), resource.GetName()}, Owner: ControllerOf(resource), Number: findings.RevisionNumber(resource),
		Created: resource.GetCreationTimestamp().Time, IsTerminating: resource.GetDeletionTimestamp() != nil,
	}
	for _, path := range [][]string{{"spec", "replicas"}, {"status", "replicas"}, {"status", "active"}} {
		count, _, _ := unstructured.NestedNumberAsFloat64(resource.Object, path...)
		o.HasReplicas = o.HasReplicas || count > 0
	}
	if o.Kind == jobKind {
		o.Finished = jobFinishTime(resource)
	}
	isOwnedByCandor := o.Owner.Kind == "ImageUpdate" || o.Owner.Kind == "ClusterSignalPolicy"
	if o.Kind == jobKind && isOwnedByCandor && !o.HasReplicas {
		// Tenants can copy an owner reference, so the Job is ignored only while it cannot start a pod. Kueue may resume it.
		parallelism, isSet, _ := unstructured.NestedNumberAsFloat64(resource.Object, "spec", "parallelism")
		o.IsScanRequest = isSet && parallelism == 0
	}
	if o.Kind == DeploymentKind { // a Deployment is a workload even if an operator controls it
		o.Owner, o.Number = readKnativeRevision(resource)
	}
	return o
}

// knativeRevisionName matches the names that Knative generates for the Revisions of a Service.
var knativeRevisionName = regexp.MustCompile(`^(.+)-(\d{5})$`)

// readKnativeRevision returns the Knative Service that a Deployment belongs to, and the number of the Deployment's Revision. Both are zero
// for other Deployments.
func readKnativeRevision(deployment metav1.Object) (Ref, int) {
	owner := metav1.GetControllerOfNoCopy(deployment)
	if owner == nil || owner.Kind != "Revision" || !strings.HasPrefix(owner.APIVersion, "serving.knative.dev/") {
		return Ref{}, 0
	}
	labels := deployment.GetLabels()
	service, generation := labels["serving.knative.dev/service"], labels["serving.knative.dev/configurationGeneration"]
	if match := knativeRevisionName.FindStringSubmatch(owner.Name); match != nil {
		service, generation = cmp.Or(service, match[1]), cmp.Or(generation, match[2])
	}
	if !findings.ValidObject("Service", service) {
		return Ref{}, 0
	}
	number, _ := strconv.Atoi(generation)
	return Ref{"Service", service}, number
}

// ControllerOf returns the resource that controls object, or the zero Ref if there is none. A Node is not a workload, so a static pod has
// no controller. Owner references can contain arbitrary text, so invalid references are ignored.
func ControllerOf(object metav1.Object) Ref {
	owner := metav1.GetControllerOfNoCopy(object)
	if owner == nil || owner.Kind == "Node" || !findings.ValidObject(owner.Kind, owner.Name) {
		return Ref{}
	}
	return Ref{owner.Kind, owner.Name}
}
