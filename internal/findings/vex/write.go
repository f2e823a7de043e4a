// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package vex

import (
	"cmp"
	"crypto/sha256"
	"encoding/json"
	"fmt"
	"io"
	"path"
	"slices"
	"strings"
	"time"

	"github.com/package-url/packageurl-go"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
)

// Assessment is a decision about one vulnerability in one package of an image.
type Assessment struct {
	// Image must have a repository and a digest.
	Image           candorv1alpha1.Artifact
	VulnerabilityID string
	// PackageURL is the result of TrimPackageURL.
	PackageURL string
	// Status is not_affected or affected.
	Status                candorv1alpha1.VEXStatus
	Justification, Reason string
}

type component struct {
	ID            string      `json:"@id"`
	Subcomponents []component `json:"subcomponents,omitempty"`
}

type writtenStatement struct {
	Vulnerability   map[string]string        `json:"vulnerability"`
	Products        []component              `json:"products"`
	Status          candorv1alpha1.VEXStatus `json:"status"`
	Justification   string                   `json:"justification,omitempty"`
	ImpactStatement string                   `json:"impact_statement,omitempty"`
	ActionStatement string                   `json:"action_statement,omitempty"`
}

// TrimPackageURL removes the qualifiers, on which scanners disagree. It returns an empty string if text is not a package URL.
func TrimPackageURL(text string) string {
	purl, err := packageurl.FromString(text)
	if err != nil {
		return ""
	}
	purl.Qualifiers = nil
	return purl.ToString()
}

// Write writes an OpenVEX document with one statement for each assessment. Images are identified by their digests, because a document
// cannot expire. The repository_url qualifier is omitted, because Trivy and Grype expect different values.
func Write(w io.Writer, assessments []Assessment, author string, now time.Time) error {
	statements := make([]writtenStatement, len(assessments))
	for i, a := range assessments {
		image := packageurl.NewPackageURL(packageurl.TypeOCI, "", strings.ToLower(path.Base(a.Image.Repository)), a.Image.Digest, nil, "")
		statements[i] = writtenStatement{
			Vulnerability: map[string]string{"name": a.VulnerabilityID}, Status: a.Status,
			Products: []component{{ID: image.ToString(), Subcomponents: []component{{ID: a.PackageURL}}}},
		}
		if a.Status == candorv1alpha1.VEXNotAffected {
			statements[i].Justification, statements[i].ImpactStatement = a.Justification, a.Reason
		} else {
			statements[i].ActionStatement = a.Reason
		}
	}
	slices.SortFunc(statements, func(a, b writtenStatement) int {
		return cmp.Or(cmp.Compare(a.Products[0].ID, b.Products[0].ID), cmp.Compare(a.Vulnerability["name"], b.Vulnerability["name"]),
			cmp.Compare(a.Products[0].Subcomponents[0].ID, b.Products[0].Subcomponents[0].ID))
	})
	content, err := json.Marshal([]any{author, statements})
	if err != nil {
		return err
	}
	encoder := json.NewEncoder(w)
	encoder.SetIndent("", "  ")
	encoder.SetEscapeHTML(false)
	return encoder.Encode(struct {
		Context    string             `json:"@context"`
		ID         string             `json:"@id"`
		Author     string             `json:"author"`
		Timestamp  string             `json:"timestamp"`
		Version    int                `json:"version"`
		Tooling    string             `json:"tooling"`
		Statements []writtenStatement `json:"statements"`
	}{
		Context: "https://openvex.dev/ns/v0.2.0", ID: fmt.Sprintf("https://openvex.dev/docs/public/vex-%x", sha256.Sum256(content)),
		Author: author, Timestamp: now.UTC().Format(time.RFC3339), Version: 1, Tooling: "Candor", Statements: statements,
	})
}
