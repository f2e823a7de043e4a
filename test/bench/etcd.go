// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package main

import (
	"bytes"
	"context"
	"encoding/json"
	"fmt"
	"io"
	"net/http"
	"path"
	"strings"
	"time"

	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/util/uuid"
	"sigs.k8s.io/controller-runtime/pkg/client"
)

var etcdClient = &http.Client{Transport: &http.Transport{MaxIdleConnsPerHost: 64}}

// create stores a new workload or report.
func (b *bench) create(ctx context.Context, object client.Object) error {
	if b.size.writesToEtcd {
		return b.putInEtcd(ctx, object)
	}
	return b.cluster.Client.Create(ctx, object)
}

// replace stores a new version of a report.
func (b *bench) replace(ctx context.Context, object client.Object) error {
	if b.size.writesToEtcd {
		return b.putInEtcd(ctx, object)
	}
	return b.cluster.Client.Patch(ctx, object, client.Merge)
}

// putInEtcd stores an object in the benchmark's own etcd. It skips the API server's validation and field management, which take most of
// the CPU time of a write.
func (b *bench) putInEtcd(ctx context.Context, object client.Object) error {
	kind, err := b.cluster.Client.GroupVersionKindFor(object)
	if err != nil {
		return err
	}
	object.GetObjectKind().SetGroupVersionKind(kind)
	object.SetUID(uuid.NewUUID())
	object.SetCreationTimestamp(metav1.NewTime(time.Now()))
	value, err := json.Marshal(object)
	if err != nil {
		return err
	}
	resource, _ := meta.UnsafeGuessKindToResource(kind)
	if !strings.Contains(resource.Group, ".") { // the keys of built-in kinds have no group
		resource.Group = ""
	}
	key := path.Join("/registry", resource.Group, resource.Resource, object.GetNamespace(), object.GetName())
	if _, err := b.callEtcd(ctx, "/v3/kv/put", map[string][]byte{"key": []byte(key), "value": value}); err != nil {
		return fmt.Errorf("writing %s to etcd: %w", key, err)
	}
	return nil
}

// printEtcdSize prints the size that counts against etcd's quota. It includes old revisions and free pages.
func (b *bench) printEtcdSize(ctx context.Context) error {
	response, err := b.callEtcd(ctx, "/v3/maintenance/status", map[string][]byte{})
	if err != nil {
		return fmt.Errorf("reading etcd's status: %w", err)
	}
	var status struct {
		DBSize int64 `json:"dbSize,string"`
	}
	if err := json.Unmarshal(response, &status); err != nil {
		return fmt.Errorf("decoding etcd's status: %w", err)
	}
	fmt.Printf("  etcd: %d MiB\n", status.DBSize>>20)
	return nil
}

// callEtcd sends a request to etcd's JSON gateway and returns the response's body.
func (b *bench) callEtcd(ctx context.Context, route string, fields map[string][]byte) ([]byte, error) {
	body, err := json.Marshal(fields)
	if err != nil {
		return nil, err
	}
	request, err := http.NewRequestWithContext(ctx, http.MethodPost, b.cluster.EtcdURL()+route, bytes.NewReader(body))
	if err != nil {
		return nil, err
	}
	response, err := etcdClient.Do(request)
	if err != nil {
		return nil, err
	}
	defer func() { _ = response.Body.Close() }()
	message, err := io.ReadAll(response.Body)
	if response.StatusCode != http.StatusOK {
		return nil, fmt.Errorf("%s: %s", response.Status, message)
	}
	return message, err
}
