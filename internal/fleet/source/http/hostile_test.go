// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package http

import (
	"fmt"
	"io"
	"net"
	"net/http"
	"net/http/httptest"
	"runtime"
	"strings"
	"testing"

	. "github.com/onsi/gomega"

	"github.com/candor-dev/candor/internal/fleet/source"
	"github.com/candor-dev/candor/test/support/golden"
)

func TestIncompleteResponsesAreRejected(t *testing.T) {
	for name, respond := range map[string]func(http.ResponseWriter){
		"a partial response": func(w http.ResponseWriter) {
			w.Header().Set("Content-Range", "items 0-0/500")
			w.WriteHeader(http.StatusPartialContent)
			_, _ = io.WriteString(w, `[{"id": "a"}]`)
		},
		"an accepted request": func(w http.ResponseWriter) {
			w.WriteHeader(http.StatusAccepted)
			_, _ = io.WriteString(w, `[]`)
		},
		"no content":                        func(w http.ResponseWriter) { w.WriteHeader(http.StatusNoContent) },
		"304 without a conditional request": func(w http.ResponseWriter) { w.WriteHeader(http.StatusNotModified) },
		"a login page": func(w http.ResponseWriter) {
			w.Header().Set("Content-Type", "text/html")
			_, _ = io.WriteString(w, "<!DOCTYPE html><title>Sign in</title>")
		},
		"an invalid compressed response": func(w http.ResponseWriter) {
			w.Header().Set("Content-Encoding", "gzip")
			_, _ = io.WriteString(w, `[{"id": "longer than a gzip header"}]`)
		},
		"an unsupported encoding": func(w http.ResponseWriter) {
			w.Header().Set("Content-Encoding", "br")
			_, _ = io.WriteString(w, "\x1b\x00\x00")
		},
		"an incomplete response": func(w http.ResponseWriter) {
			w.Header().Set("Content-Length", "100")
			_, _ = io.WriteString(w, `[{"id": "a"}]`)
		},
		"two lists": func(w http.ResponseWriter) { _, _ = io.WriteString(w, `[][]`) },
		"deeply nested lists": func(w http.ResponseWriter) {
			_, _ = io.WriteString(w, strings.Repeat("[", 5<<20)+strings.Repeat("]", 5<<20))
		},
		"an endless redirect": func(w http.ResponseWriter) {
			w.Header().Set("Location", "/again")
			w.WriteHeader(http.StatusFound)
		},
	} {
		t.Run(name, func(t *testing.T) {
			g := NewWithT(t)
			server := startServer(t, (*httptest.Server).Start, func(w http.ResponseWriter, _ *http.Request) { respond(w) })
			_, err := fetch(t.Context(), newSource(t, newSpec(server, ""), nil), "")
			g.Expect(err).To(HaveOccurred())
			g.Expect(maskPorts(err)).To(golden.Message(t))
		})
	}
}

// startRawServer starts a server that writes the given response to every connection, regardless of the request.
func startRawServer(t *testing.T, response string) *httptest.Server {
	t.Helper()
	listener, err := net.Listen("tcp", "127.0.0.1:0")
	NewWithT(t).Expect(err).NotTo(HaveOccurred())
	t.Cleanup(func() { _ = listener.Close() })
	go func() {
		for {
			c, err := listener.Accept()
			if err != nil {
				return
			}
			_, _ = c.Read(make([]byte, 4096))
			_, _ = io.WriteString(c, response)
			_ = c.Close()
		}
	}()
	return &httptest.Server{URL: "http://" + listener.Addr().String()}
}

func TestInterruptedResponsesAreRejected(t *testing.T) {
	for name, response := range map[string]string{
		"in the middle of a chunk": "HTTP/1.1 200 OK\r\nTransfer-Encoding: chunked\r\n\r\n2\r\n[]",
		"before the last chunk":    "HTTP/1.1 200 OK\r\nTransfer-Encoding: chunked\r\n\r\n2\r\n[]\r\n",
		"without a length":         "HTTP/1.0 200 OK\r\n\r\n[{\"id\":",
		"within the header":        "HTTP/1.1 200 OK\r\nContent-Le",
		"before it begins":         "",
		"another protocol":         "SSH-2.0-OpenSSH_9.2\r\n",
	} {
		t.Run(name, func(t *testing.T) {
			_, err := fetch(t.Context(), newSource(t, newSpec(startRawServer(t, response), ""), nil), "")
			NewWithT(t).Expect(err).To(HaveOccurred())
		})
	}
}

func TestInvalidVersionsAreIgnored(t *testing.T) {
	for _, header := range []string{"ETag: \"a\x01b\"", "ETag: \"a\x7fb\"", "Last-Modified: \x02", "ETag: \"\xff\""} {
		t.Run(fmt.Sprintf("%q", header), func(t *testing.T) {
			g := NewWithT(t)
			s := newSource(t, newSpec(startRawServer(t, "HTTP/1.1 200 OK\r\n"+header+"\r\nContent-Length: 13\r\n\r\n[{\"id\": \"a\"}]"), ""), nil)
			result, err := fetch(t.Context(), s, "")
			if err != nil {
				return // the client rejected the whole response
			}
			again, err := fetch(t.Context(), s, result.Version)
			g.Expect(err).NotTo(HaveOccurred())
			g.Expect(again.Records).To(HaveLen(1))
		})
	}
}

func TestLargeResponsesUseLittleMemory(t *testing.T) {
	g := NewWithT(t)
	var body strings.Builder
	body.WriteString("[")
	for i := range source.MaxRecords {
		fmt.Fprintf(&body, `{"id":"%d"`, i)
		for field := range 19 {
			fmt.Fprintf(&body, `,"%c":1`, 'A'+field)
		}
		body.WriteString("},")
	}
	body.WriteString("{}]")
	response := strings.TrimSuffix(body.String(), ",{}]") + "]"
	before, records, most := heapAlloc(), 0, uint64(0)
	_, err := decode(strings.NewReader(response), nil, "", func(source.Record) {
		if records++; records%10_000 == 0 {
			most = max(most, heapAlloc())
		}
	})
	g.Expect(err).NotTo(HaveOccurred())
	g.Expect(records).To(Equal(source.MaxRecords))
	g.Expect(most-min(most, before)).To(BeNumerically("<", 1<<20), "memory for a response of %d bytes", len(response))
}

func heapAlloc() uint64 {
	runtime.GC()
	var m runtime.MemStats
	runtime.ReadMemStats(&m)
	return m.HeapAlloc
}

func TestTheSizeOfARecordIsLimited(t *testing.T) {
	long := strings.Repeat("x", 2*maxElement)
	for name, test := range map[string]struct {
		body string
		path []string
		fits bool
	}{
		"a large record":                     {`[{"id": "` + long + `"}]`, nil, false},
		"a large string next to the records": {`{"text": "` + long + `", "hosts": []}`, []string{"hosts"}, false},
		"many small records":                 {"[" + strings.Repeat(`{"id": "`+long[:1000]+`"},`, 5000) + "{}]", nil, true},
		"a long list before the records":     {`{"others": [` + strings.Repeat(`"`+long[:1000]+`",`, 5000) + `1], "hosts": []}`, []string{"hosts"}, true},
		"a long list after the records":      {`{"hosts": [], "others": [` + strings.Repeat(`"`+long[:1000]+`",`, 5000) + `1]}`, []string{"hosts"}, true},
		"a record of half the maximum size":  {`[{"id": "` + long[:maxElement/2] + `"}]`, nil, true},
	} {
		t.Run(name, func(t *testing.T) {
			_, err := decode(strings.NewReader(test.body), test.path, "", func(source.Record) {})
			if test.fits {
				NewWithT(t).Expect(err).NotTo(HaveOccurred())
			} else {
				NewWithT(t).Expect(err).To(MatchError(errLargeElement))
			}
		})
	}
}

func TestUnusualRecordsAreParsed(t *testing.T) {
	g := NewWithT(t)
	long := strings.Repeat("k", 10_000)
	var records []source.Record
	page, err := decode(strings.NewReader(`[{"n": 1e400, "n": -0.0, "zero": "a\u0000b", "`+long+`": "v", "half": "\ud800", "deep": `+
		strings.Repeat("[", 5000)+strings.Repeat("]", 5000)+`}, null]`), nil, "", func(record source.Record) { records = append(records, record) })
	g.Expect(err).NotTo(HaveOccurred())
	g.Expect(page.skipped).To(Equal(1))
	for field, want := range map[string]string{"n": "-0.0", "zero": "a\x00b", long: "v", "half": "\ufffd"} {
		text, fits := source.Text(records[0][field])
		g.Expect(fits).To(BeTrue())
		g.Expect(text).To(Equal(want))
	}
	_, fits := source.Text(records[0]["deep"])
	g.Expect(fits).To(BeFalse())
}
