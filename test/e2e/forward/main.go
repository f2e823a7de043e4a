// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

// Command forward lets the pods of a kind cluster reach a server that listens on this machine's loopback address:
//
//	forward IP HOST:PORT
//
// It listens on a free port of IP, prints that address, and forwards each connection to HOST:PORT until its standard input is closed.
package main

import (
	"errors"
	"fmt"
	"io"
	"net"
	"os"
)

func main() {
	if err := run(os.Args[1:]); err != nil {
		fmt.Fprintln(os.Stderr, "forward:", err)
		os.Exit(1)
	}
}

func run(args []string) error {
	// With an empty IP, the server would be reachable from every network.
	if len(args) != 2 || net.ParseIP(args[0]) == nil {
		return errors.New("expected IP HOST:PORT")
	}
	listener, err := net.Listen("tcp", net.JoinHostPort(args[0], "0"))
	if err != nil {
		return err
	}
	fmt.Println(listener.Addr())
	go func() {
		_, _ = io.Copy(io.Discard, os.Stdin)
		_ = listener.Close()
	}()
	for {
		client, err := listener.Accept()
		if errors.Is(err, net.ErrClosed) {
			return nil
		}
		if err != nil {
			return err
		}
		go forward(client, args[1])
	}
}

func forward(client net.Conn, target string) {
	defer client.Close()
	server, err := net.Dial("tcp", target)
	if err != nil {
		fmt.Fprintln(os.Stderr, "forward:", err)
		return
	}
	defer server.Close()
	go func() {
		_, _ = io.Copy(server, client)
		_ = server.(*net.TCPConn).CloseWrite()
	}()
	_, _ = io.Copy(client, server)
}
