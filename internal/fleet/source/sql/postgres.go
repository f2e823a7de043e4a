// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package sql

import (
	"context"
	"crypto/tls"
	"encoding/hex"
	"errors"
	"fmt"
	"net"
	"regexp"
	"strconv"
	"strings"
	"time"

	"github.com/jackc/pgx/v5/pgconn"
	"github.com/jackc/pgx/v5/pgtype"
)

// postgresOptions lists the options that are allowed in a DSN. Options that refer to files are excluded.
var postgresOptions = []string{
	"host", "port", "dbname", "user", "password", "sslmode", "ssl", "sslnegotiation", "sslsni", "connect_timeout", "channel_binding",
	"require_auth", "target_session_attrs", "min_protocol_version", "max_protocol_version", "application_name", "options", "search_path",
}

// postgresFileOptions matches options that refer to files.
var postgresFileOptions = regexp.MustCompile(`(?:^|[\s?&])(passfile|service|servicefile|sslcert|sslkey|sslrootcert|sslpassword)\s*=`)

type postgres struct{ config *pgconn.Config }

// openPostgres parses and validates a DSN without connecting. Errors never include the DSN.
func openPostgres(dsn string, roots trust) (database, error) {
	if found := postgresFileOptions.FindStringSubmatch(dsn); found != nil {
		remedy := "remove it"
		if strings.HasPrefix(found[1], "ssl") {
			remedy += "; to trust a certificate authority, store the CA certificate in the Secret under the " + caKey + " key"
		}
		return nil, fmt.Errorf("contains the %s option, which is not supported: %s", found[1], remedy)
	}
	allowed := pgconn.ParseConfigOptions{ConnStringAllowedKeys: postgresOptions}
	if _, err := pgconn.ParseConfigWithOptions(dsn, allowed); err != nil {
		return nil, errors.New("is invalid: use postgres://user:password@host:5432/database?sslmode=verify-full " +
			"with percent-encoded special characters in the password, or host=… user=… password=… dbname=…")
	}
	// Without the suffix, the driver would also read passwords and certificates from files in the home directory.
	config, err := pgconn.ParseConfig(dsn + noFilesSuffix(dsn))
	if err != nil {
		return nil, errors.New("cannot be read")
	}
	config.MaxProtocolMessageBodyLen = int(defaultLimits.bytes) + 1<<20
	for _, c := range tlsConfigs(config) {
		c.MinVersion, c.RootCAs = tls.VersionTLS12, roots.all
		// With sslmode=verify-ca and a pool, the driver ignores the host name. Anyone can get a certificate from the system's CAs.
		if isVerifyCA := c.VerifyPeerCertificate != nil; isVerifyCA {
			c.RootCAs = roots.own
		}
	}
	p := &postgres{config}
	for _, address := range p.addresses() {
		if strings.ContainsAny(address, `/\@`) {
			return nil, errors.New("must contain the server's host name or IP address: only TCP connections are supported")
		}
	}
	return p, nil
}

// noFilesSuffix returns the options to append to dsn so that the driver does not read any files.
func noFilesSuffix(dsn string) string {
	rest, isURL := strings.CutPrefix(dsn, "postgres://")
	if !isURL {
		rest, isURL = strings.CutPrefix(dsn, "postgresql://")
	}
	if !isURL {
		return " passfile='' sslcert='' sslkey='' sslrootcert=''"
	}
	if i := strings.IndexAny(rest, "@/"); i >= 0 && rest[i] == '@' {
		rest = rest[i+1:]
	}
	separator := "?"
	if strings.Contains(rest, "?") {
		separator = "&"
	}
	return separator + "passfile=&sslcert=&sslkey=&sslrootcert="
}

func tlsConfigs(config *pgconn.Config) (all []*tls.Config) {
	if config.TLSConfig != nil {
		all = append(all, config.TLSConfig)
	}
	for _, fallback := range config.Fallbacks {
		if fallback.TLSConfig != nil {
			all = append(all, fallback.TLSConfig)
		}
	}
	return all
}

func (p *postgres) addresses() (addresses []string) {
	seen := map[string]bool{}
	add := func(host string, port uint16) {
		if address := net.JoinHostPort(host, strconv.Itoa(int(port))); !seen[address] {
			seen[address] = true
			addresses = append(addresses, address)
		}
	}
	add(p.config.Host, p.config.Port)
	for _, fallback := range p.config.Fallbacks {
		add(fallback.Host, fallback.Port)
	}
	return addresses
}

// beginTransaction is the SQL that starts a read-only transaction, sets the statement timeout, and pins the output format of values.
const beginTransaction = `BEGIN READ ONLY; SET LOCAL statement_timeout = %d; SET LOCAL client_encoding = 'UTF8'; SET LOCAL datestyle = 'ISO'; ` +
	`SET LOCAL timezone = 'UTC'; SET LOCAL bytea_output = 'hex'; SET LOCAL standard_conforming_strings = on`

func (p *postgres) query(ctx context.Context, dialer *limitedDialer, query string, limits limits, rows *rowReader) error {
	config := p.config.Copy()
	config.DialFunc = dialer.dial
	connection, err := pgconn.ConnectConfig(ctx, config)
	if err != nil {
		return err
	}
	// Closing the connection also rolls back the transaction. The timeout guards against unresponsive servers.
	defer func() {
		ctx, cancel := context.WithTimeout(context.WithoutCancel(ctx), time.Second)
		defer cancel()
		_ = connection.Close(ctx)
	}()
	if _, err := connection.Exec(ctx, fmt.Sprintf(beginTransaction, limits.statement.Milliseconds())).ReadAll(); err != nil {
		return err
	}
	result := connection.ExecParams(ctx, query, nil, nil, nil, nil) // ExecParams allows only one statement
	if err := readPostgresRows(result, rows); err != nil {
		return err
	}
	if _, err := result.Close(); err != nil {
		return err
	}
	_, err = connection.Exec(ctx, "ROLLBACK").ReadAll()
	return err
}

func readPostgresRows(result *pgconn.ResultReader, rows *rowReader) error {
	for isFirst := true; result.NextRow(); isFirst = false {
		fields := result.FieldDescriptions()
		if isFirst {
			columns := make([]string, len(fields))
			for i, field := range fields {
				columns[i] = field.Name
			}
			if err := rows.setColumns(columns); err != nil {
				return err
			}
		}
		values, size := result.Values(), 0
		for _, value := range values {
			size += len(value)
		}
		if err := rows.checkLimits(size); err != nil {
			return err
		}
		if err := rows.addRow(func(i int) (any, error) { return parsePostgresValue(fields[i].DataTypeOID, values[i]) }); err != nil {
			return err
		}
	}
	return nil
}

// parsePostgresValue converts a value in PostgreSQL's text format to a record value.
func parsePostgresValue(oid uint32, raw []byte) (any, error) {
	if raw == nil {
		return nil, nil
	}
	switch value := string(raw); oid {
	case pgtype.BoolOID:
		return value == "t", nil
	case pgtype.Int2OID, pgtype.Int4OID, pgtype.Int8OID, pgtype.OIDOID, pgtype.NumericOID:
		return parseDecimal(raw), nil
	case pgtype.Float4OID, pgtype.Float8OID:
		return parseFloat(value), nil
	case pgtype.TimestamptzOID:
		return formatTime("2006-01-02 15:04:05Z07", value), nil
	case pgtype.TimestampOID:
		return formatTime("2006-01-02 15:04:05", value), nil
	case pgtype.ByteaOID:
		bytes, err := hex.DecodeString(strings.TrimPrefix(value, `\x`))
		if err != nil {
			return nil, errBinary
		}
		return parseText(bytes)
	default:
		return parseText(raw)
	}
}
