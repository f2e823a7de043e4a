// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package findings

// JobScanner describes a scanner that scans the images of a Job that has no pod. Candor uses it to scan images that are not running.
type JobScanner struct {
	// Name is the scanner's name in messages.
	Name string
	// Annotations lists the annotations of a workload that change the result of its scan.
	Annotations []string
	// LogCommand prints the scanner's log in a default installation.
	LogCommand string
	// IsOwnJob reports whether the scanner itself runs the Job with the given name.
	IsOwnJob func(name string) bool
}
