// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

//go:build !linux

package gitea

import "syscall"

func killWithParent(*syscall.SysProcAttr) {}
