// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package plugin

import (
	"bytes"
	"fmt"
	"os"

	"github.com/spf13/cobra"

	"github.com/candor-dev/candor/internal/fleet/gitexport"
	"github.com/candor-dev/candor/internal/fleet/wording"
)

func newFleetFinishCommand() *cobra.Command {
	return &cobra.Command{
		Use: "finish DIRECTORY", Short: "Let exported manifests delete their pipelines and attributes",
		Args: requireDirectory, ValidArgsFunction: completeDirectory,
		Long: `Edit the manifests from fleet export, so that deleting one deletes its pipeline
or its attributes. Run it when the manifests have been applied and are ready.

- A Pipeline gets deletionPolicy: Delete, and loses the annotation
  exported-version. If its source is Git or Terraform, that becomes Unspecified,
  and the command names the file and its previous source.
- A Collector gets releasePolicy: Remove instead of conflictPolicy: Fail.

Your other edits stay, and so does a deletionPolicy or releasePolicy that you
have set. The command does not connect to the cluster.`,
		Example: "  kubectl candor fleet finish fleet",
		RunE:    func(cmd *cobra.Command, args []string) error { return finishManifests(cmd, args[0]) },
	}
}

func finishManifests(cmd *cobra.Command, directory string) error {
	paths, err := listManifests(directory)
	if err != nil {
		return err
	}
	if len(paths) == 0 {
		return fmt.Errorf("%s has no manifests in %s or %s: specify the directory of an export",
			directory, gitexport.PipelineDirectory, gitexport.CollectorDirectory)
	}

	changed := map[string][]byte{}
	var tools []string
	for _, path := range paths {
		before, err := os.ReadFile(path)
		if err != nil {
			return err
		}
		after, err := gitexport.Finish(before)
		if err != nil {
			return fmt.Errorf("no file was changed, because of %s: %w", path, err)
		}
		if !bytes.Equal(before, after) {
			changed[path] = after
			for _, source := range gitexport.ListClearedSources(before) {
				tools = append(tools, fmt.Sprintf("%s was managed by another tool (%s). Retire that tool after you have applied the file.", path, source))
			}
		}
	}

	if err := writeManifests(changed); err != nil {
		return err
	}
	printLine(cmd.OutOrStdout(), "Changed %d of %s in %s.", len(changed), wording.Count(len(paths), "file"), directory)
	for _, sentence := range tools {
		printLine(cmd.OutOrStdout(), "%s", sentence)
	}
	return nil
}
