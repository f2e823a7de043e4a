// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package triage

import (
	"fmt"
	"slices"
	"strings"

	"k8s.io/apimachinery/pkg/util/sets"

	"github.com/candor-dev/candor/internal/findings"
	"github.com/candor-dev/candor/internal/findings/policy"
)

// A search can miss a vulnerability in a container that is scanned: if only its Finding was read, or if the report uses another ID.
// This file adds the warnings about both cases to the result of Search.Run, and changes no occurrence. search.go has the other warnings.

// unreadWorkload is a workload whose scanner's reports were not read. A search knows only its Findings, which have the entries that the
// filter selects. An unknown filter is nil.
type unreadWorkload struct {
	namespace, workload, provider string
	filter                        *policy.Filter
	// remedy is the sentence that says how to let the plugin read the reports. It is the same for all workloads, and can be empty.
	remedy string
}

// addUnread sets searchIndex.unread. Call it after searchIndex.findings is set, because only the Findings name the workloads if the user
// cannot list them.
func (s *preparation) addUnread(expected sets.Set[findings.Identity]) {
	ids := expected.UnsortedList()
	for _, f := range s.findings {
		ids = append(ids, findings.IdentityOf(f))
	}
	for _, id := range ids {
		for provider, filter := range s.filtersIn(id.Namespace) {
			if !s.inventory.reads(provider) {
				s.unread = append(s.unread, unreadWorkload{id.Namespace, id.Kind + "/" + id.Name, provider, filter, s.scanners.fetchRemedy()})
			}
		}
	}
}

// describeUnread returns a warning if Findings were searched in place of reports. It names the entries that those Findings include.
func (s *run) describeUnread(unread []unreadWorkload, includes func(namespace, workload string) bool) []string {
	var providers, selections []string
	for _, u := range unread {
		if !includes(u.namespace, u.workload) {
			continue
		}
		providers = AddName(providers, u.provider)
		if u.filter != nil {
			selections = AddName(selections, u.filter.DescribeSelection())
		}
	}
	if len(providers) == 0 {
		return nil
	}
	text := fmt.Sprintf("Only the Findings of the %s provider were searched. They have the IDs that a policy selects", FormatNames(providers))
	if len(selections) > 0 {
		text += " (" + strings.Join(selections, "; ") + ")"
	}
	if !s.query.HasOnlyIDs() {
		text += ", and only some of the packages"
	}
	return []string{text + "." + unread[0].remedy}
}

// vendorAdvisoryPrefixes start the IDs of the distributions' advisories that scanners report in place of the CVEs in them.
var vendorAdvisoryPrefixes = []string{"RHSA-", "RHBA-", "RHEA-", "SUSE-SU-", "openSUSE-SU-", "ALAS"}

func isVendorAdvisory(e findings.Entry) bool {
	return slices.ContainsFunc(vendorAdvisoryPrefixes, func(prefix string) bool { return strings.HasPrefix(e.ID, prefix) })
}

func findVendorAdvisory(images []reportedImage) string {
	for _, image := range images {
		if i := slices.IndexFunc(image.entries, isVendorAdvisory); i >= 0 {
			return image.entries[i].ID
		}
	}
	return ""
}

// describeAliases returns the reasons why a searched ID may be reported under another name. An ID other than a CVE gets a warning if it
// was found nowhere. A CVE gets one if any container has vendor advisories and no match, even if the CVE was found elsewhere.
func (s *run) describeAliases() []string {
	var warnings []string
	hasCVE := false
	for _, t := range s.query.terms {
		if slices.ContainsFunc(t.ids, isCVE) || slices.ContainsFunc(t.aliases, isCVE) {
			hasCVE = true
			continue
		}
		i := slices.IndexFunc(t.ids, isWholeID)
		if i >= 0 && !slices.ContainsFunc(s.occurrences, func(o Occurrence) bool { return t.hasID(o.ID) }) {
			warnings = AddName(warnings, "Scanners usually report an advisory under its CVE ID. Search for the CVE that "+
				findings.AdvisoryURL(t.ids[i])+" names.")
		}
	}
	if hasCVE && len(s.vendorAdvisories) > 0 {
		warnings = append(warnings, fmt.Sprintf("The reports of %s have advisories such as %s in place of CVE IDs. "+
			"Also search for the package, or for the vendor's advisory.",
			findings.FormatCount(len(s.vendorAdvisories), "container"), s.vendorAdvisories[0]))
	}
	return warnings
}

func isCVE(id string) bool { return strings.HasPrefix(id, "CVE-") }
