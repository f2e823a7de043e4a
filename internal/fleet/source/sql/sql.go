// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

// Package sql reads records from databases. Each query runs in a read-only transaction, which is always rolled back.
//
// Checking a query for forbidden keywords would not be enough to prevent writes.
package sql

import (
	"context"
	"crypto/x509"
	"errors"
	"strings"
	"time"

	"github.com/go-logr/logr"

	fleetmanagementv1alpha1 "github.com/candor-dev/candor/api/fleetmanagement/v1alpha1"
	"github.com/candor-dev/candor/internal/egress"
	"github.com/candor-dev/candor/internal/egress/netguard"
	"github.com/candor-dev/candor/internal/fleet/source"
	"github.com/candor-dev/candor/internal/formats/secrettext"
)

// Values of source.sql.driver.
const (
	postgresDriver = "postgres"
	mysqlDriver    = "mysql"
)

// These are the keys in the Secret referenced by secretRef.
const (
	dsnKey = "dsn"
	// caKey is an optional key that holds additional PEM-encoded CA certificates.
	caKey = "ca.crt"
)

// limits restricts the duration and size of a fetch.
type limits struct {
	// fetch is the timeout for the whole fetch, and statement is the timeout for the query. The statement timeout is shorter so that the
	// database cancels a slow query before Candor disconnects.
	fetch, statement time.Duration
	// records is the maximum number of records, and bytes is their maximum total size. received is the maximum number of bytes to read from
	// the server.
	records         int
	bytes, received int64
}

var defaultLimits = limits{
	fetch: 30 * time.Second, statement: 25 * time.Second, records: source.MaxRecords, bytes: 10 << 20, received: 40 << 20,
}

// Options contains the dependencies of a Source.
type Options struct {
	// Guard checks the database's addresses. Required.
	Guard *netguard.Guard
}

type database interface {
	query(ctx context.Context, dialer *limitedDialer, query string, limits limits, rows *rowReader) error
	// addresses returns the host and port of each server.
	addresses() []string
}

// Source reads records from a database.
type Source struct {
	guard    *netguard.Guard
	database database
	target   string
	query    string
	limits   limits
	// skipped describes the unusable certificates in the Secret.
	skipped []string
}

var _ source.Source = &Source{}

// New creates a Source from spec without connecting to the database. The `secret` argument is the data from the credentials Secret. Errors
// are *fault.Fault values.
func New(options Options, spec *fleetmanagementv1alpha1.SQLSource, secret map[string][]byte) (*Source, error) {
	if spec.Driver != postgresDriver && spec.Driver != mysqlDriver {
		return nil, source.Invalid("source.sql.driver must be %s or %s", postgresDriver, mysqlDriver)
	}
	if err := source.CheckQuery(spec.Query); err != nil {
		return nil, source.Invalid("source.sql.query %w", err)
	}
	dsn := strings.TrimSpace(secrettext.Decode(secret[dsnKey]))
	if dsn == "" {
		return nil, source.SecretUnreadable("secretRef is required, and its Secret must contain the %s key", dsnKey)
	}
	bundle, err := egress.ParseBundle(secret[caKey])
	if err != nil {
		return nil, source.SecretUnreadable("the Secret's %s key: %w", caKey, err)
	}
	roots, err := egress.Roots(bundle)
	if err != nil {
		return nil, source.Failed("%w", err)
	}
	database, err := open(spec.Driver, dsn, trust{all: roots, own: bundle.Pool()})
	if err != nil {
		return nil, source.SecretUnreadable("the Secret's %s key %w", dsnKey, err)
	}
	for _, address := range database.addresses() {
		if err := checkAddress(options.Guard, address); err != nil {
			return nil, source.Failed("the Secret's %s key: %w", dsnKey, err)
		}
	}
	target := "sql:" + spec.Driver + "@" + strings.ToLower(strings.Join(database.addresses(), ","))
	return &Source{guard: options.Guard, database: database, target: target, query: spec.Query, limits: defaultLimits, skipped: bundle.Skipped}, nil
}

// trust holds the CAs for a database's certificate. Both pools are nil if the Secret has no CA.
type trust struct {
	// own has the Secret's CAs, and all has the system's too.
	own, all *x509.CertPool
}

func open(driver, dsn string, roots trust) (database, error) {
	if driver == postgresDriver {
		return openPostgres(dsn, roots)
	}
	return openMySQL(dsn, roots.all)
}

// Target returns the source's rate-limiting key, which consists of the driver name and the server addresses.
func (s *Source) Target() string { return s.target }

// Close does nothing, because each fetch closes its connection.
func (s *Source) Close() error { return nil }

// Fetch implements source.Source. It ignores the version argument because query results are not versioned.
func (s *Source) Fetch(ctx context.Context, _ string, visit func(source.Record)) (source.Result, error) {
	if len(s.skipped) > 0 {
		logr.FromContextOrDiscard(ctx).Info("Ignoring unusable certificates in a source's Secret", "count", len(s.skipped), "error", s.skipped[0])
	}
	ctx, cancel := context.WithTimeout(ctx, s.limits.fetch)
	defer cancel()
	dialer := &limitedDialer{dialer: s.guard.Dialer(), maxBytes: s.limits.received}
	rows := &rowReader{limits: s.limits, visit: visit}
	err := s.database.query(ctx, dialer, s.query, s.limits, rows)
	if dialer.isExceeded() && !errors.As(err, new(problem)) {
		err = rows.tooLargeError()
	}
	if errors.Is(err, context.DeadlineExceeded) && ctx.Err() != nil {
		return source.Result{}, source.Failed("the database did not respond in time: check that the database is reachable, or optimize the query")
	}
	if err != nil {
		return source.Result{}, describeError(err, s.limits)
	}
	return source.Result{}, nil
}
