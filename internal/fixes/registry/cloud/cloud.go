// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

// Package cloud exchanges the manager's cloud identity for credentials of Amazon ECR, Google Artifact Registry and Azure Container Registry.
package cloud

import (
	"context"
	"encoding/base64"
	"encoding/json"
	"errors"
	"fmt"
	"net/http"
	"net/url"
	"regexp"
	"strings"
	"time"

	"github.com/Azure/azure-sdk-for-go/sdk/azcore"
	"github.com/Azure/azure-sdk-for-go/sdk/azcore/policy"
	"github.com/Azure/azure-sdk-for-go/sdk/azidentity"
	"github.com/aws/aws-sdk-go-v2/aws"
	"github.com/aws/aws-sdk-go-v2/config"
	"github.com/aws/aws-sdk-go-v2/service/ecr"
	"github.com/google/go-containerregistry/pkg/authn"
	"golang.org/x/oauth2/google"
	lru "k8s.io/apimachinery/pkg/util/cache"
	"k8s.io/utils/clock"
)

const (
	// expiryMargin is longer than a search, so that credentials do not expire during one.
	expiryMargin = 3 * time.Minute
	// acrLifetime is less than the three hours for which ACR's tokens are valid.
	acrLifetime = time.Hour
	// acrUser is the user name that ACR expects with a token.
	acrUser  = "00000000-0000-0000-0000-000000000000"
	maxHosts = 256
)

var (
	ecrHost = regexp.MustCompile(`^\d{12}\.dkr[.-]ecr(?:-fips)?\.([a-z0-9-]+)\.(?:amazonaws\.com(?:\.cn)?|on\.aws|on\.amazonwebservices\.com\.cn)$`)
	garHost = regexp.MustCompile(`^(?:[a-z0-9-]+-docker\.pkg\.dev|(?:[a-z]+\.)?gcr\.io)$`)
	acrHost = regexp.MustCompile(`^[a-z0-9-]+\.azurecr\.io$`)
)

// Identity finds the manager's identity as each cloud's SDK does by default. It is safe for concurrent use.
type Identity struct {
	// transport is for requests to registries. The SDKs use their own, because they need the metadata service.
	transport http.RoundTripper
	clock     clock.PassiveClock
	findAzure func() (azcore.TokenCredential, error)
	// logins maps hosts to their authn.AuthConfig.
	logins *lru.LRUExpireCache
}

type login struct {
	user, password string
	expiry         time.Time
}

// NewIdentity returns an Identity. It sends no request.
func NewIdentity(transport http.RoundTripper, c clock.PassiveClock) *Identity {
	findAzure := func() (azcore.TokenCredential, error) { return azidentity.NewDefaultAzureCredential(nil) }
	return &Identity{transport, c, findAzure, lru.NewLRUExpireCacheWithClock(maxHosts, c)}
}

// Supports reports whether host is a registry of one of the clouds.
func (*Identity) Supports(host string) bool {
	return ecrHost.MatchString(host) || garHost.MatchString(host) || acrHost.MatchString(host)
}

// Credentials returns the credentials for a registry, and reuses them until shortly before they expire.
func (i *Identity) Credentials(ctx context.Context, host string) (authn.AuthConfig, error) {
	if cached, isCached := i.logins.Get(host); isCached {
		return cached.(authn.AuthConfig), nil
	}
	l, err := i.logIn(ctx, host)
	if err != nil {
		return authn.AuthConfig{}, err
	}
	credentials := authn.AuthConfig{Username: l.user, Password: l.password}
	if remaining := l.expiry.Sub(i.clock.Now()); remaining > expiryMargin {
		i.logins.Add(host, credentials, remaining-expiryMargin)
	}
	return credentials, nil
}

func (i *Identity) logIn(ctx context.Context, host string) (login, error) {
	switch {
	case ecrHost.MatchString(host):
		return logInToECR(ctx, ecrHost.FindStringSubmatch(host)[1])
	case garHost.MatchString(host):
		return logInToGAR(ctx)
	case acrHost.MatchString(host):
		return i.logInToACR(ctx, host)
	default:
		return login{}, fmt.Errorf("%s is not a registry of ECR, GAR or ACR", host)
	}
}

func logInToECR(ctx context.Context, region string) (login, error) {
	settings, err := config.LoadDefaultConfig(ctx, config.WithRegion(region))
	if err != nil {
		return login{}, fmt.Errorf("finding the AWS identity: %w", err)
	}
	output, err := ecr.NewFromConfig(settings).GetAuthorizationToken(ctx, &ecr.GetAuthorizationTokenInput{})
	if err != nil {
		return login{}, fmt.Errorf("requesting a token for ECR: %w", err)
	}
	for _, data := range output.AuthorizationData {
		decoded, err := base64.StdEncoding.DecodeString(aws.ToString(data.AuthorizationToken))
		if user, password, isPair := strings.Cut(string(decoded), ":"); isPair && err == nil {
			return login{user, password, aws.ToTime(data.ExpiresAt)}, nil
		}
	}
	return login{}, errors.New("the response of ECR has no valid token")
}

func logInToGAR(ctx context.Context) (login, error) {
	source, err := google.DefaultTokenSource(ctx, "https://www.googleapis.com/auth/cloud-platform")
	if err != nil {
		return login{}, fmt.Errorf("finding the Google identity: %w", err)
	}
	token, err := source.Token()
	if err != nil {
		return login{}, fmt.Errorf("requesting a token for GAR: %w", err)
	}
	return login{"oauth2accesstoken", token.AccessToken, token.Expiry}, nil
}

func (i *Identity) logInToACR(ctx context.Context, host string) (login, error) {
	identity, err := i.findAzure()
	if err != nil {
		return login{}, fmt.Errorf("finding the Azure identity: %w", err)
	}
	token, err := identity.GetToken(ctx, policy.TokenRequestOptions{Scopes: []string{"https://containerregistry.azure.net/.default"}})
	if err != nil {
		return login{}, fmt.Errorf("requesting a token from Microsoft Entra ID: %w", err)
	}
	form := url.Values{"grant_type": {"access_token"}, "service": {host}, "access_token": {token.Token}}
	request, err := http.NewRequestWithContext(ctx, http.MethodPost, "https://"+host+"/oauth2/exchange", strings.NewReader(form.Encode()))
	if err != nil {
		return login{}, err
	}
	request.Header.Set("Content-Type", "application/x-www-form-urlencoded")
	response, err := i.transport.RoundTrip(request) // a redirect must not get the token
	if err != nil {
		return login{}, fmt.Errorf("requesting a token for ACR: %w", err)
	}
	defer func() { _ = response.Body.Close() }()
	var body struct {
		RefreshToken string `json:"refresh_token"`
	}
	if err := json.NewDecoder(response.Body).Decode(&body); err != nil || body.RefreshToken == "" {
		return login{}, fmt.Errorf("the response of ACR has no token (HTTP %d)", response.StatusCode)
	}
	return login{acrUser, body.RefreshToken, i.clock.Now().Add(acrLifetime)}, nil
}
