// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package main

import "testing"

const listing = `errors 
fmt errors
k8s.io/api fmt
etcd fmt
kube-apiserver k8s.io/api fmt
`

func TestTrackerPercent(t *testing.T) {
	for name, test := range map[string]struct {
		lines []string
		want  int
	}{
		"no package is done before the first line":     {nil, 0},
		"a package includes its imports":               {[]string{"fmt"}, 40},
		"a package counts only once":                   {[]string{"fmt", "errors", "fmt"}, 40},
		"cached packages are not printed":              {[]string{"etcd"}, 60},
		"other output is ignored":                      {[]string{"go: downloading k8s.io/api v0.35.4", "# fmt", ""}, 0},
		"the linker still runs after the last package": {[]string{"etcd", "kube-apiserver"}, 99},
	} {
		t.Run(name, func(t *testing.T) {
			packages := newTracker(listing)
			for _, line := range test.lines {
				packages.recordLine(line)
			}
			if got := packages.percent(); got != test.want {
				t.Errorf("got %d%%, want %d%%", got, test.want)
			}
		})
	}
}

func TestTrackerIgnoresErrors(t *testing.T) {
	packages := newTracker(listing)
	if packages.recordLine("fmt: no space left on device") {
		t.Error("an error was treated as a package")
	}
	if !packages.recordLine("fmt") {
		t.Error("a package was treated as an error")
	}
}

func TestTrackerHandlesAnEmptyListing(t *testing.T) {
	if got := newTracker("").percent(); got != 0 {
		t.Errorf("got %d%%, want 0%%", got)
	}
}
