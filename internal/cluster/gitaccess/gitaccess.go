// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

// Package gitaccess connects to the Git repository that defines an ImageUpdate's workloads, under the rules of its policies. The
// imageupdate controller reads releases through it, and the pullrequest controller also writes.
package gitaccess

import (
	"context"
	"net/http"
	"sync"
	"sync/atomic"
	"time"

	lru "k8s.io/apimachinery/pkg/util/cache"
	"k8s.io/utils/clock"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/cluster/chartsource"
	"github.com/candor-dev/candor/internal/cluster/origins"
	"github.com/candor-dev/candor/internal/cluster/secrets"
	"github.com/candor-dev/candor/internal/fixes/deployer"
	"github.com/candor-dev/candor/internal/fixes/forge"
	"github.com/candor-dev/candor/internal/fixes/imageupdate"
	"github.com/candor-dev/candor/internal/fixes/pullrequest"
	"github.com/candor-dev/candor/internal/fixes/render"
	"github.com/candor-dev/candor/internal/memory/sizedcache"
)

const (
	maxCachedAppTokens = 256
	maxCachedHeads     = 1024
	maxCachedAuthors   = 1024
	// maxCachedRoots is the size of the cache of roots, and rootsOverhead that of an empty result, in bytes.
	maxCachedRoots, rootsOverhead = 1 << 20, 256
)

// Client holds what all sessions share. It is safe for concurrent use.
type Client struct {
	HTTP     *http.Client
	Secrets  *secrets.Secrets
	Clock    clock.PassiveClock
	Origins  *origins.Reader
	Renderer *render.Renderer
	Charts   *chartsource.Opener
	// Capabilities returns the version and the APIs of the cluster, on which charts can depend.
	Capabilities func() (deployer.Capabilities, error)
	// CountRequest is called for each request to a Git server.
	CountRequest func(method string, status int)
	// PollInterval is the time between checks of the Git server.
	PollInterval time.Duration

	cachesOnce sync.Once
	shared     *caches
	pauses     forge.Pauses
	// locks has a channel for each key that a session holds. The channel closes when the key is free.
	locks sync.Map
	// lists counts the lists of open pull requests that sessions have read.
	lists atomic.Uint64
}

type caches struct {
	objects   *forge.Cache
	appTokens *lru.LRUExpireCache
	// heads has the latest commits of base branches and the names of default branches, for half of the PollInterval.
	heads *lru.LRUExpireCache
	// authors has whether the author of a pull request may write to its repository, for the authorTTL.
	authors *lru.LRUExpireCache
	// pulls has the lists of pull requests.
	pulls *sizedcache.Cache[string, PullList]
	// roots has the results of findRoots.
	roots *sizedcache.Cache[string, foundRoots]
}

func (c *Client) caches() *caches {
	c.cachesOnce.Do(func() {
		c.shared = &caches{
			objects:   forge.NewCache(),
			appTokens: lru.NewLRUExpireCacheWithClock(maxCachedAppTokens, c.Clock),
			heads:     lru.NewLRUExpireCacheWithClock(maxCachedHeads, c.Clock),
			authors:   lru.NewLRUExpireCacheWithClock(maxCachedAuthors, c.Clock),
			pulls:     sizedcache.New[string, PullList](maxCachedPulls),
			roots:     sizedcache.New[string, foundRoots](maxCachedRoots),
		}
	})
	return c.shared
}

// lock lets one session at a time read what the others can then share.
func (c *Client) lock(ctx context.Context, key string) (unlock func(), err error) {
	own := make(chan struct{})
	for {
		other, isHeld := c.locks.LoadOrStore(key, own)
		if !isHeld {
			return func() {
				c.locks.Delete(key)
				close(own)
			}, nil
		}

		select {
		case <-other.(chan struct{}):
		case <-ctx.Done():
			return nil, ctx.Err()
		}
	}
}

// Request has the inputs of a Session, which does not modify them.
type Request struct {
	Update   *candorv1alpha1.ImageUpdate
	Settings *imageupdate.Settings
	// AllowedHosts is the OperatingPolicy's spec.allowedGitHosts.
	AllowedHosts []string
	// Record is the ImageUpdate's status.pullRequest.
	Record candorv1alpha1.PullRequestStatus
	// MayShare allows a Head and an origin that were recently read for another session or controller.
	MayShare bool
	// SharedAfter, if set, excludes a shared Head that was read before it.
	SharedAfter time.Time
	// Deployment, if set, is the origin that the caller has just read.
	Deployment *origins.Deployment
}

// Session is a connection to the repository of one ImageUpdate.
type Session struct {
	*Client
	Request

	Target     Target
	Repository forge.Repository
	// Base is the base branch, and Head is its latest commit.
	Base, Head string
	// RepositoryHash identifies the server, the repository and the base branch.
	RepositoryHash string

	isHeadShared, isOriginShared bool
	// byVisibility is empty until the session has read the repository's visibility.
	byVisibility pullrequest.Disclosure
}

// Open finds the repository, connects to it, and reads the head of the base branch. An error is either a *fault.Fault or a failure of the
// Kubernetes API. Even then, the Session has the Target if it is known.
func (c *Client) Open(ctx context.Context, request Request) (*Session, error) {
	s := &Session{Client: c, Request: request}
	if err := s.locate(ctx); err != nil {
		return s, err
	}
	if err := s.connect(ctx); err != nil {
		return s, err
	}
	var err error
	s.Head, err = s.readHead(ctx)
	return s, err
}

// Tree returns the files of the Head.
func (s *Session) Tree() *forge.Tree { return s.TreeAt(s.Head) }

// TreeAt returns the files of a commit.
func (s *Session) TreeAt(commit string) *forge.Tree {
	return s.caches().objects.Open(s.Repository, s.RepositoryHash, commit)
}
