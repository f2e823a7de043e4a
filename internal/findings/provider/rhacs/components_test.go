// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package rhacs

import (
	"strings"
	"testing"

	. "github.com/onsi/gomega"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"

	"github.com/candor-dev/candor/internal/findings"
	"github.com/candor-dev/candor/test/fakes/rhacsserver"
)

func TestALibraryHasItsFilesAndAVulnerabilityItsSummary(t *testing.T) {
	g, server := NewWithT(t), rhacsserver.Start()
	defer server.Close()
	library := func(location string) rhacsserver.Vulnerability {
		return rhacsserver.Vulnerability{
			CVE: "CVE-2030-1", Severity: "CRITICAL", Package: "example.com/rpc", Version: "v1.0.0", Source: "GO", Location: location,
			Summary: "Canceled streams\nexhaust the memory",
		}
	}
	workload := newWorkload("prod", "web")
	workload.Containers[0].Scan.Vulnerabilities = []rhacsserver.Vulnerability{
		library("usr/bin/till"), library("usr/bin/helper"),
		{CVE: "CVE-2030-2", Severity: "LOW", Package: "zlib", Version: "1.2", Location: "var/lib/rpm", Summary: strings.Repeat("word ", 200)},
	}
	server.Set(rhacsserver.NoFault, workload)

	var entries []findings.Entry
	login := Login{Endpoint: server.Listener.Addr().String(), Token: rhacsserver.Token}
	g.Expect(Export(t.Context(), server.Client(), login, func(report *unstructured.Unstructured) {
		reports, _ := read(report)
		entries = reports[0].Entries
	})).To(Succeed())
	g.Expect(entries).To(HaveExactElements(
		And(HaveField("File", "usr/bin/helper, usr/bin/till"), HaveField("Title", "Canceled streams exhaust the memory")),
		And(HaveField("File", ""), HaveField("Title", HaveLen(findings.MaxTitleBytes))),
	))
}
