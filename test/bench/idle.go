// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package main

import (
	"context"
	"fmt"
	"strconv"
	"time"
)

const (
	idleRounds = 3
	// settleTime is how long the manager must write nothing before it counts as idle. It exceeds the delay of a policy's counts.
	settleTime = 40 * time.Second
)

// idle measures the CPU time and the requests of a manager whose data does not change.
func (b *bench) idle(ctx context.Context) error {
	var used []time.Duration
	var requests []float64
	for range idleRounds {
		cpu, count, err := b.manager.measureIdling(ctx, b.size.idleTime)
		if err != nil {
			return err
		}
		used = append(used, cpu)
		requests = append(requests, count)
	}
	b.results = append(b.results, fmt.Sprintf("idle for %s: the manager's CPU time is %s (median of %v), and its API requests are %v",
		b.size.idleTime, percentile(used, 50), used, requests))
	return nil
}

// measureIdling returns the CPU time and the number of API requests during a period. It scrapes the metrics outside that period.
func (p *process) measureIdling(ctx context.Context, period time.Duration) (cpu time.Duration, requests float64, err error) {
	const allRequests = "rest_client_requests_total{"
	before, err := p.metric(ctx, allRequests)
	if err != nil {
		return 0, 0, err
	}
	start := p.cpuTime()
	if err := p.sleep(ctx, period); err != nil {
		return 0, 0, err
	}
	cpu = p.cpuTime() - start
	after, err := p.metric(ctx, allRequests)
	return cpu, after - before, err
}

func (p *process) cpuTime() time.Duration {
	return cpuTimes()[strconv.Itoa(p.command.Process.Pid)].used
}

// waitUntilSettled waits until the manager has stopped writing Candor's resources.
func (b *bench) waitUntilSettled(ctx context.Context) error {
	for previous := -1.0; ; {
		served, err := b.countRequests(ctx)
		if err != nil {
			return err
		}
		writes := served.ownWrites()
		if writes == previous {
			return b.manager.waitUntilIdle(ctx)
		}
		previous = writes
		if err := b.manager.sleep(ctx, settleTime); err != nil {
			return err
		}
	}
}
