// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package main

import (
	"strings"
	"testing"
)

func mustReadPins(t *testing.T, mod, sum string) pins {
	t.Helper()
	p, err := readPins(mod, sum)
	if err != nil {
		t.Fatal(err)
	}
	return p
}

const smallMod = `module x
// k8s.io/kubernetes v9.9.9 in a comment is ignored
require (
	go.etcd.io/etcd/server/v3 v3.6.5 // indirect
	k8s.io/kubernetes v1.35.4 // indirect
)
`

func TestPinsComeFromGoMod(t *testing.T) {
	p := mustReadPins(t, smallMod, "")
	if got, want := p.title(), "etcd v3.6.5, kube-apiserver v1.35.4"; !strings.Contains(got, want) {
		t.Errorf("title %q does not contain %q", got, want)
	}
	if got, want := p.linkerFlags(), "gitVersion=v1.35.4 -X k8s.io/component-base/version.gitMajor=1 -X k8s.io/component-base/version.gitMinor=35"; !strings.HasSuffix(got, want) {
		t.Errorf("linker flags %q, want the suffix %q", got, want)
	}
}

func TestCacheEntryDependsOnAllPins(t *testing.T) {
	before := mustReadPins(t, smallMod, "")
	if !strings.HasPrefix(before.cacheEntry(), "etcd-v3.6.5-kube-apiserver-v1.35.4-") {
		t.Errorf("%s does not contain the versions", before.cacheEntry())
	}
	otherToolchain, otherArch := before, before
	otherToolchain.toolchain += "x"
	otherArch.arch += "x"
	for name, after := range map[string]pins{
		"dependency":   mustReadPins(t, smallMod+"// more", ""),
		"checksum":     mustReadPins(t, smallMod, "sum"),
		"toolchain":    otherToolchain,
		"architecture": otherArch,
	} {
		if after.cacheEntry() == before.cacheEntry() {
			t.Errorf("with a different %s, the cache entry is the same: %s", name, after.cacheEntry())
		}
	}
}

func TestPinsReportAMissingModule(t *testing.T) {
	_, err := readPins("module x\n", "")
	if err == nil || !strings.Contains(err.Error(), "etcd") {
		t.Errorf("got %v, want an error about etcd", err)
	}
}

func TestGoModPinsEtcdAndTheAPIServer(t *testing.T) {
	mustReadPins(t, goMod, goSum)
}
