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
	"github.com/candor-dev/candor/internal/fault"
	"github.com/candor-dev/candor/internal/fleet/client"
	"github.com/candor-dev/candor/test/match"
)

// checker is a fake Checker that returns the same result for every Pipeline.
type checker struct {
	err error
	// hangs makes Check block until its context is canceled.
	hangs    bool
	requests int
}

func (c *checker) Check(ctx context.Context, _ *fleetmanagementv1alpha1.Pipeline) error {
	c.requests++
	if c.hangs {
		<-ctx.Done()
		return ctx.Err()
	}
	return c.err
}

const valid = "loki.echo \"a\" { }"

var rejection = &fault.Fault{
	Kind: fault.Terminal, Reason: fleetmanagementv1alpha1.ReasonValidationError,
	Err: &client.Error{Procedure: "UpsertPipeline", Status: 400, Code: "invalid_argument", Message: "no such component"},
}

func TestRemoteValidation(t *testing.T) {
	rejected := func(cause string) []string { return []string{"spec.contents:", "rejected", cause} }
	notValidated := func(cause string) []string { return []string{"spec.contents:", "not validate", cause} }
	wait := func(reason string) error {
		return &fault.Fault{Kind: fault.Wait, Reason: reason, After: time.Minute, Err: errors.New(reason)}
	}
	for name, test := range map[string]struct {
		err     error
		enforce bool
		// warning and message are substrings of the expected warning and error message.
		warning, message []string
	}{
		"valid":                  {},
		"valid with enforcement": {enforce: true},
		"rejected":               {err: rejection, warning: rejected("no such component")},
		"rejected with enforcement": {
			err: rejection, enforce: true,
			message: []string{"spec.contents: Invalid value", "no such component"},
		},
		"rejected without a message": {
			err: &fault.Fault{Kind: fault.Terminal, Reason: fleetmanagementv1alpha1.ReasonValidationError, Err: errors.New("413")}, warning: rejected("413"),
		},
		"rate limit":           {err: wait("RateLimited"), enforce: true, warning: notValidated("RateLimited")},
		"missing credentials":  {err: wait("NoCredentials"), enforce: true, warning: notValidated("NoCredentials")},
		"unavailable server":   {err: &fault.Fault{Kind: fault.Retry, Reason: "SyncFailed", Err: errors.New("503")}, enforce: true, warning: notValidated("503")},
		"other terminal error": {err: &fault.Fault{Kind: fault.Terminal, Reason: "Other", Err: errors.New("odd")}, enforce: true, warning: notValidated("odd")},
	} {
		t.Run(name, func(t *testing.T) {
			g := NewWithT(t)
			fleet := &checker{err: test.err}
			warnings, err := pipelineValidator(Options{Checker: fleet, Enforce: test.enforce}).ValidateCreate(t.Context(), pipeline(valid))
			g.Expect(fleet.requests).To(Equal(1))
			if test.warning == nil {
				g.Expect(warnings).To(BeEmpty())
			} else {
				g.Expect(warnings).To(ConsistOf(match.Substrings(test.warning...)))
			}
			if test.message == nil {
				g.Expect(err).NotTo(HaveOccurred())
				return
			}
			g.Expect(err).To(MatchError(match.Substrings(test.message...)))
			g.Expect(apierrors.IsInvalid(err)).To(BeTrue())
		})
	}
}

func TestRemoteValidationTimesOutAfterTwoSeconds(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		g := NewWithT(t)
		began := time.Now()
		warnings, err := pipelineValidator(Options{Checker: &checker{hangs: true}, Enforce: true}).ValidateCreate(t.Context(), pipeline(valid))
		g.Expect(time.Since(began)).To(Equal(2 * time.Second))
		g.Expect(err).NotTo(HaveOccurred())
		g.Expect(warnings).To(ConsistOf(match.Substrings("spec.contents:", "not validate", "deadline exceeded")))
	})
}

func TestRemoteValidationRunsWhenAMirrorIsAdopted(t *testing.T) {
	mirror, adopted := pipeline(valid), pipeline(valid)
	mirror.Annotations = map[string]string{fleetmanagementv1alpha1.AnnotationImportMode: fleetmanagementv1alpha1.ImportModeReadOnly}
	adopted.Annotations = map[string]string{fleetmanagementv1alpha1.AnnotationImportMode: fleetmanagementv1alpha1.ImportModeAdopt}
	_, err := pipelineValidator(Options{Checker: &checker{err: rejection}, Enforce: true}).ValidateUpdate(t.Context(), mirror, adopted)
	NewWithT(t).Expect(err).To(MatchError(ContainSubstring("Fleet Management rejected the configuration")))
}

func TestRemoteValidationIsSkippedIfNothingRelevantChanged(t *testing.T) {
	changed := func(change func(*fleetmanagementv1alpha1.Pipeline)) *fleetmanagementv1alpha1.Pipeline {
		p := pipeline(valid)
		change(p)
		return p
	}
	mirror := func(p *fleetmanagementv1alpha1.Pipeline) {
		p.Annotations = map[string]string{fleetmanagementv1alpha1.AnnotationImportMode: fleetmanagementv1alpha1.ImportModeReadOnly}
	}
	for name, test := range map[string]struct {
		// old is nil for a new object.
		old, now *fleetmanagementv1alpha1.Pipeline
		names    Names
		want     int
	}{
		"new Pipeline":         {now: pipeline(valid), want: 1},
		"new paused Pipeline":  {now: changed(func(p *fleetmanagementv1alpha1.Pipeline) { p.Spec.Paused = true }), want: 1},
		"contents":             {old: pipeline(valid), now: pipeline("logging { }"), want: 1},
		"matchers":             {old: pipeline(valid), now: changed(func(p *fleetmanagementv1alpha1.Pipeline) { p.Spec.Matchers = []string{"os=linux"} }), want: 1},
		"name":                 {old: pipeline(valid), now: changed(func(p *fleetmanagementv1alpha1.Pipeline) { p.Spec.Name = "other" }), want: 1},
		"annotation":           {old: pipeline(valid), now: changed(func(p *fleetmanagementv1alpha1.Pipeline) { p.Annotations = map[string]string{"a": "b"} })},
		"paused":               {old: pipeline(valid), now: changed(func(p *fleetmanagementv1alpha1.Pipeline) { p.Spec.Paused = true })},
		"trailing white space": {old: pipeline(valid), now: pipeline(valid + "  \n\n")},
		"new mirror":           {now: changed(mirror)},
		"invalid Pipeline":     {now: pipeline("{{{")},
		"name in use":          {now: pipeline(valid), names: names{by: "team-b/logs"}},
		"Pipeline being deleted": {old: pipeline(valid), now: changed(func(p *fleetmanagementv1alpha1.Pipeline) {
			p.Spec.Contents, p.DeletionTimestamp = "logging { }", &metav1.Time{}
		})},
	} {
		t.Run(name, func(t *testing.T) {
			fleet := &checker{}
			v := pipelineValidator(Options{Checker: fleet, Enforce: true, Names: test.names})
			if test.old == nil {
				_, _ = v.ValidateCreate(t.Context(), test.now)
			} else {
				_, _ = v.ValidateUpdate(t.Context(), test.old, test.now)
			}
			NewWithT(t).Expect(fleet.requests).To(Equal(test.want))
		})
	}
}
