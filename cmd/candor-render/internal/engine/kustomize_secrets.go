// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package engine

import (
	"path"
	"slices"

	"sigs.k8s.io/kustomize/api/types"
)

// behaviorAnnotation makes a generated resource replace the one with the same name, or merge into it.
const behaviorAnnotation = "kustomize.config.k8s.io/behavior"

func isSecretGenerator(r resource) bool {
	return slices.Contains([]string{"ksops", "ksops-exec", "SopsSecretGenerator"}, r.kind())
}

// omitSecretGenerators removes the plugins that decrypt Secrets from a kustomization, and reports whether it had any.
func (j *job) omitSecretGenerators(directory string, k *types.Kustomization) bool {
	generators := j.takeGenerators(directory, k, isSecretGenerator)
	for _, g := range generators {
		j.omit("the Secrets from the %s generator in %s", g.kind(), directory)

		for _, item := range list(g.fields, "files") {
			file := path.Join(directory, text(item))
			encrypted, _ := parseResources(j.read(file).Content)
			if slices.ContainsFunc(encrypted, mayReplaceImage) {
				j.omitUnfollowed("the encrypted resources in %s", file)
			}
		}
	}
	return len(generators) > 0
}

// mayReplaceImage reports whether an encrypted resource changes another one that is no Secret. KSOPS accepts all kinds of resources.
func mayReplaceImage(r resource) bool {
	behavior := r.annotation(behaviorAnnotation)
	changesOther := behavior != "" && behavior != "create" // the value itself can be encrypted
	return changesOther && r.kind() != "Secret"
}
