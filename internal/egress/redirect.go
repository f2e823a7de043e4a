// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package egress

import (
	"fmt"
	"net/http"
	"net/url"
	"strings"
)

// forwardableHeaders lists the headers that can safely be forwarded to another origin. Any other header could carry credentials.
var forwardableHeaders = []string{"Accept", "User-Agent", "If-None-Match", "If-Modified-Since"}

// isRedirect reports whether the response has a 3xx status. If the request is conditional, 304 Not Modified does not count as a redirect.
func isRedirect(request *http.Request, response *http.Response) bool {
	status := response.StatusCode
	conditional := request.Header.Get("If-None-Match") != "" || request.Header.Get("If-Modified-Since") != ""
	return status >= 300 && status <= 399 && (status != http.StatusNotModified || !conditional)
}

// nextRequest builds the request for a redirect's target. It returns an error if the redirect is not allowed. The `followed` argument is
// the number of redirects that have already been followed.
func (t *transport) nextRequest(request *http.Request, response *http.Response, followed int) (*http.Request, error) {
	reject := func(reason string) error {
		return fmt.Errorf("%w: status %d%s: %s", ErrRedirect, response.StatusCode, describeTarget(response), reason)
	}
	if response.StatusCode == http.StatusNotModified {
		return nil, reject("this status is valid only for conditional requests")
	}
	if t.options.MaxRedirects == 0 {
		return nil, reject("set the URL to the redirect target")
	}
	location, err := response.Location()
	switch {
	case !canFollow(response.StatusCode) || err != nil:
		return nil, reject("the redirect is not valid")
	case followed >= t.options.MaxRedirects:
		return nil, reject(fmt.Sprintf("the limit of %d redirects was exceeded", t.options.MaxRedirects))
	case strings.EqualFold(request.URL.Scheme, "https") && !strings.EqualFold(location.Scheme, "https"):
		return nil, reject("redirects from https to http are not allowed")
	case t.options.SameOrigin && origin(request.URL) != origin(location):
		return nil, reject("redirects to another server are not allowed")
	case request.Body != nil && request.Body != http.NoBody:
		return nil, reject("requests with a body cannot be redirected")
	}
	next := request.Clone(request.Context())
	location.User, location.Fragment, location.RawFragment = nil, "", ""
	next.URL, next.Host = location, ""
	if response.StatusCode != http.StatusTemporaryRedirect && response.StatusCode != http.StatusPermanentRedirect && next.Method != http.MethodHead {
		next.Method = http.MethodGet
	}
	if origin(request.URL) != origin(location) {
		next.Header = http.Header{}
		for _, name := range forwardableHeaders {
			if values := request.Header.Values(name); len(values) > 0 {
				next.Header[name] = values
			}
		}
	}
	return next, nil
}

func canFollow(status int) bool {
	switch status {
	case http.StatusMovedPermanently, http.StatusFound, http.StatusSeeOther, http.StatusTemporaryRedirect, http.StatusPermanentRedirect:
		return true
	default:
		return false
	}
}

// origin returns u's scheme, host and port in a normalized form for comparison.
func origin(u *url.URL) string {
	scheme, port := strings.ToLower(u.Scheme), u.Port()
	if port == "" {
		port = map[string]string{"http": "80", "https": "443"}[scheme]
	}
	return scheme + "://" + strings.ToLower(u.Hostname()) + ":" + port
}
