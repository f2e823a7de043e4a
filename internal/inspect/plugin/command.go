// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package plugin

import (
	"errors"
	"fmt"
	"maps"
	"slices"
	"strings"

	"github.com/spf13/cobra"
	"github.com/spf13/pflag"
	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/labels"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/client-go/tools/clientcmd"
	"k8s.io/utils/clock"
	"sigs.k8s.io/controller-runtime/pkg/client"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/inspect/load"
)

var openFindings = client.MatchingLabels{candorv1alpha1.LabelState: "open"}

// commonFlags lists the connection flags shown in the help text. The plugin also accepts kubectl's other connection flags.
var commonFlags = []string{"as", "context", "kubeconfig", "namespace"}

// rootHelp puts the examples and the commands before the rules that all commands share.
const rootHelp = "{{.Short}}.\n\n{{.UsageString}}\n{{.Long}}\n"

// options holds the flags and dependencies that the commands share.
type options struct {
	config        clientcmd.ClientConfig
	rules         *clientcmd.ClientConfigLoadingRules
	overrides     *clientcmd.ConfigOverrides
	clock         clock.PassiveClock
	newConnection connectFunc
	allNamespaces bool
	output        string
	// selector is the value of --selector.
	selector string
}

// NewCommand returns the `kubectl candor` command. make docs turns its help into docs/reference/kubectl-plugin.md, so write the help as
// paragraphs and Markdown lists, wrapped at 80 columns.
func NewCommand(version string) *cobra.Command {
	return NewCommandWithClock(version, clock.RealClock{})
}

// NewCommandWithClock is like NewCommand for a cluster whose time is simulated.
func NewCommandWithClock(version string, c clock.PassiveClock) *cobra.Command {
	return newCommand(version, newConnection, c)
}

func newCommand(version string, connect connectFunc, c clock.PassiveClock) *cobra.Command {
	root := &cobra.Command{
		Use: "kubectl-candor", Short: "Show what to fix first, and why", Version: version, SilenceUsage: true, SilenceErrors: true,
		Annotations: map[string]string{cobra.CommandDisplayNameAnnotation: "kubectl candor"},
		Example: `  kubectl candor preview -A   # what to fix first, without installing Candor
  kubectl candor top -A       # the most urgent Findings of an installation
  kubectl candor updates -A   # better images, and the pull requests to merge`,
		Long: `The plugin uses your Kubernetes permissions, and accepts the same connection
flags as kubectl. Commands that have the --owner flag also accept several
namespaces, as in --namespace=shop,billing.

A command that takes a FINDING also takes a workload, such as deployment/web,
deploy web or web. You can put the namespace first, as in team-a/deployment/web.
Except in suppress, a Pod stands for its workload.

On a terminal, tables wrap and omit columns to fit, but keep IDs and versions in
one piece. In a pipe or with -o wide, each row is one complete line.`,
	}
	root.SetHelpTemplate(fmt.Sprintf("{{if .HasParent}}%s{{else}}%s{{end}}", root.HelpTemplate(), rootHelp))
	fitColumns := strings.NewReplacer(".FlagUsages ", ".FlagUsagesWrapped 80 ", "more information about", "details about")
	root.SetUsageTemplate(fitColumns.Replace(root.UsageTemplate()))
	rules, overrides := clientcmd.NewDefaultClientConfigLoadingRules(), &clientcmd.ConfigOverrides{}
	o := &options{
		config: clientcmd.NewNonInteractiveDeferredLoadingClientConfig(rules, overrides), rules: rules, overrides: overrides,
		clock: c, newConnection: connect,
	}
	flags := root.PersistentFlags()
	flags.StringVar(&rules.ExplicitPath, clientcmd.RecommendedConfigPathFlag, "", "Path to the kubeconfig file to use")
	clientcmd.BindOverrideFlags(overrides, flags, clientcmd.RecommendedConfigOverrideFlags(""))
	flags.Lookup("context").Value = singleContext{flags.Lookup("context").Value, root}
	flags.VisitAll(func(f *pflag.Flag) { f.Hidden = !slices.Contains(commonFlags, f.Name) })

	addGroup(root, "Get started:", o.newPreviewCommand(), o.newCheckCommand())
	addGroup(root, "Find problems:", o.newTopCommand(), o.newNewCommand(), o.newCVECommand(), o.newWhyCommand(), o.newCoverageCommand())
	addGroup(root, "Fix problems:", o.newUpdatesCommand(), o.newFixCommand(), o.newImagesCommand())
	addGroup(root, "Accept risks:", o.newSuppressCommand(), o.newSuppressionsCommand(), o.newImportCommand())
	addGroup(root, "Browse and export:", o.newUICommand(), o.newExportCommand(), o.newFleetCommand())
	root.AddCommand(o.newVersionCommand(version))
	o.addOwnerFlags(root)
	_ = root.RegisterFlagCompletionFunc("context", o.completeContext)
	_ = root.RegisterFlagCompletionFunc("namespace", o.completeNamespace)
	return root
}

// addGroup adds commands that the help lists under one title.
func addGroup(root *cobra.Command, title string, commands ...*cobra.Command) {
	root.AddGroup(&cobra.Group{ID: title, Title: title})
	for _, cmd := range commands {
		cmd.GroupID = title
		root.AddCommand(cmd)
	}
}

func (o *options) addOutputFlag(cmd *cobra.Command, formats ...string) {
	cmd.Flags().StringVarP(&o.output, "output", "o", "", "Output format: "+joinWithOr(formats))
	_ = cmd.RegisterFlagCompletionFunc("output", cobra.FixedCompletions(formats, cobra.ShellCompDirectiveNoFileComp))
	cmd.PreRunE = func(cmd *cobra.Command, _ []string) error {
		if o.output != "" && !slices.Contains(formats, o.output) {
			return fmt.Errorf("--output=%s: must be %s", o.output, joinWithOr(formats))
		}
		switch o.output {
		case "":
			cmd.SetOut(fitTerminal(cmd.OutOrStdout()))
		case "wide":
			o.output = ""
		}
		return nil
	}
}

// addContextsFlag replaces --context with a flag that can be repeated.
func (o *options) addContextsFlag(cmd *cobra.Command, contexts *[]string, usage string) {
	cmd.Flags().StringArrayVar(contexts, "context", nil, usage)
	_ = cmd.RegisterFlagCompletionFunc("context", o.completeContext)
}

func (o *options) addSelectorFlag(cmd *cobra.Command) {
	cmd.Flags().StringVarP(&o.selector, "selector", "l", "", "Label selector for the Findings, such as key=value")
}

// newSource connects to the cluster.
func (o *options) newSource() (*source, error) {
	selector, err := labels.Parse(o.selector)
	if err != nil {
		return nil, fmt.Errorf("--selector=%s: %w", o.selector, err)
	}
	c, namespace, err := o.connect()
	if err != nil {
		return nil, err
	}

	s := &source{context: o.contextName(), client: c, clock: o.clock, namespace: namespace, selector: selector}
	s.namespace = strings.Join(s.scope().Namespaces, ",") // suggested commands repeat this value, so it must have no spaces
	return s, nil
}

func (o *options) addAllNamespacesFlag(cmd *cobra.Command) {
	cmd.Flags().BoolVarP(&o.allNamespaces, "all-namespaces", "A", false, "Search all namespaces")
}

// connect returns the selected namespace and a client that authenticates as the user. If --all-namespaces is set, the returned namespace is
// empty.
func (o *options) connect() (connection, string, error) {
	config, err := o.config.ClientConfig()
	if clientcmd.IsEmptyConfig(err) {
		return nil, "", errors.New("no kubeconfig file found: specify one with KUBECONFIG or --kubeconfig")
	} else if err != nil {
		return nil, "", err
	}
	config.QPS = -1 // disable client-side rate limiting and rely on the API server's limits
	scheme := runtime.NewScheme()
	if err := errors.Join(corev1.AddToScheme(scheme), candorv1alpha1.AddToScheme(scheme)); err != nil {
		return nil, "", err
	}
	c, err := o.newConnection(config, scheme)
	if err != nil || o.allNamespaces {
		return c, "", err
	}
	namespace, _, err := o.config.Namespace()
	return c, namespace, err
}

// completeFinding provides shell completion for the names of open Findings.
func (o *options) completeFinding(cmd *cobra.Command, args []string, prefix string) ([]string, cobra.ShellCompDirective) {
	c, namespace, err := o.connect()
	if err != nil || len(args) > 0 {
		return nil, cobra.ShellCompDirectiveNoFileComp
	}
	findings := &metav1.PartialObjectMetadataList{}
	findings.SetGroupVersionKind(listKind(load.Findings.GroupVersionKind))
	var names []string
	err = forEachItem(cmd.Context(), c, findings, func(f *metav1.PartialObjectMetadata) {
		if strings.HasPrefix(f.Name, prefix) {
			names = append(names, f.Name)
		}
	}, client.InNamespace(namespace), openFindings)
	if err != nil {
		cobra.CompDebugln(err.Error(), false)
	}
	return names, cobra.ShellCompDirectiveNoFileComp
}

func (o *options) completeContext(*cobra.Command, []string, string) ([]string, cobra.ShellCompDirective) {
	config, _ := o.config.RawConfig()
	return slices.Sorted(maps.Keys(config.Contexts)), cobra.ShellCompDirectiveNoFileComp
}

func (o *options) completeNamespace(cmd *cobra.Command, _ []string, _ string) ([]string, cobra.ShellCompDirective) {
	var names []string
	if c, _, err := o.connect(); err == nil {
		l := &lister{client: c, scope: load.Grant{IsEverywhere: true}}
		l.List(cmd.Context(), load.Namespaces, func(i load.Item) { names = append(names, i.Name) })
	}
	return names, cobra.ShellCompDirectiveNoFileComp
}

// ExitCode is the error of a command that has printed its result, and must end the process with this code.
type ExitCode int

// Error implements error.
func (c ExitCode) Error() string { return fmt.Sprintf("exit code %d", int(c)) }

// withHint returns an error that suggests a fix if err was caused by the connection, or by missing CRDs or permissions.
// Other errors are returned unchanged.
func withHint(err error) error {
	return addHint(err, "a namespace that you have access to")
}

// withListHint is like withHint for the commands that accept several namespaces.
func withListHint(err error) error {
	return addHint(err, "the namespaces that you have access to, such as -n a,b")
}

func addHint(err error, selection string) error {
	switch {
	case meta.IsNoMatchError(err):
		return errors.New("the Candor CRDs are not installed in this cluster; select another cluster with --context, or install Candor. " +
			"To see what to fix without an installation, run: kubectl candor preview")
	case apierrors.IsForbidden(err):
		return fmt.Errorf("%w; use -n to select %s, or ask an administrator for the view ClusterRole "+
			"(or the edit ClusterRole to create Suppressions)", err, selection)
	default:
		return explainConnectionError(err)
	}
}

func describeNamespace(namespace string) string {
	if namespace == "" {
		return "the cluster"
	}
	return "namespace " + namespace
}

// joinWithOr formats a non-empty list as "a, b or c".
func joinWithOr(items []string) string {
	last := len(items) - 1
	if last == 0 {
		return items[0]
	}
	return strings.Join(items[:last], ", ") + " or " + items[last]
}

// suggestNextStep returns advice for a search that found nothing. If the search was limited to one namespace, the advice is to add the -A
// flag. If the search covered all namespaces, the hint argument is returned.
func suggestNextStep(namespace, hint string) string {
	if namespace == "" {
		return hint
	}
	return "To search another namespace, use -n. If you can read all namespaces, use -A."
}
