// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

// Package plugin implements the candor plugin for kubectl. It parses flags, sends requests with the user's permissions, and prints. Package
// load says what to read, and package triage computes the results. Only suppress changes the cluster.
//
// # Where to start
//
// command.go registers the commands, and each has a file of its name. top.go is the shortest complete example. There are three kinds:
//
//	about a scope   top, new, images, updates, cve, coverage and suppressions are questions, which answer.go runs
//	about a target  why, fix, suppress, and suppressions with an argument look up their Findings in target.go and target_lookup.go
//	other           check, export, fleet, import, preview, ui and version
//
// A file such as fix_failures.go or cve_installed.go has one part of its command. These files serve all commands:
//
//	clusters.go    turns each --context into a source, reads the sources in parallel, and names those that failed
//	source.go      gives the commands and the local pages one cluster's resources
//	lister.go      lists a kind in pages, and decodes one resource at a time
//	connection.go  has the HTTP client
//	central.go     reads the reports from RHACS
//	table.go       fits a table into the terminal
//	print.go       prints JSON and sentences, and keeps commands and IDs on one line
//
// Results go to standard output, and warnings and hints to standard error. A command whose result needs an exit code returns an ExitCode.
//
// # Terms
//
// Package triage defines the terms of the results, such as Basis, Search and Problem. These terms are about running a command:
//
//	scope     the namespaces, the owner and the labels that the flags select
//	source    one cluster with a scope and the user's credentials
//	question  a command's needs, the function that computes its result for one cluster, and the function that prints all results
//	topic     a group of kinds that a question reads
//	cluster   what was read from one source
//	grounds   what the results of all clusters rest on. They are printed with every result, so that an empty one is not taken for proof.
//	target    the words with which a user names a Finding or a workload, such as web, deploy/web or pod/NAME
package plugin
