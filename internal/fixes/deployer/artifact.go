// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package deployer

import (
	"cmp"
	"errors"
	"fmt"
	"path"
	"regexp"
	"slices"
	"strings"
)

// AnnotationReconcileGenerator suspends an ArtifactGenerator if its value is "disabled".
const AnnotationReconcileGenerator = GroupSourceExtensions + "/reconcile"

// documentation matches the patterns that cannot exclude a manifest.
var documentation = regexp.MustCompile(`\.(md|adoc|rst|txt|png|svg)$`)

// ExternalArtifact is a source of Flux that another controller fills.
type ExternalArtifact struct {
	Spec struct{ SourceRef Reference }
}

// ArtifactGenerator copies files from Flux's sources into ExternalArtifacts.
type ArtifactGenerator struct {
	Metadata Metadata
	Spec     ArtifactGeneratorSpec
	Status   struct {
		Conditions []Condition
		Inventory  []struct{ Namespace, Name string }
	}
}

// ArtifactGeneratorSpec is the spec of an ArtifactGenerator.
type ArtifactGeneratorSpec struct {
	Sources []struct {
		Reference
		Alias string
	}
	Artifacts []Artifact

	_ struct{} `inert:"commonMetadata managedNamespaces serviceAccountName"`
}

// Artifact describes the content of an ExternalArtifact.
type Artifact struct {
	Namespace, Name string
	// Revision, if set, is the @alias of the only source whose changes Flux notices.
	Revision string
	Copy     []Copy

	_ struct{} `inert:"inputsFrom originRevision"`
}

// Copy copies files from @alias/pattern to @artifact/path. It overwrites the files of earlier copies.
type Copy struct {
	From, To, Strategy string
	Exclude            []string

	_ struct{} `inert:"optional"`
}

// IsSuspended reports whether a user has disabled the generator.
func (g ArtifactGenerator) IsSuspended() bool {
	return strings.EqualFold(g.Metadata.Annotations[AnnotationReconcileGenerator], "disabled")
}

// Ready returns the Ready condition, or the zero value.
func (g ArtifactGenerator) Ready() Condition {
	return FluxStatus{Conditions: g.Status.Conditions}.Ready()
}

// Trace returns the GitRepository from which a directory of an artifact was copied, and the directory's path in it. The root is ".". An
// error is a clause about the generator, for users.
func (g ArtifactGenerator) Trace(namespace, name, directory string) (Reference, string, error) {
	i := slices.IndexFunc(g.Spec.Artifacts, func(a Artifact) bool {
		return a.Name == name && cmp.Or(a.Namespace, g.Metadata.Namespace) == namespace
	})
	isGenerated := slices.Contains(g.Status.Inventory, struct{ Namespace, Name string }{namespace, name})
	if i < 0 || !isGenerated {
		return Reference{}, "", errors.New("does not list the artifact")
	}

	alias, original, err := g.Spec.Artifacts[i].trace(path.Join("/", directory))
	if err != nil {
		return Reference{}, "", err
	}

	for _, source := range g.Spec.Sources {
		if "@"+source.Alias == alias && source.Kind == KindGitRepository {
			source.Namespace = cmp.Or(source.Namespace, g.Metadata.Namespace)
			return source.Reference, path.Join(".", original), nil
		}
	}
	return Reference{}, "", fmt.Errorf("copies from %s, which is no GitRepository", alias)
}

// trace requires all copies to move their files in the same way. No file then replaces another, and a reference such as ../base leads to
// the same files in the source as in the artifact.
func (a Artifact) trace(directory string) (alias, original string, err error) {
	var moves []move
	for _, c := range a.Copy {
		m, err := c.parse()
		if err != nil {
			return "", "", err
		}
		moves = append(moves, m)
	}

	for _, m := range moves {
		switch {
		case m.alias != cmp.Or(a.Revision, moves[0].alias):
			return "", "", errors.New("combines several sources")
		case m.outermost() != moves[0].outermost():
			return "", "", errors.New("arranges the files differently than the repository")
		}
	}

	for _, m := range moves {
		if rest, isInside := strings.CutPrefix(directory+"/", strings.TrimSuffix(m.to, "/")+"/"); isInside {
			return m.alias, path.Join(m.from, rest), nil
		}
	}
	return "", "", fmt.Errorf("does not copy the directory .%s as a whole", directory)
}

// move is a copy of a whole directory or file. Both paths start with a slash.
type move struct{ alias, from, to string }

// outermost removes the common end of the paths. For a move from /apps/base to /base, it returns one from /apps to /.
func (m move) outermost() move {
	for m.from != "/" && path.Base(m.from) == path.Base(m.to) {
		m.from = path.Dir(m.from)
		m.to = path.Dir(m.to)
	}
	return m
}

// parse follows the rules of cp, as Flux's source-watcher does.
func (c Copy) parse() (move, error) {
	if c.Strategy != "" && c.Strategy != "Overwrite" {
		return move{}, fmt.Errorf("uses the strategy %s", c.Strategy)
	}
	for _, pattern := range c.Exclude {
		if !documentation.MatchString(pattern) {
			return move{}, fmt.Errorf("excludes %s, which can match manifests", pattern)
		}
	}

	source, copiesContents := strings.CutSuffix(c.From, "/**")
	alias, from, _ := strings.Cut(source, "/")
	m := move{alias: alias, from: path.Join("/", from), to: path.Join("/", strings.TrimPrefix(c.To, "@artifact"))}

	keepsName := strings.HasSuffix(c.From, "/") || strings.HasSuffix(c.To, "/")
	switch {
	case strings.ContainsAny(from, "*?[]"):
		return move{}, fmt.Errorf("selects files with the pattern %s", c.From)
	case copiesContents:
		return m, nil
	case keepsName:
		m.to = path.Join(m.to, path.Base(m.from))
		return m, nil
	}
	return move{}, fmt.Errorf("can rename %s or replace another file with it", c.From)
}
