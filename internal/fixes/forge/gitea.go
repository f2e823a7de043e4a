// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package forge

import (
	"bytes"
	"cmp"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"net/http"
	"net/url"
	"path"
	"slices"
	"strings"
	"time"

	"github.com/candor-dev/candor/internal/egress"
)

var giteaServer = Server{
	publicHost: "codeberg.org", apiPath: "/api/v1", connect: newGitea, advise: adviseOnGitea,
	checkCredentials: func(ctx context.Context, t *transport) error {
		_, err := t.get(ctx, "repos/search?limit=1") // reading the user would need another scope
		return err
	},
}

// giteaDraft is the prefix of a title that makes a pull request a draft.
const giteaDraft = "WIP: "

// maxPushAge is how long a push shows that a user may write. It covers a pull request that stays open for weeks, and then its trial.
const maxPushAge = 90 * 24 * time.Hour

// activityPageSize and maxActivityPages limit a search for a push.
const activityPageSize, maxActivityPages = 50, 20

func adviseOnGitea(f failure) string {
	isForbidden := f.Status == http.StatusForbidden
	switch {
	case f.Status == http.StatusLocked:
		return remedyArchived
	case isForbidden && f.mentions("scope"):
		return "Store a token with the scopes write:repository and write:issue in Secret " + f.options.Secret + "."
	case isForbidden && f.mentions("permission to write"):
		return adviseWriteAccess(f.options)
	case isForbidden && f.writesTo("/contents") && f.mentions("protected"):
		return remedyBranch
	case f.Status == http.StatusInternalServerError && f.writesTo("/contents"):
		return "Gitea can respond with status 500 if a rule protects the branch's name, or if another branch has the name of its directory. " +
			"In those cases, set fixes.rules.branchPrefix. Candor will retry."
	default:
		return ""
	}
}

type gitea struct {
	options Options
	client  *http.Client
	// url is the repository's URL in the API.
	url string
}

func newGitea(t *transport) (Repository, error) {
	return &gitea{options: t.options, client: t.newClient(), url: t.api.JoinPath("repos", t.options.Owner, t.options.Name).String()}, nil
}

// send sends `in` as JSON unless it is nil, and decodes the response into `out`. An io.Writer gets the response as it is, and
// an *int gets its status.
func (g *gitea) send(ctx context.Context, method, resource string, in, out any) error {
	var body io.Reader
	if in != nil {
		encoded, err := json.Marshal(in)
		if err != nil {
			return err
		}
		body = bytes.NewReader(encoded)
	}
	request, err := http.NewRequestWithContext(ctx, method, g.url+resource, body)
	if err != nil {
		return err
	}
	request.Header.Set("Content-Type", "application/json")
	response, err := g.client.Do(request)
	if err != nil {
		return err
	}
	defer func() { _ = response.Body.Close() }()
	if status, isStatus := out.(*int); isStatus {
		*status = response.StatusCode
		return nil
	}
	if raw, isRaw := out.(io.Writer); isRaw {
		_, err := io.Copy(raw, response.Body)
		return err
	}
	return json.NewDecoder(response.Body).Decode(out)
}

func (g *gitea) GetBranch(ctx context.Context, name string) (Commit, error) {
	var branch struct{ Commit Commit }
	err := g.send(ctx, http.MethodGet, "/branches/"+url.PathEscape(name), nil, &branch)
	if err == nil && branch.Commit.ID == "" {
		err = ErrUnexpectedResponse
	}
	return branch.Commit, err
}

type giteaRepository struct {
	DefaultBranch     string `json:"default_branch"`
	Archived, Mirror  bool
	Private, Internal bool
	Permissions       *struct{ Push bool }
}

func (g *gitea) CheckAccess(ctx context.Context) (bool, error) {
	var repository giteaRepository
	err := g.send(ctx, http.MethodGet, "", nil, &repository)
	if _, err := required(repository.DefaultBranch, err); err != nil {
		return false, err
	}
	switch o := g.options; {
	case repository.Archived:
		return false, archived(o)
	case repository.Mirror:
		return false, &DeniedError{Cause: o.Owner + "/" + o.Name + " is a mirror", Remedy: "Name the original repository in a SignalPolicy's gitOpsRepo."}
	case repository.Permissions != nil && !repository.Permissions.Push:
		return false, readOnly(o)
	default:
		return repository.isPrivate(), nil
	}
}

func (g *gitea) GetDefaultBranch(ctx context.Context) (string, error) {
	var repository giteaRepository
	err := g.send(ctx, http.MethodGet, "", nil, &repository)
	return required(repository.DefaultBranch, err)
}

func (g *gitea) IsPrivate(ctx context.Context) (bool, error) {
	var repository giteaRepository
	err := g.send(ctx, http.MethodGet, "", nil, &repository)
	return repository.isPrivate(), err
}

func (r giteaRepository) isPrivate() bool { return r.Private || r.Internal }

func (g *gitea) GetHead(ctx context.Context, branch string) (string, error) {
	head, err := g.GetBranch(ctx, branch)
	return head.ID, err
}

func (g *gitea) ListDirectory(ctx context.Context, _ string, directory File) ([]File, error) {
	var files []File
	for page := 1; len(files) <= maxEntries; page++ {
		var tree struct {
			Tree  []struct{ Path, Mode, SHA string }
			Total int `json:"total_count"`
		}
		if err := g.send(ctx, http.MethodGet, fmt.Sprintf("/git/trees/%s?page=%d", url.PathEscape(directory.ID), page), nil, &tree); err != nil {
			return nil, err
		}
		for _, e := range tree.Tree {
			files = append(files, File{Path: path.Join(directory.Path, e.Path), ID: e.SHA, Mode: e.Mode})
		}
		if len(files) >= tree.Total || len(tree.Tree) == 0 { // "truncated" is also true on the last page
			return files, nil
		}
	}
	return nil, ErrTooManyFiles
}

func (g *gitea) ReadFile(ctx context.Context, file File) ([]byte, error) {
	var blob struct{ Content []byte }
	err := g.send(ctx, http.MethodGet, "/git/blobs/"+url.PathEscape(file.ID), nil, &blob)
	return blob.Content, err
}

// CreateBranch starts from the base branch, because Gitea cannot start from a commit. Gitea refuses the change if a file has changed.
func (g *gitea) CreateBranch(ctx context.Context, c Change) (string, error) {
	var files []map[string]any
	for _, f := range c.Files {
		files = append(files, map[string]any{"operation": "update", "path": f.Path, "sha": f.ID, "content": f.Content})
	}
	var result struct{ Commit struct{ SHA string } }
	request := map[string]any{"branch": c.Base, "new_branch": c.Branch, "message": c.Message, "files": files}
	if c.Author != nil {
		request["author"] = map[string]string{"name": c.Author.Name, "email": c.Author.Email}
	}
	err := g.send(ctx, http.MethodPost, "/contents", request, &result)
	return result.Commit.SHA, err
}

func (g *gitea) FindPullRequest(ctx context.Context, base, branch string) (*PullRequest, error) {
	p, err := g.sendPullRequest(ctx, http.MethodGet, "/pulls/"+url.PathEscape(base)+"/"+url.PathEscape(branch), nil)
	if IsNotFound(err) {
		return nil, nil
	}
	return p, err
}

func (g *gitea) GetPullRequest(ctx context.Context, number int64) (*PullRequest, error) {
	pull, err := g.sendPullRequest(ctx, http.MethodGet, fmt.Sprint("/pulls/", number), nil)
	if err != nil || pull.State != Merged || pull.Branch == pullRef(number) {
		return pull, err
	}

	// The branch exists, so Gitea has reported its present head. Renovate may have used the name again since the merge.
	merged, err := g.readPullRef(ctx, number)
	if err != nil && !IsNotFound(err) {
		return nil, err
	}
	pull.Commit = cmp.Or(merged, pull.Commit)
	return pull, nil
}

// pullRef is also what Gitea reports as the branch of a pull request, once that was deleted.
func pullRef(number int64) string { return fmt.Sprintf("refs/pull/%d/head", number) }

// readPullRef returns the commit that Gitea keeps for a pull request, or "". It follows the branch with a delay, and only until the merge.
func (g *gitea) readPullRef(ctx context.Context, number int64) (string, error) {
	var refs []struct{ Object struct{ SHA string } }
	if err := g.send(ctx, http.MethodGet, "/git/"+pullRef(number), nil, &refs); err != nil || len(refs) != 1 {
		return "", err
	}
	return refs[0].Object.SHA, nil
}

func (g *gitea) CreatePullRequest(ctx context.Context, p NewPullRequest) (*PullRequest, error) {
	request := map[string]string{"base": p.Base, "head": p.Branch, "title": p.titleWith(giteaDraft), "body": p.Body}
	return g.sendPullRequest(ctx, http.MethodPost, "/pulls", request)
}

func (g *gitea) UpdatePullRequest(ctx context.Context, number int64, state State, body string) (*PullRequest, error) {
	update := map[string]string{"body": body}
	if state != Merged {
		update["state"] = strings.ToLower(string(state))
	}
	return g.sendPullRequest(ctx, http.MethodPatch, fmt.Sprint("/pulls/", number), update)
}

func (g *gitea) ListPullRequests(ctx context.Context, base string, state State) ([]*PullRequest, error) {
	filter := "state=open"
	if state == Closed {
		filter = "state=closed&sort=recentupdate"
	}

	return listLatest(func(number, size int) ([]*PullRequest, error) {
		var list []giteaPullRequest
		err := g.send(ctx, http.MethodGet, fmt.Sprintf("/pulls?%s&limit=%d&page=%d", filter, size, number), nil, &list)

		pulls := make([]*PullRequest, len(list))
		for i, p := range list {
			if p.Base.Ref == cmp.Or(base, p.Base.Ref) && p.Head.Repository == p.Base.Repository {
				pulls[i] = p.convert()
			}
		}
		return pulls, err
	})
}

// MayWrite requires a recent push by an author who still has access. Gitea shows another user's permission only to administrators, and
// there it omits teams. Its assignees include readers, who can also open a pull request for any branch.
func (g *gitea) MayWrite(ctx context.Context, author User) (bool, error) {
	var assignees []User
	if err := g.send(ctx, http.MethodGet, "/assignees", nil, &assignees); err != nil {
		return false, err
	}
	if !slices.ContainsFunc(assignees, func(user User) bool { return user.ID == author.ID }) {
		return false, nil
	}

	// Bots push a branch just before they open its pull request. In a busy repository, that is long before the latest activities.
	if hasPushed, err := g.hasPushed(ctx, author, author.activeDay); hasPushed || err != nil {
		return hasPushed, err
	}
	return g.hasPushed(ctx, author, "")
}

// hasPushed searches the latest activities of a day, or of all days if that is empty. They name the account that has pushed, whereas a
// commit can name any author. Gitea omits the activities of other users whose profile or activity is private.
func (g *gitea) hasPushed(ctx context.Context, user User, day string) (bool, error) {
	for page := 1; page <= maxActivityPages; page++ {
		var activities []struct {
			Type    string `json:"op_type"`
			User    int64  `json:"act_user_id"`
			Created time.Time
		}
		err := g.send(ctx, http.MethodGet, fmt.Sprintf("/activities/feeds?date=%s&limit=%d&page=%d", day, activityPageSize, page), nil, &activities)
		if errors.Is(err, egress.ErrBodyTooLarge) { // long comments must not hide the other pages
			continue
		}
		if err != nil || len(activities) == 0 {
			return false, err
		}

		for _, activity := range activities {
			if g.options.Clock.Since(activity.Created) > maxPushAge {
				return false, nil
			}
			if activity.Type == "commit_repo" && activity.User == user.ID {
				return true, nil
			}
		}
	}
	return false, nil
}

type giteaChange struct {
	Filename string
	Changes  int
}

func (g *gitea) listChanges(ctx context.Context, number int64) ([]giteaChange, error) {
	var files []giteaChange
	err := g.send(ctx, http.MethodGet, fmt.Sprintf("/pulls/%d/files?limit=%d", number, diffPageSize), nil, &files)
	return files, err
}

func (g *gitea) ListChangedFiles(ctx context.Context, number int64) ([]string, error) {
	files, err := g.listChanges(ctx, number)
	return listPaths(files, func(file giteaChange) string { return file.Filename }), err
}

// ListChangedLines first reads the ref from which Gitea takes the diff, because that ref follows the branch with a delay.
func (g *gitea) ListChangedLines(ctx context.Context, pull *PullRequest) ([]string, error) {
	commit, err := g.readPullRef(ctx, pull.Number)
	if err != nil {
		return nil, err
	}
	if commit == "" || commit != pull.Commit {
		return nil, ErrDiffPending
	}

	var diff strings.Builder
	if err := g.send(ctx, http.MethodGet, fmt.Sprintf("/pulls/%d.diff", pull.Number), nil, &diff); err != nil {
		return nil, err
	}
	if err := g.confirmDiff(ctx, pull.Number, diff.String()); err != nil {
		return nil, err
	}
	return parseDiff(diff.String()), nil
}

// confirmDiff returns ErrDiffPending if a diff includes changes of the base branch. After an update of the branch, Gitea's diff starts at
// the previous merge base until a background check has run, whereas its list of files is always current.
func (g *gitea) confirmDiff(ctx context.Context, number int64, diff string) error {
	files, err := g.listChanges(ctx, number)
	if err != nil {
		return err
	}
	if len(files) >= diffPageSize { // such a pull request needs a review in any case
		return nil
	}

	changes := 0
	for _, file := range files {
		changes += file.Changes
	}

	hasFurtherFiles := strings.Count("\n"+diff, fileSeparator) > len(files)
	if hasFurtherFiles || len(parseDiff(diff)) > changes {
		return ErrDiffPending
	}
	return nil
}

func (g *gitea) GetChecks(ctx context.Context, pull *PullRequest) (Checks, error) {
	results, err := g.listResults(ctx, pull.Commit)
	return summarize(results), err
}

// listResults takes a full page as cut off, because the total in the response is that of the page.
func (g *gitea) listResults(ctx context.Context, commit string) ([]result, error) {
	var combined struct {
		Statuses []struct{ Context, Status string }
	}
	err := g.send(ctx, http.MethodGet, fmt.Sprintf("/commits/%s/status?limit=%d", url.PathEscape(commit), pageSize), nil, &combined)

	var results []result
	for _, status := range combined.Statuses {
		results = append(results, result{status.Context, status.Status})
	}
	if len(results) >= pageSize/2 {
		results = append(results, unknownResult)
	}
	return results, err
}

type giteaReview struct {
	User                struct{ ID int64 }
	State               string
	Dismissed, Official bool
}

func (g *gitea) listReviews(ctx context.Context, number int64) ([]giteaReview, error) {
	var list []giteaReview
	err := g.send(ctx, http.MethodGet, fmt.Sprintf("/pulls/%d/reviews?limit=%d", number, reviewPageSize), nil, &list)
	return list, err
}

func (g *gitea) HasChangeRequest(ctx context.Context, number int64) (bool, error) {
	list, err := g.listReviews(ctx, number)

	var reviews []review
	for _, r := range list {
		reviews = append(reviews, review{r.User.ID, r.State == "APPROVED", r.State == "REQUEST_CHANGES" && !r.Dismissed})
	}
	return hasChangeRequest(reviews), err
}

// AddLabels checks the response, because Gitea skips a label that does not exist.
func (g *gitea) AddLabels(ctx context.Context, number int64, labels []string) error {
	type label struct{ Name string }
	var added []label
	if err := g.send(ctx, http.MethodPost, fmt.Sprintf("/issues/%d/labels", number), map[string]any{"labels": labels}, &added); err != nil {
		return err
	}
	for _, name := range labels {
		if !slices.Contains(added, label{name}) {
			return &MissingLabelError{name}
		}
	}
	return nil
}

func (g *gitea) ListComments(ctx context.Context, number int64) ([]string, error) {
	var comments []struct{ Body string }
	err := g.send(ctx, http.MethodGet, fmt.Sprintf("/issues/%d/comments", number), nil, &comments)
	var texts []string
	for _, comment := range comments {
		texts = append(texts, comment.Body)
	}
	return texts, err
}

func (g *gitea) AddComment(ctx context.Context, number int64, text string) error {
	return g.send(ctx, http.MethodPost, fmt.Sprintf("/issues/%d/comments", number), map[string]string{"body": text}, &struct{}{})
}

type giteaPullRequest struct {
	Number             int64
	URL                string `json:"html_url"`
	Title, Body, State string
	Merged, Draft      bool
	Mergeable          bool
	MergeCommit        string    `json:"merge_commit_sha"`
	Created            time.Time `json:"created_at"`
	Updated            time.Time `json:"updated_at"`
	MergeBase          string    `json:"merge_base"`
	MergeableState     string    `json:"mergeable_state"` // since Gitea 29
	User               User
	Head, Base         struct {
		SHA, Ref   string
		Repository int64 `json:"repo_id"`
	}
}

func (p giteaPullRequest) convert() *PullRequest {
	p.User.activeDay = p.Created.Format(time.DateOnly) // the time has the server's zone
	return &PullRequest{
		Number: p.Number, URL: p.URL, Title: p.Title, Body: p.Body, State: stateOf(p.State == "closed", p.Merged),
		Commit: p.Head.SHA, MergeCommit: p.MergeCommit, Branch: p.Head.Ref, Base: p.Base.Ref, IsDraft: p.Draft, Author: p.User,
		UpdateTime:  p.Updated,
		MayConflict: p.State == "open" && !p.Draft && !p.Mergeable, // a draft is never mergeable
	}
}

func (g *gitea) sendPullRequest(ctx context.Context, method, resource string, in any) (*PullRequest, error) {
	var p giteaPullRequest
	if err := g.send(ctx, method, resource, in, &p); err != nil {
		return nil, err
	}
	return p.convert(), nil
}
