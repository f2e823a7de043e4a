// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package main

import (
	"cmp"
	"context"
	"crypto/sha256"
	"errors"
	"fmt"
	"math/rand/v2"
	"slices"
	"strings"
	"time"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/apimachinery/pkg/util/sets"
	"sigs.k8s.io/controller-runtime/pkg/client"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/findings/history"
	"github.com/candor-dev/candor/test/support/builder"
)

const (
	// quarterDays is the length of the history, and scanDays is the time between two scans.
	quarterDays, scanDays = 93, 3
	// maxAdvisoryDays is the age of the oldest vulnerability.
	maxAdvisoryDays = 150
)

// service is a made-up workload whose team rebuilds its image at regular intervals.
type service struct {
	namespace, name, repository string
	packages                    []string
	// rebuildDays is the time between two builds. The last build was lastBuild days ago.
	rebuildDays, lastBuild int
}

var services = []service{
	{"shop", "storefront", "shop/storefront", []string{"openssl", "libxml2", "curl"}, 15, 3},
	{"shop", "cart", "shop/cart", []string{"openssl", "musl", "busybox"}, 9, 6},
	{"shop", "catalog", "shop/catalog", []string{"zlib", "libxml2", "expat", "curl"}, 27, 18},
	{"payments", "checkout", "payments/checkout", []string{"openssl", "zlib", "musl"}, 6, 0},
	{"payments", "ledger", "payments/ledger", []string{"openssl", "sqlite-libs", "expat", "busybox"}, 42, 39},
	{"platform", "gateway", "platform/gateway", []string{"openssl", "zlib", "curl", "musl"}, 21, 12},
	{"platform", "edge-gateway", "platform/gateway", []string{"openssl", "zlib", "curl", "musl"}, 21, 12},
	{"platform", "reporting", "platform/reporting", []string{"sqlite-libs", "libxml2", "busybox"}, 60, 51},
}

// packagingDays is the time until a base image has the fix for a less severe vulnerability.
var packagingDays = map[string]int{"HIGH": 6, "MEDIUM": 18, "LOW": 33}

// advisory is a made-up vulnerability that was published some days ago.
type advisory struct {
	id, severity, pkg string
	daysAgo           int
	hasFix            bool
}

// listAdvisories returns the same advisories on every call, oldest first.
func listAdvisories() []advisory {
	random := rand.New(rand.NewPCG(1, 7))
	packages := []string{"openssl", "libxml2", "curl", "musl", "busybox", "zlib", "expat", "sqlite-libs"}
	severities := []string{"CRITICAL", "HIGH", "HIGH", "HIGH", "MEDIUM", "MEDIUM", "MEDIUM", "MEDIUM", "LOW", "LOW"}
	var all []advisory
	for daysAgo := maxAdvisoryDays; daysAgo >= 0; daysAgo-- {
		for range random.IntN(4) {
			a := advisory{fmt.Sprint("CVE-2026-", 91000+len(all)), severities[random.IntN(10)], packages[random.IntN(8)], daysAgo, true}
			a.hasFix = a.severity == "CRITICAL" || random.IntN(12) > 0
			all = append(all, a)
		}
	}
	return append(all, advisory{newCVE, "CRITICAL", "zlib", 2, true})
}

// scan returns the tag that the service ran some days ago, and the vulnerabilities that were known then.
func (s service) scan(daysAgo int) (tag string, entries []any) {
	built := s.lastBuild
	for built < daysAgo {
		built += s.rebuildDays
	}
	version := func(daysAgo int) string { return fmt.Sprintf("3.%d.%d-r0", (300-daysAgo)/30, (300-daysAgo)%30) }
	for _, a := range listAdvisories() {
		packaged := a.daysAgo - packagingDays[a.severity]
		switch {
		case a.daysAgo < daysAgo || !slices.Contains(s.packages, a.pkg):
		case !a.hasFix:
			entries = append(entries, vulnerability(a.id, a.severity, a.pkg, version(built), ""))
		case packaged < built:
			entries = append(entries, vulnerability(a.id, a.severity, a.pkg, version(built), version(packaged)))
		}
	}
	return fmt.Sprintf("2.%d.0", (300-built)/s.rebuildDays), entries
}

// replayQuarter sets the manager's clock back, and lets the manager record three months of scans in other namespaces than the tour's.
func (d *demo) replayQuarter(ctx context.Context) error {
	// The clock is about to go back, and must not date production's fix.
	if err := d.waitForFindings(ctx, "production's Finding to be resolved", len(workloads)+1, isFixed); err != nil {
		return err
	}

	namespaces := sets.New[string]()
	for _, s := range services {
		namespaces.Insert(s.namespace)
	}
	for name := range namespaces {
		policy := builder.Policy(name, "default", []string{"trivy"}, func(p *candorv1alpha1.SignalPolicy) {
			p.Spec.MinSeverity = candorv1alpha1.SeverityLow
			p.Spec.Explanations = &candorv1alpha1.ExplanationPolicy{Mode: candorv1alpha1.ExplanationModeDisabled}
			p.Spec.Deadlines = &candorv1alpha1.Deadlines{
				ExploitedDays: 3, CriticalDays: 14, HighDays: 30, MediumDays: 60, LowDays: 90, StartWhen: "FixAvailable",
			}
		})
		if err := errors.Join(
			d.cluster.Client.Create(ctx, &corev1.Namespace{ObjectMeta: metav1.ObjectMeta{Name: name}}), d.cluster.Client.Create(ctx, policy),
		); err != nil {
			return err
		}
	}
	if err := d.publishServices(); err != nil {
		return err
	}
	for daysAgo := quarterDays; daysAgo >= 0; daysAgo -= scanDays {
		d.clock.setLag(time.Duration(daysAgo) * day)
		if err := d.scanServices(ctx, daysAgo); err != nil {
			return err
		}
	}
	settings := client.RawPatch(types.MergePatchType, []byte(`{"spec":{"explanations":{"mode":"Active"}}}`))
	for name := range namespaces {
		if err := d.cluster.Client.Patch(ctx, builder.Policy(name, "default", nil), settings); err != nil {
			return err
		}
	}
	if err := d.addExceptions(ctx); err != nil {
		return err
	}
	if err := d.proposeUpdates(ctx, sets.List(namespaces)); err != nil {
		return err
	}
	return d.waitUntilQuiet(ctx, 0) // the page must not show times in the future
}

// scanServices writes a report for each service, and waits until the Findings have recorded them.
func (d *demo) scanServices(ctx context.Context, daysAgo int) error {
	expected := map[string]sets.Set[string]{}
	for _, s := range services {
		tag, entries := s.scan(daysAgo)
		expected[s.name] = sets.New[string]()
		for _, e := range entries {
			expected[s.name].Insert(e.(map[string]any)["vulnerabilityID"].(string))
		}
		report := builder.VulnerabilityReport(s.namespace, "ReplicaSet", s.name+"-1", "app", append([]any{}, entries...),
			builder.UpdatedAt(d.clock.Now()))
		body := report.Object["report"].(map[string]any)
		image := registryHost + "/" + s.repository + ":" + tag
		digest := cmp.Or(d.images[image].Digest, fmt.Sprintf("sha256:%x", sha256.Sum256([]byte(image)))) // the registry lacks the earlier builds
		body["registry"] = map[string]any{"server": registryHost}
		body["artifact"] = map[string]any{"repository": s.repository, "tag": tag, "digest": digest}
		if isLastScan := daysAgo < scanDays; isLastScan {
			container := corev1.Container{Name: "app", Image: image}
			if _, err := d.createPod(ctx, s.namespace, s.name+"-1", container); err != nil {
				return err
			}
		}
		if daysAgo < quarterDays {
			if err := d.cluster.Client.Patch(ctx, report, client.Merge); err != nil {
				return err
			}
			continue
		}
		deployment := builder.Deployment(s.namespace, s.name)
		deployment.Spec.Template.Spec.Containers[0].Name = "app"
		err := d.cluster.Client.Create(ctx, deployment)
		revision := builder.ReplicaSet(deployment, s.namespace, s.name+"-1", 1)
		revision.Spec.Template.Spec.Containers[0].Name = "app"
		if err := errors.Join(err, d.cluster.Client.Create(ctx, revision), d.cluster.Client.Create(ctx, report)); err != nil {
			return err
		}
	}
	return d.waitForFindings(ctx, fmt.Sprintf("the scans of %d days ago", daysAgo), len(services), func(f candorv1alpha1.Finding) bool {
		recorded := sets.New[string]()
		for _, item := range history.OpenEntries(f.Spec.History) {
			recorded.Insert(item.ID)
		}
		return f.Namespace != team && recorded.Equal(expected[f.Spec.Source.Name]) && f.Status.VerificationOutcome != ""
	})
}

func (d *demo) addExceptions(ctx context.Context) error {
	inDays := func(days int) *metav1.Time { return new(metav1.NewTime(d.clock.Now().AddDate(0, 0, days))) }
	var err error
	for name, spec := range map[string]candorv1alpha1.SuppressionSpec{
		"payments/ledger-busybox": {
			Packages: []string{"busybox"}, Workload: &candorv1alpha1.WorkloadReference{Kind: "Deployment", Name: "ledger"},
			Category: candorv1alpha1.CategoryNotAffected, Reason: "The container never runs a shell.", ExpiresAt: inDays(9),
		},
		"shop/openssl-without-fix": {
			Packages: []string{"openssl"}, UntilFixAvailable: true, Category: candorv1alpha1.CategoryAcceptedRisk,
			Reason: "The gateway terminates TLS for the shop.", ExpiresAt: inDays(60),
		},
	} {
		namespace, name, _ := strings.Cut(name, "/")
		err = errors.Join(err, d.cluster.Client.Create(ctx, &candorv1alpha1.Suppression{
			ObjectMeta: metav1.ObjectMeta{Namespace: namespace, Name: name}, Spec: spec,
		}))
	}
	return err
}
