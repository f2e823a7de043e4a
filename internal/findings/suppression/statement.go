// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package suppression

import (
	"path"
	"slices"
	"strings"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/findings"
	"github.com/candor-dev/candor/internal/formats/imagename"
)

// matchStatements applies VEXSources to the entries of an image. Only a source's newest statements about an entry count. The entry is
// suppressed if those statements agree, in all sources.
func matchStatements(sources []*Rule, f *candorv1alpha1.Finding, entries []findings.Entry) []Match {
	image, byID := f.Spec.Evidence.Artifact, indexByID(entries, f.Spec.Tracking.RenamedIDs)
	var matches []Match
	isDisputed := make([]bool, len(entries))
	for _, source := range sources {
		for i, verdicts := range findNewestVerdicts(source.Source, image, entries, byID) {
			for _, v := range verdicts {
				isDisputed[i] = isDisputed[i] || !v.suppresses
				if entries[i].Exploit == nil || source.Source.Spec.AllowExploited {
					matches = append(matches, Match{Entry: i, Rule: source, Statement: v.statement})
				}
			}
		}
	}
	return slices.DeleteFunc(matches, func(m Match) bool { return isDisputed[m.Entry] })
}

// indexByID returns the positions of the vulnerabilities, by their current and former IDs.
func indexByID(entries []findings.Entry, renamed []candorv1alpha1.RenamedID) map[string][]int {
	byID := make(map[string][]int, len(entries))
	for i := range entries {
		if entries[i].Installed != "" { // secrets and checks are not vulnerabilities
			id := findings.NormalizeID(entries[i].ID)
			byID[id] = append(byID[id], i)
		}
	}
	for _, r := range renamed { // newest first, because an ID can be replaced twice
		former := findings.NormalizeID(r.FormerID)
		positions := slices.Concat(byID[former], byID[findings.NormalizeID(r.ID)])
		slices.Sort(positions)
		byID[former] = slices.Compact(positions)
	}
	return byID
}

// verdict is the effect of a statement on one entry.
type verdict struct {
	statement  *candorv1alpha1.VEXStatement
	suppresses bool
}

// findNewestVerdicts returns the verdicts of the newest statements for each entry.
func findNewestVerdicts(
	source *candorv1alpha1.VEXSource, image candorv1alpha1.Artifact, entries []findings.Entry, byID map[string][]int,
) [][]verdict {
	newest, known := make([][]verdict, len(entries)), newSourceImage(source, image)
	for s := range source.Status.Statements {
		statement := &source.Status.Statements[s]
		for _, id := range statement.VulnerabilityIDs {
			for _, i := range byID[findings.NormalizeID(id)] {
				isMatch, isVersioned := matchProducts(statement.Products, image, known, entries[i])
				if !isMatch || len(newest[i]) > 0 && statement.Time.Before(&newest[i][0].statement.Time) {
					continue
				}
				if len(newest[i]) > 0 && newest[i][0].statement.Time.Before(&statement.Time) {
					newest[i] = nil
				}
				// "fixed" without a version would also cover the images that were built before the fix.
				suppresses := statement.Status == candorv1alpha1.VEXNotAffected || statement.Status == candorv1alpha1.VEXFixed && isVersioned
				newest[i] = append(newest[i], verdict{statement, suppresses})
			}
		}
	}
	return newest
}

// matchProducts reports whether a product covers the entry, and whether such a product names a digest or a package version.
func matchProducts(
	products []candorv1alpha1.VEXProduct, image candorv1alpha1.Artifact, known sourceImage, entry findings.Entry,
) (isMatch, isVersioned bool) {
	for _, p := range products {
		if p.Digest != "" && !strings.EqualFold(p.Digest, image.Digest) || !matchesTag(p, image.Tag) {
			continue
		}
		if !known.isNamedBy(p) {
			continue
		}
		if len(p.Packages) == 0 && (p.Image != "" || isGoModule(entry)) { // a product with neither is a Go program
			isMatch, isVersioned = true, isVersioned || p.Digest != ""
		}
		for _, pkg := range p.Packages {
			if matchesPackage(pkg, entry) {
				isMatch, isVersioned = true, isVersioned || p.Digest != "" || pkg.Version != ""
			}
		}
	}
	return isMatch, isVersioned
}

// isGoModule goes by the version if the entry has lost its type, which happens when it is read from a Finding.
func isGoModule(entry findings.Entry) bool {
	if entry.Ecosystem == findings.EcosystemUnknown {
		return strings.HasPrefix(entry.Installed, "v")
	}
	return entry.Ecosystem == findings.EcosystemGo
}

// matchesTag reports whether a product has no tag, or the given one.
func matchesTag(p candorv1alpha1.VEXProduct, tag string) bool {
	if p.Image == "" { // the tag is the version of a Go program, which always starts with "v"
		return matchesVersion(p.Tag, tag)
	}
	return p.Tag == "" || p.Tag == tag
}

// originalNames returns the image's name as REGISTRY/REPOSITORY, and the names of the images that it is a copy of.
func originalNames(image candorv1alpha1.Artifact, mirrors []candorv1alpha1.ImageMirror) []string {
	name := normalizeRegistry(image.Registry + "/" + image.Repository)
	names := []string{name}
	for _, mirror := range mirrors {
		if rest, isCopy := strings.CutPrefix(name, normalizeRegistry(mirror.Prefix)); isCopy && (rest == "" || rest[0] == '/') {
			names = append(names, normalizeRegistry(mirror.Original+rest))
		}
	}
	return names
}

// normalizeRegistry converts a name to lowercase, and gives Docker Hub one host name.
func normalizeRegistry(name string) string {
	name = strings.ToLower(name)
	if host, _, _ := strings.Cut(name, "/"); imagename.IsDockerHub(host) {
		return imagename.DockerHub + name[len(host):]
	}
	return name
}

func matchesProductName(p candorv1alpha1.VEXProduct, name string) bool {
	_, repository, _ := strings.Cut(name, "/")
	if p.Image != repository && p.Image != path.Base(repository) && normalizeRegistry(p.Image) != name {
		return false
	}
	// Trivy expects repository_url to include the image's name, and Grype expects it not to.
	url, short := normalizeRegistry(p.RepositoryURL), strings.Replace(name, "docker.io/library/", "docker.io/", 1)
	return url == "" || url == name || url == short || url+"/"+p.Image == name || url+"/"+p.Image == short
}
