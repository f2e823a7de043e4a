// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package main

import (
	"context"
	"fmt"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/test/fakes/sinkserver"
)

const (
	ownerLabel = "team"
	// maxTeams leaves one of a ClusterSignalPolicy's sinks for the Findings without an owner.
	maxTeams = 99
)

func teamName(i int) string { return fmt.Sprintf("owner-%02d", i) }

// labelsOf returns the labels of the workload with index i. Consecutive workloads, which share an image, belong to different teams.
func (b *bench) labelsOf(i int) map[string]string {
	if b.size.teams == 0 {
		return nil
	}
	return map[string]string{ownerLabel: teamName(i % b.size.teams)}
}

func (b *bench) setOwnerLabel(ctx context.Context) error {
	return b.cluster.Client.Create(ctx, &candorv1alpha1.OperatingPolicy{
		ObjectMeta: metav1.ObjectMeta{Name: candorv1alpha1.OperatingPolicyName}, Spec: candorv1alpha1.OperatingPolicySpec{OwnerLabel: ownerLabel},
	})
}

// clusterSinks returns one Slack sink, or one for each team and one for the remaining Findings.
func (b *bench) clusterSinks() []candorv1alpha1.Sink {
	all := []candorv1alpha1.Sink{{
		Name: "chat", Type: candorv1alpha1.SinkSlack, URL: b.sinks.URL(sinkserver.Slack, clusterSink),
		Unowned: b.size.teams > 0, OtherOwners: b.size.teams > 0,
	}}
	for i := range b.size.teams {
		name := teamName(i)
		all = append(all, candorv1alpha1.Sink{
			Name: name, Type: candorv1alpha1.SinkSlack, URL: b.sinks.URL(sinkserver.Slack, clusterSink+"-"+name), Owners: []string{name},
		})
	}
	return all
}
