// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package openapi

import (
	"errors"
	"fmt"
	"os"
	"slices"
	"strings"
	"testing"

	. "github.com/onsi/gomega"
	"github.com/santhosh-tekuri/jsonschema/v6"
)

// documentURL only names the document for the validator, which loads nothing from it.
const documentURL = "memory:///github.json"

// document is a description whose schemas are JSON schemas.
type document struct {
	root     object
	compiler *jsonschema.Compiler
	// compiled is indexed by the address of a schema in root.
	compiled map[string]*jsonschema.Schema
}

func readDocument(t *testing.T, name string, adapt func(schema object)) *document {
	g := NewWithT(t)
	file, err := os.Open(name)
	g.Expect(err).NotTo(HaveOccurred())
	defer func() { _ = file.Close() }()
	root, err := jsonschema.UnmarshalJSON(file)
	g.Expect(err).NotTo(HaveOccurred())

	visitObjects(root, convertSchema)
	if adapt != nil {
		visitObjects(root, adapt)
	}

	d := &document{root: root.(object), compiler: jsonschema.NewCompiler(), compiled: map[string]*jsonschema.Schema{}}
	d.compiler.DefaultDraft(jsonschema.Draft4)
	g.Expect(d.compiler.AddResource(documentURL, root)).To(Succeed())
	return d
}

func (d *document) validate(schema object, text string) error {
	if schema == nil {
		return errors.New("the description has no such content")
	}
	value, err := jsonschema.UnmarshalJSON(strings.NewReader(text))
	if err != nil {
		return err
	}

	name := fmt.Sprintf("memory:///%p.json", schema)
	if d.compiled[name] == nil {
		if err := d.compiler.AddResource(name, schema); err != nil {
			return err
		}
		if d.compiled[name], err = d.compiler.Compile(name); err != nil {
			return err
		}
	}
	return d.compiled[name].Validate(value)
}

// resolve follows the reference in a parameter or a response.
func (d *document) resolve(o object) object {
	if reference, isReference := o["$ref"].(string); isReference {
		return child(d.root, strings.Split(strings.TrimPrefix(reference, documentURL+"#/"), "/")...)
	}
	return o
}

// convertSchema translates OpenAPI's "nullable", and forbids unknown fields, which GitHub would ignore.
func convertSchema(schema object) {
	if reference, isReference := schema["$ref"].(string); isReference {
		schema["$ref"] = documentURL + reference
	}

	isOpen := schema["type"] == "object" && schema["additionalProperties"] == nil
	if isOpen && len(child(schema, "properties")) > 0 {
		schema["additionalProperties"] = false
	}

	if schema["nullable"] != true {
		return
	}
	if kind, hasType := schema["type"].(string); hasType {
		schema["type"] = []any{kind, "null"}
	}
	if values, hasValues := schema["enum"].([]any); hasValues && !slices.Contains(values, nil) {
		schema["enum"] = append(values, nil)
	}
}

// allowOmissions lets the fake server send only the fields that its clients read. Several alternatives can then match.
func allowOmissions(schema object) {
	if _, isList := schema["required"].([]any); isList {
		delete(schema, "required")
	}

	// No object could match all parts of an "allOf", because each part forbids the fields of the others.
	for _, keyword := range []string{"oneOf", "allOf"} {
		if parts, isList := schema[keyword].([]any); isList {
			schema["anyOf"] = parts
			delete(schema, keyword)
		}
	}
}

func visitObjects(value any, visit func(object)) {
	switch value := value.(type) {
	case object:
		visit(value)
		for _, item := range value {
			visitObjects(item, visit)
		}
	case []any:
		for _, item := range value {
			visitObjects(item, visit)
		}
	}
}

// child returns nil if a key is missing.
func child(o object, keys ...string) object {
	for _, key := range keys {
		o, _ = o[key].(object)
	}
	return o
}
