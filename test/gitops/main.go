// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

// Command gitops runs cases through the code that proposes image updates, prints a line for each, and fails if any is wrong. A case is a
// folder with a case.json, a directory "repo", and optionally a directory "charts" with a chart named NAME-VERSION for each version.
// A case that has Owners but no repository tests the advice.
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
	"slices"
	"strings"

	"github.com/google/go-containerregistry/pkg/name"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/fixes/manifest"
	"github.com/candor-dev/candor/internal/fixes/render"
)

// testCase is the content of a case.json. A case with Tags tests the candidates, one with EndOfLifeOS or Reports the verdict, one whose Want
// starts with "chart" the search for a chart and its edit, and any other the edit of an image.
type testCase struct {
	// Image is the reference in the running Pod, and Proposed is the new tag.
	Image, Proposed, Namespace string
	// Containers have the form Kind/workload/container.
	Containers []string
	// Owners have the form Kind/name. They default to the resources after which an operator would have named the workload.
	Owners []string
	// Want lists the acceptable results: "none" for any refusal, an outcome, the reason of an origin's problem, a verdict, or the changed
	// lines, such as "a.yaml:3,9 b.yaml:4". After "chart ", it can also be the proposed version. Advice matches its action, and
	// "a message that names TEXT".
	Want []string
	// WantText lists phrases that the refusal, or the description of the pull request, must contain.
	WantText []string

	// Workload is the live workload, whose origin is looked up in Cluster.
	Workload render.Resource
	Cluster  []render.Resource
	// Without a Workload, Chain has the resources of Flux or Argo CD that deploy it, and Related has their sources.
	Chain, Related []render.Resource
	// WorkloadLabels, if set, makes a Workload with these labels, and a Cluster in which the Chain's Kustomization applies its first owner.
	// The result "origin from the owner" then stands for any edit.
	WorkloadLabels map[string]string
	// Without an origin, Paths are searched.
	Paths          []string
	Path, YAMLPath string
	// APIVersions are the cluster's APIs in addition to the built-in ones. They default to that of Prometheus Operator.
	APIVersions []string

	Tags  []string
	Scope candorv1alpha1.UpdateScope
	// Include must be among the tags or versions that are candidates, and Exclude must not.
	Include, Exclude []string
	// WantImages are the images that the proposed version of a chart changes.
	WantImages []string

	// EndOfLifeOS is the operating system of a candidate whose report has no entries.
	EndOfLifeOS string
	// Reports has the IDs before and after, for each image that a chart changes.
	Reports []struct {
		Image, OSFamily string
		Before, After   []string
	}

	folder string
	image  candorv1alpha1.Artifact
	// files has the contents of the repository.
	files map[string]string
}

// result is what a case yields.
type result struct {
	// names has the items of Want that accept the result.
	names []string
	// summary is printed. description is that of the pull request.
	summary, description string
}

func refusal(reason, message string) result {
	return result{names: []string{"none", reason}, summary: reason + ": " + message}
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
	c, err := load(folder)
	if err != nil {
		return "", false, err
	}
	var r result
	switch {
	case c.Tags != nil:
		got, isRight = c.listTags()
		return got, isRight, nil
	case c.EndOfLifeOS != "":
		r = c.judgeEndOfLife()
	case c.Reports != nil:
		r = c.judgeChart()
	case len(c.Owners) > 0 && !c.hasRepository():
		r = c.advise()
	default:
		r, err = c.propose(ctx)
	}
	for _, phrase := range c.WantText {
		if !strings.Contains(r.summary+r.description, phrase) {
			return fmt.Sprintf("%s, without %q", r.summary, phrase), false, err
		}
	}
	return r.summary, slices.ContainsFunc(r.names, func(name string) bool { return slices.Contains(c.Want, name) }), err
}

func load(folder string) (*testCase, error) {
	c := &testCase{folder: folder}
	content, err := os.ReadFile(filepath.Join(folder, "case.json"))
	if err != nil {
		return nil, err
	}
	if err := json.Unmarshal(content, c); err != nil {
		return nil, fmt.Errorf("case.json: %w", err)
	}
	if c.APIVersions == nil {
		c.APIVersions = []string{"monitoring.coreos.com/v1"}
	}
	c.image, err = reported(c.Image)
	if err != nil {
		return nil, fmt.Errorf("case.json: Image: %w", err)
	}
	return c, nil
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
