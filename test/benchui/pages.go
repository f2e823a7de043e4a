// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package main

import (
	"bufio"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"net/http"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"
	"time"

	"golang.org/x/sync/errgroup"
	"k8s.io/apimachinery/pkg/util/wait"
)

// site is a running program that serves the pages.
type site struct {
	*bench
	name, address string
	process       *exec.Cmd
	// reported is the CPU time that earlier rows have shown.
	reported time.Duration
	// downloaders is the number of users who request each export at the same time.
	downloaders int
}

func (b *bench) measurePluginPages(ctx context.Context) error {
	s := &site{bench: b, name: "ui", downloaders: 1, process: b.command(ctx, filepath.Join(*bin, "kubectl-candor"), "ui --open=false")}
	return s.measure(ctx, func(output *bufio.Scanner) error {
		for s.address == "" && output.Scan() {
			if line := strings.TrimSpace(output.Text()); strings.HasPrefix(line, "http://") {
				s.address = line
			}
		}
		return await(ctx, s.address+"progress?reports=true", `"text":""`)
	}, nil)
}

func (b *bench) measureSharedPage(ctx context.Context) error {
	s := &site{bench: b, name: "shared", downloaders: *users}
	s.process = b.command(ctx, filepath.Join(*bin, "candor-ui"), "--port=0 --health-probe-bind-address=127.0.0.1:0")
	s.process.Env = append(s.process.Env, "GOMEMLIMIT=614MiB") // as the chart sets it for its default limit

	start := func(output *bufio.Scanner) error {
		var started struct{ Address, Probes string }
		for started.Address == "" && output.Scan() {
			if err := json.Unmarshal(output.Bytes(), &started); err != nil {
				return fmt.Errorf("%w: %s", err, output.Text())
			}
		}
		s.address = "http://" + started.Address + "/"
		return await(ctx, "http://"+started.Probes+"/readyz", "")
	}
	return s.measure(ctx, start, func() error { // The memory is highest while a large view replaces an older one.
		b.server.changes <- b.server.cluster.spare
		err := await(ctx, s.address+"findings?refresh=true&q="+identityOf(b.containers).Name, identityOf(b.containers).FindingName())
		s.report("after a new Finding")
		return err
	})
}

// measure starts the program, and requests the selected pages. start sets the address and waits for the data. finish can be nil.
func (s *site) measure(ctx context.Context, start func(output *bufio.Scanner) error, finish func() error) error {
	selected := slices.DeleteFunc(slices.Clone(pages), func(path string) bool { return !s.isSelected(s.name + " /" + path) })
	if len(selected) == 0 {
		return nil
	}

	output, err := s.process.StdoutPipe()
	s.process.Stderr = s.process.Stdout
	if err := errors.Join(err, s.process.Start()); err != nil {
		return err
	}
	defer func() { _, _ = s.process.Process.Kill(), s.process.Wait() }()
	if err := start(bufio.NewScanner(output)); err != nil {
		return fmt.Errorf("starting %s: %w", s.process, err)
	}
	go func() { _, _ = io.Copy(io.Discard, output) }()
	s.report("start")

	for _, path := range selected {
		if err := s.request(ctx, path); err != nil {
			return err
		}
		s.report("/" + path)
	}
	if finish == nil {
		return nil
	}
	return finish()
}

// request gets a page once, and an export once for each downloader.
func (s *site) request(ctx context.Context, path string) error {
	if !strings.HasSuffix(path, ".csv") && !strings.HasSuffix(path, ".html") {
		return get(ctx, s.address+path, administrator, io.Discard)
	}

	var group errgroup.Group
	for i := range s.downloaders {
		group.Go(func() error { return get(ctx, s.address+path, fmt.Sprint(administrator, i), io.Discard) })
	}
	return group.Wait()
}

func (s *site) report(step string) {
	pid := s.process.Process.Pid
	total := readCPUTime(pid)
	s.print(s.name+" "+step, cost{total - s.reported, readPeakMiB(pid)}, cost{})
	s.reported = total
}

var errStatus = errors.New("unexpected status")

// administrator is a token. The stand-in allows every token everything.
const administrator = "administrator"

func get(ctx context.Context, address, token string, body io.Writer) error {
	request, err := http.NewRequestWithContext(ctx, http.MethodGet, address, nil)
	if err != nil {
		return err
	}
	request.Header.Set("Authorization", "Bearer "+token)

	response, err := http.DefaultClient.Do(request)
	if err != nil {
		return err
	}
	defer func() { _ = response.Body.Close() }()
	if response.StatusCode != http.StatusOK {
		return fmt.Errorf("%s: %w %s", address, errStatus, response.Status)
	}
	_, err = io.Copy(body, response.Body)
	return err
}

// await requests a page until it has a text.
func await(ctx context.Context, address, text string) error {
	return wait.PollUntilContextTimeout(ctx, 500*time.Millisecond, 10*time.Minute, true, func(ctx context.Context) (bool, error) {
		var body strings.Builder
		err := get(ctx, address, administrator, &body)
		if errors.Is(err, errStatus) {
			return false, nil
		}
		return err == nil && strings.Contains(body.String(), text), err
	})
}
