// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

// Package jiraserver imitates the part of Jira Cloud that Alertmanager uses, including these quirks:
//
//   - The old search endpoint responds with status 410. The new one needs a project, and returns only IDs unless fields are requested.
//   - Searches see the issues as they were at the last call of Reindex.
//   - "resolution != X" also excludes unresolved issues.
//   - The names of statuses are localized. Only the key of their category is reliable.
//   - Version 2 takes a description as text, and fields have length limits.
//   - Requests can be rejected with status 429.
package jiraserver

import (
	"encoding/json"
	"fmt"
	"net/http"
	"net/http/httptest"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"sync"
	"unicode/utf8"
)

// Issue is a ticket.
type Issue struct {
	Key, Summary, Description string
	Labels                    []string
	IsDone                    bool
	// Transitions lists the names of the transitions so far.
	Transitions []string
}

// Options holds the only account and the only project.
type Options struct{ User, Token, Project string }

// Server is a fake Jira Cloud site. It is safe for concurrent use.
type Server struct {
	*httptest.Server
	options Options

	mutex           sync.Mutex
	issues, indexed []Issue
	writes          int
	throttled       int
	indexesAtOnce   bool
	problems        []string
}

type object = map[string]any

// Start starts a server on the loopback interface.
func Start(options Options) *Server {
	s, mux := &Server{options: options}, http.NewServeMux()
	removed := func(*http.Request) (int, any) { return http.StatusGone, "The requested API has been removed." }
	for pattern, handle := range map[string]func(*http.Request) (int, any){
		"/rest/api/2/search": removed, "/rest/api/3/search": removed, "POST /rest/api/3/search/jql": s.search,
		"POST /rest/api/2/issue": s.create, "PUT /rest/api/2/issue/{key}": s.withIssue(s.edit),
		"GET /rest/api/2/issue/{key}/transitions":  s.withIssue(listTransitions),
		"POST /rest/api/2/issue/{key}/transitions": s.withIssue(s.transition),
		"/": func(*http.Request) (int, any) { return http.StatusNotFound, "No such resource." },
	} {
		mux.HandleFunc(pattern, func(w http.ResponseWriter, r *http.Request) { s.serve(w, r, handle) })
	}
	s.Server = httptest.NewServer(mux)
	return s
}

func (s *Server) serve(w http.ResponseWriter, r *http.Request, handle func(*http.Request) (int, any)) {
	s.mutex.Lock()
	defer s.mutex.Unlock()
	if s.throttled > 0 {
		s.throttled--
		w.Header().Set("Retry-After", "1")
		w.WriteHeader(http.StatusTooManyRequests)
		return
	}
	if s.indexesAtOnce {
		s.indexed = slices.Clone(s.issues)
	}
	status, body := http.StatusUnauthorized, any("Basic authentication with an email address and a token is required.")
	if user, token, _ := r.BasicAuth(); user == s.options.User && token == s.options.Token {
		status, body = handle(r)
	}
	if status >= http.StatusBadRequest {
		s.problems = append(s.problems, fmt.Sprintf("%s %s: %v", r.Method, r.URL.Path, body))
		body = object{"errorMessages": []any{body}}
	}
	w.Header().Set("Content-Type", "application/json")
	if w.WriteHeader(status); body != nil {
		_ = json.NewEncoder(w).Encode(body)
	}
}

func locked[T any](s *Server, do func() T) T {
	s.mutex.Lock()
	defer s.mutex.Unlock()
	return do()
}

// Issues returns all issues, oldest first.
func (s *Server) Issues() []Issue { return locked(s, func() []Issue { return slices.Clone(s.issues) }) }

// Writes returns the number of accepted requests that have created, edited or transitioned an issue.
func (s *Server) Writes() int { return locked(s, func() int { return s.writes }) }

// Problems describes the invalid requests.
func (s *Server) Problems() []string {
	return locked(s, func() []string { return slices.Clone(s.problems) })
}

// Reindex lets searches catch up with the writes.
func (s *Server) Reindex() {
	s.mutex.Lock()
	defer s.mutex.Unlock()
	s.indexed = slices.Clone(s.issues)
}

// IndexAtOnce turns the lag of searches off or on. Without it, the server is like Jira for requests that are minutes apart.
func (s *Server) IndexAtOnce(isEnabled bool) {
	s.mutex.Lock()
	defer s.mutex.Unlock()
	s.indexesAtOnce = isEnabled
}

// Throttle rejects the next requests with status 429.
func (s *Server) Throttle(requests int) {
	s.mutex.Lock()
	defer s.mutex.Unlock()
	s.throttled = requests
}

var (
	equality       = regexp.MustCompile(`^(project|labels)="([^"]*)"$`)
	recentlyClosed = regexp.MustCompile(`^\(resolutiondate is EMPTY OR resolutiondate >= -\d+m\)$`)
)

func (s *Server) search(r *http.Request) (int, any) {
	var query struct {
		JQL    string
		Fields []string
	}
	if err := json.NewDecoder(r.Body).Decode(&query); err != nil {
		return http.StatusBadRequest, err.Error()
	}
	conditions, _, _ := strings.Cut(query.JQL, " order by ")
	if !strings.Contains(conditions, "project=") {
		return http.StatusBadRequest, "Unbounded JQL queries are not allowed here."
	}
	matches := slices.Clone(s.indexed)
	for condition := range strings.SplitSeq(conditions, " and ") {
		var excludes func(Issue) bool
		switch parts := equality.FindStringSubmatch(condition); {
		case parts != nil && parts[1] == "project":
			excludes = func(Issue) bool { return parts[2] != s.options.Project }
		case parts != nil:
			excludes = func(i Issue) bool { return !slices.Contains(i.Labels, parts[2]) }
		case condition == "statusCategory != Done":
			excludes = func(i Issue) bool { return i.IsDone }
		case strings.HasPrefix(condition, "resolution != "):
			excludes = func(i Issue) bool { return !i.IsDone }
		case recentlyClosed.MatchString(condition): // no issue is older than a test
			continue
		default:
			return http.StatusBadRequest, "Unsupported JQL: " + condition
		}
		matches = slices.DeleteFunc(matches, excludes)
	}
	found := []object{}
	for _, issue := range matches {
		result, status := object{"id": idOf(issue)}, object{"name": "Zu erledigen", "statusCategory": object{"key": "new"}}
		if issue.IsDone {
			status = object{"name": "Fertig", "statusCategory": object{"key": "done"}}
		}
		if slices.Contains(query.Fields, "status") {
			result["key"], result["fields"] = issue.Key, object{"status": status}
		}
		found = append(found, result)
	}
	return http.StatusOK, object{"issues": found, "isLast": true}
}

func idOf(issue Issue) string { return "1000" + issue.Key[strings.LastIndex(issue.Key, "-")+1:] }

func (s *Server) create(r *http.Request) (int, any) {
	issue := Issue{Key: s.options.Project + "-" + strconv.Itoa(len(s.issues)+1)}
	if status, problem := s.edit(r, &issue); problem != nil {
		return status, problem
	}
	s.issues = append(s.issues, issue)
	return http.StatusCreated, object{"id": idOf(issue), "key": issue.Key}
}

func (s *Server) withIssue(handle func(*http.Request, *Issue) (int, any)) func(*http.Request) (int, any) {
	return func(r *http.Request) (int, any) {
		i := slices.IndexFunc(s.issues, func(issue Issue) bool { return issue.Key == r.PathValue("key") })
		if i < 0 {
			return http.StatusNotFound, "Issue does not exist or you do not have permission to see it."
		}
		return handle(r, &s.issues[i])
	}
}

func (s *Server) edit(r *http.Request, issue *Issue) (int, any) {
	var body struct {
		Fields struct {
			Project              struct{ Key string }
			IssueType            struct{ Name string }
			Summary, Description string
			Labels               []string
		}
	}
	err := json.NewDecoder(r.Body).Decode(&body)
	switch f := body.Fields; {
	case err != nil:
		return http.StatusBadRequest, err.Error()
	case f.Project.Key != s.options.Project || f.IssueType.Name == "":
		return http.StatusBadRequest, "Specify a valid project and issue type."
	case f.Summary == "" || utf8.RuneCountInString(f.Summary) > 255 || strings.Contains(f.Summary, "\n"):
		return http.StatusBadRequest, "The summary must be one line of at most 255 characters."
	case utf8.RuneCountInString(f.Description) > 32767:
		return http.StatusBadRequest, "The description is too long."
	case strings.Contains(strings.Join(f.Labels, ""), " "):
		return http.StatusBadRequest, "A label cannot contain spaces."
	default:
		issue.Summary, issue.Description, issue.Labels = f.Summary, f.Description, f.Labels
		s.writes++
		return http.StatusNoContent, nil
	}
}

// nextTransition returns the only transition that the workflow allows.
func nextTransition(issue *Issue) (id, name string) {
	if issue.IsDone {
		return "11", "To Do"
	}
	return "31", "Done"
}

func listTransitions(_ *http.Request, issue *Issue) (int, any) {
	id, name := nextTransition(issue)
	return http.StatusOK, object{"transitions": []object{{"id": id, "name": name}}}
}

func (s *Server) transition(r *http.Request, issue *Issue) (int, any) {
	var body struct{ Transition struct{ ID string } }
	id, name := nextTransition(issue)
	if err := json.NewDecoder(r.Body).Decode(&body); err != nil || body.Transition.ID != id {
		return http.StatusBadRequest, "The transition is not valid for this issue."
	}
	issue.IsDone, issue.Transitions = !issue.IsDone, append(slices.Clone(issue.Transitions), name)
	s.writes++
	return http.StatusNoContent, nil
}
