// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package origins

import (
	"io"
	"net/http"
	"net/http/httptest"
	"path"
	"testing"

	. "github.com/onsi/gomega"
	operatorsv1alpha1 "github.com/operator-framework/api/pkg/operators/v1alpha1"
	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/client-go/rest"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/candor-dev/candor/internal/fixes/imageupdate"
)

func TestTheAdviceForOLMv1NamesTheClusterExtension(t *testing.T) {
	for name, references := range map[string][]metav1.OwnerReference{
		"Helm":         {{APIVersion: "olm.operatorframework.io/v1", Kind: "ClusterExtension", Name: "tills"}},
		"Boxcutter":    {{APIVersion: "olm.operatorframework.io/v1", Kind: "ClusterObjectSet", Name: "tills-3"}},
		"kept by Helm": nil,
	} {
		owner := ownerOf(&metav1.ObjectMeta{
			Labels:          map[string]string{"olm.operatorframework.io/owner-name": "tills"},
			OwnerReferences: references,
		})
		NewWithT(t).Expect(imageupdate.AdviseOwner(*owner)).To(And(
			HaveField("Action", BeEquivalentTo("UpdateOperator")), HaveField("Message", ContainSubstring("ClusterExtension tills."))), name)
	}
}

// olmResponses is keyed by the last part of a request's path.
var olmResponses = map[string]string{
	"subscriptions": `{"items": [{"metadata": {"namespace": "shop", "name": "tills"},
		"spec": {"name": "till", "source": "certified", "sourceNamespace": "catalogs"},
		"status": {"installedCSV": "till.v1.0.0", "currentCSV": "till.v1.0.1", "installPlanRef": {"name": "install-x"}}}]}`,
	"install-x": `{"metadata": {"name": "install-x"}, "spec": {"approved": false, "clusterServiceVersionNames": ["till.v1.0.1"]}}`,
	"packagemanifests": `{"apiVersion": "packages.operators.coreos.com/v1", "kind": "PackageManifestList", "items": [{"status": {
		"defaultChannel": "stable", "channels": [
		{"name": "stable", "currentCSV": "till.v1.0.2", "currentCSVDesc": {"version": "1.0.2"}},
		{"name": "old", "currentCSV": "till.v0.9.0", "currentCSVDesc": {"version": "0.9.0"}, "deprecation": {"message": "ended"}}]}}]}`,
}

// readSubscription reads from an OLM whose package server responds with the given status.
func readSubscription(t *testing.T, packageServerStatus int) *imageupdate.Subscription {
	g := NewWithT(t)
	server := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		name, query := path.Base(r.URL.Path), r.URL.Query()
		selectsOne := query.Get("labelSelector") == "catalog=certified,catalog-namespace=catalogs" && query.Get("fieldSelector") == "metadata.name=till"
		switch {
		case r.Method != http.MethodGet, name == "packagemanifests" && !selectsOne:
			t.Errorf("unexpected request: %s %s", r.Method, r.URL)
		case name == "packagemanifests" && packageServerStatus != http.StatusOK:
			w.WriteHeader(packageServerStatus)
		default:
			w.Header().Set("Content-Type", "application/json")
			_, _ = io.WriteString(w, olmResponses[name])
		}
	}))
	defer server.Close()
	scheme := runtime.NewScheme()
	g.Expect(operatorsv1alpha1.AddToScheme(scheme)).To(Succeed())
	mapper := meta.NewDefaultRESTMapper(nil)
	mapper.Add(operatorsv1alpha1.SchemeGroupVersion.WithKind("Subscription"), meta.RESTScopeNamespace)
	mapper.Add(operatorsv1alpha1.SchemeGroupVersion.WithKind("InstallPlan"), meta.RESTScopeNamespace)
	mapper.Add(packageManifestList.GroupVersion().WithKind("PackageManifest"), meta.RESTScopeNamespace)
	api, err := client.New(&rest.Config{Host: server.URL}, client.Options{Scheme: scheme, Mapper: mapper})
	g.Expect(err).NotTo(HaveOccurred())
	found, err := (&Reader{API: api}).findSubscription(t.Context(), imageupdate.Owner{Namespace: "shop", Name: "till.v1.0.0"})
	g.Expect(err).NotTo(HaveOccurred())
	return found
}

func TestChannelsComeFromTheSubscriptionsCatalog(t *testing.T) {
	NewWithT(t).Expect(readSubscription(t, http.StatusOK).Channels).To(HaveExactElements(
		imageupdate.Channel{Name: "stable", Head: "till.v1.0.2", Version: "1.0.2", IsDefault: true},
		imageupdate.Channel{Name: "old", Head: "till.v0.9.0", Version: "0.9.0", IsDeprecated: true}))
}

func TestThePackageServerIsOptional(t *testing.T) {
	for _, status := range []int{http.StatusNotFound, http.StatusForbidden, http.StatusServiceUnavailable} {
		NewWithT(t).Expect(readSubscription(t, status)).To(Equal(
			&imageupdate.Subscription{Name: "tills", InstallPlan: "install-x", Installs: []string{"till.v1.0.1"}}))
	}
}
