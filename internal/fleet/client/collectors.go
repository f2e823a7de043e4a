// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package client

import (
	"context"
	"errors"
	"net/http"
	"path"
	"strconv"
	"strings"
	"time"

	collectorv1 "github.com/grafana/fleet-management-api/api/gen/proto/go/collector/v1"
	"google.golang.org/protobuf/encoding/protowire"
	"google.golang.org/protobuf/proto"

	"github.com/candor-dev/candor/internal/lifecycle/fault"
)

const (
	collectorService = "/collector.v1.CollectorService/"
	// listCollectorsV2 is version 2 of the ListCollectors procedure. Not every stack supports it.
	listCollectorsV2 = "/collector.v2.CollectorService/ListCollectors"
	// pageSize is the number of collectors per page. Version 2 of the API allows at most 500.
	pageSize = 500
	// maxPageAttempts is less than maxFailures, so that one page cannot pause all requests.
	maxPageAttempts = 3
	// maxPagePause is the longest pause for which a list waits between two requests.
	maxPagePause = time.Minute
	// maxConfigError is the maximum length of CollectorState.ConfigError in bytes.
	maxConfigError = 512
)

// ListCollectors calls visit for each collector. Collector.State is populated only if the stack supports version 2 of the API. If
// ListCollectors returns an error, some collectors might not have been visited.
func (c *Client) ListCollectors(ctx context.Context, visit func(Collector)) error {
	c.mu.Lock()
	lacksV2 := c.lacksV2
	c.mu.Unlock()
	if !lacksV2 {
		err := c.listPages(ctx, visit)
		if e := (*Error)(nil); !errors.As(err, &e) || e.class != unsupported || e.Procedure != path.Base(listCollectorsV2) {
			return err
		}
	}
	if err := c.listUnpaged(ctx, visit); err != nil {
		return err
	}
	c.mu.Lock()
	defer c.mu.Unlock()
	c.lacksV2 = true
	return nil
}

type listRequest struct {
	PageToken    string `json:"pageToken,omitempty"`
	PageSize     int    `json:"pageSize"`
	IncludeState bool   `json:"includeState"`
}

type listResponse struct {
	Collectors    []collectorV2 `json:"collectors"`
	NextPageToken string        `json:"nextPageToken"`
}

type collectorV2 struct {
	ID               string            `json:"id"`
	Name             string            `json:"name"`
	Enabled          *bool             `json:"enabled"`
	CollectorType    string            `json:"collectorType"`
	LocalAttributes  map[string]string `json:"localAttributes"`
	RemoteAttributes map[string]string `json:"remoteAttributes"`
	CreatedAt        time.Time         `json:"createdAt"`
	UpdatedAt        time.Time         `json:"updatedAt"`
	MarkedInactiveAt time.Time         `json:"markedInactiveAt"`
	State            struct {
		Status             string    `json:"status"`
		LastSeen           time.Time `json:"lastSeen"`
		RemoteConfigStatus struct {
			Status       string `json:"status"`
			ErrorMessage string `json:"errorMessage"`
		} `json:"remoteConfigStatus"`
	} `json:"state"`
}

func (c *Client) listPages(ctx context.Context, visit func(Collector)) error {
	states, seenTokens := stringPool{}, map[string]bool{}
	for request := (listRequest{PageSize: pageSize, IncludeState: true}); ; {
		page, err := c.readPage(ctx, request)
		if err != nil {
			return err
		}
		for i := range page.Collectors {
			visit(page.Collectors[i].convert(states))
		}
		if page.NextPageToken == "" {
			return nil
		}
		if seenTokens[page.NextPageToken] {
			return invalidResponseError(listCollectorsV2, errors.New("the server returned the same page token twice"))
		}
		seenTokens[page.NextPageToken] = true
		request.PageToken = page.NextPageToken
	}
}

// readPage retries a failed request, because a list of 60 pages would otherwise rarely complete if a few requests fail.
func (c *Client) readPage(ctx context.Context, request listRequest) (listResponse, error) {
	for attempt := 1; ; attempt++ {
		var page listResponse
		err := callJSON(ctx, c, listCollectorsV2, request, &page)
		if err == nil {
			return page, nil
		}

		// A failure of the first page discards nothing, and is more likely an outage. The caller then retries with its backoff.
		isFirst, pause := request.PageToken == "", fault.Of(err, "").After
		if isFirst || attempt == maxPageAttempts || !isTransient(err) || pause > maxPagePause {
			return listResponse{}, err
		}
		if !c.sleep(ctx, pause) {
			return listResponse{}, err
		}
	}
}

// isTransient reports whether the same request can succeed later.
func isTransient(err error) bool {
	failure, isRequestError := errors.AsType[*Error](err)
	if !isRequestError || errors.Is(err, ErrOtherStack) {
		return false
	}
	return failure.class == failed || failure.class == rateLimited
}

// stringPool interns the strings in collector states. Interning saves memory because thousands of collectors report the same strings.
type stringPool map[string]string

func (t stringPool) intern(text string) string {
	if known, exists := t[text]; exists {
		return known
	}
	text = strings.Clone(text) // a substring would keep the whole error message in memory
	t[text] = text
	return text
}

func (v *collectorV2) convert(states stringPool) Collector {
	collector := Collector{
		ID: v.ID, Name: v.Name, Enabled: v.Enabled, Type: CollectorUnspecified,
		LocalAttributes: v.LocalAttributes, RemoteAttributes: v.RemoteAttributes,
		CreatedAt: v.CreatedAt, UpdatedAt: v.UpdatedAt, MarkedInactiveAt: v.MarkedInactiveAt,
		State: CollectorState{
			Health: states.intern(v.State.Status), LastSeen: v.State.LastSeen, ConfigError: states.intern(truncateError(v.State.RemoteConfigStatus.ErrorMessage)),
		},
	}
	switch v.CollectorType {
	case collectorv1.CollectorType_COLLECTOR_TYPE_ALLOY.String():
		collector.Type = CollectorAlloy
	case collectorv1.CollectorType_COLLECTOR_TYPE_OTEL.String():
		collector.Type = CollectorOTel
	}
	// The enum values have a prefix, for example "RemoteConfigStatuses_APPLIED".
	if _, config, _ := strings.Cut(v.State.RemoteConfigStatus.Status, "_"); config != "UNSET" {
		collector.State.Config = states.intern(config)
	}
	return collector
}

func truncateError(message string) string {
	return strings.ToValidUTF8(message[:min(len(message), maxConfigError)], "")
}

// listUnpaged lists all collectors in a single request to version 1 of the API. It decodes the collectors one at a time because a fully
// decoded list takes several times as much memory as the response.
func (c *Client) listUnpaged(ctx context.Context, visit func(Collector)) error {
	request, err := proto.Marshal(&collectorv1.ListCollectorsRequest{})
	if err != nil {
		return err
	}
	const procedure = collectorService + "ListCollectors"
	response, err := c.send(ctx, procedure, contentTypeProto, request)
	if err != nil {
		return err
	}
	const fieldCollectors = 1
	for len(response) > 0 {
		number, kind, length := protowire.ConsumeTag(response)
		if length < 0 {
			return invalidResponseError(procedure, protowire.ParseError(length))
		}
		response = response[length:]
		if number != fieldCollectors || kind != protowire.BytesType {
			if length = protowire.ConsumeFieldValue(number, kind, response); length < 0 {
				return invalidResponseError(procedure, protowire.ParseError(length))
			}
			response = response[length:]
			continue
		}
		encoded, length := protowire.ConsumeBytes(response)
		if length < 0 {
			return invalidResponseError(procedure, protowire.ParseError(length))
		}
		response = response[length:]
		var collector collectorv1.Collector
		if err := proto.Unmarshal(encoded, &collector); err != nil {
			return invalidResponseError(procedure, err)
		}
		visit(collectorFromProto(&collector))
	}
	return nil
}

// GetCollector returns the collector with the given ID, or a NotFound fault if it does not exist. Collector.State is not populated.
func (c *Client) GetCollector(ctx context.Context, id string) (Collector, error) {
	collector, err := call[collectorv1.Collector](ctx, c, collectorService+"GetCollector", &collectorv1.GetCollectorRequest{Id: id})
	if err != nil {
		return Collector{}, err
	}
	return collectorFromProto(collector), nil
}

// UpdateCollector replaces a collector's name and all of its remote attributes. If Enabled is not nil, UpdateCollector also updates the
// collector's enabled state.
func (c *Client) UpdateCollector(ctx context.Context, collector Collector) error {
	_, err := call[collectorv1.Collector](ctx, c, collectorService+"UpdateCollector", &collectorv1.UpdateCollectorRequest{Collector: collector.toProto()})
	return err
}

// getLimits may be unavailable, depending on the stack and the access policy.
const getLimits = "/tenant.v1.TenantService/GetLimits"

// Limits returns the stack's limits. All limits are zero if the stack does not report them.
func (c *Client) Limits(ctx context.Context) (Limits, error) {
	// Some servers use camelCase field names, and others use snake_case.
	var limits struct {
		Collectors, Pipelines              number
		RequestsPerSecondAPI               number `json:"requestsPerSecondApi"`
		RequestsPerSecondAPIWithUnderscore number `json:"requests_per_second_api"`
	}
	err := callJSON(ctx, c, getLimits, struct{}{}, &limits)
	if e := (*Error)(nil); errors.As(err, &e) && e.Procedure == path.Base(getLimits) &&
		(e.Status == http.StatusForbidden || e.Status == http.StatusNotFound || e.Status == http.StatusNotImplemented) {
		return Limits{}, nil
	}
	if err != nil {
		return Limits{}, err
	}
	return Limits{
		Collectors: int64(limits.Collectors), Pipelines: int64(limits.Pipelines),
		APIRequestsPerSecond: float64(limits.RequestsPerSecondAPI + limits.RequestsPerSecondAPIWithUnderscore),
	}, nil
}

// number is a float64 that can be decoded from either a JSON number or a numeric string. Protobuf's JSON encoding uses strings for 64-bit
// integers.
type number float64

// UnmarshalJSON implements json.Unmarshaler.
func (n *number) UnmarshalJSON(text []byte) error {
	parsed, err := strconv.ParseFloat(strings.Trim(string(text), `"`), 64)
	*n = number(parsed)
	return err
}
