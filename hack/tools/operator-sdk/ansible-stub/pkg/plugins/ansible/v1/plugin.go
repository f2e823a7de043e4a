// Package v1 is a stub for operator-sdk's Ansible plugin. Candor does not need the real plugin, and some module proxies do not serve it.
package v1

import (
	"sigs.k8s.io/kubebuilder/v4/pkg/config"
	cfgv3 "sigs.k8s.io/kubebuilder/v4/pkg/config/v3"
	"sigs.k8s.io/kubebuilder/v4/pkg/plugin"
)

// Plugin is a stub Ansible plugin that provides no commands.
type Plugin struct{}

// Name implements plugin.Plugin.
func (Plugin) Name() string { return "base.ansible.sdk.operatorframework.io" }

// Version implements plugin.Plugin.
func (Plugin) Version() plugin.Version { return plugin.Version{Number: 1} }

// SupportedProjectVersions implements plugin.Plugin.
func (Plugin) SupportedProjectVersions() []config.Version { return []config.Version{cfgv3.Version} }
