// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package discovery

import (
	"cmp"
	"crypto/sha256"
	"encoding/base32"
	"iter"
	"regexp"
	"strings"

	"k8s.io/apimachinery/pkg/api/validate/content"
)

const (
	// maxBaseLength is the maximum length of a name, excluding the hash suffix.
	maxBaseLength = 53
	// hashLength is the initial length of the hash suffix. The suffix grows by hashStep characters after each name collision.
	hashLength = 10
	hashStep   = 6
)

var (
	invalidCharacters = regexp.MustCompile("[^a-z0-9]+")
	lowercaseBase32   = base32.NewEncoding("abcdefghijklmnopqrstuvwxyz234567").WithPadding(base32.NoPadding)
)

// Names yields candidate resource names for a remote's name, in order of preference. If sanitizing does not change the remote's name, that
// name is the first candidate. Each remaining candidate consists of the sanitized name and a hash suffix that is longer than the previous
// one. If the sanitized name is empty, prefix is used in its place.
func Names(remote, prefix string) iter.Seq[string] {
	return func(yield func(string) bool) {
		base := sanitize(remote)
		if base == remote && base != "" && !yield(base) {
			return
		}
		base = cmp.Or(base, prefix)
		sum := hash(remote)
		for length := hashLength; length <= len(sum); length += hashStep {
			if !yield(base + "-" + sum[:length]) {
				return
			}
		}
	}
}

// LabelValue converts a discovery's name to a valid label value. If name is too long, LabelValue truncates it and appends a hash.
func LabelValue(name string) string {
	if len(name) <= content.LabelValueMaxLength {
		return name
	}
	return name[:content.LabelValueMaxLength-1-hashLength] + "-" + hash(name)[:hashLength]
}

// sanitize converts a name to lowercase, replaces each sequence of invalid characters with a dash, and truncates the result to
// maxBaseLength characters.
func sanitize(name string) string {
	valid := strings.TrimLeft(invalidCharacters.ReplaceAllString(strings.ToLower(name), "-"), "-")
	return strings.TrimRight(valid[:min(len(valid), maxBaseLength)], "-")
}

func hash(name string) string {
	sum := sha256.Sum256([]byte(name))
	return lowercaseBase32.EncodeToString(sum[:])
}
