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
name. It writes nothing if the import is incomplete, or if a manifest would
replace an unrelated Pipeline. It never deletes a file, and changes nothing in
the cluster.

To add later pipelines, run the command again. It keeps and names the manifests
that differ, and names each file that it adds to kustomization.yaml.`,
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
	cmd.Flags().BoolVar(&overwrites, "overwrite", false,
		"Replace the manifests that differ. This restores the passwords that you replaced, and undoes fleet finish.")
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
	added, err := keepKustomization(directory, export)
	if err != nil {
		return err
	}
	existing, err := listManifests(directory)
	if err != nil {
		return err
	}
	leftovers := sets.New(existing...)

	outdated := map[string][]byte{}
	var updated int
	var aboutDirectory []string
	for i, file := range export.Files {
		path := filepath.Join(directory, file.Path)
		leftovers.Delete(path)

		switch stored, err := os.ReadFile(path); {
		case errors.Is(err, fs.ErrNotExist):
			outdated[path] = file.Data
		case err != nil:
			return err
		case bytes.Equal(stored, file.Data):
		case overwrites, file.Path == gitexport.KustomizationFile: // the Kustomization has lost nothing
			outdated[path] = file.Data
			updated++
		default:
			// The warnings about the exported text do not apply to the stored one.
			export.Files[i].SecretLines, export.Files[i].DefeatsKustomize = nil, false
			if warning := describeKeptManifest(path, file, stored); warning != "" {
				aboutDirectory = append(aboutDirectory, warning)
			}
		}
	}

	// A manifest that the user has deleted cannot be distinguished from a new one.
	for _, path := range added {
		aboutDirectory = append(aboutDirectory, fmt.Sprintf("%s was added to %s. If you had removed it on purpose, delete the file and its line.",
			filepath.Join(directory, path), gitexport.KustomizationFile))
	}
	for _, path := range sets.List(leftovers) {
		aboutDirectory = append(aboutDirectory, fmt.Sprintf("%s is not part of this export. If it is obsolete, %s.", path, omitManifest))
	}

	// The warnings come first, because a failure can leave some of the files behind.
	printWarnings(cmd, "", append(describeFleetWarnings(directory, export), aboutDirectory...))

	if err := writeManifests(outdated); err != nil {
		return err
	}
	out := fitTerminal(cmd.OutOrStdout())
	printLine(out, "Exported %s and the attributes of %s to %s.",
		wording.Count(export.Pipelines, "pipeline"), wording.Count(export.Collectors, "collector"), directory)
	if created := len(outdated) - updated; created < len(export.Files) {
		printLine(out, "Of %s, %d were new, %d updated and %d unchanged.",
			wording.Count(len(export.Files), "file"), created, updated, len(export.Files)-len(outdated))
	}
	for _, sentence := range export.Skipped {
		printLine(out, "%s", sentence)
	}
	return nil
}

// describeKeptManifest returns the warning about a stored manifest that differs from the exported one. It is empty if only fleet finish has
// changed a manifest without secrets.
func describeKeptManifest(path string, file gitexport.File, stored []byte) string {
	finished, err := gitexport.Finish(file.Data)
	switch {
	case err != nil || !bytes.Equal(stored, finished):
		return path + " differs from the export, and was kept. To compare the two, export into another directory."
	case len(file.SecretLines) > 0:
		return path + " was kept, and still seems to have a password or token. Replace it before you commit."
	default:
		return ""
	}
}

// keepKustomization replaces the export's Kustomization with an extension of the directory's own, if that exists. It returns the paths that
// the directory's own lacks.
func keepKustomization(directory string, export *gitexport.Export) ([]string, error) {
	path := filepath.Join(directory, gitexport.KustomizationFile)
	stored, err := os.ReadFile(path)
	if errors.Is(err, fs.ErrNotExist) {
		return nil, checkNoOtherManifests(directory, export)
	}
	if err != nil {
		return nil, err
	}

	extended, added, err := export.ExtendKustomization(stored)
	if err != nil {
		return nil, fmt.Errorf("%s: %w", path, err)
	}
	export.Files[len(export.Files)-1].Data = extended
	return added, nil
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
