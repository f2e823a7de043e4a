// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package extsync

import (
	"encoding/json"
	"fmt"
	"hash/maphash"
	"iter"
	"maps"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"unicode"
	"unicode/utf8"

	fleetmanagementv1alpha1 "github.com/candor-dev/candor/api/fleetmanagement/v1alpha1"
	"github.com/candor-dev/candor/internal/fleet/source"
	"github.com/candor-dev/candor/internal/lifecycle/fault"
)

const (
	// maxIDLength and maxValueLength are the maximum lengths of a collector ID and of an attribute value, in characters.
	maxIDLength, maxValueLength = 512, 1024
	// maxExamples caps the number of IDs or names listed in a message. It also caps the number of records in status.sample.
	maxExamples = 5
	// maxFieldLength is the maximum length of a field name in a message, in bytes.
	maxFieldLength = 60
)

// Attributes holds attribute values by collector ID and key. Collectors without attributes are omitted.
type Attributes map[string]map[string]string

// Count returns the number of collectors and the total number of attributes.
func (a Attributes) Count() (collectors, attributes int) {
	for _, values := range a {
		attributes += len(values)
	}
	return len(a), attributes
}

// Records holds the attributes produced by one fetch. To keep a large source from exhausting the manager's memory, attributes are stored
// only for existing Collectors.
type Records struct {
	mapping     fleetmanagementv1alpha1.AttributeMapping
	onDuplicate fleetmanagementv1alpha1.DuplicatePolicy
	exists      func(id string) bool
	// hashes holds a hash of the collector ID for each record that has attributes.
	hashes map[uint64]struct{}
	// absentFields lists the fields in spec.mapping.attributeFields that no record has contained so far.
	absentFields []string

	// Attributes holds the fetched attributes for existing Collectors.
	Attributes Attributes
	// Size is the approximate memory usage of Attributes, in bytes.
	Size int64
	// Version identifies the records in conditional requests. It is empty if the source does not support conditional requests.
	Version string
	// Count is the number of records.
	Count int
	// Duplicates is the number of records with the same collector ID as an earlier record. DuplicateIDs lists some of those IDs.
	Duplicates   int
	DuplicateIDs []string
	// MissingID, MissingRequired and MissingAttributes count skipped records by cause: no valid collector ID, a missing required field, or
	// no usable mapped field.
	MissingID, MissingRequired, MissingAttributes int
	// Skipped is the number of list items that were ignored because they are not records.
	Skipped int
	// Hidden is the number of records that the source counted but did not return.
	Hidden int
	// LongValues counts the values that were skipped for being too long. InvalidValues counts those that were skipped for being lists or
	// objects.
	LongValues, InvalidValues int
	// Fields contains up to five field names from the first record, for error messages.
	Fields []string
	// Sample contains the attributes from the first few records.
	Sample []fleetmanagementv1alpha1.OwnedKeys
}

// NewRecords returns an empty set of records. The `exists` function reports whether a Collector with the given ID exists.
func NewRecords(mapping fleetmanagementv1alpha1.AttributeMapping, onDuplicate fleetmanagementv1alpha1.DuplicatePolicy, exists func(id string) bool,
) *Records {
	return &Records{
		mapping: mapping, onDuplicate: onDuplicate, exists: exists, hashes: map[uint64]struct{}{}, Attributes: Attributes{},
		absentFields: slices.Compact(slices.Sorted(maps.Values(mapping.AttributeFields))),
	}
}

var hashSeed = maphash.MakeSeed()

// Add converts a record to attributes and adds them to r.
func (r *Records) Add(record source.Record) {
	if r.Count++; r.Count == 1 {
		names := slices.Sorted(maps.Keys(record))
		for _, name := range names[:min(len(names), maxExamples)] {
			r.Fields = append(r.Fields, fault.OneLine(name, maxFieldLength))
		}
	}
	r.absentFields = slices.DeleteFunc(r.absentFields, func(field string) bool {
		_, exists := record.Lookup(field)
		return exists
	})
	id, attributes := r.mapRecord(record)
	if len(attributes) == 0 {
		return
	}
	if len(r.Sample) < maxExamples {
		r.Sample = append(r.Sample, fleetmanagementv1alpha1.OwnedKeys{CollectorID: id, Attributes: attributes})
	}
	hash := maphash.String(hashSeed, id)
	if _, isDuplicate := r.hashes[hash]; isDuplicate {
		r.Duplicates++
		if len(r.DuplicateIDs) < maxExamples && !slices.Contains(r.DuplicateIDs, id) {
			r.DuplicateIDs = append(r.DuplicateIDs, id)
		}
		if r.onDuplicate == fleetmanagementv1alpha1.DuplicateFirst {
			return
		}
	}
	r.hashes[hash] = struct{}{}
	if r.exists(id) {
		r.Size += estimateSize(id, attributes) - estimateSize(id, r.Attributes[id])
		r.Attributes[id] = attributes
	}
}

// Finish stores the result of a successful fetch. Do not call Add after Finish.
func (r *Records) Finish(result source.Result) {
	r.Version, r.Skipped, r.Hidden = result.Version, result.Skipped, result.Hidden
	r.exists = nil // release the Collectors that the closure references
}

// mapRecord returns a record's collector ID and attributes. If the record is skipped, no attributes are returned.
func (r *Records) mapRecord(record source.Record) (id string, attributes map[string]string) {
	id, isText := r.readID(record)
	if !isText || id == "" || !utf8.ValidString(id) || utf8.RuneCountInString(id) > maxIDLength {
		r.MissingID++
		return "", nil
	}
	for _, field := range r.mapping.RequiredKeys {
		if readValue(record, field) == nil {
			r.MissingRequired++
			return "", nil
		}
	}
	attributes = make(map[string]string, len(r.mapping.AttributeFields))
	for key, field := range r.mapping.AttributeFields {
		value := readValue(record, field)
		if value == nil {
			continue
		}
		text, isText := source.Text(value)
		switch {
		case !isText:
			r.InvalidValues++
		case utf8.RuneCountInString(text) > maxValueLength:
			r.LongValues++
		default:
			attributes[key] = text
		}
	}
	if len(attributes) == 0 {
		r.MissingAttributes++
	}
	return id, attributes
}

// invisible holds the characters other than whitespace that exports leave around a value: NUL, a byte order mark and a zero-width space.
const invisible = "\x00\ufeff\u200b"

// readValue returns a field's value without its padding, or nil if the field is absent, null or blank. Many inventories write
// an unset field as an empty string, which as a remote attribute would hide the collector's own value.
func readValue(record source.Record, field string) any {
	value, _ := record.Lookup(field)
	text, isString := value.(string)
	if !isString {
		return value
	}
	isPadding := func(r rune) bool { return unicode.IsSpace(r) || strings.ContainsRune(invisible, r) }
	if text = strings.TrimFunc(text, isPadding); text == "" {
		return nil
	}
	return text
}

// zeroFraction matches the end of a whole number that is written as a decimal.
var zeroFraction = regexp.MustCompile(`\.0+$`)

// readID returns a record's collector ID. Some exporters write all numbers as floats, so 1002.0 and 1.002e3 mean 1002, unless a Collector
// has exactly that ID.
func (r *Records) readID(record source.Record) (string, bool) {
	value := readValue(record, r.mapping.CollectorIDField)
	number, isNumber := value.(json.Number)
	if !isNumber || r.exists(string(number)) {
		return source.Text(value)
	}
	const maxExact = 1 << 53
	if f, err := number.Float64(); err == nil && strings.ContainsAny(string(number), "eE") && f >= 1 && f < maxExact {
		return strconv.FormatFloat(f, 'f', -1, 64), true
	}
	return zeroFraction.ReplaceAllString(string(number), ""), true
}

// estimateSize returns the approximate memory usage of a collector's attributes, in bytes.
func estimateSize(id string, attributes map[string]string) int64 {
	const perCollector, perAttribute = 350, 60
	if attributes == nil {
		return 0
	}
	size := int64(perCollector + len(id))
	for _, value := range attributes {
		size += int64(perAttribute + len(value))
	}
	return size
}

// MissesAny reports whether the fetch discarded attributes for any of the given IDs. Attributes are discarded if their Collector does not
// exist at the time of the fetch.
func (r *Records) MissesAny(ids iter.Seq[string]) bool {
	if r == nil {
		return false
	}
	for id := range ids {
		if _, hasAttributes := r.hashes[maphash.String(hashSeed, id)]; hasAttributes && r.Attributes[id] == nil {
			return true
		}
	}
	return false
}

// DescribeSkipped summarizes how many records and values were skipped and why, and names the mapped fields that no record contains. The
// summary never includes data from the source. It is empty if r is nil or there is nothing to report.
func (r *Records) DescribeSkipped() string {
	if r == nil {
		return ""
	}
	var all []string
	if r.Count > 0 && len(r.absentFields) > 0 {
		all = append(all, fmt.Sprintf("No record contains the fields %.*q (spec.mapping.attributeFields).",
			maxFieldLength, r.absentFields[:min(len(r.absentFields), maxExamples)]))
	}
	for _, skipped := range []struct {
		what  string
		count int
	}{
		{"records without a valid collector ID", r.MissingID},
		{"records that are missing a field listed in spec.mapping.requiredKeys", r.MissingRequired},
		{"records without a value in any mapped field", r.MissingAttributes},
		{"records with a duplicate collector ID", r.Duplicates},
		{"records that the source counts but does not return to this account", r.Hidden},
		{"list items that are not objects", r.Skipped},
		{fmt.Sprintf("values with more than %d characters", maxValueLength), r.LongValues},
		{"values that are lists or objects", r.InvalidValues},
	} {
		if skipped.count > 0 {
			all = append(all, fmt.Sprintf("Skipped %s: %d.", skipped.what, skipped.count))
		}
	}
	return strings.Join(all, " ")
}

// DescribeMissing reports how many selected collectors have no record with attributes, and names one of them. An entry in `selected` is true
// if the selector matches that collector. The result is empty if r is nil or no record is missing.
func (r *Records) DescribeMissing(selected map[string]bool) string {
	if r == nil {
		return ""
	}
	var missing []string
	for id, isSelected := range selected {
		if _, hasRecord := r.hashes[maphash.String(hashSeed, id)]; isSelected && !hasRecord {
			missing = append(missing, id)
		}
	}
	switch len(missing) {
	case 0:
		return ""
	case 1:
		return fmt.Sprintf("1 selected collector has no usable record: %q.", missing[0])
	default:
		return fmt.Sprintf("%d selected collectors have no usable record, for example %q.", len(missing), slices.Min(missing))
	}
}

// ExplainNoMatch explains why the sync does not assign attributes to any registered collector, and names the spec field that is the most
// likely cause. The message may include field names from the records, but never their values. r may be nil.
func (r *Records) ExplainNoMatch(registered iter.Seq[string]) string {
	if r == nil {
		return "Check spec.selector, spec.mapping.collectorIDField and spec.mapping.attributeFields."
	}
	fields := ""
	if len(r.Fields) > 0 {
		fields = fmt.Sprintf(" The first record's fields include %q.", r.Fields)
	}
	switch {
	case r.Count > 0 && r.MissingID == r.Count:
		return fmt.Sprintf("No record contains an ID in the %q field (spec.mapping.collectorIDField).", r.mapping.CollectorIDField) + fields
	case len(r.hashes) == 0 && r.MissingAttributes > 0:
		names := slices.Compact(slices.Sorted(maps.Values(r.mapping.AttributeFields)))
		return fmt.Sprintf("No record contains a usable value in any of the fields %q (spec.mapping.attributeFields).", names[:min(len(names), maxExamples)]) + fields
	case len(r.hashes) == 0:
		return "No record contains all of the fields listed in spec.mapping.requiredKeys." + fields
	}
	for id := range registered {
		if len(r.Attributes[id]) > 0 {
			return "spec.selector does not match any of the Collectors that the records refer to."
		}
	}
	return fmt.Sprintf("The %q field (spec.mapping.collectorIDField) does not contain the ID of any registered Collector in this namespace.",
		r.mapping.CollectorIDField) + fields
}

// CopySample returns a copy of r.Sample for use in the status. If redact is true, attribute values are replaced with a placeholder.
func (r *Records) CopySample(redact bool) []fleetmanagementv1alpha1.OwnedKeys {
	sample := make([]fleetmanagementv1alpha1.OwnedKeys, 0, len(r.Sample))
	for _, record := range r.Sample {
		record.Attributes = maps.Clone(record.Attributes)
		if redact {
			for key := range record.Attributes {
				record.Attributes[key] = "(redacted)"
			}
		}
		sample = append(sample, record)
	}
	return sample
}
