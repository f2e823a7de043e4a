// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package crdgate

import (
	"errors"
	"fmt"
	"testing"

	. "github.com/onsi/gomega"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/api/meta"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"k8s.io/client-go/discovery"
)

var reports = schema.GroupVersionKind{Group: "aquasecurity.github.io", Version: "v1alpha1", Kind: "VulnerabilityReport"}

type mapper struct {
	meta.RESTMapper
	err error
}

func (m mapper) RESTMapping(schema.GroupKind, ...string) (*meta.RESTMapping, error) {
	return &meta.RESTMapping{}, m.err
}

func TestOnlyNoMatchMeansNotInstalled(t *testing.T) {
	noMatch := &meta.NoKindMatchError{GroupKind: reports.GroupKind()}
	forbidden := apierrors.NewForbidden(schema.GroupResource{}, "", errors.New("missing permission"))
	for name, test := range map[string]struct {
		err       error
		installed bool
		failed    bool
	}{
		"no error":                    {nil, true, false},
		"no match for the kind":       {noMatch, false, false},
		"wrapped error":               {fmt.Errorf("discovering: %w", noMatch), false, false},
		"no match for the resource":   {&meta.NoResourceMatchError{}, false, false},
		"unavailable API server":      {apierrors.NewServiceUnavailable("unavailable"), false, true},
		"discovery is forbidden":      {forbidden, false, true},
		"404 from the API server":     {apierrors.NewNotFound(schema.GroupResource{}, ""), false, true},
		"discovery fails for a group": {&discovery.ErrGroupDiscoveryFailed{Groups: map[schema.GroupVersion]error{{Group: "x"}: errors.New("unavailable")}}, false, true},
		"ambiguous kind":              {&meta.AmbiguousKindError{}, false, true},
		"any other error":             {errors.New("tls: bad certificate"), false, true},
	} {
		t.Run(name, func(t *testing.T) {
			g := NewWithT(t)
			installed, err := CRDInstalled(mapper{err: test.err}, reports)
			g.Expect(installed).To(Equal(test.installed))
			if !test.failed {
				g.Expect(err).NotTo(HaveOccurred())
				return
			}
			g.Expect(errors.Is(err, test.err)).To(BeTrue(), "%v", err)
			g.Expect(err.Error()).To(ContainSubstring("aquasecurity.github.io/v1alpha1, Kind=VulnerabilityReport"))
		})
	}
}

func TestCRDInstalledWithARealRESTMapper(t *testing.T) {
	g := NewWithT(t)
	restMapper := meta.NewDefaultRESTMapper(nil)
	restMapper.Add(reports, meta.RESTScopeNamespace)
	g.Expect(CRDInstalled(restMapper, reports)).To(BeTrue())
	g.Expect(CRDInstalled(restMapper, reports.GroupVersion().WithKind("ConfigAuditReport"))).To(BeFalse())
	g.Expect(CRDInstalled(restMapper, schema.GroupVersionKind{Group: reports.Group, Version: "v2", Kind: reports.Kind})).To(BeFalse(), "another version")
}
