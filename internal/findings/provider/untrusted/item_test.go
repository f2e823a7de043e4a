// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package untrusted

import (
	"strings"
	"testing"

	. "github.com/onsi/gomega"
)

func TestItemReportsTheFirstInvalidField(t *testing.T) {
	object := map[string]any{"text": "a\x1b", "number": int64(1), "flag": true, "list": []any{"x", 1}, "null": nil, "empty": ""}
	for name, test := range map[string]struct {
		read    func(Item) any
		want    any
		problem string
	}{
		"a string":                      {func(i Item) any { return i.Text("text") }, "a", ""},
		"a missing string":              {func(i Item) any { return i.Text("none") }, "", ""},
		"null instead of a string":      {func(i Item) any { return i.Text("null") }, "", ""},
		"a number instead of a string":  {func(i Item) any { return i.Text("number") }, "", "number is not a string"},
		"an empty required string":      {func(i Item) any { return i.Required("empty") }, "", "empty is empty"},
		"a boolean":                     {func(i Item) any { return i.Flag("flag") }, true, ""},
		"a string instead of a boolean": {func(i Item) any { return i.Flag("text") }, false, "text is not a boolean"},
		"a list":                        {func(i Item) any { return len(i.List("list")) }, 2, ""},
		"a string instead of a list":    {func(i Item) any { return len(i.List("text")) }, 0, "text is not a list"},
		"the first item of a list":      {func(i Item) any { return i.First("list") }, "x", ""},
		"the first item of a string":    {func(i Item) any { return i.First("text") }, "", ""},
		"two problems":                  {func(i Item) any { i.Text("number"); return i.Flag("text") }, false, "number is not a string"},
	} {
		t.Run(name, func(t *testing.T) {
			item := NewItem(object)
			NewWithT(t).Expect(test.read(item)).To(Equal(test.want))
			NewWithT(t).Expect(item.Problem()).To(Equal(test.problem))
		})
	}
}

func TestTextIsTruncated(t *testing.T) {
	NewWithT(t).Expect(Clean(strings.Repeat("x", 2*MaxBytes))).To(HaveLen(MaxBytes))
}
