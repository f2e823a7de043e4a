// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package origins

import (
	"context"
	"fmt"

	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/candor-dev/candor/internal/fixes/deployer"
	"github.com/candor-dev/candor/internal/fixes/origin"
)

// releasesPerPage limits the memory of a list, because a HelmRelease has its values.
const releasesPerPage = 50

// DescribeSharedVersion returns a message if another HelmRelease takes its version from the origin's OCIRepository, or else "". A rendering
// shows only the releases of the same Kustomization. o can be nil. A missing permission is an *origin.Problem.
func (r *Reader) DescribeSharedVersion(ctx context.Context, o *origin.Origin) (string, error) {
	if o == nil || o.Release == nil || o.Release.Chart.VersionIn.Kind != deployer.KindOCIRepository {
		return "", nil
	}
	source := o.Release.Chart.VersionIn
	own := unstructured.Unstructured{Object: o.Source.Chain[len(o.Source.Chain)-1]}
	for next := ""; ; {
		page := &unstructured.UnstructuredList{}
		page.SetGroupVersionKind(own.GroupVersionKind().GroupVersion().WithKind(deployer.KindHelmRelease + "List"))
		err := r.API.List(withoutLog(ctx), page, client.Limit(releasesPerPage), client.Continue(next))
		if apierrors.IsForbidden(err) {
			return "", notAllowed("list HelmReleases")
		}
		if err != nil {
			return "", fmt.Errorf("listing HelmReleases: %w", err)
		}
		for _, item := range page.Items {
			used := deployer.Read[deployer.HelmRelease](item.Object).ChartSource()
			isOther := item.GetNamespace() != o.Namespace || item.GetName() != o.Name
			if isOther && source == (origin.Ref{Kind: used.Kind, Namespace: used.Namespace, Name: used.Name}) {
				return sharedVersion(o, &item), nil
			}
		}
		next = page.GetContinue()
		if next == "" {
			return "", nil
		}
	}
}

// sharedVersion does not name a release in another namespace, which can belong to another team.
func sharedVersion(o *origin.Origin, other *unstructured.Unstructured) string {
	name := "a HelmRelease in another namespace"
	if other.GetNamespace() == o.Namespace {
		name = "HelmRelease " + other.GetName()
	}
	return fmt.Sprintf(
		"%s also sets the version of %s, whose images were not compared. Give each release a version of its own, or change the version yourself.",
		o.Release.Chart.VersionIn, name)
}
