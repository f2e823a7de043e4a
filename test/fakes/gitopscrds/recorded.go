// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package gitopscrds

import "embed"

//go:embed recorded
var recorded embed.FS

// Recorded returns the fields of a resource in the directory "recorded", for New. The statuses are those that Argo CD 3.1.9, Flux's
// kustomize-controller 1.9.6 and its helm-controller 1.6.4 wrote, with other names and addresses, and without an Application's history. Each
// resource is named web and deploys to the namespace shop, except for the parents, which are named root and apply that Application.
func Recorded(name string) string {
	content, err := recorded.ReadFile("recorded/" + name + ".yaml")
	if err != nil {
		panic(err)
	}
	return string(content)
}
