// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package fault

import (
	"errors"
	"fmt"
	"io"
	"testing"
	"time"

	. "github.com/onsi/gomega"
)

func TestOfFindsTheFaultInAnErrorChain(t *testing.T) {
	wait := &Fault{Kind: Wait, Reason: "RateLimited", After: time.Minute, Err: io.ErrUnexpectedEOF}
	for name, test := range map[string]struct {
		err  error
		want *Fault
	}{
		"Fault":         {wait, wait},
		"wrapped Fault": {fmt.Errorf("reading: %w", wait), wait},
		"joined errors": {errors.Join(io.EOF, wait), wait},
		"other error":   {io.EOF, &Fault{Kind: Retry, Reason: "Failed", Err: io.EOF}},
	} {
		t.Run(name, func(t *testing.T) { NewWithT(t).Expect(Of(test.err, "Failed")).To(Equal(test.want)) })
	}
}

func TestFaultHasTheMessageOfItsCause(t *testing.T) {
	g := NewWithT(t)
	f := &Fault{Kind: Terminal, Reason: "Invalid", Err: fmt.Errorf("reading the response: %w", io.EOF)}
	g.Expect(f).To(MatchError("reading the response: EOF"))
	g.Expect(f).To(MatchError(io.EOF))
}

func TestIgnoreNotFound(t *testing.T) {
	notFound := &Fault{Kind: NotFound, Reason: "NotFound", Err: io.EOF}
	terminal := &Fault{Kind: Terminal, Reason: "Invalid", Err: io.EOF}
	for name, test := range map[string]struct{ err, want error }{
		"no error":         {nil, nil},
		"NotFound":         {notFound, nil},
		"wrapped NotFound": {fmt.Errorf("deleting: %w", notFound), nil},
		"other Fault":      {terminal, terminal},
		"other error":      {io.EOF, io.EOF},
	} {
		t.Run(name, func(t *testing.T) {
			if test.want == nil {
				NewWithT(t).Expect(IgnoreNotFound(test.err)).To(Succeed())
				return
			}
			NewWithT(t).Expect(IgnoreNotFound(test.err)).To(BeIdenticalTo(test.want))
		})
	}
}

func TestZeroFaultIsRetried(t *testing.T) {
	NewWithT(t).Expect(Fault{}.Kind).To(Equal(Retry))
}

func TestOneLine(t *testing.T) {
	for name, test := range map[string]struct{ text, want string }{
		"short text":                           {"busy, try later", "busy, try later"},
		"several lines and control characters": {"a\r\n\t b\x00\x1b[31mc\u2028d", "a b [31mc d"},
		"invalid UTF-8":                        {"a\xffb", "a?b"},
		"long text":                            {"0123456789abcdefghij", "0123456789abc…"},
		"long text with multi-byte characters": {"0123456789abüüüüüüüüüü", "0123456789ab…"},
	} {
		t.Run(name, func(t *testing.T) { NewWithT(t).Expect(OneLine(test.text, 16)).To(Equal(test.want)) })
	}
}
