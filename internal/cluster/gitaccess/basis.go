// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package gitaccess

import (
	"context"
	"encoding/base64"
	"strings"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/fixes/charts"
	"github.com/candor-dev/candor/internal/fixes/deployer"
	"github.com/candor-dev/candor/internal/fixes/manifest"
	"github.com/candor-dev/candor/internal/fixes/origin"
	"github.com/candor-dev/candor/internal/fixes/pullrequest"
	"github.com/candor-dev/candor/internal/fixes/render"
)

// Basis is what the result of some renderings depends on, apart from their Source. The result stays valid in any commit for which
// IsCurrent is true.
type Basis struct {
	Commit string
	// Reads has a hash of the cluster's capabilities, and what was read in the Commit. If it is empty, no other commit is current.
	Reads string
}

// Experiment is the Head, prepared for renderings. It collects their Basis.
type Experiment struct {
	manifest.Repository
	commit string
	// hasOpenVersion is true if a chart repository has chosen the version of a chart.
	hasOpenVersion bool
}

// NewExperiment returns an Experiment that reads tree, which must be the Head's. o supplies the credentials for charts, and can be nil.
func (s *Session) NewExperiment(tree render.Tree, o *origin.Origin) *Experiment {
	e := &Experiment{Repository: manifest.Repository{Tree: tree, Reads: &render.Reads{}, Renderer: s.Renderer}, commit: s.Head}

	fetch := s.Charts.Fetcher(o, s.Settings, s.Update.Annotations[candorv1alpha1.AnnotationRetry])
	e.Fetch = func(ctx context.Context, chart render.Chart) ([]byte, error) {
		e.hasOpenVersion = e.hasOpenVersion || !isVersionKnown(chart, o)
		return fetch(ctx, chart)
	}
	return e
}

// isVersionKnown reports whether the files or the origin change if a chart gets another version.
func isVersionKnown(chart render.Chart, o *origin.Origin) bool {
	if chart.Digest != "" || charts.IsExact(chart.Version) {
		return true
	}
	return o != nil && o.Release != nil && o.Release.Chart.Name == chart.Name && charts.IsExact(o.Release.Chart.Deployed)
}

// Basis returns the Basis of the renderings so far, which have had the capabilities in q.
func (e *Experiment) Basis(q manifest.Query) Basis {
	if e.hasOpenVersion {
		return Basis{Commit: e.commit}
	}
	cluster := hashCapabilities(deployer.Capabilities{KubeVersion: q.KubeVersion, APIVersions: q.APIVersions})
	return Basis{Commit: e.commit, Reads: cluster + " " + base64.RawStdEncoding.EncodeToString(e.Reads.Set())}
}

func hashCapabilities(c deployer.Capabilities) string {
	return pullrequest.Hash(c.KubeVersion, c.APIVersions)
}

// IsCurrent reports whether renderings with the given Basis have the same result in the Head. It is false if that is unknown.
func (s *Session) IsCurrent(ctx context.Context, basis Basis) bool {
	if basis.Commit == s.Head {
		return true
	}

	cluster, encoded, _ := strings.Cut(basis.Reads, " ")
	reads, err := base64.RawStdEncoding.DecodeString(encoded)
	if basis.Commit == "" || len(reads) == 0 || err != nil {
		return false
	}

	capabilities, err := s.Capabilities()
	if err != nil || hashCapabilities(capabilities) != cluster {
		return false
	}
	return !s.hasChanged(ctx, basis.Commit, reads)
}

// hasChanged is also true after a failed request, because a forced push can have removed the commit. If the server is at fault, the
// rendering reports that.
func (s *Session) hasChanged(ctx context.Context, commit string, reads render.ReadSet) bool {
	// All sessions need the same directories of a new commit, which the first one puts into the cache.
	unlock, err := s.lock(ctx, s.sharingKey(s.RepositoryHash, "directories"))
	if err != nil {
		return true
	}
	defer unlock()

	hasChanged, err := s.Tree().HasChanged(ctx, s.TreeAt(commit), reads)
	return hasChanged || err != nil
}
