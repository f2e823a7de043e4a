// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package app

import (
	"crypto/tls"
	"testing"

	. "github.com/onsi/gomega"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/apimachinery/pkg/util/validation"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	fleetmanagementv1alpha1 "github.com/candor-dev/candor/api/fleetmanagement/v1alpha1"
	"github.com/candor-dev/candor/internal/findings"
	"github.com/candor-dev/candor/internal/findings/provider"
	"github.com/candor-dev/candor/test/support/golden"
	"github.com/candor-dev/candor/test/support/reports"
)

func TestEveryControllerCanBeDisabled(t *testing.T) {
	g := NewWithT(t)
	names := map[string]bool{}
	for _, s := range setups() {
		g.Expect(validation.IsDNS1123Label(s.name)).To(BeEmpty(), "the name is part of a flag")
		g.Expect(names).NotTo(HaveKey(s.name))
		names[s.name] = true
		g.Expect(s.description).NotTo(BeEmpty())
		g.Expect(ControllerNames()[s.group]).To(ContainElement(s.name))
		g.Expect(s.workers).To(BeNumerically(">=", 1))
		g.Expect(s.add).NotTo(BeNil())
	}
}

func TestControllerIsDisabledIfItsDependencyIsDisabled(t *testing.T) {
	g := NewWithT(t)
	before := map[string]bool{"": true}
	for _, s := range setups() {
		g.Expect(before).To(HaveKey(s.dependency), "the required controller precedes %s", s.name)
		before[s.name] = true
		o := DefaultOptions()
		g.Expect(o.Controllers[s.name].Enabled).To(Equal(!s.isOptional))
		o.Controllers[s.name].Enabled = true
		g.Expect(o.disablingFlag(s)).To(BeEmpty())
		if s.dependency != "" {
			o.Controllers[s.dependency].Enabled = false
			g.Expect(o.disablingFlag(s)).To(Equal("--enable-" + s.dependency + "-controller=false"))
		}
		o.Controllers[s.name].Enabled = false
		g.Expect(o.disablingFlag(s)).To(Equal("--enable-" + s.name + "-controller=false"))
	}
}

func TestAtLeastOneControllerMustBeEnabled(t *testing.T) {
	o := DefaultOptions()
	for _, s := range setups() {
		o.Controllers[s.name].Enabled = s.dependency != ""
	}
	NewWithT(t).Expect(o.Validate()).To(MatchError(golden.Message(t)))
}

// The fleet provider reads Pipelines as unstructured objects, so the compiler would not catch a renamed field.
func TestFleetProviderReadsPipelineStatus(t *testing.T) {
	g := NewWithT(t)
	readReports := func(status fleetmanagementv1alpha1.PipelineStatus) []findings.Report {
		object, err := runtime.DefaultUnstructuredConverter.ToUnstructured(&fleetmanagementv1alpha1.Pipeline{
			TypeMeta:   metav1.TypeMeta{APIVersion: fleetmanagementv1alpha1.GroupVersion.String(), Kind: "Pipeline"},
			ObjectMeta: metav1.ObjectMeta{Namespace: "team-a", Name: "web"}, Status: status,
		})
		g.Expect(err).NotTo(HaveOccurred())
		reportType, _ := provider.ReportTypes().ByProvider("fleet")
		results, err := reports.Read(reportType, &unstructured.Unstructured{Object: object})
		g.Expect(err).NotTo(HaveOccurred())
		return results
	}
	results := readReports(fleetmanagementv1alpha1.PipelineStatus{Collectors: &fleetmanagementv1alpha1.PipelineCollectors{
		Errors: []fleetmanagementv1alpha1.PipelineError{{Message: "no such component"}},
	}})
	g.Expect(results).To(HaveLen(1))
	g.Expect(results[0].Entries).To(HaveLen(1))
	g.Expect(results[0].Entries[0].Message).To(Equal("no such component"))

	loading := metav1.Condition{Type: fleetmanagementv1alpha1.ConditionApplied, Status: metav1.ConditionFalse, Reason: fleetmanagementv1alpha1.ReasonApplying}
	g.Expect(readReports(fleetmanagementv1alpha1.PipelineStatus{Conditions: []metav1.Condition{loading}})).To(BeEmpty(),
		"the errors are not resolved while collectors are loading the pipeline")
}

func TestSchemeContainsAllKinds(t *testing.T) {
	known := NewScheme().KnownTypes(candorv1alpha1.GroupVersion)
	for _, kind := range []string{"SignalPolicy", "SignalPolicyList", "Finding", "FindingList", "Suppression", "SuppressionList"} {
		NewWithT(t).Expect(known).To(HaveKey(kind))
	}
}

func TestHTTP2IsDisabledByDefault(t *testing.T) {
	g := NewWithT(t)
	for enabled, want := range map[bool][]string{false: {"http/1.1"}, true: nil} {
		var config tls.Config
		for _, change := range tlsOptions(Options{EnableHTTP2: enabled}) {
			change(&config)
		}
		g.Expect(config.NextProtos).To(Equal(want))
		g.Expect(config.MinVersion).To(BeEquivalentTo(tls.VersionTLS12))
	}
}

func TestSecureMetricsRequireAuthorization(t *testing.T) {
	g := NewWithT(t)
	options := DefaultOptions()
	g.Expect(metricsOptions(options).FilterProvider).NotTo(BeNil())
	options.MetricsSecure = false
	g.Expect(metricsOptions(options).FilterProvider).To(BeNil())
}
