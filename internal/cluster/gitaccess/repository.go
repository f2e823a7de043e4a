// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package gitaccess

import (
	"context"
	"errors"
	"strings"
	"time"

	"sigs.k8s.io/controller-runtime/pkg/client"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/fixes/forge"
	"github.com/candor-dev/candor/internal/fixes/origin"
	"github.com/candor-dev/candor/internal/fixes/pullrequest"
)

func (s *Session) secret() client.ObjectKey {
	return client.ObjectKey{Namespace: s.Settings.Namespace, Name: s.Target.Repo.SecretRef.Name}
}

// newOptions returns options without credentials.
func (s *Session) newOptions() forge.Options {
	repo := s.Target.Repo
	return forge.Options{
		Provider: forge.Provider(repo.Provider), Host: repo.Host, Owner: repo.Owner, Name: repo.Repo, Secret: s.secret().String(),
		HTTP: s.HTTP, Clock: s.Clock, Pauses: &s.pauses, AppTokens: s.caches().appTokens, Observe: s.CountRequest,
	}
}

// connect creates the client for the repository. It reads the Secret only if the host is allowed.
func (s *Session) connect(ctx context.Context) error {
	repo := s.Target.Repo
	options := s.newOptions()
	options.RenewsAppToken = s.Record.Caveat == candorv1alpha1.CaveatChecksUnreadable && !s.MayShare
	place := describePlace(s.Settings)
	api, problem := checkHost(repo, place, s.AllowedHosts)
	if problem != nil {
		return problem
	}
	if s.Settings.Namespace == "" {
		return terminal(candorv1alpha1.ReasonGitMisconfigured, "The manager has no namespace for the Secret of %s. Set --cluster-resource-namespace.", place)
	}
	_, err := readCredentials(ctx, s.Secrets, s.secret(), &options)
	if err != nil {
		return err
	}
	if s.Repository, err = forge.New(options); err != nil {
		return misconfigured("In %s, %v.", place, err)
	}
	if s.Base, err = s.resolveBase(ctx, api.String()); err != nil {
		return err
	}
	s.RepositoryHash = pullrequest.Hash(api.String(), strings.ToLower(repo.Owner+"/"+strings.TrimSuffix(repo.Repo, ".git")), s.Base)
	return nil
}

// resolveBase returns the base branch. While nothing else changes, it looks up the default branch once a day.
func (s *Session) resolveBase(ctx context.Context, api string) (string, error) {
	const day = 24 * time.Hour
	wasCheckedToday := s.Record.NextCheckTime.Add(-s.PollInterval).Truncate(day).Equal(s.Clock.Now().Truncate(day))
	isRecorded := s.Record.BaseBranch != "" && s.Record.BaseCommit != "" && s.Record.OriginHash == s.Target.Hash()
	switch {
	case s.Target.branch != "":
		return s.Target.branch, nil
	case isRecorded && wasCheckedToday:
		return s.Record.BaseBranch, nil
	}
	key := s.sharingKey(api, s.Target.Repo.Owner, s.Target.Repo.Repo)
	if shared, isShared := s.caches().heads.Get(key); isShared && s.MayShare {
		return shared.(string), nil
	}
	name, err := s.Repository.GetDefaultBranch(ctx)
	if err != nil {
		return "", s.Explain("read the repository's default branch", err)
	}
	s.caches().heads.Add(key, name, s.PollInterval/2)
	return name, nil
}

// sharingKey limits a shared response to the session's Secret, because other credentials may have no access.
func (s *Session) sharingKey(subject ...string) string {
	return pullrequest.Hash(subject, s.Settings.Namespace, s.Target.Repo.SecretRef.Name)
}

// sharedHead is an item of the cache of heads. time is when its request began.
type sharedHead struct {
	commit string
	time   time.Time
}

// readHead returns the latest commit of the base branch.
func (s *Session) readHead(ctx context.Context) (string, error) {
	key := s.sharingKey(s.RepositoryHash)
	if shared, isShared := s.caches().heads.Get(key); isShared && s.MayShare && shared.(sharedHead).time.After(s.SharedAfter) {
		s.isHeadShared = true
		return shared.(sharedHead).commit, nil
	}

	start := s.Clock.Now()
	head, err := s.Repository.GetHead(ctx, s.Base)
	if err == nil {
		s.caches().heads.Add(key, sharedHead{head, start}, s.PollInterval/2)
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

// Confirm returns an error if the session has shared its Head or its origin, and that is outdated. Call it before a write, and before you
// blame the repository for a missing file.
func (s *Session) Confirm(ctx context.Context) error {
	s.MayShare = false
	if err := s.confirmOrigin(ctx); err != nil || !s.isHeadShared {
		return err
	}

	s.isHeadShared = false
	head, err := s.readHead(ctx)
	if err == nil && head != s.Head {
		return errors.New("the base branch changed during the reconciliation")
	}
	return err
}
