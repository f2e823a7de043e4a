// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package manifest_test

import (
	"strings"
	"testing"

	. "github.com/onsi/gomega"

	"github.com/candor-dev/candor/internal/fixes/manifest"
)

func TestAReplacementIsFoundInThePlaceOfTheVersion(t *testing.T) {
	newDigest, oldDigest := "sha256:"+strings.Repeat("a", 64), "sha256:"+strings.Repeat("b", 64)
	images := func(items ...string) string { return "images:\n- " + strings.Join(items, "\n- ") + "\n" }
	const web, oldWeb = "{name: web, newTag: 1.0.5}", "{name: web, newTag: 1.0.0}"
	const worker, oldWorker = "{name: worker, newTag: 1.0.5}", "{name: worker, newTag: 1.0.0}"

	for name, c := range map[string]struct{ earlier, later, want string }{
		"an unchanged file":               {images(web, oldWorker), images(web, oldWorker), ""},
		"a revert":                        {images(web), images(oldWeb), "1.0.0"},
		"a later version":                 {"image: shop/web:1.0.5", "image: shop/web:1.0.6", "1.0.6"},
		"a new item before it":            {images(web), images(oldWorker, web), ""},
		"a revert while another advances": {images(web, oldWorker), images(oldWeb, worker), "1.0.0"},
		"a revert in another spelling":    {images(web), "\ufeffimages:\r\n  - name: web\r\n    newTag: '1.0.0' # crashes\r\n", "1.0.0"},
		"a revert that keeps a comment":   {"tag: 1.0.5", "# tag: 1.0.5\ntag: 1.0.0", "1.0.0"},
		"a chart with the prefix v":       {"version: v1.0.5", "version: v1.0.0", "1.0.0"},
		"a longer version":                {"tag: 11.0.5", "tag: 11.0.0", ""},
		"a pinned image":                  {"image: web:1.0.5@" + newDigest, "image: web:1.0.5@" + oldDigest, "1.0.5@" + oldDigest},
		"a digest of its own":             {"digest: " + newDigest, "digest: " + oldDigest, "1.0.5@" + oldDigest},
		"a template":                      {"a: {{ x }}\nimage: web:1.0.5", "a: {{ x }}\nimage: web:1.0.0", "1.0.0"},
		"another image in a template":     {"a: {{ x }}\nimage: web:1.0.5", "a: {{ x }}\nimage: db:1.0.0", ""},
		"a deleted file":                  {images(web), "", ""},
		"a new document before it": {
			"{kind: Deployment, metadata: {name: web}, image: 'web:1.0.5'}",
			"{kind: Service, metadata: {name: web}}\n---\n{kind: Deployment, metadata: {name: web}, image: 'web:1.0.0'}", "1.0.0",
		},
	} {
		var versions []string
		for _, image := range manifest.ListReplacements([]byte(c.earlier), []byte(c.later), manifest.Image{Tag: "1.0.5", Digest: newDigest}) {
			versions = append(versions, image.Version())
		}
		NewWithT(t).Expect(strings.Join(versions, " ")).To(Equal(c.want), name)
	}
}
