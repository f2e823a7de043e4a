// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package app

import (
	"context"
	"errors"
	"flag"
	"fmt"
	"io/fs"
	"net/http"
	"os"
	"slices"
	"strings"
	"time"

	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/klog/v2"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/candor-dev/candor/internal/cluster/reportstore"
	"github.com/candor-dev/candor/internal/controller/candor/report"
	"github.com/candor-dev/candor/internal/egress"
	"github.com/candor-dev/candor/internal/egress/netguard"
	"github.com/candor-dev/candor/internal/findings"
	"github.com/candor-dev/candor/internal/findings/provider"
	"github.com/candor-dev/candor/internal/fixes/scan/apiscan"
)

// maxPollBytes is the maximum size of a response. Providers decode a response while it arrives, and limit the size of each item.
const maxPollBytes = 64 << 30

// PollerOptions configures a provider whose reports are fetched from an API.
type PollerOptions struct {
	// CredentialsDir is the mount path of the provider's Secret. The files are read for each attempt, so changes do not require a restart.
	CredentialsDir string
	Interval       time.Duration
}

func (o *Options) addPollerFlags(flags *flag.FlagSet) {
	o.Pollers = map[string]*PollerOptions{}
	for _, name := range provider.ReportTypes().Polled().Providers() {
		p := &PollerOptions{}
		o.Pollers[name] = p
		flags.StringVar(&p.CredentialsDir, name+"-credentials-dir", "/etc/candor/"+name,
			"Directory containing the keys of the candor-"+name+" Secret. If it is empty or missing, the "+name+" provider is disabled.")
		flags.DurationVar(&p.Interval, name+"-poll-interval", 30*time.Minute,
			"Time between two requests for all reports of the "+name+" provider. Must be between 1m and 24h.")
	}
}

func (o *Options) validatePollers() error {
	var errs []error
	for name, p := range o.Pollers {
		if p.Interval < time.Minute || p.Interval > 24*time.Hour {
			errs = append(errs, fmt.Errorf("--%s-poll-interval=%s: must be between 1m and 24h", name, p.Interval))
		}
	}
	return errors.Join(errs...)
}

// connect implements reportstore.Poller.Connect.
func (b *builder) connect(reportType findings.ReportType) (findings.Connection, bool, error) {
	o := b.options.Pollers[reportType.Provider]
	files, err := os.ReadDir(o.CredentialsDir)
	if err != nil && !errors.Is(err, fs.ErrNotExist) {
		return findings.Connection{}, true, fmt.Errorf("reading the provider's Secret: %w", err)
	}
	// The volume of an optional Secret that does not exist has only the kubelet's own entries.
	if !slices.ContainsFunc(files, func(file fs.DirEntry) bool { return !strings.HasPrefix(file.Name(), ".") }) {
		return findings.Connection{}, false, nil
	}
	secret := os.DirFS(o.CredentialsDir)
	bundle, err := fs.ReadFile(secret, "ca.crt")
	if err != nil && !errors.Is(err, fs.ErrNotExist) {
		return findings.Connection{}, true, fmt.Errorf("reading the provider's Secret: %w", err)
	}
	guard, err := netguard.New(netguard.Administrator, netguard.Options{})
	if err != nil {
		return findings.Connection{}, true, err
	}
	httpClient, err := egress.NewClient(egress.Options{
		Guard: guard, Proxy: http.ProxyFromEnvironment, MaxBody: maxPollBytes,
		CABundle: bundle, CertificateName: reportType.CertificateName, CertificateCA: reportType.CertificateCA, CAFiles: b.caFiles,
	})
	if err != nil {
		return findings.Connection{}, true, fmt.Errorf("the key ca.crt in the provider's Secret is invalid: %w", err)
	}
	return findings.Connection{Secret: secret, Client: httpClient, FindUID: b.findUID}, true, nil
}

// findUID implements findings.FindUIDFunc. The cache has neither UIDs nor all kinds of workloads.
func (b *builder) findUID(ctx context.Context, namespace, kind, name string) (string, error) {
	workload := &metav1.PartialObjectMetadata{}
	workload.SetGroupVersionKind(findings.WorkloadKinds[kind])
	err := b.apiReader.Get(ctx, client.ObjectKey{Namespace: namespace, Name: name}, workload)
	if apierrors.IsForbidden(err) {
		return "", findings.ErrWorkloadForbidden
	}
	if client.IgnoreNotFound(err) != nil {
		b.mgr.GetLogger().Error(err, "Failed to read a workload", kind, klog.KRef(namespace, name))
		return "", errors.New("a workload cannot be read: check the manager's log") // tenants see the error, which can name another's workload
	}
	return string(workload.UID), nil
}

// addPollers adds a Poller for each provider whose reports are not Kubernetes resources.
func (b *builder) addPollers(r *report.Reconciler) error {
	for _, reportType := range b.providers.ReportTypes.Polled() {
		options := b.options.Pollers[reportType.Provider]
		poller := &reportstore.Poller{
			ReportType: reportType, Interval: options.Interval, Clock: b.deps.Clock, Pool: b.providers.Pool,
			Connect: func() (findings.Connection, bool, error) { return b.connect(reportType) },
			OnChange: func(ctx context.Context, change reportstore.ReportChange) {
				r.HandleReportChange(ctx, reportType, change)
			},
			Log: b.mgr.GetLogger().WithName("poller").WithValues("provider", reportType.Provider),
		}
		b.providers.Sources[reportType.Provider] = poller
		if err := b.mgr.Add(poller); err != nil {
			return fmt.Errorf("adding the poller for the %s provider: %w", reportType.Provider, err)
		}
	}
	return nil
}

// newScanAPIs returns a Runner for each provider whose scanner takes requests.
func (b *builder) newScanAPIs() map[string]*apiscan.Runner {
	runners := map[string]*apiscan.Runner{}
	for _, reportType := range provider.ReportTypes().Polled() {
		name := reportType.Provider
		connect := func() (findings.Connection, error) {
			connection, isConfigured, err := b.connect(reportType)
			if !isConfigured {
				return connection, fmt.Errorf("the candor-%s Secret does not exist", name)
			}
			return connection, err
		}
		if api := provider.ScannerOf(name).API; api != nil {
			runners[name] = apiscan.NewRunner(api, os.DirFS(b.options.Pollers[name].CredentialsDir), connect, b.deps.Clock)
		}
	}
	return runners
}
