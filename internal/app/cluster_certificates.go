// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package app

import (
	"crypto/tls"
	"errors"
	"flag"
	"fmt"
	"io/fs"
	"path/filepath"

	ctrl "sigs.k8s.io/controller-runtime"

	"github.com/candor-dev/candor/internal/egress"
)

// ClusterCertificateOptions locates the certificates that OpenShift provides. The files are optional, and can appear or change while the
// manager is running.
type ClusterCertificateOptions struct {
	// CADir contains the cluster's trusted CAs and its service CA.
	CADir string
	// MetricsCertPath contains tls.crt and tls.key for the metrics endpoint.
	MetricsCertPath string
}

func (o *ClusterCertificateOptions) addFlags(flags *flag.FlagSet) {
	flags.StringVar(&o.CADir, "cluster-ca-dir", "/etc/candor/cluster-ca", "Mount path of the optional ConfigMaps candor-trusted-ca and "+
		"candor-service-ca. If ca-bundle.crt or service-ca.crt exists in this directory, Candor trusts it in addition to --ca-bundle.")
	flags.StringVar(&o.MetricsCertPath, "metrics-cert-path", "/etc/candor/metrics-cert", "Directory containing tls.crt and tls.key for "+
		"the metrics endpoint. While these files do not exist, the endpoint uses a self-signed certificate.")
}

func (o *ClusterCertificateOptions) openCAFiles() []*egress.CAFile {
	if o.CADir == "" {
		return nil
	}
	var files []*egress.CAFile
	// The last two files come from the ConfigMaps in the bundle for OpenShift's catalog.
	for _, name := range []string{"ca-bundle.crt", "service-ca.crt", "openshift-ca.crt", "openshift-service-ca.crt"} {
		files = append(files, egress.OpenOptionalCAFile(filepath.Join(o.CADir, name), ctrl.Log))
	}
	return files
}

// useMetricsCertificate makes the server read the certificate for each connection. The metrics server's own CertDir option would keep the
// self-signed certificate if the files appear after startup.
func (o *ClusterCertificateOptions) useMetricsCertificate(config *tls.Config) {
	if o.MetricsCertPath == "" {
		return
	}
	config.GetConfigForClient = func(*tls.ClientHelloInfo) (*tls.Config, error) {
		certificate, err := tls.LoadX509KeyPair(filepath.Join(o.MetricsCertPath, "tls.crt"), filepath.Join(o.MetricsCertPath, "tls.key"))
		if errors.Is(err, fs.ErrNotExist) {
			return config, nil
		}
		if err != nil {
			return nil, fmt.Errorf("--metrics-cert-path=%s: tls.crt and tls.key must be a PEM key pair: %w", o.MetricsCertPath, err)
		}
		withCertificate := config.Clone()
		withCertificate.Certificates, withCertificate.GetCertificate = []tls.Certificate{certificate}, nil
		return withCertificate, nil
	}
}
