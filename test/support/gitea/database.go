// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package gitea

import (
	"os"
	"path/filepath"
	"sync"
	"testing"
	"testing/fstest"
)

// initial has the first database that this process has created, from before its server started.
var initial struct {
	sync.Mutex
	files fstest.MapFS
	token string
}

// createDatabase writes a database with the Owner to a directory, and sets the Token.
func (s *Server) createDatabase(t testing.TB, dir string) {
	t.Helper()
	initial.Lock()
	defer initial.Unlock()

	if initial.files != nil {
		check(t, os.CopyFS(dir, initial.files))
		s.Token = initial.token
		return
	}

	s.administer(t, "migrate")
	s.administer(t, "admin user create --username "+Owner+" --email shop@example.com --random-password --must-change-password=false")
	s.Token = s.CreateToken(t, "write:repository,write:issue,write:user")

	initial.files = readDatabase(t, dir)
	initial.token = s.Token
}

// readDatabase includes SQLite's write-ahead log.
func readDatabase(t testing.TB, dir string) fstest.MapFS {
	t.Helper()
	paths, err := filepath.Glob(filepath.Join(dir, "gitea.db*"))
	check(t, err)

	files := fstest.MapFS{}
	for _, path := range paths {
		content, err := os.ReadFile(path)
		check(t, err)
		files[filepath.Base(path)] = &fstest.MapFile{Data: content}
	}
	return files
}
