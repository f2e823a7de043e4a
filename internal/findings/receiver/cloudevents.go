// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package receiver

import (
	"bytes"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"net/http"
	"strings"

	"github.com/cloudevents/sdk-go/v2/binding"
	cehttp "github.com/cloudevents/sdk-go/v2/protocol/http"
	"github.com/cloudevents/sdk-go/v2/types"

	"github.com/candor-dev/candor/internal/findings/signing"
)

func isCloudEvent(h http.Header) bool {
	return strings.HasPrefix(strings.ToLower(h.Get("Content-Type")), "application/cloudevents") || h.Get("Ce-Specversion") != ""
}

// parseCloudEvent parses a CloudEvent that contains a signal. The signal's ID defaults to the event's subject.
func parseCloudEvent(h http.Header, body []byte) (Signal, error) {
	message := cehttp.NewMessage(h, io.NopCloser(bytes.NewReader(body)))
	event, err := binding.ToEvent(context.Background(), message)
	if err != nil && hasInvalidTime(message, body) {
		return Signal{}, errors.New("time: must be an RFC 3339 time, such as 2027-03-31T12:00:00Z or 2027-03-31T14:00:00+02:00, or be omitted")
	}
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

// hasInvalidTime reports whether the SDK cannot read an event's time. The SDK's own errors do not name the attribute.
func hasInvalidTime(message *cehttp.Message, body []byte) bool {
	if message.ReadEncoding() != binding.EncodingStructured {
		_, isSet := message.Header["Ce-Time"]
		_, err := types.ParseTime(message.Header.Get("Ce-Time"))
		return isSet && err != nil
	}

	var event struct {
		Time any `json:"time"`
	}
	if json.Unmarshal(body, &event) != nil || event.Time == nil {
		return false
	}
	_, err := types.ParseTimestamp(fmt.Sprint(event.Time))
	return err != nil
}
