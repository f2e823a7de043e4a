// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package origins

import (
	"fmt"
	"slices"
	"strings"
	"sync"
	"time"

	"k8s.io/client-go/discovery"
	"k8s.io/utils/clock"

	"github.com/candor-dev/candor/internal/fixes/deployer"
)

// discoveryTTL is how long a new CRD can remain unknown to charts.
const discoveryTTL = 5 * time.Minute

// Discovery reads the properties of the cluster on which charts can depend. It is safe for concurrent use.
type Discovery struct {
	Client discovery.DiscoveryInterface
	Clock  clock.PassiveClock

	mutex  sync.Mutex
	cached deployer.Capabilities
	expiry time.Time
}

// Capabilities returns the version of Kubernetes, and the APIs as group/version and group/version/Kind. Callers must not modify the result.
func (d *Discovery) Capabilities() (deployer.Capabilities, error) {
	d.mutex.Lock()
	defer d.mutex.Unlock()
	if d.Clock.Now().Before(d.expiry) {
		return d.cached, nil
	}
	version, err := d.Client.ServerVersion()
	if err != nil {
		return deployer.Capabilities{}, fmt.Errorf("reading the version of Kubernetes: %w", err)
	}
	// Like Helm, tolerate an aggregated API that is unavailable.
	_, lists, err := d.Client.ServerGroupsAndResources()
	if err != nil && !discovery.IsGroupDiscoveryFailedError(err) {
		return deployer.Capabilities{}, fmt.Errorf("listing the cluster's APIs: %w", err)
	}
	var apis []string
	for _, list := range lists {
		apis = append(apis, list.GroupVersion)
		for _, resource := range list.APIResources {
			if !strings.Contains(resource.Name, "/") { // a subresource has the kind of its request
				apis = append(apis, list.GroupVersion+"/"+resource.Kind)
			}
		}
	}
	slices.Sort(apis)
	d.cached = deployer.Capabilities{KubeVersion: version.GitVersion, APIVersions: apis}
	d.expiry = d.Clock.Now().Add(discoveryTTL)
	return d.cached, nil
}
