// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package kube

import (
	"os"
	"sync"

	apiextensionsv1 "k8s.io/apiextensions-apiserver/pkg/apis/apiextensions/v1"
	"sigs.k8s.io/controller-runtime/pkg/envtest"
)

// testFlags turn off the parts of the API server that cost CPU time and that no test needs. Authorization, admission and validation are
// unchanged. The benchmark and the demo do not use these flags.
var testFlags = map[string]string{
	"enable-priority-and-fairness": "false",
	// After any write, a list from the watch cache waits up to 100 ms for etcd to confirm that the cache is current.
	"watch-cache": "false",
}

var environmentMu sync.Mutex

// limitChildrenToOneThread applies to the Go programs that start before restore is called. Several control planes share the machine, so
// further threads would only add scheduler overhead. envtest has no option for the environment of its processes.
func limitChildrenToOneThread() (restore func()) {
	const variable = "GOMAXPROCS"
	environmentMu.Lock()
	previous := os.Getenv(variable) // an empty value selects the default
	_ = os.Setenv(variable, "1")
	return func() {
		_ = os.Setenv(variable, previous)
		environmentMu.Unlock()
	}
}

// omitDescriptions makes env install its CRDs without their descriptions. These are half of a CRD, which each start of a manager reads.
func omitDescriptions(env *envtest.Environment) error {
	read := envtest.CRDInstallOptions{Paths: env.CRDDirectoryPaths, ErrorIfPathMissing: true}
	if err := envtest.ReadCRDFiles(&read); err != nil {
		return err
	}

	for _, crd := range read.CRDs {
		for _, version := range crd.Spec.Versions {
			clearDescriptions(version.Schema.OpenAPIV3Schema)
		}
	}

	env.CRDs = read.CRDs
	env.CRDDirectoryPaths = nil
	return nil
}

func clearDescriptions(schema *apiextensionsv1.JSONSchemaProps) {
	schema.Description = ""
	for name, property := range schema.Properties {
		clearDescriptions(&property)
		schema.Properties[name] = property
	}
	if schema.Items != nil {
		clearDescriptions(schema.Items.Schema)
	}
}
