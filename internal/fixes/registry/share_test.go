// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package registry

import (
	"net/http"
	"net/http/httptest"
	"strings"
	"sync"
	"sync/atomic"
	"testing"
	"testing/synctest"
	"time"

	. "github.com/onsi/gomega"
	"k8s.io/utils/clock"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
)

func TestEqualCredentialsShareARequestButNotTheNameOfTheirSecret(t *testing.T) {
	secrets := []string{"east", "west", "north"}
	for status, wantLists := range map[int]int{http.StatusOK: 1, http.StatusForbidden: len(secrets)} {
		synctest.Test(t, func(t *testing.T) {
			g := NewWithT(t)
			var lists atomic.Int32
			c := NewClient(roundTrip(func(r *http.Request) (*http.Response, error) {
				w := httptest.NewRecorder()
				if strings.HasSuffix(r.URL.Path, "/tags/list") {
					lists.Add(1)
					time.Sleep(time.Second) // the other callers arrive meanwhile
					w.WriteHeader(status)
					_, _ = w.WriteString(`{"tags": ["1.0.0"]}`)
				}

				response := w.Result()
				response.Request = r
				return response, nil
			}), clock.RealClock{}, func(string) {})

			var callers sync.WaitGroup
			tags, errs := make([][]string, len(secrets)), make([]error, len(secrets))
			for i, name := range secrets {
				secret := PullSecret{name, []byte(`{"auths": {"registry.test": {"username": "a", "password": "b"}}}`)}
				repository, err := c.Open(t.Context(), candorv1alpha1.Artifact{Registry: "registry.test", Repository: "web"}, secret)
				g.Expect(err).NotTo(HaveOccurred())
				callers.Go(func() { tags[i], _, errs[i] = repository.ListTags(t.Context()) })
			}
			callers.Wait()

			g.Expect(lists.Load()).To(BeEquivalentTo(wantLists))
			for i, name := range secrets {
				if status == http.StatusOK {
					g.Expect(tags[i]).To(ConsistOf("1.0.0"))
				} else {
					g.Expect(errs[i]).To(MatchError(ContainSubstring("Secret " + name)))
				}
			}
		})
	}
}
