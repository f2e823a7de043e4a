// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package migrate

import (
	"testing"

	. "github.com/onsi/gomega"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
)

func TestATagWithTheImagesNameIsRepairedInACopy(t *testing.T) {
	newFinding := func(running, rolledBack string) *candorv1alpha1.Finding {
		nginx := func(tag string) candorv1alpha1.Artifact {
			return candorv1alpha1.Artifact{Registry: "index.docker.io", Repository: "library/nginx", Tag: tag, Digest: "sha256:1"}
		}
		f := &candorv1alpha1.Finding{}
		f.Spec.Evidence = &candorv1alpha1.Evidence{Artifact: nginx(running)}
		f.Spec.Tracking.Rollbacks = []candorv1alpha1.Rollback{{From: nginx(rolledBack)}}
		return f
	}
	g, cached, current := NewWithT(t), newFinding("nginx:1.27", "1.28"), newFinding("1.27", "1.28")
	namedByTag := newFinding("nginx:1.27", "1.28")
	namedByTag.Spec.Evidence.Artifact.Digest = ""
	list := []*candorv1alpha1.Finding{cached, newFinding("1.27", "nginx:1.28"), current, namedByTag, {}}

	ImageTags(list)
	g.Expect(list[:2]).To(HaveEach(newFinding("1.27", "1.28")))
	g.Expect(list[2:4]).To(HaveExactElements(BeIdenticalTo(current), BeIdenticalTo(namedByTag)))
	g.Expect(cached.Spec.Evidence.Artifact.Tag).To(Equal("nginx:1.27"))
}
