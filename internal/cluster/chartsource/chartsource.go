// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

// Package chartsource adds the credentials to the charts that a rendering requests.
package chartsource

import (
	"cmp"
	"context"
	"errors"
	"strings"

	corev1 "k8s.io/api/core/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/cluster/secrets"
	"github.com/candor-dev/candor/internal/fixes/charts"
	"github.com/candor-dev/candor/internal/fixes/imageupdate"
	"github.com/candor-dev/candor/internal/fixes/origin"
	"github.com/candor-dev/candor/internal/fixes/render"
	"github.com/candor-dev/candor/internal/formats/secrettext"
	"github.com/candor-dev/candor/internal/lifecycle/fault"
)

// Opener gives access to chart repositories.
type Opener struct {
	Charts  *charts.Client
	Secrets *secrets.Secrets
}

// Open returns the source of a chart. o can be nil. The Secret that an origin names applies only to the repository that the origin has in
// the cluster, because a file in Git can name any other. Otherwise, the policy's registry Secret applies to the hosts that it lists.
func (p *Opener) Open(ctx context.Context, o *origin.Origin, settings *imageupdate.Settings, chart render.Chart) (charts.Source, error) {
	source, name := charts.Source{URL: chart.Repository, Name: chart.Name}, client.ObjectKey{Namespace: settings.Namespace, Name: settings.RegistrySecret}
	keys := []string{corev1.DockerConfigJsonKey, corev1.DockerConfigKey}
	if hasSecretFor(o, chart) {
		name = client.ObjectKey{Namespace: o.Release.Chart.Secret.Namespace, Name: o.Release.Chart.Secret.Name}
		keys = append([]string{corev1.BasicAuthUsernameKey, corev1.BasicAuthPasswordKey}, keys...)
	}
	if name.Name == "" {
		return source, nil
	}
	data, err := p.Secrets.Read(ctx, name, keys...)
	if _, isUserError := errors.AsType[*secrets.SecretError](err); isUserError {
		return source, &fault.Fault{Kind: fault.Wait, After: secrets.SecretRecheck, Reason: candorv1alpha1.ReasonChartUnauthorized, Err: err}
	}
	text := func(key string) string { return strings.TrimSpace(secrettext.Decode(data[key])) }
	source.Secret = charts.Secret{
		Name: name.Name, Username: text(corev1.BasicAuthUsernameKey), Password: text(corev1.BasicAuthPasswordKey),
		DockerConfig: []byte(cmp.Or(text(corev1.DockerConfigJsonKey), text(corev1.DockerConfigKey))),
	}
	return source, err
}

// hasSecretFor accepts a Secret in another namespace only for a deployed release. Flux can forbid such a reference, and a new release has no
// status that could show the refusal.
func hasSecretFor(o *origin.Origin, chart render.Chart) bool {
	if o == nil || o.Release == nil {
		return false
	}
	named := o.Release.Chart
	isAllowed := named.Secret.Namespace == o.Namespace || named.Deployed != ""
	return named.Secret.Name != "" && isAllowed && named.Repository == strings.TrimRight(chart.Repository, "/")
}

// Fetcher returns the function that downloads the charts of an origin, which can be nil. An error that a user must fix is a *fault.Fault.
// retry is the retry annotation. A new value repeats the download of a bad archive.
func (p *Opener) Fetcher(o *origin.Origin, settings *imageupdate.Settings, retry string) render.FetchChart {
	return func(ctx context.Context, chart render.Chart) ([]byte, error) {
		source, err := p.Open(ctx, o, settings, chart)
		if err != nil {
			return nil, err
		}
		source.Retry = retry
		archive, err := p.Charts.Archive(ctx, source, cmp.Or(chart.Digest, chart.Version))
		return archive.Data, err
	}
}
