// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package trivy

import (
	"fmt"
	"slices"

	"github.com/candor-dev/candor/internal/findings"
	"github.com/candor-dev/candor/internal/findings/provider/untrusted"
)

// entryReader converts a report's list items to entries. Its read function returns false to skip an item, such as a check that passed.
type entryReader struct {
	list   string
	fields []string
	read   func(item untrusted.Item) (findings.Entry, bool)
}

var vulnerability = entryReader{
	list: "vulnerabilities",
	fields: []string{
		"severity", "score", "vulnerabilityID", "resource", "installedVersion", "fixedVersion", "packagePURL", "class", "packagePath", "target",
		"title",
	},
	read: func(item untrusted.Item) (findings.Entry, bool) {
		rank, isScored := rateVulnerability(item)
		entry := findings.Entry{
			Rank: rank, IsScored: isScored,
			ID: item.Required("vulnerabilityID"), Package: item.Text("resource"),
			Installed: item.Text("installedVersion"), Fixed: item.Text("fixedVersion"), Ecosystem: findings.EcosystemOf(item.Hint("packagePURL")),
			Title: findings.Clean(item.Hint("title"), findings.MaxTitleBytes),
		}
		entry.Part, entry.File = locatePackage(item, entry.Ecosystem)
		return entry, true
	},
}

// rateVulnerability returns a vulnerability's severity. If there is none, it returns the CVSS v3 rating of the score.
func rateVulnerability(item untrusted.Item) (rank findings.Rank, isScored bool) {
	if severity := item.Text("severity"); severity != "" && severity != findings.Unknown.String() {
		return findings.RankOf(severity), false
	}
	rank = rateScore(item.Number("score"))
	return rank, rank != findings.Unknown
}

func rateScore(score float64) findings.Rank {
	switch {
	case score <= 0 || score > 10:
		return findings.Unknown
	case score < 4:
		return findings.Low
	case score < 7:
		return findings.Medium
	case score < 9:
		return findings.High
	default:
		return findings.Critical
	}
}

// groupTargets lists the targets under which Trivy groups the installed packages of a language. They are not files.
var groupTargets = []string{"Conda", "Java", "Node.js", "Python", "Ruby"}

// locatePackage returns the part of the image and the file that a vulnerable package is in. Trivy Operator writes the class and the paths
// only if they are among its additionalVulnerabilityReportFields.
func locatePackage(item untrusted.Item, ecosystem findings.Ecosystem) (findings.Part, string) {
	class, path, target := item.Hint("class"), item.Hint("packagePath"), item.Hint("target")
	switch {
	case class == "os-pkgs" || ecosystem.IsOS():
		return findings.PartOS, ""
	case path != "" || slices.Contains(groupTargets, target):
		return findings.PartApplication, untrusted.Clean(path)
	case class == "lang-pkgs" || ecosystem != findings.EcosystemUnknown:
		return findings.PartApplication, untrusted.Clean(target)
	default:
		return findings.PartUnknown, ""
	}
}

var failedCheck = entryReader{
	list:   "checks",
	fields: []string{"severity", "checkID", "messages", "title", "success"},
	read: func(item untrusted.Item) (findings.Entry, bool) {
		return findings.Entry{
			Rank: findings.RankOf(item.Text("severity")), ID: item.Required("checkID"), Message: checkMessage(item),
			Title: findings.Clean(item.Hint("title"), findings.MaxTitleBytes),
		}, !item.Flag("success")
	},
}

// exposedSecret deliberately skips the match field, which contains part of the secret.
var exposedSecret = entryReader{
	list:   "secrets",
	fields: []string{"severity", "ruleID", "target", "category", "title"},
	read: func(item untrusted.Item) (findings.Entry, bool) {
		return findings.Entry{
			Rank: findings.RankOf(item.Text("severity")), ID: item.Required("ruleID"), Package: item.Text("target"),
			Message: describeSecret(item.Text("category"), item.Text("title")),
			Title:   findings.Clean(item.Hint("title"), findings.MaxTitleBytes),
		}, true
	},
}

// describeSecret returns a description of a secret, such as "AWS: AWS Access Key ID".
func describeSecret(category, title string) string {
	if category == "" || category == title {
		return title
	}
	return untrusted.Clean(category + ": " + title)
}

// readAll returns the valid entries in list. If it skips invalid items, it also returns a Drop that counts them.
func (r entryReader) readAll(list []any) (entries []findings.Entry, skipped *findings.Drop) {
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
		fields := untrusted.NewItem(object)
		switch entry, isProblem := r.read(fields); {
		case !isProblem:
		case fields.Problem() != "":
			skip(i, "."+fields.Problem())
		default:
			entries = append(entries, entry)
		}
	}
	return entries, skipped
}

// QuotesSecrets reports whether the messages of a Trivy check can contain a secret. The checks for secrets and for sensitive content in
// ConfigMaps quote each matching line up to a colon or an equals sign, which can come after the secret.
func QuotesSecrets(checkID string) bool {
	id := findings.CanonicalCheckID(checkID)
	return id == "KSV109" || id == "KSV1010"
}

// checkMessage returns a check's first message. If there are no messages, or if they can contain a secret, it returns the check's title.
func checkMessage(item untrusted.Item) string {
	if first := item.First("messages"); first != "" && !QuotesSecrets(item.Text("checkID")) {
		return first
	}
	return item.Text("title")
}
