// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package databases

import (
	"bufio"
	"context"
	"errors"
	"fmt"
	"io"
	"net"
	"os"
	"os/exec"
	"os/user"
	"path/filepath"
	"runtime"
	"strconv"
	"strings"
	"syscall"
)

type server struct {
	dir  string
	port int
	// credential identifies the user that the process runs as. If it is nil, the process runs as the current user. The databases refuse to
	// run as root, so they run as the "nobody" user when the tests run as root.
	credential *syscall.Credential

	process *os.Process
	exited  chan struct{}
}

func newServer() (*server, error) {
	s := &server{}
	if os.Geteuid() == 0 {
		nobody, err := user.Lookup("nobody")
		if err != nil {
			return nil, err
		}
		uid, uidErr := strconv.ParseUint(nobody.Uid, 10, 32)
		gid, gidErr := strconv.ParseUint(nobody.Gid, 10, 32)
		if err := errors.Join(uidErr, gidErr); err != nil {
			return nil, err
		}
		s.credential = &syscall.Credential{Uid: uint32(uid), Gid: uint32(gid)}
	}
	listener, err := net.Listen("tcp", "127.0.0.1:0")
	if err != nil {
		return nil, err
	}
	s.port = listener.Addr().(*net.TCPAddr).Port
	if err := listener.Close(); err != nil {
		return nil, err
	}
	if s.dir, err = os.MkdirTemp("", "database"); err != nil {
		return nil, err
	}
	return s, s.chown(s.dir)
}

func (s *server) chown(path string) error {
	if s.credential == nil {
		return nil
	}
	return os.Chown(path, int(s.credential.Uid), int(s.credential.Gid))
}

// writeFile creates a file in the server's directory and returns its path.
func (s *server) writeFile(name, content string) (string, error) {
	path := filepath.Join(s.dir, name)
	if err := os.WriteFile(path, []byte(content), 0o600); err != nil {
		return "", err
	}
	return path, s.chown(path)
}

func (s *server) command(ctx context.Context, program string, args ...string) *exec.Cmd {
	command := exec.CommandContext(ctx, program, args...)
	command.Dir = s.dir
	command.Env = []string{"PATH=" + os.Getenv("PATH"), "HOME=" + s.dir, "TMPDIR=" + s.dir, "LC_ALL=C"}
	command.SysProcAttr = &syscall.SysProcAttr{Credential: s.credential}
	return command
}

func (s *server) run(ctx context.Context, program string, args ...string) error {
	if output, err := s.command(ctx, program, args...).CombinedOutput(); err != nil {
		return fmt.Errorf("%s: %w: %s", filepath.Base(program), err, output)
	}
	return nil
}

// start launches the program and waits until the program writes the given readiness message to standard error.
func (s *server) start(ctx context.Context, ready, program string, args ...string) error {
	command := s.command(context.WithoutCancel(ctx), program, args...)
	killWithParent(command.SysProcAttr)
	stderr, err := command.StderrPipe()
	if err != nil {
		return err
	}
	started := make(chan error)
	s.exited = make(chan struct{})
	go func() {
		defer close(s.exited)
		// Keep this OS thread alive. The kernel sends Pdeathsig as soon as the thread that started the program exits.
		runtime.LockOSThread()
		err := command.Start()
		started <- err
		if err == nil {
			_, _ = command.Process.Wait()
		}
	}()
	if err := <-started; err != nil {
		return err
	}
	s.process = command.Process
	isReady := make(chan error, 1)
	go func() { isReady <- waitForLine(stderr, ready) }()
	select {
	case err = <-isReady:
	case <-ctx.Done():
		err = ctx.Err()
	}
	if err != nil {
		return fmt.Errorf("%s: %w", filepath.Base(program), err)
	}
	go func() { _, _ = io.Copy(io.Discard, stderr) }()
	return nil
}

// waitForLine reads the output until it finds a line that contains the given text.
func waitForLine(output io.Reader, text string) error {
	var lines []string
	for scanner := bufio.NewScanner(output); scanner.Scan(); {
		if strings.Contains(scanner.Text(), text) {
			return nil
		}
		lines = append(lines, scanner.Text())
	}
	return errors.New("the program exited before it was ready: " + strings.Join(lines, "\n"))
}

// stop terminates the process and deletes the server's directory.
func (s *server) stop() {
	if s.process != nil {
		_ = s.process.Signal(syscall.SIGQUIT)
		<-s.exited
	}
	_ = os.RemoveAll(s.dir)
}

// findProgram looks for the given program in PATH and then in dirs. Each element of dirs may be a glob pattern.
func findProgram(program string, dirs ...string) (string, error) {
	if path, err := exec.LookPath(program); err == nil {
		return path, nil
	}
	for _, pattern := range dirs {
		if found, _ := filepath.Glob(filepath.Join(pattern, program)); len(found) > 0 {
			return found[len(found)-1], nil
		}
	}
	return "", fmt.Errorf("%s %w", program, errMissing)
}
