// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

// Package open creates an HTTP or SQL source from a spec.
package open

import (
	"net/http"
	"net/url"

	"k8s.io/utils/clock"

	fleetmanagementv1alpha1 "github.com/candor-dev/candor/api/fleetmanagement/v1alpha1"
	"github.com/candor-dev/candor/internal/egress"
	"github.com/candor-dev/candor/internal/egress/netguard"
	"github.com/candor-dev/candor/internal/fleet/source"
	httpsource "github.com/candor-dev/candor/internal/fleet/source/http"
	sqlsource "github.com/candor-dev/candor/internal/fleet/source/sql"
)

// Opener creates sources. All fields except Proxy, ProxyGuard and CAFiles are required.
type Opener struct {
	// Guard checks the addresses of sources.
	Guard *netguard.Guard
	// Proxy returns the proxy for an HTTP request. If Proxy is nil, no proxy is used. Database connections never use a proxy.
	Proxy func(*http.Request) (*url.URL, error)
	// ProxyGuard checks the proxy's address. Defaults to Guard.
	ProxyGuard *netguard.Guard
	// CAFiles are trusted by all HTTP sources.
	CAFiles []*egress.CAFile
	Clock   clock.PassiveClock
}

// Open creates a source from spec but does not connect to it. It also returns the rate-limiting key for the source's server. The caller
// must close the source.
//
// The `secret` argument is the data from the Secret referenced by spec.SecretRef. Errors are *fault.Fault values and contain no secrets.
func (o *Opener) Open(spec fleetmanagementv1alpha1.ExternalSource, secret map[string][]byte) (source.Source, string, error) {
	switch {
	case spec.SecretRef == nil:
		secret = nil
	case secret == nil: // the Secret has no data
		secret = map[string][]byte{}
	}
	switch {
	case spec.HTTP != nil:
		options := httpsource.Options{Guard: o.Guard, Proxy: o.Proxy, ProxyGuard: o.ProxyGuard, CAFiles: o.CAFiles, Clock: o.Clock}
		s, err := httpsource.New(options, spec.HTTP, secret)
		if err != nil {
			return nil, "", err
		}
		return s, s.Target(), nil
	case spec.SQL != nil:
		s, err := sqlsource.New(sqlsource.Options{Guard: o.Guard}, spec.SQL, secret)
		if err != nil {
			return nil, "", err
		}
		return s, s.Target(), nil
	default:
		return nil, "", source.Invalid("set source.http if source.kind is HTTP, or source.sql if source.kind is SQL")
	}
}
