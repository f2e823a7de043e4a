// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

// Package imageupdate finds images that remove vulnerabilities, and records them in ImageUpdates.
//
// Tags and charts take the same steps: find the origin, list the candidates, scan and judge their images, propose, and advise. A tag is
// treated as a release with one image.
//
// The Reconciler runs those steps. The rules for candidates and verdicts are in fixes/imageupdate, and those for scans in fixes/scan.
//
// A package's fixed version says nothing about image tags, so only a scan of a digest is proof. The scanner interface has two
// implementations: requests to an API, as for RHACS, and suspended Jobs.
//
// Trivy Operator skips all other workloads without Pods. The permission to create Jobs would allow code to run as any ServiceAccount,
// so each namespace grants it separately.
//
//   - If the running tag has no order, the repository's newest build takes the same steps, but leads only to advice.
//   - Finished Jobs are deleted, because they would hold quota and show the candidates in Trivy Operator's metrics.
//   - A ClusterSignalPolicy's scans share Candor's namespace and one cache of results. The policy owns these Jobs.
//   - Each ImageUpdate of a Helm release searches and judges on its own, from shared renderings and scans, so none has to lead the others.
//     The first one to reserve the place in Git manages the pull request, and the others link to it.
package imageupdate
