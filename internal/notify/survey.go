// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package notify

import (
	"iter"
	"strings"
	"time"
	"unique"

	"k8s.io/apimachinery/pkg/types"
	"k8s.io/apimachinery/pkg/util/sets"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/findings"
	"github.com/candor-dev/candor/internal/findings/deadline"
	"github.com/candor-dev/candor/internal/findings/history"
)

// NewsMemory holds what a chat sink knows from each Finding, because the manager's cache omits the IDs. Its loss costs only requests
// and time. The zero value is ready to use.
type NewsMemory struct {
	byFinding map[types.UID]recollection
	// behindSince is the time since which some Finding's status has lagged behind its deadline.
	behindSince time.Time
	// backlog holds the time of each Finding's latest gain that was no new exploit, while a sink of any kind awaits its summary.
	backlog map[types.UID]time.Time
}

// recollection is what a sink knows from one version of a Finding.
type recollection struct {
	version version
	groups  []idGroup
	// expiry is the time when the first held fact ends, or the zero time.
	expiry time.Time
}

// version holds the inputs of a recollection that the manager's cache has, with times in Unix seconds. While it is unchanged, the Finding
// need not be read again. notified, start and isNew are from the sink's position.
type version struct {
	history, notified, start, due int64
	isNew, isRemoved              bool
}

// versionOf limits the position to the history's last change, because all later positions give the same recollection.
func versionOf(f *candorv1alpha1.Finding, notified position) version {
	changed := EntriesTime(f).Unix()
	return version{
		history: changed, notified: min(notified.time.Unix(), changed), start: notified.start.Unix(),
		due: f.Status.DueTime.Unix(), isNew: notified.isNew, isRemoved: history.EndedUnconfirmed(&f.Spec),
	}
}

// idGroup lists IDs that have the same standing. Findings for the same image share the list.
type idGroup struct {
	ids unique.Handle[string]
	standing
}

const idSeparator = "\n"

func (g idGroup) all() iter.Seq[string] { return strings.SplitSeq(g.ids.Value(), idSeparator) }

// standing describes an ID that one Finding has, or has had within 7 days. It need not be in the sink's view.
type standing struct {
	// notified is the view that the sink has received, or the zero view.
	notified view
	// isPresent is true if the ID is open or held.
	isPresent    bool
	isSuppressed bool
	// isRemoved is true after an unconfirmed removal. The ID is then held, which prevents an all-clear.
	isRemoved bool
	// hasPendingFix is true if a later delivery reports that the ID was fixed. Until then, it is not fixed everywhere.
	hasPendingFix bool
	// period is the time from the start of the ID's deadline to its due time.
	period deadline.Period
	// closedTime is zero for an open ID. absenceStart is set for an ID that has returned within 7 days.
	closedTime, absenceStart time.Time
	// fixedFirstSeen is the time when a fixed ID had appeared. It is zero for other IDs.
	fixedFirstSeen time.Time
	// exploitFirstSeen is like fixedFirstSeen for an ID that the sink knows as exploited.
	exploitFirstSeen time.Time
}

// knowledge is what a sink knows about an ID from all of its Findings.
type knowledge struct {
	view
	// isReported is like isPresent, but omits the unconfirmed removals.
	isPresent, isReported bool
	stage                 stage
	exploitFirstSeen      time.Time
	// suppressions lists the Suppressions that the sink knows to hide an exploit of the ID.
	suppressions []string
}

// knowledgeSource is what a sink knows about some IDs from one Finding. Most Findings for the same image have equal sources.
type knowledgeSource struct {
	ids unique.Handle[string]
	view
	isPresent, isReported bool
	stage                 stage
	exploitFirstSeen      time.Time
}

// survey looks IDs up in the Findings that a chat sink selects and that are sent by ID, so that an ID that the sink knows from one workload
// is not announced as new for the next. It lasts for one plan, and decides nothing: judgeChange in judge.go compares each change with the
// result of lookUp and with the sink's announcements.
type survey struct {
	chatPlanner
	findings []*candorv1alpha1.Finding
	// pending holds the groups of the Findings that have an event in this delivery.
	pending map[types.UID][]idGroup
	// fresh holds the Findings that this survey has read. While many Findings change, they are newer than the cached ones, and no further
	// request would return the cached version.
	fresh sets.Set[types.UID]
	// deadlinesTime is the time up to which the sink has been notified of deadlines. If its status has no valid time, hasDeadlinesTime is
	// false and deadlinesTime is now, so that earlier deadlines are no news.
	deadlinesTime    time.Time
	hasDeadlinesTime bool
	// isIncomplete is true if a Finding could not be read. The results then lack its IDs, so dueNews postpones all lines.
	isIncomplete bool
}

func (c chatPlanner) newSurvey(list []*candorv1alpha1.Finding) *survey {
	if c.News == nil {
		c.News = &NewsMemory{}
	}
	s := &survey{chatPlanner: c, pending: map[types.UID][]idGroup{}, fresh: sets.New[types.UID](), deadlinesTime: c.now}
	if notified := c.status.DeadlinesTime.Time; !notified.IsZero() && !notified.After(c.now) {
		s.deadlinesTime = notified
		s.hasDeadlinesTime = true
	}
	// The memory is rebuilt, so that it forgets the Findings that are deleted or no longer matter.
	remembered := make(map[types.UID]recollection, len(c.News.byFinding))
	for _, f := range list {
		if !isSentByID(f) || !c.selects(f) || hasNoRecentIDs(f, c.now) {
			continue
		}
		s.findings = append(s.findings, f)
		if r, isRemembered := c.News.byFinding[f.UID]; isRemembered {
			remembered[f.UID] = r
		}
	}
	c.News.byFinding = remembered
	return s
}

// hasNoRecentIDs reports whether all of f's IDs have been closed for over 7 days. The digest is empty if none is open.
func hasNoRecentIDs(f *candorv1alpha1.Finding, now time.Time) bool {
	return f.Spec.History.Digest == "" && now.Sub(EntriesTime(f)) > history.ReturnWindow
}

// addPending adds a complete Finding that has an event. It also remembers what the sink will know after the delivery. If
// the delivery fails, the position in that version is not the recorded one, so the Finding is read again.
func (s *survey) addPending(f *candorv1alpha1.Finding, notified position) {
	s.pending[f.UID] = s.recollect(f, notified).groups
	for i := range s.pending[f.UID] {
		s.pending[f.UID][i].hasPendingFix = false // this delivery reports the fix, and not a later one
	}
	s.News.byFinding[f.UID] = s.recollect(f, position{time: EntriesTime(f), start: notified.start})
}

// groupsOf returns the IDs of a cached Finding.
func (s *survey) groupsOf(f *candorv1alpha1.Finding) []idGroup {
	if groups, isKnown := s.knownGroupsOf(f); isKnown {
		return groups
	}

	whole, isRead := s.ReadFinding(f)
	if !isRead {
		s.isIncomplete = true
		return nil
	}
	s.remember(f, whole)
	return s.News.byFinding[f.UID].groups
}

// knownGroupsOf is like groupsOf, but sends no request. The boolean is false if the memory lacks f or is outdated.
func (s *survey) knownGroupsOf(f *candorv1alpha1.Finding) ([]idGroup, bool) {
	if groups, isPending := s.pending[f.UID]; isPending {
		return groups, true
	}

	r, isRemembered := s.News.byFinding[f.UID]
	if s.fresh.Has(f.UID) {
		return r.groups, true
	}

	hasExpired := !r.expiry.IsZero() && s.now.After(r.expiry)
	return r.groups, isRemembered && !hasExpired && r.version == versionOf(f, s.positionOf(s.track(f)))
}

func (s *survey) remember(cached, whole *candorv1alpha1.Finding) {
	s.News.byFinding[cached.UID] = s.recollect(whole, s.positionOf(s.track(cached)))
	s.fresh.Insert(cached.UID)
}

// prefetch saves groupsOf a request for each needed Finding that has changed, or that the sink has forgotten in a restart.
func (s *survey) prefetch(isNeeded func(*candorv1alpha1.Finding) bool) {
	if s.ListFindings == nil {
		return
	}

	var unknown []*candorv1alpha1.Finding
	for _, f := range s.findings {
		if !isNeeded(f) {
			continue
		}
		if _, isKnown := s.knownGroupsOf(f); !isKnown {
			unknown = append(unknown, f)
		}
	}
	s.ListFindings(unknown, func(f *candorv1alpha1.Finding) { s.groupsOf(f) })
}

// recollect groups the recent IDs of a complete Finding by their standing at a position.
func (s *survey) recollect(f *candorv1alpha1.Finding, notified position) recollection {
	r := recollection{version: versionOf(f, notified)}
	v, policies := s.viewerOf(f), s.Policies.For(findings.IdentityOf(f))
	ids := map[standing][]string{}
	keyOf := newsKey(f)
	for _, g := range latestGroups(f) {
		item := g.Item
		if !v.isRecent(item) {
			continue
		}
		key := standing{isPresent: item.IsPresent(v.now), absenceStart: item.AbsenceStart(), closedTime: item.ClosedTime.Time}
		key.isSuppressed = item.Suppressed
		key.isRemoved = history.IsUnconfirmedRemoval(&f.Spec, &item.EntryDates)
		if v.current(item).isSelected {
			key.notified = v.notifiedView(item, notified)
			key.period = deadline.PeriodForItem(policies, f, item)
			key.hasPendingFix = item.IsFixed() && notified.isBeforeClosing(f, item)
		}
		// This is outside the condition above, because a suppressed ID is never selected.
		key.notified.exploitHiddenBy = v.exploitHiddenBy(item, notified.time)
		if key.notified.isExploited {
			key.exploitFirstSeen = item.FirstSeenTime.Time
		}
		if item.IsFixed() {
			key.fixedFirstSeen = item.FirstSeenTime.Time
		}
		for _, id := range g.ids {
			ids[key] = append(ids[key], keyOf(id))
		}
		r.expiry = findings.Earliest(r.expiry, item.HeldUntil(v.now))
	}
	for key, list := range ids {
		r.groups = append(r.groups, idGroup{unique.Make(strings.Join(list, idSeparator)), key})
	}
	return r
}

// lookUp returns what the sink knows about the IDs before this delivery, by newsKey. A fact counts if the sink has it from any Finding.
func (s *survey) lookUp(ids []string) map[string]knowledge {
	known := make(map[string]knowledge, len(ids))
	if len(ids) == 0 {
		return known
	}
	for _, id := range ids {
		known[id] = knowledge{}
	}

	s.prefetch(func(*candorv1alpha1.Finding) bool { return true })
	sources := sets.New[knowledgeSource]()
	for _, f := range s.findings {
		for _, g := range s.groupsOf(f) {
			isPresent := g.isPresent || g.hasPendingFix
			isReported := g.isPresent && !g.isRemoved
			sources.Insert(knowledgeSource{g.ids, g.notified, isPresent, isReported, s.notifiedStage(f, g.standing), g.exploitFirstSeen})
		}
	}
	for source := range sources {
		for id := range strings.SplitSeq(source.ids.Value(), idSeparator) {
			if k, isWanted := known[id]; isWanted {
				known[id] = k.merge(source)
			}
		}
	}
	return known
}

func (k knowledge) merge(other knowledgeSource) knowledge {
	k.rank = max(k.rank, other.rank)
	k.isSelected = k.isSelected || other.isSelected
	k.hasFix = k.hasFix || other.hasFix
	k.isExploited = k.isExploited || other.isExploited
	k.isPresent = k.isPresent || other.isPresent
	k.isReported = k.isReported || other.isReported
	k.stage = max(k.stage, other.stage)
	k.exploitFirstSeen = findings.Earliest(k.exploitFirstSeen, other.exploitFirstSeen)
	if other.exploitHiddenBy != "" {
		k.suppressions = append(k.suppressions, other.exploitHiddenBy)
	}
	return k
}
