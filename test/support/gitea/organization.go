// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package gitea

import (
	"encoding/json"
	"fmt"
	"net/http"
	"testing"
)

// Organization performs the Owner's actions in a private organization.
type Organization struct {
	Name string
	// api has no path, so it reaches the whole API.
	api *Repository
}

// CreateOrganization creates an organization. A server can have only one.
func (s *Server) CreateOrganization(t testing.TB, name string) *Organization {
	t.Helper()
	o := &Organization{Name: name, api: &Repository{Token: s.CreateToken(t, "write:organization,write:repository"), server: s, t: t}}
	o.api.send(http.MethodPost, "/orgs", map[string]any{"username": name, "visibility": "private"})
	return o
}

// CreateRepository is like the Server's method, for a repository of the organization.
func (o *Organization) CreateRepository(name string, files map[string]string) *Repository {
	o.api.t.Helper()
	return o.api.createRepository("/orgs/"+o.Name+"/repos", o.Name, name, files)
}

// CreateTeam gives users the permission "read" or "write" for all repositories.
func (o *Organization) CreateTeam(permission string, users ...string) {
	o.api.t.Helper()
	units := map[string]string{"repo.code": permission, "repo.issues": permission, "repo.pulls": permission}
	request := map[string]any{"name": permission, "includes_all_repositories": true, "units_map": units}

	var team struct{ ID int64 }
	check(o.api.t, json.Unmarshal(o.api.send(http.MethodPost, "/orgs/"+o.Name+"/teams", request), &team))
	for _, user := range users {
		o.api.send(http.MethodPut, fmt.Sprintf("/teams/%d/members/%s", team.ID, user), nil)
	}
}

// HideActivity changes a setting of a token's user. The token needs the scope write:user.
func (s *Server) HideActivity(t testing.TB, token string, isHidden bool) {
	t.Helper()
	api := &Repository{Token: token, server: s, t: t}
	api.send(http.MethodPatch, "/user/settings", map[string]any{"hide_activity": isHidden})
}
