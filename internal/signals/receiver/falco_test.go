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
	"github.com/candor-dev/candor/test/golden"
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
