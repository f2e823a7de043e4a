// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package ignorelist

import (
	"cmp"
	"crypto/sha256"
	"fmt"
	"maps"
	"regexp"
	"slices"
	"strings"
	"time"
	"unicode/utf8"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/util/sets"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/findings"
	"github.com/candor-dev/candor/internal/formats/stablequote"
)

// Limits of a SuppressionSpec.
const maxItems, maxPackageBytes, maxReasonBytes = 100, 256, 1024

var idFormat = regexp.MustCompile(`^\w[\w.:/+-]{0,63}$`)

// Conversion is the result of Convert.
type Conversion struct {
	// Specs holds the Suppressions by a suffix for their names. Adding an ID to a file or removing one does not change the suffixes.
	Specs map[string]candorv1alpha1.SuppressionSpec
	// Imported holds the rules in Specs.
	Imported []Rule
	// Warnings names each rule that was skipped or may have no effect.
	Warnings []string
}

// Convert combines the rules that differ only in their IDs. If images is empty, the Suppressions apply to all images. reason is used for
// rules without a reason.
func Convert(list List, images []string, reason string, now time.Time) Conversion {
	c := Conversion{Specs: map[string]candorv1alpha1.SuppressionSpec{}}
	groups := map[string]candorv1alpha1.SuppressionSpec{}
	for _, rule := range list.Rules {
		warn := func(text string) { c.Warnings = append(c.Warnings, rule.String()+" "+text) }
		if problem := cmp.Or(rule.Unsupported, findProblem(rule, images)); problem != "" {
			warn("skipped: " + problem + ".")
			continue
		}
		spec := rule.Selectors(images)
		spec.Reason = cmp.Or(findings.Clean(rule.Reason, maxReasonBytes), findings.Clean(reason, maxReasonBytes), "Imported from "+list.Format)
		if rule.Difference != "" {
			warn(rule.Difference)
		}
		if !rule.ExpiresAt.IsZero() {
			spec.ExpiresAt = &metav1.Time{Time: rule.ExpiresAt}
			if !rule.ExpiresAt.After(now) {
				warn("expired on " + rule.ExpiresAt.Format(time.DateOnly) + ", so its Suppression has no effect.")
			}
		}
		if list.Format == FormatGrype && strings.HasPrefix(strings.ToUpper(rule.ID), "GHSA-") {
			warn("may not match, because Trivy reports the CVE ID if there is one.")
		}
		key := fmt.Sprintf("%s %s %s %d %t", stablequote.Quote(spec.Packages), stablequote.Quote(spec.ImageRepositories),
			stablequote.Quote(spec.Reason), rule.ExpiresAt.Unix(), rule.ID == "")
		if spec.UntilFixAvailable {
			key += " unfixed"
		}
		spec.VulnerabilityIDs = slices.Concat(groups[key].VulnerabilityIDs, spec.VulnerabilityIDs)
		groups[key] = spec
		c.Imported = append(c.Imported, rule)
	}
	for _, key := range slices.Sorted(maps.Keys(groups)) {
		spec := groups[key]
		ids := sets.List(sets.New(spec.VulnerabilityIDs...))
		for start := 0; start == 0 || start < len(ids); start += maxItems {
			spec.VulnerabilityIDs = ids[start:min(start+maxItems, len(ids))]
			c.Specs[fmt.Sprintf("%.5x", sha256.Sum256(fmt.Append(nil, key, start)))] = spec
		}
	}
	return c
}

// String returns the rule's line and ID for a warning.
func (r Rule) String() string { return strings.TrimSpace(fmt.Sprintf("line %d: %.80s", r.Line, r.ID)) }

// Selectors returns a spec that selects the rule's entries in the given images. It has neither a reason nor an expiration time.
func (r Rule) Selectors(images []string) candorv1alpha1.SuppressionSpec {
	spec := candorv1alpha1.SuppressionSpec{
		Packages: sets.List(sets.New(r.Packages...)), ImageRepositories: sets.List(sets.New(images...)), UntilFixAvailable: r.FixState != "",
	}
	if r.ID != "" {
		spec.VulnerabilityIDs = []string{r.ID}
	}
	return spec
}

func findProblem(rule Rule, images []string) string {
	switch {
	case rule.ID != "" && !idFormat.MatchString(rule.ID):
		return "the ID must be one word of up to 64 letters, digits and the characters . : / + - _"
	case len(rule.Packages) > maxItems || slices.ContainsFunc(rule.Packages, func(p string) bool { return len(p) > maxPackageBytes }):
		return fmt.Sprintf("a Suppression can list up to %d packages of up to %d bytes", maxItems, maxPackageBytes)
	case slices.ContainsFunc(rule.Packages, func(p string) bool { return !utf8.ValidString(p) }):
		return "a package's name and version must be UTF-8 text"
	case rule.ID == "" && len(rule.Packages) == 0 && len(images) == 0:
		return "a Suppression needs a vulnerability, a package or an image; use --image-repository, or set ignoreUnfixed in the policy"
	case rule.IsCheck && len(images) > 0:
		return "a configuration check is not about an image; import the rule with --all-images"
	default:
		return ""
	}
}
