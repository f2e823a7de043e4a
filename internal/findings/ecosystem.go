// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package findings

import "strings"

// Ecosystem is the package manager that defines the order of a package's versions. The zero value means that it is unknown.
type Ecosystem uint8

// Ecosystems whose versions Candor can compare.
const (
	EcosystemUnknown Ecosystem = iota
	EcosystemAPK
	EcosystemDeb
	EcosystemRPM
	EcosystemBitnami
	EcosystemCargo
	EcosystemComposer
	EcosystemGem
	EcosystemGo
	EcosystemHex
	EcosystemMaven
	EcosystemNPM
	EcosystemNuGet
	EcosystemPub
	EcosystemPyPI
	EcosystemSwift
)

var purlTypes = [...]string{
	EcosystemAPK: "apk", EcosystemDeb: "deb", EcosystemRPM: "rpm", EcosystemBitnami: "bitnami", EcosystemCargo: "cargo",
	EcosystemComposer: "composer", EcosystemGem: "gem", EcosystemGo: "golang", EcosystemHex: "hex", EcosystemMaven: "maven",
	EcosystemNPM: "npm", EcosystemNuGet: "nuget", EcosystemPub: "pub", EcosystemPyPI: "pypi", EcosystemSwift: "swift",
}

// EcosystemOf returns the ecosystem of a package URL such as pkg:deb/debian/zlib1g@1.2.13. It reads only the type, because it runs for
// every entry of every report.
func EcosystemOf(purl string) Ecosystem {
	scheme, rest, _ := strings.Cut(purl, ":")
	purlType, _, hasName := strings.Cut(strings.TrimLeft(rest, "/"), "/")
	if hasName && strings.EqualFold(scheme, "pkg") {
		for ecosystem, name := range purlTypes {
			if strings.EqualFold(name, purlType) {
				return Ecosystem(ecosystem)
			}
		}
	}
	return EcosystemUnknown
}

// IsOS reports whether the packages are part of an operating system.
func (e Ecosystem) IsOS() bool { return e == EcosystemAPK || e == EcosystemDeb || e == EcosystemRPM }

// String returns the type in the ecosystem's package URLs, or an empty string if the ecosystem is unknown.
func (e Ecosystem) String() string { return purlTypes[e] }

// Part is the part of an image that a package belongs to.
type Part uint8

// Parts of an image.
const (
	PartUnknown Part = iota
	PartOS
	PartApplication
)

// String returns "os", "application", or an empty string if the part is unknown.
func (p Part) String() string { return [...]string{"", "os", "application"}[p] }
