// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

// Package engine implements candor-render. It is the only package that links Kustomize and Helm, and the manager must not import it. The
// libraries' errors can quote values, so only the names of files are taken from them.
package engine

import (
	"cmp"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"net/http"
	"path"
	"slices"
	"time"

	"github.com/candor-dev/candor/internal/fixes/deployer"
	"github.com/candor-dev/candor/internal/fixes/render"
)

// job is one rendering.
type job struct {
	render.Source
	result render.Rendering

	input  *json.Decoder
	output *json.Encoder
	// rendered has the resources of all steps so far.
	rendered []resource
	// packagedGroups has the API groups of the CRDs in the charts' crds directories, which no template yields.
	packagedGroups []string
	// unfollowed names the omitted inputs that can override any value.
	unfollowed []string
	// generator is the ApplicationSet that generates the next link, or nil.
	generator *generator
	// readFiles has the files that have been read, in order and with repetitions.
	readFiles  []string
	summarizer *summarizer
	// usedNetwork is true if Kustomize has tried to download a file.
	usedNetwork bool
	// unread describes the latest submodule or file in Git LFS that the current step has needed.
	unread string
	// isStepOptional is true if the later steps can do without the current one.
	isStepOptional bool
}

// Serve reads a render.Task, calls confine with its CPU time, and renders it.
func Serve(input io.Reader, output io.Writer, confine func(time.Duration) error) error {
	j := &job{input: json.NewDecoder(input), output: json.NewEncoder(output)}
	var task render.Task
	if err := j.input.Decode(&task); err != nil {
		return err
	}
	if err := confine(task.CPUTime); err != nil {
		return err
	}
	j.Source, http.DefaultTransport = task.Source, j
	j.summarizer = newSummarizer(task.Versions)
	last, err := j.renderSource()
	if refusal, ok := errors.AsType[*render.Error](err); ok {
		return j.output.Encode(render.Message{Error: j.blameUnread(refusal)})
	}
	if err != nil {
		return err
	}
	j.outrankEverything()
	s := j.summarizer
	j.result.Parents, j.result.Objects = s.summarize(j.rendered[:len(j.rendered)-len(last)]), s.summarize(last)
	crds := j.listCRDs()
	for i, r := range last {
		j.result.Objects[i].Controllers = crds.findControllers(r)
	}
	return j.output.Encode(render.Message{Rendering: &j.result})
}

// RoundTrip implements http.RoundTripper, and refuses all requests.
func (j *job) RoundTrip(*http.Request) (*http.Response, error) {
	j.usedNetwork = true
	return nil, errors.ErrUnsupported
}

// renderSource returns the resources of the last step.
func (j *job) renderSource() ([]resource, error) {
	last, err := j.renderRoot()
	if err != nil {
		return nil, err
	}
	j.rendered = last
	for _, name := range j.Unfollowed {
		j.omitUnfollowed("%s", name)
	}
	for i, fields := range j.Chain {
		given := resource{fields: fields}
		j.unread = ""
		j.isStepOptional = i < j.Optional
		last, err = j.renderLink(given, last)
		if _, isRefusal := errors.AsType[*render.Error](err); isRefusal && j.isStepOptional {
			j.omit("the files of %s %s, which Candor cannot render", given.kind(), given.name())
			j.usedNetwork = false
			continue
		}
		if err != nil {
			return nil, err
		}
		removeIgnoredAnnotations(last, given.kind())
		j.rendered = append(j.rendered, last...)
	}
	return last, nil
}

// renderLink renders an item of the Chain. previous has the resources of the step before it.
func (j *job) renderLink(given resource, previous []resource) ([]resource, error) {
	link := given
	if inGit := findResource(previous, given.kind(), given.namespace(), given.name(), given.group()); inGit != nil {
		link = j.withLiveFields(*inGit, given)
	}
	switch link.kind() {
	case deployer.KindKustomization:
		return j.renderFluxKustomization(link, given)
	case deployer.KindHelmRelease:
		return j.renderHelmRelease(link, given.namespace())
	case deployer.KindApplicationSet:
		return nil, j.readApplicationSet(link, given)
	case deployer.KindApplication:
		return j.renderApplication(j.generator.regenerate(link), given)
	}
	return nil, refuse(render.Invalid, "Candor cannot render a %s.", link.kind())
}

// renderRoot renders the Source's Path or Chart.
func (j *job) renderRoot() ([]resource, error) {
	switch {
	case j.Chart == nil && j.Path == "":
		return nil, nil
	case j.Chart == nil && !j.isChart(j.Path):
		j.own(j.Path)
		if j.findKustomization(j.Path) != "" {
			return j.kustomize(j.Path, nil)
		}
		return j.readManifests(j.Path, func(string, bool) bool { return true }, invalidYAML)
	}
	r := &release{name: j.ReleaseName, namespace: j.Namespace, remote: j.Chart, directory: j.Path}
	if err := j.load(r); err != nil {
		return nil, err
	}
	for _, file := range j.ValuesFiles {
		if err := j.addValuesFile(r, file); err != nil {
			return nil, err
		}
	}
	r.merge(j.Values)
	j.ownChart(j.Path, j.ValuesFiles, len(j.Values) > 0)
	all, err := j.renderChart(r)
	markKeptByHelm(all)
	return all, err
}

// ask sends a request to the manager. The manager ends this process instead of replying with an error.
func (j *job) ask(message render.Message) render.Reply {
	var reply render.Reply
	if err := errors.Join(j.output.Encode(message), j.input.Decode(&reply)); err != nil {
		panic(err)
	}
	j.noteUnread(reply)
	return reply
}

func (j *job) stat(name string) render.Reply { return j.ask(render.Message{Stat: path.Clean(name)}) }

func (j *job) read(name string) render.Reply {
	reply := j.ask(render.Message{Read: path.Clean(name)})
	reply.Content = trimByteOrderMark(reply.Content)
	if reply.Path != "" && !reply.IsDir {
		j.readFiles = append(j.readFiles, reply.Path)
	}
	return reply
}

func (j *job) own(name string) {
	if found := j.stat(name).Path; name != "" && found != "" {
		j.result.Own = append(j.result.Own, found)
	}
}

// ownChart records what belongs to a release. A chart that is combined with other values can serve other releases too.
func (j *job) ownChart(directory string, valuesFiles []string, hasInlineValues bool) {
	valuesFiles = slices.DeleteFunc(slices.Clone(valuesFiles), func(file string) bool { return file == path.Join(directory, "values.yaml") })
	if len(valuesFiles) == 0 && !hasInlineValues {
		j.own(directory)
	}
	for _, file := range valuesFiles {
		j.own(file)
	}
}

// lookUp returns a resource from Git, or else from the cluster, or nil.
func (j *job) lookUp(kind, namespace, name string) *resource {
	var related []resource
	for _, fields := range j.Related {
		related = append(related, resource{fields: fields})
	}
	inGit, live := findResource(j.rendered, kind, namespace, name, ""), findResource(related, kind, namespace, name, "")
	if inGit == nil || live == nil {
		return cmp.Or(inGit, live)
	}
	return new(j.withLiveFields(*inGit, *live))
}

func refuse(cause render.Cause, format string, arguments ...any) error {
	return &render.Error{Cause: cause, Message: fmt.Sprintf(format, arguments...)}
}

func missing(name string) error {
	return refuse(render.Invalid, "The repository has no %s. Correct the reference to it.", name)
}
