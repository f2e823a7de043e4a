// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package preview

import (
	"bufio"
	"bytes"
	"encoding/json/jsontext"
	"encoding/json/v2"
	"errors"
	"fmt"
	"io"

	"golang.org/x/text/encoding/unicode"
	"golang.org/x/text/transform"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"

	"github.com/candor-dev/candor/internal/formats/sparse"
)

const (
	// maxResourceBytes is several times the size of the largest resource that etcd stores by default, because kubectl adds indentation.
	maxResourceBytes = 32 << 20
	// maxValues is several times the number of values in such a resource. Even an empty value can take hundreds of bytes in memory.
	maxValues = 500_000
	// sniffBytes is the number of bytes at the start of a file that determine its format.
	sniffBytes = 512
)

var (
	errCutOff      = errors.New("the file is cut off")
	errOtherFormat = errors.New("the file does not consist of Kubernetes resources in JSON or YAML")
	errTooLarge    = fmt.Errorf("a resource in the file is larger than %d MiB, or has more than about 500,000 values", maxResourceBytes>>20)
)

// resourceStream holds one resource in memory at a time, because the reports of a large cluster take gigabytes.
type resourceStream struct {
	text   io.Reader
	fields sparse.Fields
	visit  func(*unstructured.Unstructured) error
	// pending measures the text that was read since the last resource.
	pending resourceSize
}

type resourceSize struct{ bytes, values int }

func (s resourceSize) exceeds(maxBytes int) bool { return s.bytes > maxBytes || s.values > maxValues }

// readResources calls visit with some fields of each resource in a JSON or YAML file. The file can have lists and single resources.
func readResources(content io.Reader, fields sparse.Fields, visit func(*unstructured.Unstructured) error) error {
	s := &resourceStream{text: transform.NewReader(content, unicode.BOMOverride(transform.Nop)), fields: fields, visit: visit}
	text := bufio.NewReader(s)
	start, err := text.Peek(sniffBytes)
	start = bytes.TrimSpace(start)
	switch {
	case len(start) == 0 && errors.Is(err, io.EOF):
		return errors.New("the file is empty")
	case bytes.ContainsFunc(start, func(r rune) bool { return r < '\t' }):
		return errors.New("the file is compressed, or does not contain text; decompress it, or save it as UTF-8")
	case bytes.HasPrefix(start, []byte("{")), bytes.HasPrefix(start, []byte("[")):
		return s.readJSON(text)
	default:
		return s.readYAML(text)
	}
}

// Read implements io.Reader, and limits the size of a resource.
func (s *resourceStream) Read(p []byte) (int, error) {
	if s.pending.exceeds(maxResourceBytes) {
		return 0, errTooLarge
	}
	n, err := s.text.Read(p)
	s.pending.bytes += n
	s.pending.values += bytes.Count(p[:n], []byte(","))
	return n, err
}

func (s *resourceStream) readJSON(text io.Reader) error {
	d := sparse.NewDecoder(text)
	var err error
	for err == nil {
		err = s.readDocument(d)
	}

	invalid, isInvalid := errors.AsType[*jsontext.SyntacticError](err)
	switch {
	case errors.Is(err, io.EOF):
		return nil
	case errors.Is(err, io.ErrUnexpectedEOF):
		return errCutOff
	case errors.Is(err, errTooLarge):
		return errTooLarge
	case isInvalid:
		return fmt.Errorf("the file is not valid JSON at byte %d: %w", invalid.ByteOffset, invalid.Err)
	default:
		return err
	}
}

// readDocument reads a list, an array or one resource. It returns io.EOF at the end of the file.
func (s *resourceStream) readDocument(d *jsontext.Decoder) error {
	if d.PeekKind() != '{' {
		return s.readItems(d)
	}

	isList := false
	others := map[string]jsontext.Value{}
	err := sparse.EachField(d, func(name string) error {
		if name == "items" {
			isList = true
			return s.readItems(d)
		}
		value, err := d.ReadValue()
		others[name] = value.Clone()
		return err
	})
	if err != nil {
		return err
	}
	if isList {
		return checkLastPage(others["metadata"])
	}

	resource, err := json.Marshal(others, jsontext.AllowInvalidUTF8(true), jsontext.AllowDuplicateNames(true))
	if err != nil {
		return err
	}
	return s.readResource(sparse.NewDecoder(bytes.NewBuffer(resource)))
}

// checkLastPage returns an error if a list's metadata shows that the API server had more items.
func checkLastPage(metadata jsontext.Value) error {
	var page struct {
		Continue string `json:"continue"`
	}
	if json.Unmarshal(metadata, &page) == nil && page.Continue != "" {
		return errors.New("the file has only one page of a longer list")
	}
	return nil
}

func (s *resourceStream) readItems(d *jsontext.Decoder) error {
	if d.PeekKind() == '[' {
		return sparse.EachItem(d, func() error { return s.readResource(d) })
	}
	if err := d.SkipValue(); err != nil {
		return err
	}
	return errOtherFormat
}

func (s *resourceStream) readResource(d *jsontext.Decoder) error {
	value, err := s.fields.Decode(d)
	if err != nil {
		return err
	}
	object, isObject := value.(map[string]any)
	if !isObject {
		return errOtherFormat
	}

	s.pending = resourceSize{}
	return s.visit(&unstructured.Unstructured{Object: object})
}
