// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package chartupdate

import (
	"testing"

	. "github.com/onsi/gomega"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
)

func TestAnImageIsPinnedOnlyIfEachVersionSetsItsDigest(t *testing.T) {
	to := func(repository, digest string) Change {
		image := candorv1alpha1.Artifact{Registry: "registry.test", Repository: repository, Tag: "latest", Digest: digest}
		return Change{ImageChange: candorv1alpha1.ImageChange{To: image}}
	}
	versions := []Candidate{
		{Changes: []Change{to("web", "a"), to("db", "b"), to("proxy", "")}},
		{Changes: []Change{to("web", "c"), to("db", "")}},
	}
	NewWithT(t).Expect(ListPinned(versions)).To(HaveExactElements("registry.test/web"))
}
