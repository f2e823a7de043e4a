// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package chartsource

import (
	"testing"

	. "github.com/onsi/gomega"

	"github.com/candor-dev/candor/internal/fixes/origin"
	"github.com/candor-dev/candor/internal/fixes/render"
)

func TestAnOriginsSecretIsOnlyForItsOwnRepository(t *testing.T) {
	g, own := NewWithT(t), render.Chart{Repository: "https://charts.example.com/"}
	o := &origin.Origin{Ref: origin.Ref{Namespace: "shop"}, Release: &origin.Release{Chart: origin.Chart{
		Repository: "https://charts.example.com", Secret: origin.Ref{Namespace: "shop", Name: "charts"},
	}}}
	g.Expect(hasSecretFor(o, own)).To(BeTrue())
	g.Expect(hasSecretFor(o, render.Chart{Repository: "https://other.example.com"})).To(BeFalse())
	o.Release.Chart.Secret.Namespace = "billing"
	g.Expect(hasSecretFor(o, own)).To(BeFalse(), "Flux has not accepted the reference")
	o.Release.Chart.Deployed = "1.0.0"
	g.Expect(hasSecretFor(o, own)).To(BeTrue())
}
