// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package plugin

import (
	"context"
	"io"

	"github.com/spf13/cobra"
	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/apimachinery/pkg/runtime/schema"
	utilnet "k8s.io/apimachinery/pkg/util/net"
	"k8s.io/client-go/dynamic"
	"k8s.io/client-go/rest"
	"k8s.io/client-go/util/retry"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/candor-dev/candor/internal/watch/listwatch"
)

// resourceReader reads from one cluster with the user's permissions.
type resourceReader interface {
	client.Reader
	// OpenList returns one page of a list as JSON. The caller can skip fields, which client.Reader would decode several times.
	OpenList(ctx context.Context, kind schema.GroupVersionKind, namespace string, options metav1.ListOptions) (io.ReadCloser, error)
}

// connection can also write.
type connection interface {
	resourceReader
	client.Client
}

type connectFunc func(*rest.Config, *runtime.Scheme) (connection, error)

type apiConnection struct {
	client.Client
	rest rest.Interface
}

func newConnection(config *rest.Config, scheme *runtime.Scheme) (connection, error) {
	config = rest.CopyConfig(config)
	config.UserAgent = rest.DefaultKubernetesUserAgent() // it also names the field manager
	config.WarningHandlerWithContext = warningPrinter{}
	httpClient, err := rest.HTTPClientFor(config)
	if err != nil {
		return nil, err
	}
	typed, err := client.New(config, client.Options{Scheme: scheme, HTTPClient: httpClient})
	if err != nil {
		return nil, err
	}
	untyped, err := rest.UnversionedRESTClientForConfigAndClient(dynamic.ConfigFor(config), httpClient)
	return apiConnection{typed, untyped}, err
}

// warningPrinter prints the API server's warnings about the requests whose context is from withServerWarnings. It is also the key of that
// context's value.
type warningPrinter struct{}

// withServerWarnings returns the context for a command's writes. Reads do without, because each page of a list would repeat a warning.
func withServerWarnings(cmd *cobra.Command) context.Context {
	return context.WithValue(cmd.Context(), warningPrinter{}, cmd)
}

// HandleWarningHeaderWithContext implements rest.WarningHandlerWithContext.
func (key warningPrinter) HandleWarningHeaderWithContext(ctx context.Context, _ int, _, text string) {
	if cmd, isWrite := ctx.Value(key).(*cobra.Command); isWrite {
		printWarnings(cmd, "", []string{text})
	}
}

// OpenList implements resourceReader. It looks the kind up first, because the API server denies a request before it notices a missing CRD.
func (c apiConnection) OpenList(
	ctx context.Context, kind schema.GroupVersionKind, namespace string, options metav1.ListOptions,
) (io.ReadCloser, error) {
	mapping, err := c.RESTMapper().RESTMapping(kind.GroupKind(), kind.Version)
	if err != nil {
		return nil, err
	}
	request := c.rest.Get().AbsPath(listwatch.PathOf(kind.GroupVersion())).
		NamespaceIfScoped(namespace, mapping.Scope.Name() == meta.RESTScopeNameNamespace).Resource(mapping.Resource.Resource).
		SpecificallyVersionedParams(&options, metav1.ParameterCodec, metav1.SchemeGroupVersion).
		SetHeader("Accept", runtime.ContentTypeJSON)
	var body io.ReadCloser
	err = retry.OnError(retry.DefaultBackoff, isBrokenConnection, func() (err error) {
		body, err = request.Stream(ctx)
		return err
	})
	return body, err
}

// isBrokenConnection matches the errors after which client-go repeats a request, unless the request is for a stream.
func isBrokenConnection(err error) bool {
	return utilnet.IsConnectionReset(err) || utilnet.IsProbableEOF(err) || utilnet.IsHTTP2ConnectionLost(err)
}
