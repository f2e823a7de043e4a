// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package pullrequest

import (
	"fmt"
	"path"
	"strings"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/fixes/imageupdate"
)

// writeRelease continues the list of versions with the size of the update, and with the places where its changes are described.
func writeRelease(b *strings.Builder, u *candorv1alpha1.ImageUpdate) {
	offer := u.Status.Offer()
	fmt.Fprintf(b, "- Update type: %s\n", strings.ToLower(string(imageupdate.TypeOf(u, offer))))

	source := imageupdate.ParseSource(offer.Source)
	// An image inherits the labels of its base, and ko and Buildah also copy its annotations.
	mayBeOfBase := offer.Chart == nil && !offer.StatesOwnVersion && !imageupdate.IsNamedLike(u.Spec.Image.Repository, source)
	if source == "" || mayBeOfBase {
		return
	}

	fmt.Fprintf(b, "- Source, as the publisher states it: <%s>", source)
	if releases := imageupdate.ReleasesOf(source); releases != "" {
		fmt.Fprintf(b, " ([releases](%s))", releases)
	}
	b.WriteString("\n")
}

// writeLargeSteps names the images that get a new major version, and those that skip minor versions.
func writeLargeSteps(b *strings.Builder, u *candorv1alpha1.ImageUpdate) {
	offer := u.Status.Offer()
	for _, change := range imageupdate.ListMajorChanges(offer) {
		fmt.Fprintf(b, "\n**This is a major update of %s**, from %s to %s. Read its release notes before you merge.\n",
			code(path.Base(change.To.Repository)), code(change.From.Tag), code(change.To.Tag))
	}

	var skips []string
	for _, change := range imageupdate.Changes(u.Spec.Image, *offer) {
		if skipped := imageupdate.NameSkippedMinors(change); skipped != "" {
			skips = append(skips, code(path.Base(change.To.Repository))+" "+skipped)
		}
	}
	if len(skips) > 0 {
		fmt.Fprintf(b, "\n**This update skips the minor versions** of %s. Some applications support only one minor version at a time.\n",
			strings.Join(skips, ", and of "))
	}
}

// writeLaterRelease claims no verdict, because that release's scan can end after the description was written.
func writeLaterRelease(b *strings.Builder, u *candorv1alpha1.ImageUpdate) {
	if later := imageupdate.LaterRelease(u); later != nil {
		fmt.Fprintf(b, "\nThis update leaves vulnerabilities that have a fix. The later release %s may remove them, and `kubectl candor updates` has that step.\n",
			code(later.Version()))
	}
}
