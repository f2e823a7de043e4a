// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package sql

import (
	"context"
	"crypto/tls"
	"crypto/x509"
	"database/sql"
	"errors"
	"fmt"
	"math/big"
	"regexp"
	"slices"
	"strconv"
	"strings"

	"github.com/go-sql-driver/mysql"
)

var (
	// mysqlOptions lists the driver options that are allowed in a DSN. Session variables are also allowed.
	mysqlOptions = []string{
		"allowCleartextPasswords", "allowFallbackToPlaintext", "allowNativePasswords", "charset", "checkConnLiveness", "clientFoundRows", "collation",
		"columnsWithAlias", "connectionAttributes", "interpolateParams", "loc", "maxAllowedPacket", "parseTime", "readTimeout", "rejectReadOnly",
		"timeTruncate", "timeout", "tls", "writeTimeout", "autocommit",
	}
	mysqlVariable = regexp.MustCompile(`^[a-z]+(_[a-z0-9]+)+$`)
	// mysqlUnsupported lists the driver options that Candor does not support.
	mysqlUnsupported = []string{"allowAllFiles", "allowOldPasswords", "compress", "multiStatements", "serverPubKey", "strict"}
)

type mysqlDatabase struct{ config *mysql.Config }

// openMySQL parses and validates a DSN without connecting. Errors never include the DSN.
func openMySQL(dsn string, roots *x509.CertPool) (database, error) {
	if err := checkMySQLOptions(dsn); err != nil { // some options make the driver panic
		return nil, err
	}
	config, err := mysql.ParseDSN(dsn)
	if err != nil || config.Addr == "" {
		return nil, errors.New("is invalid: use user:password@tcp(host:3306)/database?tls=true, where tls can be true, false, skip-verify or preferred")
	}
	if config.Net != "tcp" {
		return nil, errors.New("must contain the server address in the form tcp(host:3306): only TCP connections are supported")
	}
	if err := config.Apply(mysql.Charset("utf8mb4", "")); err != nil {
		return nil, errors.New("cannot be read")
	}
	config.Logger = &mysql.NopLogger{}
	config.ParseTime, config.MultiStatements, config.AllowAllFiles, config.InterpolateParams = false, false, false, false
	if config.TLS != nil {
		config.TLS.MinVersion, config.TLS.RootCAs = tls.VersionTLS12, roots
	}
	return &mysqlDatabase{config}, nil
}

func checkMySQLOptions(dsn string) error {
	_, options, _ := strings.Cut(dsn[strings.LastIndex(dsn, "/")+1:], "?")
	for _, option := range strings.Split(options, "&") {
		switch key, _, _ := strings.Cut(option, "="); {
		case key == "" || slices.Contains(mysqlOptions, key) || mysqlVariable.MatchString(key):
		case slices.Contains(mysqlUnsupported, key):
			return fmt.Errorf("contains the %s option, which is not supported: remove it", key)
		default:
			return errors.New("contains an unknown option: check the part after the database name")
		}
	}
	return nil
}

func (m *mysqlDatabase) addresses() []string { return []string{m.config.Addr} }

// errorUnknownVariable is MySQL's error number for an unknown system variable.
const errorUnknownVariable = 1193

func (m *mysqlDatabase) query(ctx context.Context, dialer *limitedDialer, query string, limits limits, rows *rowReader) error {
	// Canceling the context closes the connection, so that Close does not read the remaining rows.
	ctx, cancel := context.WithCancel(ctx)
	config := m.config.Clone()
	config.DialFunc = dialer.dial
	connector, err := mysql.NewConnector(config)
	if err != nil {
		cancel()
		return err
	}
	pool := sql.OpenDB(connector)
	defer func() { _ = pool.Close() }()
	defer cancel()
	connection, err := pool.Conn(ctx)
	if err != nil {
		return err
	}
	defer func() { _ = connection.Close() }()
	if err := configureSession(ctx, connection, limits); err != nil {
		return err
	}
	transaction, err := connection.BeginTx(ctx, &sql.TxOptions{ReadOnly: true})
	if err != nil {
		return err
	}
	defer func() { _ = transaction.Rollback() }()
	result, err := transaction.QueryContext(ctx, query)
	if err != nil {
		return err
	}
	defer func() {
		cancel()
		_ = result.Close()
	}()
	return readMySQLRows(result, rows)
}

// configureSession applies the statement timeout and sets the time zone to UTC. MariaDB and MySQL use different variables for the timeout.
func configureSession(ctx context.Context, connection *sql.Conn, limits limits) error {
	_, err := connection.ExecContext(ctx, "SET SESSION max_statement_time = "+strconv.FormatFloat(limits.statement.Seconds(), 'f', 3, 64))
	if mysqlError := (*mysql.MySQLError)(nil); errors.As(err, &mysqlError) && mysqlError.Number == errorUnknownVariable {
		_, err = connection.ExecContext(ctx, "SET SESSION max_execution_time = "+strconv.FormatInt(limits.statement.Milliseconds(), 10))
	}
	if err != nil {
		return err
	}
	_, err = connection.ExecContext(ctx, "SET SESSION time_zone = '+00:00'")
	return err
}

func readMySQLRows(result *sql.Rows, rows *rowReader) error {
	types, err := result.ColumnTypes()
	if err != nil {
		return err
	}
	columns, values, targets := make([]string, len(types)), make([]any, len(types)), make([]any, len(types))
	for i, t := range types {
		columns[i], targets[i] = t.Name(), &values[i]
	}
	if err := rows.setColumns(columns); err != nil {
		return err
	}
	for result.Next() {
		if err := result.Scan(targets...); err != nil {
			return err
		}
		size := 0
		for _, value := range values {
			if raw, ok := value.([]byte); ok {
				size += len(raw)
			}
		}
		if err := rows.checkLimits(size); err != nil {
			return err
		}
		if err := rows.addRow(func(i int) (any, error) { return parseMySQLValue(types[i].DatabaseTypeName(), values[i]) }); err != nil {
			return err
		}
	}
	return result.Err()
}

// parseMySQLValue converts a driver value to a record value. The driver returns most types as raw bytes.
func parseMySQLValue(databaseType string, value any) (any, error) {
	if f, ok := value.(float32); ok {
		return parseFloat(strconv.FormatFloat(float64(f), 'f', -1, 32)), nil
	}
	raw, ok := value.([]byte)
	if !ok {
		return value, nil
	}
	switch databaseType {
	case "DECIMAL":
		return parseDecimal(raw), nil
	case "UNSIGNED BIGINT": // too large for an int64
		return strconv.ParseUint(string(raw), 10, 64)
	case "BIT":
		return new(big.Int).SetBytes(raw).Uint64(), nil
	case "TIMESTAMP", "DATETIME":
		return formatTime("2006-01-02 15:04:05", string(raw)), nil
	default:
		return parseText(raw)
	}
}
