// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package rhacs

import (
	"context"
	"net/http"
	"net/url"

	"github.com/candor-dev/candor/internal/findings"
)

const (
	clustersPath = "/v1/clusters"

	errSensorDisconnected = findings.OutdatedError("the workloads that Central lists are outdated, because this cluster's Sensor is " +
		"disconnected: check the log of the Deployment sensor, and its connection to Central")
)

// isSensorDisconnected reports whether Central has not heard from the cluster for some minutes. It then keeps exporting and rescanning
// the workloads that it saw last. The result is false if the status cannot be read, as with a token that lacks access to Cluster.
func (s settings) isSensorDisconnected(ctx context.Context, client *http.Client) bool {
	var list struct {
		Clusters []struct {
			Name   string `json:"name"`
			Health struct {
				Sensor string `json:"sensorHealthStatus"`
			} `json:"healthStatus"`
		} `json:"clusters"`
	}
	if err := s.query(ctx, client, clustersPath, url.Values{"query": {formatSearch(s.cluster, nil)}}, &list); err != nil {
		return false
	}

	for _, cluster := range list.Clusters {
		if cluster.Name == s.cluster {
			return cluster.Health.Sensor == "UNHEALTHY" // a Sensor that is restarting is only DEGRADED
		}
	}
	return false
}
