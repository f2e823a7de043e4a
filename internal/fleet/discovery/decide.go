// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

// Package discovery decides which Pipelines or Collectors a discovery creates, updates and deletes. In this package, a "remote" is a
// pipeline or collector in Fleet Management, and a "resource" is a Pipeline or Collector in the cluster.
//
// A selector determines only which resources to create. Deleting every resource that is no longer selected would make the finalizers delete
// live pipelines. A removal is detected in the full list from Fleet Management, and confirmed with a separate request. Resources have
// labels instead of owner references, so deleting a discovery leaves them in place. A discovery never changes the spec of an existing
// resource.
//
// Mass removals need approval, because a broken source can look like one whose records were deleted on purpose. The approval token is a
// hash of the planned removal, so a future removal cannot be approved in advance.
package discovery

import (
	"crypto/sha256"
	"encoding/hex"
	"slices"
	"strings"

	"k8s.io/apimachinery/pkg/types"

	fleetmanagementv1alpha1 "github.com/candor-dev/candor/api/fleetmanagement/v1alpha1"
)

const (
	// DefaultMaxShrinkPercent is the default for spec.maxShrinkPercent.
	DefaultMaxShrinkPercent = 20
	// removalAllowance is the number of resources that can be removed at once without approval, even if the removal exceeds
	// MaxShrinkPercent. The allowance does not apply if MaxShrinkPercent is 0 or Fleet Management returns an empty list.
	removalAllowance = 5
	// tokenLength is the length of an approval token in characters.
	tokenLength = 8
)

// Remote is a pipeline or collector in Fleet Management.
type Remote struct {
	// ID uniquely identifies the remote. Name is the pipeline name or the collector ID.
	ID, Name string
	// Selected is true if the discovery should import the remote.
	Selected bool
}

// Resource is a Pipeline or Collector in the target namespace.
type Resource struct {
	Name string
	// OtherNamespace is set only for a Collector outside the target namespace.
	OtherNamespace string
	// Discovery identifies the discovery that created the resource, if any.
	Discovery types.NamespacedName
	// ID is the remote's ID, or empty if unknown.
	ID string
	// RemoteName is the pipeline name, or empty for a Collector. Candor uses it to find a pipeline that was deleted and recreated.
	RemoteName string
	// Stale is true if the resource is already marked as stale.
	Stale bool
	// Edited is true if a user has edited the resource. A discovery never deletes edited resources.
	Edited bool
	// Inactive is true if Fleet Management had marked the collector as inactive.
	Inactive bool
	// Deleting is true if the resource has a deletion timestamp.
	Deleting bool
}

// Input holds the state and settings that Decide needs to compute a Plan.
type Input struct {
	Discovery types.NamespacedName
	// Remotes lists all pipelines or collectors in Fleet Management, including those that the discovery does not select.
	Remotes []Remote
	// Resources lists all Pipelines or Collectors in the target namespace.
	Resources []Resource
	// Elsewhere holds the resources of other namespaces by their ID, if only one resource per remote can take effect. Their names start with
	// their namespace.
	Elsewhere map[string]*Resource
	// DeleteRemoved controls what happens to a resource whose remote no longer exists. If true, the resource is deleted instead of being
	// marked as stale.
	DeleteRemoved bool
	// MaxShrinkPercent is the approval threshold, as a percentage of the discovery's resources. Removing a larger share at once requires
	// approval. Marking a resource as stale counts as a removal.
	MaxShrinkPercent int
	// Prefix is used at the start of a resource's name if the remote's name contains no valid characters.
	Prefix string
	// IsGone reports whether a direct lookup has confirmed that the remote no longer exists.
	IsGone func(id string) bool
	// IsRejected reports whether the API server recently rejected the resource for the given remote.
	IsRejected func(id string) bool
	// ApprovalToken is the token supplied by the user. IsApproved reports whether an ID is in an earlier Plan's Approved list.
	ApprovalToken string
	IsApproved    func(id string) bool
}

// Action is the kind of change to make to a resource. It is used as the value of the "change" label on fleet_discovery_changes_total.
type Action string

// Values of Change.Action.
const (
	Create Action = "created"
	// Rebind points a Pipeline at a new ID after its remote has been deleted and recreated under the same name.
	Rebind      Action = "rebound"
	MarkStale   Action = "stale"
	UnmarkStale Action = "found_again"
	Delete      Action = "deleted"
)

// Change describes an action to perform on one resource. ID is the ID of the resource's remote after the change.
type Change struct {
	Action   Action
	Name, ID string
}

// Conflict describes a selected remote for which no resource can be created.
type Conflict struct {
	ID string
	// Name is the name of the existing resource, or empty if the remote has no name.
	Name string
	// OtherNamespace is that of the existing Resource.
	OtherNamespace string
	Reason         fleetmanagementv1alpha1.ConflictReason
}

// Suspension describes a removal that is suspended until a user approves it.
type Suspension struct {
	// IDs lists the remotes whose removal has not been approved yet. Total is the number of resources that the discovery owns.
	IDs   []string
	Total int
	// Token is the approval token for this exact set of IDs.
	Token string
}

// Plan holds the changes to make and a summary of the current state. All lists have a stable order.
type Plan struct {
	Changes []Change
	// Unconfirmed lists IDs that are missing from Input.Remotes but are not yet known to be gone. The corresponding resources are left
	// unchanged until the caller confirms with a direct lookup that each remote was deleted.
	Unconfirmed []string
	// Rejected contains the IDs of selected remotes that are skipped because the API server recently rejected their resources.
	Rejected  []string
	Conflicts []Conflict
	// Observed is the number of selected remotes. Managed is the number of selected remotes that have a resource owned by this discovery.
	Observed, Managed int32
	// OutOfScope is the number of resources whose remote exists but is not selected.
	OutOfScope int32
	// Stale contains the IDs of removed remotes whose resource is marked as stale.
	Stale []string
	// Suspended describes the removal that is awaiting approval, if any.
	Suspended *Suspension
	// Approved contains the IDs whose removal a user has approved.
	Approved []string
}

// Creates reports whether the plan creates at least one resource.
func (p Plan) Creates() bool {
	return slices.ContainsFunc(p.Changes, func(c Change) bool { return c.Action == Create })
}

// Decide compares in.Remotes with in.Resources and returns a plan that brings the resources up to date.
func Decide(in Input) Plan {
	remotes := slices.DeleteFunc(slices.Clone(in.Remotes), func(r Remote) bool { return strings.TrimSpace(r.ID) == "" })
	slices.SortFunc(remotes, func(a, b Remote) int { return strings.Compare(a.ID, b.ID) })
	resources := slices.Clone(in.Resources)
	slices.SortFunc(resources, func(a, b Resource) int { return strings.Compare(a.Name, b.Name) })

	remoteByID := make(map[string]Remote, len(remotes))
	for _, remote := range remotes {
		remoteByID[remote.ID] = remote
	}
	byName, byID := make(map[string]*Resource, len(resources)), make(map[string]*Resource, len(resources))
	for i := range resources {
		r := &resources[i]
		byName[r.Name] = r
		if last := byID[r.ID]; r.ID != "" && (last == nil || in.precedence(r) > in.precedence(last)) {
			byID[r.ID] = r
		}
	}

	var plan Plan
	var removed []*Resource
	total := 0
	for i := range resources {
		r := &resources[i]
		if r.Discovery != in.Discovery || r.Deleting {
			continue
		}
		total++
		remote, exists := remoteByID[r.ID]
		switch {
		case !exists:
			removed = append(removed, r)
			if r.Stale && r.ID != "" {
				plan.Stale = append(plan.Stale, r.ID)
			}
			continue
		case !remote.Selected:
			plan.OutOfScope++
		case byID[r.ID] == r:
			plan.Managed++
		}
		if r.Stale {
			plan.addChange(UnmarkStale, r.Name, r.ID)
		}
	}
	slices.Sort(plan.Stale)
	plan.Stale = slices.Compact(plan.Stale)

	removed = in.planRebinds(&plan, removed, remotes, byID)
	for _, remote := range remotes {
		if !remote.Selected {
			continue
		}
		plan.Observed++
		switch r := byID[remote.ID]; {
		case r == nil && in.Elsewhere[remote.ID] != nil:
			plan.Conflicts = append(plan.Conflicts, in.newConflict(remote, in.Elsewhere[remote.ID]))
		case r == nil && in.IsRejected(remote.ID):
			plan.Rejected = append(plan.Rejected, remote.ID)
		case r == nil:
			in.planCreation(&plan, remote, byName)
		case r.Discovery != in.Discovery && !r.Deleting:
			plan.Conflicts = append(plan.Conflicts, in.newConflict(remote, r))
		}
	}
	in.planRemovals(&plan, removed, total, len(remotes) == 0)
	slices.Sort(plan.Unconfirmed)
	plan.Unconfirmed = slices.Compact(plan.Unconfirmed)
	return plan
}

// precedence ranks resources that have the same ID. A resource that is being deleted is still taken into account, so that its replacement
// is created only after the deletion completes.
func (in Input) precedence(r *Resource) int {
	switch {
	case r.Deleting:
		return 1
	case r.Discovery == in.Discovery:
		return 2
	default:
		return 0
	}
}

// planRebinds plans a Rebind change for each resource in `removed` whose pipeline was recreated under the same name. It returns
// the remaining resources.
func (in Input) planRebinds(plan *Plan, removed []*Resource, remotes []Remote, byID map[string]*Resource) []*Resource {
	unused := map[string][]string{} // IDs by name
	for _, remote := range remotes {
		if byID[remote.ID] == nil {
			unused[remote.Name] = append(unused[remote.Name], remote.ID)
		}
	}
	return slices.DeleteFunc(removed, func(r *Resource) bool {
		ids := unused[r.RemoteName]
		if r.RemoteName == "" || len(ids) == 0 {
			return false
		}
		unused[r.RemoteName] = ids[1:]
		byID[ids[0]] = r
		if r.ID != "" && !in.IsGone(r.ID) {
			plan.Unconfirmed = append(plan.Unconfirmed, r.ID)
		} else {
			plan.addChange(Rebind, r.Name, ids[0])
		}
		return true
	})
}

// planRemovals plans Delete and MarkStale changes for the resources in `removed`. A large removal is suspended until a user
// approves it.
func (in Input) planRemovals(plan *Plan, removed []*Resource, total int, nothingListed bool) {
	removed = slices.DeleteFunc(removed, func(r *Resource) bool { return r.ID == "" || r.Stale && !in.shouldDelete(r) })
	var ids []string
	for _, r := range removed {
		if !in.IsApproved(r.ID) && !in.isCleanup(r) {
			ids = append(ids, r.ID)
		}
	}
	slices.Sort(ids)
	ids = slices.Compact(ids)
	approved := in.ApprovalToken != "" && in.ApprovalToken == Token(ids)
	if !approved && in.needsApproval(len(ids), total, nothingListed) {
		plan.Suspended = &Suspension{IDs: ids, Total: total, Token: Token(ids)}
	}
	for _, r := range removed {
		isApproved := approved || in.IsApproved(r.ID)
		if isApproved {
			plan.Approved = append(plan.Approved, r.ID)
		}
		switch {
		case plan.Suspended != nil && !isApproved && !in.isCleanup(r):
		case !in.IsGone(r.ID):
			plan.Unconfirmed = append(plan.Unconfirmed, r.ID)
		case in.shouldDelete(r):
			plan.addChange(Delete, r.Name, r.ID)
		default:
			plan.addChange(MarkStale, r.Name, r.ID)
		}
	}
}

// isCleanup reports whether a removal needs no approval because Fleet Management routinely deletes inactive collectors.
func (in Input) isCleanup(r *Resource) bool { return r.Inactive && in.MaxShrinkPercent > 0 }

func (in Input) shouldDelete(r *Resource) bool { return in.DeleteRemoved && !r.Edited }

// needsApproval reports whether removing n of the total resources requires approval. The rules are stricter if Fleet Management returns an
// empty list, because an empty list is more likely to indicate an error than a deliberate removal.
func (in Input) needsApproval(n, total int, nothingListed bool) bool {
	switch {
	case n == 0, in.MaxShrinkPercent >= 100:
		return false
	case nothingListed, in.MaxShrinkPercent == 0:
		return true
	default:
		return n > removalAllowance && n*100 > total*in.MaxShrinkPercent
	}
}

// planCreation plans a new resource for the remote, or records a conflict if no name is available.
func (in Input) planCreation(plan *Plan, remote Remote, byName map[string]*Resource) {
	conflict := Conflict{ID: remote.ID, Reason: fleetmanagementv1alpha1.ConflictName}
	if strings.TrimSpace(remote.Name) == "" {
		plan.Conflicts = append(plan.Conflicts, conflict)
		return
	}
	for name := range Names(remote.Name, in.Prefix) {
		r := byName[name]
		switch {
		case r == nil:
			byName[name] = &Resource{Name: name, Discovery: in.Discovery, ID: remote.ID}
			plan.addChange(Create, name, remote.ID)
			return
		case r.Deleting:
			return
		case r.Discovery != in.Discovery:
			plan.Conflicts = append(plan.Conflicts, in.newConflict(remote, r))
			return
		}
		conflict.Name = name // this discovery uses the name for another remote
	}
	plan.Conflicts = append(plan.Conflicts, conflict)
}

func (in Input) newConflict(remote Remote, existing *Resource) Conflict {
	reason := fleetmanagementv1alpha1.ConflictOwnedByOther
	if existing.Discovery == (types.NamespacedName{}) {
		reason = fleetmanagementv1alpha1.ConflictNotOwned
	}
	return Conflict{ID: remote.ID, Name: existing.Name, OtherNamespace: existing.OtherNamespace, Reason: reason}
}

func (p *Plan) addChange(action Action, name, id string) {
	p.Changes = append(p.Changes, Change{action, name, id})
}

// Token returns the approval token for the removal of the given IDs, which must be sorted.
func Token(ids []string) string {
	sum := sha256.Sum256([]byte(strings.Join(ids, "\n")))
	return hex.EncodeToString(sum[:])[:tokenLength]
}
