// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package findings

import (
	"regexp"
	"strings"
)

var (
	cveID    = regexp.MustCompile(`^CVE-\d{4}-\d{4,}$`)
	githubID = regexp.MustCompile(`^GHSA(-[A-Z0-9]{4}){3}$`)
	redHatID = regexp.MustCompile(`^RH[SBE]A-\d{4}:\d+$`)
	osvID    = regexp.MustCompile(`^((GO|PYSEC|RUSTSEC)-\d{4}-\d+|(DSA|DLA|USN)-\d+-\d+|(ALSA|RLSA)-\d{4}:\d+|SUSE-SU-\d{4}:\d+-\d+)$`)
)

// AdvisoryURL returns the address of an ID in a well-known database, or an empty string. The addresses in reports are not trusted.
func AdvisoryURL(id string) string {
	switch id = strings.ToUpper(id); {
	case cveID.MatchString(id):
		return "https://nvd.nist.gov/vuln/detail/" + id
	case githubID.MatchString(id):
		return "https://github.com/advisories/GHSA" + strings.ToLower(strings.TrimPrefix(id, "GHSA"))
	case redHatID.MatchString(id):
		return "https://access.redhat.com/errata/" + id
	case osvID.MatchString(id):
		return "https://osv.dev/vulnerability/" + id
	default:
		return ""
	}
}
