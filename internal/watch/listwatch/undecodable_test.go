// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package listwatch

import (
	"errors"
	"fmt"
	"strings"
	"testing"

	"github.com/go-logr/logr/funcr"
	. "github.com/onsi/gomega"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
)

const (
	goodTime = "2027-03-31T00:00:00Z"
	badTime  = "2027-03-31t00:00:00z"
)

func podJSON(name, startTime string) string {
	return fmt.Sprintf(`{"kind":"Pod","metadata":{"namespace":"n","name":%q,"uid":%[1]q},"status":{"startTime":%q}}`, name, startTime)
}

// newPodSource returns a Source that receives the given responses, and the lines that it logs.
func newPodSource(t *testing.T, bodies ...string) (*Source, *[]string) {
	t.Helper()
	var requests, lines []string
	s := newSource(t, respondInOrder(&requests, bodies...), nil)
	s.decode, s.Log = Typed(&corev1.Pod{}), funcr.New(func(_, line string) { lines = append(lines, line) }, funcr.Options{})
	return s, &lines
}

func TestListSkipsAnUndecodableObjectAndLogsItOnce(t *testing.T) {
	g := NewWithT(t)
	body := fmt.Sprintf(listTemplate, "", podJSON("a", goodTime)+","+podJSON("bad", badTime)+","+podJSON("c", goodTime))
	s, lines := newPodSource(t, body, body)
	for range 2 {
		list, err := s.ListWithContext(t.Context(), metav1.ListOptions{})
		g.Expect(err).NotTo(HaveOccurred())
		g.Expect(meta.ExtractList(list)).To(HaveExactElements(HaveField("Name", "a"), HaveField("Name", "c")))
	}
	g.Expect(*lines).To(ConsistOf(And(
		ContainSubstring(`"Pod"={"name"="bad" "namespace"="n"} "namespace"="n" "name"="bad" "field"="status.startTime"`),
		Not(ContainSubstring(badTime)),
	)))
}

func TestWatchEventsForUndecodableObjects(t *testing.T) {
	for name, test := range map[string]struct {
		sent, want string
		keep       bool
		wantLines  int
	}{
		"never decodable":          {"ADDED:bad MODIFIED:bad DELETED:bad", "", false, 1},
		"corrected":                {"ADDED:bad MODIFIED:good", "MODIFIED", false, 1},
		"becomes undecodable":      {"ADDED:good MODIFIED:bad MODIFIED:bad DELETED:bad", "ADDED DELETED", false, 1},
		"undecodable when deleted": {"ADDED:good DELETED:bad", "ADDED DELETED", false, 1},
		"undecodable twice":        {"ADDED:bad MODIFIED:good MODIFIED:bad", "MODIFIED DELETED", false, 2},
		"kept":                     {"ADDED:good MODIFIED:bad MODIFIED:bad DELETED:bad", "ADDED MODIFIED MODIFIED DELETED", true, 1},
	} {
		t.Run(name, func(t *testing.T) {
			g := NewWithT(t)
			var body strings.Builder
			for event := range strings.FieldsSeq(test.sent) {
				kind, state, _ := strings.Cut(event, ":")
				fmt.Fprintf(&body, `{"type":%q,"object":%s}`, kind, podJSON("a", map[string]string{"good": goodTime, "bad": badTime}[state]))
			}
			s, lines := newPodSource(t, body.String()+`{"type":"BOOKMARK","object":{}}`)
			if test.keep {
				s.Keep = func(*UndecodableError) {}
			}
			w, err := s.WatchWithContext(t.Context(), metav1.ListOptions{})
			g.Expect(err).NotTo(HaveOccurred())
			defer w.Stop()
			var got []string
			for event := range w.ResultChan() {
				got = append(got, string(event.Type))
			}
			g.Expect(got).To(Equal(strings.Fields(test.want + " BOOKMARK")))
			g.Expect(*lines).To(HaveLen(test.wantLines))
		})
	}
}

func TestUnmarshalNamesEveryUndecodableFieldAndKeepsTheRest(t *testing.T) {
	g := NewWithT(t)
	_, err := Unmarshal([]byte(`{"metadata":{"name":"a"},"spec":{"nodeName":"n","priority":2147483648},
		"status":{"conditions":[{"lastProbeTime":"`+badTime+`"}],"phase":"Running"}}`), &corev1.Pod{})
	e, ok := errors.AsType[*UndecodableError](err)
	g.Expect(ok).To(BeTrue(), "%v", err)
	g.Expect(e.Fields).To(Equal([]string{"spec.priority", "status.conditions.0.lastProbeTime"}))
	g.Expect(e.IsStatusOnly()).To(BeFalse())
	g.Expect(e.Object).To(Equal(&corev1.Pod{
		ObjectMeta: metav1.ObjectMeta{Name: "a"}, Spec: corev1.PodSpec{NodeName: "n"}, Status: corev1.PodStatus{Phase: corev1.PodRunning},
	}))
}
