// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package pullrequest

import (
	"fmt"
	"path"
	"regexp"
	"strings"
	"time"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/findings/pageurl"
	"github.com/candor-dev/candor/internal/fixes/forge"
	"github.com/candor-dev/candor/internal/fixes/imageupdate"
	"github.com/candor-dev/candor/internal/fixes/manifest"
	"github.com/candor-dev/candor/internal/fixes/origin"
	"github.com/candor-dev/candor/internal/lifecycle/fault"
)

// closedPrefix starts the body of a pull request that Candor closed.
const closedPrefix = "<!-- candor closed -->"

// maxListed limits the lists of images and inputs in a body.
const maxListed = 20

// Title returns the title of a pull request, which is also the subject of its commit.
func Title(u *candorv1alpha1.ImageUpdate) string {
	if chart := u.Status.Offer().Chart; chart != nil {
		return chartTitle(chart)
	}
	current, proposed := images(u)
	if current.Tag == proposed.Tag {
		return fmt.Sprintf("Update the digest of %.60s %.80s", plain(path.Base(current.Repository)), plain(proposed.Tag))
	}
	return fmt.Sprintf("Update %.60s to %.80s", plain(path.Base(current.Repository)), plain(proposed.Tag))
}

func plain(text string) string { return unsafeInBranch.ReplaceAllString(text, "-") }

// CommitMessage returns the message of the commit. Candor recognizes its own commits by their last line. signOff can be nil.
func CommitMessage(title, branch string, signOff *forge.Author) string {
	trailers := branchTrailer(branch)
	if signOff != nil {
		trailers = signOffTrailer(signOff) + "\n" + trailers
	}
	return subjectOf(title) + "\n\n" + trailers
}

func subjectOf(title string) string {
	if runes := []rune(title); len(runes) > maxLine {
		return strings.TrimRight(string(runes[:maxLine]), " .-/(") // a subject must not end with a period either
	}
	return title
}

func signOffTrailer(author *forge.Author) string {
	return fmt.Sprintf("Signed-off-by: %s <%s>", author.Name, author.Email)
}

// IsOwnCommit reports whether a message is the result of CommitMessage.
func IsOwnCommit(message, branch string) bool {
	message = strings.TrimSpace(message)
	return strings.HasSuffix(message, "\n"+branchKey+branch) || strings.HasSuffix(message, "\n"+branchTrailer(branch))
}

const branchKey = "Candor-Branch: "

// branchTrailer keeps the end of a long name, which has the hash.
func branchTrailer(branch string) string {
	return branchKey + branch[max(len(branchKey)+len(branch)-maxLine, 0):]
}

// code formats untrusted text as inline code, in which Git servers render no links, mentions, references or HTML.
func code(text string) string {
	return "`" + strings.ReplaceAll(fault.OneLine(text, 300), "`", "'") + "`"
}

// Description has the facts that a pull request states.
type Description struct {
	Update *candorv1alpha1.ImageUpdate
	// Workloads lists the workloads whose Findings the change concerns, such as "Deployment/web".
	Workloads []string
	// Origin is nil if Candor searched the repository's paths.
	Origin              *origin.Origin
	Edit                manifest.Result
	OmitVulnerabilities bool
	// Base is the target branch. Cluster can be empty. Owner identifies the namespace and cluster that can close the pull request.
	Base, Cluster, Owner string
	// Page is the address of the shared page. It can be empty. A repository that omits vulnerabilities gets no links.
	Page pageurl.Base
	// Explanation is an LLM's passage about the running image. It can be empty.
	Explanation string
	// Others lists the pull requests from users and other tools.
	Others []Other
	// Merge is the policy's fixes.merge. It can be nil.
	Merge *candorv1alpha1.MergePolicy
}

// Body returns the description of a pull request in Markdown.
func Body(d Description) string {
	var b strings.Builder
	d.writeObjections(&b)
	d.writeMerger(&b)
	d.writeSummary(&b)

	if chart := d.Update.Status.Offer().Chart; chart != nil {
		d.writeChartChange(&b, chart)
	} else {
		d.writeImageChange(&b)
	}

	d.writeRunning(&b)
	d.writeWarnings(&b)
	writeLaterRelease(&b, d.Update)
	d.writeVulnerabilities(&b)
	d.writeExplanation(&b)
	d.writeFooter(&b)
	return b.String()
}

// writeImageChange states what the scan has compared, and what the renderings have shown.
func (d Description) writeImageChange(b *strings.Builder) {
	current, proposed := images(d.Update)
	fmt.Fprintf(b, "The cluster's scanner compared two images of %s.\n\n- Running: %s\n- Proposed: %s\n",
		code(current.Repository), code(current.Version()), code(proposed.Version()))
	writeRelease(b, d.Update)
	d.writePlace(b)
	writeLargeSteps(b, d.Update)

	if d.Edit.IsVerified {
		b.WriteString("\nCandor rendered the manifests before and after this change. The affected containers get the proposed image, " +
			"and nothing else changes but other uses of the image and its version.\n")
	} else {
		b.WriteString("\n**This change was not verified.** Check that the workload uses the changed value, " +
			"and which other images use it.\n")
	}
	if len(d.Edit.Companions) > 0 {
		b.WriteString("\n**These images get the same tag.** The comparison includes them:\n\n")
		writeList(b, d.Edit.Companions)
	}
	if len(d.Edit.Siblings) > 0 {
		b.WriteString("\n**These images of the same publisher keep the old tag.** If they belong to one release, update them together:\n\n")
		writeList(b, d.Edit.Siblings)
	}
	d.writeNotCompared(b, d.Update.Status.Offer())
	if len(d.Edit.Omitted) > 0 {
		b.WriteString("\nThe renderings lacked these inputs:\n\n")
		writeList(b, d.Edit.Omitted)
	}
}

// quoteFirst formats the first items as code, and counts the rest.
func quoteFirst[T any](items []T, limit int) []string {
	var quoted []string
	for _, item := range items[:min(len(items), limit)] {
		quoted = append(quoted, code(fmt.Sprint(item)))
	}

	if more := len(items) - limit; more > 0 {
		quoted = append(quoted, fmt.Sprintf("%d more", more))
	}
	return quoted
}

// writeList needs at least one item.
func writeList[T any](b *strings.Builder, items []T) {
	fmt.Fprintf(b, "- %s\n", strings.Join(quoteFirst(items, maxListed), "\n- "))
}

func (d Description) writePlace(b *strings.Builder) {
	fmt.Fprintf(b, "- Namespace: %s\n", code(d.Update.Namespace))
	if len(d.Workloads) > 0 {
		fmt.Fprintf(b, "- Workloads: %s\n", describeWorkloads(d.Workloads))
	}
	if d.Cluster != "" {
		fmt.Fprintf(b, "- Cluster: %s\n", code(d.Cluster))
	}
	if d.Page != "" && !d.OmitVulnerabilities {
		fmt.Fprintf(b, "- Findings: [open in Candor](%s)\n", d.Page.Images(d.Update.Namespace))
	}
	o := d.Origin
	switch {
	case o != nil && o.Kind == origin.KindApplication:
		fmt.Fprintf(b, "- Origin: Argo CD Application %s\n", code(o.Namespace+"/"+o.Name))
	case o != nil:
		fmt.Fprintf(b, "- Origin: Flux %s %s\n", o.Kind, code(o.Namespace+"/"+o.Name))
	case len(d.Edit.Roots) > 0:
		fmt.Fprintf(b, "- Origin: %s\n", code(strings.Join(d.Edit.Roots, ", ")))
	}
}

func describeWorkloads(workloads []string) string {
	const maxWorkloads = 10
	return strings.Join(quoteFirst(workloads, maxWorkloads), ", ")
}

func (d Description) writeWarnings(b *strings.Builder) {
	d.writeOthers(b)
	if cause := explainSharing(d.Edit, d.Origin); cause != "" {
		fmt.Fprintf(b, "\n**Other environments can change too**, because %s.\n", cause)
	}
	if o := d.Origin; o != nil && o.Git.Branch != "" && o.Git.Branch != d.Base {
		fmt.Fprintf(b, "\nThe origin deploys the branch %s, so the change takes effect only when it reaches that branch.\n", code(o.Git.Branch))
	}
	d.writeRollout(b)
}

// writeFooter ends a body.
func (d Description) writeFooter(b *strings.Builder) {
	d.writeLimits(b)
	subject := "version"
	if p := d.Update.Status.Offer(); declineOf(d.Update, p.Version(), p.Digest) != p.Version() {
		subject = "digest"
	}
	if NeedsDraft(d.Update) {
		b.WriteString("Candor opened this pull request as a draft. To accept the trade-off, mark it as ready.\n\n" + tradeOffMarker + "\n\n")
		if added := d.Update.Status.Offer().Added; added != nil {
			b.WriteString(additionsMarker(added, d.OmitVulnerabilities) + "\n\n")
		}
	}
	b.WriteString(d.updateMarker())
	b.WriteString("If you close or revert this pull request, Candor does not propose this " + subject + " again. " +
		"If you commit to it or edit the text above, Candor leaves it alone.\n\n" + ownerMarker(d.Owner))
}

const ownerPrefix = "<!-- candor owner "

func ownerMarker(owner string) string { return ownerPrefix + owner + " -->" }

// IsOwnBody reports whether a body was written for the given owner.
func IsOwnBody(body, owner string) bool {
	own, _ := splitBody(body)
	return strings.HasSuffix(own, ownerMarker(owner))
}

// ownerLine cannot match text from a report, which never starts a line.
var ownerLine = regexp.MustCompile(`(?m)^` + ownerPrefix + `\S* -->`)

// splitBody returns a body up to the end of its owner marker, and the text that a bot or a user has appended.
func splitBody(body string) (own, appended string) {
	at := ownerLine.FindStringIndex(body)
	if at == nil {
		return body, ""
	}
	return body[:at[1]], body[at[1]:]
}

// KeepAppended returns a new body with the text that was appended to the previous one.
func KeepAppended(body, previous string) string {
	_, appended := splitBody(previous)
	return body + appended
}

// ClosedBody returns the body with a note about why Candor closed the pull request.
func ClosedBody(body, cause string, now time.Time) string {
	return fmt.Sprintf("%s\n\n**Candor closed this pull request at %s, because %s.**\n\n%s", closedPrefix, now.UTC().Format(time.RFC3339), cause, body)
}

// markerLine matches the lines by which Candor recognizes its own descriptions.
var markerLine = regexp.MustCompile(`(?m)^<!-- candor .* -->`)

// RetractedBody returns a body that has a later scan's verdict instead of the recommendation. A reader could otherwise apply the change by hand.
func RetractedBody(body, verdict string, omitVulnerabilities bool) string {
	text := "Do not apply this change."
	if !omitVulnerabilities {
		text += " " + code(verdict)
	}
	return replaceText(body, text)
}

// replaceText keeps only the markers of a body, and what others have appended.
func replaceText(body, text string) string {
	own, appended := splitBody(body)
	return strings.Join(append([]string{text}, markerLine.FindAllString(own, -1)...), "\n\n") + appended
}

// IsClosedBody reports whether a body is the result of ClosedBody.
func IsClosedBody(body string) bool { return strings.HasPrefix(body, closedPrefix) }

// writeOthers names the other pull requests that are an alternative.
func (d Description) writeOthers(b *strings.Builder) {
	for _, other := range d.Others {
		if c := imageupdate.VerdictOn(d.Update, &other); c != nil && c.Verdict.IsGain() {
			fmt.Fprintf(b, "\nPull request %s changes the same value. Candor recommends this one instead.\n", other.URL)
		}
	}
}
