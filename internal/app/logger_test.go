// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package app

import (
	"errors"
	"testing"

	"github.com/go-logr/logr"
	"github.com/go-logr/logr/funcr"
	. "github.com/onsi/gomega"
)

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
