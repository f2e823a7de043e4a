// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package origins

import (
	"testing"

	. "github.com/onsi/gomega"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"sigs.k8s.io/yaml"

	"github.com/candor-dev/candor/internal/fixes/imageupdate"
)

func TestTheAdviceForATriggerNamesItsImageStreamTag(t *testing.T) {
	annotated := func(trigger string) string {
		return `metadata: {annotations: {image.openshift.io/triggers: '[{"from": {"kind": "ImageStreamTag", "name": "web:live"}, ` + trigger + `}]'}}`
	}
	configured := func(parameters string) string {
		return "spec: {triggers: [{type: ConfigChange}, {imageChangeParams: {from: {namespace: builds, name: 'web:live'}, " + parameters + "}}]}"
	}

	for fields, want := range map[string]string{
		annotated(`"fieldPath": "spec.template.spec.containers[?(@.name==\"web\")].image"`):     "shop/web:live",
		annotated(`"fieldPath": "spec.template.spec.containers[?(@.name==\"sidecar\")].image"`): "",
		annotated(`"fieldPath": "spec.template.spec.containers[0].image"`):                      "shop/web:live",
		annotated(`"paused": true`):                          "",
		annotated(`malformed`):                               "",
		configured("automatic: true, containerNames: [web]"): "builds/web:live",
		configured("automatic: true, containerNames: [db]"):  "",
		configured("containerNames: [web]"):                  "",
	} {
		g, workload := NewWithT(t), &unstructured.Unstructured{}
		g.Expect(yaml.Unmarshal([]byte(fields), &workload.Object)).To(Succeed())
		workload.SetNamespace("shop")

		owner := findTrigger(workload, "web")
		if want == "" {
			g.Expect(owner).To(BeNil(), fields)
			continue
		}
		g.Expect(imageupdate.AdviseOwner(*owner).Message).To(HavePrefix("Build or import a fixed image as ImageStreamTag "+want+"."), fields)
	}
}
