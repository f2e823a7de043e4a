// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

// Package vex reads and writes OpenVEX documents. The suppression package applies their statements.
//
// A VEXSource must name its image repositories, because publishers list bare packages and Go modules as products, which would match
// unrelated images. Entries do not keep their package URLs, which are often longer than the rest of an entry. A statement that depends on a
// package's qualifier is therefore unsupported.
//
// CSAF and CycloneDX are rejected. Red Hat's CSAF documents name platforms by CPE, and CycloneDX refers to an SBOM. Reports contain
// neither.
package vex

import (
	"bytes"
	"encoding/json"
)

// Formats that DetectFormat returns.
const (
	FormatOpenVEX     = "OpenVEX"
	FormatCSAF        = "CSAF"
	FormatCycloneDX   = "CycloneDX"
	FormatSPDX        = "SPDX"
	FormatAttestation = "in-toto attestation"
)

// DetectFormat returns the format of a VEX document or SBOM, or an empty string if the format is unknown.
func DetectFormat(text []byte) string {
	if bytes.HasPrefix(bytes.TrimSpace(text), []byte("<")) && bytes.Contains(text, []byte("cyclonedx.org/schema/bom")) {
		return FormatCycloneDX
	}
	var marks struct {
		Context  json.RawMessage `json:"@context"`
		Metadata struct {
			Context json.RawMessage `json:"@context"`
		} `json:"metadata"`
		Document struct {
			CSAFVersion string `json:"csaf_version"`
		} `json:"document"`
		BOMFormat     string `json:"bomFormat"`
		SPDXVersion   string `json:"spdxVersion"`
		PayloadType   string `json:"payloadType"`
		PredicateType string `json:"predicateType"`
	}
	_ = json.Unmarshal(text, &marks) // a field of another type is not a mark
	switch {
	case bytes.Contains(marks.Context, []byte("openvex.dev")), bytes.Contains(marks.Metadata.Context, []byte("openvex.dev")):
		return FormatOpenVEX
	case marks.Document.CSAFVersion != "":
		return FormatCSAF
	case marks.BOMFormat != "":
		return FormatCycloneDX
	case marks.SPDXVersion != "" || bytes.Contains(marks.Context, []byte("spdx.org")):
		return FormatSPDX
	case marks.PayloadType != "" || marks.PredicateType != "":
		return FormatAttestation
	default:
		return ""
	}
}
