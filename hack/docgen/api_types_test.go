// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package main

import (
	"regexp"
	"strings"
	"testing"

	. "github.com/onsi/gomega"
)

func TestTheAPIReferenceDescribesASharedTypeOnce(t *testing.T) {
	g := NewWithT(t)
	t.Chdir("../..")

	page, err := apiPage()
	g.Expect(err).NotTo(HaveOccurred())

	g.Expect(strings.Count(page, "criticalDays` |")).To(Equal(1))
	g.Expect(page).To(ContainSubstring("| `status.proposal` | [Candidate](#candidate) |"))
	g.Expect(page).To(ContainSubstring("| `status.candidates` | array of [Candidate](#candidate) |"))

	for _, link := range regexp.MustCompile(`\]\(#([a-z-]+)\)`).FindAllStringSubmatch(page, -1) {
		heading := "# " + strings.ReplaceAll(link[1], "-", " ") + "\n"
		g.Expect(strings.Count(strings.ToLower(page), heading)).To(Equal(1), heading)
	}
}

func TestTheAPIReferenceOmitsInternalFields(t *testing.T) {
	g := NewWithT(t)
	t.Chdir("../..")

	page, err := apiPage()
	g.Expect(err).NotTo(HaveOccurred())

	for row := range strings.Lines(page) {
		g.Expect(row).NotTo(ContainSubstring(" is internal"), `end the sentence with "is internal to Candor."`)
		g.Expect(row).NotTo(HavePrefix("| `spec.tracking."), "the fields below an internal field are internal too")
	}
}

func TestTheAPIReferenceHasEveryPublicFieldOfTheCRDs(t *testing.T) {
	g := NewWithT(t)
	t.Chdir("../..")

	page, err := apiPage()
	g.Expect(err).NotTo(HaveOccurred())
	resources, err := readCustomResources()
	g.Expect(err).NotTo(HaveOccurred())

	hasKubernetesType := map[string]bool{"conditions": true, "namespaceSelector": true, "subjects": true}
	var visit func(schema)
	visit = func(s schema) {
		for name := range s.object("properties") {
			field := s.object("properties").object(name)
			if field.isInternal() {
				continue
			}

			_, description, _ := strings.Cut(singleLine(field.text("description")), " ")
			g.Expect(strings.Contains(page, strings.ReplaceAll(description, "|", `\|`))).To(BeTrue(), name)

			if !hasKubernetesType[name] {
				visit(field)
				visit(field.object("items"))
			}
		}
	}

	for _, r := range resources {
		visit(r.root.object("properties").object("spec"))
		visit(r.root.object("properties").object("status"))
	}
}
