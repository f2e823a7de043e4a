// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

// Package notify determines which notifications to send to a sink. Package sinkformat encodes them.
//
// A Finding's history stores facts about each ID, and its status stores how much each sink has been told. News is the difference between
// the sink's current view of the facts and its view at that time, so a sink catches up even after a long outage:
//
//	Target.DueMessages  the messages to send now
//	viewer              what the sink's own policy makes of an ID's facts
//	viewer.changeSince  the change to an ID that a program receives, once for each Finding
//	eventBetween        the event about a Finding as a whole, from two values of StateOf
//	comparison.changeOf the change to a vulnerability in one Finding, for a chat sink
//	Target.judge        whether that change is news in all of the sink's Findings, or waits for the daily message
//	Message.Record      updates the sink's status after delivery
//
// Alertmanager is an exception: Candor sends alerts for all open Findings every five minutes, because Alertmanager resolves alerts that are
// not resent.
package notify
