// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package merge

import (
	"testing"

	. "github.com/onsi/gomega"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/fixes/deployer"
	"github.com/candor-dev/candor/internal/fixes/manifest"
)

// deployedTwice adds another resource that deploys the same directory to another namespace. differ then changes its ImageUpdate.
func deployedTwice(differ ...event) change {
	return func(f *fixture) {
		twin := func(u *candorv1alpha1.ImageUpdate) {
			u.Status.Origin = f.Update.Status.Origin.DeepCopy()
			u.Status.Origin.Name = "twin"
		}
		elsewhere(append([]event{twin}, differ...)...)(f)
	}
}

func origin(edit func(*candorv1alpha1.Origin)) event {
	return func(u *candorv1alpha1.ImageUpdate) { edit(u.Status.Origin) }
}

func files(names ...string) change {
	return func(f *fixture) {
		f.edit.Places = nil
		for _, name := range names {
			f.edit.Places = append(f.edit.Places, manifest.Place{File: name})
		}
	}
}

func TestRiskOfReturnsTheGravestRisk(t *testing.T) {
	type o = candorv1alpha1.Origin
	inDirectory := func(path string) change { return own(origin(func(o *o) { o.Path = path })) }
	withoutOrigin := func(u *candorv1alpha1.ImageUpdate) { u.Status.Origin = nil }

	for want, cases := range map[candorv1alpha1.EditRisk]map[string]change{
		candorv1alpha1.RiskUnverified: {
			"the diff is cut off":         func(f *fixture) { f.edit.IsDiffComplete = false },
			"it also has all other risks": all(workloads(database, worker), deployedTwice(), func(f *fixture) { f.edit.IsVerified = false }),
		},
		candorv1alpha1.RiskOtherNamespaces: {
			"a database in another namespace":       workloads(manifest.Workload{Namespace: "mail", HasClaim: true}),
			"a directory is deployed twice":         deployedTwice(),
			"the root is deployed twice":            all(inDirectory(""), deployedTwice()),
			"the root is written as a dot":          all(inDirectory("."), deployedTwice()),
			"the directory has a dot and a slash":   all(inDirectory("./apps/"), deployedTwice()),
			"the twin has the same name, elsewhere": deployedTwice(origin(func(o *o) { o.Namespace, o.Name = "mail", production })),
			"one of two files is in that directory": all(deployedTwice(), files("values/shop.yaml", "apps/"+production+"/values.yaml")),
		},
		candorv1alpha1.RiskOtherClusters: {
			"the name ends a word":         inStagingCluster("test", "apps/latest/web.yaml"),
			"one of two files lacks it":    all(inStagingCluster("dev", ""), files("dev/web.yaml", "base/web.yaml")),
			"the path has only half of it": inStagingCluster("eu-staging", "clusters/eu/web.yaml"),
		},
		candorv1alpha1.RiskVolumeClaim: {"another workload has no probe": workloads(worker, database)},
		candorv1alpha1.RiskNoProbe:     {"the rendering shows no workload": workloads(), "a Job": workloads(manifest.Workload{Kind: "Job"})},
		candorv1alpha1.RiskNone: {
			"the manifest names the own namespace": workloads(manifest.Workload{Namespace: production, HasProbe: true}),
			"the file is named after the cluster":  inStagingCluster("EU-Staging", "values/web.eu_staging.yaml"),
			"the branch is named after it":         all(inStagingCluster("dev", "web.yaml"), func(f *fixture) { f.edit.Base = "env/dev" }),

			"each Application has its own values file": all(deployedTwice(), func(f *fixture) { f.edit.ValuesFiles = []string{f.edit.Places[0].File} }),
			"the file is beside the directory":         all(deployedTwice(), files("apps/"+production+"-values/web.yaml")),
			"the twin has another directory":           deployedTwice(origin(func(o *o) { o.Path = "apps/mail" })),
			"the twin has another branch":              deployedTwice(origin(func(o *o) { o.Branch = "next" })),
			"the twin is of another kind":              deployedTwice(origin(func(o *o) { o.Kind = deployer.KindHelmRelease })),
			"the twin is the same resource":            deployedTwice(origin(func(o *o) { o.Name = production })),
			"the twin deploys to the same namespace":   deployedTwice(func(u *candorv1alpha1.ImageUpdate) { u.Namespace = production }),
			"the twin has no origin":                   deployedTwice(withoutOrigin),
			"the update has no origin":                 all(deployedTwice(), own(withoutOrigin)),
			"neither origin is in Git":                 all(own(origin(func(o *o) { o.Repository = "" })), deployedTwice()),
			"two releases have one chart":              all(own(origin(func(o *o) { o.Chart = "store" })), deployedTwice()),
			"two HelmReleases are in one directory":    all(own(origin(func(o *o) { o.Kind = deployer.KindHelmRelease })), deployedTwice()),
		},
	} {
		for name, change := range cases {
			t.Run(name, func(t *testing.T) {
				f := newFixture(change)
				NewWithT(t).Expect(RiskOf(f.Facts, f.edit)).To(Equal(want))
			})
		}
	}
}
