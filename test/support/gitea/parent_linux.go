// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package gitea

import "syscall"

// killWithParent makes the kernel kill Gitea when the test process exits or is killed.
func killWithParent(attributes *syscall.SysProcAttr) { attributes.Pdeathsig = syscall.SIGKILL }
