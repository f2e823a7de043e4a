// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package gitserver

import (
	"net/http"
	"strconv"
)

// Account is the author of a pull request.
type Account int

// The accounts, by their access to the repository.
const (
	Writer Account = iota
	Reader
	// Stranger has no access.
	Stranger
	// Bot is a GitHub App, or the user of a project's access token on GitLab.
	Bot
)

var logins = []string{Writer: "writer", Reader: "reader", Stranger: "stranger", Bot: "renovate[bot]"}

func (a Account) id() int { return int(a) + 1 }

func (a Account) formatForGitHub() object {
	user := object{"id": a.id(), "login": logins[a], "type": "User"}
	if a == Bot {
		user["type"] = "Bot"
	}
	return user
}

// getPermission has no answer for an App, although that can write.
func (g gitHub) getPermission(r *http.Request) (int, any) {
	switch login := r.PathValue("login"); login {
	case logins[Writer]:
		return http.StatusOK, object{"permission": "write", "role_name": "maintain"}
	case logins[Reader]:
		return http.StatusOK, object{"permission": "read", "role_name": "triage"}
	case logins[Stranger]:
		return http.StatusOK, object{"permission": "none", "role_name": ""}
	default:
		return http.StatusNotFound, login + " is not a user"
	}
}

func (g gitLab) getMember(r *http.Request, _ http.Header) (int, any) {
	for account, level := range map[Account]int{Writer: 30, Reader: 20, Bot: 40} {
		if r.PathValue("user") == strconv.Itoa(account.id()) {
			return http.StatusOK, object{"id": account.id(), "access_level": level}
		}
	}
	return http.StatusNotFound, "404 Not found"
}
