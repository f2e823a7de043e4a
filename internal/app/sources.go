// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package app

import (
	"errors"
	"flag"
	"fmt"
	"strings"

	"k8s.io/apimachinery/pkg/labels"

	"github.com/candor-dev/candor/internal/egress/netguard"
)

const flagSourceSelector = "external-source-secret-label-selector"

// SourceOptions contains the options for the HTTP servers and databases from which ExternalAttributeSyncs fetch attributes.
type SourceOptions struct {
	// AllowCIDRs and DenyCIDRs are comma-separated lists of the networks that Candor may and may not connect to when it fetches attributes.
	AllowCIDRs, DenyCIDRs string
	// SecretSelector is a label selector that restricts which Secrets a source can use. An empty selector means that all Secrets are
	// allowed.
	SecretSelector string
	// TargetRate is the maximum number of fetches per second for each server or database. Zero means no limit. TargetBurst is the number of
	// fetches allowed at once before TargetRate applies.
	TargetRate  float64
	TargetBurst int
}

func (o *SourceOptions) addFlags(fs *flag.FlagSet) {
	fs.StringVar(&o.AllowCIDRs, "external-source-allow-cidrs", "", "Comma-separated list of private networks that ExternalAttributeSyncs can connect to, for example 10.20.0.0/16. By default, only public addresses are allowed.")
	fs.StringVar(&o.DenyCIDRs, "external-source-deny-cidrs", "", "Comma-separated list of networks that ExternalAttributeSyncs are not allowed to connect to. Takes precedence over --external-source-allow-cidrs.")
	fs.StringVar(&o.SecretSelector, flagSourceSelector, "", "Label selector for the Secrets that ExternalAttributeSyncs can use, for example fleetmanagement.grafana.com/external-source=true. If empty, all Secrets are allowed.")
	fs.Float64Var(&o.TargetRate, "controller-sync-target-rate", 0, "Maximum number of fetches per second from each HTTP server or database, across all ExternalAttributeSyncs. Set to 0 to disable the limit.")
	fs.IntVar(&o.TargetBurst, "controller-sync-target-burst", 4, "Maximum burst size for fetches from each HTTP server or database. The minimum is 1.")
}

func (o *SourceOptions) validate() error {
	var errs []error
	if o.TargetRate < 0 {
		errs = append(errs, fmt.Errorf("--controller-sync-target-rate=%v: must not be negative", o.TargetRate))
	}
	if o.TargetBurst < 1 {
		errs = append(errs, fmt.Errorf("--controller-sync-target-burst=%d: must be at least 1", o.TargetBurst))
	}
	_, selectorErr := o.parseSelector()
	_, guardErr := o.newGuard()
	return errors.Join(append(errs, selectorErr, guardErr)...)
}

// parseSelector returns the label selector for Secrets, or nil if all Secrets can be used.
func (o *SourceOptions) parseSelector() (labels.Selector, error) {
	if strings.TrimSpace(o.SecretSelector) == "" {
		return nil, nil
	}
	selector, err := labels.Parse(o.SecretSelector)
	if err != nil {
		return nil, fmt.Errorf("--%s=%s: must be a label selector: %w", flagSourceSelector, o.SecretSelector, err)
	}
	return selector, nil
}

func (o *SourceOptions) newGuard() (*netguard.Guard, error) {
	return outbound{prefix: "external-source", profile: netguard.Tenant, allow: o.AllowCIDRs, deny: o.DenyCIDRs}.newGuard()
}
