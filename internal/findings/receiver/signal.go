// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package receiver

import (
	"cmp"
	"encoding/json"
	"errors"
	"fmt"
	"net/http"
	"reflect"
	"time"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/findings"
)

// Maximum lengths of a signal's fields, in bytes.
const (
	maxIDBytes        = 128
	maxContainerBytes = 253
	maxSummaryBytes   = 1024
)

// Signal is a problem reported by another tool. All strings are valid UTF-8 without control characters.
type Signal struct {
	Format Format
	// Namespace is the namespace of the affected object. It is empty if the signal does not specify a namespace.
	Namespace string
	// Kind and Name identify the affected object, which does not have to exist. A signal about a Pod applies to the Pod's workload.
	Kind, Name string
	// OriginalKind is the kind as the sender wrote it. It is set only if it differs from Kind, as "deployment" does.
	OriginalKind string
	// Container is optional.
	Container string
	// ID distinguishes between problems reported for the same object.
	ID       string
	Severity candorv1alpha1.Severity
	// Summary is optional.
	Summary  string
	Resolved bool
	// Time is the signature's timestamp in whole seconds, or zero if the signal has no timestamped signature.
	Time time.Time
}

// parseSignal parses and validates a request body. If a field is invalid, the error identifies the field and describes the allowed values.
func parseSignal(h http.Header, body []byte) (Signal, error) {
	parse := parseData
	if isCloudEvent(h) {
		parse = func(body []byte) (Signal, error) { return parseCloudEvent(h, body) }
	}
	s, err := parse(body)
	if err != nil {
		return Signal{}, err
	}
	for _, text := range []*string{&s.Kind, &s.Name, &s.Container, &s.ID} {
		*text = findings.Clean(*text, len(*text))
	}
	s.Summary = findings.Clean(s.Summary, maxSummaryBytes)
	if kind := findings.CommonKind(s.Kind); kind != "" && kind != s.Kind {
		s.Kind, s.OriginalKind = kind, s.Kind
	}
	switch {
	case !findings.ValidKind(s.Kind):
		return Signal{}, fmt.Errorf("kind: must be a valid kind, such as Deployment (at most %d alphanumeric characters)", findings.MaxKind)
	case !findings.ValidObject(s.Kind, s.Name):
		return Signal{}, fmt.Errorf("name: must be a valid object name of at most %d characters", findings.MaxName)
	case s.ID == "" || len(s.ID) > maxIDBytes:
		return Signal{}, fmt.Errorf("id: must be between 1 and %d bytes long", maxIDBytes)
	case len(s.Container) > maxContainerBytes:
		return Signal{}, fmt.Errorf("container: must be at most %d bytes long", maxContainerBytes)
	}
	return s, nil
}

// parseData parses a signal in Candor's or Falco's format.
func parseData(body []byte) (Signal, error) {
	var falco struct {
		Rule     json.RawMessage `json:"rule"`
		Priority json.RawMessage `json:"priority"`
	}
	if err := unmarshal(body, &falco); err != nil {
		return Signal{}, err
	}
	if falco.Rule != nil && falco.Priority != nil {
		return parseFalcoEvent(body)
	}
	var data struct {
		Severity  string `json:"severity"`
		Kind      string `json:"kind"`
		Name      string `json:"name"`
		ID        string `json:"id"`
		Container string `json:"container"`
		Summary   string `json:"summary"`
		Status    string `json:"status"`
	}
	if err := unmarshal(body, &data); err != nil {
		return Signal{}, err
	}
	if findings.RankOf(data.Severity) == findings.Unknown {
		return Signal{}, errors.New("severity: must be LOW, MEDIUM, HIGH or CRITICAL")
	}
	if data.Status != "" && data.Status != "firing" && data.Status != "resolved" {
		return Signal{}, errors.New(`status: must be "firing" or "resolved"`)
	}
	return Signal{
		Format: FormatCandor, Kind: data.Kind, Name: data.Name, Container: data.Container, ID: data.ID,
		Severity: candorv1alpha1.Severity(data.Severity), Summary: data.Summary, Resolved: data.Status == "resolved",
	}, nil
}

// jsonTypes maps Go kinds to JSON type names where the two differ.
var jsonTypes = map[reflect.Kind]string{reflect.Slice: "array", reflect.Struct: "object", reflect.Map: "object"}

var errNotObject = errors.New("the body must be a single JSON object")

// unmarshal parses a JSON object. Error messages never include values from the body.
func unmarshal(body []byte, into any) error {
	err := json.Unmarshal(body, into)
	var typeError *json.UnmarshalTypeError
	switch {
	case err == nil:
		return nil
	case errors.As(err, &typeError) && typeError.Field != "":
		kind := typeError.Type.Kind()
		return fmt.Errorf("%s: expected %s, got %s", typeError.Field, cmp.Or(jsonTypes[kind], kind.String()), typeError.Value)
	default:
		return errNotObject
	}
}
