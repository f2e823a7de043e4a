// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package main

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/test/fakes/jobscanner"
)

// patched lists the repositories of the services that have a newer tag, and therefore get a pull request.
var patched = []string{"platform/gateway", "payments/ledger"}

// publishServices adds today's images and their patches to the registry, and the services' manifests to Git.
func (d *demo) publishServices() error {
	for _, s := range services {
		tag, entries := s.scan(0)
		image, err := d.push(s.repository, tag, entries)
		if err != nil {
			return err
		}
		d.git.Commit("main", map[string]string{s.namespace + "/" + s.name + ".yaml": fmt.Sprintf(manifest, s.namespace, s.name, "app", image)})
		if !slices.Contains(patched, s.repository) {
			continue
		}
		unfixed := slices.DeleteFunc(slices.Clone(entries), func(e any) bool { return e.(map[string]any)["fixedVersion"] != "" })
		if _, err := d.push(s.repository, strings.TrimSuffix(tag, "0")+"1", unfixed); err != nil {
			return err
		}
	}
	return nil
}

// proposeUpdates enables pull requests for the services, and waits until they are open.
func (d *demo) proposeUpdates(ctx context.Context, namespaces []string) error {
	for _, namespace := range namespaces {
		if err := d.enablePullRequests(ctx, namespace, candorv1alpha1.Fixes{}); err != nil {
			return err
		}
	}
	return d.waitFor(ctx, "the pull requests for the services", func(ctx context.Context) (bool, error) {
		var updates candorv1alpha1.ImageUpdateList
		err := d.cluster.Client.List(ctx, &updates)
		for _, namespace := range namespaces {
			err = errors.Join(err, jobscanner.Scan(ctx, d.cluster.Client, d.registry, namespace))
		}
		open := slices.DeleteFunc(updates.Items, func(u candorv1alpha1.ImageUpdate) bool {
			return !slices.Contains(namespaces, u.Namespace) || u.Status.State != candorv1alpha1.UpdatePullRequestOpen
		})
		return len(open) == len(patched), err
	})
}
