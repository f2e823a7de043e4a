// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package app

import (
	"fmt"
	"net/http"
	"regexp"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/client-go/rest"
	"sigs.k8s.io/controller-runtime/pkg/client"
)

// newClient returns the manager's client. To save CPU time, the client skips server-side field validation and sends the most frequent writes
// over HTTP/1.1. See ADR 53.
func newClient(cfg *rest.Config, options client.Options) (client.Client, error) {
	http1Config := rest.CopyConfig(cfg)
	http1Config.NextProtos = []string{"http/1.1"}
	http1, err := rest.TransportFor(http1Config)
	if err != nil {
		return nil, fmt.Errorf("creating an HTTP/1.1 transport: %w", err)
	}
	httpClient := *options.HTTPClient // the cache shares the original
	httpClient.Transport = splitTransport{http1: http1, http2: httpClient.Transport}
	options.HTTPClient = &httpClient
	options.FieldValidation = metav1.FieldValidationIgnore
	return client.New(cfg, options)
}

// frequentWrite matches the method and path of a request that creates a Finding or updates its status.
var frequentWrite = regexp.MustCompile(`^(POST .*/findings|PUT .*/findings/[^/]+/status)$`)

// splitTransport sends frequent writes over HTTP/1.1 and all other requests over HTTP/2. HTTP/1.1 is slower to detect a broken connection, so
// it is not suitable for a write that records an LLM response or a notification.
type splitTransport struct{ http1, http2 http.RoundTripper }

// RoundTrip implements http.RoundTripper.
func (t splitTransport) RoundTrip(request *http.Request) (*http.Response, error) {
	if frequentWrite.MatchString(request.Method + " " + request.URL.Path) {
		return t.http1.RoundTrip(request)
	}
	return t.http2.RoundTrip(request)
}
