// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

// Package decoding tests that Candor can decode everything that its CRDs accept, and tolerates stored objects that it cannot decode.
package decoding

import (
	"context"
	"flag"
	"fmt"
	"math"
	"math/rand/v2"
	"os"
	"path/filepath"
	"strconv"
	"strings"
	"testing"

	. "github.com/onsi/gomega"
	"k8s.io/apiextensions-apiserver/pkg/apis/apiextensions"
	apiextensionsv1 "k8s.io/apiextensions-apiserver/pkg/apis/apiextensions/v1"
	structuralschema "k8s.io/apiextensions-apiserver/pkg/apiserver/schema"
	"k8s.io/apiextensions-apiserver/pkg/apiserver/schema/cel"
	"k8s.io/apiextensions-apiserver/pkg/apiserver/validation"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"k8s.io/apimachinery/pkg/util/json"
	celconfig "k8s.io/apiserver/pkg/apis/cel"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/yaml"

	"github.com/candor-dev/candor/internal/app"
	"github.com/candor-dev/candor/internal/watch/listwatch"
)

var seed = flag.Uint64("decoding.seed", 1, "seed of the random values")

func readCRDs(g Gomega) []*apiextensionsv1.CustomResourceDefinition {
	files, err := filepath.Glob("../../../config/crd/bases/*.yaml")
	g.Expect(err).NotTo(HaveOccurred())
	g.Expect(files).NotTo(BeEmpty())
	var crds []*apiextensionsv1.CustomResourceDefinition
	for _, file := range files {
		content, err := os.ReadFile(file)
		g.Expect(err).NotTo(HaveOccurred())
		crd := &apiextensionsv1.CustomResourceDefinition{}
		g.Expect(yaml.Unmarshal(content, crd)).To(Succeed())
		crds = append(crds, crd)
	}
	return crds
}

func kindOf(crd *apiextensionsv1.CustomResourceDefinition) schema.GroupVersionKind {
	return schema.GroupVersionKind{Group: crd.Spec.Group, Version: crd.Spec.Versions[0].Name, Kind: crd.Spec.Names.Kind}
}

// leaf is a field that has no nested fields.
type leaf struct {
	path   string
	schema apiextensionsv1.JSONSchemaProps
	// template is a JSON document with %s in place of the field's value.
	template string
}

func (l leaf) descendants() []leaf {
	var all []leaf
	visit := func(path, template string, nested apiextensionsv1.JSONSchemaProps) {
		all = append(all, leaf{l.path + path, nested, fmt.Sprintf(l.template, template)}.descendants()...)
	}
	for name, nested := range l.schema.Properties {
		visit("."+name, `{"`+name+`":%s}`, nested)
	}
	if l.schema.Items != nil {
		visit("[]", "[%s]", *l.schema.Items.Schema)
	}
	if values := l.schema.AdditionalProperties; values != nil && values.Schema != nil {
		visit("{}", `{"key":%s}`, *values.Schema)
	}
	if l.schema.Type != "object" && l.schema.Type != "array" {
		return []leaf{l}
	}
	return all
}

// newAcceptor returns a function that runs the API server's validation code on a value.
func newAcceptor(g Gomega, props apiextensionsv1.JSONSchemaProps) func(any) bool {
	if props.Type == "integer" {
		props.Format = "" // older API servers ignore the formats of integers
	}
	var internal apiextensions.JSONSchemaProps
	g.Expect(apiextensionsv1.Convert_v1_JSONSchemaProps_To_apiextensions_JSONSchemaProps(&props, &internal, nil)).To(Succeed())
	validator, _, err := validation.NewSchemaValidator(&internal)
	g.Expect(err).NotTo(HaveOccurred())
	structural, err := structuralschema.NewStructural(&internal)
	g.Expect(err).NotTo(HaveOccurred())
	rules := cel.NewValidator(structural, false, celconfig.PerCallLimit)
	return func(value any) bool {
		if !validator.Validate(value).IsValid() {
			return false
		}
		errs, _ := rules.Validate(context.Background(), nil, structural, value, nil, celconfig.RuntimeCELCostBudget)
		return len(errs) == 0
	}
}

// verdicts records which candidates each schema accepts. Most fields have the same schema as others, apart from the description.
type verdicts struct {
	candidates []any
	bySchema   map[string][]bool
}

func (v verdicts) of(g Gomega, props apiextensionsv1.JSONSchemaProps) []bool {
	props.Description = ""
	key, err := json.Marshal(props)
	g.Expect(err).NotTo(HaveOccurred())
	if known, isKnown := v.bySchema[string(key)]; isKnown {
		return known
	}
	accepts := newAcceptor(g, props)
	var accepted []bool
	for _, candidate := range v.candidates {
		accepted = append(accepted, accepts(candidate))
	}
	v.bySchema[string(key)] = accepted
	return accepted
}

// newCandidates returns JSON values that are close to valid times, durations, quantities and integers.
func newCandidates() []string {
	values := strings.Fields(`0 -0 -0.0 1 -1 1.0 1.5 1e3 1E3 1e-3 1.0000000001 100 2147483647 2147483648 -2147483648 -2147483649 2147483647.0
		4294967296 9007199254740993 9223372036854775807 9223372036854775808 -9223372036854775808 -9223372036854775809 1e18 1e19 1e21 true`)
	for text := range strings.FieldsSeq(`text 5m 1d 1w 1h30 9999999999h 1µs 1Gi 1gi 1e3 1e1.5 1.5.5 0x10
		2027-03-31 2027-03-31t00:00:00z 2016-12-31T23:59:60Z 2027-03-31T00:00:00,5Z 0000-01-01T00:00:00Z 0000-02-29T00:00:00+01:00
		9999-12-31T23:59:59-24:60 2100-02-29T00:00:00Z 2027-03-31T00:00:00Ztext 2027-03-31T00:00:00x5Z 2027-03-31T00:00:00+25:00`) {
		values = append(values, strconv.Quote(text))
	}
	random := rand.New(rand.NewPCG(*seed, 0))
	pick := func(valid, doubtful string) string {
		if random.IntN(8) == 0 {
			valid = doubtful
		}
		choices := strings.Split(valid, "|")
		return choices[random.IntN(len(choices))]
	}
	for range 300 {
		values = append(values, strconv.Quote(pick("2027|2028|2000|1900|0001|9999", "0000|10000|-001|27")+
			pick("-01-01|-03-31|-12-31|-02-28", "-02-29|-02-30|-04-31|-13-01|-00-10|-01-00|-1-1")+pick("T", "t| |TT|")+
			pick("00|09|23", "24|99|1")+pick(":00|:59", ":60|:5")+pick(":00|:59", ":60|:61|")+
			pick("||.5|.123456789", ",5|.|x5|:5|55|é5|."+strings.Repeat("9", 100))+
			pick("Z|+00:00|-00:00|+05:45|-23:59", "z||+24:00|+25:00|+00:60|+00:61|-99:99|+0100|+01|UTC")+pick("", "t|Tx| |\n")))
	}
	for range 30 {
		values = append(values, strconv.FormatInt(random.Int64()>>random.IntN(64)*int64(1-2*random.IntN(2)), 10)+pick("", ".0|.5|e1|e9"))
	}
	return values
}

// withoutDecodingLimits returns the schema of a time or an integer as controller-gen generates it.
func withoutDecodingLimits(props apiextensionsv1.JSONSchemaProps) apiextensionsv1.JSONSchemaProps {
	if props.Type == "string" {
		return apiextensionsv1.JSONSchemaProps{Type: "string", Format: "date-time"}
	}
	if props.Maximum != nil && *props.Maximum == math.MaxInt32 {
		props.Maximum = nil
	}
	if props.Minimum != nil && *props.Minimum == math.MinInt32 {
		props.Minimum = nil
	}
	return props
}

// The test tries every candidate in every field, so it also covers types that the CRDs show as plain strings, such as metav1.Duration.
func TestCRDsAcceptExactlyTheValuesThatGoCanDecode(t *testing.T) {
	g, scheme, candidates := NewWithT(t), app.NewScheme(), newCandidates()
	acceptance := verdicts{bySchema: map[string][]bool{}}
	var stored [][]byte
	for _, candidate := range candidates {
		var value any
		g.Expect(json.Unmarshal([]byte(candidate), &value)).To(Succeed())
		text, err := json.Marshal(value) // the API server stores 1.0 as 1
		g.Expect(err).NotTo(HaveOccurred())
		acceptance.candidates = append(acceptance.candidates, value)
		stored = append(stored, text)
	}
	var times, integers int
	for _, crd := range readCRDs(g) {
		empty, err := scheme.New(kindOf(crd))
		g.Expect(err).NotTo(HaveOccurred())
		for _, field := range (leaf{crd.Spec.Names.Kind, *crd.Spec.Versions[0].Schema.OpenAPIV3Schema, "%s"}).descendants() {
			decodes := func(value []byte) bool {
				document := fmt.Appendf(nil, field.template, value)
				_, err := listwatch.Unmarshal(document, empty.(client.Object))
				return err == nil && json.Unmarshal(document, empty.DeepCopyObject()) == nil
			}
			isTime := decodes([]byte(`"2027-03-31T00:00:00Z"`)) && !decodes([]byte(`"text"`))
			accepted := acceptance.of(g, field.schema)
			acceptedBefore := make([]bool, len(candidates))
			if isTime {
				times++
			} else if field.schema.Type == "integer" {
				integers++
			}
			if isTime || field.schema.Type == "integer" {
				acceptedBefore = acceptance.of(g, withoutDecodingLimits(field.schema))
			}
			for i, candidate := range candidates {
				switch {
				case accepted[i] && !decodes(stored[i]):
					t.Errorf("%s accepts %s, which Go cannot decode: restrict the field in hack/variants/crds.go", field.path, candidate)
				case !accepted[i] && acceptedBefore[i] && decodes(stored[i]):
					t.Errorf("%s rejects %s, which is valid", field.path, candidate)
				}
			}
		}
	}
	g.Expect(times).To(BeNumerically(">", 30))
	g.Expect(integers).To(BeNumerically(">", 90))
}
