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
	"time"

	collectorv1 "github.com/grafana/fleet-management-api/api/gen/proto/go/collector/v1"
	pipelinev1 "github.com/grafana/fleet-management-api/api/gen/proto/go/pipeline/v1"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/utils/clock"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/yaml"

	fleetmanagementv1alpha1 "github.com/candor-dev/candor/api/fleetmanagement/v1alpha1"
	fleetclient "github.com/candor-dev/candor/internal/fleet/client"
	"github.com/candor-dev/candor/test/fakes/fleetserver"
	"github.com/candor-dev/candor/test/support/builder"
)

const (
	fleetNamespace = "observability"
	collectors     = 30
	// component is in the sample Pipeline, and typo is a misspelling that only a collector can detect.
	component, typo = "loki.source.file", "loki.source.fiel"
	linux           = `collector.os="linux"`
)

var canaries = []string{"edge-00", "edge-01", "edge-02"}

// startFleet starts a fake Grafana Fleet Management server with registered collectors.
func startFleet(c clock.PassiveClock) *fleetserver.Server {
	server := fleetserver.New(fleetserver.Options{Username: "123456", Password: secretKey, Clock: c})
	server.PutCollectors(collectors, func(i int) *collectorv1.Collector {
		id := fmt.Sprintf("edge-%02d", i)
		return &collectorv1.Collector{
			Id: id, CollectorType: collectorv1.CollectorType_COLLECTOR_TYPE_ALLOY, LocalAttributes: map[string]string{"collector.os": "linux", "hostname": id},
		}
	})
	for _, collector := range server.Collectors() {
		server.StartAlloy(collector.GetId(), fleetserver.Alloy{PollInterval: 10 * time.Second, Load: rejectTypo})
	}
	return server
}

func rejectTypo(contents []string) error {
	if strings.Contains(strings.Join(contents, "\n"), typo) {
		return fmt.Errorf("6:1: cannot find the definition of component name %q", typo)
	}
	return nil
}

// showRings creates one Pipeline for the canaries and one for the other collectors.
func (d *demo) showRings(ctx context.Context) error {
	d.printStep("A RemoteAttributePolicy makes 3 of 30 collectors canaries. One Pipeline selects them, and another one the rest.")
	named := func(name string) metav1.ObjectMeta { return metav1.ObjectMeta{Namespace: fleetNamespace, Name: name} }
	discovery := &fleetmanagementv1alpha1.CollectorDiscovery{ObjectMeta: named("linux")}
	discovery.Spec.Selector.Matchers = []string{linux}
	policy := &fleetmanagementv1alpha1.RemoteAttributePolicy{ObjectMeta: named("canaries")}
	policy.Spec.Selector.CollectorIDs = canaries
	policy.Spec.Attributes = map[string]string{"ring": "canary"}
	canary, canaryErr := newRing("canary", `ring="canary"`)
	stable, stableErr := newRing("stable", `ring!="canary"`)
	if err := errors.Join(canaryErr, stableErr); err != nil {
		return err
	}
	namespace := &corev1.Namespace{ObjectMeta: metav1.ObjectMeta{Name: fleetNamespace}}
	for _, o := range []client.Object{namespace, discovery, policy, canary, stable, builder.Policy(fleetNamespace, "default", []string{"fleet"})} {
		if err := d.cluster.Client.Create(ctx, o); err != nil {
			return err
		}
	}
	err := errors.Join(d.waitUntilRunning(ctx, canary, len(canaries)), d.waitUntilRunning(ctx, stable, collectors-len(canaries)))
	if err != nil {
		return err
	}
	d.canary = canary
	return errors.Join(d.printFleetResources(ctx, "pipelines"), d.addSlack(ctx, fleetNamespace, "fleet"))
}

// showPreview shows a dry run that reveals a wrong matcher.
func (d *demo) showPreview(ctx context.Context) error {
	d.printStep("You edit the canaries' Pipeline, and drop a matcher by accident. A dry run shows that before the merge:")
	preview := &fleetmanagementv1alpha1.Pipeline{Spec: *d.canary.Spec.DeepCopy()}
	preview.Namespace, preview.Name = fleetNamespace, d.canary.Name+"-preview"
	preview.Annotations = map[string]string{fleetmanagementv1alpha1.AnnotationDryRun: "true"}
	preview.Spec.Matchers = []string{linux}
	d.printDiff("pipelines.yaml", formatMatchers(d.canary), formatMatchers(preview))
	if err := d.cluster.Client.Create(ctx, preview); err != nil {
		return err
	}
	if err := d.printCondition(ctx, preview, fleetmanagementv1alpha1.ConditionValidated, fleetmanagementv1alpha1.ReasonValid); err != nil {
		return err
	}
	return d.cluster.Client.Delete(ctx, preview)
}

// showRejection shows a change that Fleet Management accepts and the canaries reject.
func (d *demo) showRejection(ctx context.Context) error {
	d.printStep("You restore the matcher and merge. The edit also has a typo, which Fleet Management accepts and the canaries reject:")
	if err := d.editCanary(ctx, component, typo); err != nil {
		return err
	}
	if err := d.printCondition(ctx, d.canary, fleetmanagementv1alpha1.ConditionApplied, fleetmanagementv1alpha1.ReasonCollectorsFailed); err != nil {
		return err
	}
	if err := d.printFleetResources(ctx, "pipelines"); err != nil {
		return err
	}
	d.printStep("A rollout that waits for Applied stops here, so 27 collectors never get the typo. Slack gets a message that names the pipeline:")
	return d.printSlack(ctx, 1)
}

// showRollback shows that the canaries recover.
func (d *demo) showRollback(ctx context.Context) error {
	d.resetCost()
	d.printStep("You revert the commit, and the canaries recover:")
	if err := d.editCanary(ctx, typo, component); err != nil {
		return err
	}
	if err := d.printCondition(ctx, d.canary, fleetmanagementv1alpha1.ConditionApplied, fleetmanagementv1alpha1.ReasonApplied); err != nil {
		return err
	}
	return d.printFleetResources(ctx, "pipelines")
}

// showDrift shows that Candor reverts a change in Grafana.
func (d *demo) showDrift(ctx context.Context) error {
	d.printStep("A user changes the pipeline's matchers in Grafana, and Candor restores them.")
	name := d.canary.Spec.Name
	d.fleet.EditPipeline(name, func(p *pipelinev1.Pipeline) { p.Matchers = []string{linux} })
	return d.waitFor(ctx, "the pipeline to be restored", func(context.Context) (bool, error) {
		return len(d.fleet.Pipeline(name).GetMatchers()) == len(d.canary.Spec.Matchers), nil
	})
}

// editCanary replaces text in the canaries' Pipeline, waits until Fleet Management has the change, and skips the time in
// which Candor ignores the collectors' reports.
func (d *demo) editCanary(ctx context.Context, before, after string) error {
	original := d.canary.DeepCopy()
	d.canary.Spec.Contents = strings.Replace(original.Spec.Contents, before, after, 1)
	d.printDiff("canary.alloy", original.Spec.Contents, d.canary.Spec.Contents)
	if err := d.cluster.Client.Patch(ctx, d.canary, client.MergeFrom(original)); err != nil {
		return err
	}
	defer d.clock.skip(fleetclient.ReportDelay)
	return d.waitFor(ctx, "the pipeline to change", func(context.Context) (bool, error) {
		return strings.Contains(d.fleet.Pipeline(d.canary.Spec.Name).GetContents(), after), nil
	})
}

// waitUntilRunning waits until a Pipeline has exactly the given number of collectors, and all of them run it.
func (d *demo) waitUntilRunning(ctx context.Context, p *fleetmanagementv1alpha1.Pipeline, count int) error {
	return d.skipUntil(ctx, "the collectors to run "+p.Name, func(ctx context.Context) (bool, error) {
		err := d.cluster.Client.Get(ctx, client.ObjectKeyFromObject(p), p)
		isApplied := meta.IsStatusConditionTrue(p.Status.Conditions, fleetmanagementv1alpha1.ConditionApplied)
		return isApplied && int(p.Status.Collectors.Matched) == count, err
	})
}

// printCondition waits until a Pipeline's condition has the given reason, and prints the condition.
func (d *demo) printCondition(ctx context.Context, p *fleetmanagementv1alpha1.Pipeline, conditionType, reason string) error {
	return d.skipUntil(ctx, "the reason "+reason, func(ctx context.Context) (bool, error) {
		err := d.cluster.Client.Get(ctx, client.ObjectKeyFromObject(p), p)
		condition := meta.FindStatusCondition(p.Status.Conditions, conditionType)
		if condition == nil || condition.Reason != reason {
			return false, err
		}
		d.printIndented(fmt.Sprintf("%s=%s: %s", condition.Type, condition.Status, condition.Message))
		return true, err
	})
}

func formatMatchers(p *fleetmanagementv1alpha1.Pipeline) string {
	return "  matchers: ['" + strings.Join(p.Spec.Matchers, "', '") + "']"
}

func (d *demo) printFleetResources(ctx context.Context, resource string) error {
	return d.printTable(ctx, d.cluster.Config, fmt.Sprintf("kubectl get %s.fleetmanagement.grafana.com -n %s", resource, fleetNamespace),
		fmt.Sprintf("/apis/fleetmanagement.grafana.com/v1alpha1/namespaces/%s/%s", fleetNamespace, resource))
}

// newRing returns the Pipeline in config/samples for one ring of collectors.
func newRing(ring, matcher string) (*fleetmanagementv1alpha1.Pipeline, error) {
	sample := filepath.Join("config", "samples", "fleetmanagement_v1alpha1_pipeline.yaml")
	content, err := os.ReadFile(sample)
	if errors.Is(err, os.ErrNotExist) { // in a test, the working directory is the package directory
		content, err = os.ReadFile(filepath.Join("..", "..", sample))
	}
	if err != nil {
		return nil, err
	}
	p := &fleetmanagementv1alpha1.Pipeline{}
	if err := yaml.Unmarshal(content, p); err != nil {
		return nil, fmt.Errorf("reading %s: %w", sample, err)
	}
	p.Namespace, p.Name = fleetNamespace, "logs-"+ring
	p.Spec.Name, p.Spec.Matchers = "logs_"+ring, []string{linux, matcher}
	return p, nil
}
