// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package main

import (
	"crypto/sha256"
	_ "embed" // the two files below
	"encoding/hex"
	"fmt"
	"regexp"
	"runtime"
	"strings"
)

// go.mod and go.sum are embedded so that the command works in any directory.
var (
	//go:embed go.mod
	goMod string
	//go:embed go.sum
	goSum string
)

// binary is a control plane component.
type binary struct {
	name, pkg, module string
	version           string // version of the module in go.mod
}

// pins holds every input that affects the built binaries.
type pins struct {
	binaries  []binary
	mod, sum  string
	toolchain string
	os, arch  string
}

func readPins(mod, sum string) (pins, error) {
	p := pins{mod: mod, sum: sum, toolchain: runtime.Version(), os: runtime.GOOS, arch: runtime.GOARCH}
	for _, b := range []binary{
		{name: "etcd", pkg: "go.etcd.io/etcd/server/v3", module: "go.etcd.io/etcd/server/v3"},
		{name: "kube-apiserver", pkg: "k8s.io/kubernetes/cmd/kube-apiserver", module: "k8s.io/kubernetes"},
	} {
		line := regexp.MustCompile(`(?m)^\s*` + regexp.QuoteMeta(b.module) + ` (v\S+)`).FindStringSubmatch(mod)
		if line == nil {
			return pins{}, fmt.Errorf("go.mod does not require %s: add it to pin the version of %s", b.module, b.name)
		}
		b.version = line[1]
		p.binaries = append(p.binaries, b)
	}
	return p, nil
}

func (p pins) names() []string {
	var names []string
	for _, b := range p.binaries {
		names = append(names, b.name)
	}
	return names
}

func (p pins) title() string {
	var parts []string
	for _, b := range p.binaries {
		parts = append(parts, b.name+" "+b.version)
	}
	return "Control plane (" + strings.Join(parts, ", ") + ")"
}

// cacheEntry returns the name of the build's cache entry, which combines the component versions with a hash of all inputs.
func (p pins) cacheEntry() string {
	sum := sha256.Sum256([]byte(strings.Join([]string{p.mod, p.sum, p.toolchain, p.os, p.arch, p.linkerFlags()}, "\n")))
	var parts []string
	for _, b := range p.binaries {
		parts = append(parts, b.name+"-"+b.version)
	}
	return strings.Join(append(parts, hex.EncodeToString(sum[:4])), "-")
}

// linkerFlags returns the flags that set kube-apiserver's version. Without them, kube-apiserver reports v0.0.0-master, which some clients
// reject. The version flags have no effect on etcd.
func (p pins) linkerFlags() string {
	const version = "k8s.io/component-base/version."
	for _, b := range p.binaries {
		if b.name == "kube-apiserver" {
			numbers := strings.SplitN(strings.TrimPrefix(b.version, "v"), ".", 3)
			return fmt.Sprintf("-s -w -X %sgitVersion=%s -X %sgitMajor=%s -X %sgitMinor=%s",
				version, b.version, version, numbers[0], version, numbers[1])
		}
	}
	return "-s -w"
}
