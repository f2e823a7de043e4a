// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package extsync

import (
	"encoding/json"
	"fmt"
	"math/rand/v2"
	"runtime"
	"slices"
	"strings"
	"testing"

	. "github.com/onsi/gomega"

	fleetmanagementv1alpha1 "github.com/candor-dev/candor/api/fleetmanagement/v1alpha1"
	"github.com/candor-dev/candor/internal/fleet/source"
	"github.com/candor-dev/candor/test/support/golden"
)

type attrs = map[string]string

var mapping = fleetmanagementv1alpha1.AttributeMapping{CollectorIDField: "host", AttributeFields: attrs{"team": "owner", "cost": "cost_center"}}

func mappingWithRequired(fields ...string) fleetmanagementv1alpha1.AttributeMapping {
	m := mapping
	m.RequiredKeys = fields
	return m
}

func parseRecords(t *testing.T, text string) []source.Record {
	t.Helper()
	var all []source.Record
	decoder := json.NewDecoder(strings.NewReader(text))
	decoder.UseNumber()
	if err := decoder.Decode(&all); err != nil {
		t.Fatal(err)
	}
	return all
}

// mapRecords converts records to attributes, assuming that every Collector exists.
func mapRecords(records []source.Record, mapping fleetmanagementv1alpha1.AttributeMapping, policy fleetmanagementv1alpha1.DuplicatePolicy) *Records {
	r := NewRecords(mapping, policy, func(string) bool { return true })
	for _, record := range records {
		r.Add(record)
	}
	return r
}

func TestRecordsAreMappedToAttributes(t *testing.T) {
	type skipped struct{ missingID, missingRequired, missingAttributes, duplicates, longValues, invalidValues int }
	last, first := fleetmanagementv1alpha1.DuplicateLast, fleetmanagementv1alpha1.DuplicateFirst
	for name, test := range map[string]struct {
		records string
		mapping fleetmanagementv1alpha1.AttributeMapping
		policy  fleetmanagementv1alpha1.DuplicatePolicy
		want    Attributes
		skipped skipped
	}{
		"each mapped field becomes an attribute": {
			`[{"host": "a", "owner": "x", "cost_center": "7", "more": "no"}]`, mapping, last, Attributes{"a": {"team": "x", "cost": "7"}}, skipped{},
		},
		"numbers and booleans are copied as text, and null is skipped": {
			`[{"host": "a", "owner": 1000000}, {"host": "b", "owner": 9007199254740993}, {"host": "c", "owner": 1.50},
			  {"host": "d", "owner": true}, {"host": "e", "owner": null, "cost_center": 1e6}]`, mapping, last,
			Attributes{"a": {"team": "1000000"}, "b": {"team": "9007199254740993"}, "c": {"team": "1.50"}, "d": {"team": "true"}, "e": {"cost": "1e6"}},
			skipped{},
		},
		"the ID can be a number": {`[{"host": 12345678, "owner": "x"}]`, mapping, last, Attributes{"12345678": {"team": "x"}}, skipped{}},
		"dots select nested fields, unless a name contains them": {
			`[{"host": {"name": "a"}, "site": {"slug": "fra-1"}, "labels": {"example.com/tier": "gold"}, "os.name": "linux", "os": {"name": "no"}},
			  {"host": {"name": "b"}, "site": null, "os.name": "linux"}]`,
			fleetmanagementv1alpha1.AttributeMapping{
				CollectorIDField: "host.name", RequiredKeys: []string{"site.slug"},
				AttributeFields: attrs{"site": "site.slug", "tier": "labels.example.com/tier", "os": "os.name"},
			},
			last,
			Attributes{"a": {"site": "fra-1", "tier": "gold", "os": "linux"}},
			skipped{missingRequired: 1},
		},
		"a blank value is no value": {
			`[{"host": "a", "owner": "", "cost_center": "7"}, {"host": "b", "owner": " \t\u00a0"}]`, mapping, last,
			Attributes{"a": {"cost": "7"}},
			skipped{missingAttributes: 1},
		},
		"values and IDs are trimmed": {`[{"host": "\ufeffa \u200b \u0000", "owner": " x y\r\n"}]`, mapping, last, Attributes{"a": {"team": "x y"}}, skipped{}},
		"lists and objects are skipped": {
			`[{"host": "a", "owner": ["x"], "cost_center": "7"}]`, mapping, last, Attributes{"a": {"cost": "7"}}, skipped{invalidValues: 1},
		},
		"records without an ID are skipped": {
			`[{"owner": "x"}, {"host": "", "owner": "x"}, {"host": " ", "owner": "x"}, {"host": null, "owner": "x"}, {"host": {}, "owner": "x"},
			  {"host": "` + strings.Repeat("h", 513) + `", "owner": "x"}]`, mapping, last, Attributes{}, skipped{missingID: 6},
		},
		"records without a value in a required field are skipped": {
			`[{"host": "a", "owner": "x"}, {"host": "b", "owner": "x", "site": null}, {"host": "c", "owner": "x", "site": ""},
			  {"host": "d", "owner": "x", "site": false}]`, mappingWithRequired("site"), last,
			Attributes{"d": {"team": "x"}},
			skipped{missingRequired: 3},
		},
		"records without attributes are skipped": {
			`[{"host": "a"}, {"host": "b", "owner": null}]`, mapping, last, Attributes{}, skipped{missingAttributes: 2},
		},
		"values that are too long for Fleet Management are skipped": {
			`[{"host": "a", "owner": "` + strings.Repeat("é", 1025) + `", "cost_center": "` + strings.Repeat("é", 1024) + `"}]`, mapping, last,
			Attributes{"a": {"cost": strings.Repeat("é", 1024)}},
			skipped{longValues: 1},
		},
		"the last of two duplicates wins": {
			`[{"host": "a", "owner": "x", "cost_center": "7"}, {"host": "a", "owner": "y"}]`, mapping, last,
			Attributes{"a": {"team": "y"}},
			skipped{duplicates: 1},
		},
		"the first of two duplicates wins, if configured": {
			`[{"host": "a", "owner": "x"}, {"host": "a", "owner": "y"}]`, mapping, first,
			Attributes{"a": {"team": "x"}},
			skipped{duplicates: 1},
		},
		"a record without attributes is not a duplicate": {
			`[{"host": "a", "owner": "x"}, {"host": "a"}]`, mapping, last, Attributes{"a": {"team": "x"}}, skipped{missingAttributes: 1},
		},
		"no records": {`[]`, mapping, last, Attributes{}, skipped{}},
	} {
		t.Run(name, func(t *testing.T) {
			g, all := NewWithT(t), parseRecords(t, test.records)
			r := mapRecords(all, test.mapping, test.policy)
			g.Expect(r.Attributes).To(Equal(test.want))
			g.Expect(skipped{r.MissingID, r.MissingRequired, r.MissingAttributes, r.Duplicates, r.LongValues, r.InvalidValues}).To(Equal(test.skipped))
			g.Expect(r.Skipped).To(BeZero())
			g.Expect(r.Count).To(Equal(len(all)))
		})
	}
}

func TestAWholeNumberIsTheSameIDInAnyNotation(t *testing.T) {
	for value, id := range map[string]string{
		`1002.0`: "1002", `1.002E3`: "1002", `9007199254740993.00`: "9007199254740993", `10.50`: "10.50", `"1002.0"`: "1002.0", `7.0`: "7.0",
	} {
		r := NewRecords(mapping, "", func(existing string) bool { return existing == id })
		r.Add(parseRecords(t, `[{"host": `+value+`, "owner": 1.0}]`)[0])
		NewWithT(t).Expect(r.Attributes).To(Equal(Attributes{id: {"team": "1.0"}}), value)
	}
}

func TestFieldsThatNoRecordContainsAreNamed(t *testing.T) {
	describe := func(records string) string {
		return mapRecords(parseRecords(t, records), mapping, "").DescribeSkipped()
	}
	g := NewWithT(t)
	g.Expect(describe(`[{"host": "a", "owner": "x", "costcenter": "7"}]`)).To(And(ContainSubstring(`["cost_center"]`), golden.Message(t)))
	g.Expect(describe(`[{"host": "a", "owner": "x"}, {"host": "b", "owner": "x", "cost_center": null}]`)).To(BeEmpty())
	g.Expect(describe(`[]`)).To(BeEmpty())
}

func TestTheSampleContainsTheFirstFiveRecords(t *testing.T) {
	g := NewWithT(t)
	var all []source.Record
	for i := range 20 {
		all = append(all, source.Record{"host": fmt.Sprintf("h-%02d", i), "owner": "secret"})
	}
	r := mapRecords(all, mapping, fleetmanagementv1alpha1.DuplicateLast)
	g.Expect(r.Sample).To(HaveLen(5))
	g.Expect(r.CopySample(true)[4]).To(Equal(fleetmanagementv1alpha1.OwnedKeys{CollectorID: "h-04", Attributes: attrs{"team": "(redacted)"}}))
	sample := r.CopySample(false)
	g.Expect(sample).To(Equal(r.Sample))
	sample[0].Attributes["team"] = "changed"
	g.Expect(r.Attributes["h-00"]).To(Equal(attrs{"team": "secret"}), "the status does not share memory with the records")
}

func TestEachRecordIsCountedOnce(t *testing.T) {
	g, random := NewWithT(t), rand.New(rand.NewPCG(25, 0))
	values := []any{nil, "", "x", json.Number("1.50"), true, []any{"x"}}
	for range 2000 {
		var all []source.Record
		for range random.IntN(12) {
			record := source.Record{}
			for _, field := range []string{"host", "owner", "cost_center", "site"} {
				if random.IntN(4) > 0 {
					record[field] = values[random.IntN(len(values))]
				}
			}
			all = append(all, record)
		}
		m := mapping
		if random.IntN(2) == 0 {
			m = mappingWithRequired("site")
		}
		lasts, firsts := mapRecords(all, m, fleetmanagementv1alpha1.DuplicateLast), mapRecords(all, m, fleetmanagementv1alpha1.DuplicateFirst)
		g.Expect(len(lasts.Attributes) + lasts.Duplicates + lasts.MissingID + lasts.MissingRequired + lasts.MissingAttributes).To(Equal(len(all)))
		g.Expect(firsts.Duplicates).To(Equal(lasts.Duplicates))
		reversed := make([]source.Record, 0, len(all))
		for i := range all {
			reversed = append(reversed, all[len(all)-1-i])
		}
		g.Expect(mapRecords(reversed, m, fleetmanagementv1alpha1.DuplicateFirst).Attributes).To(Equal(lasts.Attributes), "the last record is the first one in reverse order")
		for id, attributes := range lasts.Attributes {
			g.Expect(id).NotTo(BeEmpty())
			g.Expect(attributes).NotTo(BeEmpty())
		}
	}
}

func TestOnlyAttributesOfKnownCollectorsAreKept(t *testing.T) {
	g := NewWithT(t)
	fields := attrs{}
	for i := range 20 {
		fields[fmt.Sprint("key", i)] = "owner"
	}
	r := NewRecords(fleetmanagementv1alpha1.AttributeMapping{CollectorIDField: "host", AttributeFields: fields}, "", func(id string) bool { return id == "7" })
	before := heapAlloc()
	for i := range source.MaxRecords {
		r.Add(source.Record{"host": fmt.Sprint(i), "owner": strings.Repeat("x", 100)})
	}
	g.Expect(r.Attributes).To(HaveLen(1))
	g.Expect(r.hashes).To(HaveLen(source.MaxRecords))
	g.Expect(heapAlloc()-before).To(BeNumerically("<", 4<<20), "bytes")
	g.Expect(r.MissesAny(slices.Values([]string{"7", "none"}))).To(BeFalse())
	g.Expect(r.MissesAny(slices.Values([]string{"7", "8"}))).To(BeTrue(), "Collector 8 did not exist at the time of the fetch")
}

func heapAlloc() uint64 {
	runtime.GC()
	var m runtime.MemStats
	runtime.ReadMemStats(&m)
	return m.HeapAlloc
}

func TestTheSizeOfAttributesIsEstimated(t *testing.T) {
	g := NewWithT(t)
	var records []source.Record
	for i := range 10_000 {
		records = append(records, source.Record{"host": fmt.Sprint("edge-", i), "owner": fmt.Sprintf("%050d", i), "cost_center": fmt.Sprint(i)})
	}
	before := heapAlloc()
	r := mapRecords(records, mapping, "")
	used := heapAlloc() - before
	runtime.KeepAlive(records)
	g.Expect(r.Size).To(BeNumerically("~", used, used/2), "bytes")
}

func TestSkippedRecordsAreDescribedByCause(t *testing.T) {
	g := NewWithT(t)
	r := &Records{MissingID: 1, MissingRequired: 2, MissingAttributes: 3, Duplicates: 4, Skipped: 5, LongValues: 6, InvalidValues: 7, Hidden: 8}
	g.Expect(r.DescribeSkipped()).To(golden.Message(t, "all causes"))
	g.Expect((&Records{Skipped: 3}).DescribeSkipped()).To(golden.Message(t, "one cause"))
	g.Expect((&Records{Count: 3}).DescribeSkipped()).To(BeEmpty())
}

func TestSelectedCollectorsWithoutARecordAreCounted(t *testing.T) {
	g := NewWithT(t)
	r := NewRecords(mapping, "", func(id string) bool { return id != "new" })
	for _, record := range parseRecords(t, `[{"host": "a", "owner": "x"}, {"host": "win-1", "owner": "x"}, {"host": "new", "owner": "x"}]`) {
		r.Add(record)
	}
	selected := map[string]bool{"a": true, "new": true, "unselected": false}
	g.Expect(r.DescribeMissing(selected)).To(BeEmpty(), "a new Collector gets its record with the next fetch")
	selected["WIN-2"] = true
	g.Expect(r.DescribeMissing(selected)).To(golden.Message(t, "one"))
	selected["WIN-1"] = true
	g.Expect(r.DescribeMissing(selected)).To(golden.Message(t, "several"))
}
