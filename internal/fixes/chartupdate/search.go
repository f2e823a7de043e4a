// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

// Package chartupdate finds the Helm chart that sets a running image, and the images that its newer versions set with the same values.
package chartupdate

import (
	"context"
	"errors"
	"fmt"
	"regexp"
	"slices"
	"strings"
	"time"

	"golang.org/x/sync/singleflight"
	"sigs.k8s.io/yaml"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/fixes/charts"
	"github.com/candor-dev/candor/internal/fixes/imageupdate"
	"github.com/candor-dev/candor/internal/fixes/render"
	"github.com/candor-dev/candor/internal/lifecycle/fault"
	"github.com/candor-dev/candor/internal/memory/sizedcache"
)

const (
	// maxTriedVersions limits the downloads of versions that turn out to be deprecated or unsupported. OCI tags show neither.
	maxTriedVersions = 6
	// reproduceDelay is the time until Candor checks again whether a release yields the running image, which it does not during an upgrade.
	reproduceDelay = time.Hour
)

// Renderer is implemented by render.Renderer.
type Renderer interface {
	Render(ctx context.Context, request render.Request) (*render.Rendering, error)
}

// Finder shares renderings between searches. It is safe for concurrent use.
type Finder struct {
	charts     *charts.Client
	renderer   Renderer
	renderings *sizedcache.Cache[string, *rendering]
	running    singleflight.Group
}

// NewFinder returns a Finder.
func NewFinder(client *charts.Client, renderer Renderer) *Finder {
	return &Finder{charts: client, renderer: renderer, renderings: sizedcache.New[string, *rendering](maxCachedBytes)}
}

// Query describes a running image and the release that deploys it.
type Query struct {
	// Source must have a KubeVersion.
	Source render.Source
	// Tree is nil if the cluster alone describes the release. Repository and Commit identify its contents.
	Tree               render.Tree
	Repository, Commit string
	// HasChanged, if set, reports whether the reads that were made in another commit can have another result in the Tree.
	HasChanged func(ctx context.Context, commit string, reads render.ReadSet) bool
	// Deployed, if set, has the name and version of the chart that runs. The Source can have a range, or a version that is not deployed yet.
	Deployed render.Chart
	// Open returns the source of a chart, with its credentials.
	Open func(context.Context, render.Chart) (charts.Source, error)
	// BeforeRender, if set, is called before each rendering that is not cached. Its error ends the search.
	BeforeRender func(context.Context) error

	Namespace  string
	Image      candorv1alpha1.Artifact
	Containers []candorv1alpha1.AffectedContainer
	Scope      candorv1alpha1.UpdateScope
	// IsExploited is true if the image has an exploited vulnerability with a fix, so that versions beyond the Scope can be worth a scan.
	IsExploited bool
	// ListRunning, if set, returns the other images that run in the Namespace. It is called only if the chart passes an image as an argument.
	ListRunning func(context.Context) ([]candorv1alpha1.Artifact, error)
	// Pinned, if set, is a version that remains a candidate even if newer ones exist.
	Pinned string
	// Kept is like Pinned, but the version gets the last place.
	Kept string
	// Others lists the versions that other pull requests set. They are candidates whatever the Scope.
	Others []string
	// WasReproduced is true if an earlier search has shown that the chart sets the image, even if the values contain its tag.
	WasReproduced bool
	// Retry is the retry annotation. Freshness applies to the list of versions.
	Retry     string
	Freshness charts.Freshness
}

// Result describes the chart that sets the image.
type Result struct {
	Name, Repository, CurrentVersion string
	// Omitted describes the inputs that the renderings lack. It can be empty.
	Omitted string
	// Containers lists the containers of the deployed version. Callers must not modify it.
	Containers []Container
	// Release is equal for all images of the release.
	Release string
	// Newer is the number of versions within the scope.
	Newer int
	// Newest is the newest usable version, which is the deployed one or among the Candidates. It is empty if it is unknown.
	Newest     string
	Candidates []Candidate
}

// Unread returns the versions whose chart or images could not be read.
func (r *Result) Unread() []string {
	var versions []string
	for _, c := range r.Candidates {
		if c.IsUnread {
			versions = append(versions, c.Version)
		}
	}
	return versions
}

type search struct {
	*Finder
	Query
	files *render.Files
	reads render.Reads
	// base is the rendering of the deployed version, and affected holds its containers that have the running image.
	base     *rendering
	affected []Container
	// passed holds the arguments of base whose images run.
	passed []Container
	// inputs identifies the contents of the files that base has read.
	inputs string
	// isMentioned is true if the user's values or files contain the image's tag or digest.
	isMentioned bool
}

// Find returns nil if no downloaded chart sets the image, or if the user's values pin it. An error that a user must fix is a *fault.Fault.
func (f *Finder) Find(ctx context.Context, q Query) (*Result, error) {
	s := &search{Finder: f, Query: q}
	if q.Tree != nil {
		s.files = render.NewFiles(q.Tree, &s.reads)
	}
	result, err := s.run(ctx)
	failure, isFault := errors.AsType[*fault.Fault](err)
	switch {
	case !s.isMentioned:
		return result, err
	case isFault && q.WasReproduced && failure.Reason != candorv1alpha1.ReasonChartNotReproduced:
		return nil, err
	case isFault: // a pinned tag does not need the chart
		return nil, nil
	default:
		return result, err
	}
}

func (s *search) run(ctx context.Context) (*Result, error) {
	declared, _ := yaml.Marshal([]any{s.Source.Chain, s.Source.Values})
	s.isMentioned = mentions(declared, s.Image, s.Deployed.Version)
	var err error
	s.base, err = s.render(ctx, s.Repository, variant{})
	if err != nil || len(s.base.charts) == 0 {
		return nil, err
	}
	if err := s.readFiles(ctx); err != nil {
		return nil, err
	}
	if err := s.findPassed(ctx); err != nil {
		return nil, err
	}
	s.base = s.base.withArguments(s.passed)
	if err := s.reproduce(); err != nil {
		return nil, err
	}
	i := slices.IndexFunc(s.base.charts, func(used usedChart) bool { return used.requested == s.affected[0].chart })
	if i < 0 { // a file in Git defines the container
		return nil, nil
	}
	return s.findCandidates(ctx, s.base.charts[i])
}

func (s *search) readFiles(ctx context.Context) error {
	var versions []string
	for _, used := range s.base.charts {
		versions = append(versions, used.requested.Version)
	}
	for _, name := range s.base.files {
		file, err := s.files.Read(ctx, name)
		if err != nil {
			return err
		}
		s.inputs, s.isMentioned = hash(s.inputs, name, file.Content), s.isMentioned || mentions(file.Content, s.Image, versions...)
	}
	return nil
}

// MayPin reports whether a release's values contain an image's tag or digest.
func MayPin(values map[string]any, image candorv1alpha1.Artifact) bool {
	text, _ := yaml.Marshal(values)
	return mentions(text, image)
}

// mentions reports whether a YAML file contains an image's tag or digest. It ignores the versions of charts, which often equal the tag.
func mentions(file []byte, image candorv1alpha1.Artifact, chartVersions ...string) bool {
	text := string(file)
	for _, version := range chartVersions {
		field := regexp.MustCompile(`(version|targetRevision): *["']?v?` + regexp.QuoteMeta(strings.TrimPrefix(version, "v")) + `["']?(\s|[,}]|$)`)
		text = field.ReplaceAllString(text, " ")
	}
	_, digest, _ := strings.Cut(image.Digest, ":")
	tag := regexp.MustCompile(`(^|[^\w.-])v?` + regexp.QuoteMeta(strings.TrimPrefix(image.Tag, "v")) + `($|[^\w.])`)
	hasDigest := digest != "" && strings.Contains(text, digest)
	hasTag := image.Tag != "" && tag.MatchString(text)
	return hasDigest || hasTag
}

// changesTag reports whether a candidate shows that the values do not pin the image. A chart can add its own digest to a pinned tag.
func (s *search) changesTag(result *Result) bool {
	for _, c := range result.Candidates {
		if c.IsDistant && !c.IsOther { // it may only have renamed the value
			continue
		}
		for _, change := range c.Changes {
			isAffected := slices.ContainsFunc(change.Containers, func(c Container) bool { return slices.Contains(s.affected, c) })
			isDigestKept := change.From.Digest != "" && change.From.Digest == change.To.Digest
			if isAffected && change.From.Tag != change.To.Tag && !isDigestKept {
				return true
			}
		}
	}
	return false
}

// reproduce checks that the deployed version yields the running image.
func (s *search) reproduce() error {
	chart := s.base.charts[0]
	subject := fault.OneLine("chart "+chart.requested.Name+" "+chart.version.Version, 200)
	if len(s.base.charts) > 1 {
		subject = "the release"
	}
	if s.base.failure != nil {
		return notReproduced("Candor cannot render %s with the values that it can read. %s", subject, s.base.failure.Message)
	}
	got := "none of the containers that run the image"
	for _, c := range s.base.containers {
		isAffected := s.isAffected(c)
		switch {
		case isAffected && Yields(c.Image, s.Image):
			s.affected = append(s.affected, c)
		case isAffected:
			got = fmt.Sprintf("%s for %s", imageupdate.DescribeImage(c.Image), c)
		}
	}
	if len(s.affected) == 0 {
		s.affected = s.findOperands()
	}
	switch {
	case len(s.affected) > 0:
		return nil
	case len(s.base.omitted) > 0:
		return notReproduced("The rendering of %s has %s. It lacks %s, so set the values that select the image in the release itself, or update the chart yourself.",
			subject, got, fault.OneLine(strings.Join(s.base.omitted, ", "), 300))
	default:
		return notReproduced("The rendering of %s has %s. If an upgrade is in progress, wait for it. Otherwise, update the chart yourself.", subject, got)
	}
}

// findOperands returns the arguments and the fields of custom resources that have the running image, if an operator can have created its workloads.
func (s *search) findOperands() []Container {
	var fields []Container
	for _, c := range s.base.containers {
		if s.isAffected(c) { // the chart creates the workload, with another image
			return nil
		}
		if c.IsField() && c.Namespace == s.Namespace && Yields(c.Image, s.Image) {
			fields = append(fields, c)
		}
	}
	return fields
}

// isAffected reports whether c is one of the containers that run the image.
func (s *search) isAffected(c Container) bool {
	return c.Namespace == s.Namespace && slices.ContainsFunc(s.Containers, func(a candorv1alpha1.AffectedContainer) bool {
		return a.Kind == c.Kind && a.Name == c.Workload && a.Container == c.Name
	})
}

func notReproduced(format string, values ...any) error {
	return &fault.Fault{Kind: fault.Wait, After: reproduceDelay, Reason: candorv1alpha1.ReasonChartNotReproduced, Err: fmt.Errorf(format, values...)}
}

// releaseOf does not depend on the values or the version.
func (s *search) releaseOf(source charts.Source) string {
	var resource any
	if chain := s.Source.Chain; len(chain) > 0 {
		metadata, _ := chain[len(chain)-1]["metadata"].(map[string]any)
		resource = []any{chain[len(chain)-1]["kind"], metadata["namespace"], metadata["name"]}
	}
	return hash(s.Namespace, resource, s.Source.Path, s.Source.ReleaseName, source.Repository(), source.Name)[:24]
}
