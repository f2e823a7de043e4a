// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package receiver

import (
	"fmt"
	"net/http"
	"strings"
	"testing"

	. "github.com/onsi/gomega"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/test/support/golden"
)

// Example events from falcosidekick.
const (
	falcoPodEvent = `{"uuid":"1f6c","output":"18:03:12 Notice A shell was spawned (cmdline=bash -c curl -H 'Token: hunter2')","priority":"Notice",` +
		`"rule":"Terminal shell in container","time":"2026-03-01T18:03:12.123456789Z","source":"syscall","tags":["shell","container","shell","mitre_execution"],` +
		`"output_fields":{"container.id":"0f2a","container.image.repository":"docker.io/library/nginx","container.name":"nginx","evt.time":1772388192123456789,` +
		`"k8s.ns.name":"team-a","k8s.pod.name":"web-7d4b9c-x2x8z","proc.cmdline":"bash -c curl -H 'Token: hunter2'","proc.pid":4711,"proc.tty":34816},"hostname":"node-1"}`
	falcoNodeEvent = `{"uuid":"2a7d","output":"…","priority":"Critical","rule":"Drop and execute new binary","time":"2026-03-01T18:03:12Z","source":"syscall","tags":null,` +
		`"output_fields":{"container.id":"host","container.name":"host","k8s.ns.name":null,"k8s.pod.name":"<NA>","proc.name":"x"},"hostname":"node-1"}`
)

func TestFalcoEvents(t *testing.T) {
	for name, test := range map[string]struct {
		body string
		want Signal
	}{
		"in a Pod, ignoring the rule's output": {falcoPodEvent, Signal{
			Namespace: "team-a", Severity: "LOW", Kind: "Pod", Name: "web-7d4b9c-x2x8z", Container: "nginx", ID: "Terminal shell in container",
			Summary: "Terminal shell in container (container, mitre_execution, shell)",
		}},
		"on a node": {falcoNodeEvent, Signal{
			Severity: "CRITICAL", Kind: "Node", Name: "node-1", ID: "Drop and execute new binary", Summary: "Drop and execute new binary",
		}},
		"in a container without a Pod": {
			`{"rule":"R","priority":"Error","output_fields":{"container.name":"builder"},"hostname":"node-1"}`,
			Signal{Severity: "HIGH", Kind: "Node", Name: "node-1", Container: "builder", ID: "R", Summary: "R"},
		},
		"without output fields": {
			`{"rule":"R","priority":"Warning","hostname":"node-1","output_fields":null}`,
			Signal{Severity: "MEDIUM", Kind: "Node", Name: "node-1", ID: "R", Summary: "R"},
		},
		"with a long rule name": {
			fmt.Sprintf(`{"rule":%q,"priority":"Debug","hostname":"node-1"}`, strings.Repeat("x", 200)),
			Signal{Severity: "LOW", Kind: "Node", Name: "node-1", ID: strings.Repeat("x", 125) + "…", Summary: strings.Repeat("x", 200)},
		},
	} {
		t.Run(name, func(t *testing.T) {
			test.want.Format = FormatFalco
			s, err := parseSignal(http.Header{}, []byte(test.body))
			NewWithT(t).Expect(err).NotTo(HaveOccurred())
			NewWithT(t).Expect(s).To(Equal(test.want))
		})
	}
}

func TestFalcoEventsAreAttributedToTheirResource(t *testing.T) {
	const (
		pod    = `"k8s.ns.name":"team-a","k8s.pod.name":"web-1",`
		audit  = `"ka.target.namespace":"team-a",`
		docker = "_web-1_team-a_00000000-0000-4000-8000-000000000001_"
	)
	for name, test := range map[string]struct{ fields, want string }{
		"fields from k8smeta": {
			`"k8s.pod.name":"<NA>","k8smeta.ns.name":"team-a","k8smeta.pod.name":"web-1","container.name":"app"`, "team-a/Pod/web-1/app",
		},
		"a Docker container":           {pod + `"container.name":"k8s_app` + docker + `0"`, "team-a/Pod/web-1/app"},
		"a restarted Docker container": {pod + `"container.name":"/k8s_app` + docker + `12"`, "team-a/Pod/web-1/app"},
		"a Docker container without other fields": {
			`"k8s.pod.name":null,"container.name":"k8s_app` + docker + `0"`, "team-a/Pod/web-1/app",
		},
		"a Docker sandbox":                   {pod + `"container.name":"k8s_POD` + docker + `0"`, "team-a/Pod/web-1/"},
		"another container with underscores": {`"container.name":"k8s_builder_1"`, "/Node/node-1/k8s_builder_1"},
		"a container without metadata": {
			`"k8s.ns.name":null,"k8s.pod.name":null,"container.name":null`, "/Node/node-1/",
		},

		"audit: a Pod": {audit + `"ka.target.resource":"pods","ka.target.name":"web-1"`, "team-a/Pod/web-1/"},
		"audit: a Pod with a generated name": {
			audit + `"ka.target.resource":"pods","ka.target.name":"<NA>","ka.resp.name":"web-1"`, "team-a/Pod/web-1/",
		},
		"audit: port forwarding": {
			audit + `"ka.target.subresource":"portforward","ka.target.name":"web-1"`, "team-a/Pod/web-1/",
		},
		"audit: the images of a Pod": {
			audit + `"ka.req.pod.containers.image":["nginx"],"ka.resp.name":"web-1"`, "team-a/Pod/web-1/",
		},
		"audit: an Ingress": {
			audit + `"ka.target.resource":"ingresses","ka.target.name":"web"`, "team-a/Ingress/web/",
		},
		"audit: a custom resource": {
			audit + `"ka.target.resource":"widgets","ka.target.name":"web"`, "team-a/Namespace/team-a/",
		},
		"audit: a list": {audit + `"ka.target.resource":"secrets","ka.target.name":null`, "team-a/Namespace/team-a/"},
		"audit: a Namespace": {
			`"ka.target.resource":"namespaces","ka.target.name":"team-b"`, "team-b/Namespace/team-b/",
		},
		"audit: a ClusterRole": {
			`"ka.target.resource":"clusterroles","ka.target.name":"system:demo"`, "/ClusterRole/system:demo/",
		},
		"audit: a Pod in an unknown namespace": {
			`"ka.target.resource":"pods","ka.target.name":"web-1"`, "/Node/node-1/",
		},
	} {
		t.Run(name, func(t *testing.T) {
			s, err := parseSignal(http.Header{}, []byte(`{"rule":"R","priority":"Error","hostname":"node-1","output_fields":{`+test.fields+`}}`))
			NewWithT(t).Expect(err).NotTo(HaveOccurred())
			NewWithT(t).Expect(strings.Join([]string{s.Namespace, s.Kind, s.Name, s.Container}, "/")).To(Equal(test.want))
		})
	}
}

func TestAuditEventsFromOtherNamespacesAreFiltered(t *testing.T) {
	f := newFixture()
	body := `{"rule":"R","priority":"Critical","hostname":"node-1",` +
		`"output_fields":{"ka.target.namespace":"team-b","ka.target.resource":"pods","ka.target.name":"web-1"}}`
	NewWithT(t).Expect(formatResponse(f.send(http.MethodPost, path, body, withToken(token)...))).To(Equal(`202 {"result":"filtered"}`))
	NewWithT(t).Expect(f.store.signals).To(BeEmpty())
}

func TestFalcoPriorities(t *testing.T) {
	for priority, want := range map[string]candorv1alpha1.Severity{
		"Emergency": "CRITICAL", "Alert": "CRITICAL", "Critical": "CRITICAL", "Error": "HIGH", "Warning": "MEDIUM", "Notice": "LOW", "Informational": "LOW",
		"Info": "LOW", "Debug": "LOW", "WARNING": "MEDIUM",
	} {
		s, err := parseSignal(http.Header{}, []byte(strings.Replace(falcoPodEvent, `"Notice"`, `"`+priority+`"`, 1)))
		NewWithT(t).Expect(err).NotTo(HaveOccurred(), priority)
		NewWithT(t).Expect(s.Severity).To(Equal(want), priority)
	}
}

func TestInvalidFalcoEvents(t *testing.T) {
	for name, test := range map[string]struct{ body, field string }{
		"unknown priority":         {`{"rule":"R","priority":"Urgent","hostname":"n"}`, "priority:"},
		"empty rule":               {`{"rule":"","priority":"Info","hostname":"n"}`, "rule:"},
		"neither Pod nor node":     {`{"rule":"R","priority":"Info"}`, "hostname:"},
		"Pod without a namespace":  {`{"rule":"R","priority":"Info","output_fields":{"k8s.pod.name":"p"}}`, "output_fields.k8s.ns.name:"},
		"number instead of string": {`{"rule":"R","priority":"Info","output_fields":{"k8s.pod.name":5}}`, "output_fields.k8s.pod.name:"},
		"string instead of list":   {`{"rule":"R","priority":"Info","tags":"a"}`, "tags:"},
	} {
		t.Run(name, func(t *testing.T) {
			_, err := parseSignal(http.Header{}, []byte(test.body))
			NewWithT(t).Expect(err).To(MatchError(And(HavePrefix(test.field), golden.Message(t))))
		})
	}
}
