// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package render

import (
	"cmp"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"maps"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"
	"sync"
	"sync/atomic"
	"time"

	"github.com/candor-dev/candor/internal/lifecycle/fault"
)

const (
	// ProgramName is the name of the executable that renders.
	ProgramName = "candor-render"

	maxOutput  = 8 << 20
	maxCharts  = 32
	maxMessage = 600
	// maxDuration includes the downloads and the waits for the slot. The program limits its own CPU time.
	maxDuration = 5 * time.Minute
)

// Renderer starts the program. The zero value is ready for concurrent use.
type Renderer struct {
	// Program defaults to ProgramName in the directory of this executable.
	Program string
	// CPUTime defaults to MaxCPUTime.
	CPUTime time.Duration
	// ContainerMemory is the memory limit in bytes that the program shares with this process, or zero if there is none.
	ContainerMemory int64
	// Wrap, if set, intercepts each run of the program. Tests use it to render equal inputs only once.
	Wrap func(Run) Run

	count atomic.Int64
}

// Run performs a Task. All its further inputs come from answer.
type Run func(task Task, answer Answer) (*Rendering, error)

// Answer returns the file or the chart that a Message requests.
type Answer func(Message) (Reply, error)

// Request has the inputs of a rendering.
type Request struct {
	Source Source
	// Files and Fetch can be nil if the Source needs no files or no downloads.
	Files *Files
	Fetch FetchChart
	// Edited replaces the content of files.
	Edited map[string][]byte
	// Versions are the tags and digests that may differ between two renderings with equal hashes.
	Versions []string
}

// Count returns the number of renderings that were started.
func (r *Renderer) Count() int64 { return r.count.Load() }

// Render renders a Source. If the Source is at fault, the error is an *Error and the Rendering has the Files that were read. Errors of the
// Tree are returned unchanged.
func (r *Renderer) Render(ctx context.Context, request Request) (*Rendering, error) {
	r.count.Add(1)
	ctx, cancel := context.WithTimeout(ctx, maxDuration)
	defer cancel()
	s := &session{Request: request, read: map[string]bool{}, archives: map[Chart][]byte{}}
	task := Task{Source: request.Source, Versions: request.Versions, CPUTime: cmp.Or(r.CPUTime, MaxCPUTime)}
	answer := func(message Message) (Reply, error) { return s.answer(ctx, message) }

	run := func(task Task, answer Answer) (*Rendering, error) { return r.run(ctx, task, answer, &s.cpuTime) }
	if r.Wrap != nil {
		run = r.Wrap(run)
	}

	rendering, err := run(task, answer)
	for errors.Is(err, errYielded) {
		rendering, err = run(task, answer)
	}

	var refusal *Error
	if errors.As(err, &refusal) {
		refusal.Message, rendering = fault.OneLine(refusal.Message, maxMessage), &Rendering{}
	} else if err != nil {
		return nil, err
	}
	rendering.Files, rendering.Charts = slices.Sorted(maps.Keys(s.read)), s.charts
	rendering.CPUTime = s.cpuTime
	if refusal != nil {
		refusal.Files = rendering.Files
	}
	return rendering, err
}

// run starts the program once, and adds its CPU time to used. It returns errYielded if the program had to end during a download, which
// the session then has.
func (r *Renderer) run(ctx context.Context, task Task, answer Answer, used *time.Duration) (*Rendering, error) {
	program := r.Program
	if program == "" {
		executable, err := os.Executable()
		if err != nil {
			return nil, fmt.Errorf("finding %s: %w", ProgramName, err)
		}
		program = filepath.Join(filepath.Dir(executable), ProgramName)
	}
	slot, err := takeSlot(ctx)
	if err != nil {
		return nil, err
	}
	defer slot.release()
	memory, restoreTarget, err := r.reserveMemory()
	if err != nil {
		return nil, err
	}
	slot.restoreTarget = restoreTarget
	// The standard error is discarded, because the libraries log values.
	command := exec.CommandContext(ctx, program)
	command.Env = []string{fmt.Sprint("GOMEMLIMIT=", memory)}
	command.Dir = "/"
	input, inputErr := command.StdinPipe()
	pipe, outputErr := command.StdoutPipe()
	if err := errors.Join(inputErr, outputErr); err != nil {
		return nil, fmt.Errorf("starting %s: %w", ProgramName, err)
	}
	if err := command.Start(); err != nil {
		return nil, fmt.Errorf("starting %s, which must be in the manager's directory: %w", ProgramName, err)
	}
	output := &io.LimitedReader{R: pipe, N: maxOutput}
	stopWatching := watchMemory(command.Process, memory*9/8) // the program usually notices first
	slot.stopProgram = sync.OnceFunc(func() {
		_ = command.Process.Kill()
		_ = command.Wait()
	})
	rendering, err := converse(task, answer, slot, json.NewEncoder(input), json.NewDecoder(output))
	slot.stopProgram()
	*used += command.ProcessState.UserTime() + command.ProcessState.SystemTime()
	code := command.ProcessState.ExitCode()
	if stopWatching() && !command.ProcessState.Exited() {
		code = ExitMemoryLimit
	}
	switch {
	case rendering != nil || err != nil:
		return rendering, err
	case ctx.Err() != nil:
		return nil, fmt.Errorf("rendering: %w", ctx.Err())
	case output.N == 0:
		return nil, &Error{Cause: SizeLimit, Message: "The rendering has too many resources. Deploy the workload from a smaller directory."}
	case code == ExitTimeLimit:
		return nil, &Error{Cause: TimeLimit, Message: fmt.Sprintf(
			"The rendering took more than %s of CPU time. Check the templates for endless loops.", task.CPUTime)}
	case code == ExitMemoryLimit && memory < MaxMemory:
		return nil, errNoMemory
	case code == ExitMemoryLimit:
		return nil, &Error{Cause: MemoryLimit, Message: fmt.Sprintf(
			"The rendering needed more than %d MiB of memory. Check the templates for unbounded output.", MaxMemory>>20)}
	case !command.ProcessState.Exited(): // for example by the OOM killer, so the same Source can succeed later
		return nil, fmt.Errorf("%s was stopped (%s), possibly because the manager's memory limit is too low", ProgramName, command.ProcessState)
	}
	return nil, &Error{Cause: Invalid, Message: fmt.Sprintf(
		"The renderer ended unexpectedly (%s). Check that kustomize build or helm template accepts the files.", command.ProcessState)}
}

// converse returns neither a Rendering nor an error if the program ends without a result.
func converse(task Task, answer Answer, slot *slot, input *json.Encoder, output *json.Decoder) (*Rendering, error) {
	var next any = task
	for {
		var message Message
		if input.Encode(next) != nil {
			return nil, nil
		}
		err := output.Decode(&message)
		_, isMalformed := errors.AsType[*json.SyntaxError](err)
		switch {
		case isMalformed:
			return nil, &Error{Cause: Invalid, Message: "The renderer wrote unexpected output. Check that kustomize build or helm template accepts the files."}
		case err != nil:
			return nil, nil
		case message.Error != nil:
			return nil, message.Error
		case message.Rendering != nil:
			return message.Rendering, nil
		}
		hasYielded := slot.whileDownloading(func() { next, err = answer(message) })
		if err != nil {
			return nil, err
		}
		if hasYielded {
			return nil, errYielded
		}
	}
}

// session answers the messages of the program. It keeps the downloads if the program must start again.
type session struct {
	Request
	read     map[string]bool
	charts   []Chart
	archives map[Chart][]byte
	cpuTime  time.Duration
}

func (s *session) answer(ctx context.Context, message Message) (Reply, error) {
	switch {
	case message.Chart != nil:
		return s.fetch(ctx, *message.Chart)
	case message.Read != "":
		return s.readFile(ctx, message.Read)
	default:
		return s.Files.Stat(ctx, message.Stat)
	}
}

func (s *session) readFile(ctx context.Context, name string) (Reply, error) {
	reply, err := s.Files.Read(ctx, name)
	if err != nil || reply.Path == "" || reply.IsDir {
		return reply, err
	}
	s.read[reply.Path] = true
	if content, isEdited := s.Edited[reply.Path]; isEdited {
		reply.Content = content
	}
	return reply, nil
}

func (s *session) fetch(ctx context.Context, chart Chart) (Reply, error) {
	if archive, isFetched := s.archives[chart]; isFetched {
		return Reply{Content: archive}, nil
	}
	s.charts = append(s.charts, chart)
	if len(s.charts) > maxCharts {
		return Reply{}, &Error{Cause: SizeLimit, Message: fmt.Sprintf("The rendering needs more than %d charts. Split the release.", maxCharts)}
	}
	name := strings.TrimSpace(chart.Name + " " + chart.Version)
	if s.Fetch == nil {
		return Reply{}, &Error{Cause: ChartUnavailable, Message: fmt.Sprintf("Candor cannot download chart %s. Add the chart to the repository.", name)}
	}
	archive, err := s.Fetch(ctx, chart)
	if err != nil {
		return Reply{}, &Error{Cause: ChartUnavailable, Err: err, Message: fmt.Sprintf("Candor cannot download chart %s: %v", name, err)}
	}
	s.archives[chart] = archive
	return Reply{Content: archive}, nil
}
