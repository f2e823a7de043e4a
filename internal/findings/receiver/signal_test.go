// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package receiver

import (
	"encoding/json"
	"net/http"
	"os"
	"strings"
	"testing"
	"unicode/utf8"

	. "github.com/onsi/gomega"

	"github.com/candor-dev/candor/internal/findings"
	"github.com/candor-dev/candor/test/support/golden"
)

// signalWith returns the diskFull signal with the given fields changed. A nil value removes the field.
func signalWith(changes map[string]any) string {
	fields := map[string]any{"severity": "HIGH", "kind": "Deployment", "name": "web", "id": "a"}
	for name, value := range changes {
		if fields[name] = value; value == nil {
			delete(fields, name)
		}
	}
	body, _ := json.Marshal(fields)
	return string(body)
}

func TestValidSignals(t *testing.T) {
	base := Signal{Format: FormatCandor, Severity: "HIGH", Kind: "Deployment", Name: "web", ID: "a"}
	for name, test := range map[string]struct {
		body   string
		change func(*Signal)
	}{
		"required fields": {diskFull, func(*Signal) {}},
		"all fields": {signalWith(map[string]any{"container": "c", "summary": "s", "status": "firing"}), func(s *Signal) {
			s.Container, s.Summary = "c", "s"
		}},
		"resolved":           {signalWith(map[string]any{"status": "resolved"}), func(s *Signal) { s.Resolved = true }},
		"unknown fields":     {signalWith(map[string]any{"labels": map[string]any{"team": "a"}}), func(*Signal) {}},
		"surrounding spaces": {"\n " + diskFull + "\r\n", func(*Signal) {}},
		"control characters": {signalWith(map[string]any{"summary": "a\x1b[31m\u202eb\x00\nc"}), func(s *Signal) { s.Summary = "a[31mb c" }},
		"long summary":       {signalWith(map[string]any{"summary": strings.Repeat("é", 600)}), func(s *Signal) { s.Summary = strings.Repeat("é", 510) + "…" }},
	} {
		t.Run(name, func(t *testing.T) {
			want := base
			test.change(&want)
			s, err := parseSignal(http.Header{}, []byte(test.body))
			NewWithT(t).Expect(err).NotTo(HaveOccurred())
			NewWithT(t).Expect(s).To(Equal(want))
		})
	}
}

func TestErrorsNameTheInvalidFieldAndItsValidValues(t *testing.T) {
	for name, body := range map[string]string{
		"empty body":         "",
		"not JSON":           "severity=HIGH",
		"list":               "[" + diskFull + "]",
		"two signals":        diskFull + diskFull,
		"number":             signalWith(map[string]any{"severity": 5}),
		"object":             signalWith(map[string]any{"summary": map[string]any{}}),
		"no severity":        "{}",
		"lowercase severity": signalWith(map[string]any{"severity": "high"}),
		"unknown severity":   signalWith(map[string]any{"severity": "UNKNOWN"}),
		"no kind":            signalWith(map[string]any{"kind": nil}),
		"kind with group":    signalWith(map[string]any{"kind": "apps/Deployment"}),
		"no name":            signalWith(map[string]any{"name": nil}),
		"name with a slash":  signalWith(map[string]any{"name": "../web"}),
		"long name":          signalWith(map[string]any{"name": strings.Repeat("x", 254)}),
		"no ID":              signalWith(map[string]any{"id": nil}),
		"invisible ID":       signalWith(map[string]any{"id": " \u200b\a "}),
		"long ID":            signalWith(map[string]any{"id": strings.Repeat("x", 129)}),
		"long container":     signalWith(map[string]any{"container": strings.Repeat("x", 254)}),
		"unknown status":     signalWith(map[string]any{"status": "ended"}),
	} {
		t.Run(name, func(t *testing.T) {
			_, err := parseSignal(http.Header{}, []byte(body))
			NewWithT(t).Expect(err).To(MatchError(golden.Message(t)))
		})
	}
}

// A sink and a signal receiver use the same signature format and can share a Secret, so the receiver must not accept a notification as a
// signal.
func TestNotificationsAreNotValidSignals(t *testing.T) {
	for _, file := range []string{"alertmanager", "cloudevents", "single-event", "slack", "webhook"} {
		g := NewWithT(t)
		content, err := os.ReadFile("../../notify/sinkformat/testdata/" + file + ".json")
		g.Expect(err).NotTo(HaveOccurred())
		var notifications []json.RawMessage
		g.Expect(json.Unmarshal(content, &notifications)).To(Succeed())
		g.Expect(notifications).NotTo(BeEmpty())
		for _, body := range notifications {
			for _, contentType := range []string{"application/json", "application/cloudevents+json"} {
				_, err := parseSignal(newHeader("Content-Type", contentType), body)
				g.Expect(err).To(HaveOccurred(), "%s: %s", file, body)
			}
		}
	}
}

func FuzzSignal(f *testing.F) {
	for _, body := range []string{
		diskFull, signalWith(map[string]any{"status": "resolved"}), falcoPodEvent, falcoNodeEvent, cloudEvent(diskFull), cloudEvent(falcoPodEvent),
		`{"severity":"HIGH","kind":"\u0000"}`, `[]`, `{"specversion":"1.0","data_base64":"e30="}`,
	} {
		for _, contentType := range []string{"application/json", "application/cloudevents+json", "application/cloudevents-batch+json"} {
			f.Add(contentType, "1.0", "subject", []byte(body))
			f.Add(contentType, "", "", []byte(body))
		}
	}
	f.Fuzz(func(t *testing.T, contentType, version, subject string, body []byte) {
		s, err := parseSignal(newHeader(
			"Content-Type", contentType, "Ce-Specversion", version, "Ce-Subject", subject, "Ce-Id", "1", "Ce-Source", "/s", "Ce-Type", "t",
		), body)
		if err != nil {
			if !utf8.ValidString(err.Error()) || len(err.Error()) > 512 {
				t.Fatalf("the error contains the body: %v", err)
			}
			return
		}
		for field, value := range map[string]struct {
			text  string
			limit int
		}{
			"kind": {s.Kind, 63}, "name": {s.Name, 253}, "id": {s.ID, 128}, "container": {s.Container, 253}, "summary": {s.Summary, 1024},
		} {
			if findings.Clean(value.text, value.limit) != value.text {
				t.Fatalf("%s is longer than %d bytes or has control characters: %q", field, value.limit, value.text)
			}
		}
		if !findings.ValidObject(s.Kind, s.Name) || s.ID == "" || findings.RankOf(string(s.Severity)) == findings.Unknown {
			t.Fatalf("invalid signal: %+v", s)
		}
	})
}

func TestCommonKindsAreCaseInsensitive(t *testing.T) {
	for sent, want := range map[string][2]string{
		"Deployment": {"Deployment", ""}, "deployment": {"Deployment", "deployment"}, "  STATEFULSET  ": {"StatefulSet", "STATEFULSET"},
		"pod": {"Pod", "pod"}, "queue": {"queue", ""},
	} {
		s, err := parseSignal(http.Header{}, []byte(`{"severity":"HIGH","name":"web","id":"slow","kind":"`+sent+`"}`))
		NewWithT(t).Expect(err).NotTo(HaveOccurred())
		NewWithT(t).Expect([2]string{s.Kind, s.OriginalKind}).To(Equal(want), sent)
	}
}
