// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

// Package textfile reads text files that users provide.
package textfile

import (
	"bytes"
	"errors"
	"fmt"
	"io"

	"golang.org/x/text/encoding/unicode"
	"golang.org/x/text/transform"
)

// MaxBytes is the maximum size of a file.
const MaxBytes = 2 << 20

// Read returns the content of r. It stops after MaxBytes+1 bytes, which is enough for Decode to reject the file.
func Read(r io.Reader) ([]byte, error) { return io.ReadAll(io.LimitReader(r, MaxBytes+1)) }

// Decode converts a file to text without a byte order mark, in which each line ends with a line feed. UTF-16 is converted to UTF-8.
func Decode(content []byte) ([]byte, error) {
	if len(content) > MaxBytes {
		return nil, fmt.Errorf("the file is larger than %d MiB; split it into several files", MaxBytes>>20)
	}
	text, _, err := transform.Bytes(unicode.BOMOverride(transform.Nop), content)
	switch {
	case err != nil || bytes.ContainsFunc(text, func(r rune) bool { return r < '\t' }):
		return nil, errors.New("the file does not contain text; decompress it, or save it as UTF-8")
	case len(bytes.TrimSpace(text)) == 0:
		return nil, errors.New("the file is empty")
	}
	return bytes.ReplaceAll(bytes.ReplaceAll(text, []byte("\r\n"), []byte("\n")), []byte("\r"), []byte("\n")), nil
}
