// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package report

import (
	"context"
	"fmt"
	"time"

	"k8s.io/utils/clock"
	"sigs.k8s.io/controller-runtime/pkg/client"
	logf "sigs.k8s.io/controller-runtime/pkg/log"

	"github.com/candor-dev/candor/internal/cluster/reportstore"
	"github.com/candor-dev/candor/internal/findings/pool"
)

// restoreInterval is the time between two checks whether omitted entries fit in memory again.
const restoreInterval = time.Minute

// RestoreReports reads reports again once their omitted entries fit in memory. It returns when ctx is canceled.
func (r *Reconciler) RestoreReports(ctx context.Context, clk clock.WithTicker) error {
	ticker := clk.NewTicker(restoreInterval)
	defer ticker.Stop()
	for {
		select {
		case <-ctx.Done():
			return nil
		case <-ticker.C():
		}
		for _, report := range r.Cluster.Pool.Recover() {
			if err := r.restoreReport(ctx, report); err != nil {
				logf.FromContext(ctx).Error(err, "Failed to read omitted entries, retrying", "after", restoreInterval.String())
				break
			}
		}
	}
}

func (r *Reconciler) restoreReport(ctx context.Context, report *pool.Report) error {
	reportType, _ := r.Cluster.ReportTypes.ByProvider(report.Provider())
	if reportType.CRD == "" { // the next poll or check restores the report
		return nil
	}
	key, object := client.ObjectKeyFromObject(report), reportstore.EmptyReportObject(reportType)
	if err := r.APIReader.Get(ctx, key, object); client.IgnoreNotFound(err) != nil {
		return fmt.Errorf("reading %s %s: %w", reportType.Kind.Kind, key, err)
	} else if err != nil {
		r.Cluster.Pool.Release(report)
		return nil
	}
	if r.Cluster.Pool.Restore(reportType, report, object) {
		r.HandleReportChange(ctx, reportType, reportstore.ReportChange{New: report})
	}
	return nil
}
