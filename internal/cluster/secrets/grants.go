// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package secrets

import (
	"fmt"
	"regexp"
	"strings"

	"k8s.io/apimachinery/pkg/types"
)

var serviceAccountPattern = regexp.MustCompile(`system:serviceaccount:([a-z0-9-]+:[a-z0-9.-]+)`)

// DescribeForbidden returns the message for a Forbidden error, including the kubectl commands that grant access to the Secret or ConfigMap.
func DescribeForbidden(kind string, name types.NamespacedName, err error) string {
	rule := fmt.Sprintf("--verb=get --resource=%ss --resource-name=%s", strings.ToLower(kind), name.Name)
	return fmt.Sprintf("Candor is not allowed to read %s %s. To grant access, run: %s",
		kind, name.Name, GrantCommand(name.Namespace, "candor-"+name.Name, rule, err.Error()))
}

// GrantCommand returns a shell command that gives the manager a Role. The rule consists of flags for "kubectl create role", and user is a
// text that contains the manager's username. The command can be repeated, and removes nothing from an existing Role or RoleBinding.
func GrantCommand(namespace, role, rule, user string) string {
	account := "NAMESPACE:NAME"
	if match := serviceAccountPattern.FindStringSubmatch(user); match != nil {
		account = match[1]
	}
	reconcile := "--dry-run=client -o yaml | kubectl -n " + namespace + " auth reconcile -f -"
	return fmt.Sprintf("kubectl -n %[1]s create role %[2]s %[3]s %[5]s && kubectl -n %[1]s create rolebinding %[2]s --role=%[2]s --serviceaccount=%[4]s %[5]s",
		namespace, role, rule, account, reconcile)
}
