// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

//go:build !linux

package databases

import "syscall"

// killWithParent is a no-op on platforms other than Linux. If the test process is killed, the database keeps running.
func killWithParent(*syscall.SysProcAttr) {}
