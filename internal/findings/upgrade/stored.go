// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package upgrade

import (
	"crypto/sha256"
	"encoding/hex"
	"encoding/json"
	"slices"
	"strconv"
	"strings"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/findings"
)

const (
	maxSteps        = 5
	maxStepPackages = 3
	maxStepFiles    = 2
	maxFileBytes    = 160
	// maxStepsBytes is the maximum JSON-encoded size of the steps in a Finding, without their files. Alerts and LLM requests list the steps,
	// and must not change when a scanner starts to report paths.
	maxStepsBytes = 1536
	// rulesVersion is part of the hash. Increase it if the same inputs lead to another plan, so that stored plans are recomputed.
	rulesVersion = "2"
	// provisionalMark follows the hash of the inputs if the KEV catalog was unavailable and some known exploits could not be identified.
	provisionalMark = "?"
	// checksumSeparator separates the hash of the inputs from the checksum of the content in UpgradePlan.Hash.
	checksumSeparator = "-"
)

// Inputs holds everything that a Finding's plan depends on.
type Inputs struct {
	// Entries holds the selected, unsuppressed vulnerabilities.
	Entries []findings.Entry
	// Evidence has the exploit data for Entries. Unlike the data in the entries, it is the same before and after a restart.
	Evidence    *candorv1alpha1.Evidence
	EndOfLifeOS string
}

// Update returns the value of a Finding's spec.upgradePlan. If current, which may be nil or shrunk, is the plan for the same inputs, Update
// returns it without comparing any versions.
func Update(current *candorv1alpha1.UpgradePlan, in Inputs) *candorv1alpha1.UpgradePlan {
	if in.EndOfLifeOS == "" && !slices.ContainsFunc(in.Entries, func(e findings.Entry) bool { return e.Fixed != "" }) {
		return nil
	}
	hash, mark := in.hash(), ""
	if slices.ContainsFunc(in.Entries, func(e findings.Entry) bool { return e.OmittedExploits > 0 }) {
		mark = provisionalMark
	}
	if current != nil {
		if stored, _, _ := strings.Cut(current.Hash, checksumSeparator); stored == hash || stored == hash+mark {
			return current
		}
	}
	steps := Compute(in.Entries).Steps
	// Steps is never nil. A shrunk plan has no steps, so a merge patch would otherwise keep the stored ones.
	plan := &candorv1alpha1.UpgradePlan{EndOfLifeOS: in.EndOfLifeOS, Steps: []candorv1alpha1.UpgradeStep{}, TotalSteps: int32(len(steps))}
	var measured []candorv1alpha1.UpgradeStep
	for _, step := range steps[:min(len(steps), maxSteps)] {
		withoutFiles := step
		withoutFiles.Files = nil
		measured = append(measured, withoutFiles.Truncate())
		if text, _ := json.Marshal(measured); len(text) > maxStepsBytes {
			break
		}
		plan.Steps = append(plan.Steps, step.Truncate())
	}
	plan.Hash = hash + mark + checksumSeparator + checksum(*plan)
	return plan
}

// Shrink removes the steps from a plan before it is cached. The plan may be nil or already shrunk. If another client has changed the
// plan, Shrink also removes the hash, so that Update recomputes the plan.
func Shrink(plan *candorv1alpha1.UpgradePlan) {
	if plan == nil {
		return
	}
	if inputs, sum, hasChecksum := strings.Cut(plan.Hash, checksumSeparator); hasChecksum && sum == checksum(*plan) {
		plan.Hash = strings.Clone(inputs)
	} else if hasChecksum {
		plan.Hash = ""
	}
	plan.Steps = nil
}

func checksum(plan candorv1alpha1.UpgradePlan) string {
	plan.Hash = ""
	text, _ := json.Marshal(plan)
	sum := sha256.Sum256(text)
	return hex.EncodeToString(sum[:4])
}

// hash ignores the entries without a fix, and the order of an entry's fixed versions, which can differ between scans.
func (in Inputs) hash() string {
	h, line := sha256.New(), make([]byte, 0, 256)
	write := func(fields ...string) {
		line = line[:0]
		for _, field := range fields {
			line = append(append(line, field...), 0)
		}
		h.Write(line)
	}
	write(rulesVersion, in.EndOfLifeOS, strconv.Itoa(int(in.Evidence.ExploitedTotal)))
	for _, v := range in.Evidence.Exploited {
		write(v.ID)
	}
	for _, e := range in.Entries {
		if e.Fixed == "" {
			continue
		}
		write(e.ID, e.Rank.String(), e.Ecosystem.String(), e.Package, e.Installed, findings.SortVersions(e.Fixed))
		if e.File != "" { // an empty field would change the hashes that Findings have stored
			write(e.File)
		}
	}
	return hex.EncodeToString(h.Sum(nil)[:7])
}

// Truncate converts a step to its API type, truncating long values.
func (s PackageUpgrade) Truncate() candorv1alpha1.UpgradeStep {
	step := candorv1alpha1.UpgradeStep{
		OmittedPackages: int32(max(0, len(s.Packages)-maxStepPackages)), Ecosystem: s.Ecosystem,
		InstalledVersion: findings.Truncate(s.InstalledVersion, maxVersionBytes), TargetVersion: s.TargetVersion,
		ReportedVersions: findings.Truncate(strings.Join(s.ReportedVersions, "; "), 128),
		Vulnerabilities:  int32(len(s.IDs)), Exploited: int32(len(s.Exploited)), Severity: s.Severity,
		SameMajorVersion: s.SameMajorVersion, SameMajorVulnerabilities: int32(len(s.SameMajorIDs)),
	}
	for _, name := range s.Packages[:min(len(s.Packages), maxStepPackages)] {
		step.Packages = append(step.Packages, findings.Truncate(name, 128))
	}
	for _, file := range s.Files[:min(len(s.Files), maxStepFiles)] {
		step.Files = append(step.Files, findings.Truncate(file, maxFileBytes))
	}
	step.OmittedFiles = int32(len(s.Files) - len(step.Files))
	return step
}
