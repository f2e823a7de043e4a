// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package chartsource

import (
	"net/http"
	"testing"

	. "github.com/onsi/gomega"
	"k8s.io/utils/clock"

	"github.com/candor-dev/candor/internal/fixes/charts"
	"github.com/candor-dev/candor/internal/fixes/imageupdate"
	"github.com/candor-dev/candor/internal/fixes/origin"
	"github.com/candor-dev/candor/internal/fixes/registry"
	"github.com/candor-dev/candor/internal/fixes/render"
	"github.com/candor-dev/candor/test/fakes/chartserver"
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

func TestANewRetryValueDownloadsABadArchiveAgain(t *testing.T) {
	g, server, chart := NewWithT(t), chartserver.Start(), chartserver.Chart{Name: "web", Version: "1.0.0"}
	defer server.Close()
	server.Add(chart)
	server.SetFile("web-1.0.0.tgz", []byte("truncated"))
	tags := registry.NewClient(http.DefaultTransport, clock.RealClock{}, func(string) {})
	opener := Opener{Charts: charts.NewClient(http.DefaultClient, tags, clock.RealClock{})}
	fetch := func(retry string) ([]byte, error) {
		return opener.Fetcher(nil, &imageupdate.Settings{}, retry)(t.Context(), render.Chart{Repository: server.URL, Name: "web", Version: "1.0.0"})
	}
	g.Expect(fetch("")).Error().To(HaveOccurred())
	server.SetFile("web-1.0.0.tgz", chart.Archive())
	g.Expect(fetch("")).Error().To(HaveOccurred(), "the refusal is remembered")
	g.Expect(fetch("now")).To(Equal(chart.Archive()))
}
