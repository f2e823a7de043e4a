// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package clusters

import (
	"bytes"
	"encoding/json"
	"net"
	"net/url"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"

	. "github.com/onsi/gomega"
	"github.com/prometheus/common/model"
	"sigs.k8s.io/yaml"

	"github.com/candor-dev/candor/test/support/needs"
)

const root = "../../../"

type object = map[string]any

func readFile(t testing.TB, path string) string {
	t.Helper()
	content, err := os.ReadFile(path)
	NewWithT(t).Expect(err).NotTo(HaveOccurred())
	return string(content)
}

// writeYAML returns the path of a new file.
func writeYAML(t testing.TB, value any) string {
	t.Helper()
	g, path := NewWithT(t), filepath.Join(t.TempDir(), "file.yaml")
	content, err := yaml.Marshal(value)
	g.Expect(err).NotTo(HaveOccurred())
	g.Expect(os.WriteFile(path, content, 0o600)).To(Succeed())
	return path
}

// readExample returns the YAML block of the guide that starts with a key.
func readExample(t testing.TB, key string) (example object) {
	t.Helper()
	_, rest, _ := strings.Cut(readFile(t, root+"docs/guides/findings/clusters.md"), "```yaml\n"+key)
	block, _, _ := strings.Cut(rest, "```")
	NewWithT(t).Expect(yaml.Unmarshal([]byte(key+block), &example)).To(Succeed())
	return example
}

// server is a Prometheus or an Alertmanager that runs until the test ends.
type server struct {
	address string
	pid     int
}

func startServer(t testing.TB, program string, config object, arguments ...string) server {
	t.Helper()
	g := NewWithT(t)
	listener, err := net.Listen("tcp", "127.0.0.1:0")
	g.Expect(err).NotTo(HaveOccurred())
	address := listener.Addr().String()
	g.Expect(listener.Close()).To(Succeed())
	var log bytes.Buffer
	command := exec.CommandContext(t.Context(), program, append(arguments, "--config.file="+writeYAML(t, config), "--web.listen-address="+address)...)
	command.Stdout, command.Stderr = &log, &log
	g.Expect(command.Start()).To(Succeed())
	t.Cleanup(func() {
		_ = command.Wait() // the test's context has been canceled
		if t.Failed() {
			t.Log(log.String())
		}
	})
	g.Eventually(get).WithArguments("http://" + address + "/-/ready").ShouldNot(BeEmpty())
	return server{address, command.Process.Pid}
}

// startPrometheus scrapes the URL of each cluster, and evaluates the central rules after replacing their durations.
func startPrometheus(t testing.TB, interval string, targets map[string]string, durations *strings.Replacer, alertmanagers ...string) server {
	t.Helper()
	var rules object
	NewWithT(t).Expect(yaml.Unmarshal([]byte(durations.Replace(readFile(t, root+"config/prometheus/clusters.yaml"))), &rules)).To(Succeed())
	var configs []object
	for name, target := range targets {
		configs = append(configs, object{"targets": []string{strings.TrimPrefix(target, "http://")}, "labels": object{"cluster": name}})
	}
	// Keep only the metrics that the guide sends to the central store.
	filter := readExample(t, "global:")["remote_write"].([]any)[0].(object)["write_relabel_configs"]
	return startServer(t, needs.Program(t, "prometheus"), object{
		"global":         object{"scrape_interval": interval, "scrape_timeout": interval},
		"rule_files":     []string{writeYAML(t, rules)},
		"scrape_configs": []object{{"job_name": "candor", "static_configs": configs, "metric_relabel_configs": filter}},
		"alerting":       object{"alertmanagers": []object{{"static_configs": []object{{"targets": alertmanagers}}}}},
	}, "--storage.tsdb.path="+t.TempDir(), "--rules.alert.resend-delay=10s")
}

// query returns the values of an expression by one of their labels.
func (s server) query(expr, label string) (map[string]float64, error) {
	body, err := get("http://" + s.address + "/api/v1/query?query=" + url.QueryEscape(expr))
	if err != nil {
		return nil, err
	}
	var response struct{ Data struct{ Result model.Vector } }
	err = json.Unmarshal(body, &response)
	values := map[string]float64{}
	for _, sample := range response.Data.Result {
		values[string(sample.Metric[model.LabelName(label)])] = float64(sample.Value)
	}
	return values, err
}

// loadPanels returns the dashboard's queries by panel title, for the selected vulnerability.
func loadPanels(t testing.TB, id string) map[string][]string {
	t.Helper()
	var dashboard struct {
		Panels []struct {
			Title   string
			Targets []struct{ Expr string }
		}
	}
	NewWithT(t).Expect(json.Unmarshal([]byte(readFile(t, root+"config/grafana/clusters.json")), &dashboard)).To(Succeed())
	panels := map[string][]string{}
	for _, p := range dashboard.Panels {
		for _, target := range p.Targets {
			panels[p.Title] = append(panels[p.Title], strings.ReplaceAll(target.Expr, "$id", id))
		}
	}
	return panels
}
