// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package receiver

import (
	"slices"
	"strings"
	"testing"
	"time"

	. "github.com/onsi/gomega"

	"github.com/candor-dev/candor/internal/findings/signing"
)

func TestAuthentication(t *testing.T) {
	both, onlyToken, onlyKey := Credentials{SigningKey: []byte(signingKey), Token: []byte(token)}, Credentials{Token: []byte(token)}, Credentials{SigningKey: []byte(signingKey)}
	// The first signature is the output of: printf '1700000000.{…}' | openssl dgst -sha256 -hmac s3cret-s3cret-s3cret
	const withTime = "sha256=b4c42e1e4d7b56b089496dc2e5b3ed5aacf4ed09426211726439a4e19f809a63"
	const withoutTime = "sha256=e3571780c2d0374763b8f012ad7894ba8dd7b6d89ac1baa90596cdd9c32a72d3"
	signature, timestamp := signing.HeaderSignature, signing.HeaderTimestamp

	for name, test := range map[string]struct {
		header      []string
		credentials Credentials
		delay       time.Duration
		want        Reason
	}{
		"signature with a timestamp":          {[]string{timestamp, "1700000000", signature, withTime}, both, 0, ""},
		"signature without a timestamp":       {[]string{signature, withoutTime}, both, 0, ""},
		"uppercase signature":                 {[]string{signature, strings.ToUpper(withoutTime)}, both, 0, ""},
		"token":                               {withToken(token), both, 0, ""},
		"lowercase scheme":                    {[]string{"Authorization", "bearer " + token}, both, 0, ""},
		"5 minutes old":                       {signatureHeaders(start, diskFull), both, MaxClockSkew, ""},
		"5 minutes in the future":             {signatureHeaders(start, diskFull), both, -MaxClockSkew, ""},
		"too old":                             {signatureHeaders(start, diskFull), both, MaxClockSkew + time.Second, ReasonClock},
		"too far in the future":               {signatureHeaders(start, diskFull), both, -MaxClockSkew - time.Second, ReasonClock},
		"invalid timestamp":                   {[]string{timestamp, "now", signature, withTime}, both, 0, ReasonSignature},
		"altered timestamp":                   {[]string{timestamp, "1700000001", signature, withTime}, both, 0, ReasonSignature},
		"removed timestamp":                   {[]string{signature, withTime}, both, 0, ReasonSignature},
		"added timestamp":                     {[]string{timestamp, "1700000000", signature, withoutTime}, both, 0, ReasonSignature},
		"altered body":                        {signatureHeaders(start, "{}"), both, 0, ReasonSignature},
		"truncated signature":                 {[]string{signature, withoutTime[:70]}, both, 0, ReasonSignature},
		"wrong signature and valid token":     {slices.Concat([]string{signature, "sha256=00"}, withToken(token)), both, 0, ReasonSignature},
		"wrong token":                         {withToken(token + "t"), both, 0, ReasonToken},
		"empty token":                         {withToken(""), both, 0, ReasonToken},
		"basic authentication":                {[]string{"Authorization", "Basic dDprZW4="}, both, 0, ReasonUnsigned},
		"no credentials":                      {nil, both, 0, ReasonUnsigned},
		"signature, but no key":               {signatureHeaders(start, diskFull), onlyToken, 0, ReasonUnknown},
		"token, but no token in the Secret":   {withToken(token), onlyKey, 0, ReasonUnknown},
		"empty token, and none in the Secret": {withToken(""), onlyKey, 0, ReasonUnknown},
		"signed with an empty key, and no key in the Secret": {[]string{signature, signBody(nil, []byte(diskFull))}, onlyToken, 0, ReasonUnknown},
	} {
		t.Run(name, func(t *testing.T) {
			g, header := NewWithT(t), newHeader(test.header...)
			signedAt, reason := authenticate(header, []byte(diskFull), test.credentials, start.Add(test.delay))
			g.Expect(reason).To(Equal(test.want))
			if reason == "" && header.Get(timestamp) != "" {
				g.Expect(signedAt).To(Equal(start))
			} else {
				g.Expect(signedAt).To(BeZero())
			}
		})
	}
}
