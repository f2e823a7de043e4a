// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package packaging

import (
	"bytes"
	"compress/gzip"
	"io"
	"io/fs"
	"path/filepath"
	"regexp"
	"testing"

	"github.com/google/go-containerregistry/pkg/v1/remote"
	. "github.com/onsi/gomega"
)

const originalOwner = "candor-dev"

// harmlessMention matches what surrounds the original owner's name where it is no address: Go's package paths, which are compiled into the
// programs, and the paths of the webhooks, which derive from the API group candor.dev.
var harmlessMention = regexp.MustCompile(`(^|[^/]|[^/]/)github\.com/candor-dev/|/validate-candor-dev-v1alpha1-`)

func expectWithoutOriginalOwner(t *testing.T, source string, content []byte) {
	t.Helper()
	const before, after = len("https://github.com/"), len(originalOwner + "-v1alpha1-")
	for offset := 0; ; offset += len(originalOwner) {
		next := bytes.Index(content[offset:], []byte(originalOwner))
		if next < 0 {
			return
		}
		offset += next
		if mention := content[max(offset-before, 0):min(offset+after, len(content))]; !harmlessMention.Match(mention) {
			t.Errorf("%s contains %q", source, mention)
		}
	}
}

// expectImageWithoutOriginalOwner searches the manifest, the configuration and the layers of an image or a chart.
func expectImageWithoutOriginalOwner(t *testing.T, reference string) {
	t.Helper()
	g := NewWithT(t)
	descriptor, err := remote.Get(parseReference(t, reference))
	g.Expect(err).NotTo(HaveOccurred())
	expectWithoutOriginalOwner(t, reference, descriptor.Manifest)
	image, err := descriptor.Image()
	if descriptor.MediaType.IsIndex() { // Image would select amd64
		index, indexErr := descriptor.ImageIndex()
		g.Expect(indexErr).NotTo(HaveOccurred())
		manifest, indexErr := index.IndexManifest()
		g.Expect(indexErr).NotTo(HaveOccurred())
		image, err = index.Image(manifest.Manifests[0].Digest)
	}
	g.Expect(err).NotTo(HaveOccurred())
	config, err := image.RawConfigFile()
	g.Expect(err).NotTo(HaveOccurred())
	g.Expect(string(config)).To(ContainSubstring("https://github.com/" + repository))
	expectWithoutOriginalOwner(t, reference, config)

	layers, err := image.Layers()
	g.Expect(layers, err).NotTo(BeEmpty())
	for _, layer := range layers {
		compressed, err := layer.Compressed()
		g.Expect(err).NotTo(HaveOccurred())
		archive, err := gzip.NewReader(compressed)
		g.Expect(err).NotTo(HaveOccurred())
		content, err := io.ReadAll(archive)
		g.Expect(err).NotTo(HaveOccurred())
		g.Expect(compressed.Close()).To(Succeed())
		expectWithoutOriginalOwner(t, reference, content)
	}
}

func listFiles(t *testing.T, dir string) []string {
	t.Helper()
	var files []string
	err := filepath.WalkDir(dir, func(path string, entry fs.DirEntry, err error) error {
		if err == nil && !entry.IsDir() {
			files = append(files, path)
		}
		return err
	})
	NewWithT(t).Expect(files, err).NotTo(BeEmpty())
	return files
}
