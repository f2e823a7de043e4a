// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package sql

import (
	"database/sql/driver"
	"errors"
	"fmt"
	"strings"

	"github.com/go-sql-driver/mysql"
	"github.com/jackc/pgx/v5/pgconn"
	"github.com/jackc/pgx/v5/pgproto3"

	"github.com/candor-dev/candor/internal/egress"
	"github.com/candor-dev/candor/internal/fleet/source"
	"github.com/candor-dev/candor/internal/lifecycle/fault"
)

// maxMessage is the maximum length, in bytes, of a database message included in an error.
const maxMessage = 200

// describeError converts err to a fault that is safe to show to users. It omits driver messages, which can reveal usernames, database names
// and addresses. The database's own message is included only if the database rejected the query, because other messages can contain row
// data.
func describeError(err error, limits limits) *fault.Fault {
	var (
		known         problem
		postgresError *pgconn.PgError
		mysqlError    *mysql.MySQLError
		tooLarge      *pgproto3.ExceededMaxBodyLenErr
	)
	switch {
	case errors.As(err, &known):
		return source.Failed("%w", known.error)
	case errors.As(err, &postgresError):
		return source.Failed("%s", describePostgresError(postgresError, limits))
	case errors.As(err, &mysqlError):
		return source.Failed("%s", describeMySQLError(mysqlError, limits))
	case errors.As(err, &tooLarge):
		return source.Failed("the database returned more than %d bytes at once: check the host and port in the DSN, and select only the mapped columns", limits.bytes)
	case errors.Is(err, mysql.ErrNoTLS):
		return source.Failed("the DSN requires TLS, but the database does not support TLS connections")
	case errors.Is(err, mysql.ErrInvalidConn), errors.Is(err, driver.ErrBadConn):
		return source.Failed("the database closed the connection")
	case egress.IsUntrusted(err):
		return source.Failed("the connection to the database failed: %w. Add the CA to the key %s of the source's Secret",
			source.DescribeConnectionError(err), caKey)
	default:
		return source.Failed("the connection to the database failed: %w", source.DescribeConnectionError(err))
	}
}

func describeTimeout(limits limits) string {
	return fmt.Sprintf("the query timed out after %s: optimize it, for example by adding an index", limits.statement)
}

const (
	invalidUser     = "the database rejected the username or password in the DSN"
	missingDatabase = "the database named in the DSN does not exist"
	deniedWrite     = "the query attempts to write data, which is not allowed: "
	invalidQuery    = "the database rejected the query: "
)

func describePostgresError(e *pgconn.PgError, limits limits) string {
	code, message := fault.OneLine(e.Code, 10), fault.OneLine(e.Message, maxMessage)
	switch {
	case e.Code == "57014":
		return describeTimeout(limits)
	case e.Code == "25006":
		return deniedWrite + message
	case strings.HasPrefix(e.Code, "28"):
		return invalidUser + " (SQLSTATE " + code + ")"
	case e.Code == "3D000":
		return missingDatabase
	case strings.HasPrefix(e.Code, "42"), strings.HasPrefix(e.Code, "0A"):
		return invalidQuery + message + " (SQLSTATE " + code + ")"
	default:
		return "the database returned an error (SQLSTATE " + code + ")"
	}
}

func describeMySQLError(e *mysql.MySQLError, limits limits) string {
	message := fault.OneLine(e.Message, maxMessage)
	switch e.Number {
	case 1969, 3024, 1317: // MariaDB timeout, MySQL timeout, canceled query
		return describeTimeout(limits)
	case 1792:
		return deniedWrite + message
	case 1044, 1045, 1698:
		return fmt.Sprintf("%s (error %d)", invalidUser, e.Number)
	case 1049:
		return missingDatabase
	case 1142, 1143, 1227, 1370: // the message contains the username
		return fmt.Sprintf("the database user does not have permission to run the query (error %d)", e.Number)
	case 1052, 1054, 1055, 1060, 1064, 1066, 1109, 1146, 1149, 1305:
		return fmt.Sprintf("%s%s (error %d)", invalidQuery, message, e.Number)
	default:
		return fmt.Sprintf("the database returned error %d", e.Number)
	}
}
