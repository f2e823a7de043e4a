// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package app

import (
	"cmp"
	"errors"
	"flag"
	"fmt"
	"time"

	"k8s.io/client-go/util/workqueue"

	"github.com/candor-dev/candor/internal/controller/candor/notification"
	"github.com/candor-dev/candor/internal/egress"
	"github.com/candor-dev/candor/internal/egress/netguard"
	"github.com/candor-dev/candor/internal/findings/pageurl"
	"github.com/candor-dev/candor/internal/lifecycle"
)

const (
	flagNotificationAllow = "notification-allow-cidrs"
	// maxClusterName is the maximum length of the cluster name. The name must fit in a message title.
	maxClusterName = 63
)

// NotifyOptions contains the options for notifications.
type NotifyOptions struct {
	// ClusterName identifies the cluster in notifications.
	ClusterName string
	// UIURL is the address of the shared page.
	UIURL pageurl.Base
	// GroupingDelay is how long changes are collected before they are sent as one message.
	GroupingDelay time.Duration
	// DigestInterval is the time between digests. Zero disables digests.
	DigestInterval time.Duration
	// AllowCIDRs and DenyCIDRs are comma-separated lists of allowed and denied networks for notification sinks.
	AllowCIDRs, DenyCIDRs string
	// CABundle is the path to a file with additional CA certificates.
	CABundle string
	// AlertmanagerReplicas is a comma-separated list of entries for notification.ParseReplicaAddresses.
	AlertmanagerReplicas string
}

func (o *NotifyOptions) addFlags(fs *flag.FlagSet) {
	fs.StringVar(&o.ClusterName, "cluster-name", "", "Cluster name to show in notifications. A cluster with a name also writes the result of each update into the merged pull request, for clusters that use it as staging.")
	fs.StringVar((*string)(&o.UIURL), "ui-url", "", "Address of the shared page, such as https://candor.example.com. If set, notifications, alerts and pull requests link to the page.")
	fs.DurationVar(&o.GroupingDelay, "notification-window", 30*time.Second, "How long to collect changes to Findings before sending them as one notification. Must be between 0s and 10m.")
	fs.DurationVar(&o.DigestInterval, "digest-interval", 24*time.Hour, "Interval between the daily summaries of a sink. The minimum is 1m. Set to 0 to send none.")
	fs.StringVar(&o.AllowCIDRs, flagNotificationAllow, "", "Comma-separated list of private, link-local or reserved networks that notifications can be sent to, such as the cluster's Service CIDR.")
	fs.StringVar(&o.DenyCIDRs, "notification-deny-cidrs", "", "Comma-separated list of networks that notifications cannot be sent to. Takes precedence over --"+flagNotificationAllow+".")
	fs.StringVar(&o.CABundle, "notification-ca-bundle", "", "PEM file with additional CA certificates for notification sinks.")
	fs.StringVar(&o.AlertmanagerReplicas, "alertmanager-replicas", "", "Comma-separated list of HOST:PORT=HEADLESS_HOST:PORT entries. "+
		"Alerts for a sink at the first address are sent to every IP address of the second. Certificates must be valid for the first.")
}

func (o *NotifyOptions) validate() error {
	var errs []error
	if len(o.ClusterName) > maxClusterName {
		errs = append(errs, fmt.Errorf("--cluster-name=%s: must be at most %d characters long", o.ClusterName, maxClusterName))
	}
	if err := o.UIURL.Validate(); err != nil {
		errs = append(errs, fmt.Errorf("--ui-url: %w", err))
	}
	if o.GroupingDelay < 0 || o.GroupingDelay > 10*time.Minute {
		errs = append(errs, fmt.Errorf("--notification-window=%s: must be between 0s and 10m", o.GroupingDelay))
	}
	if o.DigestInterval > 0 && o.DigestInterval < time.Minute {
		errs = append(errs, fmt.Errorf("--digest-interval=%s: must be 0 or at least 1m", o.DigestInterval))
	}
	_, err := o.newSinkClient()
	return errors.Join(append(errs, err)...)
}

// newSinkClient returns a client for sinks. The caller must set its Secrets, Clock and Timeout fields.
func (o *NotifyOptions) newSinkClient(shared ...*egress.CAFile) (*notification.SinkClient, error) {
	out := outbound{prefix: "notification", profile: netguard.Tenant, allow: o.AllowCIDRs, deny: o.DenyCIDRs}
	guard, err := out.newGuard()
	if err != nil {
		return nil, err
	}
	caFiles, err := addCAFile(shared, "notification-ca-bundle", o.CABundle)
	if err != nil {
		return nil, err
	}
	client, err := out.newHTTPClient(guard, notification.MaxSinkResponse, caFiles...)
	if err != nil {
		return nil, err
	}
	replicas, err := notification.ParseReplicaAddresses(splitList(o.AlertmanagerReplicas))
	if err != nil {
		return nil, fmt.Errorf("--alertmanager-replicas: %w", err)
	}
	return &notification.SinkClient{HTTP: client, Guard: guard, CAFiles: caFiles, AllowSetting: EnvName(flagNotificationAllow), Replicas: replicas}, nil
}

func addNotifications(b *builder, workers int) error {
	o := b.options.Notify
	sinks, err := o.newSinkClient(b.caFiles...)
	if err != nil {
		return err
	}
	sinks.Secrets, sinks.Clock = b.secrets, b.deps.Clock
	sinks.Timeout = cmp.Or(b.deps.SinkTimeout, notification.DefaultSinkTimeout)
	r := &notification.Reconciler{
		Client: b.mgr.GetClient(), APIReader: b.apiReader, Sinks: sinks, Recorder: b.mgr.GetEventRecorder("candor"), Clock: b.deps.Clock,
		Reports: b.cluster, Exploits: b.exploits, ClusterNamespace: b.providers.ClusterNamespace, Page: o.UIURL,
		Metrics: b.metrics, Watchdog: b.watchdog, Cluster: o.ClusterName, GroupingDelay: o.GroupingDelay, DigestInterval: o.DigestInterval,
		Grace: b.options.EvidenceGrace, Runbooks: locateRunbooks(Repository),
	}
	options := lifecycle.NewOptions(b.deps.Clock, workers, func(key notification.SinkKey) string { return key.Namespace })
	// Use a longer backoff than the other controllers do, because each retry checks all of the sink's Findings.
	options.RateLimiter = workqueue.NewTypedItemExponentialFailureRateLimiter[notification.SinkKey](5*time.Second, 5*time.Minute)
	return errors.Join(r.SetupWithManager(b.mgr, options), r.SetupClusterWithManager(b.mgr, options))
}
