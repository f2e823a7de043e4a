// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package receiver

import (
	"cmp"
	"encoding/json"
	"regexp"
	"slices"

	"github.com/candor-dev/candor/internal/findings"
)

// falcoFields holds the output fields that identify the resource of a Falco event. An event contains only the fields that its rule prints.
type falcoFields struct {
	Namespace string `json:"k8s.ns.name"`
	Pod       string `json:"k8s.pod.name"`
	Container string `json:"container.name"`

	// The k8smeta plugin adds these fields.
	MetaNamespace string `json:"k8smeta.ns.name"`
	MetaPod       string `json:"k8smeta.pod.name"`

	// The k8saudit plugin adds these fields.
	TargetNamespace   string          `json:"ka.target.namespace"`
	TargetResource    string          `json:"ka.target.resource"`
	TargetSubresource string          `json:"ka.target.subresource"`
	TargetName        string          `json:"ka.target.name"`
	TargetPod         string          `json:"ka.target.pod.name"`
	ResponseName      string          `json:"ka.resp.name"`
	PodImages         json.RawMessage `json:"ka.req.pod.containers.image"`
}

// dockerName matches k8s_CONTAINER_POD_NAMESPACE_UID_ATTEMPT, the name of a Pod's container if the runtime is Docker.
var dockerName = regexp.MustCompile(`^/?k8s_([^_]+)_([^_]+)_([^_]+)_[^_]+_\d+(?:_[^_]+)?$`)

// subject returns a Signal with the namespace, kind, name and container of the event. The name is empty if the event has no resource.
func (f falcoFields) subject() Signal {
	s := Signal{
		Namespace: firstValue(f.Namespace, f.MetaNamespace), Kind: "Pod", Name: firstValue(f.Pod, f.MetaPod), Container: firstValue(f.Container),
	}
	if parts := dockerName.FindStringSubmatch(s.Container); parts != nil {
		s.Container, s.Name, s.Namespace = parts[1], cmp.Or(s.Name, parts[2]), cmp.Or(s.Namespace, parts[3])
		if s.Container == "POD" { // the sandbox is not one of the Pod's containers
			s.Container = ""
		}
	}
	if s.Name == "" && s.Namespace == "" {
		s.Namespace, s.Kind, s.Name = f.auditTarget()
	}
	return s
}

// auditTarget returns the resource of an audit event. If the resource has no name or an unknown kind, the result is the Namespace. All
// results are empty if the resource cannot be identified.
func (f falcoFields) auditTarget() (namespace, kind, name string) {
	namespace, kind, name = firstValue(f.TargetNamespace), f.auditKind(), firstValue(f.TargetName, f.ResponseName, f.TargetPod)
	switch {
	case kind == "Namespace" && name != "":
		return name, kind, name
	case name != "" && slices.Contains([]string{"ClusterRole", "ClusterRoleBinding", "Node"}, kind):
		return "", kind, name
	case namespace == "": // a resource with this name in the SignalPolicy's namespace might be unrelated
		return "", "", ""
	case kind == "" || name == "":
		return namespace, "Namespace", namespace
	default:
		return namespace, kind, name
	}
}

// auditKind returns the kind of an audit event's resource, or an empty string if the kind is unknown. Some of Falco's rules for Pods do not
// print the resource.
func (f falcoFields) auditKind() string {
	if resource := firstValue(f.TargetResource); resource != "" {
		return findings.KindOfResource(resource)
	}
	if firstValue(f.TargetPod) != "" || f.PodImages != nil || slices.Contains([]string{"attach", "exec", "portforward"}, f.TargetSubresource) {
		return "Pod"
	}
	return ""
}

// firstValue returns the first value that is neither empty nor "<NA>", Falco's placeholder for a missing value.
func firstValue(values ...string) string {
	for _, value := range values {
		if value != "" && value != "<NA>" {
			return value
		}
	}
	return ""
}
