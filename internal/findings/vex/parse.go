// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package vex

import (
	"bytes"
	"cmp"
	"encoding/json"
	"encoding/json/jsontext"
	jsonv2 "encoding/json/v2"
	"errors"
	"fmt"
	"slices"
	"strings"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/findings"
	"github.com/candor-dev/candor/internal/findings/textfile"
)

const (
	// maxStoredBytes is the maximum JSON-encoded size of the supported statements. They are stored in a resource's status.
	maxStoredBytes = 768 << 10
	// maxItems and maxValueBytes are the limits for lists and identifiers in candorv1alpha1.VEXStatement.
	maxItems, maxValueBytes = 5000, 512
)

// Document holds the parts of an OpenVEX document that Candor uses.
type Document struct {
	Author     string
	Statements []candorv1alpha1.VEXStatement
	// Unsupported counts the other statements. FirstUnsupported gives the index of the first one, and the reason.
	Unsupported      int
	FirstUnsupported string
}

type rawHeader struct {
	Author    string `json:"author"`
	Timestamp string `json:"timestamp"`
}

type rawDocument struct {
	rawHeader

	// Metadata is where Canonical puts the header. Other publishers may use the name for other data.
	Metadata   json.RawMessage   `json:"metadata"`
	Statements []json.RawMessage `json:"statements"`
}

type rawStatement struct {
	Vulnerability identified   `json:"vulnerability"`
	Products      []rawProduct `json:"products"`
	// Subcomponents applies to all products. It exists only before version 0.2.0.
	Subcomponents   []identified `json:"subcomponents"`
	Status          string       `json:"status"`
	Justification   string       `json:"justification"`
	ImpactStatement string       `json:"impact_statement"`
	StatusNotes     string       `json:"status_notes"`
	Timestamp       string       `json:"timestamp"`
}

// identified is a vulnerability or a subcomponent. It must not contain its own type: UnmarshalJSONFrom would read each level again,
// which takes minutes for a deeply nested document.
type identified struct {
	ID          string   `json:"@id"`
	Name        string   `json:"name"`
	Aliases     []string `json:"aliases"`
	Identifiers struct {
		PURL string `json:"purl"`
	} `json:"identifiers"`
}

// UnmarshalJSONFrom also accepts a string, which documents used before version 0.2.0.
func (i *identified) UnmarshalJSONFrom(d *jsontext.Decoder) error {
	if d.PeekKind() == '"' {
		return jsonv2.UnmarshalDecode(d, &i.ID)
	}
	type plain identified
	return jsonv2.UnmarshalDecode(d, (*plain)(i))
}

// rawProduct is a product with its subcomponents. In OpenVEX, a subcomponent has none of its own.
type rawProduct struct {
	identified

	Subcomponents []identified
}

// UnmarshalJSONFrom accepts the same forms as that of identified.
func (p *rawProduct) UnmarshalJSONFrom(d *jsontext.Decoder) error {
	if d.PeekKind() == '"' {
		return jsonv2.UnmarshalDecode(d, &p.ID)
	}

	type plain identified
	var product struct {
		plain

		Subcomponents []identified `json:"subcomponents"`
	}
	err := jsonv2.UnmarshalDecode(d, &product)
	*p = rawProduct{identified(product.plain), product.Subcomponents}
	return err
}

// Parse reads an OpenVEX document. A malformed statement makes the whole document invalid, because that statement may be meant to revoke
// another one.
func Parse(content []byte) (*Document, error) {
	text, err := textfile.Decode(content)
	if err != nil {
		return nil, err
	}
	format := DetectFormat(text)
	if format != "" && format != FormatOpenVEX {
		return nil, fmt.Errorf("the format is %s, but only OpenVEX is supported", format)
	}
	if !bytes.HasPrefix(bytes.TrimSpace(text), []byte("{")) {
		return nil, errors.New("the file is not a JSON object, so it is not an OpenVEX document")
	}
	var raw rawDocument
	switch err := json.Unmarshal(text, &raw); {
	case err != nil:
		return nil, describeJSONError(text, err)
	case format == "":
		return nil, errors.New("the file is not an OpenVEX document: @context must start with https://openvex.dev/ns")
	case raw.Statements == nil:
		return nil, errors.New("the statements field is missing")
	case len(raw.Statements) > maxItems:
		return nil, fmt.Errorf("the document has more than %d statements; split it into several documents", maxItems)
	}
	var wrapped rawHeader
	_ = json.Unmarshal(raw.Metadata, &wrapped) // a statement without a timestamp is rejected below
	document := &Document{Author: findings.Clean(cmp.Or(raw.Author, wrapped.Author), 128)}
	for i, data := range raw.Statements {
		statement, unsupported, err := parseStatement(data, cmp.Or(raw.Timestamp, wrapped.Timestamp))
		switch {
		case err != nil:
			return nil, fmt.Errorf("statements[%d]: %w", i, err)
		case unsupported != "":
			document.Unsupported++
			document.FirstUnsupported = cmp.Or(document.FirstUnsupported, fmt.Sprintf("statements[%d]: %s", i, unsupported))
		default:
			document.Statements = append(document.Statements, statement)
		}
	}
	if !fits(document.Statements) {
		document.Statements = mergeStatements(document.Statements)
	}
	if !fits(document.Statements) {
		return nil, fmt.Errorf("the supported statements take more than %d KiB; split them into several documents", maxStoredBytes>>10)
	}
	return document, nil
}

func describeJSONError(text []byte, err error) error {
	if syntax, ok := errors.AsType[*json.SyntaxError](err); ok {
		return fmt.Errorf("line %d is not valid JSON: %w", 1+bytes.Count(text[:min(int(syntax.Offset), len(text))], []byte("\n")), err)
	}
	if mismatch, ok := errors.AsType[*json.UnmarshalTypeError](err); ok {
		return fmt.Errorf("%s must not be a JSON %s", cmp.Or(mismatch.Field, "the value"), mismatch.Value)
	}
	return err
}

// parseStatement returns a statement, or the reason why the statement is unsupported.
func parseStatement(data []byte, documentTime string) (s candorv1alpha1.VEXStatement, unsupported string, err error) {
	var raw rawStatement
	if err := json.Unmarshal(data, &raw); err != nil {
		return s, "", describeJSONError(data, err)
	}
	s.Status = candorv1alpha1.VEXStatus(strings.ToLower(strings.TrimSpace(raw.Status)))
	s.Justification, s.Reason = findings.Clean(raw.Justification, 64), findings.Clean(cmp.Or(raw.ImpactStatement, raw.StatusNotes), 256)
	if !CanSuppress(s.Status) && s.Status != candorv1alpha1.VEXAffected && s.Status != candorv1alpha1.VEXUnderInvestigation {
		return s, "", fmt.Errorf("status is %.40q, but must be not_affected, affected, fixed or under_investigation", raw.Status)
	}
	if s.Time, err = parseTime(cmp.Or(raw.Timestamp, documentTime)); err != nil {
		return s, "", err
	}
	for _, id := range append([]string{cmp.Or(raw.Vulnerability.Name, raw.Vulnerability.ID)}, raw.Vulnerability.Aliases...) {
		if id = findings.Clean(id, maxValueBytes); id != "" && !slices.Contains(s.VulnerabilityIDs, id) && len(s.VulnerabilityIDs) < maxItems {
			s.VulnerabilityIDs = append(s.VulnerabilityIDs, id)
		}
	}
	if len(s.VulnerabilityIDs) == 0 {
		return s, "", errors.New("vulnerability.name is missing")
	}
	if s.Status == candorv1alpha1.VEXNotAffected && s.Justification == "" && strings.TrimSpace(raw.ImpactStatement) == "" {
		return s, "not_affected requires a justification or an impact_statement", nil
	}
	if len(raw.Products)+len(raw.Subcomponents) > maxItems || len(raw.Products)*len(raw.Subcomponents) > maxItems {
		return s, "", fmt.Errorf("there are more than %d products and subcomponents; split the statement", maxItems)
	}
	for _, item := range dropBuildQualifiers(raw.Products) {
		item.Subcomponents = append(item.Subcomponents, raw.Subcomponents...)
		if len(item.Subcomponents) > maxItems {
			return s, "", fmt.Errorf("a product has more than %d subcomponents; split the statement", maxItems)
		}
		if products, err := parseProducts(item, CanSuppress(s.Status)); err != nil {
			unsupported = cmp.Or(unsupported, err.Error())
		} else {
			s.Products = append(s.Products, products...)
		}
	}
	if len(s.Products) > maxItems {
		return s, "", fmt.Errorf("there are more than %d products; split the statement", maxItems)
	}
	if len(s.Products) == 0 {
		return s, cmp.Or(unsupported, "the statement has no products"), nil
	}
	return s, "", nil
}

// CanSuppress reports whether a statement with the given status can suppress an entry.
func CanSuppress(status candorv1alpha1.VEXStatus) bool {
	return status == candorv1alpha1.VEXNotAffected || status == candorv1alpha1.VEXFixed
}

// parseTime returns whole seconds, like the API server. A time without a zone is in UTC.
func parseTime(text string) (metav1.Time, error) {
	normalized := strings.Replace(strings.TrimSuffix(strings.ToUpper(strings.TrimSpace(text)), " UTC"), " ", "T", 1)
	for _, layout := range []string{time.RFC3339, "2006-01-02T15:04:05Z0700", "2006-01-02T15:04:05", time.DateOnly} {
		if t, err := time.Parse(layout, normalized); err == nil && t.UTC().Year() > 1 && t.UTC().Year() <= 9999 {
			return metav1.NewTime(t.UTC().Truncate(time.Second)), nil
		}
	}
	return metav1.Time{}, fmt.Errorf("timestamp is %.40q, but must be a time such as 2027-03-31T00:00:00Z", text)
}
