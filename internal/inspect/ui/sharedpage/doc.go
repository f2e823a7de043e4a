// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

// Package sharedpage serves the pages of package ui to many users. Kubernetes RBAC decides what each of them sees.
//
// The server, candor-ui, is a separate Deployment, so the program that answers users has none of the manager's permissions to write or to
// read Secrets. It does not communicate with the manager. A proxy signs users in, so the server has no login or cookie code, and listens
// only on loopback. Each request takes three steps:
//
//	review.go  asks the API server, with the user's token, what that user may list
//	filter.go  selects those resources from the store, which watches keep current
//	views.go   builds the pages from the result, once for all users with the same access
//
// The reviews are SelfSubjectAccessReviews, so the server needs no permission to impersonate. An error denies access. The answers are
// cached for accessLifetime, so a revoked permission can last that long. No handler sees unfiltered data.
//
// The store has no reports of checks. For their remediations, reports.go lists them with the user's token.
package sharedpage
