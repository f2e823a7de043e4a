// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package needs

import (
	"os"
	"path/filepath"
)

// OAuth2Proxy returns the arguments for Program that find oauth2-proxy, also where hack/install-oauth2-proxy.sh installs it.
func OAuth2Proxy() []string {
	return []string{filepath.Join(os.Getenv("HOME"), ".cache/candor/oauth2-proxy-7.15.1/bin/oauth2-proxy"), "oauth2-proxy"}
}
