// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package ui

import (
	"net/http"
	"net/http/httptest"
	"net/url"
	"slices"
	"strings"
	"testing"

	. "github.com/onsi/gomega"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
)

// newScannedSite returns a site in which every container is scanned, and only the namespace blog has Log4Shell.
func newScannedSite(t *testing.T) *site {
	s := newEmptySite(t)
	s.run("shop", "cart", "cart:1", backdoor)
	s.run("blog", "indexer", "indexer:1", log4Shell)
	return s
}

func TestAnEmptyAnswerIsGreenOnlyIfNothingWasLeftOut(t *testing.T) {
	withNamespaceFlag := newScannedSite(t)
	withNamespaceFlag.IsLimited, withNamespaceFlag.Namespaces = true, []string{"shop"}

	for want, test := range map[string]struct {
		site  *site
		scope string
	}{
		"Only namespace shop is shown. Show all namespaces": {newScannedSite(t), "&namespace=shop"},
		"Only owner payments is shown. Show all owners":     {newScannedSite(t), "&owner=payments"},
		"only namespace shop. .* ask an administrator":      {newScannedSite(t).shareWith("shop"), ""},
		"only namespace shop. .* with -A":                   {withNamespaceFlag, ""},
		"owner payments. .* without --owner":                {newScannedSite(t).withOwnerFlag("payments"), ""},
	} {
		v := visit(test.site)
		for _, address := range []string{"search?q=", "vulnerability?id=", "vulnerabilities?q=", "findings?q=", "images?q=", "updates?q="} {
			page := v.open(address + log4Shell + test.scope)
			v.Expect(page.texts(".empty .limit")).To(ConsistOf(MatchRegexp(want)), address)
			v.Expect(page.find(".complete")).To(BeEmpty(), address)

			other := v.open(address + "CVE-2021-99999" + test.scope)
			v.Expect(strings.ReplaceAll(other.text(), "CVE-2021-99999", log4Shell)).To(Equal(page.text()), "nothing shows the match outside the scope")

			for _, widen := range page.find(".limit a") {
				v.Expect(v.open(widen.attribute("href")).text()).NotTo(ContainSubstring("Nothing matches"), address)
			}
		}
	}

	v := visit(newScannedSite(t))
	v.Expect(v.open("search?q=CVE-2021-99999").find(".complete")).To(HaveLen(1))
}

func TestALimitOfOneClusterNamesIt(t *testing.T) {
	staging := newScannedSite(t)
	staging.context, staging.IsLimited, staging.Namespaces = "staging", true, []string{"shop"}

	v := visit(newScannedSite(t), staging)
	v.Expect(v.open("findings").texts("#scope")).To(ConsistOf("staging: The command has read only namespace shop."))
}

func TestTheOwnerFlagLimitsEveryPage(t *testing.T) {
	v := visit(newSite(t).withOwnerFlag("payments"))
	for _, address := range []string{"search?q=" + log4Shell, "vulnerability?id=" + log4Shell, "exceptions", "coverage"} {
		v.Expect(v.open(address).text()).To(And(ContainSubstring("shop"), Not(ContainSubstring("blog"))), address)
	}
	v.Expect(serve(v.pages, "vulnerabilities.csv?id="+log4Shell, today)).NotTo(ContainSubstring("blog"))
	v.Expect(serve(v.pages, "findings?owner=web", today)).To(And(HavePrefix("400"), ContainSubstring("without --owner")))
}

func TestTextAroundAnIDHidesNoneOfItsMatches(t *testing.T) {
	v := visit(newScannedSite(t))
	for text, want := range map[string][]string{
		log4Shell + " (Log4Shell)": {log4Shell}, "Log4Shell(" + log4Shell + ")": {log4Shell}, log4Shell + "—Log4Shell": {log4Shell},
		log4Shell + " and " + backdoor: {log4Shell, backdoor}, log4Shell + " OR " + backdoor: {log4Shell, backdoor},
		log4Shell + " " + backdoor + " log4j": {log4Shell, backdoor}, "CVE-2021-99999, xz": {backdoor}, backdoor + " or CVE-2021-99999": {backdoor},
	} {
		page := v.open("search?q=" + url.QueryEscape(text))
		v.Expect(page.texts(".id b")).To(ConsistOf(want), text)
		v.Expect(page.find(".failure")).To(BeEmpty(), text)
	}

	v.Expect(v.open("search?q=CVE-2021-99999+(Nothing)").text()).NotTo(ContainSubstring("Every word must match"))

	list := v.open("vulnerabilities?q=" + url.QueryEscape(log4Shell+" (Log4Shell)"))
	v.Expect(v.open(list.find(".notice a")[0].attribute("href")).texts(".id b")).To(ConsistOf(log4Shell))
}

func TestAnIDWithOtherWordsFindsExactlyTheContainersOfTheID(t *testing.T) {
	v := visit(newSite(t))
	want := v.open("search?q=" + log4Shell).texts("#containers .main")
	for _, words := range []string{"admin", "OpenSSL", "xz ledger"} {
		page := v.open("search?q=" + url.QueryEscape(log4Shell+" "+words))
		v.Expect(page.texts("#containers .main")).To(Equal(want), words)
		v.Expect(page.texts(".id b")).To(ConsistOf(log4Shell), words)
		v.Expect(page.find("#ignored")).To(HaveLen(1), words)
	}
}

func TestATitleIsNoAllClear(t *testing.T) {
	v := visit(newScannedSite(t))
	for _, text := range []string{"log4shell", "log4shell shop", "log4j 9.9, log4shell", "log4shell@2.14"} {
		page := v.open("search?q=" + url.QueryEscape(text))
		v.Expect(page.text()).To(And(ContainSubstring(`"log4shell" is not an ID`), ContainSubstring("cannot be ruled out")), text)
		v.Expect(page.find(".complete")).To(BeEmpty())
	}
	for _, text := range []string{"log4j 9.9", "log4j-core@9.9", "CVE-2021-99999"} {
		v.Expect(v.open("search?q="+url.QueryEscape(text)).text()).To(ContainSubstring("has a vulnerability for"), text)
	}

	for _, path := range []string{"vulnerability", "report.html", "vulnerabilities.csv"} {
		v.Expect(serve(v.pages, path+"?id=log4shell", today)).To(And(HavePrefix("400"), ContainSubstring("must be one ID")), path)
		v.Expect(serve(v.pages, path+"?id=EUVD-2021-34768", today)).To(HavePrefix("400"), path)
		v.Expect(serve(v.pages, path+"?id=CVE-2021-99999", today)).To(HavePrefix("200"), path)
	}
}

func TestAMalformedIDIsNoAllClear(t *testing.T) {
	v := visit(newScannedSite(t))
	page := v.open("search?q=CVE-2021-4422B")
	v.Expect(page.text()).To(And(ContainSubstring("is not a CVE ID"), ContainSubstring("cannot be ruled out")))
	v.Expect(page.find(".complete")).To(BeEmpty())
	v.Expect(serve(v.pages, "vulnerability?id="+log4Shell+"+(Log4Shell)", today)).To(HavePrefix("400"))
}

func TestARangeOfVersionsIsNoAllClear(t *testing.T) {
	v := visit(newScannedSite(t))
	page := v.open("search?q=" + url.QueryEscape("log4j <2.15"))
	v.Expect(page.text()).To(And(ContainSubstring("specify each version"), ContainSubstring("cannot be ruled out")))
	v.Expect(page.find(".complete")).To(BeEmpty())
}

func TestASearchWithTooManyMatchesIsRefusedAndNoAllClear(t *testing.T) {
	s := newScannedSite(t)
	s.run("shop", "indexer", "indexer:1", log4Shell)
	s.maxOccurrences = 1

	v := visit(s)
	page := v.open("search?q=log4j")
	v.Expect(page.text()).To(And(ContainSubstring("matches more than 1 occurrence"), ContainSubstring("cannot be ruled out")))
	v.Expect(page.find(".complete")).To(BeEmpty())

	// Only the matches in the page's scope count.
	v.Expect(v.open("search?q=log4j&namespace=blog").texts(".id b")).To(ConsistOf(log4Shell))
}

func TestASearchForAPackagePointsToTheInstalledOnes(t *testing.T) {
	v := visit(newScannedSite(t))
	for query, want := range map[string][]string{
		"q=liblzma@5.6.0":              {"kubectl candor cve --installed liblzma@5.6.0 -A --context=production"},
		"q=left+$(pad)&namespace=shop": {"kubectl candor cve --installed 'left $(pad)' -n shop --context=production"},
		"q=CVE-2021-99999+left":        {"kubectl candor cve --installed NAME -A --context=production"},
		"q=CVE-2021-99999":             {"kubectl candor cve --installed NAME -A --context=production"},
	} {
		v.Expect(v.open("search?"+query).texts("pre")).To(Equal(want), query)
	}

	production, staging := newScannedSite(t), newScannedSite(t)
	production.IsLimited, production.Namespaces = true, []string{"shop"}
	staging.context, staging.IsLimited, staging.Namespaces = "staging", true, []string{"blog"}
	v.Expect(visit(production, staging).open("search?q=left").texts("pre")).To(
		ConsistOf("kubectl candor cve --installed left --context=production --context=staging"))
}

func TestAnEmptyListGivesItsReason(t *testing.T) {
	s := newScannedSite(t)
	s.Findings[0].Spec.Observed, s.Findings[0].Status.VerificationOutcome = candorv1alpha1.OutcomeResolved, candorv1alpha1.OutcomeResolved
	s.addPod("lab", "new", "new:1")

	v := visit(s)
	for address, want := range map[string]string{
		"vulnerabilities?namespace=shop":     "No open vulnerabilities",
		"findings?namespace=shop":            "Every Finding is closed",
		"findings?namespace=lab":             "No Findings Only namespace lab",
		"images?owner=payments":              "No images to rebuild",
		"updates?namespace=shop":             "No container has an open",
		"updates?q=" + log4Shell:             "1 container with matching vulnerabilities. Fixes are off",
		"vulnerabilities?state=suppressed":   "Nothing matches the state “Suppressed”",
		"findings?q=nothing&severity=MEDIUM": "Nothing matches “nothing” and the severity “Medium”",
	} {
		v.Expect(v.open(address).texts(".empty")).To(ConsistOf(ContainSubstring(want)), address)
	}

	// Another namespace has updates.
	v = visit(newSite(t))
	links := v.open("vulnerability?id=" + backdoor).texts("a")
	v.Expect(slices.Contains(links, "each image's next step")).To(BeFalse())
}

func TestReversedDatesLeadBackToTheForm(t *testing.T) {
	v := visit(newScannedSite(t))
	w, r := httptest.NewRecorder(), httptest.NewRequest(http.MethodGet, "/report.html?since=2026-03-10&until=2026-03-09&namespace=shop", nil)
	r.Header.Set("Accept", "text/html,*/*")

	v.pages.Serve(w, r, "report.html", Visit{Time: today})
	v.Expect(w.Code).To(Equal(http.StatusBadRequest))
	v.Expect(w.Body.String()).To(And(ContainSubstring("is before the first day"), ContainSubstring(`href="./?namespace=shop">Go to`)))
}
