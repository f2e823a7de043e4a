// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package manifest

import (
	"cmp"
	"context"
	"errors"
	"slices"
)

// NameUnconfirmed returns the value of Result.Unreached for an edit of a release's values or version, whose hooks were not compared.
func (q Query) NameUnconfirmed() []string {
	var names []string
	for _, c := range q.Others {
		if !c.IsHook {
			names = append(names, c.Kind+"/"+c.Workload)
		}
	}
	return slices.Compact(slices.Sorted(slices.Values(names)))
}

// imageEdit is a verified edit, with the renderings before and after it, and the uses that it changes.
type imageEdit struct {
	Result
	before, after []root
	uses          []use
}

// extend adds the places for the hooks and the Query's Others, so that a migration runs with the image of its application. A hook that is
// deleted on success has no report, so only the rendering shows it. If no safe edit reaches all of them, the Result names them instead.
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

// widen returns nil if no edit changes the further uses too.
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
	// The first place identifies the pull request and its declines, which must not depend on whether a hook exists at the moment.
	first := edit.Places[0]
	if i := slices.IndexFunc(result.Places, func(p Place) bool { return p.File == first.File && p.offset == first.offset }); i > 0 {
		result.Places = slices.Concat(result.Places[i:i+1], result.Places[:i], result.Places[i+1:])
	}
	return &imageEdit{result, edit.before, after, uses}, nil
}

// listOtherUses returns the containers of hooks and the Query's Others that have the running image.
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
