// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

//go:build e2e

package e2e

import (
	"context"
	"encoding/json"
	"os"
	"path/filepath"
	"strings"

	collectorv1 "github.com/grafana/fleet-management-api/api/gen/proto/go/collector/v1"
	pipelinev1 "github.com/grafana/fleet-management-api/api/gen/proto/go/pipeline/v1"
	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"
	"google.golang.org/protobuf/encoding/protojson"
	"google.golang.org/protobuf/proto"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/client-go/util/cert"

	"github.com/candor-dev/candor/internal/notify/sinkformat"
	"github.com/candor-dev/candor/test/fakes/llmserver"
)

const (
	fleetUser     = "123456"
	fleetPassword = "first-token"
	llmKey        = "key-from-the-secret"
	// privateNetworks contains the address of the fakefleet Service.
	privateNetworks = "10.0.0.0/8,172.16.0.0/12,192.168.0.0/16"
)

// fakeFleet is an instance of test/e2e/fakefleet that runs in a namespace. Pods connect to it through the fakefleet Service, and the tests
// connect through the API server's proxy.
type fakeFleet struct {
	namespace string
	ca        []byte
}

func serveFleet(ctx context.Context, namespace, image string) fakeFleet {
	GinkgoHelper()
	loadImage(ctx, image, "bin/fakefleet")
	f := fakeFleet{namespace: namespace}
	certificates, key, err := cert.GenerateSelfSignedCertKey(f.host(), nil, nil)
	Expect(err).NotTo(HaveOccurred())
	f.ca = certificates
	Expect(cluster.Create(ctx, &corev1.Secret{ObjectMeta: meta(namespace, "fakefleet"), StringData: map[string]string{
		"username": fleetUser, "password": fleetPassword, "llm-key": llmKey, "tls.crt": string(certificates), "tls.key": string(key),
	}})).To(Succeed())
	manifest, err := os.ReadFile(filepath.Join("testdata", "fakefleet.yaml"))
	Expect(err).NotTo(HaveOccurred())
	runWithInput(ctx, strings.ReplaceAll(string(manifest), "IMAGE", image), kubectlName(), "-n", namespace, "apply", "-f", "-")
	kubectl(ctx, "-n", namespace, "rollout", "status", "deployment/fakefleet", "--timeout=2m")
	return f
}

func (f fakeFleet) host() string { return "fakefleet." + f.namespace + ".svc" }

func (f fakeFleet) path(endpoint string) string {
	return "/api/v1/namespaces/" + f.namespace + "/services/http:fakefleet:8080/proxy/" + endpoint
}

func (f fakeFleet) get(ctx context.Context, endpoint string) []byte {
	GinkgoHelper()
	return []byte(kubectl(ctx, "get", "--raw", f.path(endpoint)))
}

func (f fakeFleet) post(ctx context.Context, endpoint string, content []byte) {
	GinkgoHelper()
	runWithInput(ctx, string(content), kubectlName(), "create", "--raw", f.path(endpoint), "-f", "-")
}

func (f fakeFleet) pipelines(ctx context.Context) []*pipelinev1.Pipeline {
	GinkgoHelper()
	var list pipelinev1.Pipelines
	Expect(protojson.Unmarshal(f.get(ctx, "pipelines"), &list)).To(Succeed())
	return list.Pipelines
}

// pipeline returns the pipeline with the given name, or an empty pipeline if none exists.
func (f fakeFleet) pipeline(ctx context.Context, name string) *pipelinev1.Pipeline {
	GinkgoHelper()
	for _, p := range f.pipelines(ctx) {
		if p.GetName() == name {
			return p
		}
	}
	return &pipelinev1.Pipeline{}
}

func (f fakeFleet) attributes(ctx context.Context, id string) map[string]string {
	GinkgoHelper()
	var list collectorv1.Collectors
	Expect(protojson.Unmarshal(f.get(ctx, "collectors"), &list)).To(Succeed())
	for _, c := range list.Collectors {
		if c.GetId() == id {
			return c.GetRemoteAttributes()
		}
	}
	return nil
}

// put creates or replaces a pipeline or collector. Tests use it to simulate an edit in Grafana or a collector registration.
func (f fakeFleet) put(ctx context.Context, endpoint string, message proto.Message) {
	GinkgoHelper()
	content, err := protojson.Marshal(message)
	Expect(err).NotTo(HaveOccurred())
	f.post(ctx, endpoint, content)
}

func (f fakeFleet) setPassword(ctx context.Context, password string) {
	GinkgoHelper()
	content, err := json.Marshal(map[string]string{"username": fleetUser, "password": password})
	Expect(err).NotTo(HaveOccurred())
	f.post(ctx, "credentials", content)
}

// calls returns the procedure name of each API request, oldest first.
func (f fakeFleet) calls(ctx context.Context) []string {
	GinkgoHelper()
	var calls []string
	Expect(json.Unmarshal(f.get(ctx, "calls"), &calls)).To(Succeed())
	return calls
}

// llmURL returns the base URL of the fake LLM service, which accepts only llmKey.
func (f fakeFleet) llmURL() string { return "http://" + f.host() + ":8080/llm" }

func (f fakeFleet) llmStats(ctx context.Context) llmserver.Stats {
	GinkgoHelper()
	var stats llmserver.Stats
	Expect(json.Unmarshal(f.get(ctx, "llm-stats"), &stats)).To(Succeed())
	return stats
}

// sinkMessage is the part of the Webhook format that the tests read.
type sinkMessage struct {
	Events  []sinkformat.Event
	Entries []sinkformat.EntryChange
	Alarms  []sinkAlarm
}

type sinkAlarm struct {
	State, Summary string
	Resource       sinkformat.Resource
}

// messages returns the notifications that the server has received, oldest first.
func (f fakeFleet) messages(ctx context.Context) []sinkMessage {
	GinkgoHelper()
	var messages []sinkMessage
	Expect(json.Unmarshal(f.get(ctx, "notifications"), &messages)).To(Succeed())
	return messages
}
