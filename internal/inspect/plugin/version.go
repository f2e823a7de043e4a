// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package plugin

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"runtime/debug"
	"strings"

	"github.com/spf13/cobra"
	appsv1 "k8s.io/api/apps/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime"
	"sigs.k8s.io/controller-runtime/pkg/client"
)

// versionTimeout is the default of --request-timeout for the version command, which must also work without a cluster.
const versionTimeout = "5s"

func (o *options) newVersionCommand(version string) *cobra.Command {
	return &cobra.Command{
		Use: "version", Short: "Show the versions of the plugin and the manager", Args: cobra.NoArgs, ValidArgsFunction: cobra.NoFileCompletions,
		Long: `Show the version of the plugin, and that of the manager's image. If you cannot
read the manager's Deployment, the command prints a warning and succeeds. To
show only the plugin's version, run kubectl candor --version.`,
		Run: func(cmd *cobra.Command, _ []string) {
			fmt.Fprintln(cmd.OutOrStdout(), "kubectl candor version", version)

			managers, err := o.listManagers(cmd.Context())
			if err != nil {
				printWarnings(cmd, "the manager's version is unknown: ", []string{err.Error()})
			}
			for _, d := range managers {
				printLine(cmd.OutOrStdout(), "manager version %s (Deployment %s/%s)", versionOf(&d), d.Namespace, d.Name)
			}
		},
	}
}

// listManagers returns an error if it finds none. Like the check command, it falls back on the selected namespace.
func (o *options) listManagers(ctx context.Context) ([]appsv1.Deployment, error) {
	if o.overrides.Timeout == "0" {
		o.overrides.Timeout = versionTimeout
	}
	c, namespace, err := o.connect()
	if err != nil {
		return nil, err
	}

	list := &unstructured.UnstructuredList{}
	list.SetGroupVersionKind(appsv1.SchemeGroupVersion.WithKind("DeploymentList"))
	err = c.List(ctx, list, managerLabels, client.InNamespace(metav1.NamespaceAll))
	if apierrors.IsForbidden(err) {
		if c.List(ctx, list, managerLabels, client.InNamespace(namespace)) != nil || len(list.Items) == 0 {
			return nil, errors.New("you may not list Deployments in the cluster; if you may in the manager's namespace, select it with -n")
		}
	} else if err != nil {
		return nil, explainConnectionError(err)
	}
	if len(list.Items) == 0 {
		return nil, errors.New("the cluster has no Deployment of Candor")
	}

	var managers appsv1.DeploymentList
	err = runtime.DefaultUnstructuredConverter.FromUnstructured(list.UnstructuredContent(), &managers)
	return managers.Items, err
}

// versionOf prefers the image's tag, because Helm's label has the chart's version even if the values name another image.
func versionOf(d *appsv1.Deployment) string {
	image := ""
	for _, c := range d.Spec.Template.Spec.Containers {
		if image == "" || c.Name == "manager" {
			image = c.Image
		}
	}

	name, _, _ := strings.Cut(image[strings.LastIndex(image, "/")+1:], "@")
	_, tag, _ := strings.Cut(name, ":")
	_, ofOLM, _ := strings.Cut(d.Labels["olm.owner"], ".") // the ClusterServiceVersion has a name such as candor.v0.12.0
	if version := cmp.Or(tag, ofOLM, d.Labels["app.kubernetes.io/version"]); version != "" {
		return strings.TrimPrefix(version, "v")
	}
	return image
}

// ChooseVersion returns the version that the linker has set, or else that of the module, which go install records. info can be nil.
func ChooseVersion(linked string, info *debug.BuildInfo) string {
	switch {
	case linked != "":
		return linked
	case info == nil, info.Main.Version == "", info.Main.Version == "(devel)":
		return "development"
	default:
		return strings.TrimPrefix(info.Main.Version, "v") // as in a release
	}
}
