// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package main

import (
	"context"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"strings"
	"time"

	"k8s.io/apimachinery/pkg/util/wait"
	"k8s.io/klog/v2"
	ctrl "sigs.k8s.io/controller-runtime"
	"sigs.k8s.io/controller-runtime/pkg/log/zap"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/app"
	"github.com/candor-dev/candor/test/fakes/fleetserver"
	"github.com/candor-dev/candor/test/fakes/llmserver"
	"github.com/candor-dev/candor/test/fakes/registryserver"
	"github.com/candor-dev/candor/test/fakes/sinkserver"
	"github.com/candor-dev/candor/test/kube"
)

const (
	modelName = "claude-haiku-4-5"
	secretKey = "demo-key-0123456789"
	// timeout is the maximum duration of each call to waitFor.
	timeout = time.Minute
)

// demo runs the manager in this process, with the permissions of the manager's ServiceAccount.
type demo struct {
	*terminal
	cluster *kube.Cluster
	dir     string
	// started is the time when "make demo" was invoked.
	started  time.Time
	requests *kube.Counter
	llm      *llmserver.Server
	// llmCalls and messages are the numbers of LLM requests and Slack messages as of the last call to resetCost.
	llmCalls, messages int
	clock              storyClock
	fleet              *fleetserver.Server
	slack              *sinkserver.Server
	registry           *registryserver.Server
	steps              int
	cancel             context.CancelFunc
	stopped            chan error
}

func (d *demo) printStep(text string) {
	d.steps++
	d.printTitle(fmt.Sprintf("%d. %s", d.steps, text))
}

func (d *demo) path(name string) string { return filepath.Join(d.dir, name) }

// start starts the manager and fake servers for the LLM provider and Slack. For the fleet tour, it also starts a fake Fleet Management
// server.
func (d *demo) start(ctx context.Context, tour string) error {
	log, err := os.Create(d.path("manager.log"))
	if err != nil {
		return fmt.Errorf("creating the log file: %w", err)
	}
	logger := zap.New(zap.WriteTo(log))
	ctrl.SetLogger(logger)
	klog.SetLogger(logger)
	if err := d.cluster.Kubeconfig(d.path("kubeconfig")); err != nil {
		return err
	}
	config, err := d.cluster.ManagerConfig(ctx)
	if err != nil {
		return err
	}
	d.requests = kube.NewCounter()
	config.Wrap(d.requests.Wrap)

	options := app.DefaultOptions()
	options.HealthProbeBindAddress = "0"
	options.ClusterResourceNamespace = "candor-system" // as in a Pod, so that the guides' ClusterSignalPolicies work
	d.llm = llmserver.Start(llmserver.Options{Key: secretKey, Models: []string{modelName}})
	options.Models.Provider, options.Models.Model, options.Models.BaseURL = "anthropic", modelName, d.llm.AnthropicURL()
	options.Models.KeyDir = d.path("llm")
	options.ExploitData.Dir = d.path("exploit-data")
	files := map[string]string{"llm/anthropic-api-key": secretKey}
	for name, content := range exploitData(d.clock.Now()) {
		files["exploit-data/"+name] = content
	}
	if tour == "fleet" {
		d.fleet = startFleet()
		options.Fleet.CredentialsDir, options.Fleet.CAFile = d.path("fleet"), d.path("fleet-ca.pem")
		options.Fleet.DriftInterval, options.Fleet.CollectorPollInterval = time.Second, time.Second
		files["fleet-ca.pem"] = string(d.fleet.CA())
		files["fleet/base-url"], files["fleet/username"], files["fleet/password"] = d.fleet.URL(), "123456", secretKey
	}
	for name, content := range files {
		if err := errors.Join(os.MkdirAll(filepath.Dir(d.path(name)), 0o700), os.WriteFile(d.path(name), []byte(content), 0o600)); err != nil {
			return err
		}
	}

	d.registry, options.Fixes.RegistryAllowCIDRs = registryserver.Start(), "127.0.0.0/8"
	if err := d.startSlack(&options.Notify); err != nil {
		return err
	}

	running, cancel := context.WithCancel(context.WithoutCancel(ctx))
	manager, err := app.New(running, config, options, app.Dependencies{Clock: &d.clock, SkipNameValidation: true})
	if err != nil {
		cancel()
		return err
	}
	d.cancel, d.stopped = cancel, make(chan error, 1)
	go func() { d.stopped <- manager.Start(running) }()
	return nil
}

func (d *demo) stop() error {
	var err error
	if d.cancel != nil {
		d.cancel()
		err = <-d.stopped
	}
	if d.llm != nil {
		d.llm.Close()
	}
	if d.fleet != nil {
		d.fleet.Close()
	}
	if d.slack != nil {
		d.slack.Close()
	}
	if d.registry != nil {
		d.registry.Close()
	}
	return err
}

// withLog appends the last lines of the manager's log to err.
func (d *demo) withLog(err error) error {
	content, readErr := os.ReadFile(d.path("manager.log"))
	if err == nil || readErr != nil {
		return err
	}
	lines := strings.Split(strings.TrimSpace(string(content)), "\n")
	return fmt.Errorf("%w\nLast lines of the manager's log:\n%s", err, strings.Join(lines[max(0, len(lines)-15):], "\n"))
}

func (d *demo) waitFor(ctx context.Context, what string, condition func(context.Context) (bool, error)) error {
	err := wait.PollUntilContextTimeout(ctx, 50*time.Millisecond, timeout, true, condition)
	if errors.Is(err, context.DeadlineExceeded) && ctx.Err() == nil {
		return fmt.Errorf("timed out after %s waiting for %s", timeout, what)
	}
	return err
}

func (d *demo) listFindings(ctx context.Context) ([]candorv1alpha1.Finding, error) {
	var list candorv1alpha1.FindingList
	err := d.cluster.Client.List(ctx, &list)
	return list.Items, err
}

// printCost prints the number of Finding writes, LLM requests and Slack messages since the last call to resetCost, and resets them.
func (d *demo) printCost() {
	writes := 0
	for _, r := range d.requests.Requests() {
		if !r.Reads() && strings.HasPrefix(r.Resource, "findings") {
			writes++
		}
	}
	d.print("%s", d.style("1", fmt.Sprintf("→ Finding writes: %d, LLM requests: %d, messages: %d",
		writes, d.llm.Stats().Calls-d.llmCalls, len(d.slack.Requests())-d.messages)))
	d.resetCost()
}

func (d *demo) resetCost() {
	d.requests.Reset()
	d.llmCalls, d.messages = d.llm.Stats().Calls, len(d.slack.Requests())
}
