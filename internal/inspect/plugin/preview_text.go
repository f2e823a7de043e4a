// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package plugin

import (
	"cmp"
	"fmt"
	"io"
	"path"
	"strconv"
	"time"

	"github.com/candor-dev/candor/internal/findings"
	"github.com/candor-dev/candor/internal/findings/upgrade"
	"github.com/candor-dev/candor/internal/inspect/load"
	"github.com/candor-dev/candor/internal/inspect/preview"
	"github.com/candor-dev/candor/internal/inspect/triage"
)

// maxPreviewItems is the number of images that a step shows. A step with one image shows as many upgrades instead.
const maxPreviewItems = 3

// previewText prints a plan for people.
type previewText struct {
	out io.Writer
	preview.Plan
	showsAll bool
}

func (t previewText) print(name string, s *load.Snapshot) error {
	scope := load.Grant{IsEverywhere: !s.IsLimited, Namespaces: s.Namespaces}
	printLine(t.out, "Preview of %s (%s, %s from %s)", name, scope, findings.FormatCount(t.Reports, "report"), t.Scanner)

	selection := "HIGH or CRITICAL"
	if t.KnowsExploits {
		selection = "HIGH, CRITICAL or exploited"
	}
	if t.Total.Vulnerabilities == 0 {
		t.printParagraph("No vulnerability in the reports that were read is %s.", selection)
	} else {
		t.printParagraph("%s: %s.", selection, t.Total)
	}
	printLine(t.out, "%s", t.Coverage)
	if !t.OldestScanTime.IsZero() {
		printLine(t.out, "The oldest scan is from %s.", t.OldestScanTime.Format(time.DateOnly))
	}

	if err := t.printExploited(); err != nil {
		return err
	}
	t.printSteps()

	if t.VulnerableImages > 0 {
		t.printParagraph("Vulnerable images with a version tag, which lets Candor search for a better one: %d of %d.",
			t.VersionedImages, t.VulnerableImages)
	}
	t.printParagraph("An installation finds better images, and adds messages, pull requests, deadlines and a history. " +
		"To start, see docs/operations/install.md in Candor's repository.")
	return nil
}

func (t previewText) printParagraph(format string, args ...any) {
	fmt.Fprintln(t.out)
	printLine(t.out, format, args...)
}

func (t previewText) printExploited() error {
	if !t.KnowsExploits {
		t.printParagraph("%s", t.Catalog)
		return nil
	}

	t.printParagraph("Exploited: %d, according to the %s", len(t.Exploited), t.Catalog)
	if len(t.Exploited) == 0 {
		return nil
	}

	rows := [][]string{{"ID", "SEVERITY", "CONTAINERS", "FIX", "PACKAGE"}}
	for _, v := range t.Exploited {
		fix := "none"
		if v.HasFix {
			fix = fmt.Sprintf("in %d of %d", v.Fixable, v.Containers)
		}
		rows = append(rows, []string{v.ID, v.Severity, strconv.Itoa(v.Containers), fix, abbreviate(v.Packages, ", ")})
	}
	fmt.Fprintln(t.out)
	return printTable(t.out, rows)
}

func (t previewText) printSteps() {
	if len(t.Steps) > 0 {
		t.printParagraph("Fix first:")
	}
	for i, step := range t.Steps {
		t.printStep(i+1, step)
	}
	if len(t.Steps) < t.TotalSteps {
		t.printParagraph("To show all %d steps, add --limit=0. To browse them, add --ui.", t.TotalSteps)
	}
	if t.Unfixed > 0 {
		t.printParagraph("Vulnerabilities without a fix: %d of %d. To list them, add --ui.", t.Unfixed, t.Total.Vulnerabilities)
	}
}

func (t previewText) printStep(number int, step preview.Step) {
	subject := path.Base(cmp.Or(step.Images[0].Name, "the image"))
	maxUpgrades := maxPreviewItems
	if len(step.Images) > 1 {
		subject = findings.FormatCount(len(step.Images), "image")
		maxUpgrades = 1
	}

	v := step.Vulnerability
	rating := v.Severity
	if v.IsExploited {
		rating += ", exploited"
	}
	if step.Action == preview.Mitigate {
		t.printParagraph("%d. Mitigate %s (%s) in %s", number, v.ID, rating, subject)
		printIndented(t.out, 3, fmt.Sprintf("There is no fix for %s.", triage.FormatNames(v.Packages)))
	} else {
		t.printParagraph("%d. Update or rebuild %s (%s)", number, subject, step.Severity)
		printIndented(t.out, 3, fmt.Sprintf("Removes %s. The most urgent is %s (%s).", step.Total, v.ID, rating))
	}
	if step.IsIdle {
		printIndented(t.out, 3, "The workloads have no Pods, so this step is less urgent.")
	}

	fmt.Fprintln(t.out)
	for i, image := range step.Images {
		if i == maxPreviewItems && !t.showsAll {
			printIndented(t.out, 3, "and "+findings.FormatCount(len(step.Images)-i, "more image"))
			break
		}
		t.printImage(image, maxUpgrades)
	}
}

func (t previewText) printImage(image preview.Image, maxUpgrades int) {
	place := image.Workloads[0]
	if others := len(image.Workloads) - 1; others > 0 {
		place += fmt.Sprintf(" and %d more", others)
	}
	printIndented(t.out, 3, cmp.Or(image.Name, unknown))
	printIndented(t.out, 5, "In "+place)
	if image.EndOfLifeOS != "" {
		printIndented(t.out, 5, upgrade.DescribeEndOfLife(image.EndOfLifeOS))
	}

	shown := image.Upgrades
	if !t.showsAll {
		shown = shown[:min(len(shown), maxUpgrades)]
	}
	for i, u := range shown {
		text := fmt.Sprintf("%s: %s → %s", abbreviate(u.Packages, ", "), u.InstalledVersion, describeTarget(u))
		if others := len(image.Upgrades) - len(shown); others > 0 && i == len(shown)-1 {
			text += ", and " + findings.FormatCount(others, "more upgrade")
		}
		printIndented(t.out, 5, text)
	}
}
