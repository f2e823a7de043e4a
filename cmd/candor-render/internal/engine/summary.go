// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package engine

import (
	"cmp"
	"crypto/sha256"
	"encoding/base64"
	"fmt"
	"hash"
	"maps"
	"path"
	"regexp"
	"slices"
	"strings"

	"github.com/candor-dev/candor/internal/fixes/deployer"
	"github.com/candor-dev/candor/internal/fixes/render"
)

var (
	// checksum matches digests, the checksums that charts put into annotations, and the suffixes that Kustomize adds to generated names.
	checksum = regexp.MustCompile(`[0-9a-f]{32,}|-[24-9bcdfghkmt]{10}\b`)
	// reference matches an image reference, and versionedReference finds one with a tag or a digest in a text.
	reference          = regexp.MustCompile(`^[\w./:@+-]{1,512}$`)
	versionedReference = regexp.MustCompile(`[a-z0-9][\w.-]*(:\d+)?(/[\w.-]+)*(:\w[\w.-]*(@sha256:[0-9a-f]{64})?|@sha256:[0-9a-f]{64})`)
)

// summarizer reduces resources to the parts that may leave this process.
type summarizer struct {
	// spellings has the versions as charts repeat them, longest first.
	spellings []string
	mask      *strings.Replacer

	object *render.Object
	hash   hash.Hash
}

func newSummarizer(versions []string) *summarizer {
	s := &summarizer{}
	for _, version := range versions {
		if version == "" {
			continue
		}
		bare := strings.TrimPrefix(version, "v")
		number, _, _ := strings.Cut(bare, "-")
		s.spellings = append(s.spellings, bare, strings.NewReplacer(".", "-", "_", "-").Replace(bare), strings.ReplaceAll(bare, "+", "_"))
		if strings.Contains(number, ".") {
			s.spellings = append(s.spellings, number)
		}
	}
	slices.SortFunc(s.spellings, func(a, b string) int { return len(b) - len(a) })
	var pairs []string
	for _, spelling := range s.spellings {
		pairs = append(pairs, spelling, "\x00")
	}
	s.mask = strings.NewReplacer(pairs...)
	return s
}

func (s *summarizer) summarize(all []resource) []render.Object {
	var objects []render.Object
	for _, r := range all {
		s.hash, s.object = sha256.New(), &render.Object{
			APIVersion: text(r.fields, "apiVersion"), Kind: r.kind(), Namespace: r.namespace(), Name: r.name(),
			IsEncrypted: r.fields["sops"] != nil, IsHook: r.isHook(), IsKept: r.isKept, Chart: r.chart, Deploys: targetOf(r),
		}
		if r.kind() == "Secret" {
			decodeData(fieldsOf(r.fields, "data"))
		}
		s.visit(r.fields, nil, "", "")
		if r.kind() == "Secret" || s.object.Deploys != nil {
			s.object.Images = nil
		}
		if r.kind() == render.KindValues {
			s.setValueImages(r)
		}
		if s.object.Deploys != nil {
			s.object.Deploys.Hash = hashWithInputs(r, all)
		}
		s.object.Operands, s.object.ImageHints = findOperands(r)
		s.object.Arguments = findArguments(r)
		s.object.Immutable = hashImmutable(r, s.object.HoldsData())
		s.object.Claims = listClaims(r)
		s.object.Hash = fmt.Sprintf("%.16x", s.hash.Sum(nil))
		objects = append(objects, *s.object)
	}
	return objects
}

// hashWithInputs returns the value of render.Target.Hash.
func hashWithInputs(r resource, all []resource) string {
	inputs := []resource{r}
	if r.kind() == deployer.KindHelmRelease {
		source := deployer.Read[deployer.HelmRelease](r.fields).ChartSource()
		if found := findResource(all, source.Kind, source.Namespace, source.Name, deployer.GroupSource); found != nil {
			inputs = append(inputs, *found)
		}
	}
	for _, reference := range slices.Concat(list(r.fields, "spec", "valuesFrom"), list(r.fields, "spec", "postBuild", "substituteFrom")) {
		if found := findResource(all, "ConfigMap", r.namespace(), text(reference, "name"), ""); found != nil {
			inputs = append(inputs, *found)
		}
	}
	return fmt.Sprintf("%.16x", sha256.Sum256(encodeResources(inputs)))
}

func decodeData(data map[string]any) {
	for key := range data {
		if decoded, err := base64.StdEncoding.DecodeString(text(data, key)); err == nil {
			data[key] = string(decoded)
		}
	}
}

// visit hashes a value and collects its images. The value is in parent under key, and parent is under parentKey.
func (s *summarizer) visit(value any, parent map[string]any, parentKey, key string) {
	switch value := value.(type) {
	case map[string]any:
		if key == "readinessProbe" && parentKey == "containers" && len(value) > 0 {
			s.object.Probed = append(s.object.Probed, text(parent, "name"))
		}
		s.object.HasClaim = s.object.HasClaim || key == "persistentVolumeClaim" || key == "volumeClaimTemplates"

		fmt.Fprintf(s.hash, "{%d", len(value))
		for _, inner := range slices.Sorted(maps.Keys(value)) {
			fmt.Fprintf(s.hash, "%q", inner)
			s.visit(value[inner], value, key, inner)
		}
	case []any:
		fmt.Fprintf(s.hash, "[%d", len(value))
		for _, item := range value {
			s.visit(item, nil, parentKey, key)
		}
	default:
		scalar := fmt.Sprint(value)
		// In a block of YAML, a version that looks like a number gains quotes.
		fmt.Fprintf(s.hash, "%q", strings.ReplaceAll(s.mask.Replace(checksum.ReplaceAllString(scalar, "\x01")), "\"\x00\"", "\x00"))
		s.object.HasVersion = s.object.HasVersion || s.hasVersion(scalar)
		s.collectImages(scalar, parent, parentKey, key)
	}
}

func (s *summarizer) hasVersion(scalar string) bool {
	return slices.ContainsFunc(s.spellings, func(spelling string) bool { return strings.Contains(scalar, spelling) })
}

func (s *summarizer) collectImages(scalar string, parent map[string]any, parentKey, key string) {
	isContainer := key == "image" && (parentKey == "containers" || parentKey == "initContainers") && text(parent, "name") != ""
	repository := cmp.Or(text(parent, "repository"), text(parent, "image"))
	isTag := slices.Contains([]string{"tag", "imageTag", "version"}, key) && repository != "" && !strings.ContainsAny(path.Base(repository), ":@")
	switch {
	case isContainer:
		s.addImage(render.Image{Container: text(parent, "name"), Reference: strings.TrimSpace(scalar)})
	case !s.hasVersion(scalar):
	case isTag:
		s.addImage(render.Image{Reference: path.Join(text(parent, "registry"), repository) + ":" + scalar})
	default:
		for _, found := range versionedReference.FindAllString(scalar, -1) {
			image := render.Image{Reference: found}
			if version := text(parent, "version"); slices.Contains(s.spellings, strings.TrimPrefix(version, "v")) {
				image.Version = version
			}
			if _, version, _ := strings.Cut(path.Base(found), ":"); s.hasVersion(version) || strings.Contains(found, "@") && s.hasVersion(found) {
				s.addImage(image)
			}
		}
	}
}

func (s *summarizer) setValueImages(r resource) {
	s.object.Images = nil
	for _, image := range listValueImages("", r.fields["values"]) {
		if s.hasVersion(image) {
			s.addImage(render.Image{Reference: image})
		}
	}
}

func (s *summarizer) addImage(image render.Image) {
	if !reference.MatchString(image.Reference) {
		image.Reference = ""
	}
	s.object.Images = append(s.object.Images, image)
}

// targetOf returns nil unless a resource belongs to Flux or Argo CD and deploys manifests.
func targetOf(r resource) *render.Target {
	switch r.group() + "/" + r.kind() {
	case deployer.GroupKustomize + "/" + deployer.KindKustomization:
		spec := deployer.Read[deployer.Kustomization](r.fields).Spec
		return &render.Target{Namespace: spec.TargetNamespace, Paths: []string{inRepository(spec.Path)}}
	case deployer.GroupHelm + "/" + deployer.KindHelmRelease:
		release := deployer.Read[deployer.HelmRelease](r.fields)
		target := &render.Target{Namespace: release.ReleaseNamespace()}
		if release.ChartSource().Kind == deployer.KindGitRepository {
			target.Paths = []string{inRepository(release.Spec.Chart.Spec.Chart)}
		}
		return target
	case deployer.GroupArgo + "/" + deployer.KindApplication:
		spec := deployer.Read[deployer.Application](r.fields).Spec
		target := &render.Target{Namespace: spec.Destination.Namespace}
		for _, source := range spec.AllSources() {
			if source.Path != "" {
				target.Paths = append(target.Paths, inRepository(source.Path))
			}
			for _, file := range source.Helm.ValueFiles {
				target.Paths = append(target.Paths, deployer.ValuesPath(source.Path, file))
			}
		}
		return target
	case deployer.GroupArgo + "/" + deployer.KindApplicationSet:
		return &render.Target{}
	}
	return nil
}

// inRepository returns a path relative to the root, which is ".".
func inRepository(name string) string { return path.Clean("./" + name) }
