// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package health

import (
	"fmt"
	"slices"
	"testing"
	"time"

	. "github.com/onsi/gomega"
	appsv1 "k8s.io/api/apps/v1"
	coordinationv1 "k8s.io/api/coordination/v1"
	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
)

// fixture is a Cluster that uses every part, and in which everything works.
type fixture struct {
	*Cluster
	platform  *candorv1alpha1.ClusterSignalPolicy
	operating *candorv1alpha1.OperatingPolicy

	policy, settings, sink, update, pipeline conditions
}

type conditions struct{ list *[]metav1.Condition }

// set uses the reason as the message.
func (c conditions) set(status metav1.ConditionStatus, reason string, types ...string) {
	for _, conditionType := range types {
		meta.SetStatusCondition(c.list, metav1.Condition{Type: conditionType, Status: status, Reason: reason, Message: reason})
	}
}

func addItem[T any](l *Listing[T]) *T {
	l.Items = append(l.Items, *new(T))
	return &l.Items[len(l.Items)-1]
}

func newFixture() fixture {
	c := &Cluster{Now: time.Date(2030, 1, 1, 0, 0, 0, 0, time.UTC)}
	c.FindingCRDs.Installed, c.FleetCRDs.Installed = []string{"Finding"}, []string{"Pipeline"}
	*addItem(&c.Managers) = appsv1.Deployment{
		ObjectMeta: metav1.ObjectMeta{Namespace: "operators", Name: "candor"}, Status: appsv1.DeploymentStatus{ReadyReplicas: 1},
	}
	addItem(&c.Leases).Spec = coordinationv1.LeaseSpec{
		HolderIdentity: new("pod"), LeaseDurationSeconds: new(int32(137)), RenewTime: &metav1.MicroTime{Time: c.Now},
	}
	addItem(&c.AdmissionPolicies).Name = "candor-records-policy"
	addItem(&c.AdmissionBindings).Name = "candor-records-policy"
	addItem(&c.AdmissionFiles).Namespace = "operators"
	c.TrivyVersions.Items = []string{"0.72.0"}

	p, o, u := addItem(&c.ClusterPolicies), addItem(&c.OperatingPolicies), addItem(&c.Updates)
	p.Spec.Providers = []string{"trivy", "coverage"}
	p.Spec.Sinks = []candorv1alpha1.Sink{{Name: "chat"}}
	p.Spec.Fixes = &candorv1alpha1.ClusterFixes{Mode: candorv1alpha1.FixModePullRequest}
	p.Status.Coverage = &candorv1alpha1.Coverage{Containers: 9, CoveredContainers: 8, SuppressedContainers: 1}
	p.Status.Sinks = []candorv1alpha1.SinkStatus{{Name: "chat", GreetingTime: metav1.NewTime(c.Now)}}
	o.Spec.ExploitData = &candorv1alpha1.ExploitData{KEV: &candorv1alpha1.DataSource{URL: "https://www.cisa.gov/kev.json"}}
	o.Spec.Model = &candorv1alpha1.Model{}
	o.Status.Budget = &candorv1alpha1.BudgetStatus{Calls: 1}
	u.Spec.Containers = make([]candorv1alpha1.AffectedContainer, 1)
	u.Status.Proposal = &candorv1alpha1.Candidate{}
	u.Status.Origin = &candorv1alpha1.Origin{Kind: "Application", Namespace: "argocd", Name: "web"}

	f := fixture{Cluster: c, platform: p, operating: o}
	f.policy.list, f.settings.list, f.sink.list = &p.Status.Conditions, &o.Status.Conditions, &p.Status.Sinks[0].Conditions
	f.update.list, f.pipeline.list = &u.Status.Conditions, &addItem(&c.Fleet).Status.Conditions
	f.policy.set("True", "Available", "Ready", "ProviderAvailable", "GitAvailable")
	f.settings.set("True", "Current", "Ready", "ExploitDataAvailable")
	f.sink.set("True", "Delivering", "Ready")
	f.update.set("True", "TagsListed", "RegistryAvailable")
	f.pipeline.set("True", "Synced", "Ready", "Synced")
	return f
}

func (f fixture) failGit(reason string) {
	f.policy.set("False", reason, "GitAvailable")
	f.policy.set("True", reason, "FixesBlocked")
}

func (f fixture) setReports(provider string, state candorv1alpha1.ReportsState) fixture {
	f.platform.Spec.Providers = append(f.platform.Spec.Providers, provider)
	f.platform.Status.Reports = append(f.platform.Status.Reports, candorv1alpha1.ProviderReports{Provider: provider, State: state})
	return f
}

func (r Report) namesWith(status Status) (names []string) {
	for _, check := range r.Checks {
		if check.Status == status {
			names = append(names, check.Name)
		}
	}
	return names
}

func TestAWorkingInstallationPassesEveryCheck(t *testing.T) {
	NewWithT(t).Expect(Run(newFixture().Cluster).Checks).To(HaveEach(HaveField("Status", OK)))
}

func TestEachSlipIsTheFirstProblem(t *testing.T) {
	for name, test := range map[string]struct {
		slip    func(fixture)
		part    string
		status  Status
		keyword string
	}{
		"expired lease":     {func(f fixture) { f.Now = f.Now.Add(138 * time.Second) }, "Manager", Failed, "logs -n operators deployment/candor"},
		"released lease":    {func(f fixture) { f.Managers.Items, f.Leases.Items[0].Spec.HolderIdentity = nil, nil }, "Manager", Failed, "not running"},
		"just uninstalled":  {func(f fixture) { f.Managers.Items = nil }, "Manager", Unknown, "uninstalled"},
		"crashed manager":   {func(f fixture) { f.Managers.Items[0].Status.ReadyReplicas = 0 }, "Manager", Failed, "No Pod is ready"},
		"two installations": {func(f fixture) { addItem(&f.Managers).Status.ReadyReplicas = 1 }, "Manager", Failed, "Uninstall one"},
		"no leader yet":     {func(f fixture) { f.Leases.Items = nil }, "Manager", Pending, "elected"},
		"unreadable lease":  {func(f fixture) { f.Leases.Items, f.Leases.Gap = nil, "forbidden" }, "Manager", Unknown, "forbidden"},
		"missing CRD":       {func(f fixture) { f.FindingCRDs.Missing = []string{"VEXSource"} }, "CRDs", Failed, "VEXSource"},
		"old Kubernetes":    {func(f fixture) { f.AdmissionPolicies.IsUnserved = true }, "Admission policy", Failed, "1.30"},
		"no binding":        {func(f fixture) { f.AdmissionBindings.Items = nil }, "Admission policy", Failed, "-n operators -f admission.yaml"},
		"misplaced file":    {func(f fixture) { f.AdmissionFiles.Items[0].Namespace = "default" }, "Admission policy", Failed, "apply -n operators"},
		"postponed scan":    {func(f fixture) { f.update.set("False", "RegistryRateLimited", "Ready") }, "Registries", Warning, "RateLimited"},
		"refused download":  {func(f fixture) { f.update.set("False", "RegistryUnauthorized", "Ready") }, "Registries", Failed, "Unauthorized"},
		"old release file":  {func(f fixture) { f.policy.set("True", "VersionMismatch", "InstallationIncomplete") }, "Admission policy", Failed, "Mismatch"},
		"no scanner":        {func(f fixture) { f.TrivyVersions = Listing[string]{IsUnserved: true} }, "Scanner", Failed, "helm upgrade --install"},
		"failing provider":  {func(f fixture) { f.policy.set("False", "ProviderUnavailable", "Ready", "ProviderAvailable") }, "Scanner", Failed, "Unavailable"},
		"stopped scanner":   {func(f fixture) { addItem(&f.TrivyOperators).Spec.Replicas = new(int32(0)) }, "Scanner", Failed, "--replicas=1"},
		"no report":         {func(f fixture) { f.TrivyVersions.Items = nil }, "Scanner", Pending, "no VulnerabilityReport"},
		"Trivy 0.53":        {func(f fixture) { f.TrivyVersions.Items[0] = "0.53.0" }, "Scanner", Failed, "too old"},
		"Trivy 0.70":        {func(f fixture) { f.TrivyVersions.Items[0] = "0.70.0" }, "Scanner", Warning, "0.72"},
		"outdated scans":    {func(f fixture) { f.setReports("rhacs", "Outdated") }, "Scanner", Failed, "All scans of the rhacs provider are outdated"},
		"an outdated scan":  {func(f fixture) { f.setReports("trivy", "PartlyOutdated") }, "Scanner", Warning, "candor coverage"},
		"a rare audit":      {func(f fixture) { f.setReports("compliance", "Outdated") }, "Scanner", Warning, "outdated"},
		"wrong format":      {func(f fixture) { f.setReports("openreports", "None") }, "Scanner", Pending, "add policyreport"},
		"a silent tool":     {func(f fixture) { f.setReports("trivy", "Current").setReports("compliance", "None") }, "Scanner", Warning, "no Compliance"},
		"high minimum":      {func(f fixture) { f.setReports("policyreport", "BelowMinSeverity") }, "Scanner", Warning, "below HIGH"},
		"edited policy":     {func(f fixture) { f.platform.Generation++ }, "Scanner", Pending, "current spec"},
		"provider typo":     {func(f fixture) { f.policy.set("False", "UnknownProvider", "Ready") }, "Policies", Failed, "UnknownProvider"},
		"empty selection":   {func(f fixture) { f.policy.set("True", "NoMatch", "Ready") }, "Policies", Failed, "NoMatch"},
		"unscanned images": {func(f fixture) {
			f.platform.Status.Omitted = []candorv1alpha1.Omission{{Reason: "NotScanned", Count: 2}}
		}, "Policies", Warning, "scan for 2 containers"},
		"no workloads in RHACS": {func(f fixture) { f.setReports("rhacs", "None") }, "Scanner", Pending, "key cluster"},
		"other workloads in RHACS": {func(f fixture) {
			f.setReports("rhacs", "Current").platform.Status.Coverage.CoveredContainers = 0
		}, "Coverage", Failed, "key cluster"},
		"no policy":         {func(f fixture) { f.ClusterPolicies.Items, f.Fleet.Items = nil, nil }, "Policies", Failed, "setup.yaml"},
		"nothing scanned":   {func(f fixture) { f.platform.Status.Coverage.CoveredContainers = 0 }, "Coverage", Failed, "0 of 9"},
		"some unscanned":    {func(f fixture) { f.platform.Status.Coverage.CoveredContainers = 7 }, "Coverage", Warning, "candor coverage"},
		"blocked catalog":   {func(f fixture) { f.settings.set("False", "DownloadFailed", "ExploitDataAvailable") }, "Exploit data", Failed, kevMirror},
		"failing sink":      {func(f fixture) { f.sink.set("False", "DeliveryFailed", "Ready") }, "Sinks", Failed, "sink chat: DeliveryFailed"},
		"new sink":          {func(f fixture) { f.platform.Status.Sinks = nil }, "Sinks", Pending, "sink chat"},
		"waiting sink":      {func(f fixture) { f.sink.set("Unknown", "SummaryPending", "Ready") }, "Sinks", Pending, "SummaryPending"},
		"untried sink":      {func(f fixture) { f.platform.Status.Sinks[0].GreetingTime = metav1.Time{} }, "Sinks", Warning, "tried the sink"},
		"forbidden scans":   {func(f fixture) { f.policy.set("True", "SetupIncomplete", "FixesBlocked") }, "Image updates", Failed, "Incomplete"},
		"private registry":  {func(f fixture) { f.update.set("False", "RegistryUnauthorized", "RegistryAvailable") }, "Registries", Failed, "Unauthorized"},
		"no token":          {func(f fixture) { f.failGit("GitMisconfigured") }, "Git", Failed, "GitMisconfigured"},
		"rejected token":    {func(f fixture) { f.failGit("GitUnauthorized") }, "Git", Failed, "GitUnauthorized"},
		"read-only token":   {func(f fixture) { f.update.set("False", "GitRefused", "PullRequest") }, "Git", Failed, "GitRefused"},
		"unlisted origin":   {func(f fixture) { f.update.set("False", "RepositoryNotAllowed", "PullRequest") }, "Git", Warning, "NotAllowed"},
		"untried token":     {func(f fixture) { meta.RemoveStatusCondition(f.policy.list, "GitAvailable") }, "Git", Pending, "version"},
		"Audit mode":        {func(f fixture) { f.operating.Spec.Mode = candorv1alpha1.ModeAudit }, "Git", Warning, "Audit"},
		"no LLM key":        {func(f fixture) { f.settings.set("False", "NoKey", "Ready") }, "LLM", Failed, "NoKey"},
		"paused LLM":        {func(f fixture) { f.settings.set("True", "Unreachable", "LLMPaused") }, "LLM", Failed, "Unreachable"},
		"untried LLM":       {func(f fixture) { f.operating.Status.Budget = nil }, "LLM", Warning, "tried"},
		"Fleet outage":      {func(f fixture) { f.pipeline.set("False", "SyncFailed", "Synced") }, "Fleet Management", Failed, "SyncFailed"},
		"rejected pipeline": {func(f fixture) { f.pipeline.set("False", "CollectorsFailed", "Applied") }, "Fleet Management", Failed, "Collectors"},
		"paused pipeline":   {func(f fixture) { f.pipeline.set("False", "Paused", "Ready", "Synced") }, "Fleet Management", Warning, "Paused"},
	} {
		t.Run(name, func(t *testing.T) {
			g, f := NewWithT(t), newFixture()
			test.slip(f)
			report := Run(f.Cluster)
			g.Expect(report.Status).To(Equal(test.status))
			first := report.Checks[slices.IndexFunc(report.Checks, func(c Check) bool { return c.Status != OK })]
			g.Expect(first).To(And(HaveField("Name", test.part), HaveField("Status", test.status)))
			g.Expect(fmt.Sprint(first.Details)).To(ContainSubstring(test.keyword))
		})
	}
}

func TestTheConditionsOfAStoppedManagerProveNothing(t *testing.T) {
	f := newFixture()
	f.Now = f.Now.Add(time.Hour)
	NewWithT(t).Expect(Run(f.Cluster).namesWith(OK)).To(ConsistOf("CRDs", "Admission policy"))
}

func TestTheLeaseIsEnoughIfDeploymentsAreUnreadable(t *testing.T) {
	f := newFixture()
	f.Managers.Items, f.Managers.Gap = nil, "forbidden"
	NewWithT(t).Expect(Run(f.Cluster).namesWith(OK)).To(ContainElement("Manager"))
}

func TestAnUnreadablePartIsNeitherUnusedNorFailed(t *testing.T) {
	c := &Cluster{FindingCRDs: newFixture().FindingCRDs}
	for _, gap := range []*string{
		&c.Managers.Gap, &c.Leases.Gap, &c.AdmissionPolicies.Gap, &c.TrivyVersions.Gap, &c.OperatingPolicies.Gap, &c.ClusterPolicies.Gap,
		&c.Updates.Gap, &c.Fleet.Gap,
	} {
		*gap = "forbidden"
	}
	NewWithT(t).Expect(Run(c).Checks).To(HaveEach(Or(HaveField("Status", Unknown), HaveField("Name", "CRDs"))))
}

func TestFleetManagementNeedsNoPolicyOrScanner(t *testing.T) {
	f := newFixture()
	report := Run(&Cluster{Now: f.Now, FindingCRDs: f.FindingCRDs, FleetCRDs: f.FleetCRDs, Managers: f.Managers, Leases: f.Leases, Fleet: f.Fleet})
	NewWithT(t).Expect(report.Status).To(Equal(OK))
}

func TestRHACSNeedsNoTrivy(t *testing.T) {
	g, f := NewWithT(t), newFixture()
	f.platform.Spec.Providers[0] = "rhacs"
	f.TrivyVersions = Listing[string]{IsUnserved: true}
	g.Expect(Run(f.Cluster).Checks).To(HaveEach(HaveField("Status", OK)))
	g.Expect(fmt.Sprint(Run(f.Cluster))).NotTo(MatchRegexp("(?i)trivy"))
}

func TestOneNamespaceWithOutdatedScansIsNoFailure(t *testing.T) {
	f := newFixture().setReports("rhacs", "Current")
	team := addItem(&f.Policies)
	team.Spec.Providers, team.Status.Conditions = []string{"rhacs"}, *f.policy.list
	team.Status.Reports = []candorv1alpha1.ProviderReports{{Provider: "rhacs", State: candorv1alpha1.ReportsOutdated}}
	report := Run(f.Cluster)
	NewWithT(t).Expect(report.Status).To(Equal(Warning))
	NewWithT(t).Expect(report.namesWith(Warning)).To(ConsistOf("Scanner"))
}

func TestOneFormatOfPolicyReportsIsEnough(t *testing.T) {
	for state, want := range map[candorv1alpha1.ReportsState]Status{"Current": OK, "None": Pending} {
		f := newFixture().setReports("openreports", "None").setReports("policyreport", state)
		NewWithT(t).Expect(Run(f.Cluster).Status).To(Equal(want))
	}
}

func TestTheScannerIsCheckedBeforeTheInstallation(t *testing.T) {
	g, report := NewWithT(t), Run(&Cluster{TrivyVersions: newFixture().TrivyVersions})
	g.Expect(report.namesWith(Failed)).To(ConsistOf("Manager"))
	g.Expect(report.namesWith(OK)).To(ConsistOf("Scanner"))
}

func TestAnObsoleteUpdateIsNoFailure(t *testing.T) {
	f := newFixture()
	f.update.set("False", "RegistryUnauthorized", "RegistryAvailable")
	f.Updates.Items[0].Spec.Containers = nil
	NewWithT(t).Expect(Run(f.Cluster).Status).To(Equal(OK))
}

func TestANewPolicyWaitsForItsFirstScan(t *testing.T) {
	for age, want := range map[time.Duration]Status{time.Minute: Pending, time.Hour: Failed} {
		f := newFixture()
		f.platform.CreationTimestamp = metav1.NewTime(f.Now.Add(-age))
		f.platform.Status.Coverage.CoveredContainers = 0
		NewWithT(t).Expect(Run(f.Cluster).namesWith(want)).To(ConsistOf("Coverage"))
		NewWithT(t).Expect(Run(f.setReports("rhacs", "Outdated").Cluster).namesWith(Pending)).To(BeEmpty())
	}
}
