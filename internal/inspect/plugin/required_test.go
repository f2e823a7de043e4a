// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package plugin

import (
	"testing"

	. "github.com/onsi/gomega"
	"k8s.io/apimachinery/pkg/api/meta"

	"github.com/candor-dev/candor/internal/inspect/load"
)

func TestASingleMissingCRDIsNamed(t *testing.T) {
	missing := load.Listing{State: load.NotInstalled, Err: &meta.NoKindMatchError{}}
	s := &load.Snapshot{}
	s.Listings = map[*load.Kind]load.Listing{load.Updates: missing}
	NewWithT(t).Expect(withHint(checkRequired(s, load.Updates))).To(MatchError(ContainSubstring("imageupdates.candor.dev")))

	s.Listings[load.Findings] = missing
	NewWithT(t).Expect(withHint(checkRequired(s, load.Updates))).To(MatchError(ContainSubstring("install Candor")))
}
