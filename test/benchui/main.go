// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

// Command benchui measures the CPU time and the peak memory of each command of the plugin and of each page, beside those of kubectl. Run it
// with "make bench-ui". It needs Linux.
//
// The programs read made-up clusters from a stand-in for the API server. A real one would need far longer to store and send the data than
// the programs need to process it.
package main

import (
	"context"
	"errors"
	"flag"
	"fmt"
	"os"
	"os/signal"
	"path/filepath"
	"regexp"
	"strconv"
	"strings"
	"time"

	"github.com/candor-dev/candor/internal/findings"
)

var (
	sizes       = flag.String("containers", "300,3000", "Comma-separated sizes of the clusters")
	minSeverity = flag.String("min-severity", "LOW", "Lowest severity that the policy selects")
	weeks       = flag.Int("weeks", 13, "Number of weekly scans in each history")
	exceptions  = flag.Int("exceptions", 10, "Number of rules in each Finding that were renewed every month")
	only        = flag.String("only", "", "Regular expression that selects the rows, such as '^top' or '^(ui|shared) '")
	skip        = flag.String("skip", "^$", "Regular expression for the rows to omit")
	bin         = flag.String("bin", "bin", "Directory with kubectl-candor and candor-ui")
	users       = flag.Int("users", 1, "Number of users who request each download of the shared page at the same time")
	skipKubectl = flag.Bool("skip-kubectl", false, "Do not measure kubectl, which takes about half of the time")
)

const (
	ofFindings = "findings -A"
	ofBoth     = "findings,vulnerabilityreports -A"
	ofOneTeam  = "findings -n " + firstNamespace
	target     = "statefulset/" + firstWorkload
	pastMonth  = " --since=60d --until=30d"
)

// commands lists the plugin's commands, each with the arguments for which kubectl gets the resources that the answer needs. import and
// version are missing, because they take no longer than suppress.
var commands = []struct{ plugin, kubectl string }{
	{"why " + target + " -A", ofOneTeam},
	{"fix " + target + " -A", ofOneTeam},
	{"suppressions " + target + " -A", ofOneTeam},
	{"suppress " + target + " -n " + firstNamespace + " --id=" + commonID + " --reason=test --dry-run=client -o yaml", ofOneTeam},
	{"top -n " + firstNamespace, ofOneTeam},
	{"top -A", ofFindings},
	{"top -A --overdue -o json", ofFindings},
	{"new -A", ofFindings},
	{"new -A --since=90d", ofFindings},
	{"updates -A", "findings,imageupdates -A"},
	{"suppressions -A", ofFindings},
	{"check -A", ofFindings},
	{"cve " + commonID + " -A", ofBoth},
	{"cve lib1 -A", ofBoth},
	{"images -A", ofBoth},
	{"coverage -A", "pods,vulnerabilityreports -A"},
	{"preview -A --kev=none", "pods,vulnerabilityreports -A"},
	{"export -A -o csv", ofBoth},
	{"export -A -o csv" + pastMonth, ofBoth},
	{"export -A -o html", ofBoth},
	{"export -A -o html" + pastMonth, ofBoth},
	{"export -A -o openvex", ofBoth},
}

var pages = []string{
	"", "?namespace=" + firstNamespace, "updates", "findings", "findings?q=lib1", "vulnerabilities", "vulnerabilities?state=all", "images",
	"coverage", "search?q=" + commonID, "search?q=lib1", "exceptions", "pipelines", "vulnerability?id=" + commonID,
	"finding?name=" + firstNamespace + "/" + identityOf(0).FindingName(), "report.html", "vulnerabilities.csv",
}

// bench measures the programs with one cluster.
type bench struct {
	containers int
	server     *server
	isSelected func(row string) bool
	// baselines maps the arguments of kubectl to their cost.
	baselines map[string]cost
}

func main() {
	flag.Parse()
	ctx, stop := signal.NotifyContext(context.Background(), os.Interrupt)
	err := run(ctx)
	stop()
	if err != nil {
		fmt.Fprintln(os.Stderr, "error:", err)
		os.Exit(1)
	}
}

func run(ctx context.Context) error {
	selection, err := regexp.Compile(*only)
	if err != nil {
		return fmt.Errorf("--only: %w", err)
	}
	exclusion, err := regexp.Compile(*skip)
	if err != nil {
		return fmt.Errorf("--skip: %w", err)
	}
	isSelected := func(row string) bool { return selection.MatchString(row) && !exclusion.MatchString(row) }

	lowest := findings.RankOf(*minSeverity)
	if lowest == findings.Unknown || *weeks < 1 {
		return errors.New("set --min-severity to LOW, MEDIUM, HIGH or CRITICAL, and --weeks to at least 1")
	}

	fmt.Println("Containers   CPU s  Peak MiB  kubectl's CPU s and MiB  Command or page")
	for size := range strings.SplitSeq(*sizes, ",") {
		containers, err := strconv.Atoi(size)
		if err != nil || containers < 1 {
			return fmt.Errorf("--containers: %q is not a positive number", size)
		}

		s, err := startServer(newCluster(containers, lowest, *weeks, time.Now()))
		if err != nil {
			return err
		}
		b := &bench{containers, s, isSelected, map[string]cost{}}
		if err := errors.Join(b.measureCommands(ctx), b.measurePluginPages(ctx), b.measureSharedPage(ctx), s.stop()); err != nil {
			return err
		}
	}
	return nil
}

func (b *bench) measureCommands(ctx context.Context) error {
	for _, c := range commands {
		if !b.isSelected(c.plugin) {
			continue
		}

		if _, isKnown := b.baselines[c.kubectl]; !isKnown && !*skipKubectl {
			baseline, err := measure(b.command(ctx, "kubectl", "get -o json "+c.kubectl))
			if err != nil {
				return err
			}
			b.baselines[c.kubectl] = baseline
		}

		cmd := b.command(ctx, filepath.Join(*bin, "kubectl-candor"), c.plugin)
		used, err := measure(cmd)
		// The stand-in has no manager, which check reports with its exit code.
		if hasChecked := strings.HasPrefix(c.plugin, "check") && used.cpu > 0; err != nil && !hasChecked {
			return err
		}
		b.print(c.plugin, used, b.baselines[c.kubectl])
	}
	return nil
}

// print writes a row. For a page, the memory is the peak since the program's start.
func (b *bench) print(name string, used, baseline cost) {
	comparison := ""
	if baseline.cpu > 0 {
		comparison = fmt.Sprintf("%5.2f (%3.0f%%) %4d (%3d%%)",
			baseline.cpu.Seconds(), 100*used.cpu.Seconds()/baseline.cpu.Seconds(), baseline.peakMiB, 100*used.peakMiB/max(baseline.peakMiB, 1))
	}
	fmt.Printf("%10d %7.2f %9d %24s  %s\n", b.containers, used.cpu.Seconds(), used.peakMiB, comparison, name)
}
