// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package databases

import "syscall"

// endWithParent makes the kernel kill the database when the test process exits or is killed.
func endWithParent(attributes *syscall.SysProcAttr) { attributes.Pdeathsig = syscall.SIGKILL }
