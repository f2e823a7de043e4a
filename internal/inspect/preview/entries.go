// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package preview

import (
	"slices"

	"k8s.io/apimachinery/pkg/util/sets"

	"github.com/candor-dev/candor/internal/findings"
	"github.com/candor-dev/candor/internal/findings/decide"
	"github.com/candor-dev/candor/internal/inspect/triage"
	"github.com/candor-dev/candor/internal/memory/sharedvalue"
)

// entryStore reduces the memory for the reports' entries. The workloads of an image share one list, and all lists share their texts.
type entryStore struct {
	settings decide.Input
	keepsAll bool
	texts    map[string]string
	lists    sharedvalue.Pool[[]findings.Entry]
	// inUse keeps the lists in the pool.
	inUse sets.Set[*[]findings.Entry]
	// unrated holds the IDs that are not selected because they have no valid severity.
	unrated sets.Set[string]
}

func newEntryStore(settings decide.Input, keepsAll bool) *entryStore {
	return &entryStore{
		settings: settings, keepsAll: keepsAll, texts: map[string]string{}, inUse: sets.New[*[]findings.Entry](), unrated: sets.New[string](),
	}
}

// keep implements triage.Search.Keep.
func (s *entryStore) keep(entries []findings.Entry) []findings.Entry {
	annotated := s.settings.Exploits.Annotated(entries, nil)
	var kept []findings.Entry
	for i, e := range entries {
		isSelected := s.settings.Filter.Matches(annotated[i])
		if !isSelected && e.Rank == findings.Unknown {
			s.unrated.Insert(e.ID)
		}
		if !isSelected && !s.keepsAll {
			continue
		}

		for _, text := range []*string{&e.ID, &e.Package, &e.Installed, &e.Fixed, &e.Title, &e.File} {
			*text = s.share(*text)
		}
		kept = append(kept, e)
	}

	list := s.lists.Share(new(slices.Clone(kept))) // the copy has no spare capacity
	s.inUse.Insert(list)
	return *list
}

func (s *entryStore) share(text string) string {
	if known, isKnown := s.texts[text]; isKnown {
		return known
	}
	s.texts[text] = text
	return text
}

func (s *entryStore) listWarnings() []string {
	if len(s.unrated) == 0 {
		return nil
	}
	return []string{"The preview omits the entries that have neither a known severity nor a score: " + triage.FormatNames(sets.List(s.unrated)) + "."}
}
