// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

// Package coveragecheck is the source of the coverage provider's reports. It lists the Pods of one namespace at a time, and keeps only the
// containers that are not covered.
//
// Unscanned containers become ordinary reports, so that the history, deadlines and notifications need no second path. A covered container
// gets an empty report only while it has a Finding. A rescan changes the cause for some minutes, so an open Finding keeps its cause until
// another has lasted for the grace period.
//
// Two times are not stored:
//
//   - The wait for the end of a scanner's outage, which findOutageEnd computes. In a cluster that rarely scans, this wait makes a Finding
//     late.
//   - The time when a container lost its coverage, which would cost a write for each rollout. After a restart, the Pod's creation time is
//     used, unless a Finding shows that the container has had a report recently.
package coveragecheck
