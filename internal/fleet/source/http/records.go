// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package http

import (
	"bytes"
	"compress/flate"
	"compress/gzip"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"strings"

	"golang.org/x/text/encoding/unicode"
	"golang.org/x/text/transform"

	"github.com/candor-dev/candor/internal/fleet/source"
)

// maxElement is the maximum size of a single record, in bytes. The same limit applies to strings elsewhere in the response.
const maxElement = 1 << 20

// maxPathLength is the maximum length of nextPagePath. Fields with longer paths are not examined.
const maxPathLength = 512

var errTooManyRecords = problemf(
	"the response contains more than %d records: filter them on the server, or use several ExternalAttributeSyncs", source.MaxRecords)

// decode calls visit for each record in body, without buffering the whole response. The body is UTF-8 unless a byte order mark indicates
// UTF-16. Numbers keep their original notation. If decode returns an error, visit might have received only some of the records.
func decode(body io.Reader, path []string, nextPagePath string, visit func(source.Record)) (page, error) {
	limited := &elementReader{Reader: transform.NewReader(body, unicode.BOMOverride(transform.Nop))}
	d := &decoder{Decoder: json.NewDecoder(limited), body: limited, nextPagePath: nextPagePath}
	d.UseNumber()
	if err := d.decode(path, visit); err != nil {
		return page{}, d.explainError(err)
	}
	d.page.size = int(d.InputOffset())
	return d.page, nil
}

// decoder reads a response token by token.
type decoder struct {
	*json.Decoder
	body         *elementReader
	nextPagePath string
	page         page
}

// problem is an error that can be shown to users.
type problem struct{ error }

func problemf(format string, args ...any) error { return problem{fmt.Errorf(format, args...)} }

func (d *decoder) decode(path []string, visit func(source.Record)) error {
	if err := d.findList(path); err != nil {
		return err
	}
	for ; d.More(); d.body.read = 0 {
		if d.page.records+d.page.skipped == source.MaxRecords {
			return errTooManyRecords
		}
		var record source.Record
		var otherType *json.UnmarshalTypeError
		switch err := d.Decode(&record); {
		case errors.As(err, &otherType), err == nil && record == nil:
			d.page.skipped++
		case err != nil:
			return err
		default:
			d.page.records++
			visit(record)
		}
	}
	if d.page.records == 0 && d.page.skipped > 0 {
		return problemf("the list contains no objects: check recordsPath")
	}
	return d.finish(path)
}

// findList advances the decoder to the first element of the list at path.
func (d *decoder) findList(path []string) error {
	where := "the response"
	token, err := d.next()
	for i, step := range path {
		if err != nil {
			return err
		}
		if token != json.Delim('{') {
			return problemf("%s is %s, but must be an object with the field %q: check recordsPath", where, describeToken(token), step)
		}
		found := false
		for !found && d.More() {
			name, err := d.next()
			if err != nil {
				return err
			}
			if found = name == step; !found {
				if err := d.readField(joinPath(path[:i]), name.(string)); err != nil {
					return err
				}
			}
		}
		if !found {
			if _, err := d.next(); err != nil { // the end of the object
				return err
			}
			return problemf("%s does not contain the field %q: check recordsPath", where, step)
		}
		where = fmt.Sprintf("the field %q", strings.Join(path[:i+1], "."))
		token, err = d.next()
	}
	if err == nil && token != json.Delim('[') {
		return problemf("%s is %s, but must be a list of records: check recordsPath", where, describeToken(token))
	}
	return err
}

// finish consumes the part of the response that follows the records. It returns an error if the response is truncated or has trailing
// data.
func (d *decoder) finish(path []string) error {
	if _, err := d.next(); err != nil { // the end of the list
		return err
	}
	for i := len(path) - 1; i >= 0; i-- {
		if err := d.readFields(joinPath(path[:i]), ""); err != nil {
			return err
		}
	}
	switch _, err := d.next(); {
	case errors.Is(err, io.EOF):
		return nil
	case err != nil:
		return err
	default:
		return problemf("the response is not valid JSON: unexpected data at byte offset %d", d.InputOffset())
	}
}

// joinPath returns the path of an object, followed by a dot unless the object is the response itself.
func joinPath(steps []string) string {
	if len(steps) == 0 {
		return ""
	}
	return strings.Join(steps, ".") + "."
}

// readField consumes the value of a field outside the list of records. The `enclosing` argument is the path of the innermost object that
// contains both the field and the records, and name is the rest of the field's path.
func (d *decoder) readField(enclosing, name string) error {
	token, err := d.next()
	switch {
	case err != nil:
		return err
	case token == json.Delim('{') && len(name) < maxPathLength:
		return d.readFields(enclosing, name+".")
	case token == json.Delim('{'):
		return d.skipRest()
	case token == json.Delim('['):
		return d.readList(enclosing, name)
	case len(name) <= maxPathLength:
		d.noteField(enclosing, name, token)
	}
	return nil
}

// readList consumes the rest of a list other than the records.
func (d *decoder) readList(enclosing, name string) error {
	if !linkList.MatchString(name) {
		mightHoldRecords := d.More() && !descriptiveList.MatchString(name)
		d.page.hasOtherLists = d.page.hasOtherLists || mightHoldRecords
		return d.skipRest()
	}
	for d.More() {
		if err := d.readField(enclosing, name+"[]"); err != nil {
			return err
		}
	}
	_, err := d.next()
	return err
}

// readFields consumes the remaining fields and the end of the current object.
func (d *decoder) readFields(enclosing, prefix string) error {
	for d.More() {
		name, err := d.next()
		if err != nil {
			return err
		}
		if err := d.readField(enclosing, prefix+name.(string)); err != nil {
			return err
		}
	}
	_, err := d.next()
	return err
}

// skipRest discards the rest of the current list or object, regardless of its size.
func (d *decoder) skipRest() error {
	for depth := 1; ; {
		token, err := d.next()
		if err != nil {
			return err
		}
		switch token {
		case json.Delim('{'), json.Delim('['):
			depth++
		case json.Delim('}'), json.Delim(']'):
			depth--
		}
		if depth == 0 {
			return nil
		}
	}
}

func (d *decoder) next() (json.Token, error) {
	d.body.read = 0
	return d.Token()
}

// explainError converts err to an error that is safe to show to users. The result contains no data from the response.
func (d *decoder) explainError(err error) error {
	var known problem
	switch {
	case errors.As(err, &known):
		return known.error
	case errors.Is(d.body.readErr, errLargeElement):
		return d.body.readErr
	case errors.Is(d.body.readErr, gzip.ErrHeader), errors.Is(d.body.readErr, gzip.ErrChecksum), errors.As(d.body.readErr, new(flate.CorruptInputError)):
		return errors.New("the response's Content-Encoding is gzip, but the body is not valid gzip data")
	case d.body.readErr != nil:
		return fmt.Errorf("cannot read the response: %w", source.DescribeConnectionError(d.body.readErr))
	case d.body.isEmpty():
		return errors.New("the response is empty, but JSON was expected")
	case d.body.first == '<':
		return errors.New("the response is HTML or XML, but JSON was expected: check source.http.url")
	case strings.Contains(err.Error(), "exceeded max depth"): // encoding/json has no sentinel for this error
		return errors.New("the JSON in the response is nested too deeply")
	default:
		return fmt.Errorf("the response is not valid JSON: it is truncated or malformed at byte offset %d", d.InputOffset())
	}
}

func describeToken(token json.Token) string {
	switch token := token.(type) {
	case json.Delim:
		if token == '{' {
			return "an object"
		}
		return "a list"
	case string:
		return "a string"
	case bool:
		return "a boolean"
	case nil:
		return "null"
	default:
		return "a number"
	}
}

var errLargeElement = fmt.Errorf("the response contains a record or value larger than %d bytes: configure the server to return only the mapped fields", maxElement)

// elementReader wraps a response body and fails if a single element exceeds maxElement bytes. The decoder resets the read counter after
// each element.
type elementReader struct {
	io.Reader
	read int
	// first is the first non-whitespace byte, or zero if only whitespace has been read.
	first   byte
	readErr error
}

func (r *elementReader) isEmpty() bool { return r.first == 0 }

// Read implements io.Reader.
func (r *elementReader) Read(p []byte) (int, error) {
	if r.read > maxElement {
		r.readErr = errLargeElement
		return 0, r.readErr
	}
	n, err := r.Reader.Read(p)
	r.read += n
	if text := bytes.TrimLeft(p[:n], " \t\r\n"); r.first == 0 && len(text) > 0 {
		r.first = text[0]
	}
	if err != nil && !errors.Is(err, io.EOF) {
		r.readErr = err
	}
	return n, err
}
