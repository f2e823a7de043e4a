// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package pipelines

import (
	"fmt"
	"slices"

	fleetmanagementv1alpha1 "github.com/candor-dev/candor/api/fleetmanagement/v1alpha1"
	"github.com/candor-dev/candor/internal/fleet/alloy"
	fleetclient "github.com/candor-dev/candor/internal/fleet/client"
	"github.com/candor-dev/candor/internal/fleet/matcher"
)

// ContentsWarning explains why collectors will reject contents even though their syntax is valid. It returns an empty string if no reason
// is known.
func ContentsWarning(configType fleetmanagementv1alpha1.ConfigType, contents string) string {
	if configType == fleetmanagementv1alpha1.ConfigTypeOTel {
		return ""
	}
	if problem := alloy.CheckModule(contents); problem != nil {
		return problem.String()
	}
	return ""
}

// CheckContents returns an error if writing the desired pipeline would store or spread contents that make collectors reject their whole
// configuration. The live pipeline is nil if there is none. A pipeline that already has such contents can still be adopted, narrowed and
// disabled.
func CheckContents(want fleetclient.Pipeline, live *fleetclient.Pipeline) error {
	if live != nil && addsNothing(want, *live) {
		return nil
	}
	if warning := ContentsWarning(want.ConfigType, want.Contents); warning != "" {
		return fmt.Errorf("spec.contents is not sent to Fleet Management: %s", warning)
	}
	return nil
}

// addsNothing reports whether the desired pipeline has the live contents, and reaches no further collector.
func addsNothing(want, live fleetclient.Pipeline) bool {
	if slices.Contains(Diff(want, live), fieldContents) {
		return false
	}
	kept := matcher.CanonicalSet(want.Matchers)
	isWidened := slices.ContainsFunc(matcher.CanonicalSet(live.Matchers), func(m string) bool { return !slices.Contains(kept, m) })
	return !want.Enabled || live.Enabled && !isWidened
}
