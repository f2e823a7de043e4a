// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package sharedpage

import (
	"compress/gzip"
	"crypto/sha256"
	"io"
	"math/rand/v2"
	"net/http"
	"net/http/httptest"
	"strconv"
	"testing"
	"testing/synctest"
	"time"

	"github.com/go-logr/logr"
	. "github.com/onsi/gomega"
	testingclock "k8s.io/utils/clock/testing"

	"github.com/candor-dev/candor/internal/inspect/load"
)

// newDownloader returns a function that requests a path as a user who can list all Findings.
func newDownloader(t *testing.T, maxBytes int) func(w http.ResponseWriter, path, encodings string) {
	data := newTestStore(t)
	data.fill("mine", rand.New(rand.NewPCG(1, 2)))
	clock := testingclock.NewFakeClock(noon)
	server := newServer(data.store, nil, clock, logr.Discard())
	server.downloads.maxBytes = maxBytes

	requests := 0
	return func(w http.ResponseWriter, path, encodings string) {
		requests++
		token := strconv.Itoa(requests) // each user has a rate limit
		user := &session{user: token, access: access{load.Findings: {IsEverywhere: true}}, askedTime: noon}
		server.sessions.known.Add(sha256.Sum256([]byte(token)), user, 1)

		r := httptest.NewRequestWithContext(t.Context(), http.MethodGet, path, nil)
		r.Header.Set("Authorization", "Bearer "+token)
		r.Header.Set("Accept-Encoding", encodings)
		server.ServeHTTP(w, r)
	}
}

func TestDownloadsAreCompressedForClientsThatAcceptIt(t *testing.T) {
	g, get := NewWithT(t), newDownloader(t, maxDownloadBytes)
	for path, status := range map[string]int{"/vulnerabilities.csv": 200, "/report.html": 200, "/report.html?since=soon": 400} {
		plain := httptest.NewRecorder()
		get(plain, path, "")
		g.Expect(plain.Body.String()).To(Or(ContainSubstring("CVE-2026-90000"), ContainSubstring("must be a date")))

		for encodings, isCompressed := range map[string]bool{
			"": false, "br": false, "gzip;q=0, identity": false, "gzip": true, "br, GZIP; q=0.5": true,
		} {
			w := httptest.NewRecorder()
			get(w, path, encodings)
			g.Expect(w.Code).To(Equal(status))
			g.Expect(w.Header().Get("Content-Length")).To(Equal(strconv.Itoa(w.Body.Len())))
			isGzip := w.Header().Get("Content-Encoding") == "gzip"
			g.Expect(isGzip).To(Equal(isCompressed), encodings)

			body := io.Reader(w.Body)
			if isCompressed {
				var err error
				body, err = gzip.NewReader(body)
				g.Expect(err).NotTo(HaveOccurred())
			}
			g.Expect(io.ReadAll(body)).To(Equal(plain.Body.Bytes()))
		}
	}
}

// stalledClient accepts nothing until resumed is closed.
type stalledClient struct {
	*httptest.ResponseRecorder
	resumed chan struct{}
}

func (c stalledClient) Write(data []byte) (int, error) {
	<-c.resumed
	return c.ResponseRecorder.Write(data)
}

func TestStalledDownloadsHoldUpNoOther(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		g, get, resumed := NewWithT(t), newDownloader(t, maxDownloadBytes), make(chan struct{})
		var stalled []*httptest.ResponseRecorder
		for range maxLargeResponses + 1 {
			w := httptest.NewRecorder()
			stalled = append(stalled, w)
			go get(stalledClient{w, resumed}, "/vulnerabilities.csv", "")
			synctest.Wait()
		}

		other := httptest.NewRecorder()
		get(other, "/vulnerabilities.csv", "")
		g.Expect(other.Body.String()).To(ContainSubstring("CVE-2026-90000"))

		close(resumed)
		synctest.Wait()
		g.Expect(stalled).To(HaveEach(HaveHTTPBody(other.Body.String())))
	})
}

func TestOnlyAStalledDownloadEndsWhenTheMemoryIsFull(t *testing.T) {
	const size = 1000
	g, clock := NewWithT(t), testingclock.NewFakeClock(noon)
	all := newDownloads(clock, size*5/2)
	prepare := func(size int64) (*download, error) {
		return all.prepare(t.Context(), func(w http.ResponseWriter) {
			_, _ = io.CopyN(w, rand.NewChaCha8([32]byte{}), size) // random bytes keep their size
		})
	}
	mustPrepare := func(size int64) *download {
		d, err := prepare(size)
		g.Expect(err).NotTo(HaveOccurred())
		return d
	}
	send := func(d *download) func() {
		r := &http.Request{Header: http.Header{"Accept-Encoding": {"gzip"}}}
		return func() { d.send(httptest.NewRecorder(), r) }
	}

	slow, stalled := mustPrepare(size), mustPrepare(size)
	clock.Step(minStall - time.Second)
	g.Expect(prepare(size)).Error().To(MatchError(errTooManyDownloads))

	g.Expect(slow.Read(make([]byte, 1))).To(Equal(1))
	clock.Step(time.Second)
	latest := mustPrepare(size)
	g.Expect(send(stalled)).To(PanicWith(http.ErrAbortHandler))
	g.Expect(send(slow)).NotTo(Panic())
	g.Expect(send(latest)).NotTo(Panic())

	g.Expect(send(mustPrepare(10*size))).NotTo(Panic(), "one file can exceed the limit")
}

func TestADownloadWithoutRoomGetsARemedyInsteadOfAFile(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		g, get, resumed := NewWithT(t), newDownloader(t, 1), make(chan struct{})
		first, refused := httptest.NewRecorder(), httptest.NewRecorder()
		go get(stalledClient{first, resumed}, "/vulnerabilities.csv", "")
		synctest.Wait()

		get(refused, "/vulnerabilities.csv", "")
		g.Expect(refused).To(And(HaveHTTPStatus(http.StatusServiceUnavailable), HaveHTTPBody(HavePrefix("Try again"))))
		g.Expect(refused.Header()).NotTo(HaveKey("Content-Disposition"))

		close(resumed)
		synctest.Wait()
		g.Expect(first).To(And(HaveHTTPBody(ContainSubstring("CVE-2026-90000")), HaveHTTPHeaderWithValue("Content-Disposition", HavePrefix("attachment"))))
	})
}
