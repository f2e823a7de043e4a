// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package gitops

import (
	"fmt"
	"path"
	"strings"
	"time"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/fault"
	"github.com/candor-dev/candor/internal/fixes/manifest"
)

// closedPrefix starts the body of a pull request that Candor closed.
const closedPrefix = "<!-- candor closed -->"

// Title returns the title of a pull request, which is also the subject of its commit.
func Title(q manifest.Query) string {
	plain := func(text string) string { return unsafeInBranch.ReplaceAllString(text, "-") }
	if q.Current.Tag == q.Proposed.Tag {
		return fmt.Sprintf("Update the digest of %.60s %.80s", plain(path.Base(q.Current.Repository)), plain(q.Proposed.Tag))
	}
	return fmt.Sprintf("Update %.60s to %.80s", plain(path.Base(q.Current.Repository)), plain(q.Proposed.Tag))
}

// CommitMessage returns the message of the commit. Candor recognizes its own commits by their last line.
func CommitMessage(q manifest.Query, branch string) string {
	return Title(q) + "\n\nCandor-Branch: " + branch
}

// IsOwnCommit reports whether a message is the result of CommitMessage.
func IsOwnCommit(message, branch string) bool {
	return strings.HasSuffix(strings.TrimSpace(message), "\nCandor-Branch: "+branch)
}

// code formats untrusted text as inline code, in which Git servers render no links, mentions, references or HTML.
func code(text string) string {
	return "`" + strings.ReplaceAll(fault.OneLine(text, 300), "`", "'") + "`"
}

// Body returns the description of a pull request in Markdown. The owner identifies the namespace and cluster that can close it.
func Body(u *candorv1alpha1.ImageUpdate, repo *candorv1alpha1.GitOpsRepo, cluster, owner string) string {
	var b strings.Builder
	q, p := NewQuery(u, repo), u.Status.Proposal
	fmt.Fprintf(&b, "The cluster's scanner compared two images of %s.\n\n- Running: %s\n- Proposed: %s\n- Namespace: %s\n",
		code(q.Current.Repository), code(q.Current.Version()), code(q.Proposed.Version()), code(u.Namespace))
	if cluster != "" {
		fmt.Fprintf(&b, "- Cluster: %s\n", code(cluster))
	}
	for i, set := range []*candorv1alpha1.VulnerabilitySet{p.Removed, p.Remaining, p.Added} {
		if set == nil {
			set = &candorv1alpha1.VulnerabilitySet{}
		}
		fmt.Fprintf(&b, "\n### %s vulnerabilities: %d\n", []string{"Removed", "Remaining", "Added"}[i], set.Total)
		if set.Total == 0 || repo.OmitVulnerabilities {
			continue
		}
		s := set.BySeverity
		fmt.Fprintf(&b, "\n%d critical, %d high, %d medium, %d low, %d unknown. With known exploits: %d.\n\n",
			s.Critical, s.High, s.Medium, s.Low, s.Unknown, set.Exploited)
		for _, v := range set.Top {
			line := "- " + code(v.Severity) + " " + code(v.ID)
			if v.Package != "" {
				line += " in " + code(v.Package)
			}
			if v.Exploited {
				line += ", **exploited**"
			}
			b.WriteString(line + "\n")
		}
		if more := int(set.Total) - len(set.Top); more > 0 {
			fmt.Fprintf(&b, "- %d more\n", more)
		}
	}
	b.WriteString("\n---\n\nThe lists contain only the vulnerabilities that the scanner reports. Its filters, such as `trivy.severity` and " +
		"`trivy.ignoreUnfixed`, also hide added ones.\n\n")
	b.WriteString("A scan does not show that the application works with the new image. If you close this pull request, Candor does " +
		"not propose this tag again. If you commit to it or edit it, Candor leaves it alone.\n\n" + ownerMarker(owner))
	return b.String()
}

func ownerMarker(owner string) string { return "<!-- candor owner " + owner + " -->" }

// IsOwnBody reports whether a body was written for the given owner.
func IsOwnBody(body, owner string) bool {
	return strings.HasSuffix(strings.TrimSpace(body), ownerMarker(owner))
}

// ClosedBody returns the body with a note about why Candor closed the pull request.
func ClosedBody(body, cause string, now time.Time) string {
	return fmt.Sprintf("%s\n\n**Candor closed this pull request at %s, because %s.**\n\n%s", closedPrefix, now.UTC().Format(time.RFC3339), cause, body)
}

// IsClosedBody reports whether a body is the result of ClosedBody.
func IsClosedBody(body string) bool { return strings.HasPrefix(body, closedPrefix) }
