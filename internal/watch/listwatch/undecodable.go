// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package listwatch

import (
	"encoding/json/jsontext"
	"encoding/json/v2"
	"errors"
	"fmt"
	"slices"
	"strings"
	"sync"

	"k8s.io/apimachinery/pkg/types"
	"sigs.k8s.io/controller-runtime/pkg/client"
)

// UndecodableError describes an object that is valid JSON but has values that its Go type cannot hold. The API server can return such an
// object if it was stored under an earlier CRD.
type UndecodableError struct {
	// Fields lists the paths of the undecodable values, such as "status.conditions.0.lastTransitionTime".
	Fields []string
	// Object is the rest of the object. It lacks each direct child of spec or status that contains an undecodable value.
	Object client.Object
	// JSON is the document that Object was decoded from.
	JSON []byte
}

// Error implements error. The message omits the values, because they may be confidential.
func (e *UndecodableError) Error() string {
	name := strings.TrimPrefix(client.ObjectKeyFromObject(e.Object).String(), "/")
	return fmt.Sprintf("cannot decode %s in %s %s: correct the value or delete the resource", strings.Join(e.Fields, ", "), e.kind(), name)
}

// IsStatusOnly reports whether all undecodable values are in the status.
func (e *UndecodableError) IsStatusOnly() bool {
	return !slices.ContainsFunc(e.Fields, func(field string) bool { return !strings.HasPrefix(field+".", "status.") })
}

func (e *UndecodableError) kind() string { return e.Object.GetObjectKind().GroupVersionKind().Kind }

// Unmarshal decodes data into a copy of empty, skips metadata.managedFields, and translates deprecated names. If values outside the
// metadata cannot be decoded, the error is an *UndecodableError.
func Unmarshal(data []byte, empty client.Object) (client.Object, error) {
	return unmarshal(data, empty, withoutManagedFields)
}

func unmarshal(data []byte, empty client.Object, options json.Options) (client.Object, error) {
	var fields []string
	for {
		object := empty.DeepCopyObject().(client.Object)
		err := json.Unmarshal(data, object, lenient, options)
		if err == nil {
			Translate(object)
			if fields == nil {
				return object, nil
			}
			return nil, &UndecodableError{Fields: fields, Object: object, JSON: data}
		}
		invalid, ok := errors.AsType[*json.SemanticError](err)
		if !ok {
			return nil, err
		}
		path := slices.Collect(invalid.JSONPointer.Tokens())
		if len(path) == 0 || path[0] == "metadata" {
			return nil, err
		}
		if data, ok = removeField(data, path[:min(len(path), 2)]); !ok {
			return nil, err
		}
		fields = append(fields, strings.Join(path, "."))
	}
}

// lenient accepts the same documents as the Kubernetes decoders.
var lenient = json.JoinOptions(jsontext.AllowInvalidUTF8(true), jsontext.AllowDuplicateNames(true))

// removeField returns a copy of a JSON object without the field at path. It reports whether the field was removed.
func removeField(data []byte, path []string) ([]byte, bool) {
	var fields map[string]jsontext.Value
	if err := json.Unmarshal(data, &fields, lenient); err != nil {
		return nil, false
	}
	value, ok := fields[path[0]]
	if len(path) == 1 {
		delete(fields, path[0])
	} else if ok {
		fields[path[0]], ok = removeField(value, path[1:])
	}
	data, err := json.Marshal(fields, lenient, json.Deterministic(true))
	return data, ok && err == nil
}

// undecodableSet tracks the objects whose latest version is undecodable. It is safe for concurrent use.
type undecodableSet struct{ uids sync.Map }

// add reports whether uid is new to the set.
func (s *undecodableSet) add(uid types.UID) bool {
	_, existed := s.uids.LoadOrStore(uid, nil)
	return !existed
}

func (s *undecodableSet) remove(uid types.UID) { s.uids.Delete(uid) }
