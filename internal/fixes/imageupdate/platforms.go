// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package imageupdate

import (
	"fmt"
	"regexp"
	"strings"

	"k8s.io/apimachinery/pkg/util/sets"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/findings"
)

var validPlatform = regexp.MustCompile(`^(linux|windows)/(386|amd64|arm|arm64|loong64|mips64le|ppc64le|riscv64|s390x)$`)

// Platforms lists the required platforms in alphabetical order. They come from the flag --required-platforms, and not from the
// cluster's Nodes. The flag defaults to linux/amd64, linux/arm64 and windows/amd64.
type Platforms []string

// ParsePlatforms parses a comma-separated list such as "linux/amd64,linux/arm64", and adds the platform of the manager's own node.
func ParsePlatforms(list, own string) (Platforms, error) {
	platforms := sets.New(own)
	for entry := range strings.FieldsSeq(strings.ReplaceAll(list, ",", " ")) {
		if !validPlatform.MatchString(entry) {
			return nil, fmt.Errorf("%q is not a platform: write the node labels kubernetes.io/os and kubernetes.io/arch, such as linux/arm64", entry)
		}
		platforms.Insert(entry)
	}
	return sets.List(platforms), nil
}

// ImagePlatforms has the platforms of a running image, and those of the image that replaces it.
type ImagePlatforms struct{ Running, Offered sets.Set[string] }

// Check returns c, which is rejected if a new image lacks a required platform that the image it replaces has. images corresponds to
// Changes. The controller calls it before c's scan, and not during the search. A rejected candidate is not scanned.
func (p Platforms) Check(c candorv1alpha1.Candidate, images []ImagePlatforms) candorv1alpha1.Candidate {
	c.PlatformsHash = Hash(p...)
	for i, image := range images {
		required := image.Running.Intersection(sets.New(p...))
		if len(required) == 0 { // the image runs on a node of an unlisted platform, so any of its platforms may be in use
			required = image.Running
		}
		if missing := sets.List(required.Difference(image.Offered)); len(missing) > 0 {
			c.Verdict = candorv1alpha1.VerdictRejected
			c.MissingPlatforms = findings.Clean(strings.Join(missing, ", "), 256)
			c.Message = describeMissingPlatforms(&c, i)
			break
		}
	}
	return c
}

// IsChecked reports whether Check has seen c with the same list of platforms.
func (p Platforms) IsChecked(c candorv1alpha1.Candidate) bool { return c.PlatformsHash == Hash(p...) }

// Expire removes the verdicts that were reached for other platforms.
func (p Platforms) Expire(candidates []candorv1alpha1.Candidate) {
	for i, c := range candidates {
		if c.PlatformsHash != "" && !p.IsChecked(c) {
			candidates[i] = WithoutVerdict(c)
		}
	}
}
