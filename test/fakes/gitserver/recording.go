// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package gitserver

import (
	"bytes"
	"encoding/json"
	"io"
	"maps"
	"net/http"
	"net/http/httptest"
	"os"
)

// RecordingVariable is an environment variable. If it names a directory, the fake GitHub server writes each Exchange to a file there.
const RecordingVariable = "CANDOR_GITHUB_RECORDING"

// Exchange is a request without its credentials, and the fake server's response.
type Exchange struct {
	Method, URL, Accept, Request string
	Status                       int
	Response                     string
}

func record(next http.Handler) http.Handler {
	directory := os.Getenv(RecordingVariable)
	if directory == "" {
		return next
	}

	return http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		if r.URL.Path == graphQLPath { // the descriptions have only the REST API
			next.ServeHTTP(w, r)
			return
		}

		request, _ := io.ReadAll(r.Body)
		r.Body = io.NopCloser(bytes.NewReader(request))
		response := httptest.NewRecorder()
		next.ServeHTTP(response, r)

		err := save(directory, Exchange{
			Method: r.Method, URL: r.URL.RequestURI(), Accept: r.Header.Get("Accept"), Request: string(request),
			Status: response.Code, Response: response.Body.String(),
		})
		if err != nil {
			http.Error(w, err.Error(), http.StatusInternalServerError)
			return
		}

		maps.Copy(w.Header(), response.Header())
		w.WriteHeader(response.Code)
		_, _ = response.Body.WriteTo(w)
	})
}

func save(directory string, exchange Exchange) error {
	file, err := os.CreateTemp(directory, "*.json")
	if err != nil {
		return err
	}
	defer func() { _ = file.Close() }()
	return json.NewEncoder(file).Encode(exchange)
}
