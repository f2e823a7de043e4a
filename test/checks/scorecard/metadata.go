// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package main

import (
	"fmt"

	"github.com/blang/semver/v4"
	operatorsv1alpha1 "github.com/operator-framework/api/pkg/operators/v1alpha1"
)

const (
	openshiftAnnotation = "com.redhat.openshift.versions"
	featurePrefix       = "features.operators.openshift.io/"
	supported           = "supported"
	// minorVersionOffset is the difference between the minor versions of Kubernetes and OpenShift 4. For example, OpenShift 4.17 ships
	// Kubernetes 1.30.
	minorVersionOffset = 13
)

// checkMetadata checks the fields that catalogs and the console require but that other validators do not cover.
func checkMetadata(b *Bundle, n *notes) {
	csv := b.CSV
	for _, key := range []string{
		"description", "support", "repository", "certified", "createdAt", "operatorframework.io/suggested-namespace",
		"operators.openshift.io/valid-subscription", "operator.openshift.io/uninstall-message",
	} {
		if csv.Annotations[key] == "" {
			n.errorf("the annotation %s is missing", key)
		}
	}
	for _, feature := range []string{"disconnected", "fips-compliant", "proxy-aware", "tls-profiles", "token-auth-aws", "token-auth-azure", "token-auth-gcp"} {
		if value := csv.Annotations[featurePrefix+feature]; value != "true" && value != "false" {
			n.errorf("the annotation %s%s is %q: OpenShift certification requires true or false", featurePrefix, feature, value)
		}
	}
	for _, label := range []string{"arch.amd64", "arch.arm64", "arch.ppc64le", "arch.s390x", "os.linux"} {
		if csv.Labels["operatorframework.io/"+label] != supported {
			n.errorf("the label operatorframework.io/%s is not %q", label, supported)
		}
	}
	for _, mode := range csv.Spec.InstallModes {
		if mode.Supported != (mode.Type == operatorsv1alpha1.InstallModeTypeAllNamespaces) {
			n.errorf("the install mode %s has supported: %t, but Candor supports only AllNamespaces", mode.Type, mode.Supported)
		}
	}
	oldest, err := semver.Parse(csv.Spec.MinKubeVersion)
	if err != nil {
		n.errorf("spec.minKubeVersion: %v", err)
		return
	}
	want := fmt.Sprintf("v4.%d", oldest.Minor-minorVersionOffset)
	if got := b.Annotations[openshiftAnnotation]; got != want {
		n.errorf("metadata/annotations.yaml: %s is %q, but minKubeVersion %s requires %s", openshiftAnnotation, got, oldest, want)
	}
	if b.DefaultChannel != "candidate" {
		n.errorf("the default channel is %q, but the documentation uses candidate", b.DefaultChannel)
	}
}
