// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package plugin

import (
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"slices"

	"github.com/spf13/cobra"
	"k8s.io/apimachinery/pkg/util/sets"

	"github.com/candor-dev/candor/internal/fleet/gitexport"
)

func (o *options) newFleetCommand() *cobra.Command {
	cmd := &cobra.Command{
		Use: "fleet COMMAND", Short: "Move pipelines and attributes from Fleet Management to Git", Args: cobra.NoArgs,
		Long: `Move the pipelines and remote attributes of Grafana Fleet Management to Git.
Import them with discoveries, run export, apply the manifests, and run finish.`,
		RunE: func(cmd *cobra.Command, _ []string) error { return cmd.Help() }, // without it, a mistyped subcommand would succeed
	}
	cmd.AddCommand(o.newFleetExportCommand(), newFleetFinishCommand())
	return cmd
}

func requireDirectory(cmd *cobra.Command, args []string) error {
	if len(args) != 1 || args[0] == "" {
		return fmt.Errorf("specify one directory, as in: %s fleet", cmd.CommandPath())
	}
	return nil
}

func completeDirectory(*cobra.Command, []string, string) ([]string, cobra.ShellCompDirective) {
	return nil, cobra.ShellCompDirectiveFilterDirs
}

// listManifests returns the paths of the YAML files in the subdirectories of an export.
func listManifests(directory string) ([]string, error) {
	return listYAMLFiles(filepath.Join(directory, gitexport.PipelineDirectory), filepath.Join(directory, gitexport.CollectorDirectory))
}

// listYAMLFiles returns the paths of the YAML files at any depth in the directories, which need not exist.
func listYAMLFiles(directories ...string) ([]string, error) {
	var paths []string
	for _, directory := range directories {
		err := filepath.WalkDir(directory, func(path string, entry fs.DirEntry, err error) error {
			if err == nil && !entry.IsDir() && slices.Contains([]string{".yaml", ".yml"}, filepath.Ext(path)) {
				paths = append(paths, path)
			}
			return err
		})
		if err != nil && !errors.Is(err, fs.ErrNotExist) {
			return nil, err
		}
	}
	return paths, nil
}

// writeManifests writes files by their paths. Only its owner can read a new file, because a pipeline can contain passwords.
func writeManifests(files map[string][]byte) error {
	directories := sets.New[string]()
	for path := range files {
		directories.Insert(filepath.Dir(path))
	}
	for directory := range directories {
		if err := os.MkdirAll(directory, 0o755); err != nil {
			return err
		}
	}

	for path, data := range files {
		if err := os.WriteFile(path, data, 0o600); err != nil {
			return err
		}
	}
	return nil
}
