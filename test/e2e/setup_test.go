// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

//go:build e2e

package e2e

import (
	"context"
	"os"
	"path/filepath"
	"strings"
	"time"

	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"
)

// installPlugin makes "kubectl candor" available until the spec ends.
func installPlugin(ctx context.Context) {
	GinkgoHelper()
	directory := GinkgoT().TempDir()
	run(ctx, "go", "build", "-o", filepath.Join(directory, "kubectl-candor"), "./cmd/kubectl-candor")
	GinkgoT().Setenv("PATH", directory+string(os.PathListSeparator)+os.Getenv("PATH"))
}

// createExploitData creates the files that editSetup refers to. They list one CVE.
func createExploitData(ctx context.Context, namespace, id string) {
	GinkgoHelper()
	today := time.Now().UTC().Format(time.RFC3339)
	kubectl(ctx, "-n", namespace, "create", "configmap", "candor-exploit-data",
		`--from-literal=kev.json={"dateReleased": "`+today+`", "vulnerabilities": [{"cveID": "`+id+`", "dateAdded": "2024-01-01"}]}`,
		"--from-literal=epss.csv=#model_version:v1,score_date:"+today+"\ncve,epss,percentile\n"+id+",0.9,0.99\n")
}

// editSetup points a copy of setup.yaml at the test's Git server and exploit data. edits holds more pairs of old and new text.
func editSetup(file, gitHost string, edits ...string) {
	GinkgoHelper()
	edits = append(edits, "[github.com]", "["+gitHost+"]",
		"url: https://www.cisa.gov/sites/default/files/feeds/known_exploited_vulnerabilities.json", "file: kev.json",
		"url: https://epss.empiricalsecurity.com/epss_scores-current.csv.gz", "file: epss.csv")
	content, err := os.ReadFile(file)
	Expect(err).NotTo(HaveOccurred())
	for i := 0; i < len(edits); i += 2 {
		Expect(string(content)).To(ContainSubstring(edits[i]))
	}
	Expect(os.WriteFile(file, []byte(strings.NewReplacer(edits...).Replace(string(content))), 0o600)).To(Succeed())
}
