// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

// Package client calls the Grafana Fleet Management API. Each Client has its own rate limiter, so a process must create only one Client.
// Errors are returned as *fault.Fault values, which controllers use to decide whether and when to retry.
//
// The generated Connect clients are not used, because they hide the Retry-After header and support only version 1 of the API. If a stack
// lacks version 2, the Client uses version 1 until the manager restarts.
//
// The Client retries only the later pages of a list, because the work queue retries everything else. After a failure, it can pause:
//
//   - After a 429, or a 503 with Retry-After, all requests pause for the time in Retry-After, or else for about 10 seconds.
//   - After resource_exhausted without Retry-After when creating a pipeline, only creation pauses, because the cause can be the stack's
//     quota of pipelines.
//   - After a 401, or a response that does not come from the API, all requests pause for one minute.
//   - After a 403, or a 401 with "invalid scope requested", that type of request pauses for one minute.
//   - After five consecutive requests without a valid response, all requests pause for 30 seconds.
//
// New credentials end a pause. A circuit breaker library would need to support both Retry-After and a clock that tests can control.
//
// A reconciliation sends all its requests to the same stack, even if the credentials change partway through. The credentials come from
// files or environment variables, so the manager needs no permission to read their Secret.
package client
