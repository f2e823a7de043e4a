// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package ignorelist

import (
	"fmt"
	"regexp"
	"strings"
	"time"
)

const (
	licensesUnsupported  = "licenses are not reported by Candor"
	furtherIDUnsupported = "Trivy reads only the first ID on a line; put each ID on its own line"
)

// A .trivyignore file does not state the kind of an ID, so these patterns recognize the most common ones.
var (
	licenseID = regexp.MustCompile(`^(([AL]?GPL|Apache|BSD|MPL|EPL|CDDL|CC|SSPL|BUSL)-.+|MIT|ISC)$`)
	checkID   = regexp.MustCompile(`(?i)^(AVD-.+|(KSV|KCV|DS)-?\d+)$`)
	// advisoryID tells a further ID on a line from a remark.
	advisoryID = regexp.MustCompile(`(?i)^(CVE|GHSA)-[\w-]+$`)
)

// parseLines reads a .trivyignore file. Like Trivy, it ignores all fields after the ID except exp. Further IDs on a line become
// unsupported rules, so that they are not lost without a warning.
func parseLines(text string) List {
	list := List{Format: FormatTrivy}
	for i, line := range strings.Split(text, "\n") {
		fields := strings.Fields(line)
		if len(fields) == 0 || strings.HasPrefix(fields[0], "#") {
			continue
		}
		rule := Rule{Line: i + 1, ID: fields[0], IsCheck: checkID.MatchString(fields[0])}
		if licenseID.MatchString(rule.ID) {
			rule.Unsupported = licensesUnsupported
		}
		for _, field := range fields[1:] {
			if date, isExpiry := strings.CutPrefix(strings.ToLower(field), "exp:"); isExpiry {
				var err error
				if rule.ExpiresAt, err = time.Parse(time.DateOnly, date); err != nil || rule.ExpiresAt.IsZero() {
					rule.Unsupported = fmt.Sprintf("%.40q must have the form exp:YYYY-MM-DD", field)
				}
				break
			}
		}
		list.Rules = append(list.Rules, rule)
		for _, field := range fields[1:] {
			if strings.HasPrefix(field, "#") {
				break
			}
			if id := strings.Trim(field, ",;"); advisoryID.MatchString(id) || checkID.MatchString(id) {
				list.Rules = append(list.Rules, Rule{Line: i + 1, ID: id, Unsupported: furtherIDUnsupported})
			}
		}
	}
	return list
}
