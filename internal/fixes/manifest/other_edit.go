// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package manifest

import (
	"bytes"
	"slices"
	"strings"
)

// IsSetTo reports whether another edit of the place's file has given the place an image's version. That edit may also pin the image's
// digest, change other values, or start from an earlier commit.
func (p Place) IsSetTo(content []byte, image Image) bool {
	want, isFound := newSubstitution(p.Image, image).apply(p.word)
	if !isFound {
		return false
	}
	return slices.ContainsFunc(findPlaces(p.File, content, newSubstitution(image, image)), func(other Place) bool {
		hasVersion := other.word == want || other.word == want+"@"+image.Digest
		pinsOtherImage := !strings.HasSuffix(image.Digest, child(other.parent, "digest").Value)
		return p.isSameValue(other) && hasVersion && !pinsOtherImage
	})
}

func (p Place) isSameValue(other Place) bool {
	if p.parent == nil && p.Line != other.Line { // in a template or a block of text, several words have the same path
		return false
	}
	return p.Resource == other.Resource && p.YAMLPath == other.YAMLPath
}

// UnknownDigest stands for the digest of an image that is not known. No file has it.
var UnknownDigest = "sha256:" + strings.Repeat("0", 64)

// ListNewDigests returns the digests that another edit has added to the place's file.
func (p Place) ListNewDigests(content []byte) []string {
	var digests []string
	for _, hex := range hexDigest.FindAll(content, -1) {
		if !bytes.Contains(p.content, hex) {
			digests = append(digests, "sha256:"+string(hex))
		}
	}
	return digests
}

// LineIn returns the line of another edit of the place's file that has the place's number, or an empty string.
func (p Place) LineIn(content []byte) string {
	lines := bytes.Split(content, []byte("\n"))
	if p.Line < 1 || p.Line > len(lines) {
		return ""
	}
	return string(lines[p.Line-1])
}
