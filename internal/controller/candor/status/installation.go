// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package status

import (
	"context"
	"fmt"
	"os"
	"path/filepath"
	"strings"
	"sync"
	"time"

	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/client-go/util/workqueue"
	"k8s.io/utils/clock"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/handler"
	logf "sigs.k8s.io/controller-runtime/pkg/log"
	"sigs.k8s.io/controller-runtime/pkg/reconcile"
	"sigs.k8s.io/controller-runtime/pkg/source"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/lifecycle"
)

const (
	installationRecheck = time.Minute
	// protectionRecheck is longer, because each probe of a protected cluster is a denied request in the audit log.
	protectionRecheck = 10 * time.Minute
	probeTimeout      = 30 * time.Second

	// The admission policy in config/records denies probeName with a message that contains probeDenial.
	probeName   = "candor-protection-check"
	probeDenial = "is reserved for Candor's check"
)

// Installation checks the resources that an OLM bundle cannot contain, and that users therefore apply from the files of a release. It needs
// no permission to read them: it probes the admission policy with a dry run, and each file has a ConfigMap that the manager mounts.
type Installation struct {
	Client client.Writer
	Clock  clock.Clock
	// Dir has an entry for each applied release file. Its name is the file's name, and its content is the file's version.
	Dir string
	// Namespace and Version are those of the manager. ReleaseFiles is the URL or directory of that version's files, without a trailing slash.
	Namespace, Version, ReleaseFiles string

	protectedUntil time.Time

	mu        sync.Mutex
	isChecked bool
	problem   installationProblem
	handlers  []func()
}

// installationProblem is the zero value if the installation is complete.
type installationProblem struct{ reason, message string }

// Start implements manager.Runnable.
func (i *Installation) Start(ctx context.Context) error {
	for {
		problem, err := i.check(ctx)
		if err == nil {
			i.publish(problem)
		} else if ctx.Err() == nil {
			logf.FromContext(ctx).Error(err, "Failed to check the installation")
		}
		select {
		case <-ctx.Done():
			return nil
		case <-i.Clock.After(installationRecheck):
		}
	}
}

func (i *Installation) check(ctx context.Context) (installationProblem, error) {
	isProtected, err := i.probeProtection(ctx)
	if err != nil {
		return installationProblem{}, err
	}
	if !isProtected {
		return installationProblem{candorv1alpha1.ReasonRecordUnprotected, fmt.Sprintf(
			"The admission policy for Findings is missing or outdated, so teams might be able to change their deadlines. "+
				"As an administrator, run: kubectl apply -n %s -f %s/admission.yaml", i.Namespace, i.ReleaseFiles)}, nil
	}
	files, err := i.listOutdatedFiles()
	if err != nil || len(files) == 0 {
		return installationProblem{}, err
	}
	return installationProblem{candorv1alpha1.ReasonVersionMismatch, fmt.Sprintf(
		"Candor is version %s, but the cluster has %s. As an administrator, apply the current files from %s for the namespace %s.",
		i.Version, strings.Join(files, " and "), strings.Replace(i.ReleaseFiles, "/download/", "/tag/", 1), i.Namespace)}, nil
}

// probeProtection reports whether the admission policy is in effect, which its existence alone would not prove.
func (i *Installation) probeProtection(ctx context.Context) (bool, error) {
	if i.Clock.Now().Before(i.protectedUntil) {
		return true, nil
	}
	ctx, cancel := context.WithTimeout(ctx, probeTimeout)
	defer cancel()
	probe := &candorv1alpha1.ImageUpdate{ObjectMeta: metav1.ObjectMeta{Namespace: i.Namespace, Name: probeName}}
	probe.Spec.Image.Registry = "registry.invalid"
	probe.Spec.Image.Repository = "probe"
	probe.Spec.Image.Tag = "1"
	err := i.Client.Create(ctx, probe, client.DryRunAll)
	switch {
	case err == nil || apierrors.IsAlreadyExists(err):
		return false, nil
	case strings.Contains(err.Error(), probeDenial):
		i.protectedUntil = i.Clock.Now().Add(protectionRecheck)
		return true, nil
	}
	return false, fmt.Errorf("probing the admission policy for Findings: %w", err)
}

// listOutdatedFiles returns items such as "admission.yaml from 0.5.0".
func (i *Installation) listOutdatedFiles() ([]string, error) {
	entries, err := os.ReadDir(i.Dir)
	if err != nil {
		return nil, err
	}
	var files []string
	for _, entry := range entries {
		if filepath.Ext(entry.Name()) != ".yaml" { // the kubelet has entries of its own
			continue
		}
		version, err := os.ReadFile(filepath.Join(i.Dir, entry.Name()))
		if err != nil {
			return nil, err
		}
		if !isFileCurrent(entry.Name(), string(version), i.Version) {
			files = append(files, fmt.Sprintf("%s from %.32s", entry.Name(), version))
		}
	}
	return files, nil
}

func (i *Installation) publish(problem installationProblem) {
	i.mu.Lock()
	defer i.mu.Unlock()
	if i.isChecked && i.problem == problem {
		return
	}
	i.isChecked = true
	i.problem = problem
	for _, notify := range i.handlers {
		notify()
	}
}

// updateCondition sets the InstallationIncomplete condition. The receiver is nil if OLM did not install Candor. Until the first check, the
// stored condition is kept, so that a restart causes no write.
func (i *Installation) updateCondition(p *candorv1alpha1.SignalPolicy) {
	if i == nil {
		lifecycle.RemoveCondition(p, candorv1alpha1.ConditionInstallationIncomplete)
		return
	}
	i.mu.Lock()
	defer i.mu.Unlock()
	if !i.isChecked {
		return
	}
	if i.problem.reason == "" {
		lifecycle.RemoveCondition(p, candorv1alpha1.ConditionInstallationIncomplete)
		return
	}
	lifecycle.SetCondition(p, i.Clock.Now(), metav1.Condition{
		Type: candorv1alpha1.ConditionInstallationIncomplete, Status: metav1.ConditionTrue, Reason: i.problem.reason, Message: i.problem.message,
	})
}

// watch returns a source that enqueues all policies when the result of the check changes.
func (i *Installation) watch(allPolicies handler.MapFunc) source.Func {
	return func(ctx context.Context, queue workqueue.TypedRateLimitingInterface[reconcile.Request]) error {
		if i == nil {
			return nil
		}
		i.mu.Lock()
		defer i.mu.Unlock()
		i.handlers = append(i.handlers, func() {
			for _, request := range allPolicies(ctx, nil) {
				queue.Add(request)
			}
		})
		return nil
	}
}
