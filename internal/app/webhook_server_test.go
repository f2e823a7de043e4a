// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package app

import (
	"bytes"
	"context"
	"crypto/tls"
	"encoding/json"
	"io"
	"net"
	"net/http"
	"net/http/httptest"
	"runtime"
	"runtime/debug"
	"strings"
	"sync"
	"testing"
	"time"

	. "github.com/onsi/gomega"
	admissionv1 "k8s.io/api/admission/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	k8sruntime "k8s.io/apimachinery/pkg/runtime"
	"k8s.io/client-go/rest"
	"k8s.io/utils/clock"
	ctrl "sigs.k8s.io/controller-runtime"
	"sigs.k8s.io/controller-runtime/pkg/metrics/server"

	fleetmanagementv1alpha1 "github.com/candor-dev/candor/api/fleetmanagement/v1alpha1"
	"github.com/candor-dev/candor/internal/app/webhookcert"
	"github.com/candor-dev/candor/internal/fleet/validation"
	fleetwebhook "github.com/candor-dev/candor/internal/webhook/fleetmanagement/v1alpha1"
)

const pipelinePath = "/validate-fleetmanagement-grafana-com-v1alpha1-pipeline"

// newPipelineWebhook returns the handler of a webhook server that validates Pipelines.
func newPipelineWebhook(t *testing.T) http.Handler {
	t.Helper()
	options := DefaultOptions()
	webhooks := newWebhookServer(options, &webhookcert.Certificate{Clock: clock.RealClock{}})
	mgr, err := ctrl.NewManager(&rest.Config{}, ctrl.Options{Scheme: NewScheme(), Metrics: server.Options{BindAddress: "0"}, WebhookServer: webhooks})
	if err != nil {
		t.Fatal(err)
	}
	webhookOptions := fleetwebhook.Options{Options: validation.Options{MaxPipelineBytes: options.Fleet.MaxPipelineBytes}}
	if err := fleetwebhook.SetupPipelineWebhook(mgr, webhookOptions); err != nil {
		t.Fatal(err)
	}
	return webhooks.https.Handler
}

// newAdmissionReview returns an encoded AdmissionReview for a request to create the given object.
func newAdmissionReview(t *testing.T, object []byte) []byte {
	t.Helper()
	review, err := json.Marshal(admissionv1.AdmissionReview{
		TypeMeta: metav1.TypeMeta{APIVersion: "admission.k8s.io/v1", Kind: "AdmissionReview"},
		Request: &admissionv1.AdmissionRequest{
			UID: "1", Operation: admissionv1.Create, Object: k8sruntime.RawExtension{Raw: object},
			Kind: metav1.GroupVersionKind{Group: "fleetmanagement.grafana.com", Version: "v1alpha1", Kind: "Pipeline"},
		},
	})
	if err != nil {
		t.Fatal(err)
	}
	return review
}

func pipelineJSON(t *testing.T, kind fleetmanagementv1alpha1.ConfigType, contents string) []byte {
	t.Helper()
	object, err := json.Marshal(&fleetmanagementv1alpha1.Pipeline{
		TypeMeta:   metav1.TypeMeta{APIVersion: "fleetmanagement.grafana.com/v1alpha1", Kind: "Pipeline"},
		ObjectMeta: metav1.ObjectMeta{Name: "p", Namespace: "default"},
		Spec:       fleetmanagementv1alpha1.PipelineSpec{ConfigType: kind, Contents: contents},
	})
	if err != nil {
		t.Fatal(err)
	}
	return object
}

// The manager has a memory limit of 512 MiB and needs most of that memory for its caches.
func TestUnauthenticatedRequestsCannotExhaustMemory(t *testing.T) {
	if testing.Short() {
		t.Skip("make test-long runs this load test")
	}
	const budget = 160 << 20
	defer debug.SetGCPercent(debug.SetGCPercent(30)) // as when the caches have almost reached the memory target
	handler := newPipelineWebhook(t)
	for name, object := range map[string][]byte{
		"Alloy within the token limit": pipelineJSON(t, fleetmanagementv1alpha1.ConfigTypeAlloy, "a {\n b = ["+strings.Repeat("a,", 99_000)+"]\n}"),
		"Alloy beyond the token limit": pipelineJSON(t, fleetmanagementv1alpha1.ConfigTypeAlloy, "a {\n b = ["+strings.Repeat("a,", 260_000)+"]\n}"),
		"YAML within the value limit":  pipelineJSON(t, fleetmanagementv1alpha1.ConfigTypeOTel, "a: {"+strings.Repeat("a,", 99_000)+"}"),
		"YAML beyond the value limit":  pipelineJSON(t, fleetmanagementv1alpha1.ConfigTypeOTel, "a: {"+strings.Repeat("a,", 260_000)+"}"),
		"list items within the limit":  []byte(`{"status":{"conditions":[{}` + strings.Repeat(",{}", 74_000) + `]}}`),
		"list items beyond the limit":  []byte(`{"status":{"conditions":[{}` + strings.Repeat(",{}", 1_000_000) + `]}}`),
	} {
		t.Run(name, func(t *testing.T) {
			body := newAdmissionReview(t, object)
			before := heapInUse()
			stop, peak := make(chan struct{}), make(chan uint64)
			go func() { peak <- measurePeakHeap(stop) }()
			var wg sync.WaitGroup
			for range 20 {
				wg.Go(func() {
					request := httptest.NewRequestWithContext(t.Context(), http.MethodPost, pipelinePath, bytes.NewReader(body))
					request.Header.Set("Content-Type", "application/json")
					handler.ServeHTTP(httptest.NewRecorder(), request)
				})
			}
			wg.Wait()
			close(stop)
			used := <-peak - min(before, budget)
			t.Logf("%d MiB", used>>20)
			NewWithT(t).Expect(used).To(BeNumerically("<", budget))
		})
	}
}

func heapInUse() uint64 {
	runtime.GC()
	var m runtime.MemStats
	runtime.ReadMemStats(&m)
	return m.HeapAlloc
}

// measurePeakHeap samples the heap size until stop is closed and returns the peak in bytes.
func measurePeakHeap(stop <-chan struct{}) (highest uint64) {
	for {
		select {
		case <-stop:
			return highest
		case <-time.After(2 * time.Millisecond):
			var m runtime.MemStats
			runtime.ReadMemStats(&m)
			highest = max(highest, m.HeapAlloc)
		}
	}
}

func TestWebhookServerValidatesAdmissionRequests(t *testing.T) {
	g := NewWithT(t)
	request := httptest.NewRequestWithContext(t.Context(), http.MethodPost, pipelinePath,
		bytes.NewReader(newAdmissionReview(t, pipelineJSON(t, fleetmanagementv1alpha1.ConfigTypeAlloy, "invalid {{{"))))
	request.Header.Set("Content-Type", "application/json")
	response := httptest.NewRecorder()
	newPipelineWebhook(t).ServeHTTP(response, request)
	g.Expect(response).To(HaveHTTPStatus(http.StatusOK))
	var review admissionv1.AdmissionReview
	g.Expect(json.Unmarshal(response.Body.Bytes(), &review)).To(Succeed())
	g.Expect(review.Response.Allowed).To(BeFalse())
	g.Expect(review.Response.Result.Message).To(ContainSubstring("line 1, column 10"))
}

func postTo(ctx context.Context, handler http.Handler, body io.Reader) *httptest.ResponseRecorder {
	response := httptest.NewRecorder()
	handler.ServeHTTP(response, httptest.NewRequestWithContext(ctx, http.MethodPost, "/", body))
	return response
}

func TestRequestsBeyondTheLimitWait(t *testing.T) {
	g := NewWithT(t)
	entered, finish := make(chan struct{}), make(chan struct{})
	handler := limitRequests(http.HandlerFunc(func(http.ResponseWriter, *http.Request) {
		entered <- struct{}{}
		<-finish
	}))
	var wg sync.WaitGroup
	for range webhookConcurrency {
		wg.Go(func() { postTo(t.Context(), handler, nil) })
		<-entered
	}
	canceledCtx, cancel := context.WithCancel(t.Context())
	cancel()
	g.Expect(postTo(canceledCtx, handler, nil)).To(HaveHTTPStatus(http.StatusTooManyRequests), "the API server has given up")
	wg.Go(func() { postTo(t.Context(), handler, nil) })
	finish <- struct{}{}
	g.Eventually(entered).Should(Receive())
	close(finish)
	wg.Wait()
}

func TestOversizedRequestsAreRejected(t *testing.T) {
	g, handler := NewWithT(t), limitRequests(http.NotFoundHandler())
	g.Expect(postTo(t.Context(), handler, strings.NewReader(strings.Repeat(" ", webhookMaxBody)))).To(HaveHTTPStatus(http.StatusNotFound))
	g.Expect(postTo(t.Context(), handler, strings.NewReader(strings.Repeat(" ", webhookMaxBody+1)))).To(HaveHTTPStatus(http.StatusRequestEntityTooLarge))
	g.Expect(postTo(t.Context(), handler, strings.NewReader(strings.Repeat("[", webhookMaxElements+1)))).To(HaveHTTPStatus(http.StatusRequestEntityTooLarge))
}

func TestSlowRequestsDoNotBlockOthers(t *testing.T) {
	g, handler := NewWithT(t), limitRequests(http.NotFoundHandler())
	for range webhookLargeBodies {
		body, client := io.Pipe()
		defer func() { _ = client.Close() }()
		go func() {
			postTo(t.Context(), handler, body)
			_ = body.Close()
		}()
		_, err := client.Write(make([]byte, webhookSmallBody+1)) // returns when the server has read the whole body
		g.Expect(err).NotTo(HaveOccurred())
	}
	g.Expect(postTo(t.Context(), handler, strings.NewReader("{}"))).To(HaveHTTPStatus(http.StatusNotFound))
	canceledCtx, cancel := context.WithCancel(t.Context())
	cancel()
	large := bytes.NewReader(make([]byte, webhookSmallBody))
	g.Expect(postTo(canceledCtx, handler, large)).To(HaveHTTPStatus(http.StatusTooManyRequests), "all slots for large bodies are in use")
}

func TestConnectionsBeyondTheLimitWait(t *testing.T) {
	g := NewWithT(t)
	free, err := net.Listen("tcp", "127.0.0.1:0")
	g.Expect(err).NotTo(HaveOccurred())
	options, address := DefaultOptions(), free.Addr().String()
	options.WebhookPort = free.Addr().(*net.TCPAddr).Port
	g.Expect(free.Close()).To(Succeed())
	server := newWebhookServer(options, &webhookcert.Certificate{Clock: clock.RealClock{}})
	go func() { _ = server.Start(t.Context()) }()
	g.Eventually(func() error { return server.StartedChecker()(nil) }).Should(Succeed())

	var connections []net.Conn
	for range webhookConnections {
		connection, err := net.Dial("tcp", address)
		g.Expect(err).NotTo(HaveOccurred())
		defer func() { _ = connection.Close() }()
		connections = append(connections, connection)
	}
	handshakeEnded := make(chan struct{})
	go func() {
		_, _ = tls.Dial("tcp", address, &tls.Config{InsecureSkipVerify: true}) // fails because the server has no certificate
		close(handshakeEnded)
	}()
	g.Consistently(handshakeEnded).ShouldNot(BeClosed())
	g.Expect(connections[0].Close()).To(Succeed())
	g.Eventually(handshakeEnded).Should(BeClosed())
}
