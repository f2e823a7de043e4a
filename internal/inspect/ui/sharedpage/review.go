// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package sharedpage

import (
	"context"
	"fmt"
	"net/http"
	"slices"

	"golang.org/x/sync/errgroup"
	"golang.org/x/sync/semaphore"
	authenticationv1 "k8s.io/api/authentication/v1"
	authorizationv1 "k8s.io/api/authorization/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/runtime"
	authorizationclient "k8s.io/client-go/kubernetes/typed/authorization/v1"
	"k8s.io/client-go/rest"

	"github.com/candor-dev/candor/internal/inspect/load"
	"github.com/candor-dev/candor/internal/inspect/ui"
)

// maxParallelReviews is the number of reviews in progress for one token, and maxTotalReviews that for all of them.
const maxParallelReviews, maxTotalReviews = 16, 64

// reviewer asks the API server about the owner of a token. It has no credentials of its own.
type reviewer struct {
	client rest.Interface
	slots  *semaphore.Weighted
}

func newReviewer(config *rest.Config) (*reviewer, error) {
	config = rest.AnonymousClientConfig(config)
	config.QPS, config.RateLimiter = -1, nil
	shared, err := rest.HTTPClientFor(config)
	if err != nil {
		return nil, fmt.Errorf("creating the client for access reviews: %w", err)
	}
	own := *shared // the result can be the process's default client
	own.CheckRedirect = func(*http.Request, []*http.Request) error { return http.ErrUseLastResponse }
	c, err := authorizationclient.NewForConfigAndClient(config, &own)
	if err != nil {
		return nil, fmt.Errorf("creating the client for access reviews: %w", err)
	}
	return &reviewer{c.RESTClient(), semaphore.NewWeighted(maxTotalReviews)}, nil
}

// asker sends reviews with one user's token.
type asker struct {
	*reviewer
	token string
}

func (a asker) post(ctx context.Context, path string, review runtime.Object, body any) error {
	if err := a.slots.Acquire(ctx, 1); err != nil {
		return err
	}
	defer a.slots.Release(1)
	return a.client.Post().AbsPath(path).SetHeader("Authorization", "Bearer "+a.token).SetHeader("Content-Type", runtime.ContentTypeJSON).
		Body(body).Do(ctx).Into(review)
}

// whoAmI returns the user. The name is empty if the token may not ask, like those of OpenShift's proxy.
func (a asker) whoAmI(ctx context.Context) (ui.User, error) {
	review := &authenticationv1.SelfSubjectReview{}
	err := a.post(ctx, "/apis/authentication.k8s.io/v1/selfsubjectreviews", review,
		[]byte(`{"apiVersion":"authentication.k8s.io/v1","kind":"SelfSubjectReview"}`))
	if apierrors.IsForbidden(err) || apierrors.IsNotFound(err) {
		return ui.User{}, nil
	}
	return ui.User{Name: review.Status.UserInfo.Username, Groups: review.Status.UserInfo.Groups}, err
}

// question asks whether a user may list a kind in a namespace, or in the whole cluster if the namespace is empty.
type question struct {
	kind      *load.Kind
	namespace string
}

// ask adds the permitted questions to an access. Any error makes the access unusable.
func (a asker) ask(ctx context.Context, questions []question, into access) error {
	group, ctx := errgroup.WithContext(ctx)
	group.SetLimit(maxParallelReviews)
	allowed := make([]bool, len(questions))
	for i, q := range questions {
		group.Go(func() error {
			review := &authorizationv1.SelfSubjectAccessReview{}
			review.Spec.ResourceAttributes = &authorizationv1.ResourceAttributes{
				Verb: "list", Namespace: q.namespace, Group: q.kind.Resource.Group, Version: q.kind.Resource.Version,
				Resource: q.kind.Resource.Resource, Name: q.kind.Only,
			}
			err := a.post(ctx, "/apis/authorization.k8s.io/v1/selfsubjectaccessreviews", review, review)
			allowed[i] = review.Status.Allowed
			return err
		})
	}
	if err := group.Wait(); err != nil {
		return err
	}
	for i, q := range questions {
		if g := into[q.kind]; allowed[i] && q.namespace == "" {
			into[q.kind] = load.Grant{IsEverywhere: true}
		} else if allowed[i] {
			into[q.kind] = load.Grant{Namespaces: append(g.Namespaces, q.namespace)}
		}
	}
	for _, g := range into {
		slices.Sort(g.Namespaces)
	}
	return nil
}

// reviewAccess finds out what a user may list. Each round asks only about the namespaces in which its kinds can appear on a page.
func (a asker) reviewAccess(ctx context.Context, s store) (access, error) {
	result := access{}
	var questions []question
	add := func(namespaces []string, kinds ...*load.Kind) {
		for _, k := range kinds {
			if result.reading(k).IsEverywhere || s[k].currentState() == notInstalled {
				continue
			}
			for _, namespace := range namespaces {
				questions = append(questions, question{k, namespace})
			}
		}
	}
	own := func() []string { return s.namespacesOf(result[load.Findings]) }
	for _, round := range []func(){
		func() { add([]string{""}, load.AllKinds...) },
		func() { add(s.namespacesOf(load.Grant{IsEverywhere: true}), load.Findings) },
		func() {
			add(own(), slices.Concat([]*load.Kind{load.Policies, load.Updates, load.Pods}, load.ReportKinds)...)
			for _, k := range []*load.Kind{load.Suppressions, load.Pipelines} { // these have pages that need no Findings
				add(slices.Compact(slices.Sorted(slices.Values(slices.Concat(own(), s[k].namespaces())))), k)
			}
		},
		func() {
			isUnneeded := func(namespace string) bool { return !load.NeedsWorkloads(result.grantOf, namespace) }
			add(slices.DeleteFunc(slices.Clone(own()), isUnneeded), load.WorkloadKinds...)
		},
	} {
		questions = nil
		round()
		if err := a.ask(ctx, questions, result); err != nil {
			return nil, err
		}
	}
	return result, nil
}
