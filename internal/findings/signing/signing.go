// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

// Package signing defines the signature that Candor adds to notifications and checks on signals.
package signing

import (
	"crypto/hmac"
	"crypto/sha256"
	"encoding/hex"
	"fmt"
	"time"
)

// Names of the HTTP headers of a signed request.
const (
	HeaderTimestamp = "X-Candor-Timestamp"
	HeaderSignature = "X-Candor-Signature"
)

// Signature returns the value of HeaderSignature: "sha256=", followed by the hex-encoded HMAC-SHA256 of TIMESTAMP.BODY. TIMESTAMP is the
// Unix time in seconds.
func Signature(key []byte, now time.Time, body []byte) string {
	mac := hmac.New(sha256.New, key)
	_, _ = fmt.Fprintf(mac, "%d.", now.Unix())
	_, _ = mac.Write(body)
	return "sha256=" + hex.EncodeToString(mac.Sum(nil))
}
