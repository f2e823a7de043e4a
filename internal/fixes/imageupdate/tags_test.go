// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package imageupdate

import (
	"fmt"
	"math/rand/v2"
	"strings"
	"testing"

	. "github.com/onsi/gomega"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
)

func TestOnlyNewerTagsOfTheSameVariantAreCandidates(t *testing.T) {
	tags := strings.Fields(`latest stable 1 1.27 1.28 1.27.0 1.27.1 1.27.2 1.27.10 1.28.0 1.29.3 2.0.0 2021.11.28 1.27.11-rc1 1.27.3-alpine
		1.27.4-alpine3.20 v1.27.9 1.27.5.1 1234567 1.27.1-debian-12-r9 1.27.1-debian-12-r10 1.27.2-debian-12-r0 1.27.3-debian-13-r0
		1.27.99999999999999999999 sha256-0123.sig`)
	for _, test := range []struct{ current, scope, want string }{
		{"1.27.1", "", "1.27.10 1.27.2"},
		{"1.27.1", "Minor", "1.27.10 1.28.0 1.29.3 1.27.2"},
		{"1.27.1-alpine", "Minor", "1.27.3-alpine"},
		{"v1.27.1", "Patch", "v1.27.9"},
		{"1.27", "Patch", ""},
		{"1.27", "Minor", "1.28"},
		{"1.27.1-debian-12-r9", "Patch", "1.27.2-debian-12-r0 1.27.1-debian-12-r10"},
		{"2.4.15", "Minor", ""},
		{"latest", "Minor", ""},
		{"1234566", "Minor", ""},
		{"", "Minor", ""},
	} {
		newer := NewerTags(candorv1alpha1.Artifact{Tag: test.current}, tags, candorv1alpha1.UpdateScope(test.scope))
		NewWithT(t).Expect(strings.Join(newer, " ")).To(Equal(test.want), "%s with the scope %s", test.current, test.scope)
	}
}

func TestTheOrderOfTagsDoesNotMatter(t *testing.T) {
	random := rand.New(rand.NewPCG(1, 2))
	tags := make([]string, 2000)
	for i := range tags {
		tags[i] = fmt.Sprintf("%d.%d.%0*d", random.IntN(3), random.IntN(12), random.IntN(3), random.IntN(12))
	}
	want := NewerTags(candorv1alpha1.Artifact{Tag: "1.5.5"}, tags, candorv1alpha1.UpdateScopeMinor)
	NewWithT(t).Expect(want).NotTo(BeEmpty())
	for range 5 {
		random.Shuffle(len(tags), func(i, j int) { tags[i], tags[j] = tags[j], tags[i] })
		NewWithT(t).Expect(NewerTags(candorv1alpha1.Artifact{Tag: "1.5.5"}, tags, candorv1alpha1.UpdateScopeMinor)).To(Equal(want))
	}
}

type tagsTest struct{ image, scope, tags, want string }

func checkNewerTags(t *testing.T, tests []tagsTest) {
	t.Helper()
	for _, test := range tests {
		t.Run(test.image, func(t *testing.T) {
			repository, tag, _ := strings.Cut(test.image, ":")
			image := candorv1alpha1.Artifact{Repository: repository, Tag: tag}
			newer := NewerTags(image, strings.Fields(test.tags), candorv1alpha1.UpdateScope(test.scope))
			NewWithT(t).Expect(strings.Join(newer, " ")).To(Equal(test.want))
		})
	}
}

func TestAPreReleaseLeadsOnlyToReleases(t *testing.T) {
	checkNewerTags(t, []tagsTest{
		{"proxy:v2.7.0-rc2", "Minor", "v2.6.9 v2.7.0-rc3 v2.7.0 v2.7.4 v2.8.0-rc2 v2.8.1", "v2.7.4 v2.8.1 v2.7.0"},
		{"python:3.12.0b4-slim", "Minor", "3.12.1 3.12.1-slim 3.14.0b4-slim 3.12.2rc1-slim", "3.12.1-slim"},
		{"app:1.4.0-beta.1-alpine", "Patch", "1.4.1-beta.1-alpine 1.4.1-alpine", "1.4.1-alpine"},
		{"app:5.0.0-SNAPSHOT", "Patch", "5.0.1-SNAPSHOT 5.0.0", "5.0.0"},
		{"app:5.0.0-M2", "Patch", "5.0.1-M2", ""},
		{"app:5.0.0.dev3", "Patch", "5.0.1.dev3 5.0.1", "5.0.1"},
		{"app:nightly-1.4.0", "Patch", "nightly-1.4.1", ""},
		{"app:nightly-1.4.0", "Patch", "1.4.1", "1.4.1"},
		{"app:a100-1.4.0", "Patch", "1.4.2 a100-1.4.1", "a100-1.4.1"},
		{"app:cuda-nightly-1.4.0", "Patch", "1.4.2 cuda-1.4.1", "cuda-1.4.1"},
		{"app:beta-alpine-v1.4.0", "Patch", "1.4.2 v1.4.2 alpine-v1.4.1", "alpine-v1.4.1"},
		{"app:1.4.0-dev", "Patch", "1.4.1 1.4.1-dev", "1.4.1-dev"},
		{"app:1.4.0-premium", "Patch", "1.4.1 1.4.1-premium", "1.4.1-premium"},
	})
}

func TestTheSecondNumberIsThePatchVersionOfSomeImages(t *testing.T) {
	checkNewerTags(t, []tagsTest{
		{"library/postgres:16.4", "", "16 16.3 16.9 16.10 17.2 16.11-alpine", "16.10 16.9"},
		{"bitnami/postgresql:15.2.0-debian-11-r3", "Minor", "15.2.0-debian-11-r4 15.5.0-debian-11-r0", "15.5.0-debian-11-r0 15.2.0-debian-11-r4"},
		{"library/postgres:9.5.3", "", "9.5.4 9.6.1", "9.5.4"},
		{"library/debian:12.4-slim", "", "12.9-slim 13.1-slim", "12.9-slim"},
		{"library/mysql:8.0", "", "8 8.4", ""},
		{"library/ubuntu:22.04", "", "22.10", ""},
		{"postgres-exporter:10.1", "", "10.2", ""},
	})
}

func TestBuildNumbersCanChange(t *testing.T) {
	checkNewerTags(t, []tagsTest{
		{"temurin:21.0.4_7-jre", "", "21.0.4_6-jre 21.0.4_10-jre 21.0.9_2-jre 21.0.9_3-jdk 21.0.9-jre", "21.0.9_2-jre 21.0.4_10-jre"},
		{"ubi:9.4-1134", "", "9.4 9.4-949 9.4-1194 9.4-1194.1720000000 9.4-1200-source 9.5-1730000000", "9.4-1194.1720000000 9.4-1194"},
		{"ubi:9.5-1730000000", "", "9.5-1720000000 9.5-1740000000", "9.5-1740000000"},
		{"app:4.0.1-ls99", "", "4.0.1-ls100 4.0.2-r1", "4.0.1-ls100"},
		{"app:1.2.3-4817263", "", "1.2.3-9917263", ""},
		{"kafka:2.13-2.8", "", "2.13-3.1", ""},
		{"app:1.2.3-debian-11", "", "1.2.3-debian-12", ""},
	})
}

func TestANumberThatOtherVersionsRepeatIsAVariant(t *testing.T) {
	checkNewerTags(t, []tagsTest{
		{"tools:3.1.7-20-slim", "", "3.1.7-22-slim 3.1.8-20-slim 3.1.8-22-slim", "3.1.8-20-slim"},
		{"db:5.2.1-15", "Minor", "5.2.0-15 5.2.1-16 5.3.0-16", ""},
		{"packaged:1.2.3-1", "", "1.2.2-1 1.2.3-2 1.2.4-1", "1.2.4-1 1.2.3-2"},
		{"packaged:1.2.3-2", "", "1.2.2-2 1.2.3-1 1.2.3-3 1.2.4-1", "1.2.4-1 1.2.3-3"},
		{"temurin:21.0.4_7", "", "21.0.6_7 21.0.9_10", "21.0.9_10 21.0.6_7"},
		{"dated:1.2.3-20260105", "", "1.1.9-20260105 1.2.3-20260201", "1.2.3-20260201"},
	})
}

func TestACommitOrATimeCanChangeWithTheVersion(t *testing.T) {
	checkNewerTags(t, []tagsTest{
		{"api:2.0.1-0c4fe91", "", "2.0.1-ffa0312 2.0.2 2.0.2-5530871 2.0.3-77ab0e2 2.1.0-1d2e3f4", "2.0.3-77ab0e2 2.0.2-5530871"},
		{"api:2.0.1-g0c4fe91-alpine", "", "2.0.2-g77ab0e2 2.0.2-g77ab0e2-alpine", "2.0.2-g77ab0e2-alpine"},
		{"api:2.0.1-sha-0c4fe91", "", "2.0.2-sha-77ab0e2 2.0.2-rc1-sha-77ab0e2", "2.0.2-sha-77ab0e2"},
		{"api:2.0.1-20260105T0930Z", "", "2.0.1-20260104T1100Z 2.0.2-20260301T0800Z", "2.0.2-20260301T0800Z"},
		{"api:2.0.1-20260105093000", "", "2.0.1-20260105101500", "2.0.1-20260105101500"},
		{"agent:okd-v0.6.0", "", "v0.6.2 okd-v0.6.1", "okd-v0.6.1"},
		{"agent:ubi8-2.41-2", "Minor", "ubi9-2.42-1 ubi8-2.42-1", "ubi8-2.42-1"},
	})
}

func TestASingleNumberWithABuildIsOrderedByTheBuild(t *testing.T) {
	checkNewerTags(t, []tagsTest{
		{"rhel9/db-15:1-74", "", "1 latest 1-9 1-102 1-74.1700000000 1-1770000000 1-103-source", "1-1770000000 1-102 1-74.1700000000"},
		{"rhel8/runtime:1-120.1680000000", "Minor", "1-120 1-120.1690000000 2-130 1.1-130", "1-120.1690000000"},
		{"tools:3-17", "", "3-21 4-17 4-21", ""},
		{"gis:16-3.4", "", "16-3.5", ""},
		{"dated:2025-10", "", "2025-11", ""},
		{"built:12-4817263", "", "12-9917263", ""},
	})
}

func TestBuildDatesAreOrdered(t *testing.T) {
	checkNewerTags(t, []tagsTest{
		{"app:v1.4.1-build20250310", "", "v1.4.1-build20250101 v1.4.1-build20250402 v1.4.2-build20250301 v1.4.3", "v1.4.2-build20250301 v1.4.1-build20250402"},
		{"app:1.4.1-build.9-slim", "", "1.4.1-build.10-slim 1.4.1-build.11", "1.4.1-build.10-slim"},
		{"app:1.4.1-alpine-20250310", "", "1.4.1-alpine-20250402 1.4.1-debian-20250402", "1.4.1-alpine-20250402"},
	})
}

func TestASecurityReleaseComesBetweenItsVersionAndTheNext(t *testing.T) {
	checkNewerTags(t, []tagsTest{
		{"grafana:11.6.1", "", "11.6.0-security-01 11.6.1-security-01 11.6.1-security-02 11.6.2", "11.6.2 11.6.1-security-02 11.6.1-security-01"},
		{"grafana:11.6.1-security-01", "", "11.6.1 11.6.1-security-02 11.6.2", "11.6.2 11.6.1-security-02"},
		{"grafana:11.3.0-security-01", "Minor", "11.3.9 11.6.1-security-01 12.0.0-security-01", "11.3.9 11.6.1-security-01"},
		{"grafana:11.6.1-ubuntu", "", "11.6.1-security-01 11.6.1-security-01-ubuntu", "11.6.1-security-01-ubuntu"},
		{"grafana:11.6.2", "", "11.6.2-security-01-ubuntu 11.6.2-security-01-rc1 11.6.3-security 11.6.2-security-01-386", ""},
		{"packaged:1.2.3-r5", "", "1.2.3-security-01-r0 1.2.3-r6", "1.2.3-security-01-r0 1.2.3-r6"},
		{"server:v0.6.3", "", "v0.6.2.post1 v0.6.3.post1 v0.6.3.post2.dev1", "v0.6.3.post1"},
	})
}

func TestATagFloatsUnlessItNamesAVersionOrABuild(t *testing.T) {
	for tag, want := range map[string]bool{
		"latest": true, "7-alpine": true, "2022-latest": true, "": false, "1.2.3": false, "main-0c4fe91": false, "20250310": false,
	} {
		NewWithT(t).Expect(IsFloating(candorv1alpha1.Artifact{Tag: tag, Digest: "sha256:1"})).To(Equal(want), tag)
	}
}

func TestOpenShiftTagsAreOrderedByTheirBuildTime(t *testing.T) {
	const (
		older   = "v4.16.0-202401011200.p0.g1111111.assembly.stream.el9"
		running = "v4.16.0-202406131906.p0.g3a1c9f2.assembly.stream.el9"
		newer   = "v4.16.0-202503121138.p0.gb07e6d4.assembly.stream.el9"
		newest  = "v4.16.0-202511040921.p2.g0425618.assembly.stream.el9"
		minor   = "v4.17.0-202410011200.p0.gc0ffee1.assembly.stream.el9"
	)
	others := " v4.16 " + newer + "-source v4.16.0-202512011200.p0.gb07e6d4.assembly.stream.el8"
	tags := strings.Join([]string{older, running, newer, newest, minor}, " ") + others
	checkNewerTags(t, []tagsTest{
		{"ose-cli:" + running, "", tags, newest + " " + newer},
		{"ose-cli:" + running, "Minor", tags, newest + " " + minor + " " + newer},
	})
}

func TestAShortListOrOneWithoutTheRunningTagMayBePartial(t *testing.T) {
	for tags, want := range map[string]string{
		"1.0": "lists only", "": "does not list", "0.9 1.1": "does not list",
		strings.Repeat("0.9 ", 18) + "1.0": "only 19", strings.Repeat("0.9 ", 19) + "1.0": "^$",
	} {
		NewWithT(t).Expect(ExplainPartialList("1.0", strings.Fields(tags))).To(MatchRegexp(want), tags)
	}
}
