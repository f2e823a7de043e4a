// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package gitaccess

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
func (s *Session) connect(ctx context.Context) error {
	repo := s.Target.Repo
	options := forge.Options{
		Provider: cmp.Or(forge.Provider(repo.Provider), forge.GitHub), Host: repo.Host, Owner: repo.Owner, Name: repo.Repo,
		HTTP: s.HTTP, Clock: s.Clock, Pauses: &s.pauses, AppTokens: s.caches().appTokens, Observe: s.CountRequest,
	}
	place := "gitOpsRepo"
	if s.Settings.IsCluster() {
		place = s.Settings.Describe()
	}
	api, err := forge.APIURL(options.Provider, options.Host)
	if err != nil {
		return misconfigured(0, "In %s, %v.", place, err)
	}
	if !gitops.IsAllowed(api, s.AllowedHosts) {
		host := strings.TrimPrefix(api.Scheme+"://"+strings.Replace(api.Host, "api.github.com", "github.com", 1), "https://")
		return &Problem{Reason: candorv1alpha1.ReasonGitHostNotAllowed, Message: fmt.Sprintf(
			"The Git server is not allowed. An administrator can add %q to spec.allowedGitHosts in the OperatingPolicy.", host)}
	}
	if s.Settings.Namespace == "" {
		return misconfigured(0, "The manager has no namespace for the Secret of %s. Set --cluster-resource-namespace.", place)
	}
	secret, err := s.Secrets.Read(ctx, client.ObjectKey{Namespace: s.Settings.Namespace, Name: repo.SecretRef.Name}, keyToken, keyAppID, keyAppKey)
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
			s.Settings.Namespace+"/"+repo.SecretRef.Name, keyToken, keyAppID, keyAppKey)
	}
	if s.Repository, err = forge.New(options); err != nil {
		return misconfigured(secrets.SecretRecheck, "In %s, %v.", place, err)
	}
	if s.Base, err = s.resolveBase(ctx); err != nil {
		return err
	}
	s.RepositoryHash = gitops.Hash(api.String(), strings.ToLower(repo.Owner+"/"+strings.TrimSuffix(repo.Repo, ".git")), s.Base)
	return nil
}

// resolveBase returns the base branch. While nothing else changes, it looks up the default branch once a day.
func (s *Session) resolveBase(ctx context.Context) (string, error) {
	const day = 24 * time.Hour
	wasCheckedToday := s.Record.NextCheckTime.Add(-s.PollInterval).Truncate(day).Equal(s.Clock.Now().Truncate(day))
	isRecorded := s.Record.BaseBranch != "" && s.Record.BaseCommit != "" && s.Record.OriginHash == s.Target.Hash()
	switch {
	case s.Target.branch != "":
		return s.Target.branch, nil
	case isRecorded && wasCheckedToday:
		return s.Record.BaseBranch, nil
	}
	name, err := s.Repository.GetDefaultBranch(ctx)
	if err != nil {
		return "", s.Explain("read the repository's default branch", err)
	}
	return name, nil
}

// readHead returns the latest commit of the base branch.
func (s *Session) readHead(ctx context.Context) (string, error) {
	head, err := s.Repository.GetHead(ctx, s.Base)
	if err == nil {
		return head, nil
	}
	// An Application does not say whether its revision is a branch or a tag.
	if o := s.Target.Origin; forge.IsNotFound(err) && o != nil && o.Kind == origin.KindApplication && o.Git.Branch == s.Base {
		if _, err := s.Repository.GetDefaultBranch(ctx); err == nil {
			return "", s.refuse(origin.Pinned(o.Ref, "targetRevision", s.Base))
		}
	}
	return "", s.Explain("read branch "+s.Base, err)
}
