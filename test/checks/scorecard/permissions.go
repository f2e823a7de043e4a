// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package main

import (
	"fmt"
	"maps"
	"slices"
	"strings"

	rbacv1 "k8s.io/api/rbac/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime"
)

const (
	// prefix is the string that kustomize prepends to the resource names in config/.
	prefix  = "candor-"
	account = "controller-manager"

	secretsRole = prefix + "secrets-role"
)

// checkRBAC checks that the permissions OLM grants to the manager and to users match those in config/rbac.
func checkRBAC(b *Bundle, n *notes) {
	objects, err := readConfig("rbac")
	if err != nil {
		n.errorf("%v", err)
		return
	}
	cluster, err := boundRules(objects, "ClusterRoleBinding")
	if err != nil {
		n.errorf("%v", err)
	}
	namespace, err := boundRules(objects, "RoleBinding")
	if err != nil {
		n.errorf("%v", err)
	}
	install := b.strategy()
	for _, entry := range append(slices.Clone(install.ClusterPermissions), install.Permissions...) {
		if entry.ServiceAccountName != prefix+account {
			n.errorf("the ServiceAccount %s is granted permissions, but the manager runs as %s", entry.ServiceAccountName, prefix+account)
		}
	}
	var granted, namespaced []rbacv1.PolicyRule
	for _, entry := range install.ClusterPermissions {
		granted = append(granted, entry.Rules...)
	}
	for _, entry := range install.Permissions {
		namespaced = append(namespaced, entry.Rules...)
	}
	n.compareRules("clusterPermissions", granted, cluster)
	n.compareRules("permissions", namespaced, namespace)
	b.compareUserRoles(n, objects)
	b.checkSecretsRole(n)
}

// checkSecretsRole checks the only Role and RoleBinding outside the ClusterServiceVersion, which OLM creates in the operator's namespace.
func (b *Bundle) checkSecretsRole(n *notes) {
	var role rbacv1.Role
	var binding rbacv1.RoleBinding
	for _, o := range b.Objects {
		var err error
		switch kind, name := o.GetKind(), o.GetName(); {
		case kind == "Role" && name == secretsRole:
			err = runtime.DefaultUnstructuredConverter.FromUnstructured(o.Object, &role)
		case kind == "RoleBinding" && name == secretsRole+"binding":
			err = runtime.DefaultUnstructuredConverter.FromUnstructured(o.Object, &binding)
		case kind == "Role", kind == "RoleBinding", kind == "ClusterRoleBinding":
			n.errorf("the bundle contains %s %s: move the manager's permissions to the ClusterServiceVersion", kind, name)
		}
		if err != nil {
			n.errorf("%s %s: %v", o.GetKind(), o.GetName(), err)
		}
	}
	permissions := slices.Sorted(maps.Keys(expandRules(role.Rules)))
	if want := []string{"get secrets./candor-git", "get secrets./candor-registry", "get secrets./candor-sinks"}; !slices.Equal(permissions, want) {
		n.errorf("Role %s must allow exactly %q, but allows %q", secretsRole, want, permissions)
	}
	// A subject without a namespace is in that of the RoleBinding.
	manager := []rbacv1.Subject{{Kind: rbacv1.ServiceAccountKind, Name: prefix + account}}
	if binding.RoleRef.Kind != "Role" || binding.RoleRef.Name != secretsRole || !slices.Equal(binding.Subjects, manager) {
		n.errorf("a RoleBinding must bind Role %s to the ServiceAccount %s alone, without naming a namespace", secretsRole, prefix+account)
	}
}

// compareUserRoles checks that the bundle's user-facing ClusterRoles match those in config/rbac. A role is user-facing if it has no
// binding.
func (b *Bundle) compareUserRoles(n *notes, objects []unstructured.Unstructured) {
	bound := map[string]bool{}
	for _, o := range objects {
		name, _, _ := unstructured.NestedString(o.Object, "roleRef", "name")
		bound[name] = true
	}
	want := map[string]rbacv1.ClusterRole{}
	for _, o := range objects {
		if o.GetKind() == "ClusterRole" && !bound[o.GetName()] {
			var role rbacv1.ClusterRole
			if err := runtime.DefaultUnstructuredConverter.FromUnstructured(o.Object, &role); err != nil {
				n.errorf("config/rbac: ClusterRole %s: %v", o.GetName(), err)
			}
			want[prefix+role.Name] = role
		}
	}
	for _, role := range b.clusterRoles(n) {
		expected, known := want[role.Name]
		if !known {
			n.errorf("the bundle contains ClusterRole %s, which is not in config/rbac", role.Name)
			continue
		}
		delete(want, role.Name)
		n.compareRules("ClusterRole "+role.Name, role.Rules, expected.Rules)
		for label, value := range expected.Labels {
			if role.Labels[label] != value {
				n.errorf("ClusterRole %s lacks the label %s=%s", role.Name, label, value)
			}
		}
	}
	for _, name := range slices.Sorted(maps.Keys(want)) {
		n.errorf("the bundle lacks ClusterRole %s", name)
	}
}

// clusterRoles returns the bundle's ClusterRoles.
func (b *Bundle) clusterRoles(n *notes) []rbacv1.ClusterRole {
	var roles []rbacv1.ClusterRole
	for _, o := range b.Objects {
		if o.GetKind() != "ClusterRole" {
			continue
		}
		var role rbacv1.ClusterRole
		if err := runtime.DefaultUnstructuredConverter.FromUnstructured(o.Object, &role); err != nil {
			n.errorf("ClusterRole %s: %v", o.GetName(), err)
		}
		roles = append(roles, role)
	}
	return roles
}

// checkLeastPrivilege checks that the bundle's RBAC rules do not use wildcards, allow privilege escalation, or grant access to Secrets other
// than those of checkSecretsRole.
func checkLeastPrivilege(b *Bundle, n *notes) {
	install := b.strategy()
	for _, entry := range install.ClusterPermissions {
		n.checkRules("clusterPermissions", entry.Rules)
	}
	for _, entry := range install.Permissions {
		n.checkRules("permissions", entry.Rules)
		for permission := range expandRules(entry.Rules) {
			if !strings.Contains(permission, " leases.coordination.k8s.io") {
				n.errorf("permissions contains %q, which OLM grants in all namespaces. Keep only the permissions for the lease", permission)
			}
		}
	}
	for _, role := range b.clusterRoles(n) {
		n.checkRules("ClusterRole "+role.Name, role.Rules)
		n.checkUserRole(role)
	}
	b.checkSecretsRole(n)
}

// fleet is the API group for Fleet Management. The resources in this group affect the whole Fleet Management stack.
const fleet = "fleetmanagement.grafana.com"

// checkUserRole reports an error if a role aggregates Fleet Management permissions into a built-in role. It also reports an error if the
// role grants access to both TenantPolicies and the resources that they restrict.
func (n *notes) checkUserRole(role rbacv1.ClusterRole) {
	kinds := map[string]bool{}
	for _, rule := range role.Rules {
		for _, resource := range rule.Resources {
			if slices.Contains(rule.APIGroups, fleet) {
				kind, _, _ := strings.Cut(resource, "/")
				kinds[kind] = true
			}
		}
	}
	for label := range role.Labels {
		if strings.HasPrefix(label, "rbac.authorization.k8s.io/aggregate-to-") && len(kinds) > 0 {
			n.errorf("ClusterRole %s aggregates permissions for %s into a built-in role through the label %s", role.Name, fleet, label)
		}
	}
	if kinds["tenantpolicies"] && len(kinds) > 1 {
		n.errorf("ClusterRole %s combines tenantpolicies with other resources, so tenants would get permissions for TenantPolicies", role.Name)
	}
}

// checkRules reports wildcards, access to Secrets, and verbs that allow privilege escalation.
func (n *notes) checkRules(where string, rules []rbacv1.PolicyRule) {
	for _, permission := range slices.Sorted(maps.Keys(expandRules(rules))) {
		verb, resource, _ := strings.Cut(permission, " ")
		switch {
		case strings.Contains(permission, "*"):
			n.errorf("%s contains a wildcard: %q", where, permission)
		case resource == "secrets" || strings.HasPrefix(resource, "secrets.") || strings.HasPrefix(resource, "secrets/"):
			n.errorf("%s grants access to Secrets: %q", where, permission)
		case slices.Contains([]string{"bind", "escalate", "impersonate"}, verb):
			n.errorf("%s allows privilege escalation: %q", where, permission)
		}
	}
}

func (n *notes) compareRules(where string, got, want []rbacv1.PolicyRule) {
	granted, expected := expandRules(got), expandRules(want)
	for _, permission := range slices.Sorted(maps.Keys(granted)) {
		if !expected[permission] {
			n.errorf("%s allows %q, but config/rbac does not", where, permission)
		}
	}
	for _, permission := range slices.Sorted(maps.Keys(expected)) {
		if !granted[permission] {
			n.errorf("%s lacks %q, which config/rbac allows", where, permission)
		}
	}
}

// expandRules splits rules into individual permissions, such as "get pods" or "get leases.coordination.k8s.io/name".
func expandRules(rules []rbacv1.PolicyRule) map[string]bool {
	found := map[string]bool{}
	for _, rule := range rules {
		resources := slices.Clone(rule.NonResourceURLs)
		names := rule.ResourceNames
		if len(names) == 0 {
			names = []string{""}
		}
		for _, group := range rule.APIGroups {
			for _, resource := range rule.Resources {
				for _, name := range names {
					resources = append(resources, strings.TrimRight(fmt.Sprintf("%s.%s/%s", resource, group, name), "./"))
				}
			}
		}
		for _, verb := range rule.Verbs {
			for _, resource := range resources {
				found[verb+" "+resource] = true
			}
		}
	}
	return found
}

// boundRules returns the rules granted to the manager's ServiceAccount through bindings of the given kind.
func boundRules(objects []unstructured.Unstructured, kind string) ([]rbacv1.PolicyRule, error) {
	var rules []rbacv1.PolicyRule
	for _, o := range objects {
		if o.GetKind() != kind {
			continue
		}
		var binding rbacv1.RoleBinding // a ClusterRoleBinding has the same fields
		if err := runtime.DefaultUnstructuredConverter.FromUnstructured(o.Object, &binding); err != nil {
			return nil, fmt.Errorf("config/rbac: %s %s: %w", kind, o.GetName(), err)
		}
		if len(binding.Subjects) != 1 || binding.Subjects[0].Name != account {
			return nil, fmt.Errorf("config/rbac: %s %s must have %s as its only subject", kind, o.GetName(), account)
		}
		i := slices.IndexFunc(objects, func(o unstructured.Unstructured) bool {
			return o.GetKind() == binding.RoleRef.Kind && o.GetName() == binding.RoleRef.Name
		})
		if i < 0 {
			return nil, fmt.Errorf("config/rbac has no %s %s, which %s references", binding.RoleRef.Kind, binding.RoleRef.Name, o.GetName())
		}
		var role rbacv1.ClusterRole // a Role has the same rules
		if err := runtime.DefaultUnstructuredConverter.FromUnstructured(objects[i].Object, &role); err != nil {
			return nil, fmt.Errorf("config/rbac: %s %s: %w", binding.RoleRef.Kind, binding.RoleRef.Name, err)
		}
		rules = append(rules, role.Rules...)
	}
	return rules, nil
}
