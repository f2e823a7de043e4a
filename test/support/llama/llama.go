// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

// Package llama runs llama.cpp with a small model. The model is too small to give useful responses, but it lets tests exercise a real
// server.
//
// A fake server would not reveal incorrect assumptions about the API.
package llama

import (
	"bytes"
	"errors"
	"fmt"
	"net"
	"net/http"
	"os/exec"
	"path/filepath"
	"strconv"
	"strings"
	"syscall"
	"time"
)

// Model is the model name to use in API requests.
const Model = "smollm2-135m-instruct"

// Server is a running llama.cpp server that processes two requests at a time.
type Server struct {
	// URL is the base URL of the OpenAI-compatible API. The port is chosen at random.
	URL     string
	command *exec.Cmd
	exited  chan struct{}
}

// Install downloads llama.cpp and the model if necessary and returns the path of llama-server. The root argument is the repository's
// top-level directory.
func Install(root string) (string, error) {
	output, err := exec.Command("make", "--silent", "--no-print-directory", "-C", root, "tool-llama").Output()
	if failure := (*exec.ExitError)(nil); errors.As(err, &failure) {
		return "", fmt.Errorf("make tool-llama: %w: %s", err, failure.Stderr)
	}
	return strings.TrimSpace(string(output)), err
}

// Start launches the server and waits until it is ready. The program argument is the path returned by Install. contextSize caps the total
// number of tokens in a request and its response. If chatTemplate is not empty, it overrides the model's chat template.
func Start(program string, contextSize int, chatTemplate string) (*Server, error) {
	listener, err := net.ListenTCP("tcp", &net.TCPAddr{IP: net.IPv4(127, 0, 0, 1)})
	if err != nil {
		return nil, fmt.Errorf("finding a free port: %w", err)
	}
	address := listener.Addr().(*net.TCPAddr)
	_ = listener.Close()

	args := []string{
		"--model", filepath.Join(filepath.Dir(program), "model.gguf"), "--alias", Model, "--port", strconv.Itoa(address.Port), "--temp", "0",
		"--parallel", "2", "--ctx-size", strconv.Itoa(2 * contextSize),
		"--threads", "1", // on a busy machine, multiple threads would stall each other
	}
	if chatTemplate != "" {
		args = append(args, "--chat-template", chatTemplate)
	}
	var log bytes.Buffer
	command := exec.Command(program, args...) //nolint:gosec // the caller installed the program
	command.Stderr = &log
	if err := command.Start(); err != nil {
		return nil, err
	}
	s := &Server{URL: "http://" + address.String() + "/v1", command: command, exited: make(chan struct{})}
	go func() {
		_ = command.Wait()
		close(s.exited)
	}()
	timeout := time.AfterFunc(3*time.Minute, s.Kill)
	defer timeout.Stop()
	for !s.isReady() {
		select {
		case <-s.exited:
			return nil, fmt.Errorf("llama-server exited: %s", &log)
		case <-time.After(100 * time.Millisecond):
		}
	}
	return s, nil
}

func (s *Server) isReady() bool {
	response, err := http.Get(s.URL + "/health")
	if err != nil {
		return false
	}
	_ = response.Body.Close()
	return response.StatusCode == http.StatusOK
}

// Suspend pauses the server until Resume is called. In the meantime, the kernel continues to accept connections.
func (s *Server) Suspend() error { return s.command.Process.Signal(syscall.SIGSTOP) }

// Resume undoes Suspend so that the server processes requests again.
func (s *Server) Resume() error { return s.command.Process.Signal(syscall.SIGCONT) }

// Kill terminates the server immediately, even if requests are in flight.
func (s *Server) Kill() {
	_ = s.command.Process.Kill()
	<-s.exited
}
