// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package engine

import (
	"path"
	"regexp"
	"slices"
	"strings"

	chartv2 "helm.sh/helm/v4/pkg/chart/v2"

	"github.com/candor-dev/candor/internal/formats/imagename"
)

var (
	// crdGroup finds spec.group without parsing, because the CRDs of one chart can have several megabytes.
	crdGroup       = regexp.MustCompile(`\n {1,4}group: *["']?([a-z0-9-]+\.[a-z0-9.-]+)`)
	controllerName = regexp.MustCompile(`\b(controller|operator|manager)\b`)
)

// access is what a ServiceAccount may do with the resources of an API group.
type access int

const (
	noAccess access = iota
	readAccess
	writeAccess
)

// appliedCRDs describes the CRDs of a rendering. Nothing in Kubernetes links a CRD to its controller, and an origin can deploy a whole
// cluster, so the link is inferred from permissions and names.
type appliedCRDs struct {
	groups []string
	// url is an omitted resource whose name shows that it has CRDs, or "".
	url string
	// rbac has the roles and their bindings.
	rbac []resource
}

func listPackagedGroups(chart *chartv2.Chart) []string {
	var groups []string
	for _, crd := range chart.CRDObjects() {
		for _, match := range crdGroup.FindAllSubmatch(crd.File.Data, -1) {
			groups = append(groups, string(match[1]))
		}
	}
	return groups
}

func (j *job) listCRDs() appliedCRDs {
	crds := appliedCRDs{groups: slices.Clone(j.packagedGroups)}
	for _, r := range j.rendered {
		switch {
		case r.kind() == "CustomResourceDefinition":
			crds.groups = append(crds.groups, text(r.fields, "spec", "group"))
		case r.group() == "rbac.authorization.k8s.io":
			crds.rbac = append(crds.rbac, r)
		}
	}
	slices.Sort(crds.groups)
	crds.groups = slices.Compact(crds.groups)
	for _, url := range j.result.Remote {
		if strings.Contains(strings.ToLower(url), "crd") {
			crds.url = url
		}
	}
	return crds
}

// findControllers returns the value of render.Object.Controllers.
func (c appliedCRDs) findControllers(workload resource) map[string]string {
	if workload.group() != "apps" {
		return nil
	}
	pod := field(workload.fields, "spec", "template", "spec")
	granted := c.listAccess(workload.namespace(), text(pod, "serviceAccountName"))
	containers := list(pod, "containers")
	hasNamedController := slices.ContainsFunc(containers, isNamedController)
	controllers := map[string]string{}
	for _, container := range containers {
		isSidecar := hasNamedController && !isNamedController(container)
		if crds := c.findOwn(container, granted); crds != "" && !isSidecar {
			controllers[text(container, "name")] = crds
		}
	}
	return controllers
}

func repositoryOf(container any) string {
	repository, _, _ := imagename.Split(text(container, "image"))
	return repository
}

func isNamedController(container any) bool {
	return controllerName.MatchString(text(container, "name")) || controllerName.MatchString(path.Base(repositoryOf(container)))
}

// findOwn returns the API group or the URL of a container's CRDs, or "". Of several groups, it returns the one most like the image's name.
func (c appliedCRDs) findOwn(container any, granted map[string]access) string {
	own, mostShared := "", -1
	for _, group := range c.groups {
		shared := countSharedNames(group, repositoryOf(container))
		mayUseGroup := granted[group] == readAccess || isNamedController(container)
		isNamesake := shared > 0 && mayUseGroup
		isOwn := isNamesake || granted[group] == writeAccess
		if isOwn && shared > mostShared {
			own, mostShared = group, shared
		}
	}
	if own == "" && isNamedController(container) {
		return c.url
	}
	return own
}

// countSharedNames counts the parts of an API group that an image's repository has too, apart from top-level domains and registries.
func countSharedNames(group, repository string) int {
	if host, rest, hasPath := strings.Cut(repository, "/"); hasPath && strings.ContainsAny(host, ".:") {
		repository = rest
	}
	parts := strings.Split(group, ".")
	shared := 0
	for _, part := range parts[:len(parts)-1] {
		isGeneric := len(part) < 3 || part == "k8s" || part == "operator"
		if !isGeneric && strings.Contains(repository, part) {
			shared++
		}
	}
	return shared
}

// listAccess returns the access of a ServiceAccount to the API groups that its roles name.
func (c appliedCRDs) listAccess(namespace, account string) map[string]access {
	isAccount := func(subject any) bool {
		isInNamespace := namespace == "" || slices.Contains([]string{"", namespace}, text(subject, "namespace"))
		return text(subject, "kind") == "ServiceAccount" && text(subject, "name") == account && isInNamespace
	}
	granted := map[string]access{}
	for _, binding := range c.rbac {
		if !slices.ContainsFunc(list(binding.fields, "subjects"), isAccount) {
			continue
		}
		role := findResource(c.rbac, text(binding.fields, "roleRef", "kind"), binding.namespace(), text(binding.fields, "roleRef", "name"), "")
		if role == nil {
			continue
		}
		for _, rule := range list(role.fields, "rules") {
			for _, group := range list(rule, "apiGroups") {
				granted[text(group)] = max(granted[text(group)], accessOf(rule))
			}
		}
	}
	return granted
}

func accessOf(rule any) access {
	for _, verb := range list(rule, "verbs") {
		if slices.Contains([]string{"update", "patch", "*"}, text(verb)) {
			return writeAccess
		}
	}
	return readAccess
}
