// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

// Package builder creates test fixtures. A test sets only the fields that it needs, and the builders fill in the rest with realistic
// values.
package builder

import (
	"fmt"
	"strings"
	"time"

	appsv1 "k8s.io/api/apps/v1"
	batchv1 "k8s.io/api/batch/v1"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/types"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
)

// Policy returns a SignalPolicy for the given providers. Pass change functions to set other fields.
func Policy(namespace, name string, providers []string, change ...func(*candorv1alpha1.SignalPolicy)) *candorv1alpha1.SignalPolicy {
	p := &candorv1alpha1.SignalPolicy{
		ObjectMeta: metav1.ObjectMeta{Namespace: namespace, Name: name},
		Spec:       candorv1alpha1.SignalPolicySpec{Providers: providers},
	}
	for _, c := range change {
		c(p)
	}
	return p
}

// ClusterPolicy returns a ClusterSignalPolicy for the given providers. Pass change functions to set other fields.
func ClusterPolicy(
	name string, providers []string, change ...func(*candorv1alpha1.ClusterSignalPolicySpec),
) *candorv1alpha1.ClusterSignalPolicy {
	p := &candorv1alpha1.ClusterSignalPolicy{
		ObjectMeta: metav1.ObjectMeta{Name: name}, Spec: candorv1alpha1.ClusterSignalPolicySpec{Providers: providers},
	}
	for _, c := range change {
		c(&p.Spec)
	}
	return p
}

// Suppression returns a Suppression that matches the given fingerprint.
func Suppression(namespace, name, fingerprint string, change ...func(*candorv1alpha1.Suppression)) *candorv1alpha1.Suppression {
	s := &candorv1alpha1.Suppression{
		ObjectMeta: metav1.ObjectMeta{Namespace: namespace, Name: name},
		Spec:       candorv1alpha1.SuppressionSpec{Fingerprint: fingerprint, Reason: "accepted by the security team"},
	}
	for _, c := range change {
		c(s)
	}
	return s
}

// Deployment returns a Deployment with one container.
func Deployment(namespace, name string) *appsv1.Deployment {
	return &appsv1.Deployment{
		ObjectMeta: metav1.ObjectMeta{Namespace: namespace, Name: name},
		Spec: appsv1.DeploymentSpec{
			Selector: &metav1.LabelSelector{MatchLabels: map[string]string{"app": name}}, Template: podTemplate(name),
		},
	}
}

// ReplicaSet returns a ReplicaSet for the given revision of the owner Deployment. If owner is nil, the ReplicaSet has no owner reference.
func ReplicaSet(owner *appsv1.Deployment, namespace, name string, revision int) *appsv1.ReplicaSet {
	rs := &appsv1.ReplicaSet{
		ObjectMeta: metav1.ObjectMeta{
			Namespace: namespace, Name: name,
			Annotations: map[string]string{"deployment.kubernetes.io/revision": fmt.Sprint(revision)},
		},
		Spec: appsv1.ReplicaSetSpec{Selector: &metav1.LabelSelector{MatchLabels: map[string]string{"app": name}}, Template: podTemplate(name)},
	}
	if owner != nil {
		rs.OwnerReferences = []metav1.OwnerReference{*metav1.NewControllerRef(owner, appsv1.SchemeGroupVersion.WithKind("Deployment"))}
	}
	return rs
}

// CronJob returns a CronJob with one container that runs once a year.
func CronJob(namespace, name string) *batchv1.CronJob {
	template := podTemplate(name)
	template.Spec.RestartPolicy = corev1.RestartPolicyNever
	return &batchv1.CronJob{
		ObjectMeta: metav1.ObjectMeta{Namespace: namespace, Name: name},
		Spec:       batchv1.CronJobSpec{Schedule: "0 3 1 7 *", JobTemplate: batchv1.JobTemplateSpec{Spec: batchv1.JobSpec{Template: template}}},
	}
}

// StatefulSet returns a StatefulSet with one container.
func StatefulSet(namespace, name string) *appsv1.StatefulSet {
	return &appsv1.StatefulSet{
		ObjectMeta: metav1.ObjectMeta{Namespace: namespace, Name: name},
		Spec: appsv1.StatefulSetSpec{
			Selector: &metav1.LabelSelector{MatchLabels: map[string]string{"app": name}}, Template: podTemplate(name),
		},
	}
}

func podTemplate(name string) corev1.PodTemplateSpec {
	return corev1.PodTemplateSpec{
		ObjectMeta: metav1.ObjectMeta{Labels: map[string]string{"app": name}},
		Spec:       corev1.PodSpec{Containers: []corev1.Container{{Name: "nginx", Image: "nginx"}}},
	}
}

// Vulnerability returns an entry for a VulnerabilityReport.
func Vulnerability(id, pkg, severity string) map[string]any {
	entry := map[string]any{
		"vulnerabilityID": id, "resource": pkg, "installedVersion": "1.0.0", "fixedVersion": "1.0.1", "severity": severity,
		"title": "A title that says nothing", "primaryLink": "https://avd.aquasec.com/nvd/" + strings.ToLower(id),
		"score": 7.5, "publishedDate": "", "lastModifiedDate": "", "links": []any{}, "target": "",
	}
	if severity == "UNKNOWN" || severity == "" {
		delete(entry, "score") // a score would rate the vulnerability
	}
	return entry
}

// Vulnerabilities returns n entries with the same severity and different IDs.
func Vulnerabilities(n int, severity string) []any {
	entries := make([]any, n)
	for i := range entries {
		entries[i] = Vulnerability(fmt.Sprintf("CVE-2026-%05d", i), fmt.Sprintf("package-%d", i), severity)
	}
	return entries
}

// Check returns a check result for use in a ConfigAuditReport or an RbacAssessmentReport.
func Check(id, severity string, success bool, message string) map[string]any {
	return map[string]any{
		"checkID": id, "severity": severity, "success": success, "title": id, "description": id, "remediation": "",
		"category": "Kubernetes Security Check", "messages": []any{message},
	}
}

// VulnerabilityReport returns a Trivy Operator VulnerabilityReport for the given container.
func VulnerabilityReport(namespace, kind, name, container string, entries []any, change ...func(*unstructured.Unstructured)) *unstructured.Unstructured {
	report := Report("VulnerabilityReport", namespace, kind, name, map[string]any{
		"artifact":        map[string]any{"repository": "library/nginx", "tag": "1.27", "digest": "sha256:" + strings.Repeat("a", 64)},
		"registry":        map[string]any{"server": "index.docker.io"},
		"os":              map[string]any{"family": "debian", "name": "12.5"},
		"summary":         map[string]any{"criticalCount": int64(0), "highCount": int64(0), "mediumCount": int64(0), "lowCount": int64(0), "unknownCount": int64(0)},
		"vulnerabilities": entries,
	})
	report.SetName(strings.ToLower(kind) + "-" + name + "-" + container)
	setLabel(report, "trivy-operator.container.name", container)
	for _, c := range change {
		c(report)
	}
	return report
}

// CheckReport returns a report for the object with the given kind and name. The reportKind argument is "ConfigAuditReport" or
// "RbacAssessmentReport".
func CheckReport(reportKind, namespace, kind, name string, checks []any, change ...func(*unstructured.Unstructured)) *unstructured.Unstructured {
	report := Report(reportKind, namespace, kind, name, map[string]any{
		"summary": map[string]any{"criticalCount": int64(0), "highCount": int64(0), "mediumCount": int64(0), "lowCount": int64(0)},
		"checks":  checks,
	})
	for _, c := range change {
		c(report)
	}
	return report
}

// Secret returns an entry for an ExposedSecretReport. The match argument is the file excerpt that Trivy Operator includes in the report.
func Secret(ruleID, target, severity, match string) map[string]any {
	return map[string]any{
		"ruleID": ruleID, "target": target, "severity": severity, "match": match, "category": "Stripe", "title": "Stripe Secret Key",
	}
}

// SecretReport returns an ExposedSecretReport for the given container.
func SecretReport(namespace, kind, name, container string, secrets []any, change ...func(*unstructured.Unstructured)) *unstructured.Unstructured {
	report := Report("ExposedSecretReport", namespace, kind, name, map[string]any{
		"artifact": map[string]any{"repository": "shop/web", "tag": "1.27"},
		"registry": map[string]any{"server": "index.docker.io"},
		"summary":  map[string]any{"criticalCount": int64(0), "highCount": int64(0), "mediumCount": int64(0), "lowCount": int64(0)},
		"secrets":  secrets,
	})
	report.SetName(strings.ToLower(kind) + "-" + name + "-" + container)
	setLabel(report, "trivy-operator.container.name", container)
	for _, c := range change {
		c(report)
	}
	return report
}

// Report returns a Trivy Operator report with the given body. The reportKind argument is the kind of the report. The kind and name
// arguments identify the scanned object.
func Report(reportKind, namespace, kind, name string, body map[string]any) *unstructured.Unstructured {
	body["updateTimestamp"] = "2026-11-01T10:00:00Z"
	body["scanner"] = map[string]any{"name": "Trivy", "vendor": "Aqua Security", "version": "0.72.0"}
	report := &unstructured.Unstructured{Object: map[string]any{
		"apiVersion": "aquasecurity.github.io/v1alpha1", "kind": reportKind, "report": body,
	}}
	report.SetNamespace(namespace)
	report.SetName(strings.ToLower(kind) + "-" + name)
	report.SetLabels(map[string]string{
		"trivy-operator.resource.kind": kind, "trivy-operator.resource.name": name, "trivy-operator.resource.namespace": namespace,
		"app.kubernetes.io/managed-by": "trivy-operator",
	})
	yes := true
	report.SetOwnerReferences([]metav1.OwnerReference{{
		APIVersion: apiVersions[kind], Kind: kind, Name: name, UID: types.UID("00000000-0000-4000-8000-000000000000"), Controller: &yes,
	}})
	return report
}

var apiVersions = map[string]string{
	"ReplicaSet": "apps/v1", "StatefulSet": "apps/v1", "DaemonSet": "apps/v1", "Job": "batch/v1", "CronJob": "batch/v1",
	"Deployment": "apps/v1", "Pod": "v1", "ReplicationController": "v1", "Service": "v1", "Role": "rbac.authorization.k8s.io/v1",
	"ClusterRole": "rbac.authorization.k8s.io/v1", "Node": "v1", "PersistentVolume": "v1",
	"ClusterSbomReport": "aquasecurity.github.io/v1alpha1",
}

func setLabel(report *unstructured.Unstructured, key, value string) {
	labels := report.GetLabels()
	labels[key] = value
	report.SetLabels(labels)
}

// ClusterScoped turns a report into its cluster-scoped counterpart, such as a ClusterPolicyReport.
func ClusterScoped(report *unstructured.Unstructured) {
	report.SetKind("Cluster" + report.GetKind())
	report.SetNamespace("")
}

// Superseded marks a report as superseded, as Trivy Operator does for old revisions.
func Superseded(report *unstructured.Unstructured) {
	report.SetAnnotations(map[string]string{"trivy-operator.aquasecurity.github.io/report-ttl": "0s"})
}

// HashNamed replaces the label that holds the scanned resource's name with a hash label. Trivy Operator does this when a name is not a
// valid label value.
func HashNamed(report *unstructured.Unstructured) {
	labels := report.GetLabels()
	setField(report, labels["trivy-operator.resource.name"], "metadata", "annotations", "trivy-operator.resource.name")
	delete(labels, "trivy-operator.resource.name")
	labels["trivy-operator.resource.name-hash"] = "7d9f8c6b5"
	report.SetLabels(labels)
	report.SetName("replicaset-7d9f8c6b5")
}

// Tag returns a change function that sets a report's image tag and digest.
func Tag(tag string) func(*unstructured.Unstructured) {
	return func(report *unstructured.Unstructured) {
		setField(report, tag, "report", "artifact", "tag")
		setField(report, "sha256:"+tag, "report", "artifact", "digest")
	}
}

// UpdatedAt returns a change function that sets a report's scan time.
func UpdatedAt(at time.Time) func(*unstructured.Unstructured) {
	return func(report *unstructured.Unstructured) {
		setField(report, at.UTC().Format(time.RFC3339), "report", "updateTimestamp")
	}
}

// Lifetime returns a change function that sets the age at which Trivy Operator would delete a report. By default, a report has none.
func Lifetime(age time.Duration) func(*unstructured.Unstructured) {
	return func(report *unstructured.Unstructured) {
		setField(report, age.String(), "metadata", "annotations", "trivy-operator.aquasecurity.github.io/report-ttl")
	}
}

func setField(report *unstructured.Unstructured, value any, path ...string) {
	if err := unstructured.SetNestedField(report.Object, value, path...); err != nil {
		panic(err)
	}
}
