// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package triage

import (
	"fmt"
	"math/rand/v2"
	"net/url"
	"strings"
	"testing"

	. "github.com/onsi/gomega"

	"github.com/candor-dev/candor/internal/findings"
	"github.com/candor-dev/candor/test/support/slow"
)

func pickOne[T any](r *rand.Rand, choices ...T) T { return choices[r.IntN(len(choices))] }

// newRandomPackage returns a package whose name contains a number, and the ways to write its name and version in one word.
func newRandomPackage(r *rand.Rand, n int) (findings.Entry, []string) {
	name := fmt.Sprint(pickOne(r, "tint", "7zip", "02-echo", "left_pad", "socket.io", "go-kit", "v8-to"), pickOne(r, "", "-"), n, pickOne(r, "", "x"))
	name = pickOne(r, name, "a"+name)
	version := fmt.Sprintf("%d.%d.%d", r.IntN(20), r.IntN(20), 1+r.IntN(20))
	e := findings.Entry{Package: name, Installed: version}

	var own []string
	switch r.IntN(6) {
	case 0:
		e.Ecosystem, e.Package, e.Installed = findings.EcosystemNPM, pickOne(r, "", "@acme/")+name, version+pickOne(r, "", "-beta.1")
		own = []string{
			"npm:" + e.Package + ":" + e.Installed, strings.Replace(e.Package, "@", "＠", 1) + "@" + e.Installed,
			"app/node_modules/" + e.Package, "npm/" + e.Package + "@" + e.Installed, e.Package + "/" + e.Installed,
		}
	case 1:
		e.Ecosystem, e.Installed = findings.EcosystemPyPI, fmt.Sprintf("%d.%d", r.IntN(9), r.IntN(9))
		own = []string{
			"pypi:" + name + ":" + e.Installed, strings.ToUpper(name) + "==" + e.Installed + ".0", name + "[proxy]==" + e.Installed,
			strings.ReplaceAll(name, "-", "_") + "-" + e.Installed + "-py3-none-any.whl",
		}
	case 2:
		e.Ecosystem, e.Package, e.Installed = findings.EcosystemGo, "example.org/Acme/"+name, "v"+version+pickOne(r, "", "+incompatible")
		own = []string{e.Package + "/ssh/agent@" + version, "go:" + e.Package + ":" + e.Installed, e.Package + "/ssh:v" + version}
	case 3:
		e.Ecosystem, e.Package, e.Installed = findings.EcosystemMaven, "org.example:"+name, version+pickOne(r, "", ".Final")
		own = []string{
			e.Package + ":jar:" + e.Installed, e.Package + ":jar:" + e.Installed + ":compile", e.Package + ":jar:tests:" + e.Installed + ":test",
			name + ":" + e.Installed, "lib/" + name + "-" + e.Installed + ".jar", "org.example/" + name + "@" + e.Installed,
		}
	case 4:
		e.Ecosystem, e.Installed = findings.EcosystemRPM, pickOne(r, "", "1:")+version+"-27.el9"
		own = []string{name + "-" + e.Installed, name + "-" + e.Installed + ".x86_64", name + ".x86_64 " + e.Installed, name + "-" + version + "-27.el9.x86_64.rpm"}
	default:
		e.Ecosystem, e.Installed = findings.EcosystemDeb, pickOne(r, "", "2:")+version+pickOne(r, "-0.2", "+dfsg-1~deb12u1")
		own = []string{name + "=" + e.Installed, name + ":amd64=" + e.Installed, name + "_" + version + "_amd64.deb"}
	}

	path := strings.NewReplacer(":", "/", "@", "%40").Replace(e.Package)
	return e, append(own, fmt.Sprintf("pkg:%s/%s@%s", e.Ecosystem, path, url.QueryEscape(e.Installed)))
}

func TestEverySpellingOfAnInstalledPackageFindsItAndNoOther(t *testing.T) {
	for seed := range slow.Seeds(24) {
		r, g := rand.New(rand.NewPCG(seed, 0)), NewWithT(t)

		var installed []findings.Entry
		var lines, want []string
		for n := range 40 {
			e, spellings := newRandomPackage(r, 100+n)
			installed = append(installed, e)
			if n%2 == 0 {
				continue
			}

			for _, format := range []string{
				"%s@%s", "%s:%s", "%s==%s", "%s == %s", "%s %s", "%s\t%s", "%s,%s", `"%s";"%s"`, "%s (%s)", "`%s@%s`", "%s\u200b@%s",
				"%s@99.1.1, @%s", "%s@99.1.1, %s", "%s 99.1.1 and %s", "%s,= 99.1.1 || = %s",
			} {
				spellings = append(spellings, fmt.Sprintf(format, e.Package, e.Installed))
			}
			list := NewPackageList("sha256:1", installed, true)
			for _, text := range append(spellings, e.Package) {
				g.Expect(findInstalled(t, text, list)).To(ConsistOf(HaveField("Package", e.Package)), "seed %d: %s", seed, text)
			}

			line := pickOne(r, "", "- ", "* ", "12. ") + pickOne(r, append(spellings, e.Package)...) + pickOne(r, "", " # removed", "\r", "\n")
			lines, want = append(lines, line), append(want, e.Package)
		}

		text := "# xz < 5.6.2\n" + strings.Join(lines, "\n")
		var found []string
		for _, match := range findInstalled(t, text, NewPackageList("sha256:1", installed, true)) {
			found = append(found, match.Package)
		}
		g.Expect(found).To(ConsistOf(want), "seed %d: %s", seed, text)
	}
}
