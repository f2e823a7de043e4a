// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

// Package secrettext reads Secret values that were created from text files.
package secrettext

import (
	"golang.org/x/text/encoding/unicode"
	"golang.org/x/text/transform"
)

// Decode returns value as a string without a byte order mark. A value that starts with a UTF-16 mark, as files from Windows PowerShell do,
// is converted to UTF-8. Any other value is returned unchanged. Do not use Decode for binary values, such as signing keys.
func Decode(value []byte) string {
	text, _, err := transform.Bytes(unicode.BOMOverride(transform.Nop), value)
	if err != nil {
		return string(value)
	}
	return string(text)
}
