// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package update

import (
	"context"
	"errors"
	"fmt"

	corev1 "k8s.io/api/core/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/controller/candor/secrets"
	"github.com/candor-dev/candor/internal/fault"
	"github.com/candor-dev/candor/internal/fixes/registry"
)

// maxPullSecrets is the maximum number of a workload's pull Secrets that Candor tries.
const maxPullSecrets = 10

// withRepository calls search with a connection to the image's repository. If the policy's Secret has an entry for it, only that entry is
// used. Otherwise, the workload's pull Secrets are tried until the registry accepts one, and last the manager's identity or none.
func (r *Reconciler) withRepository(
	ctx context.Context, u *candorv1alpha1.ImageUpdate, policySecret string, search func(*registry.Repository) error,
) error {
	if policySecret != "" {
		repository, err := r.openRepository(ctx, u, policySecret)
		if err != nil {
			return err
		}
		if !repository.IsAnonymous {
			return search(repository)
		}
	}
	references, err := r.listPullSecrets(ctx, u)
	if err != nil {
		return err
	}
	var unusable error
	for _, reference := range references[:min(len(references), maxPullSecrets)] {
		repository, err := r.openRepository(ctx, u, reference.Name)
		switch {
		case isDenied(err):
			unusable = err
		case err != nil:
			return err
		case !repository.IsAnonymous:
			if err := search(repository); !isDenied(err) {
				return err
			}
			unusable = fmt.Errorf("the registry rejected Secret %s", reference.Name)
		}
	}
	repository, err := r.Registry.Open(ctx, u.Spec.Image, registry.PullSecret{})
	if err == nil {
		err = search(repository)
	}
	if !isDenied(err) || unusable == nil {
		return err
	}
	denial := *fault.Of(err, "")
	denial.Err = fmt.Errorf("%w The workload's pull Secrets did not help: %w", denial.Err, unusable)
	return &denial
}

// isDenied reports whether other credentials might avoid err. Some registries hide private repositories.
func isDenied(err error) bool {
	f, isFault := errors.AsType[*fault.Fault](err)
	return isFault && (f.Reason == candorv1alpha1.ReasonRegistryUnauthorized || f.Reason == candorv1alpha1.ReasonRepositoryNotFound)
}

func (r *Reconciler) openRepository(ctx context.Context, u *candorv1alpha1.ImageUpdate, secret string) (*registry.Repository, error) {
	data, err := r.Secrets.Read(ctx, client.ObjectKey{Namespace: u.Namespace, Name: secret}, corev1.DockerConfigJsonKey, corev1.DockerConfigKey)
	if _, isUserError := errors.AsType[*secrets.SecretError](err); isUserError {
		return nil, &fault.Fault{Kind: fault.Wait, After: blockedRecheck, Reason: candorv1alpha1.ReasonRegistryUnauthorized, Err: err}
	} else if err != nil {
		return nil, err
	}
	config := data[corev1.DockerConfigJsonKey]
	if len(config) == 0 {
		config = data[corev1.DockerConfigKey]
	}
	return r.Registry.Open(ctx, u.Spec.Image, registry.PullSecret{Name: secret, DockerConfig: config})
}
