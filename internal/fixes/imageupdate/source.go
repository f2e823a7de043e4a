// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package imageupdate

import (
	"path"
	"regexp"
	"slices"
	"strings"
)

// maxSource is the maximum length of a candidate's source.
const maxSource = 256

// plainAddress matches an address without credentials, a query, or a character that could end a link in Markdown or HTML.
var plainAddress = regexp.MustCompile(`^https://[A-Za-z\d][A-Za-z\d.-]*(:\d{1,5})?(/[\w~-][\w.~-]*)*$`)

// ParseSource returns the value for a candidate's source, or an empty string if the publisher states no plain HTTPS address. stated
// comes from the metadata of an image or a chart, and Candor does not verify it. The description of a pull request links to the result.
//
// A link to an issue would show the pull request to that readers. An address on github.com is therefore cut to the repository,
// and an address on any host is cut at GitLab's "/-/". Other paths stay.
func ParseSource(stated string) string {
	address, _, _ := strings.Cut(strings.TrimSpace(stated), "#") // the official images on Docker Hub add a commit
	address, _, _ = strings.Cut(address, "/-/")
	address = strings.TrimSuffix(strings.TrimRight(address, "/"), ".git")
	if len(address) > maxSource || !plainAddress.MatchString(address) {
		return ""
	}

	if host, segments := splitSource(address); host == "github.com" && len(segments) >= 2 {
		return "https://" + path.Join(host, segments[0], segments[1])
	}
	return address
}

// IsOwnVersion reports whether the version that an image states is its tag. A tag such as latest is no evidence, because a base can state
// it too.
func IsOwnVersion(stated, tag string) bool {
	return IsVersioned(tag) && strings.TrimPrefix(stated, "v") == strings.TrimPrefix(tag, "v")
}

// IsNamedLike reports whether a result of ParseSource is named like an image's repository.
func IsNamedLike(repository, source string) bool {
	simplify := strings.NewReplacer("-", "", "_", "", ".", "").Replace
	_, project := splitSource(simplify(strings.ToLower(source)))
	if len(project) < 2 {
		return false
	}
	owner, projectName := project[0], project[len(project)-1]

	image := strings.Split(simplify(repository), "/")
	namespaces, imageName := image[:len(image)-1], image[len(image)-1]

	// A team's image is often named like its base, as nginx-proxy is, so the owner must match too.
	switch {
	case len(namespaces) == 0: // the name has no owner, as is common in ECR
		return imageName == projectName
	case !slices.Contains(namespaces, owner) && !slices.Contains(namespaces, "library"): // Docker's official images have no owner
		return false
	}

	// One project can publish several images, as store does with store-api, and docker-web can be the project of web.
	return slices.Contains(namespaces, projectName) || strings.HasPrefix(imageName, projectName) || strings.HasSuffix(projectName, imageName)
}

// ReleasesOf returns the releases page for a result of ParseSource on github.com or gitlab.com, and otherwise an empty string.
func ReleasesOf(source string) string {
	switch host, segments := splitSource(source); {
	case len(segments) < 2:
		return ""
	case host == "github.com":
		return source + "/releases"
	case host == "gitlab.com":
		return source + "/-/releases"
	default:
		return ""
	}
}

func splitSource(address string) (host string, segments []string) {
	parts := strings.Split(strings.TrimPrefix(address, "https://"), "/")
	return strings.TrimPrefix(strings.ToLower(parts[0]), "www."), parts[1:]
}
