// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package pullrequest

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"strings"
	"time"

	"sigs.k8s.io/controller-runtime/pkg/client"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/controller/candor/secrets"
	"github.com/candor-dev/candor/internal/fixes/forge"
	"github.com/candor-dev/candor/internal/fixes/gitops"
	"github.com/candor-dev/candor/internal/fixes/origin"
	"github.com/candor-dev/candor/internal/secrettext"
)

const keyToken, keyAppID, keyAppKey = "token", "githubAppID", "githubAppPrivateKey"

// connect creates the client for the repository. It reads the Secret only if the host is allowed.
func (c *check) connect(ctx context.Context) error {
	repo := c.target.repo
	options := forge.Options{
		Provider: cmp.Or(forge.Provider(repo.Provider), forge.GitHub), Host: repo.Host, Owner: repo.Owner, Name: repo.Repo,
		HTTP: c.HTTP, Clock: c.Clock, Pauses: &c.pauses, AppTokens: c.caches().appTokens, Observe: c.Metrics.countRequest,
	}
	place := "gitOpsRepo"
	if c.settings.IsCluster() {
		place = c.settings.Describe()
	}
	api, err := forge.APIURL(options.Provider, options.Host)
	if err != nil {
		return misconfigured(0, "In %s, %v.", place, err)
	}
	if !gitops.IsAllowed(api, c.operating.Spec.AllowedGitHosts) {
		host := strings.TrimPrefix(api.Scheme+"://"+strings.Replace(api.Host, "api.github.com", "github.com", 1), "https://")
		return &outcome{reason: candorv1alpha1.ReasonGitHostNotAllowed, message: fmt.Sprintf(
			"The Git server is not allowed. An administrator can add %q to spec.allowedGitHosts in the OperatingPolicy.", host)}
	}
	if c.settings.Namespace == "" {
		return misconfigured(0, "The manager has no namespace for the Secret of %s. Set --cluster-resource-namespace.", place)
	}
	secret, err := c.Secrets.Read(ctx, client.ObjectKey{Namespace: c.settings.Namespace, Name: repo.SecretRef.Name}, keyToken, keyAppID, keyAppKey)
	if unusable := (*secrets.SecretError)(nil); errors.As(err, &unusable) {
		return misconfigured(secrets.SecretRecheck, "%s", unusable.Message)
	} else if err != nil {
		return err
	}
	value := func(key string) string { return strings.TrimSpace(secrettext.Decode(secret[key])) }
	if options.Token = value(keyToken); options.Token == "" && value(keyAppID) != "" {
		if options.App, err = forge.NewApp(value(keyAppID), value(keyAppKey)); err != nil {
			return misconfigured(secrets.SecretRecheck, "In key %s of Secret %s, %v.", keyAppKey, repo.SecretRef.Name, err)
		}
	} else if options.Token == "" || strings.ContainsFunc(options.Token, func(r rune) bool { return r <= ' ' || r > '~' }) {
		return misconfigured(secrets.SecretRecheck, "Secret %s has no valid token. Store only the token in the key %s, or, for a GitHub App, set the keys %s and %s.",
			c.settings.Namespace+"/"+repo.SecretRef.Name, keyToken, keyAppID, keyAppKey)
	}
	if c.repository, err = forge.New(options); err != nil {
		return misconfigured(secrets.SecretRecheck, "In %s, %v.", place, err)
	}
	if c.base, err = c.resolveBase(ctx); err != nil {
		return err
	}
	c.repositoryHash = gitops.Hash(api.String(), strings.ToLower(repo.Owner+"/"+strings.TrimSuffix(repo.Repo, ".git")), c.base)
	return nil
}

// resolveBase returns the base branch. While nothing else changes, it looks up the default branch once a day.
func (c *check) resolveBase(ctx context.Context) (string, error) {
	const day = 24 * time.Hour
	wasCheckedToday := c.record.NextCheckTime.Add(-c.PollInterval).Truncate(day).Equal(c.Clock.Now().Truncate(day))
	isRecorded := c.record.BaseBranch != "" && c.record.BaseCommit != "" && c.record.OriginHash == c.target.hash()
	switch {
	case c.target.branch != "":
		return c.target.branch, nil
	case isRecorded && wasCheckedToday:
		return c.record.BaseBranch, nil
	}
	name, err := c.repository.GetDefaultBranch(ctx)
	if err != nil {
		return "", c.failed("read the repository's default branch", err)
	}
	return name, nil
}

// readHead returns the latest commit of the base branch.
func (c *check) readHead(ctx context.Context) (string, error) {
	head, err := c.repository.GetHead(ctx, c.base)
	if err == nil {
		return head, nil
	}
	// An Application does not say whether its revision is a branch or a tag.
	if o := c.target.Origin; forge.IsNotFound(err) && o != nil && o.Kind == origin.KindApplication && o.Git.Branch == c.base {
		if _, err := c.repository.GetDefaultBranch(ctx); err == nil {
			return "", c.refuse(origin.Pinned(o.Ref, "targetRevision", c.base))
		}
	}
	return "", c.failed("read branch "+c.base, err)
}
