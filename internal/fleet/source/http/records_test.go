// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package http

import (
	"bytes"
	"encoding/json"
	"strings"
	"testing"
	"unicode/utf8"

	. "github.com/onsi/gomega"
	"golang.org/x/text/encoding/unicode"

	"github.com/candor-dev/candor/internal/fleet/source"
	"github.com/candor-dev/candor/test/support/golden"
)

func TestValuesKeepTheirNotation(t *testing.T) {
	g := NewWithT(t)
	s := newStaticSource(t, "", `[{"id": "a", "million": 1000000, "big": 9007199254740993, "exact": 1.50, "tiny": 1e-7, "yes": true, "no": false, "nothing": null,
		"text": "gr\u00f6\u00dfe", "list": [1, {"b": 2.0}], "object": {"c": 3.10}}]`)
	result, err := fetch(t.Context(), s, "")
	g.Expect(err).NotTo(HaveOccurred())
	g.Expect(result.Records).To(Equal([]source.Record{{
		"id": "a", "million": json.Number("1000000"), "big": json.Number("9007199254740993"), "exact": json.Number("1.50"), "tiny": json.Number("1e-7"),
		"yes": true, "no": false, "nothing": nil, "text": "größe",
		"list": []any{json.Number("1"), map[string]any{"b": json.Number("2.0")}}, "object": map[string]any{"c": json.Number("3.10")},
	}}))
	for field, want := range map[string]string{
		"million": "1000000", "big": "9007199254740993", "exact": "1.50", "yes": "true", "no": "false", "nothing": "", "list": "", "object": "", "missing": "",
	} {
		text, ok := source.Text(result.Records[0][field])
		g.Expect(text).To(Equal(want), field)
		g.Expect(ok).To(Equal(want != ""), field)
	}
}

func TestRecordsPathSelectsTheList(t *testing.T) {
	for name, test := range map[string]struct {
		path, body string
		records    int
		skipped    int
		fails      bool
	}{
		"the response is a list":              {body: `[{"id": 1}, {"id": 2}]`, records: 2},
		"a nested list":                       {path: "data.items", body: `{"data": {"items": [{"id": 1}]}, "next": null}`, records: 1},
		"an empty list":                       {body: ` [] `},
		"a byte order mark":                   {body: "\ufeff[{}]", records: 1},
		"some items are not objects":          {body: `[1, {"id": 1}, null, [2], "a"]`, records: 1, skipped: 4},
		"no item is an object":                {body: `[1, 2]`, fails: true},
		"an object instead of a list":         {body: `{"items": []}`, fails: true},
		"a list in the path":                  {path: "data.items", body: `[{"data": 1}]`, fails: true},
		"a missing field":                     {path: "data.items", body: `{"data": {"hosts": []}}`, fails: true},
		"a field with different case":         {path: "Data", body: `{"data": []}`, fails: true},
		"a string instead of a list":          {path: "data.items", body: `{"data": {"items": "hunter2"}}`, fails: true},
		"null instead of a list":              {path: "items", body: `{"items": null}`, fails: true},
		"an empty response":                   {body: " \n", fails: true},
		"HTML":                                {body: "<!doctype html><p>hunter2", fails: true},
		"text":                                {body: "hunter2", fails: true},
		"incomplete JSON":                     {body: `[{"id": 1}`, fails: true},
		"text after the list":                 {body: `[{"id": 1}] hunter2`, fails: true},
		"incomplete JSON after the list":      {path: "a", body: `{"a": [{"id": 1}], "b": `, fails: true},
		"deeply nested lists":                 {body: strings.Repeat("[", 20_000) + strings.Repeat("]", 20_000), fails: true},
		"the maximum number of records":       {body: "[" + strings.Repeat("{},", source.MaxRecords-1) + "{}]", records: source.MaxRecords},
		"too many records":                    {body: "[" + strings.Repeat("{},", source.MaxRecords) + "{}]", fails: true},
		"too many items that are not objects": {body: "[" + strings.Repeat("0,", source.MaxRecords) + "0]", fails: true},
	} {
		t.Run(name, func(t *testing.T) {
			g := NewWithT(t)
			result, err := fetch(t.Context(), newStaticSource(t, test.path, test.body), "")
			if test.fails {
				g.Expect(err).To(MatchError(golden.Message(t)))
				g.Expect(err.Error()).NotTo(ContainSubstring("hunter2"))
				g.Expect(result).To(Equal(fetchResult{}))
				return
			}
			g.Expect(err).NotTo(HaveOccurred())
			g.Expect(result.Records).To(HaveLen(test.records))
			g.Expect(result.Skipped).To(Equal(test.skipped))
		})
	}
}

func TestUTF16WithAByteOrderMarkIsRead(t *testing.T) {
	g := NewWithT(t)
	for _, order := range []unicode.Endianness{unicode.LittleEndian, unicode.BigEndian} {
		body, err := unicode.UTF16(order, unicode.UseBOM).NewEncoder().String("[{\"owner\": \"größe\"}]\r\n")
		g.Expect(err).NotTo(HaveOccurred())
		g.Expect(fetch(t.Context(), newStaticSource(t, "", body), "")).To(HaveField("Records", []source.Record{{"owner": "größe"}}))
	}
}

func FuzzRecordsPath(f *testing.F) {
	for _, seed := range [][2]string{
		{"", "[]"}, {"a", `{"a":[{"b":1.50}]}`}, {"a.b", `{"a":{"b":[1,{},null]}}`}, {"a..b", "{}"}, {".", "{}"}, {"a", `{"a":1}`}, {"a", "\ufeff{\"a\":[{}]}"},
	} {
		f.Add(seed[0], []byte(seed[1]))
	}
	f.Fuzz(func(t *testing.T, path string, body []byte) {
		steps, err := ParseRecordsPath(path)
		if err != nil {
			return
		}
		if path != "" && strings.Join(steps, ".") != path {
			t.Fatalf("%q is read as %q", path, steps)
		}
		var records []source.Record
		page, err := decode(bytes.NewReader(body), steps, "", func(record source.Record) { records = append(records, record) })
		if err != nil || !utf8.Valid(body) {
			return
		}
		// For any body that it accepts, decode must produce the same values as encoding/json.
		var value any
		decoder := json.NewDecoder(bytes.NewReader(bytes.TrimPrefix(body, []byte("\xef\xbb\xbf"))))
		decoder.UseNumber()
		if err := decoder.Decode(&value); err != nil {
			t.Fatalf("%q is accepted, but is not JSON: %v", body, err)
		}
		for _, step := range steps {
			value = value.(map[string]any)[step]
		}
		if _, ok := value.([]any); !ok { // the field occurs twice, and encoding/json returns the last value
			return
		}
		if list := value.([]any); len(list) != len(records)+page.skipped {
			t.Fatalf("%d records and %d other items, but the list has %d items", len(records), page.skipped, len(list))
		}
		for _, record := range records {
			for field, value := range record {
				if number, ok := value.(json.Number); ok && !bytes.Contains(body, []byte(number)) {
					t.Fatalf("field %q is %s, which is not in the body", field, number)
				}
			}
		}
	})
}
