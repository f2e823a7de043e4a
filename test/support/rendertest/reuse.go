// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package rendertest

import (
	"crypto/sha256"
	"encoding/json"
	"sync"

	"github.com/candor-dev/candor/internal/fixes/render"
)

// inputs is a hash of a Task, and of the Replies that the program has read since.
type inputs [sha256.Size]byte

func (i inputs) with(next any) inputs { return sha256.Sum256(append(i[:], encode(next)...)) }

// recorded maps inputs to the JSON of the Message that the program wrote next. The program has no other inputs, not even the time.
var recorded sync.Map

// reuse repeats the recorded requests, so that a Tree and a chart repository see the same reads. It starts the program if a Reply is new.
func reuse(run render.Run) render.Run {
	return func(task render.Task, answer render.Answer) (*render.Rendering, error) {
		read := inputs{}.with(task)
		for {
			encoded, isRecorded := recorded.Load(read)
			if !isRecorded {
				return record(run, task, answer)
			}

			var message render.Message
			if err := json.Unmarshal(encoded.([]byte), &message); err != nil || message.Rendering != nil {
				return message.Rendering, err
			}

			reply, err := answer(message)
			if err != nil {
				return nil, err
			}
			read = read.with(message).with(reply)
		}
	}
}

func record(run render.Run, task render.Task, answer render.Answer) (*render.Rendering, error) {
	read := inputs{}.with(task)
	rendering, err := run(task, func(message render.Message) (render.Reply, error) {
		recorded.Store(read, encode(message))
		reply, err := answer(message)
		read = read.with(message).with(reply)
		return reply, err
	})

	if err == nil {
		recorded.Store(read, encode(render.Message{Rendering: rendering}))
	}
	return rendering, err
}

func encode(value any) []byte {
	encoded, err := json.Marshal(value)
	if err != nil {
		panic(err) // the program's protocol is JSON
	}
	return encoded
}
