// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

// Package gitea runs a real Gitea server for tests. `make test-programs` installs it.
package gitea

import (
	"fmt"
	"net"
	"net/http"
	"net/http/httputil"
	"net/url"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"strings"
	"sync/atomic"
	"syscall"
	"testing"
	"time"

	"github.com/candor-dev/candor/test/support/needs"
)

// Owner is the user that owns all repositories, either directly or through an Organization.
const Owner = "shop"

// configuration omits the costly parts of a start that no test needs: the key for OAuth2, the translations and the search index.
// Tests and Pods reach Gitea at different addresses, and must get the same links, so it builds those from ROOT_URL.
const configuration = `RUN_MODE = prod
I_AM_BEING_UNSAFE_RUNNING_AS_ROOT = true
[server]
HTTP_ADDR = 127.0.0.1
HTTP_PORT = %d
ROOT_URL = %s/
PUBLIC_URL_DETECTION = legacy
DISABLE_SSH = true
OFFLINE_MODE = true
[database]
DB_TYPE = sqlite3
SQLITE_JOURNAL_MODE = WAL
SQLITE_TIMEOUT = 20000
[security]
INSTALL_LOCK = true
PASSWORD_HASH_ALGO = pbkdf2_v1
[api]
DEFAULT_GIT_TREES_PER_PAGE = 50
[oauth2]
ENABLED = false
[i18n]
LANGS = en-US
NAMES = English
[indexer]
ISSUE_INDEXER_TYPE = db
[actions]
ENABLED = false
[cron.update_checker]
ENABLED = false
[log]
LEVEL = Error
`

// tokenPattern finds the access token among the log lines, which Gitea can print before and after it.
var tokenPattern = regexp.MustCompile(`\b[0-9a-f]{40}\b`)

// Server is a running Gitea server.
type Server struct {
	// URL is the address for the client under test. It leads to a proxy that counts requests.
	URL string
	// Token can read and write all repositories.
	Token string

	// direct is Gitea's own address, which the methods of Repository use.
	direct           string
	requests, writes atomic.Int64
	newCommand       func(args ...string) *exec.Cmd
}

// Start starts Gitea on an address such as "127.0.0.1:0", and stops it when the test ends. If Gitea is not installed, the test fails in
// CI and is skipped in other environments.
func Start(t testing.TB, address string) *Server {
	t.Helper()
	home, _ := os.UserHomeDir()
	program := needs.Program(t, "gitea", filepath.Join(home, ".cache/candor/gitea-1.25.5/bin/gitea"))
	public, err := net.Listen("tcp", address)
	check(t, err)
	t.Cleanup(func() { _ = public.Close() })
	private, err := net.ListenTCP("tcp", &net.TCPAddr{IP: net.IPv4(127, 0, 0, 1)})
	check(t, err)
	check(t, private.Close())
	s := &Server{URL: "http://" + public.Addr().String(), direct: "http://" + private.Addr().String()}

	dir := t.TempDir()
	file := filepath.Join(dir, "app.ini")
	check(t, os.WriteFile(file, fmt.Appendf(nil, configuration, private.Addr().(*net.TCPAddr).Port, s.URL), 0o600))
	s.newCommand = func(args ...string) *exec.Cmd {
		command := exec.Command(program, append([]string{"--config", file, "--work-path", dir, "--custom-path", dir}, args...)...)
		command.Env = append(os.Environ(), "HOME="+dir, "PATH="+filepath.Dir(program)+":"+os.Getenv("PATH"))
		command.SysProcAttr = &syscall.SysProcAttr{Setpgid: true}
		killWithParent(command.SysProcAttr)
		return command
	}
	s.createDatabase(t, filepath.Join(dir, "data"))
	s.run(t, s.newCommand("web"))

	proxy := httputil.NewSingleHostReverseProxy(&url.URL{Scheme: "http", Host: private.Addr().String()})
	server := &http.Server{Handler: http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		isFetch := strings.HasSuffix(r.URL.Path, "/git-upload-pack") // Git reads with POST
		if s.requests.Add(1); r.Method != http.MethodGet && r.Method != http.MethodHead && !isFetch {
			s.writes.Add(1)
		}
		proxy.ServeHTTP(w, r)
	})}
	go func() { _ = server.Serve(public) }()
	t.Cleanup(func() { _ = server.Close() })
	return s
}

// CreateToken returns a token with the given comma-separated scopes.
func (s *Server) CreateToken(t testing.TB, scopes string) string {
	t.Helper()
	return s.createToken(t, Owner, scopes)
}

// CreateUser creates a user, and returns a token of that user with the given comma-separated scopes.
func (s *Server) CreateUser(t testing.TB, name, scopes string) string {
	t.Helper()
	s.administer(t, "admin user create --username "+name+" --email "+name+"@example.com --random-password --must-change-password=false")
	return s.createToken(t, name, scopes)
}

func (s *Server) createToken(t testing.TB, user, scopes string) string {
	t.Helper()
	output := s.administer(t, "admin user generate-access-token --raw --username "+user+" --token-name "+scopes+" --scopes "+scopes)
	token := tokenPattern.Find(output)
	if token == nil {
		t.Fatalf("Gitea printed no token: %s", output)
	}
	return string(token)
}

// administer runs a Gitea command and returns its output.
func (s *Server) administer(t testing.TB, args string) []byte {
	t.Helper()
	output, err := s.newCommand(strings.Fields(args)...).CombinedOutput()
	if err != nil {
		t.Fatalf("gitea %s: %v: %s", args, err, output)
	}
	return output
}

// run starts the command and waits until Gitea responds.
func (s *Server) run(t testing.TB, command *exec.Cmd) {
	t.Helper()
	var log strings.Builder
	command.Stdout, command.Stderr = &log, &log
	check(t, command.Start())
	exited := make(chan struct{})
	go func() {
		_ = command.Wait()
		close(exited)
	}()
	t.Cleanup(func() {
		_ = syscall.Kill(-command.Process.Pid, syscall.SIGKILL) // also ends Gitea's Git processes
		<-exited
	})
	for {
		if response, err := http.Get(s.direct + "/api/healthz"); err == nil {
			_ = response.Body.Close()
			return
		}
		select {
		case <-exited:
			t.Fatalf("Gitea exited: %s", &log)
		case <-time.After(100 * time.Millisecond):
		}
	}
}

// Requests returns the number of requests to URL.
func (s *Server) Requests() int { return int(s.requests.Load()) }

// Writes returns the number of requests to URL that could have changed something, including those that failed.
func (s *Server) Writes() int { return int(s.writes.Load()) }

func check(t testing.TB, err error) {
	t.Helper()
	if err != nil {
		t.Fatal(err)
	}
}
