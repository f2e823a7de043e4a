// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

// Package secrettext reads Secret values that were created from text files.
package secrettext

import (
	"strings"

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

// DecodeURL is like Decode, and also removes the spaces and the quotation marks around a URL. The echo command of Windows and
// kubectl's --from-env-file both keep those marks.
func DecodeURL(value []byte) string {
	text := strings.TrimSpace(Decode(value))
	for _, marks := range [][2]string{{`"`, `"`}, {"'", "'"}, {"“", "”"}, {"‘", "’"}} {
		rest, isOpened := strings.CutPrefix(text, marks[0])
		if inner, isClosed := strings.CutSuffix(rest, marks[1]); isOpened && isClosed {
			return strings.TrimSpace(inner)
		}
	}
	return text
}
