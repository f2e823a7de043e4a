// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package imageupdate

import (
	"go/ast"
	"go/parser"
	"go/token"
	"strconv"
	"strings"
	"testing"

	. "github.com/onsi/gomega"
)

func TestEachReasonOfThePullRequestConditionHasARow(t *testing.T) {
	g := NewWithT(t)
	file, err := parser.ParseFile(token.NewFileSet(), "../../../api/candor/v1alpha1/conditions.go", nil, parser.ParseComments)
	g.Expect(err).NotTo(HaveOccurred())
	reasons := []string{""}
	for _, declaration := range file.Decls {
		group, isGroup := declaration.(*ast.GenDecl)
		if !isGroup || !strings.HasPrefix(group.Doc.Text(), "Reasons for the PullRequest condition") {
			continue
		}
		for _, spec := range group.Specs {
			reason, err := strconv.Unquote(spec.(*ast.ValueSpec).Values[0].(*ast.BasicLit).Value)
			g.Expect(err).NotTo(HaveOccurred())
			reasons = append(reasons, reason)
		}
	}
	for _, reason := range reasons {
		g.Expect(pullRequestReasons).To(HaveKey(reason))
	}
	g.Expect(pullRequestReasons).To(HaveLen(len(reasons)))
}
