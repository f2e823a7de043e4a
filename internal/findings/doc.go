// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

// Package findings computes a Finding's identity, evidence and fingerprint. It does not access the cluster.
package findings
