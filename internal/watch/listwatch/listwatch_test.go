// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package listwatch

import (
	"errors"
	"fmt"
	"net/http"
	"net/http/httptest"
	"strings"
	"sync/atomic"
	"testing"

	. "github.com/onsi/gomega"
	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"k8s.io/apimachinery/pkg/util/json"
	"k8s.io/apimachinery/pkg/watch"
	"k8s.io/client-go/rest"
	toolscache "k8s.io/client-go/tools/cache"

	"github.com/candor-dev/candor/internal/formats/sparse"
	"github.com/candor-dev/candor/test/support/golden"
)

const (
	listTemplate  = `{"kind":"ThingList","apiVersion":"x.y/v1","metadata":{"resourceVersion":"7","continue":"%s"},"items":[%s]}`
	expiredStatus = `{"kind":"Status","apiVersion":"v1","status":"Failure","reason":"Expired","code":410,"message":"too old"}`
)

var thingKind = schema.GroupVersionKind{Group: "x.y", Version: "v1", Kind: "Thing"}

func thingJSON(name string) string {
	return fmt.Sprintf(`{"metadata":{"name":%q,"managedFields":[{"manager":"m"}]},"spec":{"kept":"k","prose":"long"}}`, name)
}

// newSource returns a Source that sends its requests to handler.
func newSource(t *testing.T, handler http.HandlerFunc, transform func(any) (any, error)) *Source {
	t.Helper()
	server := httptest.NewServer(handler)
	t.Cleanup(server.Close)
	if transform == nil {
		transform = func(object any) (any, error) { return object, nil }
	}
	s, err := New(&rest.Config{Host: server.URL}, server.Client(), thingKind.GroupVersion().WithResource("things"),
		Unstructured(thingKind, []string{"spec.kept"}), transform)
	NewWithT(t).Expect(err).NotTo(HaveOccurred())
	return s
}

// respondInOrder returns a handler that records the URL of each request and responds with the next body.
func respondInOrder(requests *[]string, bodies ...string) http.HandlerFunc {
	return func(w http.ResponseWriter, r *http.Request) {
		*requests = append(*requests, r.URL.String())
		body := bodies[len(*requests)-1]
		w.Header().Set("Content-Type", "application/json")
		if body == expiredStatus {
			w.WriteHeader(http.StatusGone)
		}
		_, _ = w.Write([]byte(body))
	}
}

func itemNames(g Gomega, list runtime.Object) []string {
	items, err := meta.ExtractList(list)
	g.Expect(err).NotTo(HaveOccurred())
	var found []string
	for _, item := range items {
		found = append(found, item.(*unstructured.Unstructured).GetName())
	}
	return found
}

func TestInformerSyncsWithAStreamingList(t *testing.T) {
	g := NewWithT(t)
	s := newSource(t, func(w http.ResponseWriter, r *http.Request) {
		if query := r.URL.Query(); query.Get("watch") != "true" || query.Get("sendInitialEvents") != "true" {
			t.Errorf("expected a streaming list, got %s", r.URL)
			return
		}
		_, _ = fmt.Fprintln(w, `{"type":"ADDED","object":`+thingJSON("a")+`}`)
		_, _ = fmt.Fprintln(w, `{"type":"BOOKMARK","object":{"metadata":{"resourceVersion":"7","annotations":{"k8s.io/initial-events-end":"true"}}}}`)
		w.(http.Flusher).Flush()
		<-r.Context().Done()
	}, func(object any) (any, error) {
		object.(*unstructured.Unstructured).SetName("transformed")
		return object, nil
	})
	informer := s.Informer(nil, &unstructured.Unstructured{}, 0, toolscache.Indexers{})
	go informer.RunWithContext(t.Context())
	g.Eventually(informer.HasSynced, "10s").Should(BeTrue())
	g.Expect(informer.GetStore().ListKeys()).To(ConsistOf("transformed"))
}

func TestListIsPaginatedAndTransformed(t *testing.T) {
	g, requests := NewWithT(t), []string{}
	s := newSource(t, respondInOrder(&requests, fmt.Sprintf(listTemplate, "next", thingJSON("a")+","+thingJSON("b")), fmt.Sprintf(listTemplate, "", thingJSON("c"))), nil)
	list, err := s.ListWithContext(t.Context(), metav1.ListOptions{ResourceVersion: "0"})
	g.Expect(err).NotTo(HaveOccurred())
	g.Expect(requests).To(Equal([]string{"/apis/x.y/v1/things?limit=500", "/apis/x.y/v1/things?continue=next&limit=500"}))
	g.Expect(itemNames(g, list)).To(Equal([]string{"a", "b", "c"}))
	accessor, err := meta.ListAccessor(list)
	g.Expect(err).NotTo(HaveOccurred())
	g.Expect(accessor.GetResourceVersion()).To(Equal("7"))
	items, err := meta.ExtractList(list)
	g.Expect(err).NotTo(HaveOccurred())
	g.Expect(items[0].(*unstructured.Unstructured).Object).To(Equal(map[string]any{
		"apiVersion": "x.y/v1", "kind": "Thing", "metadata": map[string]any{"name": "a"}, "spec": map[string]any{"kept": "k"},
	}))
}

func TestExpiredContinueTokenCausesAFullList(t *testing.T) {
	g, requests := NewWithT(t), []string{}
	s := newSource(t, respondInOrder(&requests, fmt.Sprintf(listTemplate, "next", thingJSON("a")), expiredStatus, fmt.Sprintf(listTemplate, "", thingJSON("a")+","+thingJSON("b"))), nil)
	list, err := s.ListWithContext(t.Context(), metav1.ListOptions{})
	g.Expect(err).NotTo(HaveOccurred())
	g.Expect(requests).To(HaveLen(3))
	g.Expect(requests[2]).NotTo(ContainSubstring("continue"))
	g.Expect(itemNames(g, list)).To(Equal([]string{"a", "b"}))
}

func TestInvalidListsAreErrors(t *testing.T) {
	complete := fmt.Sprintf(listTemplate, "", thingJSON("a"))
	for name, test := range map[string]struct {
		body         string
		transformErr error
	}{
		"truncated response":          {complete[:len(complete)-20], nil},
		"string instead of an object": {fmt.Sprintf(listTemplate, "", `"a"`), nil},
		"another kind":                {`{"kind":"Status","metadata":{}}`, nil},
		"object instead of a list":    {`{"items":{}}`, nil},
		"transform function fails":    {complete, errors.New("transform failed")},
	} {
		t.Run(name, func(t *testing.T) {
			requests := []string{}
			s := newSource(t, respondInOrder(&requests, test.body), func(object any) (any, error) { return object, test.transformErr })
			_, err := s.ListWithContext(t.Context(), metav1.ListOptions{})
			NewWithT(t).Expect(err).To(HaveOccurred())
			message, _, _ := strings.Cut(err.Error(), " within ") // the rest depends on the JSON library
			NewWithT(t).Expect(strings.Replace(message, "jsontext: ", "", 1)).To(golden.Message(t))
		})
	}
}

func TestAPIErrorsKeepTheirReason(t *testing.T) {
	g := NewWithT(t)
	s := newSource(t, func(w http.ResponseWriter, _ *http.Request) {
		w.Header().Set("Content-Type", "application/json")
		w.WriteHeader(http.StatusForbidden)
		_, _ = w.Write([]byte(`{"kind":"Status","apiVersion":"v1","status":"Failure","reason":"Forbidden","code":403,"message":"no"}`))
	}, nil)
	_, err := s.ListWithContext(t.Context(), metav1.ListOptions{})
	g.Expect(apierrors.IsForbidden(err)).To(BeTrue(), "%v", err)
	_, err = s.WatchWithContext(t.Context(), metav1.ListOptions{})
	g.Expect(apierrors.IsForbidden(err)).To(BeTrue(), "%v", err)
}

func TestWatchTransformsObjects(t *testing.T) {
	g, requests := NewWithT(t), []string{}
	s := newSource(t, respondInOrder(&requests, strings.Join([]string{
		`{"type":"ADDED","object":` + thingJSON("a") + `}`,
		`{"object":` + thingJSON("b") + `,"type":"DELETED"}`,
		`{"type":"BOOKMARK","object":{"metadata":{"resourceVersion":"9"}}}`,
		`{"type":"ERROR","object":` + expiredStatus + `}`,
	}, "\n")), nil)
	w, err := s.WatchWithContext(t.Context(), metav1.ListOptions{ResourceVersion: "7"})
	g.Expect(err).NotTo(HaveOccurred())
	defer w.Stop()
	var got []watch.Event
	for e := range w.ResultChan() {
		got = append(got, e)
	}
	g.Expect(requests).To(Equal([]string{"/apis/x.y/v1/things?allowWatchBookmarks=true&resourceVersion=7&watch=true"}))
	g.Expect(got).To(HaveLen(4))
	g.Expect(got[0].Type).To(Equal(watch.Added))
	g.Expect(got[0].Object.(*unstructured.Unstructured).Object).To(HaveKeyWithValue("spec", map[string]any{"kept": "k"}))
	g.Expect(got[1].Type).To(Equal(watch.Deleted))
	g.Expect(got[1].Object.(*unstructured.Unstructured).GetName()).To(Equal("b"))
	g.Expect(got[2].Type).To(Equal(watch.Bookmark))
	g.Expect(got[2].Object.(*unstructured.Unstructured).GetResourceVersion()).To(Equal("9"))
	g.Expect(got[3].Type).To(Equal(watch.Error))
	g.Expect(apierrors.IsResourceExpired(apierrors.FromObject(got[3].Object))).To(BeTrue())
}

func TestInvalidEventsEndTheWatchWithAnError(t *testing.T) {
	for name, body := range map[string]string{
		"missing object":              `{"type":"ADDED"}`,
		"unknown type":                `{"type":"MOVED","object":{}}`,
		"invalid JSON":                `{"type":"ADDED","object":{"metadata":]}`,
		"string instead of an object": `{"type":"ADDED","object":"text"}`,
	} {
		t.Run(name, func(t *testing.T) {
			g, requests := NewWithT(t), []string{}
			w, err := newSource(t, respondInOrder(&requests, body), nil).WatchWithContext(t.Context(), metav1.ListOptions{})
			g.Expect(err).NotTo(HaveOccurred())
			defer w.Stop()
			event := <-w.ResultChan()
			g.Expect(event.Type).To(Equal(watch.Error))
			g.Expect(apierrors.FromObject(event.Object)).To(MatchError(ContainSubstring("unable to decode an event")))
			g.Eventually(w.ResultChan()).Should(BeClosed())
		})
	}
}

func TestInterruptedWatchResumesWithoutAList(t *testing.T) {
	for name, rest := range map[string]string{
		"between two events": "", "in the middle of an event": `{"type":"MODIFIED","object":{"metadata":{"na`, "before the type": `{`,
	} {
		t.Run(name, func(t *testing.T) {
			g := NewWithT(t)
			var lists, watches atomic.Int32
			s := newSource(t, func(w http.ResponseWriter, r *http.Request) {
				w.Header().Set("Content-Type", "application/json")
				if r.URL.Query().Has("sendInitialEvents") { // like an API server without streaming lists
					w.WriteHeader(http.StatusUnprocessableEntity)
					return
				}
				if !r.URL.Query().Has("watch") {
					lists.Add(1)
					_, _ = fmt.Fprintf(w, listTemplate, "", thingJSON("a"))
					return
				}
				event := fmt.Sprintf(`{"type":"MODIFIED","object":{"metadata":{"name":"a","resourceVersion":"%d"}}}`, 8+watches.Add(1))
				_, _ = w.Write([]byte(event + "\n" + rest))
				_ = http.NewResponseController(w).Flush()
				panic(http.ErrAbortHandler)
			}, nil)
			informer := s.Informer(nil, &unstructured.Unstructured{}, 0, nil)
			go informer.RunWithContext(t.Context())
			g.Eventually(watches.Load, "10s").Should(BeNumerically(">=", 3))
			g.Expect(lists.Load()).To(BeEquivalentTo(1))
		})
	}
}

func TestTypedMatchesTheKubernetesDecoder(t *testing.T) {
	const text = `{"apiVersion":"candor.dev/v1alpha1","kind":"Pod","metadata":{"name":"a","namespace":"n","uid":"u","resourceVersion":"7",
		"creationTimestamp":"2026-01-02T03:04:05Z","generation":2,"labels":{"a":"b"},"finalizers":["f"],"deletionGracePeriodSeconds":3,
		"ownerReferences":[{"apiVersion":"v1","kind":"Node","name":"x","uid":"y","controller":true}],
		"managedFields":[{"manager":"m","fieldsV1":{"f:spec":{}}}]},
		"spec":{"containers":[{"name":"c","resources":{"limits":{"cpu":"1500m"}}}],"unknown":{"a":[1]}},
		"status":{"startTime":null,"conditions":[{"type":"Ready","status":"True","lastTransitionTime":"2026-01-02T03:04:05Z"}]}}`
	g := NewWithT(t)
	var want corev1.Pod
	g.Expect(json.Unmarshal([]byte(text), &want)).To(Succeed())
	want.ManagedFields = nil
	got, err := Typed(&corev1.Pod{})(sparse.NewDecoder(strings.NewReader(text)))
	g.Expect(err).NotTo(HaveOccurred())
	g.Expect(got).To(Equal(&want))

	_, err = Typed(&corev1.Pod{})(sparse.NewDecoder(strings.NewReader(`{"metadata":{"name":7}}`)))
	g.Expect(err).To(MatchError(ContainSubstring("/metadata/name")))
}
