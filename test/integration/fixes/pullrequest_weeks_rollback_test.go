// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package fixes_test

import (
	"context"
	"encoding/json"
	"fmt"
	"slices"
	"time"

	. "github.com/onsi/gomega"
	"k8s.io/apimachinery/pkg/util/sets"
)

// These parts of the simulated weeks play the rollbacks that no pull request names.

const inheritingOverlay = "resources: [../base]\n"

func (w *weeks) startEnvironments(ctx context.Context) {
	shop := newProduct("shop")
	environment := func(name string) *service {
		return &service{
			team: w.join(ctx), product: shop, manifest: "shop/base/app.yaml", overlay: "shop/" + name + "/kustomization.yaml",
			takenBack: sets.New[string](),
		}
	}
	w.staging, w.production = environment("staging"), environment("production")

	first := w.publish(w.staging)
	w.git.Commit("main", map[string]string{
		w.staging.manifest: statefulSetWith(first.Artifact), "shop/base/kustomization.yaml": "resources: [app.yaml]\n",
		w.staging.overlay: inheritingOverlay, w.production.overlay: inheritingOverlay,
	})
	for name, s := range map[string]*service{"staging": w.staging, "production": w.production} {
		s.running = first
		s.deployPathWithArgo(ctx, w.git, first.Artifact, "shop/"+name)
	}
}

// tryAndGoBack lets a person deploy a fix with a commit of their own. It breaks the application, and they go back, sometimes only after
// Candor has deleted the ImageUpdate.
func (w *weeks) tryAndGoBack(ctx context.Context, s *service, goBack func(earlier string)) {
	w.discloseAndFix(ctx, s)
	w.pass(ctx, 7*time.Hour)
	w.pass(ctx, pollTime)

	earlier := s.running.Tag
	w.setTag(s, s.newest())
	w.pass(ctx, pollTime)
	for range 2 {
		w.pass(ctx, time.Duration(1+w.random.IntN(2)*24)*time.Hour)
	}

	goBack(earlier)
	w.pass(ctx, pollTime)
	w.pass(ctx, pollTime)
}

// playOwnCommit lets a person revert their own commit, which no pull request names.
func (w *weeks) playOwnCommit(ctx context.Context) {
	s := w.services[w.random.IntN(len(w.services))]
	s.objection = "rollback with a commit"
	w.tryAndGoBack(ctx, s, func(earlier string) { w.setTag(s, earlier) })
	w.followAdvice(ctx)

	w.discloseAndFix(ctx, s)
	w.pass(ctx, 24*time.Hour)
	w.pass(ctx, pollTime)
	Expect(w.listOpen(s)).To(HaveLen(1), "the later version gets a pull request")
	w.followAdvice(ctx)

	w.updateByHand(s)
	w.pass(ctx, pollTime)
}

// playEnvironments updates the base, which breaks production. The person on call sets the old tag in its overlay.
func (w *weeks) playEnvironments(ctx context.Context) {
	s := w.production
	s.objection = "rollback in an overlay"
	w.tryAndGoBack(ctx, s, func(earlier string) {
		pin := fmt.Sprintf("images:\n- name: %s/shop\n  newTag: %s\n", s.running.Registry, earlier)
		w.git.Commit("main", map[string]string{s.overlay: inheritingOverlay + pin})
	})
	w.followAdvice(ctx)

	w.discloseAndFix(ctx, s)
	w.pass(ctx, 24*time.Hour)
	w.pass(ctx, pollTime)
	Expect(w.listOpen(s)).To(HaveLen(2), "the base and the overlay each get a pull request for the later version")
	w.followAdvice(ctx)

	w.git.Commit("main", map[string]string{s.overlay: inheritingOverlay})
	w.setTag(s, s.newest())
	s.objection = ""
	w.pass(ctx, pollTime)
}

// verifyAdvice checks that no output recommends a version that a person has taken back. rows is the JSON output of updates.
func (w *weeks) verifyAdvice(ctx context.Context, rows string) {
	var updates struct {
		Items []struct {
			Version, State string
			Namespaces     []string
		}
	}
	Expect(json.Unmarshal([]byte(rows), &updates)).To(Succeed())

	for _, s := range w.listWorkloads() {
		for _, row := range updates.Items {
			if !slices.Contains(row.Namespaces, s.name) || !s.takenBack.Has(row.Version) {
				continue
			}

			w.counts["advice after a rollback"]++
			Expect(row.State).To(Equal("Declined"), "%s went back from %s", s.image, row.Version)
			Expect(runPlugin(ctx, "fix", "statefulset/"+s.image, "-n", s.name)).To(
				And(MatchRegexp(`went\s+back\s+from`), Not(MatchRegexp(`Merge|Deploy the`))))
		}

		for _, p := range w.listOpen(s) {
			Expect(s.takenBack).NotTo(HaveKey(w.tagIn(p.Branch, s)), "pull request %d", p.Number)
		}
	}
}
