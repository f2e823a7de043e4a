// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package gitexport

import (
	"strings"
	"testing"
)

func TestLinesThatLookSecret(t *testing.T) {
	// The tokens are put together here, so that no scanner reports this file.
	random := strings.Repeat("A1", 12)
	for _, line := range []string{
		`	password = "hunter2"`, `password="hunter2"`, `bearer_token = "x"`, `client_secret   = "x",`, "key_pem = `", `password = "#1"`,
		`headers = {"X-Api-Key" = "x"}`, `"Authorization" = "Bearer x",`, `password = coalesce(sys.env("PASSWORD"), "hunter2")`,
		`// password = "the old one"`, `basic_auth = { username = sys.env("USER"), password = "x" }`,
		`password: hunter2`, `  api_key: 12345`, `"api-key": 'x'`, `token: ${env:TOKEN:-hunter2}`, `key_pem: |`, "password: x\r\n",
		`authorization: Basic eDp5`, `x-honeycomb-team: x`, `secretAccessKey: x`,
		`url = "https://user:hunter2@example.com/push"`, `data_source_name = "root:hunter2@(db:3306)/"`, `endpoint: redis://:x@cache`,
		`url = "https://example.com/?token=x"`, `connection_string: Endpoint=sb://x/;SharedAccessKey=x`, `dsn = "host=db password=x"`,
		`value: glc_` + random, `x = "AKIA` + random + `"`, `value: Bearer ` + random, "-----BEGIN EC PRIVATE " + "KEY-----",
	} {
		if !looksSecret(line) {
			t.Errorf("not reported: %s", line)
		}
	}

	for _, line := range []string{
		`password = sys.env("LOKI_PASSWORD")`, `password = env("X")`, `password = local.file.password.content`,
		`password = remote.kubernetes.secret.login.data["password"]`, `password = ""`, `is_secret = true`, `password_file = "/etc/password"`,
		`token_url = "https://example.com/token"`, `"Authorization" = "Bearer " + sys.env("TOKEN"),`, `authorization {`, `auth.token {`,
		`password: ${env:PASSWORD}`, `password: "${PASSWORD}" # from the Secret`, `Authorization: Bearer ${env:TOKEN}`, `authorization:`,
		`token: ${file:/run/token}`, `authenticator: basicauth/grafana`, `url: https://user:${env:PASSWORD}@example.com`,
		`url = "http://loki:3100/push"`, `image: nginx:1.27@sha256:abc`, `owner: ops@example.com`, `// Basic authentication for Loki`,
		`bearer_token_file = "/var/run/secrets/kubernetes.io/serviceaccount/token"`, `key = "service.name"`,
	} {
		if looksSecret(line) {
			t.Errorf("reported: %s", line)
		}
	}
}
