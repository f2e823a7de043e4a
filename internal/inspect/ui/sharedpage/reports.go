// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package sharedpage

import (
	"context"
	"errors"
	"strconv"
	"strings"

	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/labels"
	"k8s.io/apimachinery/pkg/runtime"

	"github.com/candor-dev/candor/internal/findings"
)

// reportsPerPage limits the memory for one request.
const reportsPerPage = 50

var errNoAnswer = errors.New("the API server did not answer, or does not have the CRD")

// ListReports implements triage.ReportLister. A page shows the error, so only a refusal is passed on.
func (a asker) ListReports(
	ctx context.Context, t findings.ReportType, namespace string, selector labels.Selector, token string,
) (*unstructured.UnstructuredList, error) {
	resource, _, _ := strings.Cut(t.CRD, ".")
	body, err := a.client.Get().AbsPath("/apis", t.Kind.Group, t.Kind.Version).NamespaceIfScoped(namespace, namespace != "").Resource(resource).
		Param("limit", strconv.Itoa(reportsPerPage)).Param("continue", token).Param("labelSelector", selector.String()).
		SetHeader("Authorization", "Bearer "+a.token).SetHeader("Accept", runtime.ContentTypeJSON).DoRaw(ctx)
	if apierrors.IsForbidden(err) {
		return nil, err
	}
	page := &unstructured.UnstructuredList{}
	if err != nil || page.UnmarshalJSON(body) != nil {
		return nil, errNoAnswer
	}
	return page, nil
}
