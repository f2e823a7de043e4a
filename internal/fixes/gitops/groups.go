// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package gitops

import (
	"k8s.io/apimachinery/pkg/util/sets"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
)

// ListWarnings returns the URLs of the other pull requests that set a harmful version of u's image.
func ListWarnings(u *candorv1alpha1.ImageUpdate) sets.Set[string] {
	var urls sets.Set[string]
	for _, other := range recordOf(u).Others {
		if other.Harmful {
			urls = urls.Union(sets.New(other.URL))
		}
	}
	return urls
}

// ListVetoes returns the URLs of the pull requests that set a harmful version of another image than u's. A tool can group the updates of
// several images, and such a pull request is no fix for any of them.
func ListVetoes(u *candorv1alpha1.ImageUpdate, all []candorv1alpha1.ImageUpdate) sets.Set[string] {
	vetoes := sets.New[string]()
	for i := range all {
		if all[i].Spec.Image.Repository != u.Spec.Image.Repository {
			vetoes.Insert(ListWarnings(&all[i]).UnsortedList()...)
		}
	}
	return vetoes
}
