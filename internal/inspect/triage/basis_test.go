// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package triage

import (
	"encoding/json"
	"testing"
	"time"

	. "github.com/onsi/gomega"
	coordinationv1 "k8s.io/api/coordination/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/findings/coverage"
	"github.com/candor-dev/candor/test/support/match"
)

func containerIn(namespace string, cause coverage.Cause) ContainerCoverage {
	return ContainerCoverage{Container: coverage.Container{Namespace: namespace, Kind: "Deployment", Name: "web", Container: "app", Cause: cause}}
}

func basisOf(t *testing.T, s *Search, in BasisInput, resources ...any) Basis {
	t.Helper()
	in.Findings = fill(s, resources)
	in.Now = scanTime
	basis, err := s.Basis(t.Context(), in)
	NewWithT(t).Expect(err).NotTo(HaveOccurred())
	return basis
}

func TestABasisIsCompleteOnlyIfAllContainersAreKnownAndScanned(t *testing.T) {
	pod := newPod("debug", "", "a")
	for name, test := range map[string]struct {
		unknown, partial string
		resources        []any
		want             string
		isComplete       bool
	}{
		"no Pods":            {want: "No containers are running.", isComplete: true},
		"an outdated scan":   {resources: newWorker(30 * 24 * time.Hour), want: "0 of 1 container is scanned. The scan is outdated for 1 container."},
		"unknown Pods":       {unknown: "Denied.", resources: []any{pod}, want: "Coverage is unknown. Denied."},
		"unknown namespaces": {partial: "Denied.", resources: newWorker(0), want: "1 of 1 container is scanned. Coverage is unknown. Denied."},
	} {
		g := NewWithT(t)
		s := NewSearch()
		s.UnknownCoverage = test.unknown
		s.PartialCoverage = test.partial
		basis := basisOf(t, s, BasisInput{}, test.resources...)
		g.Expect(basis.String()).To(Equal(test.want), name)
		g.Expect(basis.IsComplete()).To(Equal(test.isComplete), name)
		g.Expect(json.Marshal(basis)).To(ContainSubstring(`"known":%t`, test.unknown+test.partial == ""), name)
	}
}

func TestFindingsStandInForTheReportsThatOnlyTheManagerReads(t *testing.T) {
	for name, test := range map[string]struct {
		finding *candorv1alpha1.Finding
		cause   coverage.Cause
		remedy  string
	}{
		"a current Finding":      {webFinding(fromProvider("rhacs")), "", "^$"},
		"an unconfirmed Finding": {webFinding(fromProvider("rhacs"), withSpec("observedReason: Outage")), CauseUnknown, "^Outage .*ROX_ENDPOINT"},
		"a gap with a cause":     {webFinding(fromProvider("coverage"), withEvidence("top: [{id: UnsupportedOS}]")), coverage.UnsupportedOS, "operating system"},
		"a gap without entries":  {webFinding(fromProvider("coverage")), CauseUnknown, "not read"},
		"a gap without evidence": {webFinding(fromProvider("coverage"), withoutEvidence), CauseUnknown, "not read"},
	} {
		basis := basisOf(t, NewSearch(), BasisInput{Policies: policyFor("rhacs")}, *test.finding,
			newRevision("ReplicaSet", "web-1", "Deployment/web", 1), newPod("web-1-a", "ReplicaSet/web-1", "a"))
		NewWithT(t).Expect(basis.Containers).To(ConsistOf(And(HaveField("Cause", test.cause), HaveField("Remedy", MatchRegexp(test.remedy)))), name)
	}
}

func TestABasisCanBeLimitedToANamespace(t *testing.T) {
	whole := Basis{
		Containers: []ContainerCoverage{containerIn("a", ""), containerIn("b", "")},
		Stale:      []*candorv1alpha1.Finding{webFinding(inNamespace("a")), webFinding(inNamespace("b"))},
		Unselected: []string{"a", "b"},
	}
	for namespace, count := range map[string]int{"": 2, "a": 1, "c": 0} {
		g := NewWithT(t)
		var part Basis
		part.Add(whole, "east", namespace)
		g.Expect(part.Containers).To(HaveLen(count))
		g.Expect(part.Stale).To(HaveExactElements(whole.Stale[:count]))
		g.Expect(part.Unselected).To(HaveExactElements([]string{"east/a", "east/b"}[:count]))
	}
}

func TestAnOwnersBasisKeepsTheContainersOfUnknownOwners(t *testing.T) {
	basis := Basis{Containers: []ContainerCoverage{{Owner: "red"}, {}, {Owner: "blue"}, {Owner: NoOwner}}}
	NewWithT(t).Expect(basis.OfOwner("red").Containers).To(Equal(basis.Containers[:2]))
}

func TestOnlyAFindingThatCandorLabelsNowRecordsItsWorkloadsOwner(t *testing.T) {
	for name, test := range map[string]struct {
		labels map[string]string
		want   Owner
	}{
		"no labels":        {nil, ""},
		"a closed Finding": {map[string]string{candorv1alpha1.LabelOwner: "red"}, ""},
		"no owner":         {map[string]string{candorv1alpha1.LabelSeverity: "HIGH"}, NoOwner},
		"an owner":         {map[string]string{candorv1alpha1.LabelSeverity: "HIGH", candorv1alpha1.LabelOwner: "red"}, "red"},
	} {
		g := NewWithT(t)
		list := []candorv1alpha1.Finding{*webFinding()}
		list[0].Labels = test.labels
		g.Expect(NewSearch().Owners(list, Ownership{Label: "team"}).Of("team-a", "Deployment/web")).To(Equal(test.want), name)
		g.Expect(HasOwners(list)).To(Equal(test.labels != nil), name)
	}
}

func TestTheWarningAboutStaleFindingsCountsUnsuppressedVulnerabilities(t *testing.T) {
	g := NewWithT(t)
	basis := Basis{Containers: []ContainerCoverage{containerIn("team-a", "")}}
	basis.Stale = ListStale([]candorv1alpha1.Finding{
		*webFinding(scanned(-2, high("A")), staleSince(-1)),
		*webFinding(suppressed(-2, high("A")), staleSince(-1)),
		*webFinding(scanned(-2, high("A")), staleSince(-1), fromProvider("trivy/config")),
		*webFinding(scanned(-2, high("A")), staleSince(-1), withSpec("wasResolved: true")),
	})
	g.Expect(basis.Warnings()).To(ConsistOf(match.Substrings("1 stale Finding.", "have current reports")))

	basis.Containers[0].Cause = coverage.UnsupportedOS
	g.Expect(basis.Warnings()).To(ConsistOf(And(ContainSubstring("does not support"), Not(ContainSubstring("current reports")))))

	withExploits("A")(basis.Stale[0])
	basis.Containers = append(basis.Containers, containerIn("team-a", coverage.NeverScanned)) // in another cluster
	g.Expect(basis.Warnings()).To(ConsistOf(match.Substrings("1 of them exploited", "scanner is running")))
}

func TestTheManagerIsStoppedOnceItsLeaseIsReleasedOrExpired(t *testing.T) {
	g := NewWithT(t)
	heldBy := func(holder string) []coordinationv1.Lease {
		spec := coordinationv1.LeaseSpec{HolderIdentity: &holder, RenewTime: &metav1.MicroTime{Time: noon}, LeaseDurationSeconds: new(int32(60))}
		return []coordinationv1.Lease{{Spec: spec}}
	}
	g.Expect(IsManagerStopped(nil, noon)).To(BeFalse())
	g.Expect(IsManagerStopped(heldBy("a"), noon.Add(time.Minute))).To(BeFalse())
	g.Expect(IsManagerStopped(heldBy("a"), noon.Add(time.Hour))).To(BeTrue())
	g.Expect(IsManagerStopped(heldBy(""), noon)).To(BeTrue())
}

func TestOnlyWorkThatIsOverdueSuggestsAStoppedManager(t *testing.T) {
	policyOfAge := func(age time.Duration) BasisInput {
		policies := policyFor("trivy")
		policies.Namespaced[0].CreationTimestamp = metav1.NewTime(scanTime.Add(-age))
		return BasisInput{Policies: policies}
	}
	selectsLow := withSpec("selection: min=LOW")
	recorded := scanned(-40, high("A"))
	for name, test := range map[string]struct {
		in      BasisInput
		finding any
		want    string
	}{
		"a new policy":                {in: policyOfAge(time.Minute)},
		"a policy without a status":   {in: policyOfAge(time.Hour), want: "has not processed"},
		"an unrecorded ID":            {finding: *webFinding(recorded, selectsLow), want: "lacks B"},
		"an unselected ID":            {finding: *webFinding(recorded, withSpec("selection: min=HIGH"))},
		"a history at its limit":      {finding: *webFinding(recorded, selectsLow, withOmittedIDs)},
		"a Finding that has ended":    {finding: *webFinding(recorded, selectsLow, markResolved)},
		"no history":                  {finding: *webFinding(selectsLow)},
		"an unknown selection":        {in: BasisInput{LacksPolicies: true}},
		"another Finding's selection": {in: BasisInput{LacksPolicies: true}, finding: newFinding("db", "LOW", selectsLow), want: "no open Finding"},
		"unread Findings":             {in: BasisInput{LacksPolicies: true, LacksFindings: true}, finding: newFinding("db", "LOW", selectsLow)},
	} {
		resources := append(scannedWorkload("web", debEntry("B", "LOW", "xz", "1.1")), newPod("web-1-a", "ReplicaSet/web-1", "a"), test.finding)
		NewWithT(t).Expect(basisOf(t, NewSearch(), test.in, resources...).Stalled).To(mention(test.want), name)
	}
}
