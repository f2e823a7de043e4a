// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package receiver

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"io"
	"net/http"
	"strings"

	"github.com/cloudevents/sdk-go/v2/binding"
	cehttp "github.com/cloudevents/sdk-go/v2/protocol/http"

	"github.com/candor-dev/candor/internal/findings/signing"
)

func isCloudEvent(h http.Header) bool {
	return strings.HasPrefix(strings.ToLower(h.Get("Content-Type")), "application/cloudevents") || h.Get("Ce-Specversion") != ""
}

// parseCloudEvent parses a CloudEvent that contains a signal. The signal's ID defaults to the event's subject.
func parseCloudEvent(h http.Header, body []byte) (Signal, error) {
	message := cehttp.NewMessage(h, io.NopCloser(bytes.NewReader(body)))
	event, err := binding.ToEvent(context.Background(), message)
	if err != nil || event.Validate() != nil {
		return Signal{}, errors.New("the request must contain a single CloudEvent with specversion, id, source and type")
	}
	s, err := parseData(event.Data())
	if errors.Is(err, errNotObject) {
		return Signal{}, errors.New("data: must be a JSON object")
	}
	if err != nil {
		return Signal{}, fmt.Errorf("data: %w", err)
	}
	isStructured := message.ReadEncoding() == binding.EncodingStructured
	if s.ID == "" && (isStructured || h.Get(signing.HeaderSignature) == "") { // in binary mode, the signature does not cover the headers
		s.ID = event.Subject()
	}
	s.Format = FormatCloudEvents
	return s, nil
}
