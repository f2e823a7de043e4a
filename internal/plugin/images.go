// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package plugin

import (
	"cmp"
	"context"
	"io"
	"slices"
	"strconv"
	"time"

	"github.com/spf13/cobra"

	"github.com/candor-dev/candor/internal/triage"
)

func (o *options) newImagesCommand() *cobra.Command {
	var limit int
	var contexts []string
	cmd := &cobra.Command{
		Use: "images", Short: "Show which images to rebuild first", Args: cobra.NoArgs, ValidArgsFunction: cobra.NoFileCompletions,
		Long: `Show how many selected, unsuppressed vulnerabilities a rebuild of each image with all available fixes would remove.

Images are sorted by the number of known exploits that a rebuild removes from all workloads, and then by the number of critical, high and
all vulnerabilities.`,
		Example: "  kubectl candor images -A\n  kubectl candor images -n team-a -o json\n  kubectl candor images -A --context=production --context=staging",
		RunE: func(cmd *cobra.Command, _ []string) error {
			sources, err := o.newSources(contexts)
			if err != nil {
				return err
			}
			parts, failed, err := readClusters(sources, func(s *source, cluster string) (imageRanking, error) {
				images, warnings, err := rankImages(cmd.Context(), s.newLoader(), o.clock.Now())
				return imageRanking{cluster, images, warnings}, err
			})
			if err != nil {
				return err
			}
			images, warnings := mergeImages(parts)
			warnings = append(warnings, failed.describe("read")...)
			defer printWarnings(cmd, incompleteList, warnings)
			if o.output != "" {
				return printJSON(cmd.OutOrStdout(), map[string]any{"items": images, "warnings": append([]string{}, warnings...)})
			}
			if len(images) == 0 {
				cmd.PrintErrf("No images to show in %s. %s\n", describePlace(sources, failed),
					suggestNextStep(sources[0].namespace, "Only images with open, unsuppressed Findings are listed."))
				return nil
			}
			if omitted := len(images) - limit; limit > 0 && omitted > 0 {
				images = images[:limit]
				defer cmd.PrintErrf("%d more not shown. To show all rows, add --limit=0.\n", omitted)
			}
			return printImages(cmd.OutOrStdout(), images)
		},
	}
	o.addContextsFlag(cmd, &contexts, "Name of the kubeconfig context to use. Repeat the flag to rank several clusters together.")
	cmd.Flags().IntVar(&limit, "limit", 20, "Maximum number of rows in the table. Set to 0 to show all rows.")
	o.addAllNamespacesFlag(cmd)
	o.addSelectorFlag(cmd)
	o.addOutputFlag(cmd, "json", "wide")
	return cmd
}

func rankImages(ctx context.Context, l *loader, now time.Time) ([]triage.Image, []string, error) {
	findings, err := listFindings(ctx, l, true)
	if err != nil {
		return nil, nil, err
	}
	planner, warnings, err := loadPlanner(ctx, l, now)
	if err != nil {
		return nil, nil, err
	}
	images, gaps, err := planner.RankImages(ctx, findings)
	return images, append(gaps, warnings...), err
}

// imageRanking is the result of rankImages for one cluster.
type imageRanking struct {
	cluster  string
	images   []triage.Image
	warnings []string
}

// clusterImage is a row of the images command. Cluster is empty if there is only one.
type clusterImage struct {
	Cluster string `json:"cluster,omitempty"`
	triage.Image
}

func mergeImages(parts []imageRanking) (images []clusterImage, warnings []string) {
	images = []clusterImage{}
	for _, part := range parts {
		for _, image := range part.images {
			images = append(images, clusterImage{part.cluster, image})
		}
		warnings = append(warnings, triage.InCluster(part.cluster, part.warnings)...)
	}
	slices.SortStableFunc(images, func(a, b clusterImage) int { return triage.CompareImages(a.Image, b.Image) })
	return images, warnings
}

// printImages prints at least one image.
func printImages(w io.Writer, images []clusterImage) error {
	rows := [][]string{prependCluster(images[0].Cluster, "CLUSTER", "IMAGE", "WORKLOADS", "REMOVES", "EXPLOITED", "CRITICAL", "HIGH", "REMAINS", "FINDING")}
	for _, image := range images {
		row := []string{cmp.Or(image.Name, "<unknown>")}
		if image.EndOfLifeOS != "" {
			row[0] += " (end of life)"
		}
		removed := image.Distinct.Removed
		for _, n := range []int{len(image.Workloads), removed.Total, removed.Exploited, removed.Critical, removed.High, image.Distinct.Remaining} {
			row = append(row, strconv.Itoa(n))
		}
		rows = append(rows, prependCluster(image.Cluster, image.Cluster, append(row, image.Findings[0])...))
	}
	return printTable(w, rows, "FINDING")
}
