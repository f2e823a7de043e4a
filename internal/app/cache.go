// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package app

import (
	"encoding/json/v2"
	"reflect"
	"runtime/debug"
	"strings"
	"time"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/meta"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"k8s.io/apimachinery/pkg/util/sets"
	"k8s.io/client-go/rest"
	toolscache "k8s.io/client-go/tools/cache"
	ctrlcache "sigs.k8s.io/controller-runtime/pkg/cache"
	"sigs.k8s.io/controller-runtime/pkg/client"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	fleetmanagementv1alpha1 "github.com/candor-dev/candor/api/fleetmanagement/v1alpha1"
	"github.com/candor-dev/candor/internal/cluster/cache"
	"github.com/candor-dev/candor/internal/cluster/reportstore"
	fleetcontroller "github.com/candor-dev/candor/internal/controller/fleetmanagement"
	"github.com/candor-dev/candor/internal/findings"
	"github.com/candor-dev/candor/internal/findings/reader"
	"github.com/candor-dev/candor/internal/watch/listwatch"
)

// maxAnnotationBytes is the maximum length of a cached annotation value. Every valid value of a Candor annotation is shorter than this
// limit.
const maxAnnotationBytes = 1024

// cachedMetadata is the set of labels and annotations that controllers read. The cache omits all others.
var cachedMetadata = sets.New(
	candorv1alpha1.LabelState,
	candorv1alpha1.LabelOwner,
	candorv1alpha1.LabelSeverity,
	candorv1alpha1.LabelImport,
	candorv1alpha1.AnnotationOwnerChangeTime,
	candorv1alpha1.AnnotationPreviousOwner,
	candorv1alpha1.AnnotationSignalTime,
	candorv1alpha1.AnnotationRetry,
	candorv1alpha1.AnnotationOriginalUID,
	candorv1alpha1.AnnotationCreationTime,
	candorv1alpha1.AnnotationStatusBackup, // Explanations have their own transform, which does not truncate it
	fleetmanagementv1alpha1.AnnotationImportMode,
	fleetmanagementv1alpha1.AnnotationPipelineID,
	fleetmanagementv1alpha1.AnnotationExportedVersion,
	fleetmanagementv1alpha1.AnnotationNameScope,
	fleetmanagementv1alpha1.AnnotationDryRun,
	fleetmanagementv1alpha1.AnnotationSkipRemoteDelete,
	fleetmanagementv1alpha1.LabelPipelineDiscoveryName,
	fleetmanagementv1alpha1.LabelPipelineDiscoveryNamespace,
	fleetmanagementv1alpha1.AnnotationPipelineDiscoveredBy,
	fleetmanagementv1alpha1.AnnotationPipelineStale,
	fleetmanagementv1alpha1.LabelCollectorDiscoveryName,
	fleetmanagementv1alpha1.LabelCollectorDiscoveryNamespace,
	fleetmanagementv1alpha1.AnnotationCollectorDiscoveredBy,
	fleetmanagementv1alpha1.AnnotationCollectorID,
	fleetmanagementv1alpha1.AnnotationCollectorStale,
	fleetmanagementv1alpha1.AnnotationApproveRemoval,
	fleetmanagementv1alpha1.AnnotationFetchNow,
	fleetmanagementv1alpha1.AnnotationRetry,
)

// cacheOptions returns the options for the manager's cache. To save memory, the cache drops fields that the controllers do not read.
func cacheOptions() ctrlcache.Options {
	options := ctrlcache.Options{DefaultTransform: dropUnreadMetadata, ByObject: map[client.Object]ctrlcache.ByObject{}}
	for _, kind := range reader.ObjectKinds {
		options.ByObject[reportstore.ObjectType(kind)] = ctrlcache.ByObject{Transform: func(o any) (any, error) { return o, nil }} // already minimal
	}
	options.ByObject[&candorv1alpha1.Explanation{}] = ctrlcache.ByObject{Transform: cache.TransformExplanation}
	options.ByObject[&corev1.Namespace{}] = ctrlcache.ByObject{Transform: fleetcontroller.CompactNamespace}
	return options
}

// findingLists decodes the lists that make up most of a Finding.
var findingLists = []*json.Unmarshalers{
	listwatch.SlicesOf[candorv1alpha1.Entry](),
	listwatch.SlicesOf[candorv1alpha1.EntryGroup](),
	listwatch.SlicesOf[candorv1alpha1.SeverityHistory](),
	listwatch.SlicesOf[candorv1alpha1.UpgradeStep](),
	listwatch.SlicesOf[candorv1alpha1.UrgentVulnerability](),
}

// newCache returns the manager's cache. The cache watches Candor's kinds with the listwatch package, which uses less memory than the
// default informer and continues after an object that cannot be decoded.
func newCache(cfg *rest.Config, options ctrlcache.Options) (ctrlcache.Cache, error) {
	guard, sources := &policyGuard{}, map[reflect.Type]*listwatch.Source{}
	for _, version := range []schema.GroupVersion{candorv1alpha1.GroupVersion, fleetmanagementv1alpha1.GroupVersion} {
		for kind, goType := range options.Scheme.KnownTypes(version) {
			object, ok := reflect.New(goType).Interface().(client.Object)
			if !ok {
				continue
			}
			// Findings are numerous, so shrink each one while the list is still being read. TransformFinding ignores other kinds.
			resource, _ := meta.UnsafeGuessKindToResource(version.WithKind(kind))
			source, err := listwatch.New(cfg, options.HTTPClient, resource, listwatch.Typed(object, findingLists...), cache.TransformFinding)
			if err != nil {
				return nil, err
			}
			switch object.(type) {
			case *candorv1alpha1.OperatingPolicy, *candorv1alpha1.SignalPolicy, *candorv1alpha1.ClusterSignalPolicy,
				*fleetmanagementv1alpha1.TenantPolicy:
				source.Keep = guard.record
			}
			sources[reflect.TypeOf(object)] = source
		}
	}
	objectInformers := map[schema.GroupVersionKind]func(time.Duration, toolscache.Indexers) toolscache.SharedIndexInformer{}
	for _, kind := range reader.ObjectKinds {
		newInformer, err := reportstore.NewObjectInformer(cfg, options.HTTPClient, kind)
		if err != nil {
			return nil, err
		}
		objectInformers[findings.WorkloadKinds[kind]] = newInformer
	}
	options.NewInformer = func(
		from toolscache.ListerWatcher, object runtime.Object, resync time.Duration, indexers toolscache.Indexers,
	) toolscache.SharedIndexInformer {
		if newInformer := objectInformers[object.GetObjectKind().GroupVersionKind()]; newInformer != nil {
			return newInformer(resync, indexers)
		}
		if source := sources[reflect.TypeOf(object)]; source != nil {
			return source.Informer(from, object, resync, indexers)
		}
		return toolscache.NewSharedIndexInformer(from, object, resync, indexers)
	}
	var err error
	guard.Cache, err = ctrlcache.New(cfg, options)
	return &cache.SharingCache{Cache: guard}, err
}

// dropUnreadMetadata strips the metadata that the controllers do not read. Users can store up to a megabyte of metadata in each custom
// resource. Always use Patch to modify cached objects, because Update would also delete the stripped metadata on the API server.
func dropUnreadMetadata(object any) (any, error) {
	o, err := meta.Accessor(object)
	if err != nil {
		return object, nil //nolint:nilerr // the object is an informer tombstone
	}
	o.SetManagedFields(nil)
	o.SetOwnerReferences(nil)
	o.SetLabels(filterCachedKeys(o.GetLabels()))
	o.SetAnnotations(filterCachedKeys(o.GetAnnotations()))
	return object, nil
}

func filterCachedKeys(all map[string]string) map[string]string {
	var kept map[string]string
	for key, value := range all {
		if !cachedMetadata.Has(key) {
			continue
		}
		if len(value) > maxAnnotationBytes {
			value = strings.Clone(strings.ToValidUTF8(value[:maxAnnotationBytes], ""))
		}
		if kept == nil {
			kept = map[string]string{}
		}
		kept[key] = value
	}
	if shared := stateLabels[kept[candorv1alpha1.LabelState]]; shared != nil && len(kept) == 1 {
		return shared
	}
	return kept
}

// stateLabels holds the labels of cached Findings, by state. Sharing the maps saves about 350 bytes for each Finding.
var stateLabels = map[string]map[string]string{
	"open": {candorv1alpha1.LabelState: "open"}, "ended": {candorv1alpha1.LabelState: "ended"},
	"stale": {candorv1alpha1.LabelState: "stale"}, "excluded": {candorv1alpha1.LabelState: "excluded"},
}

// reportMemoryLimit returns the number of bytes for reports and their Findings, which is three quarters of the memory target. If none is
// set, there is no limit.
func reportMemoryLimit() int { return int(debug.SetMemoryLimit(-1) / 4 * 3) }
