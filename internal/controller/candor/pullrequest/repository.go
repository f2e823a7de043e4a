// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package pullrequest

import (
	"cmp"
	"context"
	"crypto/tls"
	"errors"
	"fmt"
	"net/http"
	"net/url"
	"strings"
	"time"

	"k8s.io/utils/lru"
	"sigs.k8s.io/controller-runtime/pkg/client"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/controller/candor/secrets"
	"github.com/candor-dev/candor/internal/egress"
	"github.com/candor-dev/candor/internal/fault"
	"github.com/candor-dev/candor/internal/fixes/forge"
	"github.com/candor-dev/candor/internal/fixes/gitops"
	"github.com/candor-dev/candor/internal/fixes/manifest"
	"github.com/candor-dev/candor/internal/netguard"
	"github.com/candor-dev/candor/internal/secrettext"
)

const (
	keyToken, keyAppID, keyAppKey = "token", "githubAppID", "githubAppPrivateKey"

	// maxFiles and maxBytes limit a search. Each file takes one request.
	maxFiles, maxBytes = 500, 16 << 20
	// maxCachedBlobs and maxCachedBlobSize limit the cache of files to 16 MiB.
	maxCachedBlobs, maxCachedBlobSize = 1024, 16 << 10
	// minRetryDelay is the delay after the first failed request.
	minRetryDelay = time.Minute
)

func misconfigured(recheck time.Duration, format string, values ...any) *outcome {
	return &outcome{candorv1alpha1.ReasonGitMisconfigured, fmt.Sprintf(format, values...), recheck}
}

// connect creates the client for the repository. It reads the Secret only if the host is allowed.
func (c *check) connect(ctx context.Context) error {
	repo := c.policy.Spec.GitOpsRepo
	if repo == nil {
		return misconfigured(0, "SignalPolicy %s has no gitOpsRepo. Add it, or set fixes.mode to Suggest.", c.policy.Name)
	}
	options := forge.Options{
		Provider: cmp.Or(forge.Provider(repo.Provider), forge.GitHub), Host: repo.Host, Owner: repo.Owner, Name: repo.Repo,
		HTTP: c.HTTP, Clock: c.Clock, Pauses: &c.pauses, Observe: c.Metrics.countRequest,
	}
	api, err := forge.APIURL(options.Provider, options.Host)
	if err != nil {
		return misconfigured(0, "In gitOpsRepo, %v.", err)
	}
	if !gitops.IsAllowed(api, c.operating.Spec.AllowedGitHosts) {
		host := strings.TrimPrefix(api.Scheme+"://"+strings.Replace(api.Host, "api.github.com", "github.com", 1), "https://")
		return &outcome{reason: candorv1alpha1.ReasonGitHostNotAllowed, message: fmt.Sprintf(
			"The Git server is not allowed. An administrator can add %q to spec.allowedGitHosts in the OperatingPolicy.", host)}
	}
	secret, err := c.Secrets.Read(ctx, client.ObjectKey{Namespace: c.update.Namespace, Name: repo.SecretRef.Name}, keyToken, keyAppID, keyAppKey)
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
		return misconfigured(secrets.SecretRecheck, "Secret %s has no valid token. Store only the token in the key %s, or set the keys %s and %s.",
			repo.SecretRef.Name, keyToken, keyAppID, keyAppKey)
	}
	if c.repository, err = forge.New(options); err != nil {
		return misconfigured(secrets.SecretRecheck, "In gitOpsRepo, %v.", err)
	}
	c.base = cmp.Or(repo.BaseBranch, "main")
	c.repositoryHash = gitops.Hash(api.String(), strings.ToLower(repo.Owner+"/"+strings.TrimSuffix(repo.Repo, ".git")), c.base)
	return nil
}

// readFiles returns the YAML files in the policy's paths. It also returns the entry of each file, by path.
func (c *check) readFiles(ctx context.Context, commit string) ([]manifest.File, map[string]forge.File, error) {
	tooLarge := misconfigured(c.PollInterval, "The paths contain more than %d YAML files or %d MiB. "+
		"Set gitOpsRepo.paths to the directories of this namespace.", maxFiles, maxBytes>>20)
	var files []manifest.File
	entries := map[string]forge.File{}
	for _, path := range gitops.Paths(c.policy.Spec.GitOpsRepo) {
		listed, err := c.repository.ListFiles(ctx, commit, path)
		switch {
		case errors.Is(err, forge.ErrTooManyFiles):
			return nil, nil, tooLarge
		case err != nil:
			return nil, nil, c.failed("list files", err)
		case len(listed) == 0:
			return nil, nil, misconfigured(c.PollInterval, "Branch %s has no files at %q. Correct gitOpsRepo.paths or path.", c.base, path)
		}
		for _, f := range listed {
			if _, isListed := entries[f.Path]; !isListed && (f.Path == path || gitops.IsSearched(f)) {
				entries[f.Path], files = f, append(files, manifest.File{Path: f.Path})
			}
		}
	}
	size := 0
	for i := 0; i < len(files) && len(files) <= maxFiles && size <= maxBytes; i++ {
		var err error
		if files[i].Content, err = c.readFile(ctx, entries[files[i].Path]); err != nil {
			return nil, nil, c.failed("read "+fault.OneLine(files[i].Path, 200), err)
		}
		size += len(files[i].Content)
	}
	if len(files) > maxFiles || size > maxBytes {
		return nil, nil, tooLarge
	}
	return files, entries, nil
}

// readFile caches small files. Namespaces can share them, because each has listed the file with its own credentials.
func (c *check) readFile(ctx context.Context, file forge.File) ([]byte, error) {
	c.blobsOnce.Do(func() { c.blobs = lru.New(maxCachedBlobs) })
	key := c.repositoryHash + file.ID
	if content, isCached := c.blobs.Get(key); isCached {
		return content.([]byte), nil
	}
	content, err := c.repository.ReadFile(ctx, file)
	if err == nil && len(content) <= maxCachedBlobSize {
		c.blobs.Add(key, content)
	}
	return content, err
}

// failed converts the error of a request to an outcome. The delay grows with the time for which the condition has been False.
func (c *check) failed(action string, err error) *outcome {
	o, remedy := &outcome{reason: candorv1alpha1.ReasonGitUnavailable, recheck: minRetryDelay}, "Candor will retry."
	if last := c.lastCondition(); strings.HasPrefix(last.Reason, "Git") {
		o.recheck = max(min(c.Clock.Since(last.LastTransitionTime.Time), c.PollInterval), minRetryDelay)
	}
	if wrapped := (*url.Error)(nil); errors.As(err, &wrapped) {
		err = wrapped.Err
	}
	response, certificate := &forge.Error{}, (*tls.CertificateVerificationError)(nil)
	errors.As(err, &response)
	o.recheck = max(o.recheck, response.RetryAfter)
	switch {
	case response.IsRateLimit:
		o.reason = candorv1alpha1.ReasonGitRateLimited
		o.message = fmt.Sprintf("Candor could not %s: %v. Candor sends no request with these credentials until the limit resets.", action, response)
		return o
	case response.Status == http.StatusUnauthorized:
		o.reason, remedy = candorv1alpha1.ReasonGitUnauthorized, "Store valid credentials in Secret "+c.policy.Spec.GitOpsRepo.SecretRef.Name+"."
	case response.Status == http.StatusNotFound:
		o.reason = candorv1alpha1.ReasonGitNotFound
		remedy = "Check provider, host, owner, repo and baseBranch in gitOpsRepo, and that the credentials give access to the repository."
	case response.Status == http.StatusBadRequest && strings.HasPrefix(c.policy.Spec.GitOpsRepo.Host, "http://"):
		o.reason, remedy = candorv1alpha1.ReasonGitRefused, "If the server requires HTTPS, use https:// in gitOpsRepo.host."
	case isRefusal(err):
		o.reason = candorv1alpha1.ReasonGitRefused
		remedy = "Check that the credentials can write contents and pull requests, and that no rule protects branches named candor/*."
	case errors.As(err, &certificate):
		remedy = "An administrator can add the issuing CA to the file that --ca-bundle refers to."
	case errors.Is(err, egress.ErrBodyTooLarge):
		o.reason, remedy = candorv1alpha1.ReasonGitMisconfigured, "Set gitOpsRepo.paths so that large files are excluded."
	case errors.Is(err, egress.ErrRedirect):
		o.reason, remedy = candorv1alpha1.ReasonGitMisconfigured, "If the repository was renamed or moved, update host, owner and repo in gitOpsRepo."
	case errors.Is(err, netguard.ErrDisallowed), errors.Is(err, forge.ErrUnexpectedResponse):
		o.reason, remedy = candorv1alpha1.ReasonGitMisconfigured, "Check provider, host, owner and repo in gitOpsRepo."
	}
	o.message = fmt.Sprintf("Candor could not %s: %s. %s To check again now, set the %s annotation to a new value.",
		action, fault.OneLine(err.Error(), 400), remedy, candorv1alpha1.AnnotationRetry)
	return o
}

// isRefusal reports whether the server certainly did not carry out a request.
func isRefusal(err error) bool {
	var response *forge.Error
	return errors.As(err, &response) && response.Status < http.StatusInternalServerError && response.Status != http.StatusRequestTimeout
}
