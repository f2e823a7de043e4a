// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package cloud

import (
	"context"
	"encoding/base64"
	"fmt"
	"io"
	"net/http"
	"net/http/httptest"
	"os"
	"path/filepath"
	"sync/atomic"
	"testing"
	"time"

	"github.com/Azure/azure-sdk-for-go/sdk/azcore"
	"github.com/Azure/azure-sdk-for-go/sdk/azcore/policy"
	"github.com/google/go-containerregistry/pkg/authn"
	. "github.com/onsi/gomega"
	clocktesting "k8s.io/utils/clock/testing"
)

func TestECRCredentialsAreReusedUntilTheyExpire(t *testing.T) {
	g, clock := NewWithT(t), clocktesting.NewFakeClock(time.Now())
	var requests atomic.Int32
	server := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		g.Expect(r.Header.Get("Authorization")).To(MatchRegexp(`Credential=EXAMPLE/\d+/eu-north-1/ecr/`))
		token := base64.StdEncoding.EncodeToString(fmt.Append(nil, "AWS:token", requests.Add(1)))
		w.Header().Set("Content-Type", "application/x-amz-json-1.1")
		_, _ = fmt.Fprintf(w, `{"authorizationData": [{"authorizationToken": %q, "expiresAt": %d}]}`, token, clock.Now().Add(12*time.Hour).Unix())
	}))
	defer server.Close()
	for name, value := range map[string]string{
		"AWS_ENDPOINT_URL_ECR": server.URL, "AWS_ACCESS_KEY_ID": "EXAMPLE", "AWS_SECRET_ACCESS_KEY": "example", "AWS_EC2_METADATA_DISABLED": "true",
		"AWS_PROFILE": "", "AWS_CONFIG_FILE": os.DevNull, "AWS_SHARED_CREDENTIALS_FILE": os.DevNull,
	} {
		t.Setenv(name, value)
	}
	identity := NewIdentity(nil, clock)
	for _, password := range []string{"token1", "token1", "token2"} {
		g.Expect(identity.Credentials(t.Context(), "111122223333.dkr.ecr.eu-north-1.amazonaws.com")).
			To(Equal(authn.AuthConfig{Username: "AWS", Password: password}))
		clock.Step(6*time.Hour - time.Minute)
	}
}

func TestGARAcceptsAnAccessToken(t *testing.T) {
	g := NewWithT(t)
	server := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, _ *http.Request) {
		w.Header().Set("Content-Type", "application/json")
		_, _ = io.WriteString(w, `{"access_token": "granted", "token_type": "Bearer", "expires_in": 3599}`)
	}))
	defer server.Close()
	file := filepath.Join(t.TempDir(), "credentials.json")
	g.Expect(os.WriteFile(file, fmt.Appendf(nil, `{"type": "authorized_user", "refresh_token": "a", "token_uri": %q}`, server.URL), 0o600)).To(Succeed())
	t.Setenv("GOOGLE_APPLICATION_CREDENTIALS", file)
	g.Expect(NewIdentity(nil, clocktesting.NewFakeClock(time.Now())).Credentials(t.Context(), "europe-west4-docker.pkg.dev")).
		To(Equal(authn.AuthConfig{Username: "oauth2accesstoken", Password: "granted"}))
}

// fakeAzure stands in for Microsoft Entra ID and for the registry shop.azurecr.io.
type fakeAzure struct{}

func (fakeAzure) GetToken(context.Context, policy.TokenRequestOptions) (azcore.AccessToken, error) {
	return azcore.AccessToken{Token: "hunter2"}, nil
}

func (fakeAzure) RoundTrip(r *http.Request) (*http.Response, error) {
	w := httptest.NewRecorder()
	isValid := r.FormValue("grant_type") == "access_token" && r.FormValue("service") == r.Host && r.FormValue("access_token") == "hunter2"
	if isValid && r.URL.String() == "https://shop.azurecr.io/oauth2/exchange" {
		_, _ = io.WriteString(w, `{"refresh_token": "exchanged"}`)
	} else {
		http.Error(w, `{"errors": [{"message": "hunter2 is invalid"}]}`, http.StatusUnauthorized)
	}
	return w.Result(), nil
}

func TestACRExchangesAnAccessToken(t *testing.T) {
	g, identity := NewWithT(t), NewIdentity(fakeAzure{}, clocktesting.NewFakeClock(time.Now()))
	identity.findAzure = func() (azcore.TokenCredential, error) { return fakeAzure{}, nil }
	g.Expect(identity.Credentials(t.Context(), "shop.azurecr.io")).To(Equal(authn.AuthConfig{Username: acrUser, Password: "exchanged"}))
	g.Expect(identity.Credentials(t.Context(), "other.azurecr.io")).Error().To(MatchError("the response of ACR has no token (HTTP 401)"))
}

func TestOtherHostsAreNotSupported(t *testing.T) {
	for _, host := range []string{"quay.io", "shop.azurecr.io.example.com", "notgcr.io", "111122223333.dkr.ecr.eu-north-1.example.com"} {
		NewWithT(t).Expect(new(Identity).Supports(host)).To(BeFalse(), host)
	}
}

func TestECRsDualStackHostsHaveARegion(t *testing.T) {
	for host, region := range map[string]string{
		"111122223333.dkr-ecr.eu-north-1.on.aws":                      "eu-north-1",
		"111122223333.dkr-ecr-fips.us-east-1.on.aws":                  "us-east-1",
		"111122223333.dkr-ecr.cn-north-1.on.amazonwebservices.com.cn": "cn-north-1",
	} {
		NewWithT(t).Expect(ecrHost.FindStringSubmatch(host)).To(HaveExactElements(host, region))
		NewWithT(t).Expect(ecrHost.MatchString(host + ".example.com")).To(BeFalse())
	}
}
