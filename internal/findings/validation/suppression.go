// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package validation

import (
	"fmt"
	"regexp"
	"strings"
	"time"
	"unicode"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/findings"
	"github.com/candor-dev/candor/internal/findings/suppression"
)

var fingerprintFormat = regexp.MustCompile(`(?i)^[0-9a-f]{64}$`)

// spacedIDs matches two or more words that each contain a digit.
var spacedIDs = regexp.MustCompile(`^\S*\d\S*(\s+\S*\d\S*)+$`)

// idFormats lists known ID prefixes and the format that an ID with each prefix must have after normalization.
var idFormats = []struct {
	prefix  string
	format  *regexp.Regexp
	example string
}{
	{"CVE", regexp.MustCompile(`^CVE-\d{4}-\d{4,}$`), "CVE-2024-1234"},
	{"GHSA", regexp.MustCompile(`^GHSA(-[23456789CFGHJMPQRVWX]{4}){3}$`), "GHSA-jfh8-c2jp-5v3q"},
}

// Suppression returns admission warnings for a Suppression or ClusterSuppression. An expired one causes only a warning so that manifests
// stored in Git can still be applied.
func Suppression(resource metav1.Object, maxAge time.Duration, now time.Time) []string {
	s := suppression.RuleOf(resource, 0)
	var warnings []string
	warn := func(field, format string, args ...any) {
		warnings = append(warnings, "spec."+field+": "+fmt.Sprintf(format, args...))
	}
	if f := s.Spec.Fingerprint; f != "" && !fingerprintFormat.MatchString(strings.TrimSpace(f)) {
		warn("fingerprint", "%q will never match: a fingerprint must be 64 hexadecimal digits; to get a Finding's fingerprint, run: kubectl get finding NAME -o jsonpath='{.status.fingerprint}'", f)
	}
	for i, id := range s.Spec.VulnerabilityIDs {
		if hint := checkID(id); hint != "" {
			warn(fmt.Sprintf("vulnerabilityIDs[%d]", i), "%q appears to be invalid: %s", id, hint)
		}
	}
	for i, name := range s.Spec.Packages {
		trimmed := strings.TrimSpace(name)
		if trimmed == "" || strings.Count(strings.TrimPrefix(trimmed, "@"), "@") > 1 || strings.HasSuffix(trimmed, "@") {
			warn(fmt.Sprintf("packages[%d]", i), "%q appears to be invalid: use NAME or NAME@VERSION", name)
		}
		if strings.HasPrefix(trimmed, "pkg:") && findings.EcosystemOf(trimmed) == findings.EcosystemUnknown {
			warn(fmt.Sprintf("packages[%d]", i), "%q has an unknown package type: use the name alone, or a type such as deb, maven or npm", name)
		}
	}
	for i, image := range s.Spec.ImageRepositories {
		if hint := CheckImage(strings.TrimSpace(image)); hint != "" {
			warn(fmt.Sprintf("imageRepositories[%d]", i), "%q will never match: %s", image, hint)
		}
	}
	if w := s.Spec.Workload; w != nil && findings.CommonKind(strings.TrimSpace(w.Kind)) == "" {
		hint := ""
		if kind := findings.KindOfResource(strings.TrimSpace(w.Kind)); kind != "" {
			hint = "; did you mean " + kind + "?"
		}
		warn("workload.kind", "%q is not a commonly scanned kind%s", w.Kind, hint)
	}
	if s.Spec.Justification != "" && s.Spec.Category == candorv1alpha1.CategoryAcceptedRisk {
		warn("justification", "has no effect, because an accepted risk is exported as affected; remove the field, or set category to NotAffected")
	}
	created := suppression.CreationTime(resource)
	if created.IsZero() {
		created = now
	}
	if hint := checkExpiration(s, created, maxAge, now); hint != "" {
		warn("expiresAt", "%s", hint)
	}
	return warnings
}

func checkExpiration(s suppression.Rule, created time.Time, maxAge time.Duration, now time.Time) string {
	if t := s.Spec.ExpiresAt; t != nil && !t.After(now) {
		return fmt.Sprintf("%s is in the past, so the Suppression will have no effect", t.UTC().Format(time.RFC3339))
	}
	expiration := created.Add(maxAge)
	if maxAge == 0 || !s.Expiration.IsZero() && !s.Expiration.After(expiration) {
		return ""
	}
	return fmt.Sprintf("the Suppression will expire at %s because the OperatingPolicy's spec.suppression.maxDays is %d", expiration.UTC().Format(time.RFC3339), int(maxAge.Hours()/24))
}

func checkID(id string) string {
	id = findings.NormalizeID(id)
	if id == "" {
		return "the ID is blank"
	}
	// The ID of a rule can be a phrase, such as "Terminal shell in container", or have the form POLICY/RULE.
	isRule := strings.Contains(id, "/")
	if strings.ContainsFunc(id, unicode.IsControl) || !isRule && (strings.Contains(id, ",") || spacedIDs.MatchString(id)) {
		return "use a separate list item for each ID"
	}
	for _, known := range idFormats {
		if !isRule && strings.HasPrefix(id, known.prefix) && !known.format.MatchString(id) {
			return "expected an ID such as " + known.example
		}
	}
	return ""
}

// CheckImage returns how to correct an item in imageRepositories, or an empty string if the item is valid.
func CheckImage(image string) string {
	lastSegment := image[strings.LastIndex(image, "/")+1:]
	switch {
	case image == "":
		return "the repository is blank"
	case strings.Contains(image, "://"):
		return "remove the scheme"
	case strings.Contains(image, "@"):
		return "remove the digest"
	case strings.Contains(lastSegment, ":"):
		return "remove the tag"
	case strings.Contains(strings.TrimSuffix(image, "/*"), "*") || image == "/*":
		return "the only supported wildcard is a trailing /*"
	case strings.HasSuffix(image, "/"):
		return "add * to select all repositories with this prefix"
	default:
		return ""
	}
}
