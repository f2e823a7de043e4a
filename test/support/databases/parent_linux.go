// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package databases

import "syscall"

// killWithParent makes the kernel kill the database when the test process exits or is killed.
func killWithParent(attributes *syscall.SysProcAttr) { attributes.Pdeathsig = syscall.SIGKILL }
