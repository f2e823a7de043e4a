// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package history_test

import (
	"fmt"
	"slices"
	"time"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"

	"github.com/candor-dev/candor/internal/findings/reader"
	"github.com/candor-dev/candor/internal/inspect/triage"
	"github.com/candor-dev/candor/test/support/builder"
)

// serverPrefix starts the names of the servers.
const serverPrefix = "db-"

// server is an old workload that its team stops for days. It shares its image with others, and has a numbered name, as a run does.
type server struct {
	workload       reader.Ref
	repository, id string
	// uptimes has the times in which the server ran with the vulnerability.
	uptimes []*ciRun
	// fixTime is the time when the server returned without the vulnerability, or zero.
	fixTime  time.Time
	isAsleep bool
	// nextDay is the day on which the server stops or returns.
	nextDay int
}

// playServers finds a vulnerability in further servers each quarter. They stop and return until they have the fix.
func (c *ciSystem) playServers(today int) {
	if today%90 == 3 {
		c.addServers("Cluster", today)
		c.addServers("StatefulSet", today)
	}

	for _, s := range c.servers {
		if s.nextDay != today || !s.fixTime.IsZero() {
			continue
		}

		s.nextDay += 2 + c.random.IntN(4)
		switch {
		case !s.isAsleep:
			c.remove(s.uptimes[len(s.uptimes)-1])
		case len(s.uptimes) < 3 && c.random.IntN(2) == 0:
			c.counts["return without the fix"]++
			c.startServer(s, false)
		default:
			c.startServer(s, true)
		}
		s.isAsleep = !s.isAsleep
	}
}

func (c *ciSystem) addServers(kind string, today int) {
	group := len(c.servers)
	for range 5 {
		s := &server{
			workload:   reader.Ref{Kind: kind, Name: fmt.Sprint(serverPrefix, len(c.servers))},
			repository: fmt.Sprint("store", group), id: fmt.Sprint("CVE-2021-", group), nextDay: today + 2,
		}
		c.servers = append(c.servers, s)
		c.startServer(s, false)
	}
}

// startServer creates and scans the Pod of a server. A Cluster's Pod is new, because its operator replaces it from time to time.
func (c *ciSystem) startServer(s *server, hasFix bool) {
	now := c.clock.Now()
	uptime := &ciRun{workload: s.workload, start: now, end: forever}
	tag := "1.0"
	entries := []any{builder.PackageVulnerability(s.id, "HIGH", "deb", "libstore", "1.0", "1.1")}
	if hasFix {
		tag = "1.1"
		entries = []any{}
		s.fixTime = now
		c.fixed["HIGH"] = c.fixed["HIGH"].add(now.Sub(c.firstRuns[s.id]))
	} else {
		s.uptimes = append(s.uptimes, uptime)
		c.firstRuns[s.id] = earlier(c.firstRuns[s.id], now)
	}

	metadata := metav1.ObjectMeta{Namespace: ciNamespace, Name: s.workload.Name, CreationTimestamp: metav1.NewTime(now.Add(-400 * day))}
	c.api.stored.put(&metav1.PartialObjectMetadata{ObjectMeta: metadata})

	scanned := s.workload.Kind
	if scanned == "Cluster" {
		scanned = reader.PodKind
		metadata.CreationTimestamp = metav1.NewTime(now)
	}
	metadata.OwnerReferences = []metav1.OwnerReference{{Kind: s.workload.Kind, Name: s.workload.Name, Controller: new(true)}}
	digest := "sha256:" + s.repository + tag
	c.api.stored.put(&corev1.Pod{
		ObjectMeta: metadata,
		Spec:       corev1.PodSpec{Containers: []corev1.Container{{Name: "app", Image: s.repository + ":" + tag}}},
		Status:     corev1.PodStatus{ContainerStatuses: []corev1.ContainerStatus{{Name: "app", ImageID: s.repository + "@" + digest}}},
	})

	report := builder.VulnerabilityReport(ciNamespace, scanned, s.workload.Name, "app", entries, builder.Tag(tag), builder.UpdatedAt(now))
	must(0, unstructured.SetNestedField(report.Object, digest, "report", "artifact", "digest"))
	must(0, unstructured.SetNestedField(report.Object, s.repository, "report", "artifact", "repository"))
	c.putReport(uptime, "trivy", "app", report)
	c.notice(uptime)
}

// compareServers checks that an export names each server that ran with its vulnerability or got the fix in the period, and no other.
func (c *ciSystem) compareServers(rows []row, period triage.Period, differ func(string, ...any)) {
	for _, s := range c.servers {
		name := ciNamespace + "/" + s.workload.Kind + "/" + s.workload.Name
		own := slices.DeleteFunc(slices.Clone(rows), func(r row) bool { return r.workload != name })

		hasRun := slices.ContainsFunc(s.uptimes, func(r *ciRun) bool { return !r.start.After(period.Until) && !r.end.Before(period.Since) })
		wasFixed := !s.fixTime.Before(period.Since) && !s.fixTime.After(period.Until)

		switch isExpected := hasRun || wasFixed; {
		case !isExpected && len(own) == 0:
		case !isExpected, len(own) != 1:
			differ("has %v for %s", own, name)
		case own[0].id != s.id, own[0].firstSeen != formatCell(c.firstRuns[s.id]):
			differ("has restarted the deadline of %v", own[0])
		case wasFixed != (own[0].state == "Fixed"), wasFixed && own[0].closed != formatCell(s.fixTime):
			differ("has the wrong fix in %v", own[0])
		case wasFixed:
			c.counts["exported fix of a server"]++
		}
	}
}
