// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package receiver

import (
	"crypto/hmac"
	"crypto/sha256"
	"crypto/subtle"
	"encoding/hex"
	"net/http"
	"strconv"
	"strings"
	"time"

	"github.com/candor-dev/candor/internal/findings/signing"
)

// MaxClockSkew is the maximum allowed difference between a signature's timestamp and the current time.
const MaxClockSkew = 5 * time.Minute

// Credentials holds the secrets used to authenticate signals sent to a SignalPolicy. Either field may be empty.
type Credentials struct {
	// SigningKey is the key for HMAC signatures.
	SigningKey []byte
	// Token is the bearer token for senders that cannot sign requests.
	Token []byte
}

// authenticate verifies a request's signature. For an unsigned request, it verifies the bearer token instead. On success, it returns the
// signature's timestamp, if any, and an empty Reason. On failure, it returns the reason for rejecting the request.
func authenticate(h http.Header, body []byte, credentials Credentials, now time.Time) (time.Time, Reason) {
	signature, timestamp := strings.ToLower(h.Get(signing.HeaderSignature)), h.Get(signing.HeaderTimestamp)
	if signature == "" {
		return time.Time{}, checkToken(h.Get("Authorization"), credentials.Token)
	}
	if len(credentials.SigningKey) == 0 {
		return time.Time{}, ReasonUnknown
	}
	if timestamp == "" { // the signature is in the Candor v0.1.0 format
		if !hmac.Equal([]byte(signature), []byte(signBody(credentials.SigningKey, body))) {
			return time.Time{}, ReasonSignature
		}
		return time.Time{}, ""
	}
	seconds, err := strconv.ParseInt(timestamp, 10, 64)
	signedAt := time.Unix(seconds, 0)
	if err != nil || !hmac.Equal([]byte(signature), []byte(signing.Signature(credentials.SigningKey, signedAt, body))) {
		return time.Time{}, ReasonSignature
	}
	if now.Sub(signedAt).Abs() > MaxClockSkew {
		return time.Time{}, ReasonClock
	}
	return signedAt, ""
}

func checkToken(authorization string, token []byte) Reason {
	scheme, value, _ := strings.Cut(authorization, " ")
	switch {
	case !strings.EqualFold(scheme, "Bearer"):
		return ReasonUnsigned
	case len(token) == 0:
		return ReasonUnknown
	case subtle.ConstantTimeCompare([]byte(value), token) != 1:
		return ReasonToken
	default:
		return ""
	}
}

// signBody returns a signature in the Candor v0.1.0 format, which has no timestamp.
func signBody(key, body []byte) string {
	mac := hmac.New(sha256.New, key)
	mac.Write(body)
	return "sha256=" + hex.EncodeToString(mac.Sum(nil))
}
