// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package findingsuite

import (
	"bytes"
	"context"
	"path/filepath"

	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"

	"github.com/candor-dev/candor/internal/inspect/plugin"
)

// RunPlugin runs a kubectl candor command, which must succeed.
func RunPlugin(ctx context.Context, args ...string) (output, messages string) {
	GinkgoHelper()
	kubeconfig := filepath.Join(GinkgoT().TempDir(), "kubeconfig")
	Expect(Cluster.Kubeconfig(kubeconfig)).To(Succeed())
	var out, errOut bytes.Buffer
	cmd := plugin.NewCommand("test")
	cmd.SetOut(&out)
	cmd.SetErr(&errOut)
	cmd.SetArgs(append(args, "--kubeconfig="+kubeconfig))
	Expect(cmd.ExecuteContext(ctx)).To(Succeed())
	return out.String(), errOut.String()
}
