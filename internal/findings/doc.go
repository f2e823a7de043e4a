// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

// Package findings computes a Finding's identity, evidence and fingerprint. It does not access the cluster.
//
// # Identity
//
// A Finding's identity consists of the provider, the namespace, the top-level owner and the container. Every rollout and scan replaces
// reports, so a Finding has no owner reference to a report. The names of policies and tools are not part of the identity, so a namespace
// with 50 policies still has one Finding per workload.
//
// There is no ClusterFinding. Each cluster-scoped report type has its own provider name instead, so that Suppressions, notifications and
// the plugin need no special case.
//
// # Fingerprint
//
// The fingerprint covers the summary, which ends with a digest of each entry's ID, package, versions and severity. With counts alone, a
// Suppression would still apply after one vulnerability replaced another. A new fingerprint costs an LLM request, and ends the Suppressions
// that specify the old one. Therefore:
//
//   - The inputs of the digest must never change.
//   - Suppressions do not change a Finding's entries, digest, severity or summary. Otherwise, a Suppression could also close a Finding
//     whose problem still exists.
//   - Exploit data and the history are not inputs.
//   - Check IDs and lists of fixed versions are normalized only for a second digest, canonicalDigest. While that digest is unchanged, the
//     Finding keeps its digest and summary. versionlessDigest does the same for installed versions, so that a weekly rebuild with the same
//     vulnerabilities keeps the fingerprint.
package findings
