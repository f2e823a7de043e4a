// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package plugin

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"

	"github.com/spf13/cobra"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"sigs.k8s.io/controller-runtime/pkg/client"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/findings"
	"github.com/candor-dev/candor/internal/findings/reader"
	"github.com/candor-dev/candor/internal/inspect/load"
	"github.com/candor-dev/candor/internal/inspect/triage"
)

const findingKind = "Finding"

// target is what a user has typed to name a Finding or a workload.
type target struct {
	// kind is empty if name can be that of a Finding, or of a workload of any kind.
	kind, name string
}

// requireTarget checks the arguments of a command that takes a Finding or a workload. As in kubectl, KIND NAME stands for KIND/NAME.
func requireTarget(_ *cobra.Command, args []string) error {
	isKindAndName := len(args) == 2 && parseKind(args[0]) != "" && !strings.Contains(args[0]+args[1], "/")
	if len(args) != 1 && !isKindAndName {
		return errors.New("name one Finding or workload, such as deployment/web; to list them, run: kubectl candor top")
	}
	return nil
}

// allowTarget is like requireTarget, but also accepts no arguments.
func allowTarget(cmd *cobra.Command, args []string) error {
	if len(args) == 0 {
		return nil
	}
	return requireTarget(cmd, args)
}

// joinTarget returns the arguments that requireTarget has accepted as one.
func joinTarget(args []string) string { return strings.Join(args, "/") }

// parseKind is like triage.ParseKind, but also knows Findings.
func parseKind(word string) string {
	if name, _, _ := strings.Cut(strings.ToLower(word), "."); name == "finding" || name == "findings" {
		return findingKind
	}
	return triage.ParseKind(word)
}

// findAllTargets returns the Findings that an argument names: [NAMESPACE/]FINDING, [NAMESPACE/]KIND/NAME or a workload's name. It sets s's
// namespace to that of the result.
func findAllTargets(ctx context.Context, s *source, argument string) ([]candorv1alpha1.Finding, error) {
	parts := strings.Split(argument, "/")
	if len(parts) > 3 || slices.Contains(parts, "") {
		return nil, fmt.Errorf("%q must have the form [NAMESPACE/]FINDING or [NAMESPACE/]KIND/NAME", argument)
	}
	if len(parts) == 3 {
		s.namespace, parts = parts[0], parts[1:]
	}
	if strings.Contains(s.namespace, ",") {
		return nil, fmt.Errorf("--namespace=%s: select the one namespace of %s", s.namespace, argument)
	}

	t := target{name: parts[len(parts)-1]}
	if len(parts) == 2 {
		customKind, _, _ := strings.Cut(parts[0], ".")
		t.kind = cmp.Or(parseKind(parts[0]), customKind)
	}
	list, err := t.find(ctx, s)

	if mayBeNamespace := len(parts) == 2 && t.kind != findingKind; len(list) == 0 && mayBeNamespace {
		if other, _ := (target{name: t.name}).find(ctx, &source{client: s.client, namespace: parts[0]}); len(other) > 0 {
			list, err = other, nil
		}
	}

	switch workloads := listWorkloads(list); {
	case err != nil:
		return nil, withHint(err)
	case len(workloads) == 0:
		return nil, t.explainAbsence(ctx, s, argument)
	case len(workloads) > 1:
		return nil, fmt.Errorf("%s matches %d workloads; name one of them: %s", argument, len(workloads), triage.FormatNames(workloads))
	default:
		s.namespace = list[0].Namespace
		return list, nil
	}
}

// find returns the Finding with the target's name if there is one, and otherwise the Findings of the workloads with that name.
func (t target) find(ctx context.Context, s *source) ([]candorv1alpha1.Finding, error) {
	mayBeFinding := t.kind == "" || t.kind == findingKind
	if mayBeFinding && s.namespace != metav1.NamespaceAll { // a user may get a Finding without the permission to list them
		if list, err := getFinding(ctx, s, t.name); !apierrors.IsNotFound(err) {
			return list, err
		}
	}

	var named, owned []candorv1alpha1.Finding
	listing := s.newLister().List(ctx, load.Findings, func(i load.Item) {
		switch f, isValid := i.Value.(*candorv1alpha1.Finding); {
		case isValid && mayBeFinding && f.Name == t.name:
			named = append(named, *f)
		case isValid && t.isWorkloadOf(f):
			owned = append(owned, *f)
		}
	})
	if len(named) > 0 {
		return named, listing.Err
	}
	return owned, listing.Err
}

func (t target) isWorkloadOf(f *candorv1alpha1.Finding) bool {
	hasKind := t.kind == "" || strings.EqualFold(f.Spec.Source.Kind, t.kind)
	return hasKind && f.Spec.Source.Name == t.name
}

func getFinding(ctx context.Context, s *source, name string) ([]candorv1alpha1.Finding, error) {
	d, err := getJSON(ctx, s.client, load.Findings, client.ObjectKey{Namespace: s.namespace, Name: name})
	if err != nil {
		return nil, err
	}
	f, err := load.Findings.Decode(d)
	if err != nil {
		return nil, err
	}
	return []candorv1alpha1.Finding{*f.(*candorv1alpha1.Finding)}, nil
}

// listWorkloads returns the distinct workloads as NAMESPACE/KIND/NAME.
func listWorkloads(list []candorv1alpha1.Finding) []string {
	var workloads []string
	for _, f := range list {
		workloads = triage.AddName(workloads, f.Namespace+"/"+f.Spec.Source.Kind+"/"+f.Spec.Source.Name)
	}
	return workloads
}

// ownedError means that a resource such as a Pod has no Findings, but its workload has. A command that only reads can show those instead.
// A Suppression would cover more than the user has named.
type ownedError struct {
	argument string
	findings []candorv1alpha1.Finding
}

// Error implements error.
func (e *ownedError) Error() string {
	return fmt.Sprintf("the Findings of %s belong to its workload; name that instead: %s", e.argument, listWorkloads(e.findings)[0])
}

// explainAbsence looks for what the user has meant by a target that has no Findings.
func (t target) explainAbsence(ctx context.Context, s *source, argument string) error {
	scope := "-n " + s.namespace
	if s.namespace == metav1.NamespaceAll {
		scope = "-A"
	}

	if triage.ParseQuery(argument).HasOnlyIDs() {
		if s.namespace == metav1.NamespaceDefault { // the user has probably selected none
			scope = "-A"
		}
		return fmt.Errorf("%s is a vulnerability, not a Finding or a workload; for its workloads and the updates that remove it, run: "+
			"kubectl candor cve %[1]s %s", argument, scope)
	}
	if list := t.findOwner(ctx, s); len(list) > 0 {
		return &ownedError{argument, list}
	}

	absence := fmt.Sprintf("%s is neither a Finding nor a workload with Findings in %s", argument, describeNamespace(s.namespace))
	if s.namespace != metav1.NamespaceAll {
		absence += t.suggestNamespace(ctx, s)
	}
	return fmt.Errorf("%s; to check whether it is scanned, run: kubectl candor coverage %s", absence, scope)
}

// suggestNamespace returns a clause with the flag that finds the target, or an empty string if no namespace has it.
func (t target) suggestNamespace(ctx context.Context, s *source) string {
	elsewhere, err := t.find(ctx, &source{client: s.client})
	var namespaces []string
	for _, f := range elsewhere {
		namespaces = triage.AddName(namespaces, f.Namespace)
	}

	switch {
	case err != nil:
		return "; if it is in another namespace, use -n"
	case len(namespaces) == 0:
		return ""
	case len(namespaces) == 1:
		return fmt.Sprintf("; for the one in namespace %s, use -n %[1]s", namespaces[0])
	default:
		return "; for one of those in the namespaces " + triage.FormatNames(namespaces) + ", use -n"
	}
}

// findOwner returns the Findings of the nearest controller that has any. It returns none if the resources cannot be read.
func (t target) findOwner(ctx context.Context, s *source) []candorv1alpha1.Finding {
	const maxOwners = 2 // a Pod's ReplicaSet or Job, and then its Deployment or CronJob

	current := target{cmp.Or(t.kind, reader.PodKind), t.name}
	for range maxOwners {
		kind, isKnown := findings.WorkloadKinds[current.kind]
		if !isKnown || s.namespace == metav1.NamespaceAll {
			return nil
		}

		resource := &unstructured.Unstructured{}
		resource.SetGroupVersionKind(kind)
		if s.client.Get(ctx, client.ObjectKey{Namespace: s.namespace, Name: current.name}, resource) != nil {
			return nil
		}
		owner := reader.ControllerOf(resource)
		if owner == (reader.Ref{}) {
			return nil
		}

		current = target{owner.Kind, owner.Name}
		if list, _ := current.find(ctx, s); len(list) > 0 {
			return list
		}
	}
	return nil
}
