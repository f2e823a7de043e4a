// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package rhacs

import (
	"context"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"net/http"
	"net/url"
	"slices"
	"strconv"
	"strings"
	"time"

	"github.com/go-json-experiment/json/jsontext"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"

	"github.com/candor-dev/candor/internal/findings"
	"github.com/candor-dev/candor/internal/secrettext"
	"github.com/candor-dev/candor/internal/sparse"
)

const (
	exportPath = "/v1/export/vuln-mgmt/workloads"
	// exportTimeout limits one export. Central keeps a database transaction open until the export ends.
	exportTimeout = 10 * time.Minute
	// maxMessageBytes limits the data for one workload, which is decoded as a whole.
	maxMessageBytes = 128 << 20
)

// exportFields selects the fields of one message in the export. An error's text is not read, because it would be shown to tenants.
var exportFields = sparse.Of(slices.Concat(
	[]string{"error.code"},
	sparse.Under("result.deployment", "name", "type", "namespace", "clusterName", "containers.name", "containers.image.id", "containers.image.name"),
	sparse.Under("result.images", "id", "name.fullName", "notes", "scan.notes", "scan.operatingSystem"),
	sparse.Under("result.images.scan.components", "name", "version", "source", "vulns.cve", "vulns.severity", "vulns.fixedBy"),
)...)

// settings holds the values in the provider's Secret.
type settings struct {
	central        *url.URL
	token, cluster string
}

func readSettings(secret fs.FS) (settings, error) {
	values := map[string]string{}
	for _, key := range []string{"url", "token", "cluster"} {
		content, err := fs.ReadFile(secret, key)
		if err != nil && !errors.Is(err, fs.ErrNotExist) {
			return settings{}, fmt.Errorf("reading the candor-rhacs Secret: %w", err)
		}
		if values[key] = strings.TrimSpace(secrettext.Decode(content)); values[key] == "" {
			return settings{}, fmt.Errorf("the candor-rhacs Secret has no value for the key %s: add the value", key)
		}
	}
	central, err := url.Parse(values["url"]) // the error is not returned, because it quotes the URL
	switch {
	case err != nil || central.Scheme != "https" || central.Host == "" || central.User != nil || central.RawQuery != "":
		return settings{}, errors.New("the key url in the candor-rhacs Secret must be an https URL without credentials or a query, " +
			"such as https://central.stackrox.svc")
	case strings.ContainsFunc(values["token"], func(r rune) bool { return r <= ' ' || r > '~' }):
		return settings{}, errors.New("the key token in the candor-rhacs Secret must be an API token on one line, without spaces")
	case strings.ContainsAny(values["cluster"], `",+`):
		return settings{}, errors.New("the key cluster in the candor-rhacs Secret must be one name without quotes, commas or plus signs")
	}
	return settings{central: central, token: values["token"], cluster: values["cluster"]}, nil
}

// fetch implements findings.FetchFunc.
func fetch(ctx context.Context, connection findings.Connection, visit func(*unstructured.Unstructured)) error {
	s, err := readSettings(connection.Secret)
	if err != nil {
		return err
	}
	if err = s.export(ctx, connection.Client, visit); err != nil && strings.Contains(err.Error(), s.token) {
		return errors.New(strings.ReplaceAll(err.Error(), s.token, "REDACTED")) // an error can quote a redirect or an invalid header
	}
	return err
}

func (s settings) export(ctx context.Context, client *http.Client, visit func(*unstructured.Unstructured)) error {
	ctx, cancel := context.WithTimeout(ctx, exportTimeout)
	defer cancel()
	address := s.central.JoinPath(exportPath)
	// One Central serves many clusters. Without quotes, the query would match every cluster whose name has this prefix.
	address.RawQuery = url.Values{"query": {`Cluster:"` + s.cluster + `"`}, "timeout": {strconv.Itoa(int(exportTimeout.Seconds()))}}.Encode()
	request, err := http.NewRequestWithContext(ctx, http.MethodGet, address.String(), nil)
	if err != nil {
		return fmt.Errorf("creating the request: %w", err)
	}
	request.Header.Set("Authorization", "Bearer "+s.token)
	response, err := client.Do(request)
	if err != nil {
		return fmt.Errorf("connecting to Central: %w: check the keys url and ca.crt in the candor-rhacs Secret", errors.Unwrap(err))
	}
	defer response.Body.Close()
	switch status := response.StatusCode; status {
	case http.StatusOK:
		return s.readExport(response.Body, visit)
	case http.StatusUnauthorized:
		return errors.New("the token was rejected (HTTP 401): store a valid API token in the candor-rhacs Secret")
	case http.StatusForbidden:
		return errors.New("the token lacks a permission (HTTP 403): grant its role read access to Deployment and Image")
	case http.StatusNotFound, http.StatusNotImplemented:
		return fmt.Errorf("the server has no export API (HTTP %d): check that the key url names Central 4.5 or newer", status)
	default:
		return fmt.Errorf("the export failed with HTTP %d: check Central's log", status)
	}
}

// readExport reads a stream of messages. If Central fails after the first result, the status is still 200 and the last message is an error.
func (s settings) readExport(body io.Reader, visit func(*unstructured.Unstructured)) error {
	limited := &io.LimitedReader{R: body}
	decoder, workloads := sparse.NewDecoder(limited), 0
	for {
		limited.N = maxMessageBytes
		start := decoder.InputOffset()
		value, err := exportFields.Decode(decoder)
		if err != nil && limited.N == 0 {
			return fmt.Errorf("a workload in the export exceeds %d MiB: exclude its namespace from the token's access scope", maxMessageBytes>>20)
		}
		if errors.Is(err, io.EOF) && decoder.InputOffset() == start {
			break
		}
		_, isInvalid := errors.AsType[*jsontext.SyntacticError](err)
		message, _ := value.(map[string]any)
		result := object(message, "result")
		switch deployment := object(result, "deployment"); {
		case errors.Is(err, context.DeadlineExceeded):
			return fmt.Errorf("the export took longer than %s: check Central's load", exportTimeout)
		case err != nil && (!isInvalid || errors.Is(err, io.ErrUnexpectedEOF)):
			return errors.New("the export broke off: check Central's log and the timeouts of any proxy")
		case message["error"] != nil:
			code, _ := object(message, "error")["code"].(int64)
			return fmt.Errorf("the export ended with gRPC status %d: check Central's log", code)
		case err != nil || text(deployment, "namespace") == "":
			return errors.New("the response is not an RHACS export: check the key url in the candor-rhacs Secret")
		case text(deployment, "clusterName") == s.cluster:
			workloads++
			for _, report := range NewReports(result) {
				visit(report)
			}
		}
	}
	if workloads == 0 { // Candor itself is a workload
		return errors.New("the export has no workloads: check the key cluster in the candor-rhacs Secret, and the token's access scope")
	}
	return nil
}
