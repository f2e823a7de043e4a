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

	"k8s.io/apimachinery/pkg/util/sets"
	"k8s.io/apimachinery/pkg/util/wait"
	"k8s.io/klog/v2"
	ctrl "sigs.k8s.io/controller-runtime"
	"sigs.k8s.io/controller-runtime/pkg/log/zap"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	fleetmanagementv1alpha1 "github.com/candor-dev/candor/api/fleetmanagement/v1alpha1"
	"github.com/candor-dev/candor/internal/app"
	"github.com/candor-dev/candor/internal/findings"
	"github.com/candor-dev/candor/internal/fixes/render"
	"github.com/candor-dev/candor/test/fakes/fleetserver"
	"github.com/candor-dev/candor/test/fakes/gitserver"
	"github.com/candor-dev/candor/test/fakes/llmserver"
	"github.com/candor-dev/candor/test/fakes/registryserver"
	"github.com/candor-dev/candor/test/fakes/sinkserver"
	"github.com/candor-dev/candor/test/kube"
)

const (
	logFile   = "manager.log"
	modelName = "claude-haiku-4-5"
	secretKey = "demo-key-0123456789"
	// timeout is the maximum duration of each call to waitFor.
	timeout      = 2 * time.Minute
	pollInterval = 50 * time.Millisecond
	// skipPerPoll is how far the manager's clock advances at each poll while the demo waits for one of the manager's delays.
	skipPerPoll = 2 * time.Second
	// quietPolls is the number of polls without a write after which the manager counts as idle. Their skips exceed the notification window.
	quietPolls = 20
	// ciTime is the time from a pull request to its merge. It exceeds the interval in which the manager polls the Git server.
	ciTime = 20 * time.Minute
	// firstScanAge, newCVEAge and mergeAge are the times from these events to the merge into production, which is in the present.
	firstScanAge, newCVEAge, mergeAge = 5 * day, 4 * time.Hour, stagingHours*time.Hour + ciTime + 5*time.Minute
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
	clock              *storyClock
	fleet              *fleetserver.Server
	slack              *sinkserver.Server
	registry           *registryserver.Server
	git                *gitserver.Server
	// canary is the Pipeline for the canaries in the fleet tour.
	canary *fleetmanagementv1alpha1.Pipeline
	// images has the registry's images by name, and revisions has the current revision of each Deployment.
	images    map[string]candorv1alpha1.Artifact
	revisions map[workload]revision
	// compiled is closed when the renderer's compiler has exited, after its error if there is one.
	compiled chan error
	steps    int
	cancel   context.CancelFunc
	stopped  chan error
	cleanups []func()
}

func (d *demo) printStep(text string) {
	d.steps++
	d.printTitle(fmt.Sprintf("%d. %s", d.steps, text))
}

func (d *demo) path(name string) string { return filepath.Join(d.dir, name) }

// logTo sends the logs of all libraries to a file. Call it before the API server starts: controller-runtime prints a stack trace if it has
// no logger after 30 seconds.
func logTo(path string) error {
	log, err := os.Create(path)
	if err != nil {
		return fmt.Errorf("creating the log file: %w", err)
	}
	logger := zap.New(zap.WriteTo(log))
	ctrl.SetLogger(logger)
	klog.SetLogger(logger)
	return nil
}

// start starts the manager and the fake servers. Only the fleet tour has a Fleet Management server.
func (d *demo) start(ctx context.Context, tour string) error {
	running, cancel := context.WithCancel(context.WithoutCancel(ctx))
	d.cancel = cancel
	d.clock = startClock(running, firstScanAge)
	d.images = map[string]candorv1alpha1.Artifact{}
	d.revisions = map[workload]revision{}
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
	d.Cleanup(d.llm.Close)
	options.Models.Provider, options.Models.Model, options.Models.BaseURL = "anthropic", modelName, d.llm.AnthropicURL()
	options.Models.KeyDir = d.path("llm")
	options.ExploitData.Dir = d.path("exploit-data")
	files := map[string]string{"llm/anthropic-api-key": secretKey}
	for name, content := range exploitData(d.clock.Now()) {
		files["exploit-data/"+name] = content
	}
	if tour == "fleet" {
		d.fleet = startFleet(d.clock)
		d.Cleanup(d.fleet.Close)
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

	d.git = gitserver.StartGitHub(d, nil)
	d.registry = registryserver.Start()
	d.Cleanup(d.registry.Close)
	options.Fixes.RegistryAllowCIDRs = "127.0.0.0/8"
	options.Fixes.RegistryMirrors = registryHost + "=" + d.registry.Host
	if err := d.startSlack(&options.Notify); err != nil {
		return err
	}

	renderer := &render.Renderer{Program: d.path(render.ProgramName)}
	manager, err := app.New(running, config, options, app.Dependencies{Clock: d.clock, Renderer: renderer, SkipNameValidation: true})
	if err != nil {
		return err
	}
	d.stopped = make(chan error, 1)
	go func() { d.stopped <- manager.Start(running) }()
	return nil
}

// Cleanup registers a function that stop calls after the manager has ended.
func (d *demo) Cleanup(f func()) { d.cleanups = append(d.cleanups, f) }

func (d *demo) stop() error {
	var err error
	d.cancel()
	if d.stopped != nil {
		err = <-d.stopped
	}
	for _, cleanup := range d.cleanups {
		cleanup()
	}
	return err
}

// withLog appends the last lines of the manager's log to err.
func (d *demo) withLog(err error) error {
	content, readErr := os.ReadFile(d.path(logFile))
	if err == nil || readErr != nil {
		return err
	}
	lines := strings.Split(strings.TrimSpace(string(content)), "\n")
	return fmt.Errorf("%w\nLast lines of the manager's log:\n%s", err, strings.Join(lines[max(0, len(lines)-15):], "\n"))
}

func (d *demo) waitFor(ctx context.Context, what string, condition func(context.Context) (bool, error)) error {
	err := wait.PollUntilContextTimeout(ctx, pollInterval, timeout, true, condition)
	if errors.Is(err, context.DeadlineExceeded) && ctx.Err() == nil {
		return fmt.Errorf("timed out after %s waiting for %s", timeout, what)
	}
	return err
}

// skipUntil is like waitFor, but skips the manager's delays.
func (d *demo) skipUntil(ctx context.Context, what string, condition func(context.Context) (bool, error)) error {
	return d.waitFor(ctx, what, func(ctx context.Context) (bool, error) {
		d.clock.skip(skipPerPoll)
		return condition(ctx)
	})
}

// settle waits until the manager has finished its work, including the messages that it is still collecting.
func (d *demo) settle(ctx context.Context) error { return d.waitUntilQuiet(ctx, skipPerPoll) }

// waitUntilQuiet waits until the manager has stopped writing, and advances its clock by skip at each poll. It counts polls instead of
// seconds, and each poll includes a request, so it waits longer if the machine is busy.
func (d *demo) waitUntilQuiet(ctx context.Context, skip time.Duration) error {
	var polls, lastWrites int
	return d.waitFor(ctx, "the manager to become idle", func(ctx context.Context) (bool, error) {
		d.clock.skip(skip)
		polls++
		if writes := d.requests.Writes().Total(); writes != lastWrites || d.requests.Active() > 0 {
			polls = 0
			lastWrites = writes
		}
		return polls == quietPolls, d.cluster.Client.List(ctx, &candorv1alpha1.OperatingPolicyList{})
	})
}

func (d *demo) listFindings(ctx context.Context) ([]candorv1alpha1.Finding, error) {
	var list candorv1alpha1.FindingList
	err := d.cluster.Client.List(ctx, &list)
	return list.Items, err
}

// printCost waits for the manager, prints what it has done since the last call to resetCost, and resets the counts.
func (d *demo) printCost(ctx context.Context) error {
	if err := d.settle(ctx); err != nil {
		return err
	}
	changed := sets.New[string]()
	for _, r := range d.requests.Requests() {
		if !r.Reads() && strings.HasPrefix(r.Resource, "findings") {
			changed.Insert(r.Name)
		}
	}
	changed.Delete("") // a request to create a Finding has no name, but the update of its status has
	d.print("%s", d.style("1", fmt.Sprintf("→ Candor updated %s, sent %s, and asked the LLM for %s.",
		findings.FormatCount(changed.Len(), "Finding"),
		findings.FormatCount(len(d.slack.Requests())-d.messages, "Slack message"),
		findings.FormatCount(d.llm.Stats().Calls-d.llmCalls, "explanation"))))
	d.resetCost()
	return nil
}

func (d *demo) resetCost() {
	d.requests.Reset()
	d.llmCalls, d.messages = d.llm.Stats().Calls, len(d.slack.Requests())
}
