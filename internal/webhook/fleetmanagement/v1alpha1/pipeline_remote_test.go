// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package v1alpha1

import (
	"context"
	"errors"
	"testing"
	"testing/synctest"
	"time"

	. "github.com/onsi/gomega"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	fleetmanagementv1alpha1 "github.com/candor-dev/candor/api/fleetmanagement/v1alpha1"
	"github.com/candor-dev/candor/internal/fleet/client"
	"github.com/candor-dev/candor/internal/lifecycle/fault"
	"github.com/candor-dev/candor/test/support/golden"
	"github.com/candor-dev/candor/test/support/match"
)

// fakeChecker is a fake Checker that returns the same result for every Pipeline.
type fakeChecker struct {
	err error
	// hangs makes Check block until its context is canceled.
	hangs    bool
	requests int
}

func (c *fakeChecker) Check(ctx context.Context, _ *fleetmanagementv1alpha1.Pipeline) error {
	c.requests++
	if c.hangs {
		<-ctx.Done()
		return ctx.Err()
	}
	return c.err
}

const validContents = "loki.echo \"a\" { }"

var rejection = &fault.Fault{
	Kind: fault.Terminal, Reason: fleetmanagementv1alpha1.ReasonValidationError,
	Err: &client.Error{Procedure: "UpsertPipeline", Status: 400, Code: "invalid_argument", Message: "no such component"},
}

func TestRemoteValidation(t *testing.T) {
	wait := func(reason string) error {
		return &fault.Fault{Kind: fault.Wait, Reason: reason, After: time.Minute, Err: errors.New(reason)}
	}
	for name, test := range map[string]struct {
		err          error
		enforce      bool
		warns, fails bool
	}{
		"valid":                     {},
		"valid with enforcement":    {enforce: true},
		"rejected":                  {err: rejection, warns: true},
		"rejected with enforcement": {err: rejection, enforce: true, fails: true},
		"rejected without a message": {
			err: &fault.Fault{Kind: fault.Terminal, Reason: fleetmanagementv1alpha1.ReasonValidationError, Err: errors.New("413")}, warns: true,
		},
		"rate limit":           {err: wait("RateLimited"), enforce: true, warns: true},
		"missing credentials":  {err: wait("NoCredentials"), enforce: true, warns: true},
		"unavailable server":   {err: &fault.Fault{Kind: fault.Retry, Reason: "SyncFailed", Err: errors.New("503")}, enforce: true, warns: true},
		"other terminal error": {err: &fault.Fault{Kind: fault.Terminal, Reason: "Other", Err: errors.New("odd")}, enforce: true, warns: true},
	} {
		t.Run(name, func(t *testing.T) {
			g := NewWithT(t)
			fleet := &fakeChecker{err: test.err}
			warnings, err := pipelineValidator(Options{Checker: fleet, Enforce: test.enforce}).ValidateCreate(t.Context(), pipelineWithContents(validContents))
			g.Expect(fleet.requests).To(Equal(1))
			if !test.warns {
				g.Expect(warnings).To(BeEmpty())
			} else {
				g.Expect(warnings).To(ConsistOf(golden.Message(t)))
			}
			if !test.fails {
				g.Expect(err).NotTo(HaveOccurred())
				return
			}
			g.Expect(err).To(MatchError(golden.Message(t)))
			g.Expect(apierrors.IsInvalid(err)).To(BeTrue())
		})
	}
}

func TestRemoteValidationTimesOutAfterTwoSeconds(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		g := NewWithT(t)
		start := time.Now()
		warnings, err := pipelineValidator(Options{Checker: &fakeChecker{hangs: true}, Enforce: true}).ValidateCreate(t.Context(), pipelineWithContents(validContents))
		g.Expect(time.Since(start)).To(Equal(2 * time.Second))
		g.Expect(err).NotTo(HaveOccurred())
		g.Expect(warnings).To(ConsistOf(golden.Message(t)))
	})
}

func TestRemoteValidationRunsWhenAMirrorIsAdopted(t *testing.T) {
	mirror, adopted := pipelineWithContents(validContents), pipelineWithContents(validContents)
	mirror.Annotations = map[string]string{fleetmanagementv1alpha1.AnnotationImportMode: fleetmanagementv1alpha1.ImportModeReadOnly}
	adopted.Annotations = map[string]string{fleetmanagementv1alpha1.AnnotationImportMode: fleetmanagementv1alpha1.ImportModeAdopt}
	_, err := pipelineValidator(Options{Checker: &fakeChecker{err: rejection}, Enforce: true}).ValidateUpdate(t.Context(), mirror, adopted)
	NewWithT(t).Expect(err).To(MatchError(match.Substrings("spec.contents: Invalid value", "no such component")))
}

func TestRemoteValidationIsSkippedIfNothingRelevantChanged(t *testing.T) {
	changed := func(change func(*fleetmanagementv1alpha1.Pipeline)) *fleetmanagementv1alpha1.Pipeline {
		p := pipelineWithContents(validContents)
		change(p)
		return p
	}
	mirror := func(p *fleetmanagementv1alpha1.Pipeline) {
		p.Annotations = map[string]string{fleetmanagementv1alpha1.AnnotationImportMode: fleetmanagementv1alpha1.ImportModeReadOnly}
	}
	for name, test := range map[string]struct {
		// old is nil for a new object.
		old, obj *fleetmanagementv1alpha1.Pipeline
		names    Names
		want     int
	}{
		"new Pipeline":        {obj: pipelineWithContents(validContents), want: 1},
		"new paused Pipeline": {obj: changed(func(p *fleetmanagementv1alpha1.Pipeline) { p.Spec.Paused = true }), want: 1},
		"contents":            {old: pipelineWithContents(validContents), obj: pipelineWithContents("logging { }"), want: 1},
		"matchers":            {old: pipelineWithContents(validContents), obj: changed(func(p *fleetmanagementv1alpha1.Pipeline) { p.Spec.Matchers = []string{"os=linux"} }), want: 1},
		"name":                {old: pipelineWithContents(validContents), obj: changed(func(p *fleetmanagementv1alpha1.Pipeline) { p.Spec.Name = "other" }), want: 1},
		"annotation":          {old: pipelineWithContents(validContents), obj: changed(func(p *fleetmanagementv1alpha1.Pipeline) { p.Annotations = map[string]string{"a": "b"} })},
		"paused":              {old: pipelineWithContents(validContents), obj: changed(func(p *fleetmanagementv1alpha1.Pipeline) { p.Spec.Paused = true })},
		"trailing whitespace": {old: pipelineWithContents(validContents), obj: pipelineWithContents(validContents + "  \n\n")},
		"new mirror":          {obj: changed(mirror)},
		"invalid Pipeline":    {obj: pipelineWithContents("{{{")},
		"name in use":         {obj: pipelineWithContents(validContents), names: names{duplicate: "team-b/logs"}, want: 1},
		"Pipeline being deleted": {old: pipelineWithContents(validContents), obj: changed(func(p *fleetmanagementv1alpha1.Pipeline) {
			p.Spec.Contents, p.DeletionTimestamp = "logging { }", &metav1.Time{}
		})},
	} {
		t.Run(name, func(t *testing.T) {
			fleet := &fakeChecker{}
			v := pipelineValidator(Options{Checker: fleet, Enforce: true, Names: test.names})
			if test.old == nil {
				_, _ = v.ValidateCreate(t.Context(), test.obj)
			} else {
				_, _ = v.ValidateUpdate(t.Context(), test.old, test.obj)
			}
			NewWithT(t).Expect(fleet.requests).To(Equal(test.want))
		})
	}
}
