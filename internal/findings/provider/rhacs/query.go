// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package rhacs

import (
	"context"
	"encoding/json"
	"fmt"
	"io"
	"net/http"
	"net/url"
	"time"
)

const (
	queryTimeout  = time.Minute
	maxQueryBytes = 16 << 20
)

// query decodes Central's response to a search into result. The error can quote the server, so it must not be shown to tenants.
func (s settings) query(ctx context.Context, client *http.Client, path string, parameters url.Values, result any) error {
	ctx, cancel := context.WithTimeout(ctx, queryTimeout)
	defer cancel()

	address := s.central.JoinPath(path)
	address.RawQuery = parameters.Encode()
	request, err := http.NewRequestWithContext(ctx, http.MethodGet, address.String(), nil)
	if err != nil {
		return fmt.Errorf("creating the request: %w", err)
	}
	request.Header.Set("Authorization", "Bearer "+s.token)

	response, err := client.Do(request)
	if err != nil {
		return fmt.Errorf("connecting to Central: %w", err)
	}
	defer response.Body.Close()
	if response.StatusCode != http.StatusOK {
		return fmt.Errorf("the search failed with HTTP %d", response.StatusCode)
	}
	return json.NewDecoder(io.LimitReader(response.Body, maxQueryBytes)).Decode(result)
}
