// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package app

import (
	"errors"
	"strings"
	"testing"

	"github.com/go-logr/logr"
	"github.com/go-logr/logr/funcr"
	. "github.com/onsi/gomega"
	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
)

func TestABurstLosesNoLine(t *testing.T) {
	const deletions = 1000
	var output strings.Builder
	var options Options
	options.zap.DestWriter = &output

	log := options.Logger()
	for range deletions {
		log.Info("Deleted a Finding")
		log.V(1).Info("Only for debugging")
	}
	NewWithT(t).Expect(strings.Count(output.String(), "\n")).To(Equal(deletions))
}

func TestLazyValuesDoNotChangeTheLog(t *testing.T) {
	write := func(wrap func(logr.Logger) logr.Logger) (lines []string) {
		log := wrap(funcr.New(func(name, line string) { lines = append(lines, name+" "+line) }, funcr.Options{Verbosity: 1}))
		parent := log.WithName("report").WithValues("a", 1)
		first, second := parent.WithValues("b", 2), parent.WithValues("c", 3).WithName("second")
		first.Info("first", "d", 4)
		second.V(1).Info("second")
		second.V(2).Info("hidden")
		parent.Error(errors.New("failed"), "third")
		return lines
	}
	NewWithT(t).Expect(write(withLazyValues)).To(And(HaveLen(3), Equal(write(func(log logr.Logger) logr.Logger { return log }))))
}

func TestADeletedNamespaceCausesNoErrorLine(t *testing.T) {
	terminating := apierrors.NewForbidden(corev1.Resource("events"), "web", errors.New("the namespace is being terminated"))
	terminating.ErrStatus.Details.Causes = []metav1.StatusCause{{Type: corev1.NamespaceTerminatingCause}}

	for name, test := range map[string]struct {
		err      error
		isLogged bool
	}{
		"a terminating namespace":  {err: terminating},
		"a namespace that is gone": {err: apierrors.NewNotFound(corev1.Resource("namespaces"), "preview")},
		"another missing resource": {err: apierrors.NewNotFound(corev1.Resource("secrets"), "git"), isLogged: true},
		"a missing permission":     {err: apierrors.NewForbidden(corev1.Resource("events"), "web", errors.New("denied")), isLogged: true},
		"a second failure":         {err: errors.Join(terminating, errors.New("timeout")), isLogged: true},
		"no error value":           {isLogged: true},
	} {
		isLogged := false
		withLazyValues(funcr.New(func(_, _ string) { isLogged = true }, funcr.Options{})).Error(test.err, "Failed")
		NewWithT(t).Expect(isLogged).To(Equal(test.isLogged), name)
	}
}
