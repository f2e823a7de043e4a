// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package coverage

import "strings"

// IsPlatformNamespace reports whether a namespace belongs to Kubernetes or OpenShift. Scanners are usually told to skip these, so coverage
// counts them only if a scanner reports there.
func IsPlatformNamespace(name string) bool {
	return strings.HasPrefix(name, "kube-") || strings.HasPrefix(name, "openshift-")
}
