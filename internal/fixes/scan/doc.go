// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

// Package scan decides how and when the images of an ImageUpdate are scanned. Package imageupdate chooses the candidates before a scan,
// and judges the reports after it. Neither accesses the cluster.
//
// A scan covers the running image and some candidates. Each image is named by its key in [Containers], whichever scanner is used.
//
//  1. The [Queue] admits the most urgent ImageUpdates.
//  2. [Results] omits the images whose earlier results can be reused.
//  3. [NewJob] requests the scan of each other image. Package apiscan does so for a scanner that has an API.
//  4. [Progress] ends the scan when all reports have arrived, or at its deadline.
//  5. [Results] selects the [Evidence] for each verdict, unless the age of a report could explain a difference.
//  6. [Retries] repeats the scans that led to the verdict Unknown.
//
// The running image is scanned along with the candidates, because reports from different days can differ for reasons other than the
// image. If a candidate has a vulnerability that an earlier scan of the running image lacks, the running image is scanned again before
// the verdict.
//
// A ClusterSignalPolicy's scan waits while another has one of its images, so Jobs need no reference count.
package scan
