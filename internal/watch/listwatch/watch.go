// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package listwatch

import (
	"bufio"
	"bytes"
	"context"
	"encoding/json/jsontext"
	"errors"
	"fmt"
	"io"
	"net/http"

	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/apimachinery/pkg/watch"

	"github.com/candor-dev/candor/internal/formats/sparse"
)

// WatchWithContext implements cache.WatcherWithContext.
func (s *Source) WatchWithContext(ctx context.Context, options metav1.ListOptions) (watch.Interface, error) {
	options.Watch, options.AllowWatchBookmarks = true, true
	body, err := s.get(ctx, options)
	if err != nil {
		return nil, err
	}
	// The decoder reads 4 KiB at a time, and HTTP/2 would send a window update after each of those reads.
	return watch.NewStreamWatcher(&eventDecoder{source: s, body: body, decoder: sparse.NewDecoder(bufio.NewReaderSize(body, 32<<10))},
		apierrors.NewClientErrorReporter(http.StatusInternalServerError, http.MethodGet, "ClientWatchDecoding")), nil
}

type eventDecoder struct {
	source  *Source
	body    io.Closer
	decoder *jsontext.Decoder
}

// Close implements watch.Decoder.
func (e *eventDecoder) Close() { _ = e.body.Close() }

// Decode implements watch.Decoder.
func (e *eventDecoder) Decode() (watch.EventType, runtime.Object, error) {
	event, err := e.decodeEvent()
	for err == nil && event.Object == nil { // the object was skipped
		event, err = e.decodeEvent()
	}
	if errors.Is(err, io.ErrUnexpectedEOF) {
		// Unwrap the error, because informers compare errors with ==. They resume the watch after io.ErrUnexpectedEOF, but a wrapped error
		// would cause a full relist.
		err = io.ErrUnexpectedEOF
	}
	if err != nil {
		return "", nil, err
	}
	return event.Type, event.Object, nil
}

func (e *eventDecoder) decodeEvent() (event watch.Event, err error) {
	var (
		kind      watch.EventType
		hasObject bool
		undecoded jsontext.Value // buffers the object if it arrives before the event type
	)
	err = sparse.EachField(e.decoder, func(name string) (err error) {
		hasObject = hasObject || name == "object"
		switch {
		case name == "type":
			err = decodeValue(e.decoder, &kind)
		case name == "object" && kind == "":
			undecoded, err = e.decoder.ReadValue()
			undecoded = undecoded.Clone()
		case name == "object":
			event, err = e.decodeObject(kind, e.decoder)
		default:
			err = e.decoder.SkipValue()
		}
		return err
	})
	if err == nil && undecoded != nil {
		event, err = e.decodeObject(kind, sparse.NewDecoder(bytes.NewReader(undecoded)))
	}
	if err == nil && !hasObject {
		err = fmt.Errorf("the %q watch event has no object", kind)
	}
	return event, err
}

func (e *eventDecoder) decodeObject(kind watch.EventType, d *jsontext.Decoder) (watch.Event, error) {
	switch kind {
	case watch.Added, watch.Modified, watch.Deleted:
		return e.source.decodeChange(kind, d)
	case watch.Bookmark:
		object, err := e.source.decode(d)
		return watch.Event{Type: kind, Object: object}, err
	case watch.Error:
		status := &metav1.Status{}
		return watch.Event{Type: kind, Object: status}, decodeValue(d, status)
	default:
		return watch.Event{}, fmt.Errorf("the watch event has the unknown type %q", kind)
	}
}
