// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package vex

import (
	"cmp"
	"errors"
	"fmt"
	"path"
	"slices"
	"strings"
	"unicode/utf8"

	"github.com/package-url/packageurl-go"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
)

// parseProducts converts a product to the images and packages that it covers. See parseProduct for isStrict.
func parseProducts(item rawProduct, isStrict bool) ([]candorv1alpha1.VEXProduct, error) {
	product, err := parseProduct(item, isStrict)
	if err != nil {
		return nil, err
	}
	purl, _ := parsePURL(item.identified)
	if purl.Type != packageurl.TypeGolang {
		return []candorv1alpha1.VEXProduct{product}, nil
	}

	// Reports do not name the main module of a Go program, so the image's tag stands for its version.
	program := candorv1alpha1.VEXProduct{Program: PackageOf(purl).Name, Tag: purl.Version}
	switch {
	case len(item.Subcomponents) > 0:
		program.Packages = product.Packages
		return []candorv1alpha1.VEXProduct{program}, nil
	case purl.Version != "": // the module is either a library or the program
		return []candorv1alpha1.VEXProduct{product, program}, nil
	default:
		return []candorv1alpha1.VEXProduct{product}, nil
	}
}

// parseProduct converts a product. If isStrict is true, a condition that Candor cannot check is an error. Otherwise, the condition is
// dropped, which is safe only for a statement that cannot suppress.
func parseProduct(item rawProduct, isStrict bool) (candorv1alpha1.VEXProduct, error) {
	var product candorv1alpha1.VEXProduct
	purl, err := parsePURL(item.identified)
	if err != nil {
		return product, err
	}
	packages := item.Subcomponents
	switch {
	case purl.Type == packageurl.TypeOCI || purl.Type == packageurl.TypeDocker:
		qualifiers := purl.Qualifiers.Map()
		product.Image, product.Tag = strings.ToLower(path.Join(purl.Namespace, purl.Name)), qualifiers["tag"]
		product.RepositoryURL = strings.Trim(strings.TrimPrefix(strings.ToLower(qualifiers["repository_url"]), "https://"), "/")
		if strings.Contains(purl.Version, ":") {
			product.Digest = strings.ToLower(purl.Version)
		} else {
			product.Tag = cmp.Or(purl.Version, product.Tag)
		}
		isStrict = isStrict && product.Digest == "" // a digest determines the architecture and the distribution
		if other := findOtherQualifier(purl, "tag", "repository_url"); other != "" && isStrict {
			return product, fmt.Errorf("reports do not contain %s, so the image needs a digest", other)
		}
	case len(packages) == 0:
		packages = []identified{item.identified}
	case isGoProgram(purl, packages): // the statement applies only to the images of that program
	case isStrict:
		return product, errors.New("the product is a package with subcomponents, and reports do not show which package contains another")
	}
	var unsupported error
	for _, component := range packages {
		purl, err := parsePURL(component)
		if other := findOtherQualifier(purl, "epoch"); err == nil && other != "" && isStrict {
			err = fmt.Errorf("a package has the condition %s, which is supported only in an image with a digest", other)
		}
		if unsupported = cmp.Or(unsupported, err); err == nil {
			product.Packages = append(product.Packages, PackageOf(purl))
		}
	}
	if len(product.Packages) == 0 { // without its packages, the product would cover the whole image
		return product, unsupported
	}
	return product, nil
}

// isGoProgram reports whether a product is a Go module without further conditions, and its subcomponents are Go modules too.
func isGoProgram(product packageurl.PackageURL, subcomponents []identified) bool {
	if product.Type != packageurl.TypeGolang || findOtherQualifier(product) != "" {
		return false
	}
	return !slices.ContainsFunc(subcomponents, func(component identified) bool {
		purl, err := parsePURL(component)
		return err == nil && purl.Type != packageurl.TypeGolang
	})
}

// dropBuildQualifiers replaces the builds of a Debian package, which Canonical lists one by one, with the package and its version. Reports
// contain neither the architecture nor the release. The version stands for the release, and the builds must cover amd64 and arm64.
func dropBuildQualifiers(products []rawProduct) []rawProduct {
	packages, architectures := make([]string, len(products)), map[string][]string{}
	for i, item := range products {
		purl, err := parsePURL(item.identified)
		isBuild := err == nil && purl.Type == packageurl.TypeDebian && purl.Version != "" && len(item.Subcomponents) == 0
		if !isBuild || findOtherQualifier(purl, "arch", "distro") != "" {
			continue
		}
		architecture := cmp.Or(purl.Qualifiers.Map()["arch"], "all")
		purl.Qualifiers = nil
		packages[i] = purl.ToString()
		architectures[packages[i]] = append(architectures[packages[i]], architecture)
	}
	var result []rawProduct
	isAdded := map[string]bool{}
	for i, item := range products {
		listed := architectures[packages[i]]
		isOnBoth := slices.Contains(listed, "amd64") && slices.Contains(listed, "arm64")
		switch {
		case !isOnBoth && !slices.Contains(listed, "all"):
			result = append(result, item)
		case !isAdded[packages[i]]:
			result = append(result, rawProduct{identified: identified{ID: packages[i]}})
			isAdded[packages[i]] = true
		}
	}
	return result
}

func parsePURL(item identified) (packageurl.PackageURL, error) {
	text := strings.TrimSpace(item.ID)
	if !strings.HasPrefix(text, "pkg:") {
		text = cmp.Or(strings.TrimSpace(item.Identifiers.PURL), text)
	}
	purl, err := packageurl.FromString(text)
	// An escape such as %ff yields a byte that JSON replaces, so the stored statement would never equal the parsed one.
	isText := utf8.ValidString(fmt.Sprintln(purl.Namespace, purl.Name, purl.Version, purl.Qualifiers.Map()))
	if err != nil || !isText || len(text) > maxValueBytes {
		return purl, fmt.Errorf("%.80q is not a package URL", text)
	}
	return purl, nil
}

// findOtherQualifier returns the name of a qualifier other than the known ones, or "subpath". It returns "" if there is none.
func findOtherQualifier(purl packageurl.PackageURL, known ...string) string {
	for _, qualifier := range purl.Qualifiers {
		if !slices.Contains(known, qualifier.Key) {
			return qualifier.Key
		}
	}
	if purl.Subpath != "" {
		return "subpath"
	}
	return ""
}

// PackageOf returns the name and version that Trivy reports for a package.
func PackageOf(purl packageurl.PackageURL) candorv1alpha1.VEXPackage {
	p := candorv1alpha1.VEXPackage{Type: purl.Type, Name: purl.Name, Version: purl.Version}
	switch {
	case purl.Namespace == "" || purl.Type == packageurl.TypeApk || purl.Type == packageurl.TypeDebian || purl.Type == packageurl.TypeRPM:
	case purl.Type == packageurl.TypeMaven:
		p.Name = purl.Namespace + ":" + purl.Name
	default:
		p.Name = purl.Namespace + "/" + purl.Name
	}
	if epoch := purl.Qualifiers.Map()["epoch"]; epoch != "" && p.Version != "" && !strings.Contains(p.Version, ":") {
		p.Version = epoch + ":" + p.Version
	}
	return p
}
