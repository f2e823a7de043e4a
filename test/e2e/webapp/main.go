// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

// Command webapp is an application that can work in one environment and crash in another:
//
//	webapp [PACKAGE...]
//
// It fails unless its image has all the given Alpine packages. Otherwise, it accepts connections on port 8080, for a readiness probe.
package main

import (
	"fmt"
	"net"
	"os"
	"strings"
)

func main() {
	fmt.Fprintln(os.Stderr, "webapp:", serve(os.Args[1:]))
	os.Exit(1)
}

// serve returns only after an error.
func serve(packages []string) error {
	installed, err := os.ReadFile("/lib/apk/db/installed")
	if err != nil {
		return err
	}
	for _, name := range packages {
		if !strings.Contains(string(installed), "P:"+name+"\n") {
			return fmt.Errorf("package %s is not installed", name)
		}
	}

	listener, err := net.ListenTCP("tcp", &net.TCPAddr{Port: 8080})
	if err != nil {
		return err
	}
	for {
		connection, err := listener.Accept()
		if err != nil {
			return err
		}
		_ = connection.Close()
	}
}
