// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package origins

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"net/http"
	"net/url"
	"strings"
	"sync"
	"sync/atomic"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"k8s.io/utils/clock"
	"sigs.k8s.io/controller-runtime/pkg/client"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/cluster/secrets"
	"github.com/candor-dev/candor/internal/egress"
	"github.com/candor-dev/candor/internal/fixes/deployer"
	"github.com/candor-dev/candor/internal/fixes/origin"
	"github.com/candor-dev/candor/internal/formats/secrettext"
	"github.com/candor-dev/candor/internal/lifecycle/fault"
)

const (
	// MaxHubResponse is larger than any resource that an API server stores.
	MaxHubResponse = 8 << 20

	keyDestination = "destination"
	hubTimeout     = 10 * time.Second
)

// Hub reads Applications and ApplicationSets from the cluster of an Argo CD that deploys to this one. It is safe for concurrent use.
type Hub struct {
	Secrets *secrets.Secrets
	// Secret has a kubeconfig for the hub, and the names by which the hub knows this cluster.
	Secret client.ObjectKey
	// NewClient returns a client that also trusts the given PEM certificates, and that follows no redirects.
	NewClient func(ca []byte) (*http.Client, error)
	Clock     clock.PassiveClock

	mutex sync.Mutex
	// client trusts ca.
	client *http.Client
	ca     string

	outage atomic.Pointer[outage]
}

// outage is a request that got no response. Until end, it stands for all requests, which would each hold a worker for hubTimeout.
type outage struct {
	connection connection
	err        error
	end        time.Time
}

// hubFault is not an origin.Problem, because an outage must not withdraw the proposals that depend on an origin.
func hubFault(format string, values ...any) error {
	message := fault.OneLine(fmt.Sprintf(format, values...), 1024)
	return &fault.Fault{Kind: fault.Wait, After: secrets.SecretRecheck, Reason: candorv1alpha1.ReasonOriginNotFound, Err: errors.New(message)}
}

// open reads the Secret. An error that a user must fix is a *fault.Fault.
func (h *Hub) open(ctx context.Context) (*origin.Hub, error) {
	data, err := h.Secrets.Get(ctx, h.Secret, secrets.KeyKubeconfig, keyDestination)
	if unusable, isUnusable := errors.AsType[*secrets.SecretError](err); isUnusable {
		return nil, hubFault("Candor cannot reach the Argo CD hub. %s", unusable.Message)
	}
	if err != nil {
		return nil, err
	}
	c, err := parseKubeconfig(secrettext.Decode(data[secrets.KeyKubeconfig]))
	if err != nil {
		return nil, hubFault("The kubeconfig in Secret %s %v. Correct it.", h.Secret, err)
	}
	httpClient, err := h.clientFor(c.ca)
	if err != nil {
		return nil, hubFault("The certificate-authority-data in Secret %s has no valid certificate. Correct it.", h.Secret)
	}
	hub := &origin.Hub{Finder: origin.Finder{Get: readOnce(hubReader{c, httpClient, h}.get), ArgoNamespaces: []string{c.namespace}}}
	for destination := range strings.SplitSeq(secrettext.Decode(data[keyDestination]), ",") {
		if destination = strings.TrimSuffix(strings.TrimSpace(destination), "/"); destination != "" {
			hub.Destinations = append(hub.Destinations, destination)
		}
	}
	return hub, nil
}

func (h *Hub) clientFor(ca string) (*http.Client, error) {
	h.mutex.Lock()
	defer h.mutex.Unlock()
	if h.client != nil && h.ca == ca {
		return h.client, nil
	}
	created, err := h.NewClient([]byte(ca))
	if err != nil {
		return nil, err
	}
	if h.client != nil {
		h.client.CloseIdleConnections()
	}
	h.client = created
	h.ca = ca
	return created, nil
}

type hubReader struct {
	connection
	client *http.Client
	hub    *Hub
}

// get implements origin.Finder.Get for the resources of Argo CD.
func (r hubReader) get(ctx context.Context, kind schema.GroupVersionKind, namespace, name string) (*unstructured.Unstructured, error) {
	if kind.Group != deployer.GroupArgo {
		return nil, nil
	}
	if last := r.hub.outage.Load(); last != nil && last.connection == r.connection && r.hub.Clock.Now().Before(last.end) {
		return nil, last.err
	}
	limited, cancel := context.WithTimeout(ctx, hubTimeout)
	defer cancel()
	resource := strings.ToLower(kind.Kind) + "s"
	address := fmt.Sprintf("%s/apis/%s/namespaces/%s/%s/%s", strings.TrimRight(r.server, "/"), kind.GroupVersion(), namespace, resource, name)
	request, err := http.NewRequestWithContext(limited, http.MethodGet, address, nil)
	if err != nil {
		return nil, err
	}
	request.Header.Set("Authorization", "Bearer "+r.token)
	request.Header.Set("Accept", "application/json")
	response, err := r.client.Do(request)
	if failure, isFailure := errors.AsType[*url.Error](err); isFailure {
		remedy := fmt.Sprintf("Check the kubeconfig in Secret %s.", r.hub.Secret)
		if egress.IsUntrusted(err) {
			remedy = fmt.Sprintf("Add the hub's CA to certificate-authority-data in Secret %s. %s", r.hub.Secret, egress.TrustRemedy)
		}
		err = hubFault("Candor cannot reach the Argo CD hub: %v. %s", failure.Err, remedy)
		if ctx.Err() == nil {
			r.hub.outage.Store(&outage{connection: r.connection, err: err, end: r.hub.Clock.Now().Add(secrets.SecretRecheck)})
		}
		return nil, err
	}
	defer response.Body.Close()
	switch status := response.StatusCode; {
	case status == http.StatusNotFound && isFromAPIServer(response):
		return nil, nil
	case status == http.StatusForbidden && namespace != r.namespace:
		// A chart's label can look like the name of an Application in any namespace, so this must not stop the search.
		return nil, &origin.Problem{Reason: candorv1alpha1.ReasonOriginNotFound, Message: r.describeForbidden(resource, namespace), IsDenied: true}
	case status == http.StatusForbidden:
		return nil, hubFault("%s", r.describeForbidden(resource, namespace))
	case status == http.StatusUnauthorized:
		return nil, hubFault("The Argo CD hub rejects the token in Secret %s. Replace it.", r.hub.Secret)
	case status != http.StatusOK:
		return nil, hubFault("The Argo CD hub responded with status %d. If that persists, check the server in Secret %s.", status, r.hub.Secret)
	}
	o := &unstructured.Unstructured{}
	if json.NewDecoder(response.Body).Decode(o) != nil || o.GroupVersionKind() != kind {
		return nil, hubFault("The Argo CD hub did not respond with a resource. Check that the server in Secret %s is a Kubernetes API server.",
			r.hub.Secret)
	}
	return o, nil
}

// isFromAPIServer reports whether an error response is about the resource. A proxy also responds with 404 while it has no route to the hub.
func isFromAPIServer(response *http.Response) bool {
	var body metav1.TypeMeta
	return json.NewDecoder(response.Body).Decode(&body) == nil && body.Kind == "Status"
}

func (r hubReader) describeForbidden(resource, namespace string) string {
	return fmt.Sprintf("The token in Secret %s is not allowed to get %s in the hub's namespace %s. Add a Role there.", r.hub.Secret, resource, namespace)
}
