// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package main

import (
	"flag"
	"fmt"
	"regexp"
	"slices"

	"github.com/candor-dev/candor/internal/app"
)

// commonFlags lists the flags that most users need.
var commonFlags = []string{
	"cluster-name", "evidence-grace", "finding-retention", "notification-allow-cidrs",
	"enable-tenant-policy-enforcement", "external-source-allow-cidrs", "pipeline-name-scope", "zap-log-level",
}

// controllerFlag matches the flags that enable a controller or limit its concurrency.
var controllerFlag = regexp.MustCompile(`^(enable-.*-controller|controller-.*-max-concurrent)$`)

func flagsPage() (string, error) {
	header := []string{"Flag", "Environment variable", "Default", "Meaning"}
	common, other, controllers := table{header}, table{header}, table{header}
	missing := slices.Clone(commonFlags)
	app.Flags(func(f *flag.Flag) {
		variable := app.EnvName(f.Name)
		if f.Name == "version" {
			variable = ""
		}
		row := []string{inlineCode("--" + f.Name), inlineCode(variable), inlineCode(f.DefValue), f.Usage}
		switch i := slices.Index(missing, f.Name); {
		case i >= 0:
			common, missing = append(common, row), slices.Delete(missing, i, i+1)
		case controllerFlag.MatchString(f.Name):
			controllers = append(controllers, row)
		default:
			other = append(other, row)
		}
	})
	if len(missing) > 0 {
		return "", fmt.Errorf("commonFlags lists flags that do not exist: %q", missing)
	}
	return fmt.Sprintf(`Every flag except --version has a corresponding environment variable. If you set both a flag and its variable,
the flag takes precedence. Both take precedence over the [settings ConfigMap](../operations/settings.md).
Durations require a unit, for example 90s, 2h or 720h.
If a value is invalid or a flag is unknown, the manager exits with code 2. Unknown environment variables that start with CANDOR_ are
logged and ignored.

## Common flags

%s
## Other flags

%s
## Flags for each controller

%s`, common, other, controllers), nil
}
