// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

// Package decide computes the next spec of a Finding. It makes no requests and keeps no state. Start with Next.
//
// Next handles both reports and signals, and decides for each entry from the history. These rules keep it from claiming a fix that has not
// happened:
//
//   - An entry is fixed only when what ran with it no longer runs. spec.tracking.imageIDs names those images as the nodes know them.
//   - An entry that disappears from the same image digest is not fixed. spec.tracking.digests names the images in which the entries were
//     last reported, because a canary's entries are not in the image that the evidence names. Storing a digest for each entry would rewrite
//     the history with every rebuild.
//   - An entry that disappears from the same package version is not fixed either. The history has no packages, so
//     spec.tracking.installedPackages holds four characters for each entry.
//   - An entry that the scanner may no longer see is not fixed. checks.go and system.go have those rules.
//   - Resolved lasts only as long as its proof. A rollback looks like a clean rollout until the scanner reports, so a Finding records its
//     affected images and replaced revisions. Only the last affected image makes the Finding recur without a report, because the stored
//     entries describe no other image.
//
// A missing report closes nothing. While a Pod runs the image, the Finding stays open with the rules in last_known.go.
//
// Next also records rollbacks, whatever they do to the entries. rollbacks.go has those rules.
//
// The Memo holds hashes, because the selected entries would cost about 20 KiB for each image. A Finding that changes is computed without
// the Memo, which is cheap compared with the write.
package decide
