// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package tenant

import "fmt"

// CheckWholeStack returns an error if any TenantPolicy applies. Use it for resources that cannot be restricted by matchers. For example, a
// PipelineDiscovery can import any pipeline in the stack.
func (r Rules) CheckWholeStack() error {
	if !r.HasPolicies() {
		return nil
	}
	if err := r.InvalidPolicies(); err != nil {
		return err
	}
	return fmt.Errorf("%s: you are not allowed to list all pipelines in the stack; ask an administrator to create the PipelineDiscovery", r.describePolicies(nil))
}
