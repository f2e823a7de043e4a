// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package v1alpha1

import (
	"context"
	"errors"
	"time"

	"k8s.io/apimachinery/pkg/util/validation/field"

	fleetmanagementv1alpha1 "github.com/candor-dev/candor/api/fleetmanagement/v1alpha1"
	"github.com/candor-dev/candor/internal/fleet/client"
	"github.com/candor-dev/candor/internal/fleet/pipelines"
	"github.com/candor-dev/candor/internal/lifecycle/fault"
)

// remoteTimeout is the timeout for validation by Fleet Management, including time spent waiting for the rate limiter. This value must be
// shorter than the webhook's 5-second timeout.
const remoteTimeout = 2 * time.Second

// Checker sends Pipelines to Fleet Management for validation.
type Checker interface {
	// Check validates p without storing it in Fleet Management. If Fleet Management rejects p, Check returns a Terminal fault with the
	// reason ValidationError. Any other error means that the validation could not be completed.
	Check(ctx context.Context, p *fleetmanagementv1alpha1.Pipeline) error
}

// validateRemotely sends p to Fleet Management for validation. Validation is skipped if p is a mirror, or if p was already managed and the
// update does not change the pipeline in Fleet Management. If the validation cannot be completed, p is accepted with a warning.
func validateRemotely(ctx context.Context, old, p *fleetmanagementv1alpha1.Pipeline, o Options) ([]string, field.ErrorList) {
	if o.Checker == nil || pipelines.IsMirror(p) || old != nil && !pipelines.IsMirror(old) && hashPipeline(old) == hashPipeline(p) {
		return nil, nil
	}
	ctx, cancel := context.WithTimeout(ctx, remoteTimeout)
	defer cancel()
	path, err := field.NewPath("spec", "contents"), o.Checker.Check(ctx, p)
	if err == nil {
		return nil, nil
	}
	if f := fault.Of(err, fleetmanagementv1alpha1.ReasonSyncFailed); f.Kind != fault.Terminal || f.Reason != fleetmanagementv1alpha1.ReasonValidationError {
		return []string{path.String() + ": Fleet Management could not validate the configuration: " + err.Error()}, nil
	}
	message := "Fleet Management rejected the configuration: " + extractMessage(err)
	if o.Enforce {
		return nil, field.ErrorList{field.Invalid(path, field.OmitValueType{}, message)}
	}
	return []string{path.String() + ": " + message}, nil
}

// hashPipeline returns a hash of the pipeline that would be sent to Fleet Management for p.
func hashPipeline(p *fleetmanagementv1alpha1.Pipeline) string {
	return pipelines.Hash(pipelines.Desired(p, pipelineName(p)))
}

// extractMessage extracts Fleet Management's message from err, falling back to the full error text.
func extractMessage(err error) string {
	if e := (*client.Error)(nil); errors.As(err, &e) && e.Message != "" {
		return e.Message
	}
	return err.Error()
}
