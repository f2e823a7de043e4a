// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package pullrequest

import (
	"context"
	"net/url"

	"github.com/go-logr/logr"
	logf "sigs.k8s.io/controller-runtime/pkg/log"

	"github.com/candor-dev/candor/internal/fixes/imageupdate"
)

// log returns the logger for a write to the Git server.
func (c *check) log(ctx context.Context) logr.Logger {
	return logf.FromContext(ctx).WithValues("image", imageupdate.DescribeImage(c.update.Spec.Image))
}

// withoutSecrets removes the parts of a link that can hold credentials. The Git server builds its links from an address that its
// administrator has set.
func withoutSecrets(link string) string {
	parsed, err := url.Parse(link)
	if err != nil {
		return ""
	}
	return (&url.URL{Scheme: parsed.Scheme, Host: parsed.Host, Path: parsed.Path}).String()
}
