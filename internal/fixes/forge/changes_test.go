// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package forge

import (
	"context"
	"crypto/sha256"
	"fmt"
	"maps"
	"math/rand/v2"
	"path"
	"slices"
	"strings"
	"testing"

	. "github.com/onsi/gomega"

	"github.com/candor-dev/candor/internal/fixes/render"
	"github.com/candor-dev/candor/test/support/slow"
)

// snapshot maps paths to contents. A content of the form "-> target" is a link, and "submodule" is a submodule.
type snapshot map[string]string

// objects is a Repository that has only commits.
type objects struct {
	Repository
	commits map[string]snapshot
	blobs   map[string]string
	listed  []string
}

func newObjects() *objects {
	return &objects{commits: map[string]snapshot{}, blobs: map[string]string{}}
}

func objectID(value any) string { return fmt.Sprintf("%x", sha256.Sum256(fmt.Append(nil, value))) }

func (o *objects) commit(files snapshot) *Tree {
	id := objectID([]any{files, len(o.commits)})
	o.commits[id] = maps.Clone(files)
	return NewCache().Open(o, "deploy", id)
}

func (o *objects) ListDirectory(_ context.Context, commit string, directory File) ([]File, error) {
	o.listed = append(o.listed, directory.Path)

	var files []File
	below := map[string]snapshot{}
	for name, content := range o.commits[commit] {
		relative, isInside := strings.CutPrefix(name, strings.TrimPrefix(directory.Path+"/", "/"))
		first, rest, isNested := strings.Cut(relative, "/")
		target, isLink := strings.CutPrefix(content, "-> ")
		o.blobs[objectID(target)] = target

		switch {
		case !isInside:
		case isNested && below[first] == nil:
			below[first] = snapshot{rest: content}
		case isNested:
			below[first][rest] = content
		case isLink:
			files = append(files, File{name, objectID(target), "120000"})
		case content == "submodule":
			files = append(files, File{name, objectID(content), "160000"})
		default:
			files = append(files, File{name, objectID(content), "100644"})
		}
	}

	for name, inner := range below {
		files = append(files, File{path.Join(directory.Path, name), objectID(inner), "040000"})
	}
	return files, nil
}

func (o *objects) ReadFile(_ context.Context, file File) ([]byte, error) {
	return []byte(o.blobs[file.ID]), nil
}

func randomPath(random *rand.Rand) string {
	var segments []string
	for range 1 + random.IntN(3) {
		segments = append(segments, string(rune('a'+random.IntN(3))))
	}
	return path.Join(segments...)
}

// change adds, edits, removes or replaces a file, a link, a submodule or a directory.
func (s snapshot) change(random *rand.Rand) {
	name := randomPath(random)
	maps.DeleteFunc(s, func(other, _ string) bool {
		return strings.HasPrefix(other+"/", name+"/") || strings.HasPrefix(name, other+"/")
	})

	contents := []string{"", "", "a", "b", "a/b", "-> a", "-> ../" + randomPath(random), "-> " + randomPath(random), "submodule"}
	if content := contents[random.IntN(len(contents))]; content != "" {
		s[name] = content
	}
}

// explore stands for any renderer: each of its requests depends on the seed, and on all replies so far. It returns those replies.
func explore(ctx context.Context, tree *Tree, seed uint64) ([]string, render.ReadSet) {
	var reads render.Reads
	files := render.NewFiles(tree, &reads)

	var replies []string
	for range 4 {
		random := rand.New(rand.NewChaCha8(sha256.Sum256(fmt.Append(nil, seed, replies))))
		request := []func(context.Context, string) (render.Reply, error){files.Stat, files.Read}[random.IntN(2)]
		reply, err := request(ctx, path.Join(randomPath(random), []string{"", "", ".."}[random.IntN(3)]))
		replies = append(replies, fmt.Sprint(reply, err))
	}
	return replies, reads.Set()
}

func TestUnchangedReadsGetTheSameRepliesInAnyCommit(t *testing.T) {
	g := NewWithT(t)
	var reused, repeated int

	for seed := range slow.Seeds(400) {
		random, repository, files := rand.New(rand.NewPCG(seed, 0)), newObjects(), snapshot{}
		for range 12 {
			files.change(random)
		}
		last := repository.commit(files)
		replies, reads := explore(t.Context(), last, seed)

		for range 10 {
			files.change(random)
			head := repository.commit(files)
			hasChanged, err := head.HasChanged(t.Context(), last, reads)
			g.Expect(err).NotTo(HaveOccurred())

			fresh, freshReads := explore(t.Context(), head, seed)
			if hasChanged {
				replies, reads = fresh, freshReads
				repeated++
			} else {
				g.Expect(fresh).To(Equal(replies), "seed %d", seed)
				reused++
			}
			last = head
		}
	}

	g.Expect(min(reused, repeated)).To(BeNumerically(">", (reused+repeated)/10), "both results are common")
}

func TestOnlyWhatWasReadCountsAsAChange(t *testing.T) {
	before := snapshot{"docs/a.md": "a", "apps/web/app.yaml": "a", "apps/web/README.md": "a", "apps/db/app.yaml": "a", "plain/a.yaml": "a"}

	for name, c := range map[string]struct {
		file       string
		hasChanged bool
		listed     []string
	}{
		"another directory":                {"docs/a.md", false, []string{""}},
		"another team":                     {"apps/db/app.yaml", false, []string{"", "apps"}},
		"a file beside a read one":         {"apps/web/README.md", false, []string{"", "apps", "apps/web"}},
		"a new file beside a read one":     {"apps/web/notes.md", false, []string{"", "apps", "apps/web"}},
		"an unread file that was listed":   {"plain/a.yaml", false, []string{"", "plain"}},
		"a read file":                      {"apps/web/app.yaml", true, []string{"", "apps", "apps/web"}},
		"a file that was missing":          {"apps/web/Chart.yaml", true, []string{"", "apps", "apps/web"}},
		"a new file in a listed directory": {"plain/b.yaml", true, []string{"", "plain"}},
	} {
		t.Run(name, func(t *testing.T) {
			g, repository := NewWithT(t), newObjects()
			var reads render.Reads
			last := repository.commit(before)
			files := render.NewFiles(last, &reads)
			for _, name := range []string{"apps/web/app.yaml", "apps/web/Chart.yaml", "plain"} {
				g.Expect(files.Read(t.Context(), name)).Error().NotTo(HaveOccurred())
			}

			after := maps.Clone(before)
			after[c.file] = "b"
			repository.listed = nil
			g.Expect(repository.commit(after).HasChanged(t.Context(), last, reads.Set())).To(Equal(c.hasChanged))
			g.Expect(slices.Compact(repository.listed)).To(Equal(c.listed))
		})
	}
}

func TestTheSetOfVeryManyReadsIsSmallAndLacksNone(t *testing.T) {
	g := NewWithT(t)
	var reads render.Reads
	files := render.NewFiles(newObjects().commit(snapshot{}), &reads)
	for i := range 2 * render.MaxReads {
		g.Expect(files.Stat(t.Context(), fmt.Sprint(i))).To(BeZero())
	}

	set := reads.Set()
	g.Expect(set).To(HaveLen(3000), "an ImageUpdate must have room for it")
	for i := range 2 * render.MaxReads {
		g.Expect(set.MayHave(render.LookedUp, fmt.Sprint(i))).To(BeTrue())
	}
}
