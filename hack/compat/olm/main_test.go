// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package main

import (
	"os"
	"path/filepath"
	"strings"
	"testing"
)

const releasedCRD = `
metadata: {name: things.example.com}
spec:
  scope: Namespaced
  versions:
  - name: v1
    storage: true
    schema:
      openAPIV3Schema:
        properties:
          mode: {type: string, enum: [Fast], description: The mode.}
          size: {type: integer}
          notes: {type: object, additionalProperties: {type: string, maxLength: 10}}
`

func writeCRD(t *testing.T, content string) string {
	t.Helper()
	dir := t.TempDir()
	if err := os.WriteFile(filepath.Join(dir, "things.yaml"), []byte(content), 0o600); err != nil {
		t.Fatal(err)
	}
	return dir
}

func TestOnlyChangesThatOLMAcceptsPass(t *testing.T) {
	for _, test := range []struct{ from, to, want string }{
		{"The mode.", "The speed.", ""},
		{"[Fast]", "[Fast, Slow]", ""},
		{"size: {", "color: {type: string, maxLength: 9}\n          size: {", ""},
		{"type: integer", "type: integer, maximum: 2147483647", "maximum"},
		{"type: integer", "type: integer, x-kubernetes-validations: [{rule: self > 0}]", "unhandled"},
		{"maxLength: 10", "maxLength: 20", "unhandled"},
		{"name: v1", "name: v2", "stored"},
		{"things.example.com", "items.example.com", "removed"},
	} {
		err := check(writeCRD(t, releasedCRD), writeCRD(t, strings.Replace(releasedCRD, test.from, test.to, 1)))
		if (err == nil) != (test.want == "") || err != nil && !strings.Contains(err.Error(), test.want) {
			t.Errorf("%q: got error %v, want %q", test.to, err, test.want)
		}
	}
}

func TestAnEmptyDirectoryIsAnError(t *testing.T) {
	if check(t.TempDir(), writeCRD(t, releasedCRD)) == nil {
		t.Error("the check passed without released CRDs")
	}
}
