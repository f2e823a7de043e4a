// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package provider_test

import (
	"bytes"
	"context"
	"encoding/json"
	"maps"
	"net/http"
	"net/http/httptest"
	"slices"
	"testing"
	"time"

	"github.com/go-logr/logr"
	. "github.com/onsi/gomega"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/utils/clock"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/findings"
	"github.com/candor-dev/candor/internal/findings/llm"
	"github.com/candor-dev/candor/internal/findings/llm/anthropic"
	"github.com/candor-dev/candor/internal/findings/llm/openai"
	"github.com/candor-dev/candor/internal/findings/policy"
	"github.com/candor-dev/candor/internal/findings/provider"
	"github.com/candor-dev/candor/internal/findings/provider/rhacs"
	"github.com/candor-dev/candor/internal/findings/receiver"
	"github.com/candor-dev/candor/test/fakes/rhacsserver"
	"github.com/candor-dev/candor/test/support/builder"
	"github.com/candor-dev/candor/test/support/reports"
)

const (
	// canary is a fake secret. It must reach neither a Finding nor an LLM request.
	canary = "canary-password"
	// secretPath is the location of a secret. A Finding may contain it, but an LLM request must not.
	secretPath = "/srv/location-of-the-key"
	command    = "dbcli --password=" + canary + " --key=" + secretPath
	// configMapMessage is a message that quotes a line of a ConfigMap up to the first colon.
	configMapMessage = "ConfigMap 'web' contains 'password=" + canary + " host'"
	namespace        = "team-a"
)

// sample is an input with the canary in every field in which the real tool can write a secret.
type sample struct {
	input map[string]any
	// want lists strings that the LLM request must contain, which shows that no entry was omitted.
	want []string
}

func newSamples() map[string]sample {
	vulnerability := with(builder.Vulnerability("CVE-2030-0001", "libdemo", "HIGH"), map[string]any{
		"packagePURL": "pkg:npm/libdemo@1.0.0?repository_url=https://build:" + canary + "@packages.example.com",
	})
	// Trivy Operator can copy a workload's labels to its reports, and kubectl stores whole manifests in an annotation.
	withMetadata := func(report *unstructured.Unstructured) {
		report.SetLabels(with(report.GetLabels(), map[string]string{"copied": canary}))
		report.SetAnnotations(with(report.GetAnnotations(), map[string]string{"kubectl.kubernetes.io/last-applied-configuration": command}))
	}
	results := []any{
		with(builder.Result("Falco", "syscall", "Shell", "fail", "critical"), map[string]any{
			"message": command, "properties": map[string]any{"proc.cmdline": command, "fd.name": secretPath},
		}),
		with(builder.Result("Falco", "k8s_audit", "ConfigMap", "skip", "low"), map[string]any{"message": command}),
		with(builder.Result("Trivy ExposedSecrets", "Key", "private-key", "warn", "high"), map[string]any{"message": command}),
		with(builder.Result("Trivy ConfigAudit", "Secrets", "AVD-KSV-0109", "fail", "high"), map[string]any{
			"message": configMapMessage, "properties": map[string]any{"1. message": configMapMessage},
		}),
		with(builder.Result("Tracee", "Debugger", "TRC-2", "fail", "high"), map[string]any{"properties": map[string]any{"argv": command}}),
	}
	resultIDs := []string{"syscall/Shell", "k8s_audit/ConfigMap", "Key/private-key", "Secrets/AVD-KSV-0109", "Debugger/TRC-2"}
	// The message of a collector error has no canary: Candor stores and sends it even if it quotes the configuration.
	pipeline := &unstructured.Unstructured{Object: map[string]any{
		"apiVersion": "fleetmanagement.grafana.com/v1alpha1", "kind": "Pipeline",
		"metadata": map[string]any{"namespace": namespace, "name": "web"},
		"spec":     map[string]any{"contents": `basic_auth { password = "` + canary + `" }`},
		"status": map[string]any{
			"collectors": map[string]any{"errors": []any{map[string]any{"message": "unknown component"}}},
			"conditions": []any{map[string]any{"type": "Synced", "status": "False", "message": command}},
		},
	}}
	withMetadata(pipeline)
	checkResult := builder.CheckResult(namespace, "workers", "audit-enabled", "FAIL", "high")
	checkResult.Object = with(checkResult.Object, map[string]any{
		"description": "Enable auditing\n" + command, "instructions": command, "warnings": []any{command}, "valuesUsed": []any{canary},
	})
	checkResult.SetAnnotations(map[string]string{"compliance.openshift.io/error-msg": command})
	withMetadata(checkResult)
	workload := rhacsserver.Workload{
		Namespace: namespace, Kind: "Deployment", Name: "web", Sensitive: command, Containers: []rhacsserver.Container{{
			Name: "app", Image: "registry.example.com/web:1", Digest: "sha256:1", Scan: &rhacsserver.Scan{
				Vulnerabilities: []rhacsserver.Vulnerability{{CVE: "CVE-2030-0002", Package: "libdemo", Severity: "IMPORTANT"}},
			},
		}},
	}
	samples := map[string]sample{
		"rhacs":      {rhacs.NewReports(workload.Result(time.Time{}))[0].Object, []string{"CVE-2030-0002"}},
		"compliance": {checkResult.Object, []string{"audit-enabled", "Enable auditing"}},
		"trivy": {
			builder.VulnerabilityReport(namespace, "StatefulSet", "web", "app", []any{vulnerability}, withMetadata).Object,
			[]string{"CVE-2030-0001"},
		},
		"trivy/config": {builder.CheckReport("ConfigAuditReport", namespace, "ConfigMap", "web", []any{
			builder.Check("AVD-KSV-0109", "HIGH", false, configMapMessage), builder.Check("KSV-01010", "MEDIUM", false, configMapMessage),
		}, withMetadata).Object, []string{"AVD-KSV-0109", "KSV-01010"}},
		"trivy/rbac": {builder.CheckReport("RbacAssessmentReport", namespace, "Role", "web", []any{
			builder.Check("KSV113", "MEDIUM", false, "Role 'web' can manage Secrets"),
		}, withMetadata).Object, []string{"KSV113"}},
		"trivy/infra": {builder.CheckReport("InfraAssessmentReport", namespace, "Pod", "kube-apiserver", []any{
			builder.Check("KCV0020", "HIGH", false, "Ensure that the --audit-log-maxage argument is set"),
		}, withMetadata).Object, []string{"KCV0020"}},
		"trivy/secrets": {builder.SecretReport(namespace, "StatefulSet", "web", "app", []any{
			builder.Secret("private-key", secretPath, "HIGH", command),
		}, withMetadata).Object, []string{"private-key"}},
		"openreports":  {builder.OpenReport(namespace, "web", results, builder.Scope("Pod", "web"), withMetadata).Object, resultIDs},
		"policyreport": {builder.PolicyReport(namespace, "web", results, builder.Scope("Pod", "web"), withMetadata).Object, resultIDs},
		"fleet":        {pipeline.Object, []string{"unknown component"}},
		findings.ProviderWebhook: {map[string]any{
			"rule": "Shell opened", "priority": "Critical", "hostname": "node-1", "output": command, "output_fields": map[string]any{
				"k8s.ns.name": namespace, "k8s.pod.name": "web", "container.name": "app", "proc.cmdline": command, "proc.env": "PASSWORD=" + canary,
				"fd.name": secretPath, "ka.uri": "/exec?command=" + canary, "ka.req.configmap.obj": command,
			},
		}, []string{"Shell opened"}},
	}
	for _, reportType := range provider.ReportTypes() {
		if parent := samples[reportType.Parent]; reportType.IsClusterScoped() {
			report := &unstructured.Unstructured{Object: maps.Clone(parent.input)}
			report.Object["metadata"] = maps.Clone(parent.input["metadata"].(map[string]any))
			builder.ClusterScoped(report)
			if scope, hasScope := report.Object["scope"].(map[string]any); hasScope {
				report.Object["scope"] = with(scope, map[string]any{"namespace": ""})
			}
			samples[reportType.Provider] = sample{report.Object, parent.want}
		}
	}
	return samples
}

func with[V any](base, fields map[string]V) map[string]V {
	merged := map[string]V{}
	maps.Copy(merged, base)
	maps.Copy(merged, fields)
	return merged
}

func TestNoProviderStoresOrSendsASecret(t *testing.T) {
	external := slices.DeleteFunc(provider.ReportTypes(), func(t findings.ReportType) bool { return t.IsInternal })
	samples, providers := newSamples(), append(external.Providers(), findings.ProviderWebhook)
	NewWithT(t).Expect(slices.Collect(maps.Keys(samples))).To(ConsistOf(providers), "every provider needs a sample in newSamples")
	for name, sample := range samples {
		t.Run(name, func(t *testing.T) {
			g := NewWithT(t)
			g.Expect(encode(g, sample.input)).To(ContainSubstring(canary), "the sample")
			var spec candorv1alpha1.FindingSpec
			if reportType, isReport := provider.ReportTypes().ByProvider(name); isReport {
				spec = specFromReport(g, reportType, sample.input)
			} else {
				spec = specFromSignal(g, sample.input)
			}
			g.Expect(encode(g, spec)).NotTo(ContainSubstring(canary), "the Finding")
			g.Expect(llm.Subject(spec)).NotTo(ContainSubstring(secretPath), "the Explanation's subject")
			for _, request := range renderRequests(g, spec) {
				g.Expect(request).NotTo(Or(ContainSubstring(canary), ContainSubstring(secretPath)), "the LLM request")
				for _, text := range sample.want {
					g.Expect(request).To(ContainSubstring(text))
				}
			}
		})
	}
}

func encode(g Gomega, value any) []byte {
	text, err := json.Marshal(value)
	g.Expect(err).NotTo(HaveOccurred())
	return text
}

func specFromReport(g Gomega, reportType findings.ReportType, input map[string]any) candorv1alpha1.FindingSpec {
	results, err := reports.Read(reportType, &unstructured.Unstructured{Object: input})
	g.Expect(err).NotTo(HaveOccurred())
	g.Expect(results).To(HaveLen(1))
	report := results[0]
	id := findings.Identity{Provider: reportType.Provider, Namespace: namespace, Kind: report.Subject.Kind, Name: report.Subject.Name}
	return findings.Spec(reportType, id, report, policy.Filter{MinRank: findings.Low}.Select(report.Entries))
}

// specStore builds a Finding's spec from the last signal.
type specStore struct{ spec candorv1alpha1.FindingSpec }

func (*specStore) GetCredentials(context.Context, types.NamespacedName) (receiver.Credentials, error) {
	return receiver.Credentials{Token: []byte(canary)}, nil
}

func (s *specStore) WriteSignal(_ context.Context, p types.NamespacedName, signal receiver.Signal, _ func() bool) (receiver.Result, error) {
	id := findings.WebhookIdentity(p.Namespace, p.Name, signal.ID, signal.Kind, signal.Name, signal.Container)
	s.spec = findings.WebhookSpec(id, findings.RankOf(string(signal.Severity)), signal.Summary)
	return receiver.Created, nil
}

func specFromSignal(g Gomega, input map[string]any) candorv1alpha1.FindingSpec {
	store, response := &specStore{}, httptest.NewRecorder()
	request := httptest.NewRequest(http.MethodPost, "/webhook/"+namespace+"/signals", bytes.NewReader(encode(g, input)))
	request.Header.Set("Authorization", "Bearer "+canary)
	options := receiver.Options{Store: store, Clock: clock.RealClock{}, Metrics: receiver.NewMetrics(nil), Log: logr.Discard()}
	receiver.NewHandler(options).ServeHTTP(response, request)
	g.Expect(response.Code).To(Equal(http.StatusAccepted))
	return store.spec
}

// renderRequests returns the request for each LLM service and sharing mode.
func renderRequests(g Gomega, spec candorv1alpha1.FindingSpec) []string {
	model := &candorv1alpha1.Model{Name: "model", MaxOutputTokens: 1024}
	var requests []string
	for _, backend := range []llm.Backend{openai.New(llm.Options{}), anthropic.New(llm.Options{})} {
		for _, sharing := range []candorv1alpha1.Sharing{
			candorv1alpha1.SharingCluster, candorv1alpha1.SharingNamespace, candorv1alpha1.SharingNone,
		} {
			request, err := backend.Render(llm.Compose(spec, namespace, sharing), model)
			g.Expect(err).NotTo(HaveOccurred())
			requests = append(requests, string(request))
		}
	}
	return requests
}
