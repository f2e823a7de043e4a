// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package plugin

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"reflect"
	"slices"
	"strings"

	"github.com/spf13/cobra"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/util/sets"
	"k8s.io/apimachinery/pkg/util/validation"
	"sigs.k8s.io/controller-runtime/pkg/client"

	fleetmanagementv1alpha1 "github.com/candor-dev/candor/api/fleetmanagement/v1alpha1"
	"github.com/candor-dev/candor/internal/fleet/gitexport"
	"github.com/candor-dev/candor/internal/fleet/wording"
	"github.com/candor-dev/candor/internal/inspect/load"
	"github.com/candor-dev/candor/internal/watch/listwatch"
)

const omitManifest = "delete the file and its line in " + gitexport.KustomizationFile

func (o *options) newFleetExportCommand() *cobra.Command {
	var options gitexport.Options
	var overwrites bool
	cmd := &cobra.Command{
		Use: "export DIRECTORY", Short: "Write manifests for the imported pipelines and attributes",
		Args: requireDirectory, ValidArgsFunction: completeDirectory,
		Long: `Write manifests for the read-only copies of pipelines and for the Collectors
that discoveries have imported into a namespace. The directory gets:

- pipelines: a Pipeline for each pipeline that Grafana itself does not manage.
- collectors: a Collector for each collector with remote attributes, without
  those of policies and syncs. It has the imported one's name and namespace.
- kustomization.yaml: the list of these files. An existing one is only extended.

The command warns about each file whose pipeline another tool manages, and each
line that looks like a password or token. It can miss a secret with an unusual
name. It writes nothing if the import is incomplete, if a manifest would replace
an unrelated Pipeline, or if an existing file differs. It never deletes a file,
and changes nothing in the cluster.`,
		Example: "  kubectl candor fleet export fleet -n imported",
		RunE: func(cmd *cobra.Command, args []string) error {
			export, err := o.readFleetExport(cmd.Context(), options)
			if err != nil {
				return err
			}
			return writeFleetExport(cmd, args[0], export, overwrites)
		},
	}
	cmd.Flags().StringVar(&options.PipelineNamespace, "pipeline-namespace", "pipelines", "Namespace of the exported Pipelines")
	cmd.Flags().BoolVar(&options.IgnoresNameScope, "ignore-name-scope", false,
		"Keep the pipelines' names although CANDOR_PIPELINE_NAME_SCOPE is set")
	cmd.Flags().BoolVar(&overwrites, "overwrite", false, "Replace the files that differ, including your edits")
	return cmd
}

func (o *options) readFleetExport(ctx context.Context, options gitexport.Options) (*gitexport.Export, error) {
	if len(validation.IsDNS1123Label(options.PipelineNamespace)) > 0 {
		return nil, fmt.Errorf("--pipeline-namespace=%s: must be the name of a namespace", options.PipelineNamespace)
	}
	c, namespace, err := o.connect()
	if err != nil {
		return nil, err
	}
	if strings.Contains(namespace, ",") {
		return nil, fmt.Errorf("--namespace=%s: select one namespace, and export each into its own directory", namespace)
	}
	if namespace == options.PipelineNamespace { // a manifest could get the name of a copy, and would then stay read-only
		return nil, fmt.Errorf("the exported Pipelines cannot share namespace %s with their copies: "+
			"select the namespace of the import with -n, or change --pipeline-namespace", namespace)
	}

	imported := gitexport.NewImport(namespace)
	err = readFleetResources(ctx, c, imported.Add, []string{namespace},
		&fleetmanagementv1alpha1.Pipeline{}, &fleetmanagementv1alpha1.Collector{})
	if err != nil {
		return nil, err
	}
	err = readFleetResources(ctx, c, imported.Add, imported.DiscoveryNamespaces(),
		&fleetmanagementv1alpha1.PipelineDiscovery{}, &fleetmanagementv1alpha1.CollectorDiscovery{})
	if err != nil {
		return nil, err
	}

	options.Existing = map[string]*fleetmanagementv1alpha1.Pipeline{}
	addExisting := func(p metav1.Object) { options.Existing[p.GetName()] = p.(*fleetmanagementv1alpha1.Pipeline) }
	if err := readFleetResources(ctx, c, addExisting, []string{options.PipelineNamespace}, &fleetmanagementv1alpha1.Pipeline{}); err != nil {
		return nil, err
	}
	return imported.Export(options)
}

// readFleetResources calls add for all resources with the types of the empty ones. A partial list is an error.
func readFleetResources(ctx context.Context, c resourceReader, add func(metav1.Object), namespaces []string, empty ...client.Object) error {
	l := &lister{client: c, scope: load.Grant{Namespaces: namespaces}}
	for _, resource := range empty {
		kind := &load.Kind{
			GroupVersionKind: fleetmanagementv1alpha1.GroupVersion.WithKind(reflect.TypeOf(resource).Elem().Name()), Decode: listwatch.Typed(resource),
		}

		var undecodable error
		listing := l.List(ctx, kind, func(item load.Item) {
			if resource, isDecoded := item.Value.(client.Object); isDecoded {
				add(resource)
			} else {
				undecodable = fmt.Errorf("%s %s cannot be decoded: correct or delete it", kind.Kind, item.Name)
			}
		})

		switch {
		case listing.State == load.NotInstalled:
			return fmt.Errorf("the CRD for %s is not installed in this cluster: select another cluster with --context, or install Candor", kind.Kind)
		case apierrors.IsForbidden(listing.Err):
			return fmt.Errorf("%w; you need the permission to list Pipelines, Collectors and their discoveries", listing.Err)
		case listing.Err != nil:
			return explainConnectionError(listing.Err)
		case undecodable != nil:
			return undecodable
		}
	}
	return nil
}

func writeFleetExport(cmd *cobra.Command, directory string, export *gitexport.Export, overwrites bool) error {
	if err := keepKustomization(directory, export); err != nil {
		return err
	}
	existing, err := listManifests(directory)
	if err != nil {
		return err
	}
	leftovers := sets.New(existing...)

	// All files are compared first, so that a refusal leaves no mixture of two exports.
	outdated := map[string][]byte{}
	var differing []string
	for _, file := range export.Files {
		path := filepath.Join(directory, file.Path)
		leftovers.Delete(path)

		switch stored, err := os.ReadFile(path); {
		case errors.Is(err, fs.ErrNotExist):
			outdated[path] = file.Data
		case err != nil:
			return err
		case !bytes.Equal(stored, file.Data):
			outdated[path], differing = file.Data, append(differing, path)
		}
	}
	if len(differing) > 0 && !overwrites {
		return fmt.Errorf("nothing was written, because these files differ from the export: %s. "+
			"Export into another directory, or add --overwrite to replace them", wording.Join(differing))
	}

	// The warnings come first, because a failure can leave some of the files behind.
	warnings := describeFleetWarnings(directory, export)
	for _, path := range sets.List(leftovers) {
		warnings = append(warnings, fmt.Sprintf("%s is not part of this export. If it is obsolete, %s.", path, omitManifest))
	}
	printWarnings(cmd, "", warnings)

	if err := writeManifests(outdated); err != nil {
		return err
	}
	out := fitTerminal(cmd.OutOrStdout())
	printLine(out, "Exported %s and the attributes of %s to %s.",
		wording.Count(export.Pipelines, "pipeline"), wording.Count(export.Collectors, "collector"), directory)
	if len(outdated) < len(export.Files) || len(differing) > 0 {
		printLine(out, "Of %s, %d were new, %d replaced and %d unchanged.",
			wording.Count(len(export.Files), "file"), len(outdated)-len(differing), len(differing), len(export.Files)-len(outdated))
	}
	for _, sentence := range export.Skipped {
		printLine(out, "%s", sentence)
	}
	return nil
}

// keepKustomization replaces the export's Kustomization with an extension of the directory's own, if that exists.
func keepKustomization(directory string, export *gitexport.Export) error {
	path := filepath.Join(directory, gitexport.KustomizationFile)
	stored, err := os.ReadFile(path)
	if errors.Is(err, fs.ErrNotExist) {
		return checkNoOtherManifests(directory, export)
	}
	if err != nil {
		return err
	}

	extended, err := export.ExtendKustomization(stored)
	if err != nil {
		return fmt.Errorf("%s: %w", path, err)
	}
	export.Files[len(export.Files)-1].Data = extended
	return nil
}

// checkNoOtherManifests is for a directory without a Kustomization. Flux and Argo CD apply its files, and would prune those that a new
// Kustomization omits.
func checkNoOtherManifests(directory string, export *gitexport.Export) error {
	paths, err := listYAMLFiles(directory)
	if err != nil {
		return err
	}
	others := sets.New(paths...)
	for _, file := range export.Files {
		others.Delete(filepath.Join(directory, file.Path))
	}
	if others.Len() > 0 {
		return fmt.Errorf("nothing was written, because a new %s would omit these files: %s. Export into another directory",
			gitexport.KustomizationFile, wording.Join(sets.List(others)))
	}
	return nil
}

func describeFleetWarnings(directory string, export *gitexport.Export) []string {
	var tools, characters, secrets []string
	for _, file := range export.Files {
		path := filepath.Join(directory, file.Path)
		if file.Source != nil {
			tools = append(tools, fmt.Sprintf("%s is managed by another tool (%s). Stop that tool, or %s.", path, file.Source.Type, omitManifest))
		}
		if file.DefeatsKustomize {
			characters = append(characters, fmt.Sprintf("%s has a control character or the key <<, which Kustomize would change. Remove it.", path))
		}
		for _, line := range file.SecretLines {
			secrets = append(secrets, fmt.Sprintf("%s:%d looks like a password or token. Replace it before you commit.", path, line))
		}
	}
	return slices.Concat(export.Gaps, tools, characters, secrets)
}
