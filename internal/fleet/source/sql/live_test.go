// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package sql

import (
	"context"
	"database/sql"
	"encoding/json"
	"errors"
	"net/url"
	"os"
	"strings"
	"testing"
	"time"

	"github.com/go-sql-driver/mysql"
	"github.com/jackc/pgx/v5/pgconn"
	. "github.com/onsi/gomega"

	"github.com/candor-dev/candor/internal/egress/netguard"
	"github.com/candor-dev/candor/internal/fleet/source"
	"github.com/candor-dev/candor/internal/lifecycle/fault"
	"github.com/candor-dev/candor/test/support/databases"
	"github.com/candor-dev/candor/test/support/golden"
	"github.com/candor-dev/candor/test/support/match"
)

func TestMain(m *testing.M) { os.Exit(databases.Run(m)) }

type testDatabase struct {
	driver, dsn string
	exec        func(t *testing.T, statements ...string)
	// count returns the number of rows in a table.
	count func(t *testing.T, table string) int
}

func newPostgres(t *testing.T) testDatabase {
	db := testDatabase{driver: postgresDriver, dsn: databases.Postgres(t)}
	run := func(t *testing.T, statement string) []*pgconn.Result {
		t.Helper()
		connection, err := pgconn.Connect(t.Context(), db.dsn)
		NewWithT(t).Expect(err).NotTo(HaveOccurred())
		defer func() { _ = connection.Close(context.Background()) }()
		results, err := connection.Exec(t.Context(), statement).ReadAll()
		NewWithT(t).Expect(err).NotTo(HaveOccurred(), statement)
		return results
	}
	db.exec = func(t *testing.T, statements ...string) {
		t.Helper()
		run(t, strings.Join(statements, ";"))
	}
	db.count = func(t *testing.T, table string) int {
		t.Helper()
		return len(run(t, "SELECT 1 FROM "+table)[0].Rows)
	}
	return db
}

func newMariaDB(t *testing.T) testDatabase {
	db := testDatabase{driver: mysqlDriver, dsn: databases.MariaDB(t)}
	pool, err := sql.Open("mysql", db.dsn)
	NewWithT(t).Expect(err).NotTo(HaveOccurred())
	t.Cleanup(func() { _ = pool.Close() })
	db.exec = func(t *testing.T, statements ...string) {
		t.Helper()
		for _, statement := range statements {
			_, err := pool.ExecContext(t.Context(), statement)
			NewWithT(t).Expect(err).NotTo(HaveOccurred(), statement)
		}
	}
	db.count = func(t *testing.T, table string) (n int) {
		t.Helper()
		NewWithT(t).Expect(pool.QueryRowContext(t.Context(), "SELECT count(*) FROM "+table).Scan(&n)).To(Succeed())
		return n
	}
	return db
}

// forEachDatabase runs a test against both PostgreSQL and MariaDB.
func forEachDatabase(t *testing.T, test func(*testing.T, testDatabase)) {
	for name, newDatabase := range map[string]func(*testing.T) testDatabase{"PostgreSQL": newPostgres, "MariaDB": newMariaDB} {
		t.Run(name, func(t *testing.T) { test(t, newDatabase(t)) })
	}
}

// newSource returns a Source that runs the given query against db. Tests may change the Source's limits.
func (db testDatabase) newSource(t *testing.T, query string) *Source {
	t.Helper()
	s, err := New(Options{Guard: loopbackGuard(t)}, newSpec(db.driver, query), map[string][]byte{"dsn": []byte(db.dsn)})
	NewWithT(t).Expect(err).NotTo(HaveOccurred())
	return s
}

func (db testDatabase) fetch(t *testing.T, query string) ([]source.Record, error) {
	t.Helper()
	result, err := fetch(t.Context(), db.newSource(t, query), "")
	return result.Records, err
}

func TestQueriesCannotWrite(t *testing.T) {
	forEachDatabase(t, func(t *testing.T, db testDatabase) {
		var queries []string
		if db.driver == postgresDriver {
			db.exec(t, "DROP TABLE IF EXISTS written", "CREATE TABLE written (a int)", "DROP SEQUENCE IF EXISTS numbers", "CREATE SEQUENCE numbers",
				"CREATE OR REPLACE FUNCTION write_it() RETURNS int LANGUAGE sql AS 'INSERT INTO written VALUES (1); SELECT 1'")
			queries = []string{
				"SELECT write_it()", "WITH a AS (SELECT write_it()) SELECT * FROM a", "SELECT nextval('numbers')", "SELECT setval('numbers', 9)",
			}
		} else {
			db.exec(t, "DROP TABLE IF EXISTS written", "CREATE TABLE written (a int)", "DROP SEQUENCE IF EXISTS numbers", "CREATE SEQUENCE numbers",
				"DROP FUNCTION IF EXISTS write_it", "CREATE FUNCTION write_it() RETURNS int MODIFIES SQL DATA BEGIN INSERT INTO written VALUES (1); RETURN 1; END")
			queries = []string{"SELECT write_it()", "SELECT NEXTVAL(numbers)", "SELECT NEXT VALUE FOR numbers", "SELECT SETVAL(numbers, 9)"}
		}
		for _, query := range queries {
			t.Run(query, func(t *testing.T) {
				g := NewWithT(t)
				_, err := db.fetch(t, query)
				g.Expect(err).To(MatchError(HavePrefix(deniedWrite)))
				g.Expect(db.count(t, "written")).To(BeZero())
			})
		}
	})
}

func TestAQueryCannotEndItsTransaction(t *testing.T) {
	db := newPostgres(t)
	g := NewWithT(t)
	s := db.newSource(t, "SELECT 1")
	s.query = "SELECT set_config('transaction_read_only', 'off', true)"
	_, err := fetch(t.Context(), s, "")
	g.Expect(err).To(HaveOccurred())
	s.query = "COMMIT; DELETE FROM pg_class"
	_, err = fetch(t.Context(), s, "")
	g.Expect(err).To(MatchError(ContainSubstring("multiple commands")))
}

func TestSlowQueriesAreCanceled(t *testing.T) {
	forEachDatabase(t, func(t *testing.T, db testDatabase) {
		endless := "SELECT count(*) FROM seq_1_to_1000000 a, seq_1_to_1000000 b"
		if db.driver == postgresDriver {
			endless = "SELECT count(*) FROM generate_series(1, 1000000000000)"
		}
		t.Run("by the database", func(t *testing.T) {
			s := db.newSource(t, endless)
			s.limits.statement = 200 * time.Millisecond
			_, err := fetch(t.Context(), s, "")
			NewWithT(t).Expect(err).To(MatchError(golden.Message(t)))
		})
		t.Run("by the client", func(t *testing.T) {
			s := db.newSource(t, endless)
			s.limits.fetch, s.limits.statement = time.Second, 5*time.Second
			_, err := fetch(t.Context(), s, "")
			NewWithT(t).Expect(err).To(MatchError(golden.Message(t)))
		})
		t.Run("by the context", func(t *testing.T) {
			ctx, cancel := context.WithCancel(t.Context())
			cancel()
			_, err := fetch(ctx, db.newSource(t, endless), "")
			NewWithT(t).Expect(err).To(MatchError(context.Canceled))
		})
	})
}

func TestTheNumberAndSizeOfRowsAreLimited(t *testing.T) {
	forEachDatabase(t, func(t *testing.T, db testDatabase) {
		rows := func(n string) string {
			if db.driver == postgresDriver {
				return "SELECT generate_series(1, " + n + ") AS n, 'ten bytes.' AS text"
			}
			return "SELECT seq AS n, 'ten bytes.' AS text FROM seq_1_to_" + n
		}
		for name, test := range map[string]struct {
			query string
			limit func(*limits)
			fits  bool
		}{
			"the maximum number of rows":     {rows("5"), func(l *limits) { l.records = 5 }, true},
			"too many rows":                  {rows("6"), func(l *limits) { l.records = 5 }, false},
			"far too many rows":              {rows("1000000000"), func(l *limits) { l.records = 5 }, false},
			"too many bytes in the values":   {rows("9"), func(l *limits) { l.bytes = 50 }, false},
			"too many bytes in the response": {rows("100000"), func(l *limits) { l.received = 10_000 }, false},
		} {
			t.Run(name, func(t *testing.T) {
				g := NewWithT(t)
				s := db.newSource(t, test.query)
				test.limit(&s.limits)
				result, err := fetch(t.Context(), s, "")
				if !test.fits {
					g.Expect(err).To(MatchError(golden.Message(t)))
					g.Expect(result.Records).To(BeNil())
					return
				}
				g.Expect(err).NotTo(HaveOccurred())
				g.Expect(result.Records).To(HaveLen(5))
			})
		}
	})
}

func TestPostgreSQLValuesAreParsed(t *testing.T) {
	db := newPostgres(t)
	records, err := db.fetch(t, `SELECT 1000000::int4 AS million, 9007199254740993::int8 AS big, 1.50::numeric AS exact, 'NaN'::numeric AS nan, 1e15::float8 AS float,
		0.1::float4 AS single, 'Infinity'::float8 AS endless, true AS yes, false AS no, NULL AS nothing, 'größe' AS text, '' AS empty,
		'2026-03-01 12:30:00.5+02'::timestamptz AS moment, '2026-03-01 12:30:00'::timestamp AS local, '2026-03-01'::date AS day, 'infinity'::timestamptz AS never,
		'\x68c3a9'::bytea AS bytes, '{"a": 1}'::jsonb AS object, ARRAY[1,2] AS list, '10.0.0.1'::inet AS address, '1 day'::interval AS span`)
	g := NewWithT(t)
	g.Expect(err).NotTo(HaveOccurred())
	g.Expect(records).To(Equal([]source.Record{{
		"million": json.Number("1000000"), "big": json.Number("9007199254740993"), "exact": json.Number("1.50"), "nan": "NaN", "float": 1e15,
		"single": 0.1, "endless": "Infinity", "yes": true, "no": false, "nothing": nil, "text": "größe", "empty": "",
		"moment": "2026-03-01T10:30:00.5Z", "local": "2026-03-01T12:30:00Z", "day": "2026-03-01", "never": "infinity",
		"bytes": "hé", "object": `{"a": 1}`, "list": "{1,2}", "address": "10.0.0.1", "span": "1 day",
	}}))
	texts := map[string]string{}
	for _, field := range []string{"million", "big", "exact", "float", "single", "yes"} {
		texts[field], _ = source.Text(records[0][field])
	}
	g.Expect(texts).To(Equal(map[string]string{
		"million": "1000000", "big": "9007199254740993", "exact": "1.50", "float": "1000000000000000", "single": "0.1", "yes": "true",
	}))
}

func TestMariaDBValuesAreParsed(t *testing.T) {
	db := newMariaDB(t)
	db.exec(t, "DROP TABLE IF EXISTS `values`", "CREATE TABLE `values` (million int, big bigint, huge bigint unsigned, exact decimal(10,2), real_ double, single float, yes boolean, "+
		"bits bit(10), text_ text, empty varchar(9), moment timestamp null, local datetime(3), zero datetime, day date, bytes blob, object json, nothing int)",
		"SET STATEMENT sql_mode='', time_zone='+02:00' FOR INSERT INTO `values` VALUES (1000000, 9007199254740993, 18446744073709551615, 1.50, 1e15, 0.1, true, b'1000000001', 'größe', '', "+
			"'2026-03-01 12:30:00', '2026-03-01 12:30:00.5', '0000-00-00 00:00:00', '2026-03-01', x'68c3a9', '{\"a\": 1}', NULL)")
	records, err := db.fetch(t, "SELECT * FROM `values`")
	g := NewWithT(t)
	g.Expect(err).NotTo(HaveOccurred())
	g.Expect(records).To(Equal([]source.Record{{
		"million": int64(1000000), "big": int64(9007199254740993), "huge": uint64(18446744073709551615), "exact": json.Number("1.50"), "real_": 1e15, "single": 0.1,
		"yes": int64(1), "bits": uint64(513), "text_": "größe", "empty": "", "moment": "2026-03-01T10:30:00Z", "local": "2026-03-01T12:30:00.5Z",
		"zero": "0000-00-00 00:00:00", "day": "2026-03-01", "bytes": "hé", "object": `{"a": 1}`, "nothing": nil,
	}}))
}

func TestErrorsForBinaryValuesNameTheColumn(t *testing.T) {
	forEachDatabase(t, func(t *testing.T, db testDatabase) {
		query := "SELECT 1 AS id, x'ff00' AS token"
		if db.driver == postgresDriver {
			query = `SELECT 1 AS id, '\xff00'::bytea AS token`
		}
		_, err := db.fetch(t, query)
		NewWithT(t).Expect(err).To(MatchError(match.Substrings(`"token"`, "UTF-8")))
	})
}

func TestDuplicateColumnNamesAreRejected(t *testing.T) {
	forEachDatabase(t, func(t *testing.T, db testDatabase) {
		_, err := db.fetch(t, "SELECT 1 AS id, 2 AS id")
		NewWithT(t).Expect(err).To(MatchError(golden.Message(t)))
	})
}

func TestAQueryCanReturnNoRows(t *testing.T) {
	forEachDatabase(t, func(t *testing.T, db testDatabase) {
		g := NewWithT(t)
		records, err := db.fetch(t, "SELECT 1 AS id WHERE 1 = 2")
		g.Expect(err).NotTo(HaveOccurred())
		g.Expect(records).To(BeEmpty())
	})
}

func TestDatabaseErrorsContainNoCredentialsOrRows(t *testing.T) {
	forEachDatabase(t, func(t *testing.T, db testDatabase) {
		for name, test := range map[string]struct {
			change func(user, password, database *string)
			query  string
			want   OmegaMatcher
		}{
			"a wrong password":                {func(_, password, _ *string) { *password = "hunter2" }, "SELECT 1", HavePrefix(invalidUser)},
			"a wrong user":                    {func(user, _, _ *string) { *user = "hunter2" }, "SELECT 1", HavePrefix(invalidUser)},
			"a wrong database":                {func(_, _, database *string) { *database = "hunter2" }, "SELECT 1", HavePrefix(missingDatabase)},
			"a missing table":                 {nil, "SELECT * FROM missing", HavePrefix(invalidQuery)},
			"a missing column":                {nil, "SELECT missing", HavePrefix(invalidQuery)},
			"invalid SQL":                     {nil, "SELECT FROM WHERE", HavePrefix(invalidQuery)},
			"an error that contains row data": {nil, leakyQuery(db), MatchRegexp(`22P02|1062`)},
		} {
			t.Run(name, func(t *testing.T) {
				g := NewWithT(t)
				changed := db
				if test.change != nil {
					changed.dsn = rewriteDSN(t, db, test.change)
				}
				_, err := changed.fetch(t, test.query)
				g.Expect(err).To(MatchError(test.want))
				g.Expect(err.Error()).NotTo(Or(ContainSubstring("hunter2"), ContainSubstring("owner"), ContainSubstring("candor"), ContainSubstring("127.0.0.1")))
				var f *fault.Fault
				g.Expect(errors.As(err, &f)).To(BeTrue())
				g.Expect(f.Reason).To(Equal("SourceFailed"))
			})
		}
	})
}

// leakyQuery returns a query that fails with an error containing a value from the database.
func leakyQuery(db testDatabase) string {
	if db.driver == postgresDriver {
		return "SELECT a::int FROM (VALUES ('hunter2')) AS t(a)"
	}
	return "SELECT count(*), concat(a, floor(rand(0) * 2)) AS x FROM (SELECT 'hunter2' AS a UNION ALL SELECT 'hunter2' UNION ALL SELECT 'hunter2') t GROUP BY x"
}

// rewriteDSN calls the change function to modify the user, password and database name in db's DSN, and returns the new DSN.
func rewriteDSN(t *testing.T, db testDatabase, change func(user, password, database *string)) string {
	t.Helper()
	if db.driver == mysqlDriver {
		config, err := mysql.ParseDSN(db.dsn)
		NewWithT(t).Expect(err).NotTo(HaveOccurred())
		change(&config.User, &config.Passwd, &config.DBName)
		return config.FormatDSN()
	}
	u, err := url.Parse(db.dsn)
	NewWithT(t).Expect(err).NotTo(HaveOccurred())
	user, database := u.User.Username(), strings.TrimPrefix(u.Path, "/")
	password, _ := u.User.Password()
	change(&user, &password, &database)
	u.User, u.Path = url.UserPassword(user, password), "/"+database
	return u.String()
}

func TestTheAddressIsCheckedWhenConnecting(t *testing.T) {
	forEachDatabase(t, func(t *testing.T, db testDatabase) {
		s := db.newSource(t, "SELECT 1")
		s.guard = tenantGuard(t)
		_, err := fetch(t.Context(), s, "")
		NewWithT(t).Expect(err).To(And(MatchError(netguard.ErrDisallowed), MatchError(ContainSubstring("127.0.0.0/8"))))
	})
}

func TestASourceCanFetchSeveralTimes(t *testing.T) {
	forEachDatabase(t, func(t *testing.T, db testDatabase) {
		g := NewWithT(t)
		s := db.newSource(t, "SELECT 1 AS id")
		for range 3 {
			result, err := fetch(t.Context(), s, "")
			g.Expect(err).NotTo(HaveOccurred())
			g.Expect(result.Records).To(HaveLen(1))
		}
		g.Expect(s.Close()).To(Succeed())
	})
}

func TestErrorsReportADatabaseWithoutTLS(t *testing.T) {
	forEachDatabase(t, func(t *testing.T, db testDatabase) {
		if !strings.HasSuffix(db.dsn, "?sslmode=disable") && !strings.HasSuffix(db.dsn, "/test") {
			t.Skip("an externally provided database might support TLS")
		}
		db.dsn = map[string]string{postgresDriver: strings.TrimSuffix(db.dsn, "disable") + "require", mysqlDriver: db.dsn + "?tls=true"}[db.driver]
		_, err := db.fetch(t, "SELECT 1")
		NewWithT(t).Expect(err).To(MatchError(ContainSubstring("TLS")))
	})
}
