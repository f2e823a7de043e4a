// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package kube

import (
	"errors"
	"testing"

	"github.com/go-logr/logr"
	"github.com/go-logr/logr/funcr"
	. "github.com/onsi/gomega"
)

func TestForbiddenLogRecordsForbiddenErrors(t *testing.T) {
	for name, test := range map[string]struct {
		log  func(logr.Logger)
		want []string
	}{
		"error": {
			func(l logr.Logger) { l.Error(errors.New("findings is forbidden"), "list failed", "kind", "Finding") },
			[]string{"list failed findings is forbidden kind Finding"},
		},
		"message with a disabled level": {
			func(l logr.Logger) { l.V(5).Info("Forbidden by RBAC") },
			[]string{"Forbidden by RBAC"},
		},
		"value attached to the logger": {
			func(l logr.Logger) { l.WithName("watch").WithValues("reason", "Forbidden").Info("stopped") },
			[]string{"stopped reason Forbidden"},
		},
		"other messages": {
			func(l logr.Logger) { l.Error(nil, "conflict"); l.Info("started") },
			nil,
		},
	} {
		t.Run(name, func(t *testing.T) {
			g := NewWithT(t)
			logger, log := WatchForbidden(logr.Discard())
			test.log(logger)
			g.Expect(log.Lines()).To(HaveExactElements(test.want))
		})
	}
}

func TestForbiddenLogForwardsMessages(t *testing.T) {
	g := NewWithT(t)
	var passed []string
	next := funcr.New(func(prefix, args string) { passed = append(passed, prefix+" "+args) }, funcr.Options{})
	logger, _ := WatchForbidden(next)
	logger.WithName("manager").WithValues("a", 1).Info("started")
	logger.V(1).Info("detail")
	logger.Error(errors.New("bad"), "failed")
	g.Expect(passed).To(HaveExactElements(
		`manager "level"=0 "msg"="started" "a"=1`,
		` "msg"="failed" "error"="bad"`,
	))
}
