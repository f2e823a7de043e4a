// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package openapi

import (
	"errors"
	"fmt"
	"net/http"
	"net/url"
	"regexp"
	"strconv"
	"strings"
	"testing"

	"github.com/candor-dev/candor/test/fakes/gitserver"
)

type object = map[string]any

// description is an OpenAPI 3.0 description. Each half has its own copy, because a response may omit required fields.
type description struct {
	requests, responses *document
	paths               map[string]*regexp.Regexp
}

var placeholder = regexp.MustCompile(`\{[^}]+\}`)

func readDescription(t *testing.T, file string) *description {
	d := &description{requests: readDocument(t, file, nil), responses: readDocument(t, file, allowOmissions), paths: map[string]*regexp.Regexp{}}
	for path := range child(d.requests.root, "paths") {
		pattern := strings.Replace(path, "/git/ref/{ref}", "/git/ref/.+", 1) // a ref has slashes
		d.paths[path] = regexp.MustCompile("^" + placeholder.ReplaceAllString(pattern, "[^/]+") + "$")
	}
	return d
}

// check returns the ID of an exchange's operation, and an error if the exchange differs from the description.
func (d *description) check(e gitserver.Exchange) (id string, err error) {
	address, err := url.Parse(strings.TrimPrefix(e.URL, "/api/v3"))
	if err != nil {
		return "", err
	}

	method := strings.ToLower(e.Method)
	path := d.findPath(method, address.EscapedPath())
	if path == "" {
		return "", fmt.Errorf("%s %s is no operation", e.Method, address.Path)
	}

	operation := child(d.requests.root, "paths", path, method)
	id = fmt.Sprint(operation["operationId"])
	if operation["deprecated"] == true {
		return id, errors.New("the operation is deprecated")
	}
	return id, errors.Join(
		d.checkQuery(operation, address.Query()),
		d.checkBody(operation, e.Request),
		d.checkResponse(child(d.responses.root, "paths", path, method), e))
}

// findPath prefers the path with the fewest placeholders, as OpenAPI does.
func (d *description) findPath(method, requested string) (found string) {
	for path, pattern := range d.paths {
		if child(d.requests.root, "paths", path, method) == nil || !pattern.MatchString(requested) {
			continue
		}
		if found == "" || strings.Count(path, "{") < strings.Count(found, "{") {
			found = path
		}
	}
	return found
}

func (d *description) checkQuery(operation object, query url.Values) error {
	schemas := map[string]object{}
	parameters, _ := operation["parameters"].([]any)
	for _, item := range parameters {
		if parameter := d.requests.resolve(item.(object)); parameter["in"] == "query" {
			schemas[fmt.Sprint(parameter["name"])] = child(parameter, "schema")
		}
	}

	for name := range query {
		schema, value := schemas[name], query.Get(name)
		if schema == nil {
			return fmt.Errorf("the parameter %s is unknown", name)
		}
		if schema["type"] == "string" {
			value = strconv.Quote(value)
		}
		if err := d.requests.validate(schema, value); err != nil {
			return fmt.Errorf("parameter %s: %w", name, err)
		}
	}
	return nil
}

func (d *description) checkBody(operation object, body string) error {
	holder := child(operation, "requestBody")
	if body == "" && holder["required"] != true {
		return nil
	}
	if err := d.requests.validate(child(holder, "content", "application/json", "schema"), body); err != nil {
		return fmt.Errorf("request: %w", err)
	}
	return nil
}

func (d *description) checkResponse(operation object, e gitserver.Exchange) error {
	response := d.responses.resolve(child(operation, "responses", strconv.Itoa(e.Status)))
	schema := child(response, "content", "application/json", "schema")
	switch {
	case schema == nil && e.Status >= http.StatusBadRequest: // the description lists few of the refusals
		return nil
	case response == nil:
		return fmt.Errorf("the status %d is unknown", e.Status)
	case strings.Contains(e.Accept, "raw"):
		return nil
	}

	if err := d.responses.validate(schema, e.Response); err != nil {
		return fmt.Errorf("response %d: %w", e.Status, err)
	}
	return nil
}
