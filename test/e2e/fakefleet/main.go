// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

// Command fakefleet runs test/fakes/fleetserver in a pod. It serves the API over HTTPS on port 8443. It reads the certificate from
// /etc/fakefleet and the credentials from FLEET_USERNAME and FLEET_PASSWORD. It also serves test/fakes/llmserver under /llm on port 8080,
// which accepts only the API key in LLM_KEY.
//
// Tests control the server through the following unauthenticated HTTP endpoints on port 8080:
//
//	GET  /pipelines, /collectors  returns all pipelines or collectors in the API's format
//	POST /pipelines, /collectors  creates or replaces a pipeline or collector
//	POST /credentials             replaces the credentials with {"username": …, "password": …}
//	GET  /calls                   returns the procedure name of each API request, in order
//	GET  /records                 returns the records for ExternalAttributeSyncs, also on port 8443
//	POST /records                 replaces the records
//	POST /notifications           receives notifications
//	GET  /notifications           returns all received notifications, in order
//	GET  /llm-stats               returns the number of LLM requests and the number of rejected ones
package main

import (
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"net/http"
	"os"
	"sync"
	"sync/atomic"
	"time"

	collectorv1 "github.com/grafana/fleet-management-api/api/gen/proto/go/collector/v1"
	pipelinev1 "github.com/grafana/fleet-management-api/api/gen/proto/go/pipeline/v1"
	"google.golang.org/protobuf/encoding/protojson"
	"google.golang.org/protobuf/proto"

	"github.com/candor-dev/candor/test/fakes/fleetserver"
	"github.com/candor-dev/candor/test/fakes/llmserver"
)

func main() {
	fake := fleetserver.New(fleetserver.Options{Username: os.Getenv("FLEET_USERNAME"), Password: os.Getenv("FLEET_PASSWORD")})
	ended := make(chan error)
	endpoints, api := testEndpoints(fake), http.NewServeMux()
	api.Handle("/", fake)
	api.Handle("GET /records", endpoints)
	go func() { ended <- http.ListenAndServe(":8080", endpoints) }()
	go func() {
		ended <- http.ListenAndServeTLS(":8443", "/etc/fakefleet/tls.crt", "/etc/fakefleet/tls.key", api)
	}()
	fmt.Fprintln(os.Stderr, "fakefleet:", <-ended)
	os.Exit(1)
}

// testEndpoints returns the handler for the test-only endpoints served on port 8080.
func testEndpoints(fake *fleetserver.Server) http.Handler {
	mux := http.NewServeMux()
	mux.Handle("GET /pipelines", getHandler(func() ([]byte, error) {
		return protojson.Marshal(&pipelinev1.Pipelines{Pipelines: fake.Pipelines()})
	}))
	mux.Handle("GET /collectors", getHandler(func() ([]byte, error) {
		return protojson.Marshal(&collectorv1.Collectors{Collectors: fake.Collectors()})
	}))
	mux.Handle("GET /calls", getHandler(func() ([]byte, error) { return json.Marshal(procedureNames(fake)) }))
	mux.Handle("POST /pipelines", postHandler(func(body []byte) error {
		return decodeAndStore(body, &pipelinev1.Pipeline{}, func(p *pipelinev1.Pipeline) { fake.PutPipeline(p) })
	}))
	mux.Handle("POST /collectors", postHandler(func(body []byte) error {
		return decodeAndStore(body, &collectorv1.Collector{}, func(c *collectorv1.Collector) {
			fake.PutCollector(c)
			// Candor ignores reports for two minutes after each change. A heartbeat in the future saves the tests that wait.
			fake.SetCollectorState(c.GetId(), fleetserver.CollectorState{LastSeen: time.Now().Add(12 * time.Hour)})
		})
	}))
	var records atomic.Value
	records.Store([]byte("[]"))
	mux.Handle("GET /records", getHandler(func() ([]byte, error) { return records.Load().([]byte), nil }))
	mux.Handle("POST /records", postHandler(func(body []byte) error {
		records.Store(body)
		return nil
	}))
	notifications := &messages{bodies: []json.RawMessage{}}
	mux.Handle("GET /notifications", getHandler(notifications.all))
	mux.Handle("POST /notifications", postHandler(notifications.add))
	llm := llmserver.New(llmserver.Options{Key: os.Getenv("LLM_KEY")})
	mux.Handle("/llm/", http.StripPrefix("/llm", llm))
	mux.Handle("GET /llm-stats", getHandler(func() ([]byte, error) { return json.Marshal(llm.Stats()) }))
	mux.Handle("POST /credentials", postHandler(func(body []byte) error {
		var given struct{ Username, Password string }
		if err := json.Unmarshal(body, &given); err != nil {
			return err
		}
		fake.SetCredentials(given.Username, given.Password)
		return nil
	}))
	return mux
}

// messages holds the received notifications. It is safe for concurrent use.
type messages struct {
	mu     sync.Mutex
	bodies []json.RawMessage
}

func (m *messages) add(body []byte) error {
	if !json.Valid(body) {
		return errors.New("the body is not valid JSON")
	}
	m.mu.Lock()
	defer m.mu.Unlock()
	m.bodies = append(m.bodies, body)
	return nil
}

func (m *messages) all() ([]byte, error) {
	m.mu.Lock()
	defer m.mu.Unlock()
	return json.Marshal(m.bodies)
}

func procedureNames(fake *fleetserver.Server) []string {
	procedures := []string{}
	for _, call := range fake.Calls() {
		procedures = append(procedures, call.Procedure)
	}
	return procedures
}

func getHandler(content func() ([]byte, error)) http.HandlerFunc {
	return func(w http.ResponseWriter, _ *http.Request) {
		body, err := content()
		if err != nil {
			http.Error(w, err.Error(), http.StatusInternalServerError)
			return
		}
		w.Header().Set("Content-Type", "application/json")
		_, _ = w.Write(body)
	}
}

func postHandler(accept func(body []byte) error) http.HandlerFunc {
	return func(w http.ResponseWriter, r *http.Request) {
		body, err := io.ReadAll(r.Body)
		if err == nil {
			err = accept(body)
		}
		if err != nil {
			http.Error(w, err.Error(), http.StatusBadRequest)
		}
	}
}

func decodeAndStore[M proto.Message](body []byte, message M, store func(M)) error {
	if err := protojson.Unmarshal(body, message); err != nil {
		return err
	}
	store(message)
	return nil
}
