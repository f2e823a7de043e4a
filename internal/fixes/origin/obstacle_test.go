// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package origin_test

import (
	"cmp"
	"context"
	"fmt"
	"strings"
	"testing"
	"time"

	. "github.com/onsi/gomega"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"sigs.k8s.io/yaml"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/fixes/origin"
	"github.com/candor-dev/candor/test/fakes/gitopscrds"
)

const (
	webKustomization, webRelease, rootApplication = "Kustomization flux-system/web", "HelmRelease shop/web", "Application argocd/root"

	inKustomization = "labels: {kustomize.toolkit.fluxcd.io/namespace: flux-system, kustomize.toolkit.fluxcd.io/name: web}"
	inRelease       = "labels: {helm.toolkit.fluxcd.io/namespace: shop, helm.toolkit.fluxcd.io/name: web}"
	hookOfWeb       = "annotations: {argocd.argoproj.io/tracking-id: 'web:batch/Job:shop/migrate', argocd.argoproj.io/hook: PreSync}"
)

// now is an hour after the recorded resources' last changes.
var now = time.Date(2026, time.December, 31, 10, 0, 0, 0, time.UTC)

// workload returns a workload in the namespace shop, whose container "app" has the given tag.
func workload(apiVersion, kind, metadata, tag string) *unstructured.Unstructured {
	o := &unstructured.Unstructured{}
	text := fmt.Sprintf("{apiVersion: %s, kind: %s, metadata: {namespace: shop, %s}, "+
		"spec: {template: {spec: {containers: [{name: app, image: 'web:%s'}]}}}}", apiVersion, kind, metadata, tag)
	if err := yaml.Unmarshal([]byte(text), &o.Object); err != nil {
		panic(err)
	}
	return o
}

func deploymentWith(metadata, tag string) *unstructured.Unstructured {
	return workload("apps/v1", "Deployment", "name: web, "+metadata, tag)
}

func (c cluster) originOf(t *testing.T, w *unstructured.Unstructured) *origin.Origin {
	t.Helper()
	found, err := origin.Finder{Get: c.get, ArgoNamespaces: []string{"argocd"}, Now: now}.Find(t.Context(), w)
	NewWithT(t).Expect(err).NotTo(HaveOccurred())
	return found
}

// describeObstacle returns the cause and the resource for the tag 1.0.0, or "".
func (c cluster) describeObstacle(t *testing.T, w *unstructured.Unstructured) string {
	t.Helper()
	found, u := c.originOf(t, w), &candorv1alpha1.ImageUpdate{}
	NewWithT(t).Expect(found.Problem).NotTo(HaveOccurred())
	u.Spec.Image.Tag = "1.0.0"
	o := found.FindObstacle(u, []origin.Container{{Workload: w, Name: "app"}})
	if o == nil {
		return ""
	}
	return fmt.Sprint(o.Cause, " ", origin.Ref{Kind: o.Kind, Namespace: o.Namespace, Name: o.Name})
}

func recordedArgo(name string) cluster {
	return cluster{webApplication: gitopscrds.Recorded("application-" + name)}
}

func TestAFailedHydrationIsAnObstacle(t *testing.T) {
	for phase, want := range map[string]string{"Hydrating": "", "Hydrated": "", "Failed": "HydrationFailed " + webApplication} {
		c := cluster{webApplication: "{spec: {syncPolicy: {automated: {}}, sourceHydrator: {drySource: {repoURL: 'https://example.com/a/b'}}}, " +
			"status: {sourceHydrator: {currentOperation: {phase: " + phase + "}}, " + listsWeb + "}}"}
		NewWithT(t).Expect(c.describeObstacle(t, deploymentWith(tracked, "1.0.0"))).To(Equal(want), phase)
	}
}

// recordedParent has an Application with automated sync, whose parameter has the given tag.
func recordedParent(name, tag string) cluster {
	c := recordedArgo("synced").with(webApplication, "metadata:\n", "metadata:\n  labels: {argocd.argoproj.io/instance: root}\n")
	c[rootApplication] = gitopscrds.Recorded("parent-" + name)
	return c.with(webApplication, "  source:\n", "  source:\n    helm: {parameters: [{name: tag, value: "+tag+"}]}\n")
}

func recordedFlux(kustomization, release string) cluster {
	c := cluster{
		"GitRepository flux-system/web": "spec: {url: 'https://git.test/shop/deploy', ref: {branch: main}}",
		"HelmRepository shop/web":       "spec: {url: 'https://charts.test'}",
		webKustomization:                gitopscrds.Recorded("kustomization-" + kustomization),
		webRelease:                      gitopscrds.Recorded("release-" + cmp.Or(release, "ready")),
	}
	return c.with(webRelease, "metadata:\n", "metadata:\n  "+inKustomization+"\n")
}

func TestArgoCDsStateBecomesAnObstacle(t *testing.T) {
	const web, root, automated = " " + webApplication, " " + rootApplication, "automated: {}"
	old, updated := deploymentWith(tracked, "1.0.0"), deploymentWith(tracked, "1.0.1")
	stuck := updated.DeepCopy()
	stuck.Object["status"] = map[string]any{"conditions": []any{map[string]any{"type": "Progressing", "reason": "ProgressDeadlineExceeded"}}}
	manual := func(name string) cluster { return recordedArgo(name).with(webApplication, automated, "retry: {}") }
	running := func(c cluster, phase, retries string) cluster {
		return c.with(webApplication, "    phase: "+phase, "    phase: Running\n    retryCount: "+retries)
	}
	rolling := manual("synced").with(webApplication, "metadata:\n", "metadata:\n  ownerReferences: [{kind: ApplicationSet, name: web}]\n")
	rolling["ApplicationSet argocd/web"] = "spec: {strategy: {type: RollingSync}}"
	skipped := "metadata:\n  annotations: {argocd.argoproj.io/skip-reconcile: 'true'}\n"
	paused := func(c cluster) cluster {
		return c.with(webApplication, "\nstatus:\n", "\nstatus:\n  conditions: [{type: AutoSyncPausedWarning}]\n")
	}
	migration := workload("batch/v1", "Job", "name: migrate, "+hookOfWeb, "1.0.0")
	for name, c := range map[string]struct {
		cluster
		workload *unstructured.Unstructured
		want     string
	}{
		"automated sync":                  {recordedArgo("synced"), old, ""},
		"manual sync":                     {manual("synced"), old, "ManualSync" + web},
		"disabled sync":                   {recordedArgo("synced").with(webApplication, automated, "automated: {enabled: false}"), old, "ManualSync" + web},
		"a pending manual sync":           {manual("drifted"), old, "OutOfSync" + web},
		"a sync that hangs":               {running(recordedArgo("synced"), "Succeeded", "0").with(webApplication, "startedAt: '2026", "startedAt: '2025"), old, "Failed" + web},
		"a parent with a longer tag":      {recordedParent("manual", "11.0.0"), old, ""},
		"a running manual sync":           {running(manual("drifted"), "Succeeded", "0"), old, ""},
		"a rollout after a manual sync":   {manual("drifted"), updated, ""},
		"a rollout that does not end":     {recordedArgo("synced"), stuck, "Failed Deployment shop/web"},
		"an ApplicationSet that syncs":    {rolling, old, ""},
		"a rollback by hand":              {recordedArgo("drifted"), old, "OutOfSync" + web},
		"a rollback that Argo CD heals":   {recordedArgo("drifted").with(webApplication, automated, "automated: {selfHeal: true}"), old, ""},
		"a failed sync":                   {recordedArgo("failed"), old, "Failed" + web},
		"a failure that no longer counts": {recordedArgo("synced").with(webApplication, "    phase: Succeeded", "    phase: Failed"), old, ""},
		"a retry":                         {running(recordedArgo("failed"), "Failed", "2"), old, ""},
		"endless retries":                 {running(recordedArgo("failed"), "Failed", "6"), old, "Failed" + web},
		"no reconciliation":               {recordedArgo("synced").with(webApplication, "metadata:\n", skipped), old, "Suspended" + web},
		"a pause after a rollback":        {paused(recordedArgo("drifted")), old, "SyncPaused" + web},
		"a pause of a manual sync":        {paused(manual("drifted")), old, "OutOfSync" + web},
		"only a hook":                     {recordedArgo("hook"), migration, "OnlyHooks" + web},
		"a parent with the tag":           {recordedParent("manual", "1.0.0"), old, "ManualSync" + root},
		"a parent behind Git":             {recordedParent("out-of-sync", "1.0.0"), old, "OutOfSync" + root},
		"a parent without the tag":        {recordedParent("out-of-sync", "other"), old, ""},
	} {
		t.Run(name, func(t *testing.T) { NewWithT(t).Expect(c.describeObstacle(t, c.workload)).To(Equal(c.want)) })
	}
}

func TestARunningSyncDoesNotDeployAPullRequestThatIsOpen(t *testing.T) {
	c := recordedArgo("drifted").with(webApplication, "automated: {}", "retry: {}").with(webApplication, "    phase: Succeeded", "    phase: Running")
	w, u := deploymentWith(tracked, "1.0.0"), &candorv1alpha1.ImageUpdate{}
	u.Spec.Image.Tag = "1.0.0"
	u.Status.PullRequest = &candorv1alpha1.PullRequestStatus{State: candorv1alpha1.PullRequestOpen}
	NewWithT(t).Expect(c.originOf(t, w).FindObstacle(u, []origin.Container{{Workload: w, Name: "app"}})).
		To(HaveField("Cause", candorv1alpha1.ObstacleManualSync))
}

func TestFluxsStateBecomesAnObstacle(t *testing.T) {
	const kustomization, release = " " + webKustomization, " " + webRelease
	plain := deploymentWith(inKustomization, "1.0.0")
	old, updated := deploymentWith(inRelease, "1.0.0"), deploymentWith(inRelease, "1.0.1")
	const kustomizationEntry, releaseEntry = "shop_web_apps_Deployment", "shop_web_helm.toolkit.fluxcd.io_HelmRelease"
	waitingFor := func(dependency string) cluster {
		c := recordedFlux("failed", "").with(webKustomization, "spec:\n", "spec:\n  dependsOn: [{name: infra}]\n")
		if dependency != "" {
			c["Kustomization flux-system/infra"] = dependency
		}
		return c.with(webKustomization, "reason: ReconciliationFailed", "reason: DependencyNotReady")
	}
	unhealthy := func() cluster {
		return recordedFlux("failed", "").with(webKustomization, "reason: ReconciliationFailed", "reason: HealthCheckFailed")
	}
	waitingRelease := recordedFlux("ready", "").with(webRelease, "spec:\n", "spec:\n  dependsOn: [{name: db}]\n").
		with(webRelease, "reason: InstallSucceeded", "reason: DependencyNotReady").with(webRelease, "lastAttemptedGeneration: 1", "lastAttemptedGeneration: 0")
	waitingRelease["HelmRelease shop/db"] = gitopscrds.Recorded("release-suspended")
	cycle := "{spec: {dependsOn: [{name: web}]}, status: {conditions: [{type: Ready, status: 'False', reason: DependencyNotReady}]}}"
	retrying := recordedFlux("failed", "").with(webKustomization, "status: 'False'", "status: Unknown")
	for name, c := range map[string]struct {
		cluster
		workload *unstructured.Unstructured
		want     string
	}{
		"a ready release":                          {recordedFlux("ready", "ready"), old, ""},
		"a suspended release":                      {recordedFlux("ready", "suspended"), old, "Suspended" + release},
		"an upgrade in progress":                   {recordedFlux("ready", "upgrading"), updated, ""},
		"a failed upgrade":                         {recordedFlux("ready", "failed"), updated, "Failed" + release},
		"a rollback":                               {recordedFlux("ready", "rolled-back"), old, "RolledBack" + release},
		"a suspended parent":                       {recordedFlux("suspended", "").with(webKustomization, kustomizationEntry, releaseEntry), old, "Suspended" + kustomization},
		"a parent that has applied":                {recordedFlux("failed", "upgrading").with(webKustomization, kustomizationEntry, releaseEntry), updated, ""},
		"a suspended Kustomization":                {recordedFlux("suspended", ""), plain, "Suspended" + kustomization},
		"a failed Kustomization":                   {recordedFlux("failed", ""), plain, "Failed" + kustomization},
		"another unhealthy workload":               {unhealthy(), plain, ""},
		"a rollout beside that workload":           {unhealthy(), deploymentWith(inKustomization, "1.0.1"), ""},
		"an unhealthy StatefulSet":                 {unhealthy().with(webKustomization, "apps_Deployment", "apps_StatefulSet"), workload("apps/v1", "StatefulSet", "name: web, "+inKustomization, "1.0.1"), "Failed" + kustomization},
		"an unhealthy dependency":                  {waitingFor(unhealthy()[webKustomization]), plain, "Failed Kustomization flux-system/infra"},
		"a release that waits for a suspended one": {waitingRelease, old, "Suspended HelmRelease shop/db"},
		"a retry":                  {retrying, plain, "Failed" + kustomization},
		"a dependency in progress": {waitingFor(gitopscrds.Recorded("kustomization-ready")), plain, ""},
		"a failed dependency":      {waitingFor(gitopscrds.Recorded("kustomization-failed")), plain, "Failed Kustomization flux-system/infra"},
		"a missing dependency":     {waitingFor(""), plain, "Failed" + kustomization},
		"a cycle of dependencies":  {waitingFor(cycle), plain, ""},
	} {
		t.Run(name, func(t *testing.T) { NewWithT(t).Expect(c.describeObstacle(t, c.workload)).To(Equal(c.want)) })
	}
}

// condition returns an item of status.conditions that has had its status for the given time.
func condition(conditionType, status, reason string, age time.Duration) string {
	return fmt.Sprintf("{type: %s, status: '%s', reason: %s, lastTransitionTime: '%s'}", conditionType, status, reason, now.Add(-age).Format(time.RFC3339))
}

func TestAReleaseOrSourceThatStaysNotReadyIsAnObstacle(t *testing.T) {
	const charts, registry, brief, long = "HelmRepository shop/web", "OCIRepository shop/web", 9 * time.Minute, 10 * time.Minute
	ready, released := condition("Ready", "True", "Succeeded", long), condition("Released", "True", "InstallSucceeded", long)
	retrying, refused := condition("Ready", "Unknown", "Progressing", 0), condition("Released", "False", "UpgradeFailed", 0)
	notReady := func(reason string, age time.Duration) string { return condition("Ready", "False", reason, age) }
	status := func(failures int, conditions ...string) string {
		return fmt.Sprintf("status: {failures: %d, conditions: [%s]}", failures, strings.Join(conditions, ", "))
	}

	for name, test := range map[string]struct{ release, source, sourceStatus, want string }{
		"a refused upgrade":           {release: status(6, notReady("UpgradeFailed", 0), refused), want: "Failed " + webRelease},
		"its retry":                   {release: status(6, retrying, refused), want: "Failed " + webRelease},
		"its first retries":           {release: status(5, notReady("UpgradeFailed", brief), refused)},
		"a long wait for the retry":   {release: status(1, notReady("UpgradeFailed", long), refused), want: "Failed " + webRelease},
		"failures before a success":   {release: status(22, ready, released)},
		"progress after that success": {release: status(22, retrying, released)},
		"a slow upgrade":              {release: status(0, condition("Ready", "Unknown", "Progressing", long), released)},
		"a chart that is pulled":      {release: status(0, notReady("SourceNotReady", brief), released)},
		"a chart that stays missing":  {release: status(0, notReady("SourceNotReady", long), released), want: "NotReady " + webRelease},
		"an unknown reason":           {release: status(0, notReady("AddedNextYear", long), released), want: "NotReady " + webRelease},
		"a wait for a suspended one":  {release: status(0, notReady("DependencyNotReady", long), released), want: "Suspended HelmRelease shop/db"},

		"a registry's brief outage":        {status(0, ready), registry, status(0, notReady("PullFailed", brief)), ""},
		"a chart without a signature":      {status(0, notReady("SourceNotReady", long)), registry, status(0, notReady("VerificationError", long)), "NotReady " + registry},
		"an index that values do not need": {status(0, ready), charts, status(0, notReady("Failed", long)), ""},
	} {
		t.Run(name, func(t *testing.T) {
			chart := "chart: {spec: {chart: web, version: 2.3.0, sourceRef: {kind: HelmRepository, name: web}}}"
			if test.source == registry {
				chart = "chartRef: {kind: OCIRepository, name: web}"
			}

			c := recordedFlux("ready", "")
			c["HelmRelease shop/db"] = gitopscrds.Recorded("release-suspended")
			c[webRelease] = fmt.Sprintf("{metadata: {%s}, spec: {dependsOn: [{name: db}], %s}, %s}", inKustomization, chart, test.release)
			if test.source != "" {
				c[test.source] = "{spec: {url: 'https://charts.test/web', ref: {tag: 2.4.0}}, " + test.sourceStatus + "}"
			}

			w := deploymentWith("annotations: {meta.helm.sh/release-name: web}, "+inRelease, "1.0.0")
			NewWithT(t).Expect(c.describeObstacle(t, w)).To(Equal(test.want))
		})
	}
}

func TestASuspensionDoesNotOpenAnotherNamespacesSource(t *testing.T) {
	g, w := NewWithT(t), deploymentWith(inRelease, "1.0.0")
	c := recordedFlux("ready", "suspended").with(webRelease, "kind: HelmRepository\n", "kind: HelmRepository\n        namespace: charts\n")
	c["HelmRepository charts/web"] = c["HelmRepository shop/web"]
	g.Expect(c.originOf(t, w)).To(And(HaveField("Problem.Reason", "OriginNotConfirmed"), HaveField("Release", BeNil())))
	g.Expect(c.with(webRelease, "helmChart: shop/", "helmChart: charts/").originOf(t, w).Problem).NotTo(HaveOccurred())
}

func TestAHookBelongsToItsOrigin(t *testing.T) {
	g := NewWithT(t)
	job := func(metadata string) *unstructured.Unstructured {
		return workload("batch/v1", "Job", metadata, "1.0.0")
	}
	migration := job("name: migrate, " + hookOfWeb)
	g.Expect(recordedArgo("hook").originOf(t, migration)).To(And(HaveField("Name", "web"), HaveField("Problem", BeNil())))
	g.Expect(recordedFlux("ready", "").originOf(t, job("name: migrate, annotations: {helm.sh/hook: pre-upgrade}, "+inRelease))).
		To(And(HaveField("Kind", "HelmRelease"), HaveField("Problem", BeNil())))

	migration.SetNamespace("other")
	forged := recordedArgo("hook").with(webApplication, "namespace: shop\n    requiresPruning", "namespace: other\n    requiresPruning")
	g.Expect(forged.originOf(t, migration)).To(And(HaveField("Kind", ""), HaveField("Problem.Reason", "OriginNotConfirmed")))

	generated := recordedArgo("generated-hook")
	g.Expect(generated.originOf(t, job("generateName: migrate-, name: migrate-2bd013c-presync-1798706422, "+hookOfWeb)).Problem).NotTo(HaveOccurred())
	g.Expect(generated.originOf(t, job("generateName: migrate-, name: migrate-c33b0d7-presync-1798706361, "+hookOfWeb)).Problem).
		To(MatchError(ContainSubstring("earlier sync")))
}

func TestASuspendedSourceIsAnObstacleForTheChangesThatPassThroughIt(t *testing.T) {
	const git, charts = "GitRepository flux-system/web", "HelmRepository shop/web"
	suspended := func(source string) cluster {
		return recordedFlux("ready", "").with(source, "spec: {", "spec: {suspend: true, ")
	}
	g, plain, release := NewWithT(t), deploymentWith(inKustomization, "1.0.0"), deploymentWith(inRelease, "1.0.0")
	listed := suspended(git).with(webKustomization, "shop_web_helm.toolkit.fluxcd.io_HelmRelease", "shop_web_apps_Deployment")
	g.Expect(listed.describeObstacle(t, plain)).To(Equal("Suspended " + git))
	g.Expect(suspended(git).describeObstacle(t, release)).To(Equal("Suspended " + git))
	g.Expect(suspended(git).describeObstacle(t, deploymentWith(inRelease, "1.0.1"))).To(BeEmpty(), "the change has passed")

	found, u := suspended(charts).originOf(t, release), &candorv1alpha1.ImageUpdate{}
	u.Spec.Image.Tag = "0.0.1"
	g.Expect(found.FindObstacle(u, nil)).To(BeNil(), "a new value needs no new chart")
	u.Status.Proposal = &candorv1alpha1.Candidate{Chart: &candorv1alpha1.ChartUpdate{CurrentVersion: found.Release.Chart.Version}}
	g.Expect(found.FindObstacle(u, nil)).To(HaveField("Kind", "HelmRepository"))
}

func TestResourcesThatWaitForEachOtherAreVisitedOnce(t *testing.T) {
	const count = 10
	var references []string
	for i := range count {
		references = append(references, fmt.Sprintf("{name: part-%d}", i))
	}
	dependsOn := "dependsOn: [" + strings.Join(references, ", ") + "]"
	c := recordedFlux("failed", "").with(webKustomization, "spec:\n", "spec:\n  "+dependsOn+"\n").
		with(webKustomization, "reason: ReconciliationFailed", "reason: DependencyNotReady")
	for i := range count {
		c[fmt.Sprint("Kustomization flux-system/part-", i)] = "{spec: {" + dependsOn +
			"}, status: {conditions: [{type: Ready, status: 'False', reason: DependencyNotReady}]}}"
	}
	visits := 0
	get := func(ctx context.Context, kind schema.GroupVersionKind, namespace, name string) (*unstructured.Unstructured, error) {
		if strings.HasPrefix(name, "part-") {
			visits++
		}
		return c.get(ctx, kind, namespace, name)
	}
	g := NewWithT(t)
	_, err := origin.Finder{Get: get}.Find(t.Context(), deploymentWith(inKustomization, "1.0.0"))
	g.Expect(err).NotTo(HaveOccurred())
	g.Expect(visits).To(Equal(count))
}
