// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package forge

import (
	"context"
	"encoding/json"
	"fmt"
	"net/http"
	"strings"
)

// CheckCredentials reports whether the server accepts the credentials, with one read that needs no repository.
func CheckCredentials(ctx context.Context, o Options) error {
	api, err := APIURL(o.Provider, o.Host)
	if err != nil {
		return err
	}
	t := &transport{options: o, api: api, token: o.Token}
	resource := "user"
	switch {
	case o.App != nil && o.Provider != GitHub:
		return fmt.Errorf("provider %s needs a token instead of a GitHub App", o.Provider)
	case o.App != nil:
		resource = "app"
		if t.token, err = o.App.sign(o.Clock.Now()); err != nil {
			return err
		}
	case o.Provider == GitHub && strings.HasPrefix(o.Token, "ghs_"): // an installation's token has no user
		resource = "installation/repositories?per_page=1"
	case o.Provider == Gitea: // reading the user would need another scope
		resource = "repos/search?limit=1"
	}
	request, err := http.NewRequestWithContext(ctx, http.MethodGet, api.String()+resource, nil)
	if err != nil {
		return err
	}
	response, err := t.newClient().Do(request)
	if err != nil {
		return err
	}
	defer func() { _ = response.Body.Close() }()
	if err := json.NewDecoder(response.Body).Decode(&struct{}{}); err != nil {
		return fmt.Errorf("%w: %w", ErrUnexpectedResponse, err)
	}
	return nil
}
