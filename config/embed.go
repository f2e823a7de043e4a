// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

// Package config embeds manifests so that Go code can compare resources against them.
package config

import "embed"

// Files contains the roles and the webhook configuration, which are the same for all installation methods.
//
//go:embed rbac/*.yaml webhook/manifests.yaml
var Files embed.FS
