// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

// Package process runs the manager as a separate process to test its memory usage and signal handling.
package process

import (
	"context"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strconv"
	"strings"
	"testing"

	"github.com/go-logr/logr"
	. "github.com/onsi/gomega"
	appsv1 "k8s.io/api/apps/v1"
	coordinationv1 "k8s.io/api/coordination/v1"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/klog/v2"
	"k8s.io/utils/ptr"
	ctrl "sigs.k8s.io/controller-runtime"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/yaml"

	"github.com/candor-dev/candor/internal/app"
	"github.com/candor-dev/candor/test/kube"
	"github.com/candor-dev/candor/test/support/needs"
)

// runManagerVariable is the environment variable that makes the test binary run the manager.
const runManagerVariable = "RUN_MANAGER"

// TestMain lets the test binary double as the manager. If startManager launched the process, TestMain runs the manager instead of the
// tests.
func TestMain(m *testing.M) {
	if os.Getenv(runManagerVariable) == "" {
		os.Exit(m.Run())
	}
	options, err := app.Parse(os.Args[1:])
	if err == nil {
		ctrl.SetLogger(options.Logger())
		klog.SetLogger(options.Logger())
		err = app.Run(ctrl.SetupSignalHandler(), options)
	}
	if err != nil {
		fmt.Fprintln(os.Stderr, err)
		os.Exit(1)
	}
}

// startCluster starts an API server with the manager's CRDs and permissions.
func startCluster(t *testing.T) *kube.Cluster {
	t.Helper()
	if testing.Short() {
		t.Skip("make test-long runs this test")
	}
	needs.ControlPlane(t)
	g := NewWithT(t)
	ctrl.SetLogger(logr.Discard())
	cluster, err := kube.Start(kube.Options{Scheme: app.NewScheme()})
	g.Expect(err).NotTo(HaveOccurred())
	t.Cleanup(func() { _ = cluster.Stop() })
	g.Expect(cluster.InstallManagerRBAC(t.Context())).To(Succeed())
	return cluster
}

// getLeaseHolder returns the identity of the leader. The identity is empty if the lease has been released.
func getLeaseHolder(ctx context.Context, cluster *kube.Cluster) (string, error) {
	var lease coordinationv1.Lease
	err := cluster.Client.Get(ctx, client.ObjectKey{Namespace: system, Name: "manager.candor.dev"}, &lease)
	return ptr.Deref(lease.Spec.HolderIdentity, ""), err
}

type process struct {
	*exec.Cmd
	// limitMiB is the memory limit of the manager's container, in MiB.
	limitMiB int
	logFile  string
	exited   chan struct{}
}

// startManager runs the manager in a child process until the test ends. It uses the flags and Go runtime settings from config/manager, plus
// the given arguments.
func startManager(t *testing.T, cluster *kube.Cluster, arguments ...string) *process {
	t.Helper()
	g := NewWithT(t)
	container := managerContainer(t)
	log, err := os.Create(filepath.Join(t.TempDir(), "manager.log"))
	g.Expect(err).NotTo(HaveOccurred())
	kubeconfig := filepath.Join(t.TempDir(), "kubeconfig")
	g.Expect(cluster.ManagerKubeconfig(t.Context(), kubeconfig)).To(Succeed())
	arguments = slices.Concat(container.Args, []string{
		"--kubeconfig=" + kubeconfig, "--leader-election-namespace=" + system, "--pod-namespace=" + system,
		"--health-probe-bind-address=0", "--metrics-bind-address=0",
	}, arguments)
	p := &process{
		Cmd: exec.Command(os.Args[0], arguments...), logFile: log.Name(), exited: make(chan struct{}),
		limitMiB: int(container.Resources.Limits.Memory().Value() >> 20),
	}
	p.Stdout, p.Stderr, p.Env = log, log, append(os.Environ(), runManagerVariable+"=true")
	for _, variable := range container.Env {
		if strings.HasPrefix(variable.Name, "GO") {
			p.Env = append(p.Env, variable.Name+"="+variable.Value)
		}
		if from := variable.ValueFrom; from != nil && from.ResourceFieldRef != nil && from.ResourceFieldRef.Resource == "limits.memory" {
			p.Env = append(p.Env, variable.Name+"="+strconv.Itoa(p.limitMiB<<20))
		}
	}
	g.Expect(p.Env).To(ContainElement(HavePrefix("CONTAINER_MEMORY_LIMIT=")))
	g.Expect(p.Start()).To(Succeed())
	go func() {
		defer close(p.exited)
		_ = p.Wait()
	}()
	t.Cleanup(func() {
		_ = p.Process.Kill()
		<-p.exited
		if t.Failed() {
			lines := p.readLog()
			t.Logf("The end of the manager's log:\n%s", lines[max(0, len(lines)-4096):])
		}
	})
	return p
}

func managerContainer(t *testing.T) corev1.Container {
	t.Helper()
	manifest, err := os.ReadFile(filepath.Join("..", "..", "..", "config", "manager", "manager.yaml"))
	NewWithT(t).Expect(err).NotTo(HaveOccurred())
	for document := range strings.SplitSeq(string(manifest), "\n---\n") {
		var deployment appsv1.Deployment
		if yaml.Unmarshal([]byte(document), &deployment) == nil && deployment.Kind == "Deployment" {
			return deployment.Spec.Template.Spec.Containers[0]
		}
	}
	t.Fatal("config/manager/manager.yaml has no Deployment")
	return corev1.Container{}
}

func (p *process) readLog() string {
	content, _ := os.ReadFile(p.logFile)
	return string(content)
}

func (p *process) hasExited() bool {
	select {
	case <-p.exited:
		return true
	default:
		return false
	}
}

// peakMiB returns the peak memory usage of the process in MiB.
func (p *process) peakMiB(t *testing.T) int {
	t.Helper()
	status, err := os.ReadFile(fmt.Sprintf("/proc/%d/status", p.Process.Pid))
	NewWithT(t).Expect(err).NotTo(HaveOccurred())
	_, peak, _ := strings.Cut(string(status), "VmHWM:")
	kib, err := strconv.Atoi(strings.Fields(peak)[0])
	NewWithT(t).Expect(err).NotTo(HaveOccurred())
	return kib >> 10
}
