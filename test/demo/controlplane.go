// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package main

import (
	"context"
	"errors"
	"fmt"
	"os"
	"path/filepath"

	"k8s.io/client-go/rest"
	"k8s.io/client-go/tools/clientcmd"
	clientcmdapi "k8s.io/client-go/tools/clientcmd/api"

	"github.com/candor-dev/candor/internal/app"
	"github.com/candor-dev/candor/test/kube"
)

// startCluster starts an API server and installs Candor's CRDs, Trivy Operator's CRDs and the manager's RBAC resources.
func startCluster(ctx context.Context) (*kube.Cluster, error) {
	if os.Getenv("KUBEBUILDER_ASSETS") == "" {
		return nil, errors.New("KUBEBUILDER_ASSETS is not set; run make demo, which sets it")
	}
	cluster, err := kube.Start(kube.Options{Scheme: app.NewScheme()})
	if err != nil {
		return nil, err
	}
	if err := errors.Join(cluster.InstallTrivyCRDs(ctx), cluster.InstallManagerRBAC(ctx)); err != nil {
		return nil, errors.Join(err, cluster.Stop())
	}
	return cluster, nil
}

// serveControlPlane prints instructions for using the API server. If the once argument is false, the function then blocks until ctx is
// canceled.
func serveControlPlane(ctx context.Context, cluster *kube.Cluster, dir string, once bool, out *terminal) error {
	admin, manager := filepath.Join(dir, "admin.kubeconfig"), filepath.Join(dir, "manager.kubeconfig")
	config, err := cluster.ManagerConfig(ctx)
	if err = errors.Join(err, cluster.Kubeconfig(admin)); err != nil {
		return err
	}
	if err := writeKubeconfig(manager, config); err != nil {
		return err
	}
	out.printTitle("An API server is running with the Candor and Trivy Operator CRDs. There are no controllers or nodes, so pods do not start.")
	out.print("\n  Connect as an administrator:             export KUBECONFIG=%s", admin)
	out.print("  Run the manager with its permissions:    KUBECONFIG=%s make run", manager)
	out.print("  Create the samples:                      kubectl apply -k config/samples")
	out.print("\nThe manager's token expires after 24 hours. To stop and delete everything, press Ctrl-C.")
	if !once {
		<-ctx.Done()
	}
	return nil
}

func writeKubeconfig(path string, config *rest.Config) error {
	const name = "candor"
	kubeconfig := clientcmdapi.NewConfig()
	kubeconfig.Clusters[name] = &clientcmdapi.Cluster{Server: config.Host, CertificateAuthorityData: config.CAData, CertificateAuthority: config.CAFile}
	kubeconfig.AuthInfos[name] = &clientcmdapi.AuthInfo{Token: config.BearerToken}
	kubeconfig.Contexts[name] = &clientcmdapi.Context{Cluster: name, AuthInfo: name}
	kubeconfig.CurrentContext = name
	if err := clientcmd.WriteToFile(*kubeconfig, path); err != nil {
		return fmt.Errorf("writing the manager's kubeconfig: %w", err)
	}
	return nil
}
