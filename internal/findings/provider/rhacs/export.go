// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package rhacs

import (
	"cmp"
	"context"
	"encoding/json/jsontext"
	"errors"
	"fmt"
	"io"
	"net/http"
	"net/url"
	"slices"
	"strconv"
	"strings"
	"time"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"

	"github.com/candor-dev/candor/internal/findings"
	"github.com/candor-dev/candor/internal/formats/sparse"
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
	sparse.Under("result.deployment", "id", "name", "type", "namespace", "clusterName", "containers.name"),
	sparse.Under("result.deployment.containers.image", "id", "idV2", "name"),
	sparse.Under("result.images", imagePaths...),
)...)

// fetch implements findings.FetchFunc.
func fetch(ctx context.Context, connection findings.Connection, visit func(*unstructured.Unstructured)) error {
	s, err := readSettings(connection.Secret, "token")
	if err != nil {
		return err
	}
	s.findUID = connection.FindUID
	if err := s.export(ctx, connection.Client, nil, visit); err != nil {
		return s.redact(err)
	}

	if s.isSensorDisconnected(ctx, connection.Client) {
		return errSensorDisconnected
	}
	return nil
}

// Export is like the report type's Fetch, but uses a user's own credentials.
func Export(ctx context.Context, client *http.Client, login Login, visit func(*unstructured.Unstructured)) error {
	s, err := login.parse(login.variables())
	if err != nil {
		return err
	}
	if s.cluster == "" || len(s.namespaces) == 0 { // only the whole export shows that the token has access to one cluster
		return s.redact(s.export(ctx, client, nil, visit))
	}
	err = s.export(ctx, client, s.namespaces, visit)
	if errors.Is(err, errNoWorkloads) { // empty namespaces are no error, but a cluster that does not exist is
		err = s.export(ctx, client, nil, visit)
	}
	return s.redact(err)
}

// ErrSeveralClusters means that a Login must name its cluster.
var ErrSeveralClusters = errors.New("the token has access to several clusters")

var errNoWorkloads = errors.New("the export has no workloads")

// export reads the workloads in the given namespaces, or in all if there are none.
func (s settings) export(ctx context.Context, client *http.Client, namespaces []string, visit func(*unstructured.Unstructured)) error {
	ctx, cancel := context.WithTimeout(ctx, exportTimeout)
	defer cancel()
	address := s.central.JoinPath(exportPath)
	query := url.Values{"timeout": {strconv.Itoa(int(exportTimeout.Seconds()))}}
	if search := formatSearch(s.cluster, namespaces); search != "" {
		query.Set("query", search)
	}
	address.RawQuery = query.Encode()
	request, err := http.NewRequestWithContext(ctx, http.MethodGet, address.String(), nil)
	if err != nil {
		return fmt.Errorf("creating the request: %w", err)
	}
	request.Header.Set("Authorization", "Bearer "+s.token)
	response, err := client.Do(request)
	if err != nil {
		return fmt.Errorf("connecting to Central: %w: %s", errors.Unwrap(err), s.explainConnection(err))
	}
	defer response.Body.Close()
	switch status := response.StatusCode; status {
	case http.StatusOK:
		return s.readExport(ctx, response.Body, visit)
	case http.StatusUnauthorized:
		return fmt.Errorf("the token was rejected (HTTP 401): store a valid API token in %s", s.names.token)
	case http.StatusForbidden:
		return errors.New("the token lacks a permission (HTTP 403): grant its role read access to Deployment and Image")
	case http.StatusNotFound, http.StatusNotImplemented:
		return fmt.Errorf("the server has no export API (HTTP %d): %s", status,
			s.explainWrongAPI("check that "+s.names.url+" names Central 4.5 or newer"))
	default:
		return fmt.Errorf("the export failed with HTTP %d: check Central's log", status)
	}
}

// formatSearch returns a query in Central's syntax. Without quotes, a value would match every name that has it as a prefix.
func formatSearch(cluster string, namespaces []string) string {
	var terms []string
	if cluster != "" {
		terms = append(terms, `Cluster:"`+cluster+`"`)
	}
	if len(namespaces) > 0 {
		terms = append(terms, `Namespace:"`+strings.Join(namespaces, `","`)+`"`)
	}
	return strings.Join(terms, "+")
}

// readExport reads a stream of messages. If Central fails after the first result, the status is still 200 and the last message is an error.
func (s settings) readExport(ctx context.Context, body io.Reader, visit func(*unstructured.Unstructured)) error {
	limited := &io.LimitedReader{R: body}
	decoder, cluster := sparse.NewDecoder(limited), s.cluster
	var workloads []exportedWorkload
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
		deployment := object(result, "deployment")
		cluster = cmp.Or(cluster, text(deployment, "clusterName"))
		switch {
		case errors.Is(err, context.DeadlineExceeded):
			return fmt.Errorf("the export took longer than %s: check Central's load", exportTimeout)
		case err != nil && (!isInvalid || errors.Is(err, io.ErrUnexpectedEOF)):
			return errors.New("the export broke off: check Central's log and the timeouts of any proxy")
		case message["error"] != nil:
			code, _ := object(message, "error")["code"].(int64)
			return fmt.Errorf("the export ended with gRPC status %d: check Central's log", code)
		case err != nil || text(deployment, "namespace") == "":
			return fmt.Errorf("the response is not an RHACS export: %s", s.explainWrongAPI("check "+s.names.url))
		case text(deployment, "clusterName") == cluster:
			workloads = append(workloads, readWorkload(deployment))
			for _, report := range NewReports(result) {
				visit(report)
			}
		case s.cluster == "":
			return fmt.Errorf("%w, such as %.64q and %.64q", ErrSeveralClusters, cluster, text(deployment, "clusterName"))
		}
	}
	switch {
	case len(workloads) > 0:
		return s.checkCluster(ctx, cluster, workloads)
	case cluster == "":
		return fmt.Errorf("%w: check the token's access scope", errNoWorkloads)
	default: // Candor itself is a workload
		return fmt.Errorf("%w for the cluster %.64q: check %s, and the token's access scope", errNoWorkloads, cluster, s.names.cluster)
	}
}
