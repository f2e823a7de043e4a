// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package tenant

import (
	"fmt"
	"math/rand/v2"
	"slices"
	"testing"

	. "github.com/onsi/gomega"
	rbacv1 "k8s.io/api/rbac/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	fleetmanagementv1alpha1 "github.com/candor-dev/candor/api/fleetmanagement/v1alpha1"
)

var (
	matchers = []string{"team=a", `team="b"`, "team=~a|b", "env!=prod", "site=berlin", "collector.id=edge-1", `collector.ID=~"core-.*"`}
	keys     = []string{"team", "env", "site"}
	values   = []string{"", "a", "b", "ab", "prod", "berlin"}
	patterns = []string{"", "a", "a|b", "a.*", "[^a]*"}
	ids      = []string{"edge-1", "core-1", "x"}
)

func pickSome(random *rand.Rand, from []string, minCount int) []string {
	texts := make([]string, 0, 3)
	for range minCount + random.IntN(3) {
		texts = append(texts, from[random.IntN(len(from))])
	}
	return texts
}

func randomPolicies(random *rand.Rand) []*fleetmanagementv1alpha1.TenantPolicy {
	selectors := []*metav1.LabelSelector{nil, {}, {MatchLabels: map[string]string{"team": "a"}}, {MatchLabels: map[string]string{"team": "b"}}}
	all := make([]*fleetmanagementv1alpha1.TenantPolicy, 0, 4)
	for i := range 1 + random.IntN(4) {
		p := newPolicy(fmt.Sprintf("p-%d", i), withRequired(pickSome(random, matchers, 1)...), withCollectors(pickSome(random, matchers, 0)...),
			withSelector(selectors[random.IntN(len(selectors))]),
			withSubjects(rbacv1.Subject{Kind: "User", Name: []string{"jane", "joe"}[random.IntN(2)]}))
		for range random.IntN(3) {
			withAllowed(keys[random.IntN(len(keys))], patterns[random.IntN(len(patterns))])(&p.Spec)
		}
		all = append(all, p)
	}
	return all
}

// results holds the denial reason that each check returned. An empty reason means that the value is allowed.
type results struct{ matchers, attributes, collectors []string }

// runChecks evaluates r against random matchers, attributes and collectors. The same seed always generates the same inputs.
func runChecks(r Rules, seed uint64) results {
	random := rand.New(rand.NewPCG(seed, 1))
	text := func(err error) string {
		if err == nil {
			return ""
		}
		return err.Error()
	}
	var all results
	for range 10 {
		attributes := map[string]string{}
		for _, key := range keys {
			attributes[key] = values[random.IntN(len(values))]
		}
		id, key, value := ids[random.IntN(len(ids))], keys[random.IntN(len(keys))], values[random.IntN(len(values))]
		all.matchers = append(all.matchers, text(r.CheckSelector(pickSome(random, matchers, 0), nil)))
		all.attributes = append(all.attributes, r.CheckAttribute(key, value), r.CheckKey(key))
		all.collectors = append(all.collectors, r.CheckCollector(id, func(key string) string { return attributes[key] }), r.CheckCollectorID(id))
	}
	return all
}

var (
	namespaces = []map[string]string{nil, {"team": "a"}, {"team": "b"}}
	users      = []User{{Name: "jane"}, {Name: "joe"}}
)

// allRules returns the rules for every namespace (ForNamespace) and for every combination of user and namespace (ForUser).
func allRules(policies []Policy) []Rules {
	var all []Rules
	for _, namespace := range namespaces {
		all = append(all, ForNamespace(policies, namespace))
		for _, user := range users {
			all = append(all, ForUser(policies, user, namespace))
		}
	}
	return all
}

func TestTheOrderOfPoliciesDoesNotMatter(t *testing.T) {
	g, random := NewWithT(t), rand.New(rand.NewPCG(42, 0))
	for round := range uint64(500) {
		policies := compileAll(randomPolicies(random)...)
		shuffled := slices.Clone(policies)
		random.Shuffle(len(shuffled), func(i, j int) { shuffled[i], shuffled[j] = shuffled[j], shuffled[i] })
		after := allRules(shuffled)
		for i, r := range allRules(policies) {
			g.Expect(runChecks(after[i], round)).To(Equal(runChecks(r, round)))
		}
	}
}

func TestAddingAPolicyNeverForbidsWhatAnotherAllows(t *testing.T) {
	g, random := NewWithT(t), rand.New(rand.NewPCG(43, 0))
	kept, restricted := 0, 0
	expectStillAllowed := func(before, after []string) {
		for i := range before {
			if before[i] == "" {
				kept++
				g.Expect(after[i]).To(BeEmpty())
			}
		}
	}
	for round := range uint64(500) {
		policies := compileAll(randomPolicies(random)...)
		more := allRules(policies)
		for i, r := range allRules(policies[1:]) {
			before, after := runChecks(r, round), runChecks(more[i], round)
			if r.HasPolicies() {
				expectStillAllowed(before.matchers, after.matchers)
			} else if more[i].HasPolicies() {
				restricted++
			}
			if slices.ContainsFunc(r.policies, restrictsAttributes) {
				expectStillAllowed(before.attributes, after.attributes)
			}
			if slices.ContainsFunc(r.policies, restrictsCollectors) {
				expectStillAllowed(before.collectors, after.collectors)
			}
		}
	}
	t.Logf("%d values were still allowed, and the first policy was added %d times", kept, restricted)
	g.Expect(kept).To(BeNumerically(">", 10000))
	g.Expect(restricted).To(BeNumerically(">", 100))
}

func TestAllowedCollectorsHaveAllowedIDs(t *testing.T) {
	g, random := NewWithT(t), rand.New(rand.NewPCG(44, 0))
	for range 2000 {
		r := newRules(randomPolicies(random)...)
		id, value := ids[random.IntN(len(ids))], values[random.IntN(len(values))]
		if r.CheckCollector(id, func(string) string { return value }) == "" {
			g.Expect(r.CheckCollectorID(id)).To(BeEmpty())
		}
	}
}
