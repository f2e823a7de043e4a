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

// NameWarning explains why collectors will reject a pipeline under its name. It returns an empty string if no reason is known.
func NameWarning(p fleetclient.Pipeline) string {
	if p.ConfigType == fleetmanagementv1alpha1.ConfigTypeOTel {
		return ""
	}
	if problem := alloy.CheckName(p.Name, p.Contents); problem != nil {
		return problem.String()
	}
	return ""
}

// Warning returns the ContentsWarning or else the NameWarning, with the name of the field. It returns an empty string if there is neither.
func Warning(p fleetclient.Pipeline) string {
	if warning := ContentsWarning(p.ConfigType, p.Contents); warning != "" {
		return "spec.contents: " + warning
	}
	if warning := NameWarning(p); warning != "" {
		return "spec.name: " + warning
	}
	return ""
}

// CheckWrite returns an error if writing the desired pipeline would store or spread contents or a name that make collectors reject their
// whole configuration. The live pipeline is nil if there is none. A pipeline that already has such contents can still be adopted, narrowed
// and disabled. One that already has such a name can also be edited.
func CheckWrite(want fleetclient.Pipeline, live *fleetclient.Pipeline) error {
	isContained := live != nil && !reachesFurther(want, *live)

	keepsContents := isContained && !slices.Contains(Diff(want, *live), fieldContents)
	if warning := ContentsWarning(want.ConfigType, want.Contents); warning != "" && !keepsContents {
		return fmt.Errorf("spec.contents is not sent to Fleet Management: %s", warning)
	}

	keepsName := isContained && live.Name == want.Name && NameWarning(*live) != ""
	if warning := NameWarning(want); warning != "" && !keepsName {
		return fmt.Errorf("the pipeline is not sent to Fleet Management: spec.name: %s", warning)
	}
	return nil
}

// reachesFurther reports whether the desired pipeline can reach a collector that the live pipeline does not reach.
func reachesFurther(want, live fleetclient.Pipeline) bool {
	if !want.Enabled {
		return false
	}
	kept := matcher.CanonicalSet(want.Matchers)
	isWidened := slices.ContainsFunc(matcher.CanonicalSet(live.Matchers), func(m string) bool { return !slices.Contains(kept, m) })
	return !live.Enabled || isWidened
}
