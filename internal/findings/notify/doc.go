// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

// Package notify determines which notifications to send to a sink. Package sinkformat encodes them.
//
// Each Finding stores the last state that each sink was notified about. Candor sends notifications for the changes between that state and
// the current one, so a sink catches up even after a long outage. The main types and functions are:
//
//	StateOf             the part of a Finding's state that triggers notifications, such as HIGH/0
//	Target.DueMessages  the messages to send now
//	Message.Request     the HTTP request for a message
//	Message.Record      updates the sink's status after delivery
//
// Alertmanager is an exception: Candor sends alerts for all open Findings every five minutes, because Alertmanager resolves alerts that are
// not resent.
package notify
