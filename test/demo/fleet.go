// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package main

import (
	"context"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"strings"

	collectorv1 "github.com/grafana/fleet-management-api/api/gen/proto/go/collector/v1"
	pipelinev1 "github.com/grafana/fleet-management-api/api/gen/proto/go/pipeline/v1"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/yaml"

	fleetmanagementv1alpha1 "github.com/candor-dev/candor/api/fleetmanagement/v1alpha1"
	"github.com/candor-dev/candor/test/fakes/fleetserver"
)

const (
	fleetNamespace = "observability"
	collectors     = 30
)

// startFleet starts a fake Grafana Fleet Management server with registered collectors.
func startFleet() *fleetserver.Server {
	server := fleetserver.New(fleetserver.Options{Username: "123456", Password: secretKey})
	server.PutCollectors(collectors, func(i int) *collectorv1.Collector {
		id := fmt.Sprintf("edge-%02d", i)
		return &collectorv1.Collector{
			Id: id, CollectorType: collectorv1.CollectorType_COLLECTOR_TYPE_ALLOY, LocalAttributes: map[string]string{"collector.os": "linux", "hostname": id},
		}
	})
	return server
}

// showFleet demonstrates syncing a Pipeline and setting remote attributes on collectors. It uses the fake Fleet Management server.
func (d *demo) showFleet(ctx context.Context) error {
	if err := d.cluster.Client.Create(ctx, &corev1.Namespace{ObjectMeta: metav1.ObjectMeta{Name: fleetNamespace}}); err != nil {
		return err
	}
	d.printStep("You apply a Pipeline, and Candor creates it in Grafana Fleet Management.")
	pipeline := &fleetmanagementv1alpha1.Pipeline{}
	if err := d.createSample(ctx, "fleetmanagement_v1alpha1_pipeline.yaml", pipeline); err != nil {
		return err
	}
	err := d.waitFor(ctx, "the Pipeline to become ready", func(ctx context.Context) (bool, error) {
		err := d.cluster.Client.Get(ctx, client.ObjectKeyFromObject(pipeline), pipeline)
		return meta.IsStatusConditionTrue(pipeline.Status.Conditions, fleetmanagementv1alpha1.ConditionReady), err
	})
	if err != nil {
		return err
	}
	if err := d.printFleetResources(ctx, "pipelines"); err != nil {
		return err
	}

	d.printStep("A CollectorDiscovery creates Collectors, and a RemoteAttributePolicy sets their attributes.")
	discovery := &fleetmanagementv1alpha1.CollectorDiscovery{ObjectMeta: metav1.ObjectMeta{Namespace: fleetNamespace, Name: "edge"}}
	discovery.Spec.Selector.Matchers = []string{`hostname=~"edge-.*"`}
	policy := &fleetmanagementv1alpha1.RemoteAttributePolicy{}
	if err := errors.Join(d.cluster.Client.Create(ctx, discovery), d.createSample(ctx, "fleetmanagement_v1alpha1_remoteattributepolicy.yaml", policy)); err != nil {
		return err
	}
	err = d.waitFor(ctx, "the attributes to be set", func(ctx context.Context) (bool, error) {
		var list fleetmanagementv1alpha1.CollectorList
		err := d.cluster.Client.List(ctx, &list, client.InNamespace(fleetNamespace))
		done := 0
		for i := range list.Items {
			if list.Items[i].Status.EffectiveRemoteAttributes["region"] != "" {
				done++
			}
		}
		if done < collectors || err != nil {
			return false, err
		}
		err = d.cluster.Client.Get(ctx, client.ObjectKeyFromObject(policy), policy)
		isReady := meta.IsStatusConditionTrue(policy.Status.Conditions, fleetmanagementv1alpha1.ConditionReady)
		return isReady && int(policy.Status.MatchedCount) >= collectors, err
	})
	if err != nil {
		return err
	}
	if err := d.printFleetResources(ctx, "remoteattributepolicies"); err != nil {
		return err
	}

	d.printStep("Another client changes the pipeline in Grafana, and Candor restores it.")
	name := d.fleet.Pipelines()[0].GetName()
	d.fleet.EditPipeline(name, func(p *pipelinev1.Pipeline) { p.Matchers = []string{`environment="test"`} })
	return d.waitFor(ctx, "the pipeline to be restored", func(context.Context) (bool, error) {
		return !strings.Contains(strings.Join(d.fleet.Pipeline(name).GetMatchers(), ","), `"test"`), nil
	})
}

func (d *demo) printFleetResources(ctx context.Context, resource string) error {
	return d.printTable(ctx, d.cluster.Config, fmt.Sprintf("kubectl get %s.fleetmanagement.grafana.com -n %s", resource, fleetNamespace),
		fmt.Sprintf("/apis/fleetmanagement.grafana.com/v1alpha1/namespaces/%s/%s", fleetNamespace, resource))
}

// createSample creates a resource from config/samples.
func (d *demo) createSample(ctx context.Context, file string, object client.Object) error {
	content, err := os.ReadFile(filepath.Join("config", "samples", file))
	if errors.Is(err, os.ErrNotExist) { // in a test, the working directory is the package directory
		content, err = os.ReadFile(filepath.Join("..", "..", "config", "samples", file))
	}
	if err != nil {
		return err
	}
	if err := yaml.Unmarshal(content, object); err != nil {
		return fmt.Errorf("reading %s: %w", file, err)
	}
	object.SetNamespace(fleetNamespace)
	return d.cluster.Client.Create(ctx, object)
}
