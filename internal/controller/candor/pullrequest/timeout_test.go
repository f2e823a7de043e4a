// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package pullrequest

import (
	"context"
	"os"
	"path/filepath"
	"testing"
	"time"

	. "github.com/onsi/gomega"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/client-go/rest"
	"k8s.io/client-go/util/workqueue"
	ctrl "sigs.k8s.io/controller-runtime"
	"sigs.k8s.io/controller-runtime/pkg/cache"
	"sigs.k8s.io/controller-runtime/pkg/cache/informertest"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/config"
	"sigs.k8s.io/controller-runtime/pkg/controller"
	"sigs.k8s.io/controller-runtime/pkg/controller/controllertest"
	metricsserver "sigs.k8s.io/controller-runtime/pkg/metrics/server"
)

// idleCache lets a manager run without an API server.
type idleCache struct{ informertest.FakeInformers }

func (*idleCache) GetInformer(context.Context, client.Object, ...cache.InformerGetOption) (cache.Informer, error) {
	return controllertest.NewFakeInformer(controllertest.Synced), nil
}

func TestARenderingThatOutlastsTheManagersTimeoutIsReported(t *testing.T) {
	f := newFixture(t)
	f.renderer.Wrap = nil
	f.renderer.Program = filepath.Join(t.TempDir(), "render")
	f.Expect(os.WriteFile(f.renderer.Program, []byte("#!/bin/sh\nexec /bin/sleep 600\n"), 0o700)).To(Succeed())
	u := f.addUpdate("shop", "web")
	r := f.newReconciler()
	r.checkTimeout = time.Second
	mgr, err := ctrl.NewManager(&rest.Config{Host: f.git.URL}, ctrl.Options{
		Scheme: f.Scheme(), Metrics: metricsserver.Options{BindAddress: "0"},
		Controller: config.Controller{ReconciliationTimeout: r.checkTimeout / 2, SkipNameValidation: new(true)},
		NewCache:   func(*rest.Config, cache.Options) (cache.Cache, error) { return &idleCache{}, nil },
	})
	f.Expect(err).NotTo(HaveOccurred())
	queue := workqueue.NewTypedRateLimitingQueue(workqueue.DefaultTypedControllerRateLimiter[ctrl.Request]())
	f.Expect(r.SetupWithManager(mgr, controller.Options{
		NewQueue: func(string, workqueue.TypedRateLimiter[ctrl.Request]) workqueue.TypedRateLimitingInterface[ctrl.Request] {
			return queue
		},
	})).To(Succeed())
	stopped := make(chan error)
	go func() { stopped <- mgr.Start(f.ctx) }()
	t.Cleanup(func() { f.Expect(<-stopped).To(Succeed()) })

	key := client.ObjectKeyFromObject(u)
	f.Eventually(func() ([]metav1.Condition, error) {
		f.clock.Step(time.Second) // a busy machine can time out before the rendering, and then needs the retry
		queue.Add(ctrl.Request{NamespacedName: key})
		err := f.Get(f.ctx, key, u)
		return u.Status.Conditions, err
	}, 2*time.Minute).Should(ConsistOf(And(HaveField("Reason", "RenderFailed"), HaveField("Message", ContainSubstring("more CPU")))))
	f.Expect(u.Status.PullRequest.NextCheckTime.Time).To(BeTemporally("~", f.clock.Now().Add(time.Hour), poll))
}
