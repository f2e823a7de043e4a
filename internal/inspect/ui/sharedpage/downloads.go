// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package sharedpage

import (
	"bytes"
	"compress/gzip"
	"context"
	"io"
	"mime"
	"net/http"
	"strconv"
	"strings"
	"time"

	"k8s.io/utils/clock"

	"github.com/candor-dev/candor/internal/memory/sizedcache"
)

// Computing an export needs much memory, so few are computed at a time. Each is compressed into memory before its first byte is sent.
// A slow client then holds only that small file, and neither a slot nor a view.

const (
	// maxDownloadBytes limits the compressed files of all downloads in progress.
	maxDownloadBytes = 96 << 20
	// maxStall is the time in which a client must accept the next part of a file.
	maxStall = 2 * time.Minute
)

// downloads holds the files that are being sent. If they exceed the limit, the download that has made no progress for longest ends.
type downloads struct {
	files    *sizedcache.Cache[*download, []byte]
	maxBytes int
}

func newDownloads(maxBytes int) downloads {
	return downloads{sizedcache.New[*download, []byte](maxBytes), maxBytes}
}

// download is one response. It reads its compressed body from files for each part, so a stalled client keeps no evicted file in memory.
type download struct {
	files  *sizedcache.Cache[*download, []byte]
	status int
	// size and compressedSize are those of the body. offset is the position in the compressed body.
	size, compressedSize, offset int
}

// prepare stores the response that serve writes, except for the headers, which go to w. The caller must call send.
func (all downloads) prepare(ctx context.Context, w http.ResponseWriter, serve func(http.ResponseWriter)) *download {
	var file bytes.Buffer
	compressor, _ := gzip.NewWriterLevel(&file, gzip.BestSpeed) // only an invalid level is an error
	d := &download{files: all.files, status: http.StatusOK}
	serve(recorder{d, w.Header(), compressor, ctx.Err})
	_ = compressor.Close() // a buffer accepts every write

	d.compressedSize = file.Len()
	all.files.Add(d, bytes.Clone(file.Bytes()), min(file.Len(), all.maxBytes)) // the buffer can be twice as large
	return d
}

// recorder is the http.ResponseWriter that fills a download.
type recorder struct {
	download *download
	header   http.Header
	body     io.Writer
	// checkClient returns an error once the client has left.
	checkClient func() error
}

func (r recorder) Header() http.Header { return r.header }

func (r recorder) WriteHeader(status int) { r.download.status = status }

func (r recorder) Write(data []byte) (int, error) {
	if err := r.checkClient(); err != nil {
		return 0, err
	}
	r.download.size += len(data)
	return r.body.Write(data)
}

// Read implements io.Reader for the compressed body.
func (d *download) Read(part []byte) (int, error) {
	if d.offset == d.compressedSize {
		return 0, io.EOF
	}
	file, isKept := d.files.Get(d)
	if !isKept {
		return 0, io.ErrUnexpectedEOF
	}

	n := copy(part, file[d.offset:])
	d.offset += n
	return n, nil
}

// send writes the response, and frees the file.
func (d *download) send(w http.ResponseWriter, r *http.Request) {
	defer d.files.Remove(d)

	var err error
	body, size := io.Reader(d), d.compressedSize
	if acceptsGzip(r) {
		w.Header().Set("Content-Encoding", "gzip")
	} else {
		body, err = gzip.NewReader(d)
		size = d.size
	}

	if err == nil {
		w.Header().Set("Content-Length", strconv.Itoa(size))
		w.Header().Add("Vary", "Accept-Encoding")
		w.WriteHeader(d.status)
		_, err = io.Copy(patientWriter{w}, body)
	}
	if err != nil {
		panic(http.ErrAbortHandler) // an incomplete file must not look complete
	}
}

// patientWriter replaces the server's deadline for the whole response with one for each part, so that a slow download can finish.
type patientWriter struct{ response http.ResponseWriter }

func (w patientWriter) Write(part []byte) (int, error) {
	deadline := clock.RealClock{}.Now().Add(maxStall)
	_ = http.NewResponseController(w.response).SetWriteDeadline(deadline) // on a broken connection, the write fails too
	return w.response.Write(part)
}

func acceptsGzip(r *http.Request) bool {
	for item := range strings.SplitSeq(strings.Join(r.Header.Values("Accept-Encoding"), ","), ",") {
		if coding, parameters, _ := mime.ParseMediaType(item); coding == "gzip" {
			quality, err := strconv.ParseFloat(parameters["q"], 64)
			return err != nil || quality > 0
		}
	}
	return false
}
