// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package http

import (
	"bufio"
	"bytes"
	"compress/flate"
	"compress/gzip"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"strings"

	"github.com/candor-dev/candor/internal/fleet/source"
)

// maxElement is the maximum size of a single record, in bytes. The same limit applies to strings elsewhere in the response.
const maxElement = 1 << 20

// decode calls visit for each record in body, without buffering the whole response. Numbers keep their original notation. The `skipped`
// result is the number of list elements that are not records. If decode returns an error, visit might have received only some of the
// records.
func decode(body io.Reader, path []string, visit func(source.Record)) (skipped int, err error) {
	limited := &elementReader{Reader: body}
	buffered := bufio.NewReader(limited)
	if mark, _ := buffered.Peek(3); bytes.Equal(mark, []byte("\xef\xbb\xbf")) { // some servers send a byte order mark
		_, _ = buffered.Discard(len(mark))
	}
	d := &decoder{Decoder: json.NewDecoder(buffered), body: limited}
	d.UseNumber()
	if skipped, err = d.decode(path, visit); err != nil {
		return 0, d.explainError(err)
	}
	return skipped, nil
}

// decoder reads a response token by token.
type decoder struct {
	*json.Decoder
	body *elementReader
}

// problem is an error that can be shown to users.
type problem struct{ error }

func problemf(format string, args ...any) error { return problem{fmt.Errorf(format, args...)} }

func (d *decoder) decode(path []string, visit func(source.Record)) (skipped int, err error) {
	if err := d.findList(path); err != nil {
		return 0, err
	}
	records := 0
	for ; d.More(); d.body.read = 0 {
		if records+skipped == source.MaxRecords {
			return 0, problemf("the response contains more than %d records: filter them on the server, or use several ExternalAttributeSyncs", source.MaxRecords)
		}
		var record source.Record
		var otherType *json.UnmarshalTypeError
		switch err := d.Decode(&record); {
		case errors.As(err, &otherType), err == nil && record == nil:
			skipped++
		case err != nil:
			return 0, err
		default:
			records++
			visit(record)
		}
	}
	if records == 0 && skipped > 0 {
		return 0, problemf("the list contains no objects: check recordsPath")
	}
	return skipped, d.finish(len(path))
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
				if err := d.skip(); err != nil {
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

// finish consumes the part of the response that follows the records. The `objects` argument is the number of enclosing objects that are
// still open. finish returns an error if the response is truncated or has trailing data.
func (d *decoder) finish(objects int) error {
	if _, err := d.next(); err != nil { // the end of the list
		return err
	}
	for range objects {
		for d.More() {
			if _, err := d.next(); err != nil {
				return err
			}
			if err := d.skip(); err != nil {
				return err
			}
		}
		if _, err := d.next(); err != nil {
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

// skip reads and discards the next value, regardless of its size.
func (d *decoder) skip() error {
	for depth := 0; ; {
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
	if text := bytes.TrimLeft(bytes.TrimPrefix(p[:n], []byte("\xef\xbb\xbf")), " \t\r\n"); r.first == 0 && len(text) > 0 {
		r.first = text[0]
	}
	if err != nil && !errors.Is(err, io.EOF) {
		r.readErr = err
	}
	return n, err
}
