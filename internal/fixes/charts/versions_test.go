// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package charts

import (
	"strings"
	"testing"

	. "github.com/onsi/gomega"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
)

func TestNewerVersionsStayWithinTheScopeAndSkipUnusableOnes(t *testing.T) {
	versions := []Version{{Version: "2.3.7", Deprecated: true}, {Version: "2.3.8", KubeVersion: ">=1.40.0-0"}, {Version: "2.3.6", KubeVersion: ">=1.30.0"}}
	versions = append(versions, Version{Version: "2.12.0", KubeVersion: "<1.30.0"})
	for _, v := range strings.Fields("0.4.1 0.4.2 0.5.0 2.3.3 2.3.4 2.3.5 2.3.5 2.3.9-rc.1 v2.4.0 2.4.1 2.10.1+build.7 2.11 2.13.0 3.0.0 latest") {
		versions = append(versions, Version{Version: v})
	}
	for _, c := range []struct {
		current string
		scope   candorv1alpha1.UpdateScope
		want    string
	}{
		{"2.3.4", "", "2.3.6 2.3.5"},
		{"2.3.4", candorv1alpha1.UpdateScopeMinor, "2.3.6 2.4.1 v2.4.0 2.3.5"},
		{"2.4.1", candorv1alpha1.UpdateScopeMinor, "2.10.1+build.7"},
		{"2.10.1", candorv1alpha1.UpdateScopeMinor, ""},
		{"2.3.5-rc.1", candorv1alpha1.UpdateScopePatch, "2.3.6 2.3.5"},
		{"2.3.6+0123456789ab", candorv1alpha1.UpdateScopePatch, ""},
		{"0.4.1", candorv1alpha1.UpdateScopeMinor, "0.4.2 0.5.0"},
		{"0.4.1", candorv1alpha1.UpdateScopePatch, "0.4.2"},
		{"latest", candorv1alpha1.UpdateScopeMinor, ""},
	} {
		upgrades := NewUpgrades(versions, c.current, "v1.34.3-eks-1")
		upgrades.MovesStepwise = true
		NewWithT(t).Expect(strings.Join(upgrades.Within(c.scope), " ")).To(Equal(c.want), "%v", c)
	}
}
