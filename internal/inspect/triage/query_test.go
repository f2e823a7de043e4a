// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package triage

import (
	"testing"

	. "github.com/onsi/gomega"

	"github.com/candor-dev/candor/internal/findings"
)

func TestAQueryMatchesAnOccurrenceByAnyOfItsFields(t *testing.T) {
	o := Occurrence{Namespace: "shop", Workload: "Deployment/web", Image: "nginx:1.27", ID: xz + "/backdoor", Package: "сжатие", Installed: "5.6.0"}
	for text, want := range map[string]bool{
		" , ": true, xz: true, "back": true, "bac": false, "CVE-2020-0001": false, "shop nginx 5.6": true, "shop redis": false,
		"СЖАТИЕ": true, "pkg:deb/сжатие": true,
	} {
		NewWithT(t).Expect(ParseQuery(text).MatchesOccurrence(o)).To(Equal(want), text)
	}
}

func TestTextsCanMatchAWholeQuery(t *testing.T) {
	for text, want := range map[string]bool{"": true, "overdue": true, xz + " overdue": true, "CVE-2020-0001": false, "overdue fixed": false} {
		NewWithT(t).Expect(ParseQuery(text).InText("Overdue", "exploited: "+xz).IsMatched()).To(Equal(want), text)
	}
}

func TestADetailWithoutEntriesMatchesOnlyByItsID(t *testing.T) {
	g := NewWithT(t)
	g.Expect(ParseQuery("xz").MatchesDetail(&Detail{ID: xz, Entries: []findings.Entry{high(xz)}})).To(BeTrue())
	g.Expect(ParseQuery("xz").MatchesDetail(&Detail{ID: xz})).To(BeFalse())
	g.Expect(ParseQuery(xz).MatchesDetail(&Detail{ID: xz})).To(BeTrue())
}

func TestTheWordsNextToAnIDNeitherWidenNorNarrowASearch(t *testing.T) {
	for text, want := range map[string]bool{"CVE-2020-0001 xz": false, xz + " tar": true, "tar xz": false} {
		g := NewWithT(t)
		g.Expect(ParseQuery(text).WithIDsAlone().Matches(new(high(xz)))).To(Equal(want), text)
		g.Expect(ParseQuery(text).DescribeNoMatch()).To(ContainSubstring("Every word"))
	}
	NewWithT(t).Expect(ParseQuery("xz").DescribeNoMatch()).NotTo(ContainSubstring("Every word"))
}

func TestAnAdvisoryHasAllItsIDsButOnlyOneCVE(t *testing.T) {
	aliases := Aliases{{ID: "CVE-1", FormerID: "GHSA-a"}: {}, {ID: "CVE-1", FormerID: "GO-b"}: {}, {ID: "CVE-2", FormerID: "GO-b"}: {}}
	for id, want := range map[string][]string{
		"cve-1": {"GHSA-a", "GO-b"}, "CVE-2": {"GO-b"}, "ghsa-A": {"CVE-1", "GO-b"}, "GO-b": {"CVE-1", "CVE-2", "GHSA-a"}, "CVE-3": nil,
	} {
		NewWithT(t).Expect(aliases.Of(id)).To(Equal(want), id)
	}
}

func TestTheFirstIDOfAnAdvisoryStandsForAllOfThem(t *testing.T) {
	aliases := Aliases{{ID: "CVE-1", FormerID: "GHSA-a"}: {}, {ID: "CVE-1", FormerID: "GO-b"}: {}, {ID: "CVE-2", FormerID: "GO-b"}: {}}
	for id, first := range map[string]string{"CVE-1": "CVE-1", "CVE-2": "CVE-2", "GHSA-a": "CVE-1", "GO-b": "GO-b", "GO-c": "GO-c"} {
		NewWithT(t).Expect(aliases.ListIDs(id)).To(ConsistOf(aliases.ListIDs(first)), id)
		NewWithT(t).Expect(aliases.ListIDs(id)[0]).To(Equal(first), id)
	}
}

func TestOnlyAWordThatCanMeanAnythingMustBeKnown(t *testing.T) {
	for text, want := range map[string][]string{
		"Log4Shell": {"log4shell"}, "log4j 2.14, shop": {"log4j", "shop"}, xz + ",backdoor": {"backdoor"}, "MAL-2025-46969": {"mal-2025-46969"},
		xz + " backdoor": nil, "Backdoor(" + xz + ")": nil, "CVE-2024": nil,
		"chalk@5.6.1": {"chalk"}, "@ctrl/tinycolor@4.1.1": {"@ctrl/tinycolor"}, "log4j-core-2.14.1.jar": {"log4j-core"}, "pkg:npm/ws": {"pkg:npm/ws"},
		"ALAS2-2024-2612": {"alas2-2024-2612"}, "EUVD-2021-34768": {"euvd-2021-34768"}, "CV-2021-44228": {"cv-2021-44228"},
	} {
		NewWithT(t).Expect(ParseQuery(text).WithIDsAlone().ListNames()).To(Equal(want), text)
	}
}

func TestOnlyItsWholePolicyOrRuleFindsAFailedCheck(t *testing.T) {
	for text, count := range map[string]int{"baseline": 1, "host-path": 1, "host": 0} {
		NewWithT(t).Expect(ParseQuery(text).filter([]findings.Entry{{ID: "baseline/host-path"}})).To(HaveLen(count), text)
	}
}

func TestAnIDIsFoundInAnyText(t *testing.T) {
	for text, want := range map[string]bool{
		"XZ(" + xz + ")": true, "**" + xz + "**": true, "_" + xz + "_": true, "backdoor/" + xz: true, xz + "-related": true, xz + "—backdoor": true,
		"漏洞" + xz + "影响": true, "[" + xz + "](link)": true, "CVE-2020-0001-" + xz: true, xz + " or the other": true,
		"(XZ:" + xz + "0)": false, xz + "O": false, xz + "-1": false, "CVE-2020-0001 or CVE-2020-0002": false,
	} {
		g, entry := NewWithT(t), findings.Entry{ID: xz, Package: "compressor"}
		g.Expect(ParseQuery(text).WithIDsAlone().Matches(&entry)).To(Equal(want), text)
		if want {
			g.Expect(FindMistypedCVE(text, []string{xz})).To(BeEmpty(), text)
		}
	}
}

func TestARangeOfVersionsIsRejectedUnlessASearchedIDWasFound(t *testing.T) {
	for text, isRejected := range map[string]bool{
		"xz <5.6.2": true, "xz<5.6.2": true, "xz 5.x": true, "xz (5.x)": true, "xz==5.6.0": true, "CVE-2020-0001,xz<5.6.2": true,
		xz + " affects xz <5.6.2, not 5.4.x": false, "xz 5.6": false, "**CVE-2020-0001**": false, "xz@5.6.0-1~deb12u1": false,
		"<https://example.com/CVE-2020-0001|CVE-2020-0001>": false,
	} {
		NewWithT(t).Expect(CheckVersions(text, []string{xz}) != nil).To(Equal(isRejected), text)
	}
}

func TestTheWordsOfASentenceAroundAnIDAreNoAlternatives(t *testing.T) {
	for text, want := range map[string]bool{
		"CVE-2020-0001 is a bug in the app": false, "CVE-2020-0001, app": true, "CVE-2020-0001 or app": false, xz + " is a bug in the shop": true,
	} {
		o := Occurrence{Workload: "Deployment/web", Container: "app", ID: xz}
		NewWithT(t).Expect(ParseQuery(text).WithIDsAlone().MatchesOccurrence(o)).To(Equal(want), text)
	}
}

func TestOnlyAPlainListAddsTermsToAnID(t *testing.T) {
	const id = "CVE-2020-0001"
	o := Occurrence{Workload: "Deployment/kafka", ID: xz, Package: "openssl"}
	for text, isList := range map[string]bool{
		id + " openssl": false, id + ",OpenSSL": true, id + " curl openssl": false, id + ",Deployment/kafka,PyYAML": true, id + ",kafka openssl": true,
		"A flaw, " + id + ", affects Spark, Kafka, and Solr.": false, id + " Apache Kafka Remote Code Execution": false, id + " - OpenSSL": false,
		id + ": openssl": false, id + " (openssl)": false, id + " openssl rce": false, id + ",Apache,Kafka,Remote,Code,Execution": false,
		id + " kafka remote code execution": false, "Backdoor(" + id + ") is in Spark, Kafka": false,
	} {
		g, q := NewWithT(t), ParseQuery(text)
		g.Expect(q.WithIDsAlone().MatchesOccurrence(o)).To(Equal(isList), text)
		g.Expect(q.WithIDsAlone().MatchesOccurrence(Occurrence{ID: id})).To(BeTrue(), text)
		ignoresWords := q.DescribeIgnoredWords() != ""
		g.Expect(ignoresWords).To(Equal(!isList), text)
		if !isList {
			g.Expect(q.MatchesOccurrence(o)).To(BeFalse(), text)
		}
	}
}

func TestARevertedPackageHasTheVersionThatItReallyIs(t *testing.T) {
	entry := findings.Entry{ID: xz, Package: "xz", Installed: "5.6.1+really5.4.5-1"}
	for text, want := range map[string]bool{
		"xz@5.6.1": false, "xz 5.6.1": false, "xz@5.6": false, "xz@5.4.5": true, "xz 5.4": true,
		"xz@" + entry.Installed: true, "xz " + entry.Installed: true,
	} {
		g := NewWithT(t)
		g.Expect(ParseQuery(text).Matches(&entry)).To(Equal(want), text)
		isInstalled := len(findInstalled(t, text, NewPackageList("sha256:1", []findings.Entry{entry}, true))) > 0
		g.Expect(isInstalled).To(Equal(want), text)
	}
}

func TestAVersionCanFollowAPartOfAName(t *testing.T) {
	o := Occurrence{Image: "solr:8.11.0", ID: xz, Package: "org.apache.logging.log4j:log4j-core", Installed: "2.14.1"}
	for text, want := range map[string]bool{
		"log4j@2.14.1": true, "log4j@2.14": true, "log4@2.14": true, "log4j-2.14.1.jar": true, "pkg:maven/log4j@2.14.1": true, "solr@8.11": true,
		"log4j@2.1": false, "log4j@2.17.1": false, "logback@2.14.1": false, "pkg:maven/log4@2.14.1": false, "solr@9": false,
	} {
		NewWithT(t).Expect(ParseQuery(text).MatchesOccurrence(o)).To(Equal(want), text)
	}
}
