// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package main

import (
	"context"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/fixes/manifest"
	"github.com/candor-dev/candor/internal/fixes/origin"
	"github.com/candor-dev/candor/internal/fixes/pullrequest"
	"github.com/candor-dev/candor/internal/fixes/render"
	"github.com/candor-dev/candor/test/support/rendertest"
)

const kubeVersion = "v1.34.0"

var kindPattern = regexp.MustCompile(`(?m)^kind: (\w+)`)

// propose finds the origin, and then the edit of an image or a chart.
func (c *testCase) propose(ctx context.Context) (result, error) {
	repository, err := c.openRepository()
	if err != nil {
		return result{}, err
	}
	q, err := c.newQuery()
	if err != nil {
		return result{}, err
	}
	o, err := c.findOrigin(ctx, q)
	switch {
	case err != nil:
		return result{}, err
	case o == nil && c.Workload != nil:
		return refusal(candorv1alpha1.ReasonOriginNotFound, "The workload names no resource of Flux or Argo CD."), nil
	case o != nil && o.Problem != nil:
		return refusal(o.Problem.Reason, o.Problem.Message), nil
	case o != nil:
		q.Sources = []render.Source{o.SourceFor(q.Current.Tag, q.Current.Digest, q.Proposed.Tag)}
	}
	if slices.ContainsFunc(c.Want, func(want string) bool { return strings.HasPrefix(want, chartPrefix) }) {
		if o != nil && o.Release != nil {
			q.Sources = []render.Source{o.SourceForChart(o.Release.Chart.Version)}
		}
		return c.proposeChart(ctx, repository, o, q)
	}
	found, err := manifest.Propose(ctx, repository, q)
	r := c.describe(o, &candorv1alpha1.Candidate{Tag: c.Proposed}, found)
	if c.WorkloadLabels != nil && found.Outcome == manifest.Found {
		r.names = append(r.names, "origin from the owner")
	}
	return r, err
}

func (c *testCase) openRepository() (manifest.Repository, error) {
	program, err := rendertest.Program()
	if err != nil {
		return manifest.Repository{}, err
	}
	directory := filepath.Join(c.folder, "repo")
	c.files, err = readFiles(directory)
	return manifest.Repository{
		Tree: &rendertest.Tree{FS: os.DirFS(directory)}, Renderer: &render.Renderer{Program: program},
		Fetch: func(_ context.Context, chart render.Chart) ([]byte, error) {
			files, err := readFiles(filepath.Join(c.folder, "charts", chart.Name+"-"+chart.Version))
			return rendertest.Archive(files), err
		},
	}, err
}

func (c *testCase) newQuery() (manifest.Query, error) {
	q := manifest.Query{
		Current: imageOf(c.image), Namespace: c.Namespace, Paths: c.Paths, File: c.Path, YAMLPath: c.YAMLPath,
		KubeVersion: kubeVersion, APIVersions: c.APIVersions,
	}
	q.Proposed = manifest.Image{Repository: q.Current.Repository, Tag: c.Proposed, Digest: digestOf(c.Proposed)}
	if c.Path != "" {
		q.Paths = append(q.Paths, c.Path)
	}
	for _, container := range c.Containers {
		parts := strings.Split(container, "/")
		if len(parts) != 3 {
			return q, fmt.Errorf("case.json: Containers: %q does not have the form Kind/workload/container", container)
		}
		q.Containers = append(q.Containers, manifest.Container{Kind: parts[0], Workload: parts[1], Name: parts[2], Owners: c.ownersOf(parts[1])})
	}
	return q, nil
}

func imageOf(a candorv1alpha1.Artifact) manifest.Image {
	return manifest.Image{Repository: a.Registry + "/" + a.Repository, Tag: a.Tag, Digest: a.Digest}
}

func (c *testCase) describe(o *origin.Origin, proposal *candorv1alpha1.Candidate, found manifest.Result) result {
	u := &candorv1alpha1.ImageUpdate{}
	u.Spec.Image = c.image
	u.Status.Proposal = proposal
	u.Status.Coupling = pullrequest.Coupling(u, found)
	found = pullrequest.CheckCoupling(u, found)
	if found.Outcome != manifest.Found {
		return refusal(string(found.Outcome), found.Message)
	}
	lines := changedLines(c.files, found.Edits)
	r := result{names: []string{string(found.Outcome), lines}, summary: lines, description: pullrequest.Body(pullrequest.Description{Update: u, Origin: o, Edit: found})}
	if !found.IsVerified {
		r.summary += " (not verified)"
	}
	return r
}

// ownersOf stands in for the owner references, which a case without a cluster does not have.
func (c *testCase) ownersOf(workload string) []manifest.Owner {
	var owners []manifest.Owner
	for _, owner := range c.Owners {
		kind, name, _ := strings.Cut(owner, "/")
		owners = append(owners, manifest.Owner{Kind: kind, Name: name})
	}
	if c.Owners != nil {
		return owners
	}
	builtIn := []string{"Deployment", "StatefulSet", "DaemonSet", "Job", "CronJob", "Pod", "ConfigMap"}
	for _, content := range c.files {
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
