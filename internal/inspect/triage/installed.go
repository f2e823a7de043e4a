// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package triage

import (
	"cmp"
	"context"
	"fmt"
	"maps"
	"path"
	"slices"
	"strings"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/util/sets"

	"github.com/candor-dev/candor/internal/findings"
	"github.com/candor-dev/candor/internal/findings/coverage"
	"github.com/candor-dev/candor/internal/findings/provider/untrusted"
	"github.com/candor-dev/candor/internal/findings/reader"
	"github.com/candor-dev/candor/internal/formats/imagename"
)

const (
	// CauseNoPackageList marks a container whose image has no complete PackageList.
	CauseNoPackageList coverage.Cause = "NoPackageList"
	// CauseMatchedByTag marks a container for which only the PackageList of its tag was searched.
	CauseMatchedByTag coverage.Cause = "MatchedByTag"
	// RemedyMatchedByTag explains the CauseMatchedByTag.
	RemedyMatchedByTag = "The tag is scanned, but no report names the digest that a pod runs. To be sure that it is the same image, deploy it by digest."
)

// Installation is a package in one of a workload's containers, whether or not it has a vulnerability.
type Installation struct {
	// Cluster is set only if several clusters were searched.
	Cluster   string `json:"cluster,omitempty"`
	Namespace string `json:"namespace"`
	Workload  string `json:"workload"`
	Owner     string `json:"owner,omitempty"`
	Container string `json:"container"`
	Image     string `json:"image"`
	Digest    string `json:"digest"`
	Package   string `json:"package"`
	// Source is the name of the source package, if that is known and differs.
	Source string `json:"sourcePackage,omitempty"`
	// Installed is empty if the scanner found no version. The package then matches every version.
	Installed string `json:"installedVersion,omitempty"`
	// File is the path of a library, or of the programs that contain it. Several paths are separated by ", ".
	File string `json:"file,omitempty"`
	// IsMatchedByTag is true if Digest is what the scanner has found under the image's tag, and the Pod reports another digest.
	IsMatchedByTag bool `json:"matchedByTag,omitempty"`
}

// OtherVersion is a package that an entry names, but that is installed in versions which no entry has.
type OtherVersion struct {
	Package   string   `json:"package"`
	Installed []string `json:"installedVersions"`
}

// InstalledResult is the result of a PackageSearch.
type InstalledResult struct {
	// Matches is sorted.
	Matches []Installation
	// otherVersions holds the sorted versions of each package for ListOtherVersions.
	otherVersions map[string][]string
}

// ListOtherVersions returns the packages that only their versions keep from matching, sorted by name. They show the user if a version was
// misread or mistyped.
func ListOtherVersions(results ...InstalledResult) []OtherVersion {
	versions := map[string][]string{}
	for _, r := range results {
		for name, installed := range r.otherVersions {
			for _, version := range installed {
				versions[name] = AddName(versions[name], version)
			}
		}
	}

	list := []OtherVersion{}
	for _, name := range slices.Sorted(maps.Keys(versions)) {
		list = append(list, OtherVersion{name, versions[name]})
	}
	return list
}

// PackageList holds all packages that a scanner has found in an image.
type PackageList struct {
	digest   string
	packages []listedPackage
	// isPartial is true if the scanner may have omitted packages.
	isPartial bool
	// findPrograms, if set, returns the files for the ref of each package.
	findPrograms func() map[string][]string
}

type listedPackage struct {
	name, version, source, sourceVersion, file, ref string
	ecosystem                                       findings.Ecosystem
}

// NewPackageList returns the PackageList for the packages that some entries name.
func NewPackageList(digest string, entries []findings.Entry, isComplete bool) PackageList {
	list := PackageList{digest: digest, isPartial: !isComplete}
	for i := range entries {
		e := &entries[i]
		list.packages = append(list.packages, listedPackage{name: e.Package, version: e.Installed, file: e.File, ecosystem: e.Ecosystem})
	}
	return list
}

// PackageSearch finds the containers that have a package. It keeps only the digests and the possible matches of the PackageLists.
//
// A list is complete for all containers that run its digest, and for no others. The workload that an SbomReport names proves nothing: the
// report never expires, outlives the image of its workload, and describes the registry's image even if a node has an older one under that tag.
type PackageSearch struct {
	query PackageQuery
	// readings remembers the result of findReadings, because most names are in many images. Its keys have no version and no file.
	readings map[listedPackage][]*wantedPackage
	// candidates holds the packages of each digest that an entry names, in any version. They come from all of its lists, so that no list
	// can hide another's package.
	candidates map[string]sets.Set[listedPackage]
	// complete holds the digests that have a complete list.
	complete sets.Set[string]
}

// NewPackageSearch returns a PackageSearch without lists.
func NewPackageSearch(q PackageQuery) *PackageSearch {
	return &PackageSearch{
		query: q, readings: map[listedPackage][]*wantedPackage{}, candidates: map[string]sets.Set[listedPackage]{}, complete: sets.New[string](),
	}
}

// isNamed reports whether a reading has a package's name, and passes a further test.
func (s *PackageSearch) isNamed(p *listedPackage, accepts func(*wantedPackage) bool) bool {
	key := listedPackage{name: p.name, source: p.source, ecosystem: p.ecosystem}
	readings, isKnown := s.readings[key]
	if !isKnown {
		readings = s.query.findReadings(p)
		s.readings[key] = readings
	}
	return slices.ContainsFunc(readings, accepts)
}

// Add searches a list. A list without packages shows only that the scanner could not read the image.
func (s *PackageSearch) Add(list PackageList) {
	if list.digest == "" || len(list.packages) == 0 {
		return
	}
	if !list.isPartial {
		s.complete.Insert(list.digest)
	}
	if s.candidates[list.digest] == nil {
		s.candidates[list.digest] = sets.New[listedPackage]()
	}

	var programs map[string][]string
	for i := range list.packages {
		if !s.isNamed(&list.packages[i], func(*wantedPackage) bool { return true }) {
			continue
		}

		p := list.packages[i]
		if !s.isNamed(&p, func(w *wantedPackage) bool { return w.hasVersionOf(&p) }) {
			p.file = "" // only a match is shown with its files
		} else if p.file == "" && !p.ecosystem.IsOS() && list.findPrograms != nil {
			if programs == nil {
				programs = list.findPrograms()
			}
			p.file = strings.Join(slices.Sorted(slices.Values(programs[p.ref])), ", ")
		}
		p.ref = "" // it can differ between the lists of an image
		s.candidates[list.digest].Insert(p)
	}
}

// Run searches the containers of a Basis, whose Pods are in workloads. It also returns the Basis of this search, in which
// only a container with a complete list is covered. remedy is the next step for the CauseNoPackageList.
func (s *PackageSearch) Run(ctx context.Context, workloads *Search, scanned Basis, remedy string) (InstalledResult, Basis, error) {
	images, err := workloads.inventory.listImages(ctx)
	if err != nil {
		return InstalledResult{}, Basis{}, err
	}

	// The search does not depend on Findings, policies or the manager, so the Basis omits their state.
	basis := Basis{Unknown: scanned.Unknown, Skipped: scanned.Skipped}
	var found []Installation
	otherVersions := map[string][]string{}
	for _, c := range scanned.Containers {
		running := images[c.Identity("")]
		isListed, isTagListed := len(running) > 0, len(running) > 0
		for image := range running {
			digest, isByTag := s.selectList(image, c.Cause)
			isTagListed = isTagListed && s.complete.Has(digest)
			isListed = isListed && isTagListed && !isByTag

			for _, match := range s.findIn(c, image.name, digest, otherVersions) {
				match.IsMatchedByTag = isByTag
				found = append(found, match)
			}
		}
		basis.Containers = append(basis.Containers, withListCoverage(c, isListed, isTagListed, remedy))
	}

	slices.SortFunc(found, func(a, b Installation) int {
		return cmp.Or(
			cmp.Compare(a.Namespace, b.Namespace), cmp.Compare(a.Workload, b.Workload), cmp.Compare(a.Container, b.Container),
			cmp.Compare(a.Image, b.Image), cmp.Compare(a.Digest, b.Digest),
			cmp.Compare(a.Package, b.Package), cmp.Compare(a.Installed, b.Installed), cmp.Compare(a.File, b.File))
	})
	return InstalledResult{slices.Compact(found), otherVersions}, basis, nil
}

// selectList returns the digest whose list describes an image best.
func (s *PackageSearch) selectList(image podImage, cause coverage.Cause) (digest string, isByTag bool) {
	// A node can know an image by another digest than the one in the Pod's spec.
	for _, digest := range image.digests {
		if s.candidates[digest] != nil {
			return digest, false
		}
	}
	if cause == coverage.OtherImage { // the Pod is known to run another build than the scanned one
		return "", false
	}
	// CRI-O can report the platform's digest, and Trivy the index's. The list of the tag can show a package, but cannot rule it out.
	return image.scannedDigest, true
}

// findIn returns the matches in a container's image. It adds the packages that have another version to otherVersions.
func (s *PackageSearch) findIn(c ContainerCoverage, image, digest string, otherVersions map[string][]string) []Installation {
	var found []Installation
	for p := range s.candidates[digest] {
		describes := func(w *wantedPackage) bool { return w.describes(&p, c.Identity(""), image) }
		if !s.isNamed(&p, describes) {
			continue
		}
		if !s.isNamed(&p, func(w *wantedPackage) bool { return w.hasVersionOf(&p) && describes(w) }) {
			name := untrusted.Clean(p.name)
			otherVersions[name] = AddName(otherVersions[name], untrusted.Clean(p.version))
			continue
		}

		match := Installation{
			Namespace: c.Namespace, Workload: c.Workload(), Owner: c.Owner.Name(), Container: c.Container.Container, Image: image, Digest: digest,
			Package: untrusted.Clean(p.name), Installed: untrusted.Clean(p.version), File: untrusted.Clean(p.file),
		}
		if p.source != p.name {
			match.Source = untrusted.Clean(p.source)
		}
		found = append(found, match)
	}
	return found
}

// withListCoverage replaces what c says about its vulnerability report with the state of its PackageList.
func withListCoverage(c ContainerCoverage, isListed, isTagListed bool, remedy string) ContainerCoverage {
	switch {
	case isListed:
		c.Cause, c.Remedy = "", ""
	case isTagListed:
		c.Cause, c.Remedy = CauseMatchedByTag, RemedyMatchedByTag
	case c.Cause == "", c.Cause == coverage.ReportOutdated, c.Cause == coverage.UnsupportedOS, c.Cause == CauseUnknown:
		// The other causes also explain a missing list, and have their own remedies.
		c.Cause, c.Remedy = CauseNoPackageList, remedy
	}
	c.IsMatchedByTag = false
	return c
}

// MarkScanned records that a scanner covers a namespace, so that the Basis does not skip it for a lack of vulnerability reports.
func (s *Search) MarkScanned(namespace string) { s.inventory.scanned.Insert(namespace) }

// podImage is the image of a container in one Pod. Its digests can be empty.
type podImage struct {
	name    string
	digests [2]string
	// scannedDigest is the digest that the container's report has for the same tag.
	scannedDigest string
}

// listImages returns the images of the containers that run or are planned, by identities without a provider. Call it after checkCoverage.
func (c *inventory) listImages(ctx context.Context) (map[findings.Identity]sets.Set[podImage], error) {
	var pods []*corev1.Pod
	for _, resource := range c.listRunning() {
		if pod := c.pods[resource]; pod != nil {
			pods = append(pods, pod)
		}
	}
	for i := range c.planned {
		pods = append(pods, &c.planned[i])
	}

	images := map[findings.Identity]sets.Set[podImage]{}
	for _, pod := range pods {
		workload, err := c.findWorkload(ctx, pod)
		if err != nil {
			return nil, err
		}
		for _, spec := range slices.Concat(pod.Spec.InitContainers, pod.Spec.Containers) {
			id := findings.Identity{Namespace: pod.Namespace, Kind: workload.Kind, Name: workload.Name, Container: spec.Name}
			image := podImage{name: spec.Image, scannedDigest: c.findScannedDigest(id, spec.Image)}
			if copy(image.digests[:], reader.Digests(pod, spec.Name)) == 0 && !reader.HasImage(pod, spec.Name) {
				image.digests[0] = image.scannedDigest
			}
			if images[id] == nil {
				images[id] = sets.New[podImage]()
			}
			images[id].Insert(image)
		}
	}
	return images, nil
}

// findWorkload returns the Pod itself if it has no controller or has outlived it.
func (c *inventory) findWorkload(ctx context.Context, pod *corev1.Pod) (reader.Ref, error) {
	if controller := reader.ControllerOf(pod); controller != (reader.Ref{}) {
		workload, exists, err := reader.Reader{Cluster: c}.Resolve(ctx, pod.Namespace, controller)
		if exists || err != nil {
			return workload, err
		}
	}
	return reader.Ref{Kind: reader.PodKind, Name: pod.Name}, nil
}

// findScannedDigest returns the digest that a container's current report has for an image's name and tag, or an empty string. It is
// the only evidence about a container that has not started, such as a CronJob's.
func (c *inventory) findScannedDigest(id findings.Identity, image string) string {
	repository, tag, _ := imagename.Split(image)
	for _, reportType := range c.types {
		id.Provider = reportType.Provider
		view := c.checkedViews[id]
		if view == nil {
			continue
		}
		for _, report := range view.Reports() {
			// A mirror can change the start of the name.
			if report.Artifact.Tag == cmp.Or(tag, "latest") && path.Base(report.Artifact.Repository) == path.Base(repository) {
				return report.Artifact.Digest
			}
		}
	}
	return ""
}

// DescribePackageLists is like String for the Basis of a PackageSearch.
func (b Basis) DescribePackageLists() string {
	rest := Basis{Unknown: b.Unknown, Skipped: b.Skipped}
	if len(b.Containers) == 0 {
		return rest.String()
	}

	text := fmt.Sprintf("Searched the packages of %d of %s.", len(b.Containers)-len(b.Unscanned()), findings.FormatCount(len(b.Containers), "container"))
	if len(b.Unknown)+len(b.Skipped) > 0 {
		text += " " + rest.String()
	}
	return text
}

// DescribeUnlisted names the containers that a PackageSearch could not search, in one warning for each remedy.
func (b Basis) DescribeUnlisted() []string {
	names := map[string][]string{}
	for _, c := range b.Unscanned() {
		name := fmt.Sprintf("%s/%s/%s (%s)", c.Cluster, c.Namespace, c.Workload(), c.Container.Container)
		names[c.Remedy] = append(names[c.Remedy], strings.TrimPrefix(name, "/"))
	}

	var warnings []string
	for _, remedy := range slices.Sorted(maps.Keys(names)) {
		count := findings.FormatCount(len(names[remedy]), "container")
		format := "The packages of %s are unknown: %s. %s"
		if remedy == RemedyMatchedByTag {
			format = "Only the packages under the tag were searched for %s: %s. %s"
		}
		warnings = append(warnings, strings.TrimSpace(fmt.Sprintf(format, count, FormatNames(names[remedy]), remedy)))
	}
	return warnings
}
