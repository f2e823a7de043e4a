// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package ui

import (
	"context"
	"errors"
	"fmt"
	"net/http"
	"net/url"
	"slices"
	"strings"
	"time"

	"k8s.io/utils/lru"

	"github.com/candor-dev/candor/internal/triage"
)

// maxOverviews is the number of selections whose overview Pages remembers.
const maxOverviews = 4

// Pages holds the pages and the exports for one read of a Source. It is safe for concurrent use.
type Pages struct{ states []clusterState }

// ReadPages reads a Source, including its reports.
func ReadPages(ctx context.Context, source Source) (*Pages, error) {
	snapshot, err := source.Read(ctx, func(int) {})
	if err != nil {
		return nil, err
	}
	x := newFullIndex(ctx, source, snapshot)
	x.overviews = lru.New(maxOverviews)
	return &Pages{[]clusterState{{context: source.Context(), index: x}}}, nil
}

// Lacks reports whether an address is that of a Finding or a vulnerability that no Finding of p matches.
func (p *Pages) Lacks(name string, query url.Values) bool {
	x, id := p.states[0].index, query.Get("id")
	switch name {
	case "finding":
		return x.findings[query.Get("name")] == nil
	case "vulnerability":
		return !slices.ContainsFunc(x.details, func(d *triage.Detail) bool { return strings.EqualFold(d.ID, id) })
	default:
		return false
	}
}

// User is the reader of a page, as the API server names them.
type User struct {
	Name   string
	Groups []string
}

// Serve writes the page or the export with the given name. It refuses an export that has more than maxRows rows.
func (p *Pages) Serve(w http.ResponseWriter, r *http.Request, name string, user User, now time.Time, maxRows int) {
	states := slices.Clone(p.states)
	states[0].user = user
	if IsExport(name) {
		serveExport(w, r, name, states, now, maxRows)
	} else {
		servePage(w, r, name, states, now)
	}
}

// IsAsset reports whether a name is that of a file that contains no data.
func IsAsset(name string) bool {
	return slices.Contains([]string{"style.css", "script.js", "icon.svg"}, name)
}

// ServeAsset writes a file for which IsAsset is true.
func ServeAsset(w http.ResponseWriter, r *http.Request, name string) {
	http.ServeFileFS(w, r, files, "assets/"+name)
}

// IsExport reports whether a name is that of an export.
func IsExport(name string) bool { return name == "vulnerabilities.csv" || name == "report.html" }

func servePage(w http.ResponseWriter, r *http.Request, name string, states []clusterState, now time.Time) {
	status, content, err := renderPage(r.Context(), name, r.URL.Query(), states, now)
	if err != nil {
		http.Error(w, "The page could not be shown: "+err.Error(), http.StatusInternalServerError)
		return
	}
	w.Header().Set("Content-Type", "text/html; charset=utf-8")
	w.WriteHeader(status)
	_, _ = w.Write(content)
}

// serveExport serves an export of the selected clusters, namespace and owner.
func serveExport(w http.ResponseWriter, r *http.Request, name string, states []clusterState, now time.Time, maxRows int) {
	query := r.URL.Query()
	if query.Has("since") || query.Has("until") {
		http.Error(w, "A download covers the whole recorded history. Remove since and until. Only kubectl candor export can select a period.",
			http.StatusBadRequest)
		return
	}
	e, err := newExport(r.Context(), query, states, time.Time{}, time.Time{}, now)
	if err != nil {
		status := http.StatusBadRequest
		if mistake, isMistake := errors.AsType[*pageError](err); isMistake {
			status = mistake.status
		}
		http.Error(w, "The file could not be created: "+err.Error(), status)
		return
	}
	if len(e.details) > maxRows {
		http.Error(w, fmt.Sprintf("The file would have %s, but the limit is %s. Select a namespace or an owner.",
			formatCount(len(e.details), "row"), formatNumber(maxRows)), http.StatusUnprocessableEntity)
		return
	}
	w.Header().Set("Content-Disposition", "attachment; filename="+name)
	w.Header().Set("Content-Type", "application/octet-stream")
	if strings.HasSuffix(name, ".csv") {
		err = e.WriteCSV(w)
	} else {
		err = e.WriteHTML(r.Context(), w)
	}
	if err != nil {
		panic(http.ErrAbortHandler) // an incomplete file must not look complete
	}
}
