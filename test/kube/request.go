// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package kube

import (
	"encoding/json"
	"fmt"
	"net/http"
	"slices"
	"strings"
)

// Request describes an API server request in RBAC terms. It also records the HTTP status of the response.
type Request struct {
	Verb      string
	Group     string
	Resource  string // for example "findings" or "findings/status"; for non-resource requests, the URL path
	Namespace string
	Name      string
	Status    int // the HTTP status; 0 if there is no response yet
}

// Key returns the key under which r appears in Counts, for example "patch findings".
func (r Request) Key() string { return r.Verb + " " + r.Resource }

func (r Request) String() string {
	return fmt.Sprintf("%s %s (%d)", r.Key(), strings.Trim(r.Namespace+"/"+r.Name, "/"), r.Status)
}

// Reads reports whether the request is read-only. Creating an access review or a token review also counts as read-only.
func (r Request) Reads() bool {
	return slices.Contains([]string{"get", "list", "watch", "head", "options"}, r.Verb) ||
		r.Verb == "create" && (r.Group == "authorization.k8s.io" || r.Group == "authentication.k8s.io")
}

func parseRequest(req *http.Request) Request {
	r := parseRequestLine(req)
	if r.Verb == "create" && r.Name == "" {
		r.Name = postedName(req)
	}
	return r
}

// parseRequestLine is like parseRequest, but does not read the body.
func parseRequestLine(req *http.Request) Request {
	r := Request{Verb: strings.ToLower(req.Method), Resource: req.URL.Path}
	parts := strings.Split(strings.Trim(req.URL.Path, "/"), "/")
	switch {
	case parts[0] == "api" && len(parts) > 2:
		parts = parts[2:]
	case parts[0] == "apis" && len(parts) > 3:
		r.Group, parts = parts[1], parts[3:]
	default:
		return r // discovery, health, version
	}
	r.parsePath(parts)
	r.Verb = rbacVerb(req, r.Name != "")
	return r
}

// parsePath parses the part of a URL path that follows the API version: [namespaces/NAMESPACE/]RESOURCE[/NAME[/SUBRESOURCE]].
func (r *Request) parsePath(parts []string) {
	if parts[0] == "namespaces" && len(parts) > 2 && parts[2] != "status" && parts[2] != "finalize" {
		r.Namespace, parts = parts[1], parts[2:]
	}
	r.Resource = parts[0]
	if len(parts) > 1 {
		r.Name = parts[1]
	}
	if len(parts) > 2 {
		r.Resource += "/" + parts[2]
	}
}

func rbacVerb(req *http.Request, named bool) string {
	switch req.Method {
	case http.MethodPost:
		return "create"
	case http.MethodPut:
		return "update"
	case http.MethodDelete:
		if !named {
			return "deletecollection"
		}
	case http.MethodGet:
		if w := req.URL.Query().Get("watch"); w == "true" || w == "1" {
			return "watch"
		}
		if !named {
			return "list"
		}
	}
	return strings.ToLower(req.Method)
}

// postedName extracts the object's name from the body of a create request. If the body is not JSON, the result is empty.
func postedName(req *http.Request) string {
	if req.GetBody == nil || !strings.HasPrefix(req.Header.Get("Content-Type"), "application/json") {
		return ""
	}
	body, err := req.GetBody()
	if err != nil {
		return ""
	}
	defer body.Close()
	var object struct {
		Metadata struct {
			Name         string `json:"name"`
			GenerateName string `json:"generateName"`
		} `json:"metadata"`
	}
	if json.NewDecoder(body).Decode(&object) != nil || object.Metadata.Name == "" && object.Metadata.GenerateName == "" {
		return ""
	}
	if object.Metadata.Name == "" {
		return object.Metadata.GenerateName + "*"
	}
	return object.Metadata.Name
}
