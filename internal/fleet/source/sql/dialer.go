// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package sql

import (
	"context"
	"errors"
	"net"
	"sync/atomic"

	"github.com/candor-dev/candor/internal/egress/netguard"
)

// limitedDialer caps the total amount of data received during a fetch. The drivers have no such limit of their own.
type limitedDialer struct {
	dialer   *net.Dialer
	maxBytes int64
	received atomic.Int64
}

var errTooMuchData = errors.New("the database returned too much data")

func (d *limitedDialer) dial(ctx context.Context, network, address string) (net.Conn, error) {
	connection, err := d.dialer.DialContext(ctx, network, address)
	if err != nil {
		return nil, err
	}
	return limitedConn{connection, d}, nil
}

func (d *limitedDialer) isExceeded() bool { return d.received.Load() > d.maxBytes }

type limitedConn struct {
	net.Conn
	dialer *limitedDialer
}

// Read implements net.Conn.
func (c limitedConn) Read(p []byte) (int, error) {
	n, err := c.Conn.Read(p)
	if c.dialer.received.Add(int64(n)); c.dialer.isExceeded() {
		return 0, errTooMuchData
	}
	return n, err
}

// checkAddress checks that address has the form host:port and that guard allows the host.
func checkAddress(guard *netguard.Guard, address string) error {
	host, _, err := net.SplitHostPort(address)
	if err != nil {
		return errors.New("must contain the server's host and port")
	}
	return guard.CheckHost(host)
}
