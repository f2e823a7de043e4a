// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package pullrequest

import (
	"testing"

	. "github.com/onsi/gomega"
)

func TestALoggedLinkHasNoCredentials(t *testing.T) {
	for link, want := range map[string]string{
		"https://git.example.com/shop/deploy/pulls/7":                 "https://git.example.com/shop/deploy/pulls/7",
		"https://bot:secret@git.example.com:3000/shop/deploy/pulls/7": "https://git.example.com:3000/shop/deploy/pulls/7",
		"https://git.example.com/pulls/7?token=secret#secret":         "https://git.example.com/pulls/7",
		"https://bot:sec ret@git.example.com/pulls/7":                 "",
	} {
		NewWithT(t).Expect(withoutSecrets(link)).To(Equal(want))
	}
}
