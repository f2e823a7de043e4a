// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package plugin

import (
	"bufio"
	"cmp"
	"context"
	"crypto/sha256"
	"errors"
	"fmt"
	"io"
	"os"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"time"

	"github.com/prometheus/common/model"
	"github.com/spf13/cobra"
	"golang.org/x/term"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/util/sets"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/yaml"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/findings"
	"github.com/candor-dev/candor/internal/findings/history"
	"github.com/candor-dev/candor/internal/inspect/triage"
)

var categories = []string{string(candorv1alpha1.CategoryFalsePositive), string(candorv1alpha1.CategoryAcceptedRisk), string(candorv1alpha1.CategoryNotAffected)}

// untilFix is the value of --until that sets spec.untilFixAvailable.
const untilFix = "fix"

// suppressOptions holds the flags of the suppress command.
type suppressOptions struct {
	reason, category, until, dryRun string
	ids                             []string
}

func (o *options) newSuppressCommand() *cobra.Command {
	var in suppressOptions
	cmd := &cobra.Command{
		Use: "suppress (FINDING | KIND/NAME) [--id=ID] --reason=REASON", Short: "Accept a risk or mark a false positive",
		ValidArgsFunction: o.completeFinding,
		Long: `Create a Suppression, and print what it hides and until when. The command waits
up to 5 seconds for Candor to report whether a policy shortens or ignores the
Suppression. If the Suppression is already in force, the command fails and
prints a kubectl patch command that sets the new end. If it has expired, the
command creates another one, so that exports keep the earlier reason.

With --id, the Suppression covers the named entries in all containers of the
workload.

Without --id, the Suppression covers a whole Finding until its content changes,
for example when a new vulnerability is found. If that hides an exploited
vulnerability, the command prints a warning. On a terminal, it also waits for
your confirmation. In a script, it continues.`,
		Example: "  kubectl candor suppress deployment/web -n team-a --id=CVE-2024-3094 --until=2027-03-31 --reason='Not reachable'\n" +
			"  kubectl candor suppress deployment/web -n team-a --id=CVE-2023-45853 --until=fix --reason='No fix is published'\n" +
			"  kubectl candor suppress web-nginx-trivy-fa8dd5a24c3a -n team-a --reason='False positive' --until=90d --dry-run=client -o yaml",
		RunE: func(cmd *cobra.Command, args []string) error {
			args = in.completeDryRun(args)
			if err := requireTarget(cmd, args); err != nil {
				return err
			}
			suffix, isValid := dryRunSuffixes[in.dryRun]
			if !isValid {
				return fmt.Errorf("--dry-run=%s: must be none, client or server", in.dryRun)
			}
			if slices.Contains(in.ids, "") {
				return errors.New("--id is empty: specify a vulnerability, or remove the flag to suppress the whole Finding")
			}
			c, namespace, err := o.connect()
			if err != nil {
				return err
			}
			s, hidden, err := in.prepare(cmd.Context(), &source{client: c, namespace: namespace}, joinTarget(args), o.clock.Now())
			if err != nil {
				return err
			}
			if err := in.confirm(cmd, hidden, isTerminal(cmd.InOrStdin())); err != nil {
				return err
			}

			skipExpiredNames(cmd.Context(), c, s, o.clock.Now())
			stored, err := in.create(cmd, c, s)
			if err != nil {
				return err
			}
			for _, line := range in.describeEffect(stored, hidden) {
				printLine(cmd.ErrOrStderr(), "%s", line)
			}

			switch o.output {
			case "json":
				return printJSON(cmd.OutOrStdout(), s)
			case "yaml":
				text, err := yaml.Marshal(s)
				cmd.Print(string(text))
				return err
			default:
				cmd.Printf("suppression.candor.dev/%s created%s\n", s.Name, suffix)
				return nil
			}
		},
	}
	flags := cmd.Flags()
	flags.StringArrayVar(&in.ids, "id", nil, "ID of a vulnerability or check to suppress in the workload. Can be repeated.")
	flags.StringVar(&in.reason, "reason", "", "Reason for suppressing the Finding. Shown in the Finding's Suppressed condition.")
	flags.StringVar(&in.until, "until", "", "Last day on which the Suppression applies, such as 2027-03-31, or a duration, such as 12h, 90d, 2w or 1y. The unit m means minutes. With the value fix, each vulnerability in --id is suppressed until it has a fixed version. If unset, only the maximum age set in the OperatingPolicy applies.")
	flags.StringVar(&in.category, "category", "", "Triage result: "+strings.Join(categories, ", "))
	flags.StringVar(&in.dryRun, "dry-run", "none", "Must be none, client or server. If client or without a value, the Suppression is not sent to the API server. If server, the Suppression is validated but not stored. To generate a manifest for Git, use --dry-run=client -o yaml.")
	flags.Lookup("dry-run").NoOptDefVal = bareDryRun
	_ = cmd.MarkFlagRequired("reason")
	_ = cmd.RegisterFlagCompletionFunc("category", cobra.FixedCompletions(categories, cobra.ShellCompDirectiveNoFileComp))
	_ = cmd.RegisterFlagCompletionFunc("dry-run", cobra.FixedCompletions([]string{"none", "client", "server"}, cobra.ShellCompDirectiveNoFileComp))
	o.addOutputFlag(cmd, "yaml", "json")
	return cmd
}

// bareDryRun is the value of --dry-run without an equals sign. kubectl's help shows the same word.
const bareDryRun = "unchanged"

// dryRunSuffixes maps each value of --dry-run to the end of the command's last line.
var dryRunSuffixes = map[string]string{"none": "", "server": " (server dry run)", "client": " (dry run)"}

// completeDryRun gives a bare --dry-run its value, and returns the other arguments. In "--dry-run server", the value is among the
// arguments.
func (in *suppressOptions) completeDryRun(args []string) []string {
	if in.dryRun != bareDryRun {
		return args
	}

	in.dryRun = "client"
	if requireTarget(nil, args) == nil { // a workload can have a name such as server
		return args
	}
	for i, value := range args {
		if _, isValue := dryRunSuffixes[value]; isValue {
			in.dryRun = value
			return slices.Delete(slices.Clone(args), i, i+1)
		}
	}
	return args
}

// skipExpiredNames numbers the name of s while an expired Suppression has that name. Replacing or extending that Suppression would change
// the exports of past periods.
func skipExpiredNames(ctx context.Context, c client.Reader, s *candorv1alpha1.Suppression, now time.Time) {
	base := s.Name
	for n := 2; ; n++ {
		var existing candorv1alpha1.Suppression
		if c.Get(ctx, client.ObjectKeyFromObject(s), &existing) != nil { // creating s reports any problem
			return
		}
		if end := cmp.Or(existing.Status.ExpirationTime, existing.Spec.ExpiresAt); end == nil || end.After(now) {
			return
		}
		s.Name = fmt.Sprintf("%s-%d", base, n)
	}
}

// create sends s to the API server, and returns it with its status if the manager writes that in time.
func (in *suppressOptions) create(cmd *cobra.Command, c client.Client, s *candorv1alpha1.Suppression) (*candorv1alpha1.Suppression, error) {
	var err error
	switch in.dryRun {
	case "none":
		err = c.Create(withServerWarnings(cmd), s.DeepCopy())
	case "server":
		err = c.Create(withServerWarnings(cmd), s.DeepCopy(), client.DryRunAll)
	}

	switch {
	case apierrors.IsAlreadyExists(err):
		return nil, describeExisting(s)
	case err != nil:
		return nil, withHint(err)
	case in.dryRun != "none":
		return s, nil
	default:
		return awaitStatus(cmd.Context(), c, s), nil
	}
}

// describeExisting explains how to give an existing Suppression the end date of s. Deleting it would expose its IDs for a moment.
func describeExisting(s *candorv1alpha1.Suppression) error {
	end := "null"
	if s.Spec.ExpiresAt != nil {
		end = strconv.Quote(s.Spec.ExpiresAt.UTC().Format(time.RFC3339))
	}
	return fmt.Errorf(`a Suppression named %[1]s already exists, and was not changed
To extend or shorten it as requested, run: kubectl patch suppression %[1]s -n %[2]s --type=merge -p '{"spec":{"expiresAt":%[3]s,"untilFixAvailable":%[4]t}}'
To renew it beyond the maximum age, repeat this command after it has expired`,
		s.Name, s.Namespace, end, s.Spec.UntilFixAvailable)
}

// prepare returns the Suppression, and the open IDs that it hides.
func (in *suppressOptions) prepare(
	ctx context.Context, from *source, argument string, now time.Time,
) (*candorv1alpha1.Suppression, []*triage.Record, error) {
	if in.until == untilFix && len(in.ids) == 0 {
		return nil, nil, errors.New("--until=fix: name the vulnerabilities with --id")
	}
	list, err := findTargets(ctx, from, argument)
	if err != nil {
		return nil, nil, err
	}
	s, err := NewSuppression(&list[0], in.reason, in.category, in.until, now)
	if err != nil {
		return nil, nil, err
	}
	if len(in.ids) == 0 {
		if err := describeAmbiguity(argument, list); err != nil {
			return nil, nil, fmt.Errorf("%w, or add --id", err)
		}
		return s, listHidden(list, func(string) bool { return true }), nil
	}
	source := list[0].Spec.Source
	if list, err = (target{source.Kind, source.Name}).find(ctx, from); err != nil {
		return nil, nil, withHint(err)
	}
	list = prefer(list, hasOpenLabel)
	open := listIDs(listHidden(list, func(string) bool { return true }))
	for _, id := range splitIDs(in.ids, open) {
		switch matches := matchID(id, open); {
		case len(matches) > 1:
			return nil, nil, fmt.Errorf("--id=%s: matches several IDs; use one of %q", id, matches)
		case len(matches) == 1:
			id = matches[0]
		case len(triage.DescribeHistoryGaps(list...)) == 0:
			return nil, nil, fmt.Errorf("--id=%s: no Finding of %s/%s lists this ID as open; to search the reports, run: kubectl candor cve %[1]s -n %[4]s",
				id, source.Kind, source.Name, from.namespace)
		}
		s.Spec.VulnerabilityIDs = triage.AddName(s.Spec.VulnerabilityIDs, strings.TrimSpace(id))
	}
	if len(s.Spec.VulnerabilityIDs) == 0 { // the Suppression would cover the whole workload
		return nil, nil, errors.New("--id is blank: specify a vulnerability, such as CVE-2024-3094")
	}
	s.Spec.Fingerprint, s.Spec.Workload = "", &candorv1alpha1.WorkloadReference{Kind: source.Kind, Name: source.Name}
	s.Name = nameForIDs(source, s.Spec.VulnerabilityIDs)
	hidden, err := in.selectUnfixed(listHidden(list, func(id string) bool { return slices.Contains(s.Spec.VulnerabilityIDs, id) }))
	return s, hidden, err
}

// splitIDs splits each value of --id at its commas, unless the whole value is an open ID.
func splitIDs(values, open []string) []string {
	var ids []string
	for _, value := range values {
		if len(matchID(value, open)) > 0 {
			ids = append(ids, value)
		} else {
			ids = append(ids, strings.Split(value, ",")...)
		}
	}
	return ids
}

// matchID returns one spelling of each open ID that a user can mean. A truncated ID can stand for several.
func matchID(shown string, open []string) []string {
	var matches []string
	for _, id := range open {
		isListed := slices.ContainsFunc(matches, func(other string) bool { return findings.SameID(other, id) })
		if findings.StandsFor(shown, id) && !isListed {
			matches = append(matches, id)
		}
	}
	return matches
}

// selectUnfixed returns the Records that remain hidden with --until=fix. It returns an error if the flag would have no effect.
func (in *suppressOptions) selectUnfixed(hidden []*triage.Record) ([]*triage.Record, error) {
	if in.until != untilFix {
		return hidden, nil
	}

	unfixed := slices.DeleteFunc(slices.Clone(hidden), func(r *triage.Record) bool { return !r.NoFix })
	fixable := slices.DeleteFunc(listIDs(hidden), sets.New(listIDs(unfixed)...).Has)
	if len(fixable) > 0 {
		return nil, fmt.Errorf("--until=fix: applies only to vulnerabilities without a fixed version; for %s, set a date or a duration",
			triage.FormatNames(fixable))
	}
	return unfixed, nil
}

var notInName = regexp.MustCompile(`[^a-z0-9]+`)

// nameForIDs returns a readable name. Its hash tells apart long names and lists of IDs.
func nameForIDs(source candorv1alpha1.Source, ids []string) string {
	name := notInName.ReplaceAllString(strings.ToLower(source.Name+"-"+ids[0]), "-")
	hash := sha256.Sum256(fmt.Append(nil, source.Kind, "/", source.Name, ids))
	return strings.TrimLeft(fmt.Sprintf("%s-%x", strings.TrimRight(name[:min(len(name), 200)], "-"), hash[:3]), "-")
}

// listHidden returns the Records of the open IDs that match, by container. The last IDs of a stale Finding may still be present, and
// another Suppression may end sooner, so both count.
func listHidden(list []candorv1alpha1.Finding, matches func(id string) bool) []*triage.Record {
	var hidden []*triage.Record
	slices.SortFunc(list, func(a, b candorv1alpha1.Finding) int { return triage.CompareContainers(&a, &b) })
	for i := range list {
		latest := sets.New[string]()
		for _, item := range history.Latest(&list[i].Spec) {
			latest.Insert(item.ID)
		}
		isStale := cmp.Or(list[i].Spec.Observed, list[i].Status.VerificationOutcome) == candorv1alpha1.OutcomeStale
		for _, r := range triage.ListRecords(&list[i], nil) {
			r.IDs = slices.DeleteFunc(r.IDs, func(id string) bool { return !latest.Has(id) || !matches(id) })
			if mayBePresent := r.Outcome == "" || isStale && r.Outcome == candorv1alpha1.OutcomeStale; mayBePresent && len(r.IDs) > 0 {
				hidden = append(hidden, r)
			}
		}
	}
	return hidden
}

// confirm warns if a Suppression covers known exploits that --id does not name, and asks if it can.
func (in *suppressOptions) confirm(cmd *cobra.Command, hidden []*triage.Record, canAsk bool) error {
	exploited := listExploitedIDs(hidden)
	if len(exploited) == 0 || len(in.ids) > 0 {
		return nil
	}
	rule := strings.Repeat("!", 80)
	cmd.PrintErrln(rule)
	printLine(cmd.ErrOrStderr(), "WARNING: this hides vulnerabilities that attackers exploit: %s.", strings.Join(exploited, ", "))
	cmd.PrintErrf("To accept only the risks that you have assessed, name them with --id.\n%s\n", rule)
	if !canAsk || in.dryRun != "none" {
		return nil
	}
	cmd.PrintErr("Hide the exploited vulnerabilities? [y/N] ")
	answers := make(chan string, 1)
	go func() { // Ctrl-C cancels the context, but not the read
		answer, _ := bufio.NewReader(cmd.InOrStdin()).ReadString('\n')
		answers <- strings.ToLower(strings.TrimSpace(answer))
	}()
	select {
	case answer := <-answers:
		if answer == "y" || answer == "yes" {
			return nil
		}
	case <-cmd.Context().Done():
	}
	return errors.New("no Suppression was created")
}

func isTerminal(in io.Reader) bool {
	file, isFile := in.(*os.File)
	return isFile && term.IsTerminal(int(file.Fd()))
}

// NewSuppression returns a Suppression for f's current content. The Suppression's name includes part of the fingerprint, so f can be
// suppressed again after its content changes. See parseUntil for the format of the until argument.
func NewSuppression(f *candorv1alpha1.Finding, reason, category, until string, now time.Time) (*candorv1alpha1.Suppression, error) {
	if strings.TrimSpace(reason) == "" {
		return nil, errors.New("set --reason to explain why you are suppressing the Finding")
	}
	if category != "" && !slices.Contains(categories, category) {
		last := len(categories) - 1
		return nil, fmt.Errorf("--category=%s: must be %s or %s", category, strings.Join(categories[:last], ", "), categories[last])
	}
	expiresAt, err := parseUntil(until, now)
	if err != nil {
		return nil, err
	}
	fingerprint := findings.Fingerprint(findings.Of(f))
	return &candorv1alpha1.Suppression{
		TypeMeta:   metav1.TypeMeta{APIVersion: candorv1alpha1.GroupVersion.String(), Kind: "Suppression"},
		ObjectMeta: metav1.ObjectMeta{Namespace: f.Namespace, Name: f.Name + "-" + fingerprint[:8]},
		Spec: candorv1alpha1.SuppressionSpec{
			Fingerprint: fingerprint, Reason: reason, Category: candorv1alpha1.SuppressionCategory(category), ExpiresAt: expiresAt,
			UntilFixAvailable: until == untilFix,
		},
	}, nil
}

// parseUntil parses a date such as 2027-03-31, or a duration such as 90d. An empty string and untilFix mean no expiration. A date is
// inclusive: the result is the end of that day in UTC.
func parseUntil(text string, now time.Time) (*metav1.Time, error) {
	if text == "" || text == untilFix {
		return nil, nil
	}
	var end time.Time
	days, isDays := strings.CutSuffix(text, "d")
	if n, err := strconv.Atoi(days); isDays && err == nil {
		end = now.UTC().AddDate(0, 0, n).Truncate(time.Second)
	} else if d, err := model.ParseDuration(text); err == nil {
		end = now.UTC().Add(time.Duration(d)).Truncate(time.Second)
	} else if date, err := time.Parse(time.DateOnly, text); err == nil {
		end = date.AddDate(0, 0, 1)
	} else {
		return nil, fmt.Errorf("--until=%s: must be a date such as 2027-03-31, a duration such as 90d or 2w, or fix", text)
	}
	if !end.After(now) {
		return nil, fmt.Errorf("--until=%s: must be in the future", text)
	}
	return &metav1.Time{Time: end}, nil
}
