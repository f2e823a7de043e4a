// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package rhacs

import (
	"bytes"
	"context"
	"crypto/sha256"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"net/http"
	"net/url"
	"path"
	"slices"
	"strings"
	"time"

	"github.com/candor-dev/candor/internal/egress"
	"github.com/candor-dev/candor/internal/findings"
	"github.com/candor-dev/candor/internal/formats/sparse"
)

const (
	imagesPath = "/v1/images"
	// scanKey holds a token of its own, because the write access that a scan needs can also delete images from RHACS.
	scanKey = "scanToken"
	// scanTimeout is Central's own limit.
	scanTimeout = 10 * time.Minute
	// maxClockSkew is how long before its request a scan may be dated.
	maxClockSkew = 10 * time.Minute
)

var scanFields = sparse.Of(slices.Concat(imagePaths, []string{"name.registry", "name.remote", "name.tag"})...)

// scanRequest is a v1.ScanImageRequest.
type scanRequest struct {
	ImageName string `json:"imageName"`
	// Without Force, Central returns a stored scan of any age.
	Force bool `json:"force"`
	// Without IncludeSnoozed, deferred vulnerabilities look fixed.
	IncludeSnoozed bool   `json:"includeSnoozed"`
	Cluster        string `json:"cluster,omitempty"`
	Namespace      string `json:"namespace,omitempty"`
}

type scanAPI struct{}

// Identify implements findings.ScanAPI.
func (scanAPI) Identify(secret fs.FS) (string, error) {
	s, err := readSettings(secret, scanKey)
	if errors.Is(err, missingKeyError(scanKey)) {
		return "", errors.New("an administrator must add the key scanToken to the candor-rhacs Secret, with an API token that has write access to Image")
	}
	if err != nil {
		return "", err
	}
	return fmt.Sprintf("%x", sha256.Sum256([]byte(s.central.String()+" "+s.token))), nil
}

// Scan implements findings.ScanAPI.
func (scanAPI) Scan(ctx context.Context, connection findings.Connection, r findings.ScanRequest) (*findings.Report, error) {
	s, err := readSettings(connection.Secret, scanKey)
	if err != nil {
		return nil, err
	}
	if err := checkDeferrals(ctx, connection, r); err != nil {
		return nil, err
	}

	ctx, cancel := context.WithTimeout(ctx, scanTimeout)
	defer cancel()
	image, err := s.scan(ctx, connection.Client, r)
	switch {
	case err == nil:
		return readScan(image, r)
	case errors.Is(ctx.Err(), context.DeadlineExceeded):
		return nil, errors.New("the scan timed out")
	default:
		return nil, err
	}
}

// scan returns a storage.Image.
func (s settings) scan(ctx context.Context, client *http.Client, r findings.ScanRequest) (map[string]any, error) {
	record, err := s.findRecord(ctx, client, r)
	if err != nil {
		return nil, err
	}
	body := scanRequest{ImageName: chooseName(record, r), Force: true, IncludeSnoozed: true}
	if r.Namespace != "" && !isScannedByCentral(record) {
		body.Cluster, body.Namespace = s.cluster, r.Namespace
	}
	encoded, _ := json.Marshal(body) // strings and booleans cannot fail
	image, err := s.requestImage(ctx, client, http.MethodPost, s.central.JoinPath(imagesPath, "scan"), encoded)
	switch {
	case errors.Is(err, errNotFound) && body.Namespace != "":
		return nil, fmt.Errorf("the access scope of the scanToken probably excludes namespace %s (HTTP 404)", body.Namespace)
	case errors.Is(err, errInternal) && isOtherRepository(record, r): // that name can be another tenant's
		return nil, fmt.Errorf("%w; Central has recorded the digest under another repository, which its log names, "+
			"so let Central pull from there or upgrade RHACS to 4.11", err)
	default:
		return image, err
	}
}

// findRecord returns the record that a scan can replace, or nil if there is none to preserve.
//
// If Central has a record for each name, a scan affects no other repository's record. It can then do harm only by moving the rescans of a
// pinned image from Central to the cluster.
func (s settings) findRecord(ctx context.Context, client *http.Client, r findings.ScanRequest) (map[string]any, error) {
	if r.IsStoredByName && r.Namespace == "" {
		return nil, nil
	}
	_, digest, _ := strings.Cut(r.Image, "@")
	address := s.central.JoinPath(imagesPath, url.PathEscape(digest))
	address.RawQuery = "stripDescription=true"
	record, err := s.requestImage(ctx, client, http.MethodGet, address, nil)
	switch {
	case errors.Is(err, errNotFound):
		return nil, nil
	case r.IsStoredByName && isOtherRepository(record, r):
		return nil, nil
	default:
		return record, err
	}
}

// chooseName returns the name for a scan, in the form REPOSITORY:TAG@DIGEST.
func chooseName(record map[string]any, r findings.ScanRequest) string {
	repository, digest, _ := strings.Cut(r.Image, "@")
	tag := r.Tag
	if mustKeepName(record, r) {
		repository, tag = repositoryOf(record), tagOf(record)
	}
	if tag == "" {
		return repository + "@" + digest
	}
	return repository + ":" + tag + "@" + digest
}

// mustKeepName reports whether a scan must use the record's name instead of the image's own.
//
// Before 4.11, Central has one record for each digest, and a forced scan renames it. Deferrals and false positives are looked up by the
// repository and tag in that name, so the record keeps both, even if another team has deployed the digest under another name.
func mustKeepName(record map[string]any, r findings.ScanRequest) bool {
	if r.IsStoredByName || repositoryOf(record) == "" {
		return false
	}
	hasLostTag := r.IsRunning && !isOtherRepository(record, r) && tagOf(record) == "" // the scan restores it
	return !hasLostTag
}

func isOtherRepository(record map[string]any, r findings.ScanRequest) bool {
	repository, _, _ := strings.Cut(r.Image, "@")
	return repositoryOf(record) != "" && repositoryOf(record) != repository
}

func tagOf(record map[string]any) string { return text(object(record, "name"), "tag") }

// repositoryOf returns the registry and repository of a record, or an empty string if there is no record.
func repositoryOf(record map[string]any) string {
	name := object(record, "name")
	return path.Join(text(name, "registry"), text(name, "remote"))
}

// isScannedByCentral reports whether Central has pulled an image itself. A scan in a cluster would exclude it from Central's rescans.
func isScannedByCentral(record map[string]any) bool {
	isClusterLocal, _ := record["isClusterLocal"].(bool)
	return !isClusterLocal && len(object(record, "scan")) > 0
}

var (
	errNotFound = errors.New("the scan failed in Central (HTTP 404)")
	// errInternal is also the response if Central cannot pull the image.
	errInternal = errors.New("the scan failed in Central (HTTP 500)")
)

// requestImage returns a storage.Image. It never reads the text of an error, which names the registries and clusters of other tenants.
func (s settings) requestImage(ctx context.Context, client *http.Client, method string, address *url.URL, body []byte) (map[string]any, error) {
	request, err := http.NewRequestWithContext(ctx, method, address.String(), bytes.NewReader(body))
	if err != nil {
		return nil, fmt.Errorf("creating the request: %w", err)
	}
	request.Header.Set("Authorization", "Bearer "+s.token)
	request.Header.Set("Content-Type", "application/json")
	response, err := client.Do(request)
	if egress.IsUntrusted(err) {
		return nil, errors.New("the certificate of Central is not trusted: " + s.explainConnection(err))
	}
	if err != nil {
		return nil, errors.New("the connection to Central failed")
	}
	defer response.Body.Close()
	switch status := response.StatusCode; status {
	case http.StatusOK:
	case http.StatusUnauthorized:
		return nil, findings.ScanDeniedError("the token was rejected (HTTP 401), so an administrator must replace " + s.names.token)
	case http.StatusForbidden:
		return nil, findings.ScanDeniedError("the scanToken lacks a permission (HTTP 403), so an administrator must grant its role write access to Image")
	case http.StatusNotFound:
		return nil, errNotFound
	case http.StatusInternalServerError:
		return nil, errInternal
	case http.StatusGatewayTimeout:
		return nil, errors.New("the scan timed out in Central or a proxy (HTTP 504)")
	default:
		return nil, fmt.Errorf("the scan failed in Central (HTTP %d)", status)
	}
	value, err := scanFields.Decode(sparse.NewDecoder(io.LimitReader(response.Body, maxMessageBytes)))
	image, isObject := value.(map[string]any)
	if err != nil || !isObject {
		return nil, errors.New("the response broke off, or is not an RHACS scan")
	}
	return image, nil
}

// readScan returns an error unless image has a complete scan that Central made for the request.
func readScan(image map[string]any, r findings.ScanRequest) (*findings.Report, error) {
	_, digest, _ := strings.Cut(r.Image, "@")
	report, drop := readImage(image)
	switch {
	case text(image, "id") != digest:
		return nil, errors.New("the response is about another digest")
	case drop != nil:
		return nil, errors.New(drop.Detail)
	case report.Updated.Before(r.Time.Add(-maxClockSkew)):
		return nil, errors.New("the response has an earlier scan, or Central's clock is behind")
	}
	return &report, nil
}
