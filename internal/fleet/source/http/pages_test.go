// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package http

import (
	"fmt"
	"io"
	"net/http"
	"net/http/httptest"
	"strconv"
	"strings"
	"testing"
	"time"

	. "github.com/onsi/gomega"

	fleetmanagementv1alpha1 "github.com/candor-dev/candor/api/fleetmanagement/v1alpha1"
	"github.com/candor-dev/candor/internal/fleet/source"
	"github.com/candor-dev/candor/test/support/golden"
)

// newPagedSource returns a source whose server calls respond with the number of the requested page and the URL of the following page.
func newPagedSource(t *testing.T, path, nextPagePath string, respond func(w http.ResponseWriter, page int, next string)) *Source {
	t.Helper()
	spec := newSpec(startServer(t, (*httptest.Server).StartTLS, func(w http.ResponseWriter, r *http.Request) {
		if r.Header.Get("Authorization") != "Bearer hunter2" {
			w.WriteHeader(http.StatusUnauthorized)
			return
		}
		page, _ := strconv.Atoi(r.URL.Query().Get("page"))
		page = max(page, 1)
		w.Header().Set("ETag", `"1"`)
		respond(w, page, fmt.Sprintf("https://%s/?page=%d&cursor=hunter3", r.Host, page+1))
	}), path)
	spec.NextPagePath = nextPagePath
	return newSource(t, spec, newSecret("bearer-token", "hunter2"))
}

func TestAllPagesAreRead(t *testing.T) {
	// In the link and the body, NEXT is the URL of the next page and QUERY is that URL's query. On the last page, the fields are null.
	for name, test := range map[string]struct{ path, nextPagePath, link, body string }{
		"a Link header":           {link: `<NEXT>; rel="next"`, body: `LIST`},
		"several links":           {link: `</?a=1,2>; rel=prev; title="a, <b>; rel=next", <QUERY>; REL="last next"`, body: `LIST`},
		"a field":                 {path: "results", nextPagePath: "next", body: `{"count": 6, "next": "NEXT", "results": LIST}`},
		"a nested field":          {path: "data.hosts", nextPagePath: "links.next", body: `{"data": {"hosts": LIST}, "links": {"next": "QUERY"}}`},
		"a number of pages":       {path: "results", link: `<NEXT>; rel="next"`, body: `{"total_pages": 3, "results": LIST}`},
		"a field name with a dot": {path: "value", nextPagePath: "@odata.nextLink", body: `{"value": LIST, "@odata.nextLink": "NEXT"}`},
	} {
		t.Run(name, func(t *testing.T) {
			g := NewWithT(t)
			result, err := fetch(t.Context(), newPagedSource(t, test.path, test.nextPagePath, func(w http.ResponseWriter, page int, next string) {
				list := fmt.Sprintf(`[{"id": "%d"}, null]`, page)
				fill := strings.NewReplacer("LIST", list, `"NEXT"`, "null", `"QUERY"`, "null")
				if page < 3 {
					_, query, _ := strings.Cut(next, "?")
					fill = strings.NewReplacer("LIST", list, "NEXT", next, "QUERY", "?"+query)
					w.Header().Set("Link", fill.Replace(test.link))
				}
				_, _ = fill.WriteString(w, test.body)
			}), "")
			g.Expect(err).NotTo(HaveOccurred())
			g.Expect(result.Records).To(Equal([]source.Record{{"id": "1"}, {"id": "2"}, {"id": "3"}}))
			g.Expect(result.Result).To(Equal(source.Result{Skipped: 3}), "the ETag of one page is not a version of all pages")
		})
	}
}

func TestRecordsThatAccessRulesHideAreCounted(t *testing.T) {
	for name, pages := range map[string][]string{
		"several pages": {`[{}, {}]`, `[{}]`, `[{}]`},
		"an empty page": {`[{}, {}]`, `[]`, `[{}, {}]`},
		"only one page": {`[{}, {}, {}, {}]`},
	} {
		t.Run(name, func(t *testing.T) {
			g := NewWithT(t)
			result, err := fetch(t.Context(), newPagedSource(t, "result", "", func(w http.ResponseWriter, page int, next string) {
				links := fmt.Sprintf(`</?cursor=hunter3&page=1>;rel="first",</?cursor=hunter3&page=%d>;rel="last"`, len(pages))
				if page < len(pages) {
					links += fmt.Sprintf(`,<%s>;rel="next"`, next)
				}
				w.Header().Set("Link", links)
				w.Header().Set("X-Total-Count", "6")
				_, _ = io.WriteString(w, `{"result": `+pages[page-1]+`}`)
			}), "")
			g.Expect(err).NotTo(HaveOccurred())
			g.Expect(result.Records).To(HaveLen(4))
			g.Expect(result.Hidden).To(Equal(2))
		})
	}
}

func TestOnePageOfSeveralIsNotAccepted(t *testing.T) {
	for name, test := range map[string]struct {
		nextPagePath, header, value, fields string
		isComplete                          bool
	}{
		"a URL":                      {fields: `"next": "/?page=2"`},
		"a mistyped nextPagePath":    {nextPagePath: "nxet", fields: `"links": {"next": {"href": "/?page=2"}}`},
		"a cursor":                   {fields: `"nextPageToken": "hunter3"`},
		"a cursor in nextPagePath":   {nextPagePath: "after", fields: `"after": "hunter3"`},
		"a flag":                     {fields: `"has_more": true`},
		"a total":                    {fields: `"meta": {"total_count": 12}`},
		"a total in a header":        {header: "X-Total-Count", value: "12", fields: `"a": 1`},
		"a range":                    {header: "Content-Range", value: "0-0/12", fields: `"a": 1`},
		"a link to another host":     {header: "Link", value: `<https://cmdb.example/?hunter3>; rel="next"`, fields: `"a": 1`},
		"a number of pages":          {fields: `"pageCount": 4`},
		"a negated flag":             {fields: `"last": false`},
		"a total in a page object":   {fields: `"page": {"size": 1, "totalElements": 9}`},
		"a total as an object":       {fields: `"total": {"relation": "gte", "value": 9}`},
		"a total as a string":        {fields: `"totalResults": "9"`},
		"a total beside links":       {fields: `"count": 9, "_links": [{"rel": "self", "href": "/"}]`},
		"a list of links":            {fields: `"links": [{"rel": "self"}, {"href": "/?hunter3", "rel": "next"}]`},
		"the only numbered page":     {fields: `"totalPages": 1, "is_last": true, "total": "1", "links": [{"rel": "self"}]`, isComplete: true},
		"the only page":              {fields: `"count": 1, "next": null, "next_page": 0, "has_more": false`, isComplete: true},
		"unrelated fields":           {fields: `"next_update": "tomorrow", "sites": {"count": 9, "next": "fra-2"}`, isComplete: true},
		"the total of several lists": {fields: `"total": 2, "retired": [{}]`, isComplete: true},
	} {
		t.Run(name, func(t *testing.T) {
			g := NewWithT(t)
			result, err := fetch(t.Context(), newPagedSource(t, "hosts", test.nextPagePath, func(w http.ResponseWriter, _ int, _ string) {
				if test.header != "" {
					w.Header().Set(test.header, test.value)
				}
				_, _ = io.WriteString(w, `{"hosts": [{}], `+test.fields+`}`)
			}), "")
			if test.isComplete {
				g.Expect(err).NotTo(HaveOccurred())
				g.Expect(result.Records).To(HaveLen(1))
				return
			}
			g.Expect(err).To(MatchError(golden.Message(t)))
			g.Expect(err.Error()).NotTo(ContainSubstring("hunter"))
		})
	}
}

func TestFirstResponseIsCompleteWithoutPagination(t *testing.T) {
	g := NewWithT(t)
	spec := newSpec(startServer(t, (*httptest.Server).Start, func(w http.ResponseWriter, r *http.Request) {
		if r.Header.Get("If-None-Match") != "" {
			w.WriteHeader(http.StatusNotModified)
			return
		}
		w.Header().Set("ETag", `"1"`)
		w.Header().Set("Link", `</?page=2>; rel="next"`)
		w.Header().Set("X-Total-Count", "12")
		_, _ = io.WriteString(w, `{"hosts": [{}, null], "total": 12, "next": "tomorrow"}`)
	}), "hosts")
	spec.Pagination = fleetmanagementv1alpha1.PaginationNone
	result, err := fetch(t.Context(), newSource(t, spec, nil), "")
	g.Expect(err).NotTo(HaveOccurred())
	g.Expect(result.Records).To(HaveLen(1))
	g.Expect(result.Skipped).To(Equal(1))
	g.Expect(fetch(t.Context(), newSource(t, spec, nil), result.Version)).To(HaveField("Unchanged", true))

	spec.Pagination = fleetmanagementv1alpha1.PaginationAuto
	_, err = fetch(t.Context(), newSource(t, spec, nil), result.Version)
	g.Expect(err).To(MatchError(ContainSubstring("next page")), "the version of a single page is not reused")
}

func TestAFetchFailsIfALaterPageFails(t *testing.T) {
	link := func(w http.ResponseWriter, next, body string) {
		w.Header().Set("Link", "<"+next+">; rel=next")
		_, _ = io.WriteString(w, body)
	}
	for name, respond := range map[string]func(w http.ResponseWriter, page int, next string){
		"an error": func(w http.ResponseWriter, page int, next string) {
			if page == 2 {
				http.Error(w, "the cursor hunter3 has expired", http.StatusGone)
				return
			}
			link(w, next, "[{}]")
		},
		"a record is deleted between two pages": func(w http.ResponseWriter, page int, next string) {
			w.Header().Set("X-Total-Count", strconv.Itoa(4-page))
			if page == 2 {
				_, _ = io.WriteString(w, "[]")
				return
			}
			link(w, next, "[{}, {}]")
		},
		"the links end before the last page": func(w http.ResponseWriter, page int, next string) {
			w.Header().Set("X-Total-Count", "3")
			w.Header().Set("Link", "</?page=3&cursor=hunter3>; rel=last")
			if page == 1 {
				w.Header().Add("Link", "<"+next+">; rel=next")
			}
			_, _ = io.WriteString(w, "[{}]")
		},
		"a link without TLS": func(w http.ResponseWriter, _ int, next string) {
			link(w, strings.Replace(next, "https", "http", 1), "[{}]")
		},
		"a cycle":       func(w http.ResponseWriter, _ int, _ string) { link(w, "/?page=2", "[{}]") },
		"endless pages": func(w http.ResponseWriter, _ int, next string) { link(w, next, "[]") },
		"too many records": func(w http.ResponseWriter, _ int, next string) {
			link(w, next, "["+strings.Repeat("{},", source.MaxRecords/2)+"{}]")
		},
		"too many bytes": func(w http.ResponseWriter, _ int, next string) {
			link(w, next, `[{"a": "`+strings.Repeat("x", maxElement/2)+`"}]`)
		},
	} {
		t.Run(name, func(t *testing.T) {
			g := NewWithT(t)
			s := newPagedSource(t, "", "", respond)
			s.timeout = time.Hour
			_, err := fetch(t.Context(), s, "")
			g.Expect(err).To(MatchError(golden.Message(t)))
			g.Expect(err.Error()).NotTo(ContainSubstring("hunter"))
			g.Expect(asFault(t, err).Reason).To(Equal("SourceFailed"))
		})
	}
}
