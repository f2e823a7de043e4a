// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

// Command gitops runs cases through the code that proposes image updates, prints a line for each, and fails if any is wrong. A case is a
// folder with a case.json, a directory "repo", and optionally a directory "charts" with a chart named NAME-VERSION for each download.
//
//	make gitops-cases CASES=DIR
package main

import (
	"context"
	"crypto/sha256"
	"encoding/json"
	"fmt"
	"io"
	"io/fs"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"

	"github.com/google/go-containerregistry/pkg/name"
	"k8s.io/apimachinery/pkg/util/sets"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/findings"
	"github.com/candor-dev/candor/internal/fixes/imageupdate"
	"github.com/candor-dev/candor/internal/fixes/manifest"
	"github.com/candor-dev/candor/internal/fixes/render"
	"github.com/candor-dev/candor/test/rendertest"
)

var kindPattern = regexp.MustCompile(`(?m)^kind: (\w+)`)

// testCase is the content of a case.json. A case with Tags tests the candidates, one with EndOfLifeOS the verdict, and any other the edit.
type testCase struct {
	// Image is the reference in the running Pod, and Proposed is the new tag.
	Image, Proposed, Namespace string
	// Containers have the form Kind/workload/container.
	Containers []string
	// Owners have the form Kind/name. They default to the resources after which an operator would have named the workload.
	Owners []string
	// Chain has the resources of Flux or Argo CD that deploy the workload. Without it, Paths are searched.
	Chain          []render.Resource
	Paths          []string
	Path, YAMLPath string
	// Want lists the acceptable results: "none" for any refusal, an outcome, a verdict, or the changed lines, such as "a.yaml:3,9 b.yaml:4".
	Want []string

	Tags  []string
	Scope candorv1alpha1.UpdateScope
	// Include must be among the candidates, and Exclude must not.
	Include, Exclude []string

	// EndOfLifeOS is the operating system of a candidate whose report has no entries.
	EndOfLifeOS string
}

func main() {
	if len(os.Args) != 2 {
		fmt.Fprintln(os.Stderr, "usage: make gitops-cases CASES=DIR")
		os.Exit(2)
	}
	if err := runAll(context.Background(), os.Stdout, os.Args[1]); err != nil {
		fmt.Fprintln(os.Stderr, err)
		os.Exit(1)
	}
}

func runAll(ctx context.Context, out io.Writer, directory string) error {
	files, _ := fs.Glob(os.DirFS(directory), "*/case.json")
	if len(files) == 0 {
		return fmt.Errorf("%s has no folder with a case.json: set CASES to the directory that contains the folders", directory)
	}
	wrong := 0
	for _, file := range files {
		got, isRight, err := run(ctx, filepath.Join(directory, filepath.Dir(file)))
		if err != nil {
			got, isRight = err.Error(), false
		}
		verdict := "ok"
		if !isRight {
			verdict, wrong = "WRONG", wrong+1
		}
		fmt.Fprintf(out, "%-5s %s: %s\n", verdict, filepath.Dir(file), got)
	}
	if wrong > 0 {
		return fmt.Errorf("%d of %d cases are wrong", wrong, len(files))
	}
	return nil
}

func run(ctx context.Context, folder string) (got string, isRight bool, err error) {
	var c testCase
	content, err := os.ReadFile(filepath.Join(folder, "case.json"))
	if err != nil {
		return "", false, err
	}
	if err := json.Unmarshal(content, &c); err != nil {
		return "", false, fmt.Errorf("case.json: %w", err)
	}
	image, err := reported(c.Image)
	switch {
	case err != nil:
		return "", false, fmt.Errorf("case.json: Image: %w", err)
	case c.Tags != nil:
		newer := imageupdate.NewerTags(image, c.Tags, c.Scope)
		candidates := sets.New(newer[:min(len(newer), imageupdate.MaxCandidates)]...)
		return fmt.Sprint("candidates ", sets.List(candidates)), candidates.HasAll(c.Include...) && !candidates.HasAny(c.Exclude...), nil
	case c.EndOfLifeOS != "":
		family, _, _ := strings.Cut(c.EndOfLifeOS, " ")
		running := &findings.Report{OSFamily: family, Entries: []findings.Entry{{ID: "CVE-2026-0001", Rank: findings.High, Package: "libssl"}}}
		judged := imageupdate.Baseline{Report: running, Wanted: sets.New("CVE-2026-0001")}.Judge(
			candorv1alpha1.Candidate{Tag: c.Proposed}, &findings.Report{OSFamily: family, EndOfLifeOS: c.EndOfLifeOS})
		return fmt.Sprintf("%s: %s", judged.Verdict, judged.Message), slices.Contains(c.Want, string(judged.Verdict)), nil
	}
	return c.propose(ctx, folder, image)
}

func digestOf(text string) string { return fmt.Sprintf("sha256:%x", sha256.Sum256([]byte(text))) }

// reported returns an image as an ImageUpdate stores it.
func reported(reference string) (candorv1alpha1.Artifact, error) {
	parsed, err := name.ParseReference(reference)
	if err != nil {
		return candorv1alpha1.Artifact{}, err
	}
	image := manifest.ParseImage(reference)
	if image.Digest == "" {
		image.Digest = digestOf(reference)
	}
	return candorv1alpha1.Artifact{
		Registry: parsed.Context().RegistryStr(), Repository: parsed.Context().RepositoryStr(), Tag: image.Tag, Digest: image.Digest,
	}, nil
}

func (c testCase) propose(ctx context.Context, folder string, image candorv1alpha1.Artifact) (got string, isRight bool, err error) {
	program, err := rendertest.Program()
	if err != nil {
		return "", false, err
	}
	repository := image.Registry + "/" + image.Repository
	q := manifest.Query{
		Current:   manifest.Image{Repository: repository, Tag: image.Tag, Digest: image.Digest},
		Proposed:  manifest.Image{Repository: repository, Tag: c.Proposed, Digest: digestOf(c.Proposed)},
		Namespace: c.Namespace, Paths: c.Paths, File: c.Path, YAMLPath: c.YAMLPath,
	}
	if c.Path != "" {
		q.Paths = append(q.Paths, c.Path)
	}
	if c.Chain != nil {
		q.Sources = []render.Source{{Chain: c.Chain}}
	}
	files, err := readFiles(filepath.Join(folder, "repo"))
	if err != nil {
		return "", false, err
	}
	for _, container := range c.Containers {
		parts := strings.Split(container, "/")
		if len(parts) != 3 {
			return "", false, fmt.Errorf("case.json: Containers: %q does not have the form Kind/workload/container", container)
		}
		q.Containers = append(q.Containers, manifest.Container{Kind: parts[0], Workload: parts[1], Name: parts[2], Owners: c.ownersOf(parts[1], files)})
	}
	result, err := manifest.Propose(ctx, manifest.Repository{
		Tree: &rendertest.Tree{FS: os.DirFS(filepath.Join(folder, "repo"))}, Renderer: &render.Renderer{Program: program},
		Fetch: func(_ context.Context, chart render.Chart) ([]byte, error) {
			files, err := readFiles(filepath.Join(folder, "charts", chart.Name+"-"+chart.Version))
			return rendertest.Archive(files), err
		},
	}, q)
	if err != nil {
		return "", false, err
	}
	isRight = slices.Contains(c.Want, string(result.Outcome))
	if result.Outcome != manifest.Found {
		return fmt.Sprintf("%s: %s", result.Outcome, result.Message), isRight || slices.Contains(c.Want, "none"), nil
	}
	got = changedLines(files, result.Edits)
	isRight = isRight || slices.Contains(c.Want, got)
	if !result.IsVerified {
		got += " (not verified)"
	}
	return got, isRight, nil
}

// ownersOf stands in for the owner references, which a case without a cluster does not have.
func (c testCase) ownersOf(workload string, files map[string]string) []manifest.Owner {
	var owners []manifest.Owner
	for _, owner := range c.Owners {
		kind, name, _ := strings.Cut(owner, "/")
		owners = append(owners, manifest.Owner{Kind: kind, Name: name})
	}
	if c.Owners != nil {
		return owners
	}
	builtIn := []string{"Deployment", "StatefulSet", "DaemonSet", "Job", "CronJob", "Pod", "ConfigMap"}
	for _, content := range files {
		for _, kind := range kindPattern.FindAllStringSubmatch(content, -1) {
			for parts := strings.Split(workload, "-"); len(parts) > 0 && !slices.Contains(builtIn, kind[1]); parts = parts[:len(parts)-1] {
				owners = append(owners, manifest.Owner{Kind: kind[1], Name: strings.Join(parts, "-")})
			}
		}
	}
	return owners
}

func readFiles(directory string) (map[string]string, error) {
	files, root := map[string]string{}, os.DirFS(directory)
	return files, fs.WalkDir(root, ".", func(name string, entry fs.DirEntry, err error) error {
		if err != nil || !entry.Type().IsRegular() {
			return err
		}
		content, err := fs.ReadFile(root, name)
		files[name] = string(content)
		return err
	})
}

func changedLines(files map[string]string, edits []manifest.Edit) string {
	var changes []string
	for _, edit := range edits {
		before, after := strings.Split(files[edit.File], "\n"), strings.Split(string(edit.Content), "\n")
		var lines []string
		for i := range max(len(before), len(after)) {
			if i >= min(len(before), len(after)) || before[i] != after[i] {
				lines = append(lines, fmt.Sprint(i+1))
			}
		}
		changes = append(changes, edit.File+":"+strings.Join(lines, ","))
	}
	return strings.Join(changes, " ")
}
