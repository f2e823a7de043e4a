// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package engine

import (
	"cmp"
	"io/fs"
	"path"
	"regexp"
	"slices"
	"strings"

	"sigs.k8s.io/kustomize/api/konfig"
	"sigs.k8s.io/kustomize/api/krusty"
	"sigs.k8s.io/kustomize/api/types"
	"sigs.k8s.io/kustomize/kyaml/filesys"
	"sigs.k8s.io/yaml"

	"github.com/candor-dev/candor/internal/fixes/render"
)

const (
	// mount is the directory in which Kustomize sees the repository. A path that leaves it does not exist.
	mount = "/repository"
	// generatedFile holds the resources that do not come from a kustomization's own files.
	generatedFile = ".candor-generated.yaml"
	// chartAnnotation carries a resource's chart through Kustomize.
	chartAnnotation = "render.candor.dev/chart"
)

var (
	remotePath = regexp.MustCompile(`(?i)://|^git::|^[\w-]+@|^github\.com[/:]`)
	// userInfo and urlQuery match the parts of a URL that can have a token.
	userInfo = regexp.MustCompile(`(^|://)[^/]*@`)
	urlQuery = regexp.MustCompile(`[?#].*`)
)

// fileSystem gives Kustomize the repository. The embedded FileSystem is empty, and serves the methods that a build does not use.
type fileSystem struct {
	filesys.FileSystem
	job *job
	// root is the directory that is built, and change modifies its kustomization.
	root   string
	change func(*types.Kustomization)
	// generated has the files that exist only in this build.
	generated map[string][]byte
	charts    map[string]*render.Chart
	// refusal is kept here, because Kustomize replaces the errors of a FileSystem. lastMissing is the latest path that was not found.
	refusal     error
	lastMissing string
	// incomplete is a kustomization whose remote resources were omitted, or "".
	incomplete string
	// lacksSecrets is true if a generator of Secrets was omitted.
	lacksSecrets bool
	// prepared has the results of prepare, because a build can be repeated.
	prepared map[string][]byte
	// absent lists the IDs of the resources that a patch needs, and that may be among the omitted ones.
	absent []string
}

func (j *job) newFileSystem(root string, change func(*types.Kustomization)) *fileSystem {
	return &fileSystem{
		FileSystem: filesys.MakeFsInMemory(), job: j, root: root, change: change,
		generated: map[string][]byte{}, charts: map[string]*render.Chart{}, prepared: map[string][]byte{},
	}
}

// findKustomization returns the path of a directory's kustomization, or "".
func (j *job) findKustomization(directory string) string {
	for _, name := range konfig.RecognizedKustomizationFileNames() {
		if j.stat(path.Join(directory, name)).Path != "" {
			return path.Join(directory, name)
		}
	}
	return ""
}

// kustomize builds a directory. Like Flux and Argo CD, it first changes the directory's kustomization. The change can be nil.
func (j *job) kustomize(directory string, change func(*types.Kustomization)) ([]resource, error) {
	return j.newFileSystem(j.stat(directory).Path, change).build(directory)
}

// transform applies a kustomization to resources. Its components are relative to directory, which must have no kustomization.
func (j *job) transform(directory string, all []resource, change func(*types.Kustomization)) ([]resource, error) {
	f := j.newFileSystem(cmp.Or(j.stat(directory).Path, directory), change)
	f.generate(f.root, all)
	f.generated[path.Join(f.root, konfig.DefaultKustomizationFileName())] = []byte("resources: [" + generatedFile + "]")
	return f.build(directory)
}

func (f *fileSystem) build(description string) ([]resource, error) {
	options := krusty.MakeDefaultOptions()
	options.LoadRestrictions = types.LoadRestrictionsNone // as in Flux
	built, err := krusty.MakeKustomizer(options).Run(f, path.Join(mount, f.root))
	for f.recordAbsent(err) {
		built, err = krusty.MakeKustomizer(options).Run(f, path.Join(mount, f.root))
	}
	switch {
	case f.refusal != nil:
		return nil, f.refusal
	case f.job.usedNetwork:
		return nil, render.NeedsRemote(description)
	case err != nil && strings.Contains(err.Error(), "external plugin"):
		return nil, refuse(render.Plugin, "The kustomization in %s needs a plugin, which Candor does not run. Change the image yourself.", description)
	case err != nil && strings.Contains(err.Error(), fs.ErrNotExist.Error()) && f.lastMissing != "":
		return nil, missing(f.lastMissing)
	case f.incomplete != "" && (err != nil || built.Size() == 0): // a replacement or a generator can need a remote resource
		return nil, render.NeedsRemote(f.incomplete)
	case err != nil && f.lacksSecrets && strings.Contains(err.Error(), "Secret"):
		return nil, refuse(render.Plugin, "Kustomize cannot build %s without its encrypted Secrets, which Candor does not decrypt. "+
			"Set gitOpsRepo.path and yamlPath in a SignalPolicy, or change the image yourself.", description)
	case err != nil: // Argo CD can run an older Kustomize, which accepts more
		return nil, refuse(render.Invalid, "Kustomize cannot build %[1]s. Run kustomize build %[1]s with Kustomize 5 to see the error.", description)
	}
	var all []resource
	for _, r := range built.Resources() {
		chart := f.charts[r.GetAnnotations()[chartAnnotation]]
		encoded, err := r.MarshalJSON()
		var fields map[string]any
		if err != nil || yaml.Unmarshal(encoded, &fields) != nil {
			return nil, refuse(render.Invalid, "%s %s is not a valid resource. Validate its manifest.", r.GetKind(), r.GetName())
		}
		delete(fieldsOf(fields, "metadata", "annotations"), chartAnnotation)
		all = append(all, resource{fields: fields, chart: chart})
	}
	return all, nil
}

// generate writes resources to the generatedFile of a directory.
func (f *fileSystem) generate(directory string, all []resource) {
	for _, r := range all {
		if r.chart != nil {
			key := r.chart.Repository + "/" + r.chart.Name + ":" + r.chart.Version
			f.charts[key] = r.chart
			r.annotate(chartAnnotation, key)
		}
	}
	f.generated[path.Join(directory, generatedFile)] = encodeResources(all)
}

// find describes an absolute path of Kustomize. The result has a path relative to the repository.
func (f *fileSystem) find(absolute string, ask func(string) render.Reply) (render.Reply, error) {
	name, isInside := strings.CutPrefix(path.Clean(absolute)+"/", mount+"/")
	name = path.Clean(name)
	content, isGenerated := f.generated[name]
	_, hasGenerated := f.generated[path.Join(name, generatedFile)]
	switch {
	case !isInside:
		f.lastMissing = "file outside its root"
		return render.Reply{}, fs.ErrNotExist
	case isGenerated:
		return render.Reply{Path: name, Content: content}, nil
	case hasGenerated:
		return render.Reply{Path: name, IsDir: true}, nil
	}
	reply := ask(name)
	if reply.Path != "" {
		return reply, nil
	}
	if !isKustomization(name) {
		f.lastMissing = name
	}
	return reply, fs.ErrNotExist
}

// CleanedAbs implements filesys.FileSystem.
func (f *fileSystem) CleanedAbs(name string) (filesys.ConfirmedDir, string, error) {
	reply, err := f.find(name, f.job.stat)
	if reply.IsDir {
		return filesys.ConfirmedDir(path.Join(mount, reply.Path)), "", nil
	}
	return filesys.ConfirmedDir(path.Join(mount, path.Dir(reply.Path))), path.Base(reply.Path), err
}

// ReadFile implements filesys.FileSystem.
func (f *fileSystem) ReadFile(name string) ([]byte, error) {
	reply, err := f.find(name, f.job.read)
	switch {
	case err != nil:
		return nil, err
	case reply.IsDir:
		return nil, fs.ErrInvalid
	case !isKustomization(name):
		return reply.Content, nil
	}
	file := path.Clean(strings.TrimPrefix(name, mount+"/"))
	if f.prepared[file] == nil {
		f.prepared[file], err = f.prepare(file, reply.Content)
	}
	if err != nil {
		f.refusal = cmp.Or(f.refusal, err)
		return nil, err
	}
	return f.relaxPatches(path.Dir(name), f.prepared[file])
}

func isKustomization(name string) bool {
	return slices.Contains(konfig.RecognizedKustomizationFileNames(), path.Base(name))
}

// prepare omits remote resources and encrypted Secrets, renders the charts for which Kustomize would start Helm, and applies the change.
func (f *fileSystem) prepare(file string, content []byte) ([]byte, error) {
	var k types.Kustomization
	if k.Unmarshal(content) != nil {
		return nil, refuse(render.Invalid, "The file %s is not a valid kustomization. Run kustomize build to see the error.", file)
	}
	k.FixKustomization()
	// Unlike a remote resource, these can change the local resources.
	if slices.ContainsFunc(slices.Concat(k.Components, k.Generators, k.Transformers, k.Validators), isRemote) {
		return nil, render.NeedsRemote(file)
	}
	directory := path.Dir(file)
	hasSecrets := f.job.omitSecretGenerators(directory, &k)
	f.lacksSecrets = f.lacksSecrets || hasSecrets

	charts, err := f.job.takeCharts(directory, &k)
	if err != nil {
		return nil, err
	}
	var inflated []resource
	for _, chart := range charts {
		found, err := f.job.inflate(directory, chart)
		if err != nil {
			return nil, err
		}
		inflated = append(inflated, found...)
	}
	isReplaced := hasSecrets || len(charts) > 0 || slices.ContainsFunc(k.Resources, isRemote)
	isChanged := directory == f.root && f.change != nil
	if !isReplaced && !isChanged {
		return content, nil
	}
	if isReplaced {
		f.generate(directory, inflated)
		k.Resources = append(f.omitRemote(file, k.Resources), generatedFile)
	}
	if isChanged {
		f.change(&k)
	}
	return yaml.Marshal(k)
}

func isRemote(entry string) bool {
	return !strings.Contains(entry, "\n") && remotePath.MatchString(entry)
}

// omitRemote returns the local resources of a kustomization, and records the others.
func (f *fileSystem) omitRemote(file string, resources []string) []string {
	var local []string
	for _, entry := range resources {
		if !isRemote(entry) {
			local = append(local, entry)
			continue
		}
		url := userInfo.ReplaceAllString(urlQuery.ReplaceAllString(entry, ""), "$1")
		f.job.omit("the resources from %s", url)
		f.job.result.Remote = append(f.job.result.Remote, url)
		f.incomplete = file
	}
	return local
}
