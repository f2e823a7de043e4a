// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package urgency

import (
	"cmp"
	"crypto/sha256"
	"encoding/hex"
	"encoding/json"
	"slices"
	"strconv"
	"strings"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/findings"
)

const (
	// maxListed must not exceed the length of evidence.exploited, which decides what is exploited.
	maxListed = 10
	// maxListBytes is the maximum JSON-encoded size of the list.
	maxListBytes = 3 << 10
	// shrunk takes the place of the severity in the result of ShrinkList.
	shrunk = "cached"
)

// UpdateList returns the value of a Finding's spec.evidence.urgent. If current, which may be nil or shrunk, lists the same vulnerabilities,
// UpdateList returns its list, so that a reworded title causes no write.
func UpdateList(
	current *candorv1alpha1.Evidence, unsuppressed []findings.Entry, exploited []candorv1alpha1.ExploitedVulnerability,
) []candorv1alpha1.UrgentVulnerability {
	list := List(unsuppressed, exploited)
	if current != nil && HashList(current.Urgent) == HashList(list) {
		return current.Urgent
	}
	return list
}

// List returns the most urgent vulnerabilities, with one entry for each ID. It ignores deadlines and EPSS, which differ between workloads
// and days. exploited comes from the Finding's evidence. Unlike the data in the entries, it is the same before and after a restart.
func List(entries []findings.Entry, exploited []candorv1alpha1.ExploitedVulnerability) []candorv1alpha1.UrgentVulnerability {
	candidates := make([]candidate, len(entries))
	for i := range entries {
		candidates[i] = newCandidate(&entries[i], exploited)
	}
	slices.SortFunc(candidates, candidate.compare)

	var list []candorv1alpha1.UrgentVulnerability
	size := len("[")
	for _, c := range candidates {
		v := c.truncate()
		if slices.ContainsFunc(list, func(listed candorv1alpha1.UrgentVulnerability) bool { return listed.ID == v.ID }) {
			continue
		}
		text, _ := json.Marshal(v)
		size += len(text) + len(",")
		if len(list) == maxListed || size > maxListBytes {
			break
		}
		list = append(list, v)
	}
	return list
}

type candidate struct {
	entry   *findings.Entry
	urgency Entry
	// year and number are the parts of a CVE ID, and zero for other IDs.
	year, number int
}

func newCandidate(e *findings.Entry, exploited []candorv1alpha1.ExploitedVulnerability) candidate {
	c := candidate{entry: e, urgency: Entry{IsFixable: e.Fixed != "", Rank: e.Rank}}
	c.urgency.IsExploited = slices.ContainsFunc(exploited, func(v candorv1alpha1.ExploitedVulnerability) bool { return v.ID == e.ID })
	if rest, isCVE := strings.CutPrefix(e.ID, "CVE-"); isCVE {
		year, number, _ := strings.Cut(rest, "-")
		c.year, _ = strconv.Atoi(year)
		c.number, _ = strconv.Atoi(number)
	}
	return c
}

// compare puts the newest of equally urgent IDs first, because a backlog would otherwise keep each new CVE off the list.
func (c candidate) compare(other candidate) int {
	if order := cmp.Or(c.urgency.Compare(other.urgency), cmp.Compare(other.year, c.year), cmp.Compare(other.number, c.number)); order != 0 {
		return order
	}
	return cmp.Or(
		cmp.Compare(c.entry.ID, other.entry.ID),
		trueFirst(c.urgency.IsFixable, other.urgency.IsFixable),
		cmp.Compare(c.entry.Package, other.entry.Package),
		cmp.Compare(other.entry.Title, c.entry.Title),
	)
}

func (c candidate) truncate() candorv1alpha1.UrgentVulnerability {
	short := findings.TruncateEntry(*c.entry)
	return candorv1alpha1.UrgentVulnerability{
		ID: short.ID, Severity: short.Severity, Package: short.Package, Title: findings.Truncate(c.entry.Title, findings.MaxTitleBytes),
		Exploited: c.urgency.IsExploited, NoFix: !c.urgency.IsFixable,
	}
}

// HashList returns a hash of a list, which may be shrunk, without the wording of its titles. The hash of an empty list is empty.
func HashList(list []candorv1alpha1.UrgentVulnerability) string {
	if len(list) == 0 {
		return ""
	}
	if list[0].Severity == shrunk {
		return list[0].ID
	}
	data := make([]byte, 0, 1024)
	for _, v := range list {
		for _, text := range [...]string{v.ID, v.Severity, v.Package} {
			data = append(append(data, text...), 0)
		}
		for _, flag := range [...]bool{v.Exploited, v.NoFix, v.Title == ""} {
			data = strconv.AppendBool(data, flag)
		}
	}
	sum := sha256.Sum256(data)
	return hex.EncodeToString(sum[:8])
}

// ShrinkList returns what stands for a list in the manager's cache. The result has the same HashList.
func ShrinkList(list []candorv1alpha1.UrgentVulnerability) []candorv1alpha1.UrgentVulnerability {
	if len(list) == 0 {
		return nil
	}
	return []candorv1alpha1.UrgentVulnerability{{ID: HashList(list), Severity: shrunk}}
}
