// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package gitaccess

import (
	"context"
	"errors"
	"net/url"
	"strings"

	"sigs.k8s.io/controller-runtime/pkg/client"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/cluster/secrets"
	"github.com/candor-dev/candor/internal/fixes/forge"
	"github.com/candor-dev/candor/internal/fixes/imageupdate"
	"github.com/candor-dev/candor/internal/fixes/pullrequest"
	"github.com/candor-dev/candor/internal/formats/secrettext"
	"github.com/candor-dev/candor/internal/lifecycle/fault"
)

const keyToken, keyAppID, keyAppKey = "token", "githubAppID", "githubAppPrivateKey"

// describePlace names the settings that contain the server.
func describePlace(settings *imageupdate.Settings) string {
	if settings.IsCluster() {
		return settings.Describe()
	}
	return "gitOpsRepo"
}

// checkHost returns the URL of the server's API if the server is allowed.
func checkHost(repo *candorv1alpha1.GitOpsRepo, place string, allowedHosts []string) (*url.URL, *fault.Fault) {
	api, err := forge.APIURL(forge.Provider(repo.Provider), repo.Host)
	if err != nil {
		return nil, terminal(candorv1alpha1.ReasonGitMisconfigured, "In %s, %v.", place, err)
	}
	if !pullrequest.IsAllowed(api, allowedHosts) {
		host := strings.TrimPrefix(api.Scheme+"://"+forge.WebHost(api.Host), "https://")
		return nil, terminal(candorv1alpha1.ReasonGitHostNotAllowed,
			"The Git server is not allowed. An administrator can add %q to spec.allowedGitHosts in the OperatingPolicy.", host)
	}
	return api, nil
}

// readCredentials sets the token or the App in options, and returns their hash. An error is a *fault.Fault or a failure of the Kubernetes API.
func readCredentials(ctx context.Context, store *secrets.Secrets, name client.ObjectKey, options *forge.Options) (string, error) {
	secret, err := store.Read(ctx, name, keyToken, keyAppID, keyAppKey)
	if unusable, isUnusable := errors.AsType[*secrets.SecretError](err); isUnusable {
		return "", misconfigured("%s", unusable.Message)
	}
	if err != nil {
		return "", err
	}
	value := func(key string) string { return strings.TrimSpace(secrettext.Decode(secret[key])) }
	options.Token = value(keyToken)
	if options.Token == "" && value(keyAppID) != "" {
		options.App, err = forge.NewApp(value(keyAppID), value(keyAppKey))
		if err != nil {
			return "", misconfigured("In key %s of Secret %s, %v.", keyAppKey, name.Name, err)
		}
		return pullrequest.Hash(secret), nil
	}
	if options.Token == "" || strings.ContainsFunc(options.Token, func(r rune) bool { return r <= ' ' || r > '~' }) {
		return "", misconfigured("Secret %s has no valid token. Store only the token in the key %s, or, for a GitHub App, set the keys %s and %s.",
			name, keyToken, keyAppID, keyAppKey)
	}
	return pullrequest.Hash(secret), nil
}
