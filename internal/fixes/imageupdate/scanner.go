// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package imageupdate

import (
	"cmp"
	"strings"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/findings"
	"github.com/candor-dev/candor/internal/findings/provider"
)

// defaultProvider is the meaning of an unset spec.provider. It is never stored, so that the hashes of earlier versions remain valid.
const defaultProvider = "trivy"

// ProviderOf returns the provider that has reported u's image, and that scans its candidates.
func ProviderOf(u *candorv1alpha1.ImageUpdate) string {
	return cmp.Or(u.Spec.Provider, defaultProvider)
}

func storeProvider(name string) string {
	if name == defaultProvider {
		return ""
	}
	return name
}

// ScannerOf returns the scanner of u's candidates.
func ScannerOf(u *candorv1alpha1.ImageUpdate) findings.Scanner {
	return provider.ScannerOf(ProviderOf(u))
}

// DescribeFilters returns a sentence in Markdown about the scanner's filters, or an empty string if it has none.
func DescribeFilters(u *candorv1alpha1.ImageUpdate) string {
	filters := ScannerOf(u).Filters
	if len(filters) == 0 {
		return ""
	}
	return "Its filters, such as `" + strings.Join(filters, "` and `") + "`, also hide added ones."
}
