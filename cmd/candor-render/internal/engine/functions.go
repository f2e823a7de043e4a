// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package engine

import (
	"maps"
	"slices"
	"strconv"
	"strings"
	"text/template"
	"time"

	"github.com/candor-dev/candor/internal/fixes/render"
)

// certificate has the fields of the certificates that templates generate.
type certificate struct{ Cert, Key string }

// templateFunctions replaces the functions whose results vary, so that two renderings differ only if their inputs do. The
// times and the random texts differ between revisions.
func (j *job) templateFunctions(revision int) template.FuncMap {
	offset := revision - 1
	functions := template.FuncMap{
		"now": func() time.Time { return time.Unix(int64(offset)*1e9, 0).UTC() },
		"uuidv4": func() string {
			return strings.ReplaceAll("x0000000-0000-4000-8000-00000000000x", "x", strconv.Itoa(offset))
		},
		"randInt": func(low, high int) int { return max(low, min(low+offset, high-1)) },
		"shuffle": func(text string) string { return text },
		"keys": func(all ...map[string]any) []string {
			keys := []string{}
			for _, fields := range all {
				keys = append(keys, slices.Sorted(maps.Keys(fields))...)
			}
			return keys
		},
		"values": func(fields map[string]any) []any {
			values := []any{}
			for _, key := range slices.Sorted(maps.Keys(fields)) {
				values = append(values, fields[key])
			}
			return values
		},
		"lookup": func(_, _, _, _ string) map[string]any {
			j.omit(render.OmittedLookups)
			return map[string]any{}
		},
	}
	for _, name := range []string{"randAlphaNum", "randAlpha", "randAscii", "randNumeric", "randBytes"} {
		functions[name] = func(length int) string { return strings.Repeat(string(rune('x'+offset)), length) }
	}
	for _, name := range []string{"genPrivateKey", "bcrypt", "htpasswd", "encryptAES"} {
		functions[name] = func(...any) string { return "generated" }
	}
	for _, name := range []string{"genCA", "genCAWithKey", "genSelfSignedCert", "genSelfSignedCertWithKey", "genSignedCert", "genSignedCertWithKey"} {
		functions[name] = func(...any) certificate { return certificate{Cert: "generated", Key: "generated"} }
	}
	return functions
}
