// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

// Package secrets reads the Secrets that a Role grants access to.
package secrets

import (
	"context"
	"fmt"
	"strings"
	"time"

	"github.com/go-logr/logr"
	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/types"
	lru "k8s.io/apimachinery/pkg/util/cache"
	"k8s.io/apimachinery/pkg/util/validation"
	"k8s.io/utils/clock"
	"sigs.k8s.io/controller-runtime/pkg/client"
)

const (
	// secretTTL is how long a Secret is cached.
	secretTTL = 20 * time.Second
	// secretErrorTTL is how long a SecretError is cached. Without caching, every request to the signal receiver would hit the API server,
	// even if the sender is unauthenticated.
	secretErrorTTL = 5 * time.Second
	// maxSecrets is the maximum number of cached Secrets.
	maxSecrets = 1024
	// maxValueBytes is the maximum length of a URL, signing key or token.
	maxValueBytes = 8 << 10
	// maxConfigBytes is larger, because OpenShift repeats a token for each name of its registry, and has several CAs in a kubeconfig.
	maxConfigBytes = 32 << 10
)

// KeyKubeconfig is the key of a kubeconfig in a Secret.
const KeyKubeconfig = "kubeconfig"

// SecretRecheck is how often signal receiver credentials and misconfigured sinks are rechecked. Polling is necessary because Candor does
// not watch Secrets.
const SecretRecheck = time.Minute

// Secrets reads and caches tenant Secrets. It gets each Secret by name and never lists or watches Secrets. A Role in the Secret's namespace
// must grant Candor access.
type Secrets struct {
	reader client.Reader
	cache  *lru.LRUExpireCache
}

// NewSecrets returns a Secret cache backed by the given reader, which must read directly from the API server.
func NewSecrets(reader client.Reader, c clock.PassiveClock) *Secrets {
	return &Secrets{reader: reader, cache: lru.NewLRUExpireCacheWithClock(maxSecrets, c)}
}

// SecretError describes why a Secret cannot be used. Its text contains no values from the Secret.
type SecretError struct{ Message string }

// Error implements error.
func (e *SecretError) Error() string { return e.Message }

// Get is like Read, but it returns a SecretError if a key has no value.
func (s *Secrets) Get(ctx context.Context, name types.NamespacedName, keys ...string) (map[string][]byte, error) {
	data, err := s.Read(ctx, name, keys...)
	if err != nil {
		return nil, err
	}
	for _, key := range keys {
		if len(data[key]) == 0 {
			return nil, &SecretError{fmt.Sprintf("Secret %s is missing a value for the key %s. Add the value to the Secret.", name.Name, key)}
		}
	}
	return data, nil
}

// Read returns the values of the given keys in the named Secret. Callers must not modify the result. Only the requested values are cached,
// because the rest of the Secret can be large. Problems that a user must fix are returned as a SecretError.
func (s *Secrets) Read(ctx context.Context, name types.NamespacedName, keys ...string) (map[string][]byte, error) {
	if len(validation.IsDNS1123Subdomain(name.Name)) > 0 { // DescribeForbidden includes the name in a shell command
		return nil, &SecretError{fmt.Sprintf("%.63q is not a valid Secret name.", name.Name)}
	}
	cacheKey := name.String() + ":" + strings.Join(keys, ",")
	switch cached, _ := s.cache.Get(cacheKey); cached := cached.(type) {
	case map[string][]byte:
		return cached, nil
	case *SecretError:
		return nil, cached
	}
	var secret corev1.Secret
	quietCtx := logr.NewContext(ctx, logr.Discard()) // at high verbosity, the client logs responses
	if err := s.reader.Get(quietCtx, name, &secret); err != nil {
		secretErr := &SecretError{fmt.Sprintf("Secret %s does not exist in namespace %s. Create it with the key %s.", name.Name, name.Namespace, keys[0])}
		if apierrors.IsForbidden(err) {
			secretErr.Message = DescribeForbidden("Secret", name, err)
		} else if !apierrors.IsNotFound(err) {
			return nil, fmt.Errorf("reading Secret %s: %w", name, err)
		}
		s.cache.Add(cacheKey, secretErr, secretErrorTTL)
		return nil, secretErr
	}
	values := map[string][]byte{}
	for _, key := range keys {
		limit := maxValueBytes
		if key == corev1.DockerConfigJsonKey || key == corev1.DockerConfigKey || key == KeyKubeconfig {
			limit = maxConfigBytes
		}
		if len(secret.Data[key]) > limit {
			secretErr := &SecretError{fmt.Sprintf("The value of key %s in Secret %s exceeds %d KiB.", key, name.Name, limit>>10)}
			s.cache.Add(cacheKey, secretErr, secretErrorTTL)
			return nil, secretErr
		}
		values[key] = secret.Data[key]
	}
	s.cache.Add(cacheKey, values, secretTTL)
	return values, nil
}
