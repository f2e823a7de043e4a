// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package vexsource

import (
	"context"
	"errors"
	"fmt"
	"maps"
	"slices"
	"strings"
	"time"

	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"sigs.k8s.io/controller-runtime/pkg/client"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/cluster/secrets"
	"github.com/candor-dev/candor/internal/egress"
	"github.com/candor-dev/candor/internal/findings/textfile"
	"github.com/candor-dev/candor/internal/findings/vex"
)

const (
	// vexDownloadInterval is the time between downloads, and vexRetryDelay is the time after a failed one.
	vexDownloadInterval, vexRetryDelay = time.Hour, 5 * time.Minute
	// vexConfigMapInterval is the time between reads of a ConfigMap. A watch would require permission to list ConfigMaps.
	vexConfigMapInterval = time.Minute
	vexDownloadTimeout   = 30 * time.Second
)

// vexReading is the result of an attempt to read a VEXSource's document.
type vexReading struct {
	generation int64
	// document is nil if the attempt failed. reason and message then describe the failure.
	document        *vex.Document
	reason, message string
	nextRead        time.Time
}

func (r *Reconciler) readDocument(ctx context.Context, s *candorv1alpha1.VEXSource) vexReading {
	var content []byte
	var err error
	field, interval := "spec.url", vexDownloadInterval
	if s.Spec.ConfigMapRef != nil {
		field, interval = "spec.configMapRef", vexConfigMapInterval
		content, err = r.readConfigMap(ctx, *s.Spec.ConfigMapRef)
	} else {
		content, err = r.download(ctx, s.Spec.URL)
	}
	reading := vexReading{generation: s.Generation, reason: candorv1alpha1.ReasonDocumentUnavailable}
	if err == nil {
		reading.reason = candorv1alpha1.ReasonDocumentInvalid
		reading.document, err = vex.Parse(content)
	}
	if err != nil {
		reading.message, interval = field+": "+err.Error(), min(interval, vexRetryDelay)
	}
	if egress.IsUntrusted(err) {
		reading.message += ". " + egress.TrustRemedy
	}
	reading.nextRead = r.Clock.Now().Add(interval)
	return reading
}

func (r *Reconciler) readConfigMap(ctx context.Context, ref candorv1alpha1.ConfigMapKeyReference) ([]byte, error) {
	var configMap corev1.ConfigMap
	name := client.ObjectKey{Namespace: ref.Namespace, Name: ref.Name}
	switch err := r.APIReader.Get(ctx, name, &configMap); {
	case apierrors.IsForbidden(err):
		return nil, errors.New(secrets.DescribeForbidden("ConfigMap", name, err))
	case apierrors.IsNotFound(err):
		return nil, fmt.Errorf("the ConfigMap %s does not exist", name)
	case err != nil:
		return nil, fmt.Errorf("reading ConfigMap %s: %w", name, err)
	}
	files := map[string][]byte{}
	maps.Copy(files, configMap.BinaryData) // kubectl stores UTF-16 files there
	for key, text := range configMap.Data {
		files[key] = []byte(text)
	}
	for key, content := range files {
		if key == ref.Key || ref.Key == "" && len(files) == 1 {
			return content, nil
		}
	}
	if len(files) == 0 {
		return nil, fmt.Errorf("the ConfigMap %s is empty", name)
	}
	return nil, fmt.Errorf("key must be one of the keys in ConfigMap %s: %.200s", name, strings.Join(slices.Sorted(maps.Keys(files)), ", "))
}

func (r *Reconciler) download(ctx context.Context, address string) ([]byte, error) {
	ctx, cancel := context.WithTimeoutCause(ctx, vexDownloadTimeout, fmt.Errorf("the download took longer than %s", vexDownloadTimeout))
	defer cancel()
	body, err := egress.OpenURL(ctx, r.HTTP, address)
	if err != nil {
		return nil, err
	}
	defer func() { _ = body.Close() }()
	return textfile.Read(body)
}
