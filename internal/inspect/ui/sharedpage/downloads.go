// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package sharedpage

import (
	"bytes"
	"compress/gzip"
	"context"
	"errors"
	"io"
	"maps"
	"mime"
	"net/http"
	"strconv"
	"strings"
	"sync"
	"time"

	"k8s.io/utils/clock"
)

// Computing an export needs much memory, so few are computed at a time. Each is compressed into memory before its first byte is sent.
// A slow client then holds only that small file, and neither a slot nor a view.

const (
	// maxDownloadBytes limits the compressed files of all downloads in progress.
	maxDownloadBytes = 96 << 20
	// maxStall is the time in which a client must accept the next part of a file. It has only minStall if another file needs the memory.
	minStall, maxStall = 30 * time.Second, 2 * time.Minute
)

// errTooManyDownloads means that the downloads in progress leave no room for another file.
var errTooManyDownloads = errors.New("too many downloads")

// downloads holds the files that are being sent.
type downloads struct {
	clock    clock.PassiveClock
	maxBytes int

	mu    sync.Mutex
	files map[*download]heldFile
}

type heldFile struct {
	compressed []byte
	// lastRead is when the client last accepted a part.
	lastRead time.Time
}

func newDownloads(c clock.PassiveClock, maxBytes int) *downloads {
	return &downloads{clock: c, maxBytes: maxBytes, files: map[*download]heldFile{}}
}

// download is one response. It reads its compressed body from all for each part, so a stalled client keeps no removed file in memory.
type download struct {
	all    *downloads
	header http.Header
	status int
	// size and compressedSize are those of the body. offset is the position in the compressed body.
	size, compressedSize, offset int
}

// prepare stores the response that serve writes. Unless it returns errTooManyDownloads, the caller must call send.
func (all *downloads) prepare(ctx context.Context, serve func(http.ResponseWriter)) (*download, error) {
	var file bytes.Buffer
	compressor, _ := gzip.NewWriterLevel(&file, gzip.BestSpeed) // only an invalid level is an error
	d := &download{all: all, header: http.Header{}, status: http.StatusOK}
	serve(recorder{d, compressor, ctx.Err})
	_ = compressor.Close() // a buffer accepts every write

	d.compressedSize = file.Len()
	if !all.add(d, bytes.Clone(file.Bytes())) { // the buffer can be twice as large
		return nil, errTooManyDownloads
	}
	return d, nil
}

// add reports whether a file has room, which it takes from the stalled downloads if it must. A single file can exceed the limit.
func (all *downloads) add(d *download, compressed []byte) bool {
	all.mu.Lock()
	defer all.mu.Unlock()

	now := all.clock.Now()
	isStalled := func(_ *download, f heldFile) bool { return now.Sub(f.lastRead) >= minStall }
	var active, stalled int
	for other, f := range all.files {
		if isStalled(other, f) {
			stalled += len(f.compressed)
		} else {
			active += len(f.compressed)
		}
	}

	if active > 0 && active+len(compressed) > all.maxBytes {
		return false
	}
	if active+stalled+len(compressed) > all.maxBytes {
		maps.DeleteFunc(all.files, isStalled)
	}
	all.files[d] = heldFile{compressed, now}
	return true
}

// resume returns a download's file, and notes its progress. The result is nil if the file was removed.
func (all *downloads) resume(d *download) []byte {
	all.mu.Lock()
	defer all.mu.Unlock()

	f, isKept := all.files[d]
	if isKept {
		all.files[d] = heldFile{f.compressed, all.clock.Now()}
	}
	return f.compressed
}

func (all *downloads) remove(d *download) {
	all.mu.Lock()
	defer all.mu.Unlock()
	delete(all.files, d)
}

// recorder is the http.ResponseWriter that fills a download.
type recorder struct {
	download *download
	body     io.Writer
	// checkClient returns an error once the client has left.
	checkClient func() error
}

func (r recorder) Header() http.Header { return r.download.header }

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
	file := d.all.resume(d)
	if file == nil {
		return 0, io.ErrUnexpectedEOF
	}

	n := copy(part, file[d.offset:])
	d.offset += n
	return n, nil
}

// send writes the response, and frees the file.
func (d *download) send(w http.ResponseWriter, r *http.Request) {
	defer d.all.remove(d)
	maps.Copy(w.Header(), d.header)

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
