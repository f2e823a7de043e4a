// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package rhacs

import (
	"io"
	"strings"
	"testing"

	. "github.com/onsi/gomega"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
)

func TestSizeLimitAppliesToEachWorkload(t *testing.T) {
	padding := `"` + strings.Repeat("x", 1<<20) + `",`
	read := func(mebibytes ...int) error {
		var parts []io.Reader
		for _, size := range mebibytes {
			parts = append(parts, strings.NewReader(`{"result":{"deployment":{"namespace":"shop","clusterName":"prod"},"other":[`))
			for range size {
				parts = append(parts, strings.NewReader(padding))
			}
			parts = append(parts, strings.NewReader("0]}}\n"))
		}
		return settings{cluster: "prod"}.readExport(t.Context(), io.MultiReader(parts...), func(*unstructured.Unstructured) {})
	}
	g := NewWithT(t)
	g.Expect(read(70, 70)).To(Succeed())
	g.Expect(read(1, 140)).To(MatchError(ContainSubstring("exceeds 128 MiB")))
}
