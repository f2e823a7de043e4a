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

	lru "k8s.io/apimachinery/pkg/util/cache"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/fixes/forge"
	"github.com/candor-dev/candor/internal/fixes/imageupdate"
	"github.com/candor-dev/candor/internal/fixes/pullrequest"
	"github.com/candor-dev/candor/internal/lifecycle/fault"
)

const (
	// probeTimeout is short, because a probe delays the status of other policies.
	probeTimeout = 10 * time.Second
	// probeInterval is how long a success counts. A token can expire while its Secret stays the same.
	probeInterval = 24 * time.Hour
	// maxProbeDelay limits the delay after a failure. The delay grows, because servers block clients whose logins keep failing.
	maxProbeDelay   = 15 * time.Minute
	maxCachedProbes = 4096
)

// Prober tries the Git settings of policies with a read. It is safe for concurrent use.
type Prober struct {
	git    *Client
	probes *lru.LRUExpireCache
}

// Access is the result of a probe.
type Access struct {
	// Reason is that of the GitAvailable condition. Message has one line for each missing step.
	Reason, Message string
}

type probe struct {
	Access
	// backoff is zero after a success.
	backoff time.Duration
	next    time.Time
}

// NewProber returns nil if git is nil.
func NewProber(git *Client) *Prober {
	if git == nil {
		return nil
	}
	return &Prober{git: git, probes: lru.NewLRUExpireCacheWithClock(maxCachedProbes, git.Clock)}
}

// Probe contacts an allowed server if the repository or the Secret has changed, or the last result has expired. An error is a failure of
// the Kubernetes API.
func (p *Prober) Probe(ctx context.Context, settings *imageupdate.Settings, allowedHosts []string) (Access, error) {
	repo := chooseRepository(settings)
	if repo == nil {
		return Access{candorv1alpha1.ReasonGitMisconfigured, "The mode PullRequest requires spec.gitOpsRepo."}, nil
	}
	var missing []error
	if _, problem := checkHost(repo, describePlace(settings), allowedHosts); problem != nil {
		missing = append(missing, problem)
	}
	session := &Session{Client: p.git, Request: Request{Settings: settings}, Target: Target{Repo: repo}}
	options := session.newOptions()
	credentials, err := readCredentials(ctx, p.git.Secrets, session.secret(), &options)
	if _, isProblem := errors.AsType[*fault.Fault](err); isProblem {
		missing = append(missing, err)
	} else if err != nil {
		return Access{}, err
	}
	if len(missing) > 0 {
		return Access{fault.Of(missing[0], "").Reason, errors.Join(missing...).Error()}, nil
	}

	key := pullrequest.Hash(settings.UID, repo, credentials)
	cached, _ := p.probes.Get(key)
	last, _ := cached.(probe)
	now := p.git.Clock.Now()
	if now.Before(last.next) {
		return last.Access, nil
	}
	result := probe{Access: session.tryRead(ctx, options), next: now.Add(probeInterval)}
	if err := ctx.Err(); err != nil {
		return Access{}, err
	}
	if result.Reason != candorv1alpha1.ReasonAvailable {
		result.backoff = min(max(2*last.backoff, minRetryDelay), maxProbeDelay)
		result.next = now.Add(result.backoff)
	}
	p.probes.Add(key, result, probeInterval)
	return result.Access, nil
}

// chooseRepository returns the first repository that a policy names in full, or else only its server. It returns nil if there is neither.
func chooseRepository(settings *imageupdate.Settings) *candorv1alpha1.GitOpsRepo {
	if !settings.IsCluster() {
		return settings.GitOpsRepo
	}
	for _, entry := range settings.Cluster.Repositories {
		if !strings.Contains(entry, "://") {
			entry = "https://" + entry
		}
		if repo := pullrequest.ListedRepository(settings, entry); repo != nil && !strings.Contains(entry, "*") {
			return repo
		}
	}
	return pullrequest.GitServer(settings)
}

func (s *Session) tryRead(ctx context.Context, options forge.Options) Access {
	ctx, cancel := context.WithTimeout(ctx, probeTimeout)
	defer cancel()
	disclosure := pullrequest.DisclosureByPolicy(s.Settings)
	if s.Settings.IsCluster() && options.Name == "" {
		return s.describeAccess("log in to "+options.Host, disclosure, forge.CheckCredentials(ctx, options))
	}
	repository, err := forge.New(options)
	if err != nil {
		return Access{candorv1alpha1.ReasonGitMisconfigured, fmt.Sprintf("In %s, %v.", describePlace(s.Settings), err)}
	}

	isPrivate, err := repository.CheckAccess(ctx)
	disclosure = cmp.Or(disclosure, pullrequest.DisclosureByVisibility(isPrivate))
	return s.describeAccess("read "+options.Owner+"/"+options.Name, disclosure, err)
}

func (s *Session) describeAccess(action string, disclosure pullrequest.Disclosure, err error) Access {
	if err == nil {
		const limit = "Only a pull request tests all permissions and the repository's rules."
		return Access{candorv1alpha1.ReasonAvailable, fmt.Sprintf("Candor can %s. %s %s", action, disclosure.Describe(), limit)}
	}
	_, isDenied := errors.AsType[*forge.DeniedError](err)
	if isDenied {
		action = "get write access"
	}
	problem := s.diagnose(action, err, 0)
	access := Access{problem.Reason, problem.Error()}
	if isDenied && s.Settings.IsCluster() && s.Target.Repo.Repo != "" {
		access.Message += " If the repository is no longer in use, remove it from spec.fixes.repositories."
	}
	switch access.Reason {
	case candorv1alpha1.ReasonGitNotFound, candorv1alpha1.ReasonGitRefused:
		access.Message += fmt.Sprintf(" Candor notices a change on the server within %.0f minutes, or sooner if the Secret's data changes.", maxProbeDelay.Minutes())
	case candorv1alpha1.ReasonGitUnauthorized:
		access.Message += fmt.Sprintf(" For a token in token.txt, run: kubectl create secret generic %[1]s --from-file=token=token.txt "+
			"--dry-run=client -o yaml -n %[2]s | kubectl patch secret %[1]s -n %[2]s --patch-file=/dev/stdin", s.Target.Repo.SecretRef.Name, s.Settings.Namespace)
	}
	return access
}
