// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package forge

import (
	"context"
	"encoding/base64"
	"errors"
	"fmt"
	"log/slog"
	"net/http"
	"slices"
	"strings"
	"time"

	gitlab "gitlab.com/gitlab-org/api/client-go/v3"
	"golang.org/x/time/rate"
	"k8s.io/utils/ptr"
)

var gitLabServer = Server{
	HasSubgroups: true, publicHost: "gitlab.com", defaultURL: "https://gitlab.com", apiPath: "/api/v4",
	connect: newGitLab, advise: adviseOnGitLab,
	checkCredentials: func(ctx context.Context, t *transport) error {
		_, err := t.get(ctx, "user")
		return err
	},
}

// gitLabDraft is the prefix of a title that makes a merge request a draft.
const gitLabDraft = "Draft: "

func adviseOnGitLab(f failure) string {
	isForbidden, isInvalid := f.Status == http.StatusForbidden, f.Status == http.StatusBadRequest
	hasNoReason := f.Message == "" || f.Message == "403 Forbidden"
	switch {
	case f.mentions("moved projects"):
		return RemedyMoved
	case isInvalid && f.mentions("source_branch does not exist"):
		return "GitLab does not see the new branch yet. Candor will retry."
	case isForbidden && f.mentions("higher privileges"):
		return "Store a token with the scope api in Secret " + f.options.Secret + "."
	case isForbidden && f.mentions("not allowed to push"):
		return adviseRole(f.options) + " " + remedyBranch
	case isForbidden && hasNoReason:
		return adviseRole(f.options)
	case f.writesTo("/repository/commits") && f.mentions("commit message", "sign-off", "signoff"):
		return remedyMessage
	case f.writesTo("/repository/commits") && f.mentions("branch name"):
		return remedyBranch
	default:
		return ""
	}
}

func adviseRole(o Options) string {
	return "The token in Secret " + o.Secret + " needs at least the role Developer in the project."
}

type gitLab struct {
	options Options
	client  *gitlab.Client
	project string
}

func newGitLab(t *transport) (Repository, error) {
	o := t.options
	t.token = "" // the client sends it in GitLab's own header
	client, err := gitlab.NewClient(o.Token, gitlab.WithBaseURL(t.api.String()), gitlab.WithHTTPClient(t.newClient()),
		// The caller schedules retries. Otherwise, the client would block, and could repeat a write.
		gitlab.WithoutRetries(), gitlab.WithCustomLimiter(rate.NewLimiter(rate.Inf, 0)),
		gitlab.WithURLWarningLogger(slog.New(slog.DiscardHandler)))
	return &gitLab{options: o, client: client, project: o.Owner + "/" + o.Name}, err
}

func (g *gitLab) GetBranch(ctx context.Context, name string) (Commit, error) {
	branch, _, err := g.client.Branches.GetBranch(g.project, name, gitlab.WithContext(ctx))
	if err != nil {
		return Commit{}, err
	}
	if branch == nil || branch.Commit == nil {
		return Commit{}, ErrUnexpectedResponse
	}
	return Commit{ID: branch.Commit.ID, Message: branch.Commit.Message}, nil
}

func (g *gitLab) getProject(ctx context.Context) (*gitlab.Project, error) {
	project, _, err := g.client.Projects.GetProject(g.project, nil, gitlab.WithContext(ctx))
	switch {
	case err != nil:
		return nil, err
	case project != nil && project.DefaultBranch != "":
		return project, nil
	case project != nil && project.ID != 0: // GitLab omits the default branch for a user who cannot read the code
		return nil, &DeniedError{Cause: "the token can see " + g.project + " but not its code, as with the role Guest", Remedy: adviseRole(g.options)}
	default:
		return nil, ErrUnexpectedResponse
	}
}

func (g *gitLab) CheckAccess(ctx context.Context) (bool, error) {
	project, err := g.getProject(ctx)
	if err != nil {
		return false, err
	}
	switch role := highestRole(project); {
	case project.Archived:
		return false, archived(g.options)
	case role != gitlab.NoPermissions && role < gitlab.DeveloperPermissions:
		return false, &DeniedError{Cause: "GitLab shows only a role below Developer in " + g.project, Remedy: adviseRole(g.options)}
	default:
		return isPrivateOnGitLab(project), nil
	}
}

// highestRole returns the highest role that the user can have in a project, or none if the response shows no membership. It includes the
// groups that were invited to the project, because GitLab does not show whether the user is in one of them.
func highestRole(project *gitlab.Project) gitlab.AccessLevelValue {
	role := gitlab.NoPermissions
	if p := project.Permissions; p != nil && p.ProjectAccess != nil {
		role = p.ProjectAccess.AccessLevel
	}
	if p := project.Permissions; p != nil && p.GroupAccess != nil {
		role = max(role, p.GroupAccess.AccessLevel)
	}
	if role == gitlab.NoPermissions {
		return role
	}
	for _, group := range project.SharedWithGroups {
		role = max(role, gitlab.AccessLevelValue(group.GroupAccessLevel))
	}
	return role
}

func (g *gitLab) GetDefaultBranch(ctx context.Context) (string, error) {
	project, err := g.getProject(ctx)
	if err != nil {
		return "", err
	}
	return project.DefaultBranch, nil
}

func (g *gitLab) IsPrivate(ctx context.Context) (bool, error) {
	project, err := g.getProject(ctx)
	if err != nil {
		return false, err
	}
	return isPrivateOnGitLab(project), nil
}

func isPrivateOnGitLab(p *gitlab.Project) bool {
	return p.Visibility == gitlab.PrivateVisibility || p.Visibility == gitlab.InternalVisibility
}

func (g *gitLab) GetHead(ctx context.Context, branch string) (string, error) {
	head, err := g.GetBranch(ctx, branch)
	return head.ID, err
}

func (g *gitLab) ListDirectory(ctx context.Context, commit string, directory File) ([]File, error) {
	options := &gitlab.ListTreeOptions{Ref: &commit, ListOptions: gitlab.ListOptions{Pagination: "keyset", PerPage: 100}}
	if directory.Path != "" {
		options.Path = &directory.Path
	}
	var files []File
	for next := ""; len(files) <= maxEntries; {
		nodes, response, err := g.client.Repositories.ListTree(g.project, options, gitlab.WithContext(ctx), gitlab.WithKeysetPaginationParameters(next))
		if err != nil {
			return nil, err
		}
		for _, n := range nodes {
			files = append(files, File{Path: n.Path, ID: n.ID, Mode: n.Mode})
		}
		next = response.NextLink
		if next == "" || len(nodes) == 0 {
			return files, nil
		}
	}
	return nil, ErrTooManyFiles
}

func (g *gitLab) ReadFile(ctx context.Context, file File) ([]byte, error) {
	content, _, err := g.client.Repositories.RawBlobContent(g.project, file.ID, gitlab.WithContext(ctx))
	return content, err
}

func (g *gitLab) CreateBranch(ctx context.Context, c Change) (string, error) {
	options := &gitlab.CreateCommitOptions{Branch: &c.Branch, StartSHA: &c.BaseCommit, CommitMessage: &c.Message}
	if c.Author != nil {
		options.AuthorName = &c.Author.Name
		options.AuthorEmail = &c.Author.Email
	}
	for _, f := range c.Files {
		options.Actions = append(options.Actions, &gitlab.CommitActionOptions{
			Action: new(gitlab.FileUpdate), FilePath: &f.Path, Encoding: new("base64"), Content: new(base64.StdEncoding.EncodeToString(f.Content)),
		})
	}
	commit, _, err := g.client.Commits.CreateCommit(g.project, options, gitlab.WithContext(ctx))
	// GitLab gives the same response for an archived project, a low role and a protected name.
	if refusal, isRefusal := errors.AsType[*Error](err); isRefusal && refusal.Status == http.StatusForbidden {
		_, accessErr := g.CheckAccess(ctx)
		if denied, isDenied := errors.AsType[*DeniedError](accessErr); isDenied {
			refusal.Remedy = denied.Remedy
		}
	}
	if err != nil {
		return "", err
	}
	return commit.ID, nil
}

func (g *gitLab) FindPullRequest(ctx context.Context, base, branch string) (*PullRequest, error) {
	list, _, err := g.client.MergeRequests.ListProjectMergeRequests(g.project, &gitlab.ListProjectMergeRequestsOptions{
		State: new("all"), SourceBranch: &branch, TargetBranch: &base, ListOptions: gitlab.ListOptions{PerPage: 100},
	}, gitlab.WithContext(ctx))
	for _, m := range list {
		if m.SourceProjectID == m.TargetProjectID { // a fork can have a branch with the same name
			return fromGitLab(&gitlab.MergeRequest{BasicMergeRequest: *m}, nil, nil)
		}
	}
	return nil, err
}

func (g *gitLab) GetPullRequest(ctx context.Context, number int64) (*PullRequest, error) {
	return fromGitLab(g.client.MergeRequests.GetMergeRequest(g.project, number, nil, gitlab.WithContext(ctx)))
}

func (g *gitLab) CreatePullRequest(ctx context.Context, p NewPullRequest) (*PullRequest, error) {
	return fromGitLab(g.client.MergeRequests.CreateMergeRequest(g.project, &gitlab.CreateMergeRequestOptions{
		TargetBranch: &p.Base, SourceBranch: &p.Branch, Title: new(p.titleWith(gitLabDraft)), Description: &p.Body, RemoveSourceBranch: new(true),
	}, gitlab.WithContext(ctx)))
}

// maxGitLabBody is the default length of the longest description, in bytes.
const maxGitLabBody = 1 << 20

func (g *gitLab) UpdatePullRequest(ctx context.Context, number int64, state State, body string) (*PullRequest, error) {
	if len(body) > maxGitLabBody {
		body = strings.ToValidUTF8(body[:maxGitLabBody], "")
	}

	update := &gitlab.UpdateMergeRequestOptions{StateEvent: map[State]*string{Open: new("reopen"), Closed: new("close")}[state], Description: &body}
	return fromGitLab(g.client.MergeRequests.UpdateMergeRequest(g.project, number, update, gitlab.WithContext(ctx)))
}

func (g *gitLab) ListPullRequests(ctx context.Context, base string, state State) ([]*PullRequest, error) {
	filter := &gitlab.ListProjectMergeRequestsOptions{State: new("opened")}
	if base != "" {
		filter.TargetBranch = &base
	}
	if state == Closed { // "closed" would omit the merged ones
		filter.State, filter.OrderBy = new("all"), new("updated_at")
	}

	return listLatest(func(number, size int) ([]*PullRequest, error) {
		filter.Page, filter.PerPage = int64(number), int64(size)
		list, _, err := g.client.MergeRequests.ListProjectMergeRequests(g.project, filter, gitlab.WithContext(ctx))

		pulls := make([]*PullRequest, len(list))
		for i, m := range list {
			pull, _ := fromGitLab(&gitlab.MergeRequest{BasicMergeRequest: *m}, nil, nil)
			if m.SourceProjectID == m.TargetProjectID && (pull.State == Open) == (state == Open) {
				pulls[i] = pull
			}
		}
		return pulls, err
	})
}

// MayWrite includes the roles that a user has through a group.
func (g *gitLab) MayWrite(ctx context.Context, author User) (bool, error) {
	member, _, err := g.client.ProjectMembers.GetInheritedProjectMember(g.project, author.ID, gitlab.WithContext(ctx))
	if IsNotFound(err) { // the user is no member
		return false, nil
	}
	return member != nil && member.AccessLevel >= gitlab.DeveloperPermissions, err
}

func (g *gitLab) listChanges(ctx context.Context, number int64) ([]*gitlab.MergeRequestDiff, error) {
	page := &gitlab.ListMergeRequestDiffsOptions{ListOptions: gitlab.ListOptions{PerPage: diffPageSize}}
	files, _, err := g.client.MergeRequests.ListMergeRequestDiffs(g.project, number, page, gitlab.WithContext(ctx))
	return files, err
}

func (g *gitLab) ListChangedFiles(ctx context.Context, number int64) ([]string, error) {
	files, err := g.listChanges(ctx, number)
	return listPaths(files, func(file *gitlab.MergeRequestDiff) string { return file.NewPath }), err
}

func (g *gitLab) ListChangedLines(ctx context.Context, pull *PullRequest) ([]string, error) {
	files, err := g.listChanges(ctx, pull.Number)
	if err != nil {
		return nil, err
	}

	var patches []string
	for _, file := range files {
		if file.NewFile || file.DeletedFile || file.RenamedFile || file.AMode != file.BMode {
			return nil, nil
		}
		patches = append(patches, file.Diff)
	}
	return parsePatches(patches), nil
}

// GetChecks reads the merge request, because its pipeline can run on a merge commit instead of the branch.
func (g *gitLab) GetChecks(ctx context.Context, pull *PullRequest) (Checks, error) {
	m, _, err := g.client.MergeRequests.GetMergeRequest(g.project, pull.Number, nil, gitlab.WithContext(ctx))
	if err != nil || (m.HeadPipeline == nil && m.SHA == pull.Commit) {
		return Checks{}, err
	}

	// GitLab shows the previous commit's pipeline until it has created the next one.
	isCurrent, err := g.testsCommit(ctx, m.HeadPipeline, pull)
	if !isCurrent {
		return Checks{IsPending: true}, err
	}
	return summarize([]result{{"pipeline", m.HeadPipeline.Status}}), nil
}

// testsCommit reports whether a pipeline runs on a pull request's commit, or on the result of merging it.
func (g *gitLab) testsCommit(ctx context.Context, pipeline *gitlab.Pipeline, pull *PullRequest) (bool, error) {
	switch {
	case pipeline == nil:
		return false, nil
	case pipeline.SHA == pull.Commit:
		return true, nil
	case pipeline.Ref != fmt.Sprintf("refs/merge-requests/%d/merge", pull.Number):
		return false, nil
	}

	merge, _, err := g.client.Commits.GetCommit(g.project, pipeline.SHA, nil, gitlab.WithContext(ctx))
	return err == nil && slices.Contains(merge.ParentIDs, pull.Commit), err
}

func (g *gitLab) HasChangeRequest(ctx context.Context, number int64) (bool, error) {
	reviewers, _, err := g.client.MergeRequests.GetMergeRequestReviewers(g.project, number, gitlab.WithContext(ctx))
	return slices.ContainsFunc(reviewers, func(r *gitlab.MergeRequestReviewer) bool { return r.State == "requested_changes" }), err
}

func (g *gitLab) AddLabels(ctx context.Context, number int64, labels []string) error {
	update := &gitlab.UpdateMergeRequestOptions{AddLabels: new(gitlab.LabelOptions(labels))}
	_, _, err := g.client.MergeRequests.UpdateMergeRequest(g.project, number, update, gitlab.WithContext(ctx))
	return err
}

func (g *gitLab) ListComments(ctx context.Context, number int64) ([]string, error) {
	page := &gitlab.ListMergeRequestNotesOptions{ListOptions: gitlab.ListOptions{PerPage: pageSize}}
	comments, _, err := g.client.Notes.ListMergeRequestNotes(g.project, number, page, gitlab.WithContext(ctx))
	var texts []string
	for _, comment := range slices.Backward(comments) {
		texts = append(texts, comment.Body)
	}
	return texts, err
}

func (g *gitLab) AddComment(ctx context.Context, number int64, text string) error {
	note := &gitlab.CreateMergeRequestNoteOptions{Body: &text}
	_, _, err := g.client.Notes.CreateMergeRequestNote(g.project, number, note, gitlab.WithContext(ctx))
	return err
}

func fromGitLab(m *gitlab.MergeRequest, _ *gitlab.Response, err error) (*PullRequest, error) {
	if err != nil {
		return nil, err
	}

	author := ptr.Deref(m.Author, gitlab.BasicUser{})
	return &PullRequest{
		Number: m.IID, URL: m.WebURL, Title: m.Title, Body: m.Description, State: stateOf(m.State == "closed", m.State == "merged"),
		Commit: m.SHA, Branch: m.SourceBranch, Base: m.TargetBranch, IsDraft: m.Draft, MayConflict: m.HasConflicts,
		Author: User{ID: author.ID, Login: author.Username}, UpdateTime: ptr.Deref(m.UpdatedAt, time.Time{}),
	}, nil
}
