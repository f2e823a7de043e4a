// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package registry

import (
	"fmt"
	"net/http"
	"strings"
	"testing"

	. "github.com/onsi/gomega"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/test/fakes/registryserver"
)

// onlyHost fails the test instead of sending a request to another host.
type onlyHost struct {
	t    *testing.T
	host string
}

func (o onlyHost) RoundTrip(r *http.Request) (*http.Response, error) {
	if r.URL.Host != o.host {
		o.t.Errorf("a request for %s", r.URL)
		return nil, http.ErrNotSupported
	}
	return http.DefaultTransport.RoundTrip(r)
}

func addNumberedTags(server *registryserver.Server, count int) []string {
	tags := make([]string, count)
	for i := range tags {
		tags[i] = fmt.Sprintf("1.0.%04d", i)
	}
	server.AddTags("web", tags...)
	return append([]string{"1.0.0"}, tags...)
}

func TestTheListIsCompleteWhateverTheLinkToTheNextPage(t *testing.T) {
	for name, paging := range map[string]registryserver.Paging{
		"a correct link": registryserver.CorrectLink, "Artifactory": registryserver.Artifactory, "a connector of Nexus": registryserver.NexusConnector,
		"Nexus behind a proxy": registryserver.NexusBehindProxy, "a group of Nexus": registryserver.NexusGroup,
	} {
		for count, requests := range map[int]int{999: 1, 1000: 2, 2000: 2, 2500: 3} {
			if paging == registryserver.NexusGroup {
				requests = min(requests, 2)
			}
			t.Run(fmt.Sprint(name, " with ", count), func(t *testing.T) {
				g := NewWithT(t)
				server, c, _ := setUp(t)
				server.Paging, c.transport = paging, onlyHost{t, server.Host}
				tags := addNumberedTags(server, count-1)
				for range 2 {
					g.Expect(listTags(t, c, server, nil)).To(Equal(tags))
					g.Expect(server.Requests()).To(Equal(1+requests), "one ping, and the pages")
				}
			})
		}
	}
}

func TestAnIncompleteListIsAnError(t *testing.T) {
	for _, paging := range []registryserver.Paging{registryserver.Artifactory, registryserver.NexusGroup} {
		server, c, _ := setUp(t)
		server.Paging = paging
		addNumberedTags(server, 1200)
		server.Intercept(func(w http.ResponseWriter, r *http.Request) bool {
			isLaterPage := strings.HasSuffix(r.URL.Path, "/tags/list") && r.URL.RawQuery != "n=1000"
			if isLaterPage {
				w.WriteHeader(http.StatusNotFound)
			}
			return isLaterPage
		})
		for range 3 {
			NewWithT(t).Expect(listTags(t, c, server, nil)).Error().To(And(
				HaveField("Reason", candorv1alpha1.ReasonRegistryUnavailable), MatchError(MatchRegexp("cannot list all tags.*HTTP 404 for page 2"))))
		}
	}
}

func TestAListThatIsAlwaysCutOffIsAnError(t *testing.T) {
	server, c, _ := setUp(t)
	server.Paging = registryserver.NexusGroup
	addNumberedTags(server, 1200)
	server.Intercept(func(w http.ResponseWriter, r *http.Request) bool {
		isUnsized := strings.HasSuffix(r.URL.Path, "/tags/list") && r.URL.RawQuery == ""
		if isUnsized {
			_, _ = fmt.Fprint(w, `{"tags": ["1.0.0"]}`)
		}
		return isUnsized
	})
	for range 3 {
		NewWithT(t).Expect(listTags(t, c, server, nil)).Error().To(MatchError(ContainSubstring("cuts the list off")))
	}
}
