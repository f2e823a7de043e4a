// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package suppression

import (
	"regexp"
	"slices"
	"strings"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
)

// sourceImage is an image as the statements of one VEXSource can refer to it.
type sourceImage struct {
	// names is the result of originalNames.
	names []string
	// isPaired is true if the source has one repository and one Go program. Its author has then stated that the image has that program.
	isPaired bool
}

func newSourceImage(source *candorv1alpha1.VEXSource, image candorv1alpha1.Artifact) sourceImage {
	repositories := source.Spec.ImageRepositories
	hasOneRepository := len(repositories) == 1 && !strings.Contains(repositories[0], "*")
	return sourceImage{
		names:    originalNames(image, source.Spec.Mirrors),
		isPaired: hasOneRepository && !hasSeveralPrograms(source.Status.Statements),
	}
}

// isNamedBy reports whether a product is about the image in some version. A product that is only a package is about every image.
func (i sourceImage) isNamedBy(p candorv1alpha1.VEXProduct) bool {
	switch {
	case p.Image != "":
		return slices.ContainsFunc(i.names, func(name string) bool { return matchesProductName(p, name) })
	case p.Program != "":
		// Reports do not name the programs in an image, and a library can be harmless in one program and exploitable in the next.
		return i.isPaired || slices.ContainsFunc(i.names, func(name string) bool { return isNamedAfter(name, p.Program) })
	default:
		return true
	}
}

func hasSeveralPrograms(statements []candorv1alpha1.VEXStatement) bool {
	first := ""
	for s := range statements {
		for _, p := range statements[s].Products {
			switch {
			case p.Program == "", p.Program == first:
				// The product adds no program.
			case first == "":
				first = p.Program
			case withoutMajorVersion(p.Program) != withoutMajorVersion(first):
				return true
			}
		}
	}
	return false
}

// isNamedAfter reports whether an image has the owner and name of a module, as quay.io/acme/agent has those of github.com/acme/agent/v2.
// The name alone is not enough, because many publishers have an agent or an operator.
func isNamedAfter(image, module string) bool {
	elements := strings.Split(strings.ToLower(withoutMajorVersion(module)), "/")
	if len(elements) < 2 {
		return false
	}
	return strings.HasSuffix("/"+image, "/"+strings.Join(elements[len(elements)-2:], "/"))
}

var majorVersion = regexp.MustCompile(`/v\d+$`)

func withoutMajorVersion(module string) string { return majorVersion.ReplaceAllString(module, "") }
