// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package plugin

import (
	"bytes"
	"errors"
	"path/filepath"
	"regexp"
	"strings"
	"testing"
	"time"

	"github.com/go-logr/logr"
	. "github.com/onsi/gomega"
	corev1 "k8s.io/api/core/v1"
	rbacv1 "k8s.io/api/rbac/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/log"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/test/kube"
	"github.com/candor-dev/candor/test/support/builder"
	"github.com/candor-dev/candor/test/support/golden"
	"github.com/candor-dev/candor/test/support/needs"
)

// maskDenial replaces the API server's explanation of a Forbidden error with a placeholder.
func maskDenial(output string) string {
	return regexp.MustCompile(`forbidden: [^;]*`).ReplaceAllString(output, "forbidden: REASON")
}

// findLine returns the first line of output that contains the given substring. Columns in the result are separated by single spaces.
func findLine(output, part string) string {
	for line := range strings.Lines(output) {
		if strings.Contains(line, part) {
			return strings.Join(strings.Fields(line), " ")
		}
	}
	return ""
}

// The user "dev" can read Findings and SignalPolicies in the team-a namespace, and nothing else.
func TestCommandsRunWithTheUsersPermissions(t *testing.T) {
	needs.ControlPlane(t)
	log.SetLogger(logr.Discard())
	g, ctx := NewWithT(t), t.Context()
	scheme := runtime.NewScheme()
	g.Expect(errors.Join(candorv1alpha1.AddToScheme(scheme), corev1.AddToScheme(scheme), rbacv1.AddToScheme(scheme))).To(Succeed())
	cluster, err := kube.Start(kube.Options{Scheme: scheme})
	g.Expect(err).NotTo(HaveOccurred())
	t.Cleanup(func() { NewWithT(t).Expect(cluster.Stop()).To(Succeed()) })
	kubeconfig := filepath.Join(t.TempDir(), "kubeconfig")
	g.Expect(cluster.Kubeconfig(kubeconfig)).To(Succeed())
	t.Setenv("KUBECONFIG", kubeconfig)
	run := func(args ...string) string {
		var out bytes.Buffer
		cmd := NewCommand("test")
		cmd.SetOut(&out)
		cmd.SetErr(&out)
		cmd.SetArgs(args)
		if err := cmd.ExecuteContext(ctx); err != nil {
			out.WriteString("error: " + err.Error())
		}
		return out.String()
	}
	create := func(objects ...client.Object) {
		for _, o := range objects {
			g.Expect(cluster.Client.Create(ctx, o)).To(Succeed())
		}
	}

	g.Expect(run("top", "-A")).To(golden.Message(t, "top without Findings"))
	g.Expect(run("cve", xz, "-A")).To(golden.Message(t, "cve without Trivy Operator"))

	g.Expect(cluster.InstallTrivyCRDs(ctx, "vulnerabilityreports")).To(Succeed())
	f, policy := newFinding("web", "CRITICAL"), builder.Policy("team-a", "default", []string{"trivy"})
	f.Spec.Severity, f.Spec.Summary, f.Spec.Source.RefKind, f.Spec.Source.RefName = "CRITICAL", "30 CRITICAL vulnerabilities", "VulnerabilityReport", "web"
	tenDaysAgo, threeDaysAgo := metav1.NewTime(time.Now().Add(-240*time.Hour)), metav1.NewTime(time.Now().Add(-72*time.Hour))
	f.Spec.History = &candorv1alpha1.History{
		StartTime: tenDaysAgo,
		Open: []candorv1alpha1.EntryGroup{{IDs: xz, EntryDates: candorv1alpha1.EntryDates{
			Severity: "CRITICAL", FirstSeenTime: threeDaysAgo, Change: candorv1alpha1.ChangeNew, ChangeTime: threeDaysAgo,
		}}},
		Closed: []candorv1alpha1.EntryGroup{{IDs: "CVE-2", EntryDates: candorv1alpha1.EntryDates{
			Severity: "HIGH", FirstSeenTime: tenDaysAgo, Outcome: candorv1alpha1.OutcomeResolved, ClosedTime: threeDaysAgo,
		}}},
	}
	status := f.Status
	create(
		&corev1.Namespace{ObjectMeta: metav1.ObjectMeta{Name: "team-a"}},
		&rbacv1.Role{ObjectMeta: metav1.ObjectMeta{Namespace: "team-a", Name: "dev"}, Rules: []rbacv1.PolicyRule{
			{APIGroups: []string{"candor.dev"}, Resources: []string{"findings", "signalpolicies"}, Verbs: []string{"get", "list"}},
		}},
		&rbacv1.RoleBinding{
			ObjectMeta: metav1.ObjectMeta{Namespace: "team-a", Name: "dev"}, Subjects: []rbacv1.Subject{{APIGroup: rbacv1.GroupName, Kind: "User", Name: "dev"}},
			RoleRef: rbacv1.RoleRef{APIGroup: rbacv1.GroupName, Kind: "Role", Name: "dev"},
		},
		&f, policy,
		builder.VulnerabilityReport("team-a", "Deployment", "web", "app", []any{builder.Vulnerability(xz, "xz", "CRITICAL")}),
	)
	f.Status = status
	g.Expect(cluster.Client.Status().Update(ctx, &f)).To(Succeed())

	g.Expect(run("top")).To(golden.Message(t, "top in an empty namespace"))
	g.Expect(run("top", "-A")).To(MatchRegexp(`SEVERITY +NAMESPACE.*\nCRITICAL +team-a +Deployment/web +web +1 critical; 1 fixable; no Pods\n`))
	g.Expect(findLine(run("top", "-A"), "OperatingPolicy")).To(golden.Message(t, "top without exploit data"))
	g.Expect(run("top", "-n=team-a", "-o=json")).To(ContainSubstring(`"finding": "web"`))
	g.Eventually(func() string { return run("top", "-n=team-a", "--as=dev") }).Should(ContainSubstring("Deployment/web"))
	g.Expect(maskDenial(run("top", "-A", "--as=dev"))).To(And(HavePrefix("error: "), ContainSubstring("forbidden"), golden.Message(t, "top without permission")))

	g.Expect(run("cve", xz, "-n=team-a")).To(And(Not(ContainSubstring("Warning")), MatchRegexp(`team-a +Deployment/web +app +CRITICAL +xz`)))
	g.Expect(run("cve", xz, "-n=team-a", "--as=dev")).To(golden.Message(t, "cve without permission"))
	g.Expect(run("cve", "CVE-1", "-n=team-a", "--as=dev", "-o=json")).To(
		And(ContainSubstring(`"complete": false`), ContainSubstring(`"workload": "Deployment/web"`)))
	g.Expect(run("cve", " ")).To(golden.Message(t, "cve with an empty ID"))
	g.Expect(findLine(run("cve", xz, "-A"), "team-a")).To(HaveSuffix("1.0.1 3d ago"))
	g.Expect(run("cve", "CVE-2", "-A")).To(MatchRegexp(`Already fixed:\n.*\nteam-a +Deployment/web +app +10d ago +3d ago\n`))
	g.Expect(run("search", "xz", "-A", "--exit-code")).To(HaveSuffix("exit code 2"))
	g.Expect(run("cve", "zlib", "-n=typo", "--exit-code")).To(HaveSuffix("exit code 3"))
	g.Expect(run("cve", "zlib@1.2", "-A", "--exit-code")).To(HaveSuffix("exit code 3"))
	g.Expect(run("cve", "xz@9.9", "-A", "--exit-code")).To(And(ContainSubstring("only packages that have"), Not(ContainSubstring("exit code"))))
	g.Expect(run("coverage", "-n=typo")).To(HavePrefix("error: namespace typo does not exist"))
	g.Expect(run("top", "-A", "-l=team=other")).To(HavePrefix("There are no open"))
	g.Expect(run("top", "-A", "-l=!team")).To(ContainSubstring("Deployment/web"))
	g.Expect(run("version")).To(And(HavePrefix("kubectl candor version test\n"), HaveSuffix("no Deployment of Candor\n")))
	g.Expect(run("cve", "CVE-2", "-A", "-o=json")).To(And(ContainSubstring(`"items": []`), ContainSubstring(`"fixedTime"`)))

	g.Expect(findLine(run("new", "-A"), xz)).To(Equal(xz + " CRITICAL - New 3d ago team-a/Deployment/web"))
	g.Expect(findLine(run("new", "-n=team-a", "--as=dev"), xz)).To(HaveSuffix("ago Deployment/web"))
	g.Expect(run("new", "-A", "-o=json")).To(And(ContainSubstring(`"finding": "web"`), ContainSubstring(`"warnings": []`)))
	g.Expect(run("new", "-A", "--since=36h")).To(HavePrefix("Nothing is new in the cluster since "))
	g.Expect(run("new", "--since=7")).To(golden.Message(t, "new with an invalid period"))

	g.Expect(run("top", "-A")).NotTo(ContainSubstring("status.omitted"))
	policy.Status.Omitted = []candorv1alpha1.Omission{{Reason: "Unrated", Count: 2}}
	g.Expect(cluster.Client.Status().Update(ctx, policy)).To(Succeed())
	g.Expect(findLine(run("top", "-A"), "status.omitted")).To(golden.Message(t, "top with omitted entries"))
	g.Expect(run("cve", xz, "-n=team-a", "-o=json")).To(And(ContainSubstring(`"complete": true`), Not(ContainSubstring("Warning"))))

	g.Expect(run("why", "web", "-n=team-a")).NotTo(ContainSubstring("Warning"))
	g.Expect(findLine(run("why", "web", "-n=team-a"), "Notified")).To(golden.Message(t, "why without a sink"))
	g.Expect(findLine(run("why", "finding.candor.dev/web", "-n=team-a", "--as=dev"), "events")).To(golden.Message(t, "why without permission"))
	g.Expect(findLine(run("why", "web", "-n=team-a"), "Fixed")).To(Equal("3d ago Fixed 1 CVE-2"))
	g.Expect(run("why", "web", "-n=team-a", "-o=json")).To(And(ContainSubstring(`"change": "Fixed"`), ContainSubstring(`"dueFirst": []`)))
	for _, name := range []string{"finding/web", "Finding/web", "findings.candor.dev/web", "deployment/web", "team-a/web"} {
		g.Expect(run("why", name, "-n=team-a")).To(HavePrefix("web ("), name)
	}
	g.Expect(run("fix", "deployment/api", "-n=team-a")).To(And(HavePrefix("error: "), ContainSubstring("kubectl candor coverage -n team-a")))
	g.Expect(run("why", "web", "-A")).To(HavePrefix("web ("))
	g.Expect(run("why", "web")).To(golden.Message(t, "why in the wrong namespace"))
	g.Expect(run("__complete", "why", "-n=team-a", "w")).To(HavePrefix("web\n"))

	g.Expect(findLine(run("fix", "web", "-n=team-a"), "xz")).To(Equal("xz 1.0.0 1 CRITICAL - 1.0.1 <unknown>"))
	g.Expect(run("fix", "web", "-n=team-a", "-o=json")).To(And(ContainSubstring(xz), ContainSubstring(`"warnings": []`)))
	g.Expect(run("fix", "web", "-n=team-a", "--as=dev")).To(And(HavePrefix("error: "), ContainSubstring("suppressions")))
	g.Expect(run("images", "-A")).To(MatchRegexp(`library/nginx:1.27 +1 +1 +- +1 +0 +0 +\w+ ago +team-a/web\n`))
	g.Expect(run("images", "-n=team-a", "-o=json")).To(ContainSubstring(`"team-a/Deployment/web"`))
	g.Expect(run("images", "-o=json")).To(And(ContainSubstring(`"items": []`), ContainSubstring(`"coverage": {`), Not(ContainSubstring("Warning"))))

	suppress := []string{"suppress", "web", "-n=team-a", "--reason=accepted", "--until=90d"}
	g.Expect(run("suppress", "web", "-n=team-a")).To(Equal(`error: required flag(s) "reason" not set`))
	g.Expect(run(append(suppress, "--dry-run=client", "-o=yaml")...)).To(And(ContainSubstring(".\napiVersion: candor.dev/v1alpha1\n"), Not(ContainSubstring("status"))))
	g.Expect(maskDenial(run(append(suppress, "--as=dev")...))).To(golden.Message(t, "suppress without permission"))
	var suppressions candorv1alpha1.SuppressionList
	g.Expect(cluster.Client.List(ctx, &suppressions)).To(Succeed())
	g.Expect(suppressions.Items).To(BeEmpty())
	g.Expect(run(append(suppress, "--dry-run=server")...)).To(And(HaveSuffix("(server dry run)\n"), Not(ContainSubstring("Warning"))))
	create(&rbacv1.Role{ObjectMeta: metav1.ObjectMeta{Namespace: "team-a", Name: "author"}, Rules: []rbacv1.PolicyRule{
		{APIGroups: []string{"candor.dev"}, Resources: []string{"suppressions"}, Verbs: []string{"create"}},
	}}, &rbacv1.RoleBinding{
		ObjectMeta: metav1.ObjectMeta{Namespace: "team-a", Name: "author"}, Subjects: []rbacv1.Subject{{APIGroup: rbacv1.GroupName, Kind: "User", Name: "dev"}},
		RoleRef: rbacv1.RoleRef{APIGroup: rbacv1.GroupName, Kind: "Role", Name: "author"},
	})
	g.Eventually(func() string { return run(append(suppress, "--as=dev", "--dry-run=server")...) }, time.Minute).ShouldNot(ContainSubstring("forbidden"))
	printed := run(append(suppress, "--as=dev")...) // this user cannot read the status
	g.Expect(printed).To(MatchRegexp(`^The Suppression hides 1 .*\n.*\n.*not confirmed.*\nsuppression\.candor\.dev/web-[0-9a-f]{8} created\n$`))
	g.Expect(cluster.Client.List(ctx, &suppressions)).To(Succeed())
	g.Expect(printed).To(ContainSubstring("\nThe Suppression expires at %s.\n", suppressions.Items[0].Spec.ExpiresAt.UTC().Format(time.RFC3339)))
	repeated := regexp.MustCompile(`\d{4}-\d\d-\d\dT[\d:]{8}Z`).ReplaceAllString(run(suppress...), "TIME")
	g.Expect(regexp.MustCompile(`web-[0-9a-f]{8}`).ReplaceAllString(repeated, "web-HASH")).To(golden.Message(t, "suppress twice"))
	expired := &suppressions.Items[0]
	expired.Status.ExpirationTime = &threeDaysAgo
	g.Expect(cluster.Client.Status().Update(ctx, expired)).To(Succeed())
	g.Expect(run(append(suppress, "--dry-run=server")...)).To(ContainSubstring(expired.Name + "-2 created"))

	create(&corev1.ServiceAccount{ObjectMeta: metav1.ObjectMeta{Namespace: "team-a", Name: "default"}}, &corev1.Pod{
		ObjectMeta: metav1.ObjectMeta{Namespace: "team-a", Name: "debug"},
		Spec:       corev1.PodSpec{Containers: []corev1.Container{{Name: "shell", Image: "busybox"}}},
	})
	g.Expect(run("top", "-A")).To(ContainSubstring("0 of 1 container is scanned. To list the others, run: kubectl candor coverage -A\n"))
	g.Expect(findLine(run("coverage", "-A"), "debug")).To(Equal("team-a Pod/debug shell NoReport busybox"))
	g.Expect(run("top", "-n=team-a", "--as=dev")).To(ContainSubstring("Coverage is unknown. The pods or"))
}
