// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package plugin

import (
	"context"
	"errors"
	"fmt"
	"net/http"
	"os"
	"strings"

	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/types"

	"github.com/candor-dev/candor/internal/egress"
	"github.com/candor-dev/candor/internal/egress/netguard"
	"github.com/candor-dev/candor/internal/findings"
	"github.com/candor-dev/candor/internal/findings/provider/rhacs"
	"github.com/candor-dev/candor/internal/formats/secrettext"
	"github.com/candor-dev/candor/internal/inspect/load"
	"github.com/candor-dev/candor/internal/inspect/triage"
)

// maxExportBytes is high because the export is decoded while it arrives.
const maxExportBytes = 64 << 30

// fetchReports adds the reports of RHACS in some namespaces to a Search, if a policy selects them and the user has set roxctl's variables.
// After a failure it adds none, and returns the cause. visit, if set, gets each report as it arrives.
func (s *source) fetchReports(ctx context.Context, scope load.Grant, search *triage.Search, visit func(*unstructured.Unstructured)) []string {
	reportType := rhacs.Vulnerabilities()
	switch {
	case !search.Scanners.Uses(reportType.Provider), !isCentralConfigured():
		return nil
	case s.isOneOfSeveral:
		search.Scanners.FailFetch()
		return []string{"Central was not read, because it has its own names for the clusters. Use one --context at a time."}
	}

	var reports []triage.Part
	err := s.exportFromCentral(ctx, scope, func(object *unstructured.Unstructured) {
		if !scope.Allows(object.GetNamespace()) {
			return
		}
		report := triage.NewReportPart(reportType, object)
		triage.ShareEntries(report)
		reports = append(reports, report)
		if visit != nil {
			visit(object)
		}
	})
	if err != nil {
		search.Scanners.FailFetch()
		return []string{fmt.Sprintf("Reading Central failed: %v.", err)}
	}
	search.AddFetched(reportType, reports)
	return nil
}

func isCentralConfigured() bool {
	return readVariable("ROX_ENDPOINT") != "" || readVariable("ROX_API_TOKEN") != "" || readVariable("ROX_API_TOKEN_FILE") != ""
}

// findUID implements findings.FindUIDFunc.
func (s *source) findUID(ctx context.Context, namespace, kind, name string) (string, error) {
	workload := &unstructured.Unstructured{}
	workload.SetGroupVersionKind(findings.WorkloadKinds[kind])
	switch err := s.client.Get(ctx, types.NamespacedName{Namespace: namespace, Name: name}, workload); {
	case apierrors.IsForbidden(err):
		return "", findings.ErrWorkloadForbidden
	case apierrors.IsNotFound(err):
		return "", nil
	default:
		return string(workload.GetUID()), err
	}
}

// exportFromCentral calls visit for the report of each container. Central can also send reports that are outside the scope.
func (s *source) exportFromCentral(ctx context.Context, scope load.Grant, visit func(*unstructured.Unstructured)) error {
	login := rhacs.Login{
		Endpoint: readVariable("ROX_ENDPOINT"), Token: readVariable("ROX_API_TOKEN"), Cluster: readVariable("ROX_CLUSTER"), FindUID: s.findUID,
	}
	if !scope.IsEverywhere {
		login.Namespaces = scope.Namespaces
	}

	if tokenFile := readVariable("ROX_API_TOKEN_FILE"); tokenFile != "" { // roxctl also prefers the file
		content, err := os.ReadFile(tokenFile)
		if err != nil { // the error would quote the variable, which can hold the token by mistake
			return fmt.Errorf("ROX_API_TOKEN_FILE does not name a readable file: %w", errors.Unwrap(err))
		}
		login.Token = strings.TrimSpace(secrettext.Decode(content))
		login.IsTokenFromFile = true
		if login.Token == "" {
			return errors.New("the file that ROX_API_TOKEN_FILE names is empty")
		}
	}
	client, err := newCentralClient(readVariable("ROX_CA_CERT_FILE"))
	if err != nil {
		return fmt.Errorf("ROX_CA_CERT_FILE: %w", err)
	}
	defer client.CloseIdleConnections()
	err = rhacs.Export(ctx, client, login, visit)
	if errors.Is(err, rhacs.ErrSeveralClusters) {
		return fmt.Errorf("%w: set ROX_CLUSTER to this cluster's name in RHACS", err)
	}
	return err
}

// newCentralClient trusts the CAs in caFile, if it is set, in addition to the system's.
func newCentralClient(caFile string) (*http.Client, error) {
	options := egress.Options{
		Proxy: http.ProxyFromEnvironment, MaxBody: maxExportBytes,
		CertificateName: rhacs.CertificateName, CertificateCA: rhacs.CertificateCA,
	}
	if caFile != "" {
		var err error
		if options.CABundle, err = os.ReadFile(caFile); err != nil {
			return nil, err
		}
	}
	return newUserClient(options)
}

// newUserClient returns a client for an address that the user has chosen. It sets the options' Guard.
func newUserClient(options egress.Options) (*http.Client, error) {
	guard, err := netguard.New(netguard.Administrator, netguard.Options{})
	if err != nil {
		return nil, err
	}
	options.Guard = guard
	return egress.NewClient(options)
}

func readVariable(name string) string {
	return strings.TrimSpace(os.Getenv(name)) //nolint:forbidigo // the plugin shares these variables with roxctl
}
