// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package plugin

import (
	"runtime/debug"
	"testing"

	. "github.com/onsi/gomega"
	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/runtime"
)

func TestAPluginFromGoInstallReportsItsModuleVersion(t *testing.T) {
	g := NewWithT(t)
	for module, want := range map[string]string{"v0.6.0": "0.6.0", "(devel)": "development", "": "development"} {
		info := &debug.BuildInfo{Main: debug.Module{Version: module}}
		g.Expect(ChooseVersion("", info)).To(Equal(want))
		g.Expect(ChooseVersion("0.7.0", info)).To(Equal("0.7.0"))
	}
	g.Expect(ChooseVersion("", nil)).To(Equal("development"))
}

func TestVersionAlsoNamesTheManager(t *testing.T) {
	const first = "kubectl candor version test\n"
	for image, want := range map[string]string{
		"localhost:5000/candor:v0.13.0":       "0.13.0",
		"localhost:5000/candor@sha256:0a1b2c": "0.12.0",
	} {
		g, s := NewWithT(t), &storedResources{}
		var d appsv1.Deployment
		d.Labels = map[string]string{nameLabel: "candor", "control-plane": "controller-manager", "olm.owner": "candor.v0.12.0"}
		d.Spec.Template.Spec.Containers = []corev1.Container{{Name: "proxy", Image: "proxy:9"}, {Name: "manager", Image: image}}
		content, err := runtime.DefaultUnstructuredConverter.ToUnstructured(&d)
		g.Expect(err).NotTo(HaveOccurred())
		s.add("Deployment", "candor", content)

		out, _ := s.run(t, "version")
		g.Expect(out).To(Equal(first + "manager version " + want + " (Deployment team-a/candor)\n"))

		s.forbidden = []string{"Deployment"}
		out, messages := s.run(t, "version")
		g.Expect(out).To(Equal(first))
		g.Expect(messages).To(And(HavePrefix("Warning: "), ContainSubstring("may not list Deployments")))
	}
}
