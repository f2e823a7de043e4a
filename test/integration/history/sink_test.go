// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package history_test

import (
	"encoding/json"
	"errors"
	"io"
	"net/http"
	"slices"
	"time"

	"k8s.io/apimachinery/pkg/util/sets"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
)

// sink is the receiving end of one of a policy's sinks. namespace is empty for the ClusterSignalPolicy.
type sink struct {
	namespace, name string
	format          candorv1alpha1.SinkType
	policy          selection
	minSeverity     int
	events          []candorv1alpha1.EventType
	// owner is the only owner that the sink selects, or otherOwners, or empty.
	owner string
	// exists is false until the sink is added to its policy.
	exists bool
	// recreated is the time when the sink was last recreated with its policy.
	recreated time.Time
	// downUntil is the end of the latest outage.
	downUntil time.Time
	// isFlaky is true if the sink rejects some messages during that outage, and accepts some.
	isFlaky bool
	beliefs map[beliefKey]*belief
	// received maps each key to its announcement. lastKeys, lastBeliefs and hasRejected are those of the current reconciliation.
	received    map[string]*announcement
	lastKeys    []string
	lastBeliefs []*belief
	hasRejected bool
	// posts holds the messages to a chat sink, except for the greetings.
	posts     []post
	greetings int
	// requests counts the delivered messages.
	requests int
}

// otherOwners stands for all owners except namedOwner.
const otherOwners, namedOwner = "*", "red"

type subject struct {
	workload *workload
	id       string
}

type announcement struct {
	subject
	mayRepeat bool
}

func (s *simulation) newSink(to sink) *sink {
	to.beliefs, to.received = map[beliefKey]*belief{}, map[string]*announcement{}
	s.sinks = append(s.sinks, &to)
	return &to
}

// addTo adds the sink to the sinks of a policy.
func (to *sink) addTo(sinks *[]candorv1alpha1.Sink) {
	spec := candorv1alpha1.Sink{
		Name: to.name, Type: to.format, URL: "https://sink.example" + to.path(), MinSeverity: severities[to.minSeverity], Events: to.events,
		OtherOwners: to.owner == otherOwners,
	}
	if to.owner != "" && to.owner != otherOwners {
		spec.Owners = []string{to.owner}
	}
	*sinks, to.exists = append(*sinks, spec), true
}

func (to *sink) path() string { return "/sinks/" + to.namespace + ":" + to.name }

func (to *sink) isChat() bool { return to.format == candorv1alpha1.SinkSlack }

func (to *sink) receivesFixes() bool {
	return to.events == nil || slices.Contains(to.events, candorv1alpha1.EventFixAvailable)
}

func (to *sink) selectsOwner(owner string) bool {
	if to.owner == otherOwners {
		return owner != namedOwner && owner != ""
	}
	return to.owner == "" || to.owner == owner
}

// allowRepeats is called if Candor may not know that the sink has received the latest messages.
func (to *sink) allowRepeats() {
	for _, key := range to.lastKeys {
		to.received[key].mayRepeat = true
	}
	for _, b := range to.lastBeliefs {
		b.isRecorded, b.isAllClear = false, false
	}
}

func (to *sink) allowAllRepeats() {
	for _, b := range to.beliefs {
		b.isRecorded = false
	}
}

// allowRepeatsAbout is called when a Finding leaves the sink. If it returns, it is announced again.
func (to *sink) allowRepeatsAbout(about subject) {
	for _, a := range to.received {
		a.mayRepeat = a.mayRepeat || a.subject == about
	}
}

// message holds the fields of a Webhook message, and of a CloudEvent and its data.
type message struct {
	Kind, Finding  string
	Reassigned     bool
	Data           *message
	Events         []message
	OmittedEntries int
	Entries        []struct {
		ID        string
		Change    candorv1alpha1.Change
		Severity  candorv1alpha1.Severity
		Exploited bool
		Findings  []struct{ Finding, Key string }
	}
}

// RoundTrip delivers a request to a sink without a network.
func (s *simulation) RoundTrip(request *http.Request) (*http.Response, error) {
	if err := s.beforeWrite(); err != nil {
		return nil, err
	}
	to := s.sinks[slices.IndexFunc(s.sinks, func(to *sink) bool { return to.path() == request.URL.Path })]
	body := must(io.ReadAll(request.Body))
	if s.clock.Now().Before(to.downUntil) {
		s.counts["request during an outage"]++
		if status := s.statusDuringOutage(to); status != http.StatusOK {
			return &http.Response{StatusCode: status, Body: http.NoBody}, nil
		}
		if to.isChat() { // another part can have the same ID, or can fail
			defer to.allowRepeats()
		}
	}
	must(s.transcript.Write(body))
	to.requests++
	if to.isChat() {
		s.receivePost(to, body)
	} else {
		s.receiveMessage(to, body)
	}
	if s.hasFailures && s.random.IntN(100) == 0 {
		to.allowRepeats()
		to.downUntil, to.isFlaky = s.clock.Now().Add(pick(s, time.Second, day)), false
		return nil, errors.New("the response was lost")
	}
	return &http.Response{StatusCode: http.StatusOK, Body: http.NoBody}, nil
}

// statusDuringOutage lets a flaky sink reject the first message of each attempt, so that it receives parts.
func (s *simulation) statusDuringOutage(to *sink) int {
	switch {
	case !to.isFlaky || s.awaitsSummary(to):
		return http.StatusServiceUnavailable
	case !to.hasRejected:
		to.hasRejected = true
		return http.StatusBadRequest
	default:
		s.counts["request after a rejection"]++
		return pick(s, http.StatusOK, http.StatusOK, http.StatusBadRequest, http.StatusServiceUnavailable)
	}
}

func (s *simulation) receiveMessage(to *sink, body []byte) {
	var m message
	must(0, json.Unmarshal(body, &m))
	if to.format == candorv1alpha1.SinkCloudEvents {
		m = *m.Data
	}
	named := sets.New[string]()
	for _, e := range m.Entries {
		for _, f := range e.Findings {
			w := s.workloadOf(f.Finding)
			named.Insert(f.Finding)
			s.logf(w, e.ID, "%s received %s as %s with key %s", to.name, e.Change, e.Severity, f.Key)
			s.receiveKey(to, subject{w, e.ID}, f.Key)
			told := factOf(e.Change, e.Severity)
			s.receiveFact(to, w, e.ID, told)
			s.markTold(to, w, e.ID, told)
			s.checkEntry(to, subject{w, e.ID}, e.Severity, e.Exploited)
			s.counts[string(to.format)+" "+string(e.Change)]++
		}
	}
	// A Finding that opens with many IDs, or has a new owner, is announced as a whole.
	for _, e := range append(m.Events, m) {
		hasOpened := e.Kind == "FindingCreated" || e.Kind == "FindingRecurred"
		if e.Reassigned || hasOpened && m.OmittedEntries > 10 && !named.Has(e.Finding) {
			s.waiveWorkload(to, s.workloadOf(e.Finding))
		}
		if e.Reassigned {
			s.counts["reassigned Finding"]++
		}
	}
	if m.Kind == "Summary" {
		s.receiveSummary(to)
	}
}

func (s *simulation) workloadOf(finding string) *workload {
	return s.workloads[slices.IndexFunc(s.workloads, func(w *workload) bool { return w.key.Name == finding })]
}

func factOf(change candorv1alpha1.Change, severity candorv1alpha1.Severity) fact {
	switch {
	case change == candorv1alpha1.ChangeFixAvailable:
		return fixable
	case change == candorv1alpha1.ChangeEscalated && severity == candorv1alpha1.SeverityCritical:
		return severe
	default:
		return present
	}
}

// checkEntry compares the severity and the exploit in a message with the reports.
func (s *simulation) checkEntry(to *sink, about subject, severity candorv1alpha1.Severity, isExploited bool) {
	w, id := about.workload, about.id
	v, isCritical := w.sightings[id], severity == candorv1alpha1.SeverityCritical
	if to.has(v, severe) && !isCritical || isCritical && !s.canHold(to, w, id, severe) {
		s.failAbout(w, id, "%s received the wrong severity %s", to.name, severity)
	}
	if to.has(v, present) && isExploited == s.kev[id].IsZero() {
		s.failAbout(w, id, "%s received exploited: %t, but the KEV date is %s", to.name, isExploited, s.kev[id])
	}
}

func (s *simulation) receiveKey(to *sink, about subject, key string) {
	if first := to.received[key]; first != nil {
		if !first.mayRepeat || first.subject != about {
			s.failAbout(about.workload, about.id, "%s received the key %s again without a crash", to.name, key)
		}
		s.counts["repeated key"]++
	}
	to.received[key], to.lastKeys = &announcement{subject: about}, append(to.lastKeys, key)
}
