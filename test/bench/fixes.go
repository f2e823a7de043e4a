// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package main

import (
	"context"
	"errors"
	"fmt"
	"os"
	"path/filepath"

	rbacv1 "k8s.io/api/rbac/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/controller/controllerutil"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/test/fakes/registryserver"
)

// exploitedStep is the distance between the exploited vulnerabilities in the pool.
const exploitedStep = 250

func (b *bench) addFixes(p *candorv1alpha1.SignalPolicy) {
	if b.size.hasFixes {
		p.Spec.Fixes = &candorv1alpha1.Fixes{Mode: candorv1alpha1.FixModeSuggest, Scope: candorv1alpha1.UpdateScopeMinor}
	}
}

// pushImages pushes the running images. They have no newer tags, so each ImageUpdate gets advice without a scan.
func (b *bench) pushImages(context.Context) error {
	for image := range b.size.images() {
		artifact, err := b.registry.Push(repositoryOf(image), runningTag, registryserver.Image{OS: "debian", Vulnerabilities: imageEntries(image)})
		if err != nil {
			return fmt.Errorf("pushing an image: %w", err)
		}
		b.pushed = append(b.pushed, artifact)
	}
	return nil
}

// pushFixes pushes a later tag for each image, which lacks its first vulnerability.
func (b *bench) pushFixes(context.Context) error {
	for image := range b.size.images() {
		artifact, err := b.registry.Push(repositoryOf(image), fixedTag, registryserver.Image{OS: "debian", Vulnerabilities: imageEntries(image)[1:]})
		if err != nil {
			return fmt.Errorf("pushing an image: %w", err)
		}
		b.fixes = append(b.fixes, artifact)
	}
	return nil
}

// allowScans grants the permission that a policy with fixes needs.
func (b *bench) allowScans(ctx context.Context) error {
	name := metav1.ObjectMeta{Name: "candor-scan"}
	role := &rbacv1.ClusterRole{
		ObjectMeta: name,
		Rules:      []rbacv1.PolicyRule{{APIGroups: []string{"batch"}, Resources: []string{"jobs"}, Verbs: []string{"create", "delete"}}},
	}
	binding := &rbacv1.ClusterRoleBinding{
		ObjectMeta: name,
		RoleRef:    rbacv1.RoleRef{APIGroup: rbacv1.GroupName, Kind: "ClusterRole", Name: role.Name},
		Subjects:   []rbacv1.Subject{{APIGroup: rbacv1.GroupName, Kind: rbacv1.GroupKind, Name: "system:serviceaccounts:" + managerNamespace}},
	}
	return errors.Join(b.cluster.Client.Create(ctx, role), b.cluster.Client.Create(ctx, binding))
}

// addExploitData writes a KEV catalog and EPSS scores, and makes the OperatingPolicy read them.
func (b *bench) addExploitData(ctx context.Context) error {
	for name, content := range map[string][]byte{"kev.json": formatCatalog(), "epss.csv": formatScores(scores(1))} {
		if err := os.WriteFile(filepath.Join(b.dir, name), content, 0o600); err != nil {
			return fmt.Errorf("writing exploit data: %w", err)
		}
	}
	policy := &candorv1alpha1.OperatingPolicy{ObjectMeta: metav1.ObjectMeta{Name: candorv1alpha1.OperatingPolicyName}}
	_, err := controllerutil.CreateOrUpdate(ctx, b.cluster.Client, policy, func() error {
		policy.Spec.ExploitData = &candorv1alpha1.ExploitData{
			KEV: &candorv1alpha1.DataSource{File: "kev.json"}, EPSS: &candorv1alpha1.DataSource{File: "epss.csv"},
		}
		return nil
	})
	return err
}
