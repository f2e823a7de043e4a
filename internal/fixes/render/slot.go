// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package render

import (
	"context"
	"errors"
	"fmt"
	"sync"
	"time"

	"k8s.io/utils/clock"
)

// patience is the total time for which a program can wait for its inputs while another rendering needs the slot. Starting a program again
// costs more than waiting for a cache or a fast server.
const patience = 500 * time.Millisecond

var (
	// running admits one program at a time, because they share the memory of the manager's container.
	running = make(chan struct{}, 1)
	// wanted has a sender for each rendering that waits for the slot.
	wanted = make(chan struct{})

	errYielded = errors.New("the program has made way for another rendering")
)

// slot is the permission to run the program.
type slot struct {
	// stopProgram returns when the program has ended. It and release can be called more than once.
	stopProgram, release func()
	// restoreTarget, if set, gives the program's memory back to the manager.
	restoreTarget func()
	// waited is the time that the program has spent waiting for its inputs.
	waited time.Duration
}

func takeSlot(ctx context.Context) (*slot, error) {
	for {
		select {
		case running <- struct{}{}:
			s := &slot{}
			s.release = sync.OnceFunc(func() {
				if s.restoreTarget != nil {
					s.restoreTarget()
				}
				<-running
			})
			return s, nil
		case wanted <- struct{}{}:
		case <-ctx.Done():
			return nil, fmt.Errorf("waiting for other renderings to end: %w", ctx.Err())
		}
	}
}

// whileDownloading calls download. If another rendering needs the slot in the meantime, it stops the program, releases the slot and
// returns true. The download continues, so that each start of the program gets further.
func (s *slot) whileDownloading(download func()) (hasYielded bool) {
	done := make(chan struct{})
	yielded := make(chan bool, 1)
	stopwatch := clock.RealClock{}
	start := stopwatch.Now()
	impatient := time.AfterFunc(patience-s.waited, func() {
		select {
		case <-wanted:
			s.stopProgram()
			s.release()
			yielded <- true
		case <-done:
			yielded <- false
		}
	})
	download()
	s.waited += stopwatch.Since(start)
	close(done)
	return !impatient.Stop() && <-yielded
}
