// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package dryrun

import (
	"fmt"
	"iter"
	"strings"

	fleetmanagementv1alpha1 "github.com/candor-dev/candor/api/fleetmanagement/v1alpha1"
	fleetclient "github.com/candor-dev/candor/internal/fleet/client"
	"github.com/candor-dev/candor/internal/fleet/pipelines"
	"github.com/candor-dev/candor/internal/fleet/rollout"
)

// DescribePipeline compares a Pipeline with its live pipeline. That pipeline can belong to another Pipeline, so that a copy of a manifest
// can preview a change. mayAdopt reports whether the TenantPolicies allow the Pipeline to adopt a live pipeline.
func DescribePipeline(in pipelines.Input, collectors iter.Seq[fleetclient.Collector], mayAdopt func(fleetclient.Pipeline) bool) string {
	want := pipelines.Desired(in.Pipeline, in.Name)
	candidates := append(pipelines.Managed(in), in.Live.Named(want.Name)...)
	if len(candidates) == 0 {
		return fmt.Sprintf("%s No pipeline named %q exists yet.", rollout.Preview(nil, want, collectors), want.Name)
	}

	live := candidates[0]
	if !mayAdopt(live) { // a comparison would reveal another tenant's collectors
		return rollout.Preview(nil, want, collectors)
	}

	preview, decision := rollout.Preview(&live, want, collectors), pipelines.Decide(in)
	isCopy := decision.Elsewhere != nil || strings.HasPrefix(in.ManagerOf(live), in.Pipeline.Namespace+"/")
	if decision.Reason == fleetmanagementv1alpha1.ReasonNameInUse && !isCopy {
		preview += " However, Candor would not apply it. " + decision.Message
	}
	return preview
}
