// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package databases

import (
	"context"
	"fmt"
	"path/filepath"
	"strconv"
)

// owner and password are the credentials of a user with all privileges.
const owner, password = "candor", "owner-of-a-test"

func startPostgres(ctx context.Context, s *server) (string, error) {
	const dirs = "/usr/lib/postgresql/*/bin"
	initdb, err := findProgram("initdb", dirs)
	if err != nil {
		return "", err
	}
	program, err := findProgram("postgres", dirs)
	if err != nil {
		return "", err
	}
	passwordFile, err := s.writeFile("password", password)
	if err != nil {
		return "", err
	}
	data := filepath.Join(s.dir, "data")
	if err := s.run(ctx, initdb, "--pgdata="+data, "--username="+owner, "--pwfile="+passwordFile, "--auth=scram-sha-256", "--encoding=UTF8", "--locale=C", "--no-sync"); err != nil {
		return "", err
	}
	err = s.start(ctx, "ready to accept connections", program, "-D", data, "-p", strconv.Itoa(s.port),
		"-c", "listen_addresses=127.0.0.1", "-c", "unix_socket_directories=", "-c", "fsync=off", "-c", "shared_buffers=32MB", "-c", "logging_collector=off")
	return fmt.Sprintf("postgres://%s:%s@127.0.0.1:%d/postgres?sslmode=disable", owner, password, s.port), err
}

// mariaDBInit creates the database and its user. The server requires each statement to be on a single line.
const mariaDBInit = `CREATE DATABASE test;
CREATE USER '%[1]s'@'127.0.0.1' IDENTIFIED BY '%[2]s';
GRANT ALL ON *.* TO '%[1]s'@'127.0.0.1' WITH GRANT OPTION;
`

func startMariaDB(ctx context.Context, s *server) (string, error) {
	install, err := findProgram("mariadb-install-db")
	if err != nil {
		return "", err
	}
	program, err := findProgram("mariadbd", "/usr/sbin")
	if err != nil {
		return "", err
	}
	data := filepath.Join(s.dir, "data")
	if err := s.run(ctx, install, "--no-defaults", "--datadir="+data, "--auth-root-authentication-method=normal", "--skip-test-db"); err != nil {
		return "", err
	}
	initFile, err := s.writeFile("first.sql", fmt.Sprintf(mariaDBInit, owner, password))
	if err != nil {
		return "", err
	}
	err = s.start(ctx, "ready for connections", program, "--no-defaults", "--datadir="+data, "--port="+strconv.Itoa(s.port), "--bind-address=127.0.0.1",
		"--socket="+filepath.Join(s.dir, "socket"), "--pid-file="+filepath.Join(s.dir, "pid"), "--init-file="+initFile, "--skip-name-resolve",
		"--innodb-buffer-pool-size=16M", "--innodb-flush-log-at-trx-commit=0", "--innodb-flush-method=nosync")
	return fmt.Sprintf("%s:%s@tcp(127.0.0.1:%d)/test", owner, password, s.port), err
}
