// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package v1alpha1

import (
	"context"
	"errors"
	"time"

	"k8s.io/apimachinery/pkg/util/validation/field"

	fleetmanagementv1alpha1 "github.com/candor-dev/candor/api/fleetmanagement/v1alpha1"
	"github.com/candor-dev/candor/internal/fault"
	"github.com/candor-dev/candor/internal/fleet/client"
	"github.com/candor-dev/candor/internal/fleet/pipelines"
)

// remoteTimeout is the timeout for validation by Fleet Management, including the wait for the rate limiter. The API server waits 5 seconds
// for the webhook.
const remoteTimeout = 2 * time.Second

// Checker validates Pipelines in Fleet Management.
type Checker interface {
	// Check returns a Terminal fault with the reason ValidationError if Fleet Management rejects a Pipeline. Any other error means that the
	// Pipeline could not be validated. Check does not store the Pipeline in Fleet Management.
	Check(ctx context.Context, p *fleetmanagementv1alpha1.Pipeline) error
}

// validateRemotely sends a Pipeline to Fleet Management for validation when it is created, or when an update changes the resulting
// pipeline. If there is no response, it accepts the Pipeline with a warning.
func validateRemotely(ctx context.Context, old, p *fleetmanagementv1alpha1.Pipeline, o Options) ([]string, field.ErrorList) {
	if o.Checker == nil || pipelines.IsMirror(p) || old != nil && hashOf(old) == hashOf(p) {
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
	message := "Fleet Management rejected the configuration: " + messageOf(err)
	if o.Enforce {
		return nil, field.ErrorList{field.Invalid(path, field.OmitValueType{}, message)}
	}
	return []string{path.String() + ": " + message}, nil
}

// hashOf returns a hash of the pipeline that is sent to Fleet Management.
func hashOf(p *fleetmanagementv1alpha1.Pipeline) string {
	return pipelines.Hash(pipelines.Desired(p, nameOf(p)))
}

// messageOf returns the Fleet Management message in err, or the full error text if there is none.
func messageOf(err error) string {
	if e := (*client.Error)(nil); errors.As(err, &e) && e.Message != "" {
		return e.Message
	}
	return err.Error()
}
