// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package sinkformat_test

import (
	"slices"
	"strings"
	"testing"

	. "github.com/onsi/gomega"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/notify/sinkformat"
)

func TestTextFromReportsStaysTextInAMail(t *testing.T) {
	g := NewWithT(t)
	const markup = "<img src=x>\r\nBcc: =?utf-8?q?x?="
	messages := exampleMessages(candorv1alpha1.Sink{Name: "mail", Type: candorv1alpha1.SinkEmail}, func(f *candorv1alpha1.Finding) {
		f.Spec.Summary, f.Spec.Source.Name = markup, markup
	})
	messages = append(messages, messageWith(sinkformat.Event{Summary: markup, URL: "javascript:x"}, sinkformat.Event{URL: `https://example.com/"><img `}))
	for _, m := range messages {
		m.Cluster = markup
		mail := m.Email()
		g.Expect(mail.Subject).To(And(HavePrefix("<img src=x>"), Not(MatchRegexp(`[\r\n]|=\?`))))
		g.Expect(mail.Text).To(And(ContainSubstring("<img src=x>"), Not(ContainSubstring("\nBcc"))))
		g.Expect(mail.HTML).To(And(ContainSubstring("&lt;img src=x&gt;"), Not(MatchRegexp(`<img|<link|url\(|javascript:`))))
	}
}

func TestALongMailKeepsItsLinksAndCountsWhatItOmits(t *testing.T) {
	g := NewWithT(t)
	event := sinkformat.Event{Type: candorv1alpha1.EventCreated, Finding: "web", Summary: strings.Repeat("&", 1000), URL: "https://example.com/web"}
	mail := messageWith(slices.Repeat([]sinkformat.Event{event}, 20)...).Email()
	g.Expect(len(mail.HTML)).To(BeNumerically("<=", 80000))
	g.Expect([]string{mail.Text, mail.HTML}).To(HaveEach(And(ContainSubstring(event.URL), MatchRegexp(`\d more: `))))
}
