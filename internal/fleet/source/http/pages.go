// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package http

import (
	"cmp"
	"crypto/sha256"
	"encoding/json"
	"errors"
	"fmt"
	"net/http"
	"net/url"
	"regexp"
	"slices"
	"strconv"
	"strings"

	"github.com/candor-dev/candor/internal/fleet/source"
	"github.com/candor-dev/candor/internal/lifecycle/fault"
)

// maxPages is the maximum number of pages per fetch.
const maxPages = 1000

// page describes one response.
type page struct {
	records, skipped int
	// size is the size of the response in bytes.
	size int
	// next is the value of the field at nextPagePath, or nil.
	next any
	// moreField is the path of another field that announces a next page, or empty.
	moreField string
	// total is the number of records on all pages according to the response, or zero.
	total int
	// totalPages is the number of pages according to the response, or zero.
	totalPages int
	// hasOtherLists is true if the response contains a non-empty list that might hold other records. The total might then refer to that list.
	hasOtherLists bool
}

// pagingObjects matches the path from an object that encloses the records to the fields that describe the pagination.
const pagingObjects = `(?i)^((_?links|meta|metadata|response_metadata|paging|pagination|page|page_?info|result_info|@odata)\.)*`

// These patterns match the field names that common APIs use to describe the pagination.
var (
	moreField = regexp.MustCompile(pagingObjects + `(next(_?page)?(_?(url|link|cursor|token))?(\.(href|url|link))?|` +
		`next_?records_?url|continue|continuation_?token|has_?(more|next|next_?page))$`)
	totalField = regexp.MustCompile(pagingObjects + `(count|total(_?(count|size|results|records|items|elements|entries))?(\.value)?)$`)
	pagesField = regexp.MustCompile(pagingObjects + `(total_?pages|(page|pages)_?count|num_?pages|last_?page|pages)$`)
	lastField  = regexp.MustCompile(pagingObjects + `(is_?)?last(_?page)?$`)
	// linkList matches a list of links, and linkRelation the field that gives the purpose of one of them.
	linkList     = regexp.MustCompile(pagingObjects + `_?links$`)
	linkRelation = regexp.MustCompile(pagingObjects + `_?links\[\]\.rel$`)
	// descriptiveList matches other lists that never hold records.
	descriptiveList = regexp.MustCompile(pagingObjects + `(sort|schemas|warnings)$`)
)

// noteField records what a field outside the list of records reveals about other pages.
func (d *decoder) noteField(enclosing, name string, value any) {
	number, _ := value.(json.Number)
	text, _ := value.(string)
	count, _ := strconv.Atoi(cmp.Or(string(number), text))
	switch {
	case value == false && lastField.MatchString(name):
		d.page.moreField = enclosing + name
	case text == "" && count <= 0 && value != true:
	case enclosing+name == d.nextPagePath:
		d.page.next = value
	case moreField.MatchString(name), text == "next" && linkRelation.MatchString(name):
		d.page.moreField = enclosing + name
	case totalField.MatchString(name):
		d.page.total = max(d.page.total, count)
	case pagesField.MatchString(name):
		d.page.totalPages = max(d.page.totalPages, count)
	}
}

// progress holds the sums for the pages that a fetch has read.
type progress struct {
	// pages is the number of pages before the current one.
	pages                int
	items, skipped, size int
	// total is the highest total that any page has announced. If records are deleted during a fetch, others move to pages that have
	// already been read, so the last page's total is not reliable.
	total int
	// hasTotalChanged is true if the pages have announced different totals.
	hasTotalChanged bool
	// followed holds a hash of each link that the fetch has followed.
	followed [][sha256.Size]byte
}

// hidesRecords reports whether the server's access rules explain a shortfall. ServiceNow's X-Total-Count includes the records that those
// rules hide. Its links still lead to the page that it names as the last one, and a deletion during the fetch would have changed the total.
func (p *progress) hidesRecords(response *http.Response) bool {
	last := readLink(response.Header, "last")
	if last == "" || p.hasTotalChanged || readTotal(response.Header) != p.total {
		return false
	}
	if p.pages == 0 {
		return last == readLink(response.Header, "first")
	}
	current := response.Request.URL
	target, err := current.Parse(last)
	return err == nil && target.Path == current.Path && target.Query().Encode() == current.Query().Encode()
}

// addPageNumber adds the number of the current page to a fault's message, unless it is the first page.
func (p *progress) addPageNumber(err error) error {
	if p.pages == 0 {
		return err
	}
	f := *fault.Of(err, "")
	f.Err = fmt.Errorf("page %d: %w", p.pages+1, f.Err)
	return &f
}

const pagingRemedy = "set source.http.nextPagePath to the field that contains the URL of the next page, " +
	"or increase the page size in source.http.url; if no records are missing, set source.http.pagination to None"

// findNextPage adds the current page to p and returns the URL of the next page, or nil if all records have been read.
func (s *Source) findNextPage(p *progress, response *http.Response, current page) (*url.URL, error) {
	p.items, p.skipped, p.size = p.items+current.records+current.skipped, p.skipped+current.skipped, p.size+current.size
	if s.isSinglePage {
		return nil, nil
	}
	total := readTotal(response.Header)
	if !current.hasOtherLists {
		total = max(total, current.total)
	}
	if p.pages > 0 && total != p.total {
		p.hasTotalChanged = true
	}
	p.total = max(p.total, total)
	link := readLink(response.Header, "next")
	isShort := p.items < p.total && !p.hidesRecords(response)
	if current.next != nil {
		if link, _ = current.next.(string); !linkStart.MatchString(link) {
			return nil, errors.New("the field in source.http.nextPagePath does not contain a URL, and cursors and page numbers are not " +
				"supported: correct the path, or increase the page size in source.http.url")
		}
	}
	switch {
	case p.items > source.MaxRecords:
		return nil, errTooManyRecords
	case p.size > maxResponse:
		return nil, fmt.Errorf("the pages contain more than %d bytes: configure the server to return only the mapped fields",
			maxResponse)
	case link == "" && current.moreField != "":
		return nil, fmt.Errorf("the response is incomplete, because its field %q announces another page: %s",
			current.moreField, pagingRemedy)
	case link == "" && isShort && p.pages > 0:
		return nil, fmt.Errorf("the pages contain only %d of %d records: check whether the records changed during the fetch", p.items, p.total)
	case link == "" && isShort:
		return nil, fmt.Errorf("the server returned only %d of %d records: %s", p.items, p.total, pagingRemedy)
	case link == "" && p.pages+1 < current.totalPages:
		return nil, fmt.Errorf("the server returned only %d of %d pages: %s", p.pages+1, current.totalPages, pagingRemedy)
	case link == "":
		return nil, nil
	case p.pages+1 == maxPages:
		return nil, fmt.Errorf("the source has more than %d pages: increase the page size in source.http.url", maxPages)
	}
	next, err := response.Request.URL.Parse(link)
	if err != nil {
		return nil, errors.New("the link to the next page is not a valid URL")
	}
	if formatTarget(next) != s.Target() { // the request would reveal the credentials
		return nil, errors.New("the link to the next page does not have the same scheme, host and port as source.http.url: " +
			"use the server's own address in source.http.url, or correct the server's base URL")
	}
	next.User = nil
	hash := sha256.Sum256([]byte(next.String()))
	if slices.Contains(p.followed, hash) {
		return nil, errors.New("the link to the next page leads to a page that Candor has already read: " +
			"correct source.http.nextPagePath or the server's links")
	}
	p.followed = append(p.followed, hash)
	return next, nil
}

var (
	// linkStart distinguishes a URL from a cursor.
	linkStart = regexp.MustCompile(`(?i)^(https?://|/|[\w./-]*\?)`)
	// linkValue matches one link in a Link header (RFC 8288), and linkParameter matches one of that link's parameters.
	linkValue     = regexp.MustCompile(`<([^>]*)>((?:"(?:[^"\\]|\\.)*"|[^,"<])*)`)
	linkParameter = regexp.MustCompile(`;\s*([^\s;=]+)\s*=\s*("(?:[^"\\]|\\.)*"|[^\s;]*)`)
)

// readLink returns the target of the link with the given relation, or an empty string.
func readLink(header http.Header, relation string) string {
	for _, link := range linkValue.FindAllStringSubmatch(strings.Join(header.Values("Link"), ","), -1) {
		for _, parameter := range linkParameter.FindAllStringSubmatch(strings.ToLower(link[2]), -1) {
			if parameter[1] == "rel" && slices.Contains(strings.Fields(strings.Trim(parameter[2], `"`)), relation) {
				return link[1]
			}
		}
	}
	return ""
}

// readTotal returns the number of records on all pages according to the headers, or zero.
func readTotal(header http.Header) int {
	_, inRange, _ := strings.Cut(header.Get("Content-Range"), "/")
	if strings.HasPrefix(header.Get("Content-Range"), "bytes") {
		inRange = ""
	}
	for _, text := range []string{header.Get("X-Total-Count"), header.Get("X-Total"), inRange} {
		if total, err := strconv.Atoi(text); err == nil {
			return total
		}
	}
	return 0
}
