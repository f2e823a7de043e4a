// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

// Package image tests the container image without a container engine. The tests inspect the Dockerfile and run its commands locally.
package image

import (
	"encoding/json"
	"os"
	"regexp"
	"strings"
	"testing"

	. "github.com/onsi/gomega"
)

const root = "../../.."

// instruction is a Dockerfile instruction, such as COPY.
type instruction struct{ name, rest string }

type stage []instruction

func (s stage) all(name string) []string {
	var found []string
	for _, i := range s {
		if i.name == name {
			found = append(found, i.rest)
		}
	}
	return found
}

// last returns the arguments of the last instruction with the given name, or an empty string if there is none.
func (s stage) last(name string) string {
	all := s.all(name)
	if len(all) == 0 {
		return ""
	}
	return all[len(all)-1]
}

// parseDockerfile parses the Dockerfile and returns its preamble (the instructions before the first FROM) and its stages.
func parseDockerfile(t *testing.T) (stage, []stage) {
	t.Helper()
	stages := []stage{{}}
	joined := strings.ReplaceAll(readFile(t, "Dockerfile"), "\\\n", "")
	for line := range strings.Lines(joined) {
		name, rest, _ := strings.Cut(strings.TrimSpace(line), " ")
		if name == "" || strings.HasPrefix(name, "#") {
			continue
		}
		if name == "FROM" {
			stages = append(stages, stage{})
		}
		last := &stages[len(stages)-1]
		*last = append(*last, instruction{name, strings.TrimSpace(rest)})
	}
	NewWithT(t).Expect(stages).To(HaveLen(3), "arguments, a builder and the image")
	return stages[0], stages[1:]
}

func readFile(t *testing.T, file string) string {
	t.Helper()
	content, err := os.ReadFile(root + "/" + file)
	NewWithT(t).Expect(err).NotTo(HaveOccurred())
	return string(content)
}

// findSubmatch matches a regular expression against a file's contents and returns the captured text. The expression must have exactly one
// capture group.
func findSubmatch(t *testing.T, file, expression string) string {
	t.Helper()
	found := regexp.MustCompile(expression).FindStringSubmatch(readFile(t, file))
	NewWithT(t).Expect(found).To(HaveLen(2), "%s has no match for %s", file, expression)
	return found[1]
}

func TestBaseImagesAreArgumentsPinnedByDigest(t *testing.T) {
	g := NewWithT(t)
	arguments, stages := parseDockerfile(t)
	const digest = `@sha256:[0-9a-f]{64}$`
	g.Expect(arguments.all("ARG")).To(ConsistOf(
		MatchRegexp(`^BUILDER=docker\.io/library/golang:`+regexp.QuoteMeta(findSubmatch(t, "go.mod", `(?m)^go (\d+\.\d+)`))+`[.0-9]*`+digest),
		MatchRegexp(`^BASE=gcr\.io/distroless/static.*:nonroot`+digest)))
	g.Expect(stages[0].last("FROM")).To(Equal("--platform=$BUILDPLATFORM ${BUILDER} AS builder"), "the builder compiles for other architectures")
	g.Expect(stages[1].last("FROM")).To(Equal("${BASE}"))
}

func TestTheImageNeedsNeitherAShellNorRoot(t *testing.T) {
	g := NewWithT(t)
	_, stages := parseDockerfile(t)
	image := stages[1]
	for _, name := range []string{"RUN", "SHELL", "CMD", "HEALTHCHECK", "ADD", "VOLUME", "ENV"} {
		g.Expect(image.all(name)).To(BeEmpty(), name)
	}
	var entrypoint []string
	g.Expect(json.Unmarshal([]byte(image.last("ENTRYPOINT")), &entrypoint)).To(Succeed(), "ENTRYPOINT must use the exec form")
	g.Expect(entrypoint).To(Equal([]string{"/manager"}))
	g.Expect(image.last("USER")).To(MatchRegexp(`^[1-9]\d*:[1-9]\d*$`), "runAsNonRoot needs a numeric user ID")
	g.Expect(image.all("COPY")).To(ConsistOf("--from=builder /licenses /licenses", "--from=builder /manager /manager",
		"--from=builder /candor-render /candor-render", "--from=builder /candor-ui /candor-ui"))
}

func TestTheImageIsLabeled(t *testing.T) {
	g := NewWithT(t)
	_, stages := parseDockerfile(t)
	labels := map[string]string{}
	for _, pair := range regexp.MustCompile(`([\w.]+)="([^"]*)"`).FindAllStringSubmatch(strings.Join(stages[1].all("LABEL"), " "), -1) {
		g.Expect(labels).NotTo(HaveKey(pair[1]))
		labels[pair[1]] = pair[2]
	}
	for _, name := range []string{"name", "vendor", "maintainer", "version", "release", "summary", "description"} {
		g.Expect(labels).To(HaveKeyWithValue(name, Not(BeEmpty())))
	}
	g.Expect(labels).To(And(HaveKeyWithValue("version", "${VERSION}"),
		HaveKeyWithValue("org.opencontainers.image.version", "${VERSION}"), HaveKeyWithValue("org.opencontainers.image.licenses", "Apache-2.0")))
	for _, s := range stages {
		g.Expect(s.all("ARG")).To(ContainElement("VERSION=dev"), "the Makefile sets the version")
	}
}
