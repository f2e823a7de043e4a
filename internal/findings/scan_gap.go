// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package findings

// ScanGap is the part of an image that a scanner reports not to have checked.
type ScanGap uint8

// Values of ScanGap.
const (
	NoScanGap ScanGap = iota
	// WholeImage means that the scanner has no scan of the image.
	WholeImage
	// SomePackages means that the scanner has no data for the operating system or for a language.
	SomePackages
	// NoDigest means that the scanner has seen no Pod run the container's image, so it had nothing to scan.
	NoDigest
)
