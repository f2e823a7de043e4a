// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package receiver

import (
	"encoding/base64"
	"io"
	"net/http"
	"slices"
	"testing"

	cloudevents "github.com/cloudevents/sdk-go/v2/event"
	cehttp "github.com/cloudevents/sdk-go/v2/protocol/http"
	. "github.com/onsi/gomega"

	"github.com/candor-dev/candor/internal/findings/signing"
	"github.com/candor-dev/candor/test/support/golden"
)

const withoutID = `{"severity":"HIGH","kind":"Deployment","name":"web"}`

// cloudEvent returns an event in structured mode.
func cloudEvent(data string) string {
	return `{"specversion":"1.0","id":"1","source":"/scanner","type":"problem","subject":"CVE-1","time":"2026-03-01T18:03:12Z","data":` + data + `}`
}

var (
	structuredMode = []string{"Content-Type", "application/cloudevents+json; charset=utf-8"}
	binaryMode     = []string{"Ce-Specversion", "1.0", "Ce-Id", "1", "Ce-Source", "/scanner", "Ce-Type", "problem", "Ce-Subject", "CVE-1", "Content-Type", "application/json"}
	signed         = []string{signing.HeaderSignature, "sha256=0"}
)

func TestCloudEvents(t *testing.T) {
	for name, test := range map[string]struct {
		header   []string
		body, id string
	}{
		"structured mode":                       {structuredMode, cloudEvent(diskFull), "a"},
		"structured mode with Base64":           {structuredMode, `{"specversion":"1.0","id":"1","source":"/s","type":"t","data_base64":"` + base64.StdEncoding.EncodeToString([]byte(diskFull)) + `"}`, "a"},
		"subject as ID in structured mode":      {slices.Concat(structuredMode, signed), cloudEvent(withoutID), "CVE-1"},
		"binary mode":                           {slices.Concat(binaryMode, signed), diskFull, "a"},
		"subject as ID in unsigned binary mode": {binaryMode, withoutID, "CVE-1"},
	} {
		t.Run(name, func(t *testing.T) {
			s, err := parseSignal(newHeader(test.header...), []byte(test.body))
			NewWithT(t).Expect(err).NotTo(HaveOccurred())
			NewWithT(t).Expect(s).To(Equal(Signal{Format: FormatCloudEvents, Severity: "HIGH", Kind: "Deployment", Name: "web", ID: test.id}))
		})
	}
}

func TestACloudEventCanContainAFalcoEvent(t *testing.T) {
	s, err := parseSignal(newHeader(structuredMode...), []byte(cloudEvent(falcoNodeEvent)))
	NewWithT(t).Expect(err).NotTo(HaveOccurred())
	NewWithT(t).Expect(s.ID).To(Equal("Drop and execute new binary"))
}

func TestInvalidCloudEvents(t *testing.T) {
	for name, test := range map[string]struct {
		header []string
		body   string
	}{
		"no event":                           {structuredMode, diskFull},
		"no source":                          {structuredMode, `{"specversion":"1.0","id":"1","type":"t","data":` + diskFull + `}`},
		"unknown version in structured mode": {structuredMode, `{"specversion":"2.0","id":"1","source":"/s","type":"t","data":` + diskFull + `}`},
		"unknown version in binary mode":     {[]string{"Ce-Specversion", "2.0"}, diskFull},
		"unknown format":                     {[]string{"Content-Type", "application/cloudevents+avro"}, diskFull},
		"no data":                            {structuredMode, `{"specversion":"1.0","id":"1","source":"/s","type":"t"}`},
		"invalid field":                      {structuredMode, cloudEvent(`{}`)},
	} {
		t.Run(name, func(t *testing.T) {
			_, err := parseSignal(newHeader(test.header...), []byte(test.body))
			NewWithT(t).Expect(err).To(MatchError(golden.Message(t)))
		})
	}
}

func TestACloudEventIsRefusedForItsTimeOnlyIfThatIsInvalid(t *testing.T) {
	withTime := func(value string) string {
		return `{"specversion":"1.0","id":"1","source":"/s","type":"t","time":` + value + `,"data":` + diskFull + `}`
	}
	withHeader := func(value string) []string { return slices.Concat(binaryMode, []string{"Ce-Time", value}) }
	forTime := MatchError(And(HavePrefix("time: "), ContainSubstring("+02:00")))
	forOtherFields := MatchError(ContainSubstring("specversion"))

	for name, test := range map[string]struct {
		header []string
		body   string
		want   OmegaMatcher
	}{
		"offset without a colon": {structuredMode, withTime(`"2026-03-01T18:03:12+0000"`), forTime},
		"no zone":                {structuredMode, withTime(`"2026-03-01T18:03:12"`), forTime},
		"seconds since 1970":     {structuredMode, withTime(`1772388192`), forTime},
		"invalid header":         {withHeader("2026-03-01T18:03:12+0000"), diskFull, forTime},
		"empty header":           {withHeader(""), diskFull, forTime},
		"offset with a colon":    {structuredMode, withTime(`"2026-03-01T18:03:12.5+02:00"`), Succeed()},
		"empty":                  {structuredMode, withTime(`""`), Succeed()},
		"null":                   {structuredMode, withTime(`null`), Succeed()},
		"valid header":           {withHeader("2026-03-01T18:03:12Z"), diskFull, Succeed()},
		"unknown version":        {structuredMode, `{"specversion":"2.0","time":"2026-03-01T18:03:12Z"}`, forOtherFields},
		"not JSON":               {structuredMode, `{"time":`, forOtherFields},
	} {
		t.Run(name, func(t *testing.T) {
			_, err := parseSignal(newHeader(test.header...), []byte(test.body))
			NewWithT(t).Expect(err).To(test.want)
		})
	}
}

func TestAnUnsignedSubjectIsNotUsedAsTheID(t *testing.T) {
	_, err := parseSignal(newHeader(slices.Concat(binaryMode, signed)...), []byte(withoutID))
	NewWithT(t).Expect(err).To(MatchError(HavePrefix("id:")))
}

func TestRequestsFromTheCloudEventsSDK(t *testing.T) {
	g, event := NewWithT(t), cloudevents.New()
	event.SetID("1")
	event.SetSource("/scanner")
	event.SetType("problem")
	g.Expect(event.SetData(cloudevents.ApplicationJSON, []byte(diskFull))).To(Succeed())
	parse := func(r *http.Request, err error) error {
		g.Expect(err).NotTo(HaveOccurred())
		body, err := io.ReadAll(r.Body)
		g.Expect(err).NotTo(HaveOccurred())
		_, err = parseSignal(r.Header, body)
		return err
	}
	g.Expect(parse(cehttp.NewHTTPRequestFromEvent(t.Context(), "https://candor.example"+path, event))).To(Succeed())
	g.Expect(parse(cehttp.NewHTTPRequestFromEvents(t.Context(), "https://candor.example"+path, []cloudevents.Event{event}))).
		To(MatchError(golden.Message(t, "batch")), "batches are not supported")
}
