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

// OpenURL sends a GET request and returns the body of a successful response. Errors do not contain the URL, which can contain a token.
func OpenURL(ctx context.Context, c *http.Client, address string) (io.ReadCloser, error) {
	request, err := http.NewRequestWithContext(ctx, http.MethodGet, address, http.NoBody)
	if err != nil {
		return nil, errors.New("the URL is invalid")
	}
	request.Header.Set("User-Agent", "candor")
	response, err := c.Do(request)
	if failure, ok := errors.AsType[*url.Error](err); ok {
		err = failure.Err
	}
	if err != nil {
		return nil, err
	}
	if response.StatusCode != http.StatusOK {
		_ = response.Body.Close()
		return nil, fmt.Errorf("the server responded with %s", response.Status)
	}
	return response.Body, nil
}
