// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package imageupdate

import (
	"cmp"
	"crypto/sha256"
	"encoding/hex"
	"fmt"
	"path"
	"regexp"
	"slices"
	"strings"

	"k8s.io/apimachinery/pkg/api/meta"
	"k8s.io/apimachinery/pkg/util/sets"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/findings"
)

// maxContainers is the maximum length of an ImageUpdate's spec.containers.
const maxContainers = 100

var invalidNameCharacters = regexp.MustCompile(`[^a-z0-9]+`)

// Name returns the name of the first ImageUpdate for an image. Further ones exist if the image has several origins. The tag is
// part of the hash only if the scanner did not report a digest.
func Name(image candorv1alpha1.Artifact) string {
	base := invalidNameCharacters.ReplaceAllString(strings.ToLower(path.Base(image.Repository)), "-")
	base = cmp.Or(strings.Trim(base[:min(len(base), 40)], "-"), "image")
	return base + "-" + Hash(image.Registry, image.Repository, cmp.Or(image.Digest, image.Tag))[:8]
}

// Hash returns a short hash of fields.
func Hash(fields ...string) string {
	sum := sha256.Sum256([]byte(strings.Join(fields, "\x00")))
	return hex.EncodeToString(sum[:8])
}

// Reference returns the name under which a scanner can pull image. It prefers the digest, because the tag may have been pushed again.
func Reference(image candorv1alpha1.Artifact) string {
	if image.Registry == "index.docker.io" { // admission policies compare the text with the name that users write
		image.Registry = "docker.io"
	}
	repository := path.Join(image.Registry, image.Repository)
	if image.Digest == "" {
		return repository + ":" + image.Tag
	}
	return repository + "@" + image.Digest
}

// groupByImage returns the Findings that need an ImageUpdate, sorted by name and keyed by the Name of their image. Only the
// Findings from the scanner in settings count. Inventory.Specs then divides each group by origin.
func groupByImage(settings *Settings, findings []*candorv1alpha1.Finding) map[string][]*candorv1alpha1.Finding {
	byImage := map[string][]*candorv1alpha1.Finding{}
	for _, f := range findings {
		if f.Spec.Source.Provider == settings.Provider && needsUpdate(f) {
			name := Name(f.Spec.Evidence.Artifact)
			byImage[name] = append(byImage[name], f)
		}
	}
	for _, group := range byImage {
		slices.SortFunc(group, func(a, b *candorv1alpha1.Finding) int { return cmp.Compare(a.Name, b.Name) })
	}
	return byImage
}

// newSpec returns the spec for Findings about one image. The containers, the tag and the hashes come from the first maxContainers
// Findings. The rollbacks come from all of them.
func newSpec(settings *Settings, group []*candorv1alpha1.Finding) candorv1alpha1.ImageUpdateSpec {
	spec := candorv1alpha1.ImageUpdateSpec{Policy: settings.Policy, ClusterPolicy: settings.ClusterPolicy}
	// storeProvider only converts the name. It returns an empty string for Trivy, so that stored hashes stay valid.
	spec.Provider = storeProvider(settings.Provider)
	contents, priorities := sets.New[string](), sets.New[string]() // sets, so that another container with the same facts changes no hash
	for i, f := range group[:min(len(group), maxContainers)] {
		source, evidence := f.Spec.Source, f.Spec.Evidence
		// One digest can have the tags 1.27, 1.27.1 and latest. The most specific one has the most candidates.
		if i == 0 || countParts(evidence.Artifact.Tag) > countParts(spec.Image.Tag) {
			spec.Image = evidence.Artifact
		}
		spec.Containers = append(spec.Containers,
			candorv1alpha1.AffectedContainer{Kind: source.Kind, Name: source.Name, Container: source.Container, Finding: f.Name})
		// evidence.Digest is a hash of the vulnerabilities, and not the digest of the image.
		contents.Insert(fmt.Sprint(evidence.Digest, evidence.Suppressed, evidence.SuppressedBy, evidence.Exploited, evidence.ExploitedTotal))
		priorities.Insert(fmt.Sprint(evidence.EPSSPercentile, meta.IsStatusConditionTrue(f.Status.Conditions, candorv1alpha1.ConditionOverdue)))
	}
	if !slices.ContainsFunc(group, func(f *candorv1alpha1.Finding) bool { return f.Owner() != group[0].Owner() }) {
		spec.Owner = group[0].Owner()
	}
	spec.Rollbacks = listRollbacks(spec.Image, group)

	// A new EntriesHash outdates the scan. A new EPSS score or a missed deadline must not, so those change only the UrgencyHash, which makes
	// the controller compute spec.urgency again.
	spec.EntriesHash = Hash(sets.List(contents)...)
	spec.UrgencyHash = Hash(append(sets.List(priorities), spec.EntriesHash)...)
	return spec
}

// needsUpdate reports whether f is an open, unsuppressed Finding about an image. It includes stale Findings, so that a scanner outage does
// not close pull requests, unless they were resolved before the outage. IsManaged excludes a Finding that Candor has not created.
func needsUpdate(f *candorv1alpha1.Finding) bool {
	isPresent := f.Spec.Observed == candorv1alpha1.OutcomeStillPresent || isLastKnown(&f.Spec)
	return isPresent && f.Spec.Evidence != nil && f.Spec.Evidence.Artifact.Repository != "" &&
		findings.IsManaged(f) && !meta.IsStatusConditionTrue(f.Status.Conditions, candorv1alpha1.ConditionSuppressed)
}

// isLastKnown reports whether a stale Finding's image may still run. After a move to a system that the scanner cannot check, the Finding
// keeps the evidence about the earlier image, which needs no update.
func isLastKnown(spec *candorv1alpha1.FindingSpec) bool {
	if spec.Observed != candorv1alpha1.OutcomeStale || spec.WasResolved || spec.Evidence == nil {
		return false
	}
	ran := spec.Tracking.Images // the latest is first
	return len(ran) == 0 || Name(ran[0]) == Name(spec.Evidence.Artifact)
}
