// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package egress

import (
	"context"
	"errors"
	"fmt"
	"io"
	"net/http"
	"net/url"
)

// ErrNotModified means that the caller already has the server's version of a file.
var ErrNotModified = errors.New("the file has not changed")

// Version identifies the content of a file on a web server. The zero value matches no content.
type Version struct{ etag, lastModified string }

// OpenURL sends a GET request and returns the body of a successful response. Errors do not contain the URL, which can contain a token.
func OpenURL(ctx context.Context, c *http.Client, address string) (io.ReadCloser, error) {
	body, _, err := OpenURLIfChanged(ctx, c, address, Version{})
	return body, err
}

// OpenURLIfChanged is like OpenURL, but returns ErrNotModified if the server still has the known version.
func OpenURLIfChanged(ctx context.Context, c *http.Client, address string, known Version) (io.ReadCloser, Version, error) {
	request, err := http.NewRequestWithContext(ctx, http.MethodGet, address, http.NoBody)
	if err != nil {
		return nil, Version{}, errors.New("the URL is invalid")
	}
	request.Header.Set("User-Agent", "candor")
	if known.etag != "" {
		request.Header.Set("If-None-Match", known.etag)
	}
	if known.lastModified != "" {
		request.Header.Set("If-Modified-Since", known.lastModified)
	}

	response, err := c.Do(request)
	if failure, ok := errors.AsType[*url.Error](err); ok {
		err = failure.Err
	}
	if err != nil {
		return nil, Version{}, err
	}
	if response.StatusCode == http.StatusOK {
		return response.Body, Version{response.Header.Get("ETag"), response.Header.Get("Last-Modified")}, nil
	}

	_ = response.Body.Close()
	if response.StatusCode == http.StatusNotModified && known != (Version{}) {
		return nil, known, ErrNotModified
	}
	return nil, Version{}, fmt.Errorf("the server responded with %s", response.Status)
}
