// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

// Package golden compares messages with the entries in a package's testdata/messages.golden file. Use this package if the wording of a
// message is the feature under test, as with parser errors and command output.
package golden

import (
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"sync"
	"testing"

	"github.com/onsi/gomega"
	"github.com/onsi/gomega/gcustom"
	"github.com/onsi/gomega/types"
	"golang.org/x/tools/txtar"
)

const file = "testdata/messages.golden"

// mu serializes access to the golden file, which parallel tests share.
var mu sync.Mutex

// Message returns a matcher that compares a string with the golden entry for the current test. To check several messages in one test, give
// each message a label. If UPDATE_GOLDEN is set, the matcher updates the entry and succeeds.
func Message(t *testing.T, label ...string) types.GomegaMatcher {
	t.Helper()
	name := strings.Join(append([]string{t.Name()}, label...), "/")
	mu.Lock()
	defer mu.Unlock()
	if os.Getenv("UPDATE_GOLDEN") != "" {
		return gcustom.MakeMatcher(func(message string) (bool, error) { return true, store(name, message) })
	}
	archive, err := txtar.ParseFile(file)
	if err != nil {
		t.Fatalf("%v: run make golden", err)
	}
	i := slices.IndexFunc(archive.Files, func(f txtar.File) bool { return f.Name == name })
	if i < 0 {
		t.Fatalf("%s has no entry %s: run make golden", file, name)
	}
	return gomega.Equal(strings.TrimSuffix(string(archive.Files[i].Data), "\n"))
}

func store(name, message string) error {
	mu.Lock()
	defer mu.Unlock()
	content, err := os.ReadFile(file)
	if err != nil && !errors.Is(err, fs.ErrNotExist) {
		return err
	}
	archive := txtar.Parse(content)
	archive.Files = slices.DeleteFunc(archive.Files, func(f txtar.File) bool { return f.Name == name })
	archive.Files = append(archive.Files, txtar.File{Name: name, Data: []byte(message + "\n")})
	slices.SortFunc(archive.Files, func(a, b txtar.File) int { return strings.Compare(a.Name, b.Name) })
	if err := os.MkdirAll(filepath.Dir(file), 0o755); err != nil {
		return fmt.Errorf("creating the directory for %s: %w", file, err)
	}
	return os.WriteFile(file, txtar.Format(archive), 0o644)
}
