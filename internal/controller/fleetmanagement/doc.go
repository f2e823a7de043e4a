// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

// Package fleetmanagement contains the controllers for the fleetmanagement.grafana.com API group. The packages in internal/fleet determine
// which changes are needed. The controllers apply those changes and update the status.
//
// The names of API groups, resources, fields, finalizers, conditions, labels, annotations and flags are those of
// rknightion/fleet-management-operator, whose users keep their manifests in Git. The controllers can read the status that it wrote. A
// default differs where that operator's default could cause data loss. The two operators share finalizers, so they cannot run in the same
// cluster.
//
// The leader lists all pipelines and collectors periodically, and reconciliations read these cached lists. The API does not notify clients
// about changes, and reading 30,000 collectors one by one would take hours. To avoid thousands of writes, a Collector's lastPing alone
// causes an update only once a day, and an outage does not change the status of unchanged resources.
package fleetmanagement
