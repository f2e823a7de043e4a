// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

// Package sparse decodes selected fields of a JSON document. Large reports consist mainly of descriptions, so skipping unused fields saves
// most of the CPU time and memory needed to decode a report.
package sparse

import (
	"bytes"
	"encoding/json/jsontext"
	"fmt"
	"io"
	"strconv"
	"strings"
)

// Fields is a tree of selected fields. If a field has no children in the tree, its entire value is selected.
type Fields map[string]*field

type field struct {
	// name is shared by all decoded objects.
	name      string
	children  Fields
	intercept Interceptor
}

// Interceptor returns the value of a field. data is the field's JSON, and decode returns its selected fields. Neither is valid after the
// call.
type Interceptor func(data []byte, decode func() (any, error)) (any, error)

// Of builds a Fields tree from dot-separated paths such as "report.artifact". If a path passes through a list, the rest of the path applies
// to each item. If one path is a prefix of another, the shorter path takes precedence.
func Of(paths ...string) Fields {
	root := Fields{}
	for _, path := range paths {
		root.add(strings.Split(path, "."))
	}
	return root
}

// Under returns the paths with a common prefix.
func Under(prefix string, paths ...string) []string {
	joined := make([]string, len(paths))
	for i, path := range paths {
		joined[i] = prefix + "." + path
	}
	return joined
}

func (f Fields) add(path []string) {
	if f[path[0]] == nil {
		f[path[0]] = &field{name: path[0], children: Fields{}}
	}
	switch selected := f[path[0]]; {
	case len(path) == 1:
		selected.children = nil
	case selected.children != nil: // otherwise, a shorter path already selects the entire value
		selected.children.add(path[1:])
	}
}

// Intercept lets a function provide the value at a path, which must be in the tree.
func (f Fields) Intercept(path string, intercept Interceptor) {
	if name, rest, isNested := strings.Cut(path, "."); isNested {
		f[name].children.Intercept(rest, intercept)
	} else {
		f[name].intercept = intercept
	}
}

func (f *field) decode(d *jsontext.Decoder) (any, error) {
	if f.intercept == nil {
		return f.children.Decode(d)
	}
	data, err := d.ReadValue()
	if err != nil {
		return nil, err
	}
	return f.intercept(data, func() (any, error) { return f.children.Decode(NewDecoder(bytes.NewBuffer(data))) })
}

// NewDecoder returns a decoder for responses from an API server. Like Kubernetes decoders, it accepts invalid UTF-8 and duplicate keys.
func NewDecoder(r io.Reader) *jsontext.Decoder {
	return jsontext.NewDecoder(r, jsontext.AllowInvalidUTF8(true), jsontext.AllowDuplicateNames(true))
}

// Decode reads the next value from d and returns its selected fields. As in unstructured objects, integers are decoded as int64 and other
// numbers as float64.
func (f Fields) Decode(d *jsontext.Decoder) (any, error) {
	switch d.PeekKind() {
	case '{':
		return f.decodeObject(d)
	case '[':
		return f.decodeList(d)
	default:
		return decodeScalar(d)
	}
}

// EachField reads a JSON object from d and calls the read function for each field. That function must consume or skip the field's value.
func EachField(d *jsontext.Decoder, read func(name string) error) error {
	if err := expectToken(d, '{'); err != nil {
		return err
	}
	for d.PeekKind() != '}' {
		name, err := d.ReadToken()
		if err != nil {
			return err
		}
		if err := read(name.String()); err != nil {
			return err
		}
	}
	_, err := d.ReadToken()
	return err
}

// EachItem reads a JSON array from d and calls the read function for each item. That function must consume or skip the item.
func EachItem(d *jsontext.Decoder, read func() error) error {
	if err := expectToken(d, '['); err != nil {
		return err
	}
	for d.PeekKind() != ']' {
		if err := read(); err != nil {
			return err
		}
	}
	_, err := d.ReadToken()
	return err
}

func expectToken(d *jsontext.Decoder, kind jsontext.Kind) error {
	token, err := d.ReadToken()
	if err != nil {
		return err
	}
	if token.Kind() != kind {
		return fmt.Errorf("expected %s at %q, got %s", kind, d.StackPointer(), token.Kind())
	}
	return nil
}

func (f Fields) decodeObject(d *jsontext.Decoder) (any, error) {
	if err := expectToken(d, '{'); err != nil {
		return nil, err
	}
	object := map[string]any{}
	for d.PeekKind() != '}' { // avoid EachField here, because it allocates the name of every skipped field
		token, err := d.ReadToken()
		if err != nil {
			return nil, err
		}
		switch selected := f[token.String()]; {
		case selected != nil:
			object[selected.name], err = selected.decode(d)
		case len(f) == 0:
			name := token.String()
			object[name], err = f.Decode(d)
		default:
			err = d.SkipValue()
		}
		if err != nil {
			return nil, err
		}
	}
	_, err := d.ReadToken()
	return object, err
}

func (f Fields) decodeList(d *jsontext.Decoder) (any, error) {
	items := []any{}
	err := EachItem(d, func() error {
		item, err := f.Decode(d)
		items = append(items, item)
		return err
	})
	return items, err
}

func decodeScalar(d *jsontext.Decoder) (any, error) {
	token, err := d.ReadToken()
	if err != nil {
		return nil, err
	}
	switch token.Kind() {
	case 't', 'f':
		return token.Bool(), nil
	case '0':
		if integer, err := strconv.ParseInt(token.String(), 10, 64); err == nil {
			return integer, nil
		}
		return strconv.ParseFloat(token.String(), 64)
	case '"':
		return token.String(), nil
	default:
		return nil, nil
	}
}
