// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

// Package metricsauth limits the metrics endpoint to clients that the API server authorizes. It replaces controller-runtime's filter, which
// would add k8s.io/apiserver, CEL and over a hundred other packages to the manager.
package metricsauth

import (
	"context"
	"crypto/sha256"
	"fmt"
	"net/http"
	"strings"
	"time"

	"github.com/go-logr/logr"
	authenticationv1 "k8s.io/api/authentication/v1"
	authorizationv1 "k8s.io/api/authorization/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/util/cache"
	"k8s.io/client-go/kubernetes"
	"k8s.io/client-go/rest"
	metricsserver "sigs.k8s.io/controller-runtime/pkg/metrics/server"
)

const (
	reviewTimeout = 10 * time.Second
	// allowedTTL and refusedTTL are how long a decision is reused.
	allowedTTL   = time.Minute
	refusedTTL   = 30 * time.Second
	maxDecisions = 1024
)

// NewFilter is a FilterProvider for the metrics server. A request needs a bearer token whose user is authorized for the request's method
// and path. The manager needs permission to create TokenReviews and SubjectAccessReviews.
func NewFilter(config *rest.Config, httpClient *http.Client) (metricsserver.Filter, error) {
	client, err := kubernetes.NewForConfigAndClient(config, httpClient)
	if err != nil {
		return nil, fmt.Errorf("creating the client for access reviews: %w", err)
	}
	g := guard{client: client, decisions: cache.NewLRUExpireCache(maxDecisions)}
	return g.wrap, nil
}

type guard struct {
	client kubernetes.Interface
	// decisions maps an access to an HTTP status.
	decisions *cache.LRUExpireCache
}

// access identifies what a client requests. It holds no token, so that the cache holds none.
type access struct {
	tokenHash  [sha256.Size]byte
	verb, path string
}

func (g guard) wrap(log logr.Logger, next http.Handler) (http.Handler, error) {
	return http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		status, err := g.decide(r)
		if err != nil {
			log.Error(err, "Failed to authorize a request for metrics")
			status = http.StatusInternalServerError
		}
		if status != http.StatusOK {
			http.Error(w, http.StatusText(status), status)
			return
		}
		next.ServeHTTP(w, r)
	}), nil
}

// decide returns the HTTP status for a request: 200, 401 or 403.
func (g guard) decide(r *http.Request) (int, error) {
	header := strings.Fields(r.Header.Get("Authorization"))
	if len(header) != 2 || !strings.EqualFold(header[0], "Bearer") {
		return http.StatusUnauthorized, nil
	}
	token := header[1]
	requested := access{tokenHash: sha256.Sum256([]byte(token)), verb: strings.ToLower(r.Method), path: r.URL.Path}
	if status, isKnown := g.decisions.Get(requested); isKnown {
		return status.(int), nil
	}
	status, err := g.review(r.Context(), token, requested)
	if err != nil {
		return 0, err
	}
	ttl := refusedTTL
	if status == http.StatusOK {
		ttl = allowedTTL
	}
	g.decisions.Add(requested, status, ttl)
	return status, nil
}

func (g guard) review(ctx context.Context, token string, requested access) (int, error) {
	ctx, cancel := context.WithTimeout(ctx, reviewTimeout)
	defer cancel()

	identity := &authenticationv1.TokenReview{Spec: authenticationv1.TokenReviewSpec{Token: token}}
	identity, err := g.client.AuthenticationV1().TokenReviews().Create(ctx, identity, metav1.CreateOptions{})
	if err != nil {
		return 0, fmt.Errorf("reviewing the token: %w", err)
	}
	if !identity.Status.Authenticated {
		return http.StatusUnauthorized, nil
	}

	user := identity.Status.User
	permission, err := g.client.AuthorizationV1().SubjectAccessReviews().Create(ctx, newAccessReview(user, requested), metav1.CreateOptions{})
	if err != nil {
		return 0, fmt.Errorf("reviewing the access of %s: %w", user.Username, err)
	}
	if !permission.Status.Allowed {
		return http.StatusForbidden, nil
	}
	return http.StatusOK, nil
}

func newAccessReview(user authenticationv1.UserInfo, requested access) *authorizationv1.SubjectAccessReview {
	extra := map[string]authorizationv1.ExtraValue{} // OpenShift stores a token's scopes here
	for key, values := range user.Extra {
		extra[key] = authorizationv1.ExtraValue(values)
	}
	return &authorizationv1.SubjectAccessReview{Spec: authorizationv1.SubjectAccessReviewSpec{
		User:                  user.Username,
		UID:                   user.UID,
		Groups:                user.Groups,
		Extra:                 extra,
		NonResourceAttributes: &authorizationv1.NonResourceAttributes{Verb: requested.verb, Path: requested.path},
	}}
}
