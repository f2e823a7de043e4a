// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package main

import (
	"fmt"
	"path"
	"reflect"
	"slices"
	"strings"
)

// typeReference describes each struct of the API once. A struct with one use is listed below its field, and any other has its own table.
type typeReference struct {
	uses        map[reflect.Type]int
	sharedNames map[reflect.Type]string
	// tables has the fields of each kind and each shared type, by name.
	tables map[string]table
}

func newTypeReference(resources []customResource) *typeReference {
	r := &typeReference{uses: map[reflect.Type]int{}, sharedNames: map[reflect.Type]string{}, tables: map[string]table{}}
	for _, resource := range resources {
		r.countUses(resource.goType)
	}

	for _, resource := range resources {
		r.addTable(resource.goType.Name(), resource.goType, resource.root)
	}
	return r
}

func (r *typeReference) countUses(t reflect.Type) {
	r.uses[t]++
	if r.uses[t] > 1 {
		return
	}

	for field := range t.Fields() {
		if inner := ownStruct(field.Type); inner != nil {
			r.countUses(inner)
		}
	}
}

func (r *typeReference) addTable(name string, t reflect.Type, s schema) {
	rows := r.listFields(t, s, "")
	slices.SortStableFunc(rows, func(a, b []string) int { return slices.Compare(splitFieldPath(a[0]), splitFieldPath(b[0])) })

	r.tables[name] = append(table{{"Field", "Type", "Default", "Validation", "Description"}}, rows...)
}

func splitFieldPath(cell string) []string {
	return strings.FieldsFunc(cell, func(c rune) bool { return strings.ContainsRune("`.[]", c) })
}

// listFields returns the rows for the struct t, whose schema is s. Each field's path starts with prefix.
func (r *typeReference) listFields(t reflect.Type, s schema, prefix string) table {
	var rows table
	for field := range t.Fields() {
		name, _, _ := strings.Cut(field.Tag.Get("json"), ",")
		inner := ownStruct(field.Type)
		isShared := r.uses[inner] > 1

		switch {
		case field.Anonymous && inner == nil: // TypeMeta and ObjectMeta
		case name != "":
			rows = append(rows, r.describeField(name, inner, s, prefix)...)
		case isShared:
			rows = append(rows, []string{inlineCode(prefix + "*"), r.shareType(inner, s), "", "", "The fields of this type are included."})
		default:
			rows = append(rows, r.listFields(inner, s, prefix)...)
		}
	}
	return rows
}

// describeField returns the row for a property of parent, and those of the fields below it. inner is nil unless it has such fields.
func (r *typeReference) describeField(name string, inner reflect.Type, parent schema, prefix string) table {
	property := parent.object("properties").object(name)
	if property.isInternal() {
		return nil
	}

	rules := property.validationRules("")
	if required, _ := parent["required"].([]any); slices.Contains(required, any(name)) {
		rules = append([]string{"required"}, rules...)
	}

	item := property
	itemPath := prefix + name
	typeName := ""
	if property.text("type") == "array" {
		item = property.object("items")
		itemPath += "[]"
		typeName = "array of "
		rules = append(rules, item.validationRules("each ")...)
	}

	if r.uses[inner] > 1 {
		typeName += r.shareType(inner, item)
	} else {
		typeName += item.text("type")
	}

	// An object's defaults are listed with its fields.
	defaultValue := ""
	if value, exists := property["default"]; exists && property.text("type") != "object" {
		defaultValue = fmt.Sprint(value)
	}

	// A deprecated name is code, not a term of the manual.
	description := strings.Replace(property.text("description"), name+" is deprecated", inlineCode(name)+" is deprecated", 1)

	rows := table{{inlineCode(prefix + name), typeName, inlineCode(defaultValue), strings.Join(rules, "<br>"), description}}
	if r.uses[inner] == 1 {
		rows = append(rows, r.listFields(inner, item, itemPath+".")...)
	}
	return rows
}

// shareType adds the table of a shared type unless it exists, and returns a link to that table.
func (r *typeReference) shareType(t reflect.Type, s schema) string {
	name, exists := r.sharedNames[t]
	if !exists {
		name = t.Name()
		if _, isTaken := r.tables[name]; isTaken {
			name += " in " + path.Base(path.Dir(t.PkgPath()))
		}

		r.sharedNames[t] = name
		r.addTable(name, t, s)
	}

	return fmt.Sprintf("[%s](#%s)", t.Name(), strings.ToLower(strings.ReplaceAll(name, " ", "-")))
}

// ownStruct returns the struct that t is, points to or lists. It returns nil for other types, and for those that Kubernetes documents.
func ownStruct(t reflect.Type) reflect.Type {
	for t.Kind() == reflect.Pointer || t.Kind() == reflect.Slice {
		t = t.Elem()
	}

	if t.Kind() != reflect.Struct || strings.HasPrefix(t.PkgPath(), "k8s.io/") {
		return nil
	}
	return t
}
