// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package main

import (
	"fmt"
	"os"
	"path/filepath"
	"strings"

	"k8s.io/apimachinery/pkg/util/sets"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/findings"
	"github.com/candor-dev/candor/internal/fixes/imageupdate"
)

func (c *testCase) listTags() (got string, isRight bool) {
	newer := imageupdate.NewerTags(c.image, c.Tags, c.Scope)
	return c.checkCandidates(newer[:min(len(newer), imageupdate.MaxCandidates)])
}

func (c *testCase) checkCandidates(versions []string) (got string, isRight bool) {
	candidates := sets.New(versions...)
	return fmt.Sprint("candidates ", sets.List(candidates)), candidates.HasAll(c.Include...) && !candidates.HasAny(c.Exclude...)
}

func (c *testCase) judgeEndOfLife() result {
	family, _, _ := strings.Cut(c.EndOfLifeOS, " ")
	report := newReport(family, nil)
	report.EndOfLifeOS = c.EndOfLifeOS
	return verdictOf(newBaseline(family, []string{"CVE-2026-0001"}).Judge(candorv1alpha1.Candidate{Tag: c.Proposed}, report))
}

func (c *testCase) judgeChart() result {
	chart := &candorv1alpha1.ChartUpdate{Version: c.Proposed}
	var comparisons []imageupdate.Comparison
	for _, r := range c.Reports {
		chart.Images = append(chart.Images, candorv1alpha1.ImageChange{
			From: candorv1alpha1.Artifact{Repository: r.Image, Tag: c.image.Tag}, To: candorv1alpha1.Artifact{Repository: r.Image, Tag: c.Proposed},
		})
		comparisons = append(comparisons, imageupdate.Comparison{Baseline: newBaseline(r.OSFamily, r.Before), Report: newReport(r.OSFamily, r.After)})
	}
	return verdictOf(imageupdate.Judge(candorv1alpha1.Candidate{Chart: chart}, comparisons))
}

func newBaseline(family string, ids []string) imageupdate.Baseline {
	return imageupdate.Baseline{Report: newReport(family, ids), Wanted: sets.New(ids...)}
}

func newReport(family string, ids []string) *findings.Report {
	report := &findings.Report{OSFamily: family}
	for _, id := range ids {
		report.Entries = append(report.Entries, findings.Entry{ID: id, Rank: findings.High, Package: "libssl"})
	}
	return report
}

func verdictOf(judged candorv1alpha1.Candidate) result {
	return result{names: []string{string(judged.Verdict)}, summary: fmt.Sprintf("%s: %s", judged.Verdict, judged.Message)}
}

func (c *testCase) hasRepository() bool {
	_, err := os.Stat(filepath.Join(c.folder, "repo"))
	return err == nil
}

// advise returns the advice for the first owner.
func (c *testCase) advise() result {
	kind, name, _ := strings.Cut(c.Owners[0], "/")
	advice := imageupdate.AdviseOwner(imageupdate.Owner{Kind: kind, Namespace: c.Namespace, Name: name, IsOLM: kind == "ClusterServiceVersion"})
	r := result{names: []string{string(advice.Action)}, summary: fmt.Sprintf("%s: %s", advice.Action, advice.Message)}
	for _, want := range c.Want {
		if text, isPhrase := strings.CutPrefix(want, "a message that names "); isPhrase && strings.Contains(advice.Message, text) {
			r.names = append(r.names, want)
		}
	}
	return r
}
