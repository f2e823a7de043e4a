// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package imageupdate

import (
	"context"
	"errors"
	"fmt"

	corev1 "k8s.io/api/core/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/cluster/secrets"
	"github.com/candor-dev/candor/internal/fixes/imageupdate"
	"github.com/candor-dev/candor/internal/fixes/registry"
	"github.com/candor-dev/candor/internal/lifecycle/fault"
)

// maxPullSecrets is the maximum number of a workload's pull Secrets that Candor tries.
const maxPullSecrets = 10

// registries connects to repositories with the credentials that a policy may use.
type registries struct {
	client    *registry.Client
	secrets   *secrets.Secrets
	workloads workloadReader
}

// withRepository calls search with a connection to the image's repository. If the policy's Secret has an entry for it, only that entry is
// used. Otherwise, the workload's pull Secrets are tried until the registry accepts one, and last the manager's identity or none. A
// ClusterSignalPolicy skips the pull Secrets, because its scans cannot use them, and other namespaces get its results.
func (r registries) withRepository(
	ctx context.Context, u *candorv1alpha1.ImageUpdate, image candorv1alpha1.Artifact, settings *imageupdate.Settings,
	search func(*registry.Repository) error,
) error {
	if settings.RegistrySecret != "" {
		secret := client.ObjectKey{Namespace: settings.Namespace, Name: settings.RegistrySecret}
		repository, err := r.openRepository(ctx, image, secret)
		if err != nil {
			return err
		}
		if !repository.IsAnonymous {
			return search(repository)
		}
		if settings.IsCluster() {
			return withHint(r.withoutSecret(ctx, image, search), fmt.Sprintf("Secret %s has no entry for this repository.", secret))
		}
	}
	if settings.IsCluster() {
		err := r.withoutSecret(ctx, image, search)
		if registry.DenialOf(err).NeedsIdentity { // the nodes use an identity too, so the workloads have no pull Secrets
			return err
		}
		return withHint(err, fmt.Sprintf("%s does not use the pull Secrets of workloads. "+
			"To use them, enable fixes in a SignalPolicy in this namespace.", settings.Describe()))
	}
	references, err := r.workloads.listPullSecrets(ctx, u)
	if err != nil {
		return err
	}
	var unusable error
	for _, reference := range references[:min(len(references), maxPullSecrets)] {
		repository, err := r.openRepository(ctx, image, client.ObjectKey{Namespace: u.Namespace, Name: reference.Name})
		switch {
		case isDenied(err):
			unusable = err
		case err != nil:
			return err
		case !repository.IsAnonymous:
			if err := search(repository); !needsOtherCredentials(err) {
				return err
			}
			unusable = fmt.Errorf("the registry rejected Secret %s", reference.Name)
		}
	}
	var hint string
	if unusable != nil {
		hint = "The workload's pull Secrets did not help: " + unusable.Error()
	}
	return withHint(r.withoutSecret(ctx, image, search), hint)
}

// withoutSecret calls search with the manager's identity or none.
func (r registries) withoutSecret(ctx context.Context, image candorv1alpha1.Artifact, search func(*registry.Repository) error) error {
	repository, err := r.client.Open(ctx, image, registry.PullSecret{})
	if err != nil {
		return err
	}
	return search(repository)
}

// withHint appends a hint about credentials to an error that other credentials might avoid.
func withHint(err error, hint string) error {
	if !needsOtherCredentials(err) || hint == "" {
		return err
	}
	denial := *fault.Of(err, "")
	denial.Err = fmt.Errorf("%w %s", denial.Err, hint)
	return &denial
}

func needsOtherCredentials(err error) bool { return isDenied(err) && !registry.DenialOf(err).IsPolicy }

// isDenied reports whether Candor has no access to a repository or an image. Some registries hide private repositories.
func isDenied(err error) bool {
	f, isFault := errors.AsType[*fault.Fault](err)
	return isFault && (f.Reason == candorv1alpha1.ReasonRegistryUnauthorized || f.Reason == candorv1alpha1.ReasonRepositoryNotFound)
}

func (r registries) openRepository(
	ctx context.Context, image candorv1alpha1.Artifact, secret client.ObjectKey,
) (*registry.Repository, error) {
	data, err := r.secrets.Read(ctx, secret, corev1.DockerConfigJsonKey, corev1.DockerConfigKey)
	if _, isUserError := errors.AsType[*secrets.SecretError](err); isUserError {
		return nil, &fault.Fault{Kind: fault.Wait, After: blockedRecheck, Reason: candorv1alpha1.ReasonRegistryUnauthorized, Err: err}
	} else if err != nil {
		return nil, err
	}
	config := data[corev1.DockerConfigJsonKey]
	if len(config) == 0 {
		config = data[corev1.DockerConfigKey]
	}
	return r.client.Open(ctx, image, registry.PullSecret{Name: secret.String(), DockerConfig: config})
}
