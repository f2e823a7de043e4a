// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package main

import (
	"fmt"
	"slices"
	"strings"
	"sync"
	"time"

	"github.com/operator-framework/api/pkg/apis/scorecard/v1alpha3"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
)

// check is a single scorecard test.
type check struct {
	name string
	run  func(*Bundle, *notes)
}

var all = []check{
	{"optional-dependency", checkOptionalDependency},
	{"rbac", checkRBAC},
	{"least-privilege", checkLeastPrivilege},
	{"examples", checkExamples},
	{"webhooks", checkWebhooks},
	{"images", checkImages},
	{"restricted", checkRestricted},
	{"upgrade", checkUpgrade},
	{"metadata", checkMetadata},
	{"console", checkConsole},
	{"olm-v1", checkOLMv1},
}

// Names returns the names of all custom scorecard tests.
func Names() []string {
	var names []string
	for _, c := range all {
		names = append(names, c.name)
	}
	return names
}

// Run runs the named tests against the bundle in dir. If no names are given, all tests are run.
func Run(dir string, names ...string) v1alpha3.TestStatus {
	if len(names) == 0 {
		names = Names()
	}
	read := sync.OnceValues(func() (*Bundle, error) { return Read(dir) })
	var status v1alpha3.TestStatus
	for _, name := range names {
		status.Results = append(status.Results, run(name, read))
	}
	return status
}

func run(name string, read func() (*Bundle, error)) v1alpha3.TestResult {
	result := v1alpha3.TestResult{Name: name, State: v1alpha3.ErrorState, CreationTimestamp: metav1.Time{Time: time.Now()}}
	i := slices.IndexFunc(all, func(c check) bool { return c.name == name })
	if i < 0 {
		result.Errors = []string{fmt.Sprintf("unknown test %q: use one of %s", name, strings.Join(Names(), ", "))}
		return result
	}
	bundle, err := read()
	if err != nil {
		result.Errors = []string{err.Error()}
		return result
	}
	var n notes
	all[i].run(bundle, &n)
	result.State, result.Errors, result.Log = v1alpha3.PassState, n.errors, strings.Join(n.remarks, "\n")
	if len(n.errors) > 0 {
		result.State = v1alpha3.FailState
	}
	return result
}

type notes struct{ errors, remarks []string }

func (n *notes) errorf(format string, arguments ...any) {
	n.errors = append(n.errors, fmt.Sprintf(format, arguments...))
}

// remarkf records an informational message without failing the test.
func (n *notes) remarkf(format string, arguments ...any) {
	n.remarks = append(n.remarks, fmt.Sprintf(format, arguments...))
}
