// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package manifest

import (
	"cmp"
	"context"
	"errors"
	"slices"
)

// NameUnconfirmed returns the workloads that run the same image, but that another origin may deploy. The pull request warns that they can
// keep the vulnerable image. It is for edits whose effect on each workload was not rendered. Hooks are not named, because they belong to
// the edited release, and usually share its tag.
func (q Query) NameUnconfirmed() []string {
	var names []string
	for _, c := range q.Others {
		if !c.IsHook {
			names = append(names, c.Kind+"/"+c.Workload)
		}
	}
	return slices.Compact(slices.Sorted(slices.Values(names)))
}

// imageEdit is an edit with the renderings before and after it. uses are the containers that get the new image.
type imageEdit struct {
	Result
	before, after []root
	uses          []use
}

// extend is for a team that sets the same image twice, such as for a Deployment and for the Job that migrates its database. If only the
// Deployment changed, the old migration would run for the new application, so the edit changes both. Such a Job is often deleted before
// the scanner sees it, so extend also looks for it in the rendering.
//
// If the larger edit is not safe, the team still gets the smaller one, and the pull request names the workloads that keep the old image.
func (e *experiment) extend(ctx context.Context, edit imageEdit, places []Place, q Query) (Result, error) {
	if left := listOtherUses(edit.after, q); len(left) > 0 {
		wider, err := e.widen(ctx, edit, left, places, q)
		if _, isRefused := errors.AsType[*refusal](err); err != nil && !isRefused {
			return Result{}, err
		}
		if wider != nil {
			edit = *wider
		}
	}
	for _, u := range listOtherUses(edit.after, q) {
		o := edit.after[u.root].Objects[u.object]
		edit.Unreached = append(edit.Unreached, o.Kind+"/"+cmp.Or(o.Name, u.in(edit.after).Container))
	}
	for _, c := range q.Others {
		if len(findUses(edit.after, q, c)) == 0 {
			edit.Unreached = append(edit.Unreached, c.Kind+"/"+c.Workload)
		}
	}
	edit.Unreached = slices.Compact(slices.Sorted(slices.Values(edit.Unreached)))
	return edit.Result, nil
}

// widen searches for an edit that also gives the further containers the new image. It returns nil if no value in Git does that.
func (e *experiment) widen(ctx context.Context, edit imageEdit, further []use, places []Place, q Query) (*imageEdit, error) {
	uses := slices.Concat(edit.uses, further)
	kept, after, err := e.findSmallest(ctx, edit.before, places, func(after []root) int { return countFaults(edit.before, after, uses, q) })
	if kept == nil {
		return nil, err
	}
	result, err := verifyImage(edit.before, after, kept, uses[0], q)
	if err != nil {
		return nil, err
	}
	// Candor recognizes a pull request by its first place. If the Job's tag came first, a team that has closed the pull request would get it
	// again whenever the Job is added or removed.
	first := edit.Places[0]
	if i := slices.IndexFunc(result.Places, func(p Place) bool { return p.File == first.File && p.offset == first.offset }); i > 0 {
		result.Places = slices.Concat(result.Places[i:i+1], result.Places[:i], result.Places[i+1:])
	}
	return &imageEdit{result, edit.before, after, uses}, nil
}

// listOtherUses returns the containers that still have the vulnerable image, in hooks and in the namespace's other workloads.
func listOtherUses(roots []root, q Query) []use {
	var uses []use
	for _, c := range q.Others {
		uses = append(uses, findUses(roots, q, c)...)
	}
	for i, r := range roots {
		for k, o := range r.Objects {
			for n, image := range o.Images {
				if o.IsHook && !q.isElsewhere(o) && image.Container != "" && !slices.Contains(uses, use{i, k, n}) {
					uses = append(uses, use{i, k, n})
				}
			}
		}
	}
	return slices.DeleteFunc(uses, func(u use) bool {
		image := ParseImage(u.in(roots).Reference)
		return !image.Selects(q.Current) || image.Selects(q.Proposed)
	})
}
