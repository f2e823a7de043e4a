// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package app

import (
	"go/ast"
	"go/parser"
	"go/token"
	"path/filepath"
	"strconv"
	"strings"
	"testing"

	. "github.com/onsi/gomega"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	fleetmanagementv1alpha1 "github.com/candor-dev/candor/api/fleetmanagement/v1alpha1"
)

func TestCacheDropsMetadataThatNoControllerReads(t *testing.T) {
	g := NewWithT(t)
	padding := strings.Repeat("x", 256<<10)
	suppression := &candorv1alpha1.Suppression{ObjectMeta: metav1.ObjectMeta{
		Namespace: "team-a", Name: "one", ResourceVersion: "7", Finalizers: []string{"example.com/kept"},
		Labels: map[string]string{"example.com/team": "a"}, Annotations: map[string]string{"example.com/note": padding},
		OwnerReferences: []metav1.OwnerReference{{Name: padding}}, ManagedFields: []metav1.ManagedFieldsEntry{{Manager: padding}},
	}}
	kept, err := cacheOptions().DefaultTransform(suppression)
	g.Expect(err).NotTo(HaveOccurred())
	g.Expect(kept).To(BeComparableTo(&candorv1alpha1.Suppression{ObjectMeta: metav1.ObjectMeta{
		Namespace: "team-a", Name: "one", ResourceVersion: "7", Finalizers: []string{"example.com/kept"},
	}}))
}

func TestCacheTruncatesAnnotationValues(t *testing.T) {
	key := fleetmanagementv1alpha1.AnnotationFetchNow
	kept, err := dropUnreadMetadata(&fleetmanagementv1alpha1.ExternalAttributeSync{ObjectMeta: metav1.ObjectMeta{
		Annotations: map[string]string{key: strings.Repeat("é", 100_000) + "x"},
	}})
	NewWithT(t).Expect(err).NotTo(HaveOccurred())
	NewWithT(t).Expect(kept.(metav1.Object).GetAnnotations()).To(Equal(map[string]string{key: strings.Repeat("é", maxAnnotationBytes/2)}))
}

func TestCacheKeepsEveryAPILabelAndAnnotation(t *testing.T) {
	g := NewWithT(t)
	files, err := filepath.Glob("../../api/*/v1alpha1/*.go")
	g.Expect(err).NotTo(HaveOccurred())
	for _, path := range files {
		file, err := parser.ParseFile(token.NewFileSet(), path, nil, 0)
		g.Expect(err).NotTo(HaveOccurred())
		ast.Inspect(file, func(n ast.Node) bool {
			constant, ok := n.(*ast.ValueSpec)
			if !ok || !strings.HasPrefix(constant.Names[0].Name, "Annotation") && !strings.HasPrefix(constant.Names[0].Name, "Label") {
				return true
			}
			key, err := strconv.Unquote(constant.Values[0].(*ast.BasicLit).Value)
			g.Expect(err).NotTo(HaveOccurred())
			g.Expect(cachedMetadata.Has(key) || key == fleetmanagementv1alpha1.LabelExternalSource).To(BeTrue(), "%s is missing from cachedMetadata", constant.Names[0])
			return true
		})
	}
}
