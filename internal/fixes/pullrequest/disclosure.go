// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package pullrequest

import (
	"regexp"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/candor-dev/candor/internal/fixes/imageupdate"
)

// This file decides whether Candor's text in a repository names vulnerabilities. Titles, commits and branches never do.

// Disclosure says whether descriptions and comments name vulnerabilities, and why. It is empty until the server has been asked.
type Disclosure string

// The policy's omitVulnerabilities decides. If that is unset, the repository's visibility does.
const (
	NamedByPolicy   Disclosure = "NamedByPolicy"
	OmittedByPolicy Disclosure = "OmittedByPolicy"
	NamedAsPrivate  Disclosure = "NamedAsPrivate"
	OmittedAsPublic Disclosure = "OmittedAsPublic"
)

// DisclosureByPolicy returns an empty value if the policy leaves the decision to the repository's visibility.
func DisclosureByPolicy(s *imageupdate.Settings) Disclosure {
	repo := GitServer(s)
	switch {
	case repo == nil || repo.OmitVulnerabilities == nil:
		return ""
	case *repo.OmitVulnerabilities:
		return OmittedByPolicy
	default:
		return NamedByPolicy
	}
}

// DisclosureByVisibility returns the default for a repository.
func DisclosureByVisibility(isPrivate bool) Disclosure {
	if isPrivate {
		return NamedAsPrivate
	}
	return OmittedAsPublic
}

// Omits is also true for the empty value, so that a missing answer publishes nothing.
func (d Disclosure) Omits() bool { return d != NamedByPolicy && d != NamedAsPrivate }

// Describe returns a sentence for a condition's message.
func (d Disclosure) Describe() string {
	switch d {
	case NamedByPolicy:
		return "Pull requests name vulnerabilities even in a public repository, because omitVulnerabilities is false."
	case OmittedByPolicy:
		return "Pull requests name no vulnerabilities, because omitVulnerabilities is true."
	case NamedAsPrivate:
		return "Pull requests in this repository name vulnerabilities, because it is private or internal."
	case OmittedAsPublic:
		return "Pull requests in this repository name no vulnerabilities, because it is public."
	default:
		return "Pull requests name vulnerabilities only in private and internal repositories."
	}
}

// disclosingLine starts each list of vulnerabilities in a description, and the note that implies an exploit. It cannot match text from a
// report, which never starts a line.
var disclosingLine = regexp.MustCompile(`(?m)^(\d+ critical, \d+ high, |\*\*The image reaches the minimum age )`)

// NamesVulnerabilities reports whether Candor's part of a description lists vulnerabilities, or implies an exploit.
func NamesVulnerabilities(body string) bool {
	own, _ := splitBody(body)
	return disclosingLine.MatchString(own)
}

// RedactedBody returns a description without Candor's text, for a pull request that closes before it could be revised.
func RedactedBody(body string) string {
	return replaceText(body, "Candor removed the description, because it named vulnerabilities.")
}

// privateLifetime is how long a check that writes nothing relies on the repository being private.
const privateLifetime = 24 * time.Hour

// NoteDisclosure returns the Record with the result of ReadDisclosure.
func NoteDisclosure(f Facts) Record {
	f.Record.LastPrivateTime = metav1.Time{}
	if f.Disclosure == NamedAsPrivate {
		f.Record.LastPrivateTime = metav1.NewTime(f.Now)
	}
	return f.Record
}

// mustReadDisclosure reports whether the open pull request could show more than its repository may.
func (f Facts) mustReadDisclosure() bool {
	if f.Disclosure != "" || f.IsAudit {
		return false
	}

	wasPrivate := !f.IsRetry && DisclosureByPolicy(f.Settings) == "" && f.Now.Sub(f.Record.LastPrivateTime.Time) < privateLifetime
	return !wasPrivate && NamesVulnerabilities(f.Pull.Body)
}

// disclosesTooMuch reports whether the description dates from another visibility or policy.
func (f Facts) disclosesTooMuch() bool {
	isOmitted := f.Disclosure != "" && f.Disclosure.Omits()
	return isOmitted && !f.IsAudit && NamesVulnerabilities(f.Pull.Body)
}
