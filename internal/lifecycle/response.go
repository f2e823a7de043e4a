// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package lifecycle

import (
	"bytes"
	"context"
	"encoding/json/v2"
	"fmt"
	"io"
	"net/http"
	"reflect"

	"sigs.k8s.io/controller-runtime/pkg/client"
)

// The API server responds to a write with the whole resource, which the watch then delivers again. For Findings, decoding both takes much of
// a first start. controller-runtime can request only the metadata, but its typed cache would then not wait for that write.

// acceptMetadata falls back to the whole resource.
const acceptMetadata = "application/json;as=PartialObjectMetadata;g=meta.k8s.io;v=v1,application/json"

type discardsResponseKey struct{}

// DiscardResponse returns the arguments for a write that leaves obj as it is, even its resource version. Such a write is cheaper if the
// client's transport is the result of ShortenResponses.
func DiscardResponse(ctx context.Context, obj client.Object) (context.Context, client.Object) {
	shallowCopy := reflect.New(reflect.TypeOf(obj).Elem())
	shallowCopy.Elem().Set(reflect.ValueOf(obj).Elem())
	return context.WithValue(ctx, discardsResponseKey{}, true), shallowCopy.Interface().(client.Object)
}

// ShortenResponses returns a transport that reduces a discarded response to what the client needs to read its own writes.
func ShortenResponses(next http.RoundTripper) http.RoundTripper { return shorteningTransport{next} }

type shorteningTransport struct{ next http.RoundTripper }

// WrappedRoundTripper lets client-go close idle connections.
func (t shorteningTransport) WrappedRoundTripper() http.RoundTripper { return t.next }

// RoundTrip implements http.RoundTripper.
func (t shorteningTransport) RoundTrip(request *http.Request) (*http.Response, error) {
	if request.Method == http.MethodGet || request.Context().Value(discardsResponseKey{}) == nil {
		return t.next.RoundTrip(request)
	}

	request = request.Clone(request.Context())
	request.Header.Set("Accept", acceptMetadata)
	response, err := t.next.RoundTrip(request)
	if err != nil || response.StatusCode >= http.StatusMultipleChoices {
		return response, err
	}
	defer response.Body.Close()

	// Without a kind, the client decodes the response into the type that it has written.
	var written struct {
		Metadata struct {
			Namespace       string `json:"namespace"`
			Name            string `json:"name"`
			ResourceVersion string `json:"resourceVersion"`
		} `json:"metadata"`
	}
	if err := json.UnmarshalRead(response.Body, &written); err != nil {
		return nil, fmt.Errorf("reading the response to a write: %w", err)
	}
	body, err := json.Marshal(written)
	if err != nil {
		return nil, err
	}

	shortened := *response
	shortened.Body, shortened.ContentLength = io.NopCloser(bytes.NewReader(body)), int64(len(body))
	return &shortened, nil
}
