// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package process

import (
	"bytes"
	"context"
	"crypto/tls"
	"encoding/json"
	"fmt"
	"io"
	"net/http"
	"net/http/httptest"
	"os"
	"path/filepath"
	"runtime"
	"strings"
	"sync"
	"testing"
	"time"

	. "github.com/onsi/gomega"
	admissionv1 "k8s.io/api/admission/v1"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	k8sruntime "k8s.io/apimachinery/pkg/runtime"
	"k8s.io/apimachinery/pkg/util/wait"
	"sigs.k8s.io/controller-runtime/pkg/client"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	fleetmanagementv1alpha1 "github.com/candor-dev/candor/api/fleetmanagement/v1alpha1"
	"github.com/candor-dev/candor/test/fakes/fleetserver"
	"github.com/candor-dev/candor/test/support/builder"
)

const (
	system            = "candor-system"
	attacker          = "attacker"
	victim            = "victim"
	eventuallyTimeout = 2 * time.Minute
)

func TestManagerSurvivesMemoryExhaustionAttacks(t *testing.T) {
	if runtime.GOOS != "linux" {
		t.Skip("reads the manager's memory usage from /proc")
	}
	g, ctx := NewWithT(t), t.Context()
	g.SetDefaultEventuallyTimeout(eventuallyTimeout)
	cluster := startCluster(t)
	g.Expect(cluster.InstallOpenReportsCRDs(ctx, "policyreports")).To(Succeed())
	for _, namespace := range []string{attacker, victim} {
		g.Expect(cluster.Client.Create(ctx, &corev1.Namespace{ObjectMeta: metav1.ObjectMeta{Name: namespace}})).To(Succeed())
	}
	fleet := fleetserver.New(fleetserver.Options{})
	t.Cleanup(fleet.Close)

	// When the manager starts, it lists the resources created below and fetches data from the tenant's server.
	createLargeReports(ctx, g, cluster.Client)
	createLargeAnnotations(ctx, g, cluster.Client)
	createLargePipelines(ctx, g, cluster.Client)
	syncs := createLargeSources(t, cluster.Client)
	report := builder.PolicyReport(victim, "web", []any{builder.Result("kyverno", "require-limits", "", "fail", "high")}, builder.Scope("Deployment", "web"))
	g.Expect(cluster.Client.Create(ctx, builder.Policy(victim, "default", []string{"policyreport"}))).To(Succeed())
	g.Expect(cluster.Client.Create(ctx, report)).To(Succeed())

	certificates, host, port, err := cluster.InstallWebhooks(ctx, filepath.Join("..", "..", "..", "config", "webhook", "manifests.yaml"))
	g.Expect(err).NotTo(HaveOccurred())
	dir := t.TempDir()
	g.Expect(os.WriteFile(filepath.Join(dir, "ca.pem"), fleet.CA(), 0o600)).To(Succeed())
	for name, content := range map[string]string{"base-url": fleet.URL(), "username": "1", "password": "x"} {
		g.Expect(os.WriteFile(filepath.Join(dir, name), []byte(content), 0o600)).To(Succeed())
	}
	manager := startManager(t, cluster,
		"--webhook-cert-path="+certificates, fmt.Sprint("--webhook-port=", port),
		"--fleet-credentials-dir="+dir, "--fleet-ca-file="+filepath.Join(dir, "ca.pem"), "--external-source-allow-cidrs=127.0.0.0/8",
	)

	var requests sync.WaitGroup
	requests.Go(func() { floodWebhook(ctx, fmt.Sprintf("https://%s:%d", host, port)) })

	entries := func() ([]candorv1alpha1.Entry, error) {
		if manager.hasExited() {
			return nil, StopTrying("the manager has exited")
		}
		var findings candorv1alpha1.FindingList
		err := cluster.Client.List(ctx, &findings, client.InNamespace(victim))
		if err != nil || len(findings.Items) != 1 || findings.Items[0].Status.Fingerprint == "" {
			return nil, err
		}
		return findings.Items[0].Spec.Evidence.Top, nil
	}
	g.Eventually(entries).Should(HaveLen(1), "creates a Finding")
	holder, err := getLeaseHolder(ctx, cluster)
	g.Expect(err).NotTo(HaveOccurred())
	requests.Wait()
	for _, attributeSync := range syncs {
		g.Eventually(func() (*metav1.Condition, error) {
			err := cluster.Client.Get(ctx, client.ObjectKeyFromObject(attributeSync), attributeSync)
			return meta.FindStatusCondition(attributeSync.Status.Conditions, "Ready"), err
		}).ShouldNot(BeNil(), "has processed every ExternalAttributeSync")
	}

	report.Object["results"] = append(report.Object["results"].([]any), builder.Result("kyverno", "require-probes", "", "fail", "high"))
	g.Expect(cluster.Client.Update(ctx, report)).To(Succeed())
	g.Eventually(entries).Should(HaveLen(2), "updates the Finding")
	pipeline := &fleetmanagementv1alpha1.Pipeline{
		ObjectMeta: metav1.ObjectMeta{Namespace: victim, Name: "logs"},
		Spec:       fleetmanagementv1alpha1.PipelineSpec{Contents: "logging {}", Matchers: []string{`env="prod"`}},
	}
	g.Eventually(func() error { return cluster.Client.Create(ctx, pipeline.DeepCopy(), client.DryRunAll) }).Should(Succeed(), "responds to admission requests")
	g.Expect(getLeaseHolder(ctx, cluster)).To(Equal(holder), "keeps its lease")
	g.Expect(manager.hasExited()).To(BeFalse())
	t.Logf("The manager used %d of %d MiB.", manager.peakMiB(t), manager.limitMiB)
	g.Expect(manager.peakMiB(t)).To(BeNumerically("<", manager.limitMiB), "the kernel would kill the manager")
}

// inParallel calls the create function n times, using four workers. Sequential calls would be slow because each object takes almost a
// second to create.
func inParallel(g *WithT, n int, create func(i int) error) {
	var all sync.WaitGroup
	errs := make([]error, n)
	for worker := range 4 {
		all.Go(func() {
			for i := worker; i < n; i += 4 {
				errs[i] = create(i)
			}
		})
	}
	all.Wait()
	g.Expect(errs).To(HaveEach(BeNil()))
}

// createLargeReports creates PolicyReports in which every result refers to 1,000 resources.
func createLargeReports(ctx context.Context, g *WithT, c client.Client) {
	var resources, results []any
	for i := range 1000 {
		resources = append(resources, map[string]any{"kind": "A", "name": fmt.Sprint("n", i)})
	}
	for i := range 5 {
		results = append(results, map[string]any{
			"policy": fmt.Sprint("p", i), "result": "fail", "severity": "high", "message": strings.Repeat("m", 256), "resources": resources,
		})
	}
	inParallel(g, 10, func(i int) error {
		return c.Create(ctx, builder.PolicyReport(attacker, fmt.Sprint("large-", i), results))
	})
}

// createLargeAnnotations creates Suppressions with 250 KiB of annotations each. The API server's limit is 256 KiB per object.
func createLargeAnnotations(ctx context.Context, g *WithT, c client.Client) {
	inParallel(g, 80, func(i int) error {
		return c.Create(ctx, builder.Suppression(attacker, fmt.Sprint("large-", i), strings.Repeat("a", 64), func(s *candorv1alpha1.Suppression) {
			s.Annotations = map[string]string{"example.com/padding": strings.Repeat("x", 250<<10)}
		}))
	})
}

// createLargePipelines creates as many maximum-size Pipelines as the quota in the guide to hardening allows.
func createLargePipelines(ctx context.Context, g *WithT, c client.Client) {
	inParallel(g, 50, func(i int) error {
		return c.Create(ctx, &fleetmanagementv1alpha1.Pipeline{
			ObjectMeta: metav1.ObjectMeta{Namespace: attacker, Name: fmt.Sprint("large-", i)},
			Spec:       fleetmanagementv1alpha1.PipelineSpec{Contents: "logging {}\n//" + strings.Repeat("x", 512<<10-13)},
		})
	})
}

// createLargeSources creates ExternalAttributeSyncs that fetch 50,000 records of 20 fields each.
func createLargeSources(t *testing.T, c client.Client) []*fleetmanagementv1alpha1.ExternalAttributeSync {
	t.Helper()
	var records bytes.Buffer
	for i := range 50_000 {
		fmt.Fprintf(&records, `,{"i":%d`, i)
		for f := range 19 {
			fmt.Fprintf(&records, `,"%c":1`, 'A'+f)
		}
		records.WriteByte('}')
	}
	records.WriteByte(']')
	records.Bytes()[0] = '['
	server := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, _ *http.Request) { _, _ = w.Write(records.Bytes()) }))
	t.Cleanup(server.Close)
	fields := map[string]string{}
	for i := range 20 {
		fields[fmt.Sprint("key", i)] = "A"
	}
	syncs := make([]*fleetmanagementv1alpha1.ExternalAttributeSync, 7)
	for i := range syncs {
		syncs[i] = &fleetmanagementv1alpha1.ExternalAttributeSync{
			ObjectMeta: metav1.ObjectMeta{Namespace: attacker, Name: fmt.Sprint("large-", i)},
			Spec: fleetmanagementv1alpha1.ExternalAttributeSyncSpec{
				Source: fleetmanagementv1alpha1.ExternalSource{
					Kind: fleetmanagementv1alpha1.SourceHTTP, HTTP: &fleetmanagementv1alpha1.HTTPSource{URL: server.URL},
				},
				Schedule: "1h", Selector: fleetmanagementv1alpha1.PolicySelector{Matchers: []string{"env!=prod"}},
				Mapping: fleetmanagementv1alpha1.AttributeMapping{CollectorIDField: "i", AttributeFields: fields},
			},
		}
		NewWithT(t).Expect(c.Create(t.Context(), syncs[i])).To(Succeed())
	}
	return syncs
}

// floodWebhook waits for the webhook server to start and then floods it with unauthenticated admission requests. Each request contains a
// YAML document with 260,000 nodes. The responses are ignored.
func floodWebhook(ctx context.Context, address string) {
	pipeline, _ := json.Marshal(&fleetmanagementv1alpha1.Pipeline{
		TypeMeta:   metav1.TypeMeta{APIVersion: fleetmanagementv1alpha1.GroupVersion.String(), Kind: "Pipeline"},
		ObjectMeta: metav1.ObjectMeta{Namespace: attacker, Name: "large"},
		Spec: fleetmanagementv1alpha1.PipelineSpec{
			ConfigType: fleetmanagementv1alpha1.ConfigTypeOTel, Contents: "a: [" + strings.Repeat("a,", 260_000) + "]",
		},
	})
	body, _ := json.Marshal(&admissionv1.AdmissionReview{
		TypeMeta: metav1.TypeMeta{APIVersion: admissionv1.SchemeGroupVersion.String(), Kind: "AdmissionReview"},
		Request: &admissionv1.AdmissionRequest{
			UID: "1", Operation: admissionv1.Create, Object: k8sruntime.RawExtension{Raw: pipeline},
			Kind: metav1.GroupVersionKind{Group: fleetmanagementv1alpha1.GroupVersion.Group, Version: "v1alpha1", Kind: "Pipeline"},
		},
	})
	pod := &http.Client{Timeout: 30 * time.Second, Transport: &http.Transport{TLSClientConfig: &tls.Config{InsecureSkipVerify: true}}} //nolint:gosec // attackers do not verify the certificate
	post := func() error {
		response, err := pod.Post(address+"/validate-fleetmanagement-grafana-com-v1alpha1-pipeline", "application/json", bytes.NewReader(body))
		if err != nil {
			return err
		}
		_, _ = io.Copy(io.Discard, response.Body)
		return response.Body.Close()
	}
	isServing := func(context.Context) (bool, error) { return post() == nil, nil }
	if wait.PollUntilContextCancel(ctx, 100*time.Millisecond, true, isServing) != nil {
		return
	}
	var all sync.WaitGroup
	for range 40 {
		all.Go(func() { _ = post() })
	}
	all.Wait()
}
