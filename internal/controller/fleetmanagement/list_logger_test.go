// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package fleetmanagement

import (
	"errors"
	"fmt"
	"net/http"
	"testing"

	"github.com/go-logr/logr/funcr"
	. "github.com/onsi/gomega"
	logf "sigs.k8s.io/controller-runtime/pkg/log"

	fleetclient "github.com/candor-dev/candor/internal/fleet/client"
	"github.com/candor-dev/candor/internal/lifecycle/fault"
)

func TestListErrorsAreLoggedOncePerReason(t *testing.T) {
	g := NewWithT(t)
	var lines []string
	ctx := logf.IntoContext(t.Context(), funcr.New(func(prefix, args string) { lines = append(lines, prefix+" "+args) }, funcr.Options{}))
	refused := &fault.Fault{Kind: fault.Wait, Reason: "AuthFailed", Err: errors.New("refused")}
	var logger listLogger
	for _, err := range []error{nil, errors.New("unavailable"), errors.New("still unavailable"), refused, refused, nil, nil} {
		logger.logResult(ctx, "pipelines", err)
	}
	g.Expect(lines).To(HaveExactElements(
		And(HavePrefix("fleet "), ContainSubstring(`"reason"="SyncFailed"`), ContainSubstring("unavailable")),
		ContainSubstring(`"reason"="AuthFailed"`),
		ContainSubstring("responding again"),
	))
}

func TestIncompleteCredentialsAreLoggedAndAbsentOnesAreNot(t *testing.T) {
	for username, want := range map[string]int{"": 0, "12345": 1} {
		lines := 0
		ctx := logf.IntoContext(t.Context(), funcr.New(func(_, _ string) { lines++ }, funcr.Options{}))
		_, err := fleetclient.DirectoryCredentials(t.TempDir(), fleetclient.Credentials{Username: username})()
		new(listLogger).logResult(ctx, "pipelines", &fault.Fault{Kind: fault.Wait, Reason: "NoCredentials", Err: err})
		NewWithT(t).Expect(lines).To(Equal(want), "with the username %q", username)
	}
}

func TestAListErrorIsLoggedWithoutTheResponseThatPausedRequests(t *testing.T) {
	line := ""
	ctx := logf.IntoContext(t.Context(), funcr.New(func(_, args string) { line = args }, funcr.Options{}))
	cause := &fleetclient.Error{Procedure: "CreatePipeline", Status: http.StatusBadGateway, Message: "password = hunter2"}

	new(listLogger).logResult(ctx, "pipelines", fmt.Errorf("requests are paused after a failure: %w", cause))
	NewWithT(t).Expect(line).To(And(ContainSubstring("502"), Not(ContainSubstring("hunter2"))))
}
