// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package trivy

import (
	"fmt"

	"github.com/candor-dev/candor/internal/findings"
	"github.com/candor-dev/candor/internal/findings/provider/packed"
)

// entryReader converts a report's list items to entries. Its read function returns false to skip an item, such as a check that passed.
type entryReader struct {
	list   string
	fields []string
	read   func(item packed.Item) (findings.Entry, bool)
}

var vulnerability = entryReader{
	list:   "vulnerabilities",
	fields: []string{"severity", "vulnerabilityID", "resource", "installedVersion", "fixedVersion", "packagePURL"},
	read: func(item packed.Item) (findings.Entry, bool) {
		return findings.Entry{
			Rank: findings.RankOf(item.Text("severity")), ID: item.Required("vulnerabilityID"), Package: item.Text("resource"),
			Installed: item.Text("installedVersion"), Fixed: item.Text("fixedVersion"), Ecosystem: findings.EcosystemOf(item.Hint("packagePURL")),
		}, true
	},
}

var failedCheck = entryReader{
	list:   "checks",
	fields: []string{"severity", "checkID", "messages", "title", "success"},
	read: func(item packed.Item) (findings.Entry, bool) {
		return findings.Entry{
			Rank: findings.RankOf(item.Text("severity")), ID: item.Required("checkID"), Message: checkMessage(item),
		}, !item.Flag("success")
	},
}

// exposedSecret deliberately skips the match field, which contains part of the secret.
var exposedSecret = entryReader{
	list:   "secrets",
	fields: []string{"severity", "ruleID", "target", "category", "title"},
	read: func(item packed.Item) (findings.Entry, bool) {
		return findings.Entry{
			Rank: findings.RankOf(item.Text("severity")), ID: item.Required("ruleID"), Package: item.Text("target"),
			Message: describeSecret(item.Text("category"), item.Text("title")),
		}, true
	},
}

// describeSecret returns a description of a secret, such as "AWS: AWS Access Key ID".
func describeSecret(category, title string) string {
	if category == "" || category == title {
		return title
	}
	return packed.Clean(category + ": " + title)
}

// readAll returns the valid entries in report. If it skips invalid items, it also returns a Drop that counts them. It returns an error if
// the report has no list of items.
func (r entryReader) readAll(report map[string]any) (entries []findings.Entry, skipped *findings.Drop, err error) {
	list, ok := report[r.list].([]any)
	if !ok {
		return nil, nil, fmt.Errorf("report.%s is missing or not a list", r.list)
	}
	skip := func(i int, problem string) {
		if skipped == nil {
			skipped = &findings.Drop{Reason: findings.DropMalformed, Detail: fmt.Sprintf("report.%s[%d]%s", r.list, i, problem)}
		}
		skipped.Count++
	}
	entries = make([]findings.Entry, 0, len(list))
	for i, item := range list {
		object, ok := item.(map[string]any)
		if !ok {
			skip(i, " is not an object")
			continue
		}
		fields := packed.NewItem(object)
		switch entry, isProblem := r.read(fields); {
		case !isProblem:
		case fields.Problem() != "":
			skip(i, "."+fields.Problem())
		default:
			entries = append(entries, entry)
		}
	}
	return entries, skipped, nil
}

// QuotesSecrets reports whether the messages of a Trivy check can contain a secret. The checks for secrets and for sensitive content in
// ConfigMaps quote each matching line up to a colon or an equals sign, which can come after the secret.
func QuotesSecrets(checkID string) bool {
	id := findings.CanonicalCheckID(checkID)
	return id == "KSV109" || id == "KSV1010"
}

// checkMessage returns a check's first message. If there are no messages, or if they can contain a secret, it returns the check's title.
func checkMessage(item packed.Item) string {
	if first := item.First("messages"); first != "" && !QuotesSecrets(item.Text("checkID")) {
		return first
	}
	return item.Text("title")
}
