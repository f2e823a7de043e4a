// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package triage

import (
	"bytes"
	"encoding/json/jsontext"
	"encoding/json/v2"
	"fmt"
	"slices"
	"strings"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"

	"github.com/candor-dev/candor/internal/findings"
	"github.com/candor-dev/candor/internal/formats/sparse"
)

const sbomPath = "report.components"

// SBOMFields lists the paths of an SbomReport that ReadSBOM needs.
var SBOMFields = []string{"report.artifact.digest", sbomPath}

// KeepSBOMAsJSON changes the tree of the SBOMFields so that ReadSBOM gets the CycloneDX document as JSON. Maps would take several times
// the memory and the CPU time.
func KeepSBOMAsJSON(fields sparse.Fields) {
	fields.Intercept(sbomPath, func(data []byte, _ func() (any, error)) (any, error) { return bytes.Clone(data), nil })
}

// cycloneDX has the fields of Trivy's CycloneDX document that a search needs.
type cycloneDX struct {
	Components []sbomComponent `json:"components"`
	// Dependencies is decoded only to locate a match.
	Dependencies jsontext.Value `json:"dependencies"`
}

type sbomComponent struct {
	Ref        string `json:"bom-ref"`
	Type       string `json:"type"`
	Group      string `json:"group"`
	Name       string `json:"name"`
	Version    string `json:"version"`
	URL        string `json:"purl"`
	Properties []struct {
		Name  string `json:"name"`
		Value string `json:"value"`
	} `json:"properties"`
}

// ReadSBOM returns the packages in an SbomReport of Trivy Operator that was decoded with KeepSBOMAsJSON.
func ReadSBOM(report *unstructured.Unstructured) (PackageList, error) {
	value, _, _ := unstructured.NestedFieldNoCopy(report.Object, strings.Split(sbomPath, ".")...)
	data, _ := value.([]byte)
	var document cycloneDX
	if err := json.Unmarshal(data, &document, jsontext.AllowInvalidUTF8(true), jsontext.AllowDuplicateNames(true)); err != nil {
		return PackageList{}, fmt.Errorf("SbomReport %s/%s has no valid CycloneDX document", report.GetNamespace(), report.GetName())
	}

	list := PackageList{packages: make([]listedPackage, 0, len(document.Components)), findPrograms: document.findPrograms}
	list.digest, _, _ = unstructured.NestedString(report.Object, "report", "artifact", "digest")
	for i := range document.Components {
		// The other components stand for the operating system, or for a file that contains packages.
		if c := &document.Components[i]; c.Type == "library" || c.URL != "" {
			list.packages = append(list.packages, c.toPackage())
		}
	}
	return list, nil
}

// toPackage names a package as a VulnerabilityReport does.
func (c *sbomComponent) toPackage() listedPackage {
	p := listedPackage{name: c.Name, version: c.Version, ecosystem: findings.EcosystemOf(c.URL), ref: c.Ref}
	switch {
	case c.Group != "" && p.ecosystem == findings.EcosystemMaven:
		p.name = c.Group + ":" + c.Name
	case c.Group != "": // the scope of an npm package
		p.name = c.Group + "/" + c.Name
	}

	for _, property := range c.Properties {
		switch property.Name {
		case "aquasecurity:trivy:SrcName":
			p.source = property.Value
		case "aquasecurity:trivy:SrcVersion":
			p.sourceVersion = property.Value
		case "aquasecurity:trivy:FilePath":
			p.file = property.Value
		}
	}
	return p
}

// findPrograms maps the references of components to the programs and lock files that contain them. A Go module has no path of its own.
func (d *cycloneDX) findPrograms() map[string][]string {
	var dependencies []struct {
		Ref       string   `json:"ref"`
		DependsOn []string `json:"dependsOn"`
	}
	_ = json.Unmarshal(d.Dependencies, &dependencies) // without them, a match only lacks its file
	children := make(map[string][]string, len(dependencies))
	for _, dependency := range dependencies {
		children[dependency.Ref] = dependency.DependsOn
	}

	programs := map[string][]string{}
	var mark func(ref, program string)
	mark = func(ref, program string) {
		for _, child := range children[ref] {
			if !slices.Contains(programs[child], program) { // dependencies can have cycles
				programs[child] = append(programs[child], program)
				mark(child, program)
			}
		}
	}
	for i := range d.Components {
		if c := &d.Components[i]; c.Type == "application" && c.URL == "" {
			mark(c.Ref, c.Name)
		}
	}
	return programs
}
