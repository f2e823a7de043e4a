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
	// Tree is nil if the cluster alone describes the release. Commit identifies its contents.
	Tree   render.Tree
	Commit string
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
	// Newer is the number of versions within the scope. HasMinor is true if the scope Minor has more.
	Newer      int
	HasMinor   bool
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

// Candidate is a newer version of the chart.
type Candidate struct {
	Version string
	Changes []Change
	// NotCompared names the images that can change too, although Changes cannot show it. It can be empty.
	NotCompared string
	// Verdict is set if the version needs no scan. Message explains it, and Reason is the condition's reason if it is Unknown.
	Verdict         candorv1alpha1.Verdict
	Reason, Message string
	// IsUnread is true if the verdict is Unknown only because Candor could not read the chart or an image.
	IsUnread bool
	// ChangesNoImage is true if the verdict is Rejected only because all images stay the same.
	ChangesNoImage bool
	// IsOther is true if the version is a candidate only because another pull request sets it.
	IsOther bool
}

type search struct {
	*Finder
	Query
	files *render.Files
	// base is the rendering of the deployed version, and affected holds its containers that have the running image.
	base     *rendering
	affected []Container
	// inputs identifies the contents of the files that base has read.
	inputs string
	// isMentioned is true if the user's values or files contain the image's tag or digest.
	isMentioned bool
}

// Find returns nil if no downloaded chart sets the image, or if the user's values pin it. An error that a user must fix is a *fault.Fault.
func (f *Finder) Find(ctx context.Context, q Query) (*Result, error) {
	s := &search{Finder: f, Query: q}
	if q.Tree != nil {
		s.files = render.NewFiles(q.Tree)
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
	case result != nil && !s.changesTag(result): // the values pin the tag
		return nil, nil
	default:
		return result, err
	}
}

func (s *search) run(ctx context.Context) (*Result, error) {
	declared, _ := yaml.Marshal([]any{s.Source.Chain, s.Source.Values})
	s.isMentioned = mentions(declared, s.Image, s.Deployed.Version)
	var err error
	s.base, err = s.render(ctx, s.Commit, variant{})
	if err != nil || len(s.base.charts) == 0 {
		return nil, err
	}
	if err := s.readFiles(ctx); err != nil {
		return nil, err
	}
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

// findOperands returns the fields of custom resources that have the running image, if an operator can have created its workloads.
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

func (s *search) findCandidates(ctx context.Context, chart usedChart) (*Result, error) {
	source, err := s.Open(ctx, chart.requested)
	if err != nil {
		return nil, err
	}
	versions, err := s.charts.Versions(ctx, source, s.Freshness)
	if err != nil {
		return nil, err
	}
	current := chart.version.Version
	newer := charts.Newer(versions, current, s.Scope, s.Source.KubeVersion)
	result := &Result{
		Name: source.ChartName(), Repository: source.Repository(), CurrentVersion: fault.OneLine(current, 128), Newer: len(newer),
		Release: s.releaseOf(source), HasMinor: len(charts.Newer(versions, current, candorv1alpha1.UpdateScopeMinor, s.Source.KubeVersion)) > len(newer),
	}
	result.Omitted, result.Containers = fault.OneLine(strings.Join(s.base.omitted, ", "), 300), s.base.containers
	if i := slices.IndexFunc(newer, func(v charts.Version) bool { return v.Version == s.Pinned }); i > 0 {
		newer = slices.Concat(newer[i:i+1], newer[:i], newer[i+1:])
	}
	newer = imageupdate.KeepWithin(newer, imageupdate.MaxCandidates, func(v charts.Version) bool { return v.Version == s.Kept })
	for _, v := range newer[:min(len(newer), maxTriedVersions)] {
		if len(result.Candidates) == imageupdate.MaxCandidates {
			break
		}
		c, err := s.try(ctx, chart, v.Version)
		switch {
		case err != nil:
			return nil, err
		case c == nil:
			result.Newer--
		default:
			result.Candidates = append(result.Candidates, *c)
		}
	}
	for _, version := range s.Others {
		isListed := slices.ContainsFunc(versions, func(v charts.Version) bool { return v.Version == version })
		if slices.ContainsFunc(result.Candidates, func(c Candidate) bool { return c.Version == version }) {
			continue
		} else if !isListed {
			message := fmt.Sprintf("The repository does not have chart version %s.", version)
			result.Candidates = append(result.Candidates, Candidate{Version: version, Verdict: candorv1alpha1.VerdictRejected, Message: message})
			continue
		}
		c, err := s.try(ctx, chart, version)
		if f, isFault := errors.AsType[*fault.Fault](err); isFault && ctx.Err() == nil { // it must not end Candor's own search
			c, err = &Candidate{Version: version, Verdict: candorv1alpha1.VerdictUnknown, Message: f.Error(), IsUnread: true}, nil
		}
		if err != nil {
			return nil, err
		} else if c != nil {
			c.IsOther = true
			result.Candidates = append(result.Candidates, *c)
		}
	}
	return result, nil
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

// try renders a version. It returns nil if the version is deprecated or does not support the cluster.
func (s *search) try(ctx context.Context, chart usedChart, version string) (*Candidate, error) {
	c := &Candidate{Version: version}
	r, err := s.render(ctx, s.inputs, variant{Chart: chart.requested, Selector: version})
	if f, isFault := errors.AsType[*fault.Fault](err); isFault && isAboutOneVersion(f) {
		c.Verdict, c.Reason, c.Message = candorv1alpha1.VerdictUnknown, f.Reason, f.Error()
		c.IsUnread = f.Reason != candorv1alpha1.ReasonChartDigestMismatch
		return c, nil
	}
	if err != nil {
		return nil, err
	}
	if slices.ContainsFunc(r.charts, func(used usedChart) bool {
		isUnusable := used.version.Deprecated || !used.version.Supports(s.Source.KubeVersion)
		return used.requested == chart.requested && isUnusable
	}) {
		return nil, nil
	}
	// Values that Candor cannot read make the schema reject both versions.
	rejected := slices.DeleteFunc(slices.Clone(r.schemaErrors), func(e string) bool { return slices.Contains(s.base.schemaErrors, e) })
	if r.failure != nil && r.failure.Cause == render.ValuesRejected {
		rejected = []string{r.failure.Message}
	}
	changes, problem := pair(s.base.containers, r.containers)
	switch {
	case len(rejected) > 0:
		c.Verdict, c.Message = candorv1alpha1.VerdictRejected, fmt.Sprintf("The values schema of chart version %s rejects the release's values: %s. "+
			"Change the values first.", version, strings.TrimSuffix(fault.OneLine(strings.Join(rejected, "; "), 300), "."))
	case r.failure != nil:
		c.Decline(fmt.Sprintf("cannot be rendered (%s)", strings.TrimSuffix(fault.OneLine(r.failure.Message, 280), ".")))
	case problem != "":
		c.Decline(problem)
	case len(changes) == 0:
		c.Verdict, c.Message = candorv1alpha1.VerdictRejected, fmt.Sprintf("Chart version %s changes no images.", version)
		c.ChangesNoImage = true
	default:
		c.Changes, c.NotCompared = changes, describeUncompared(s.base, r)
	}
	return c, nil
}

// Decline gives c the verdict Unknown. problem is a phrase such as "adds container proxy of Deployment web".
func (c *Candidate) Decline(problem string) {
	c.Changes, c.Verdict, c.Reason = nil, candorv1alpha1.VerdictUnknown, candorv1alpha1.ReasonChartNotComparable
	c.Message = fmt.Sprintf("Chart version %s %s, so Candor cannot compare it. Review that version yourself.", c.Version, problem)
}

func isAboutOneVersion(f *fault.Fault) bool {
	return f.Reason == candorv1alpha1.ReasonChartDigestMismatch || f.Reason == candorv1alpha1.ReasonChartInvalid || f.Reason == candorv1alpha1.ReasonChartNotFound
}
