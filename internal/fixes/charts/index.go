// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package charts

import (
	"bufio"
	"bytes"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"regexp"
	"slices"

	"go.yaml.in/yaml/v3"
	"golang.org/x/text/encoding/unicode"
	"golang.org/x/text/transform"
)

const (
	// maxEntryBytes limits what the parser holds at a time: one version in JSON, and one line or the kept fields of one version in YAML.
	maxEntryBytes = 1 << 20
	// bytesPerVersion is the approximate size of a Version in memory, without its strings.
	bytesPerVersion = 128
)

var (
	errTooManyVersions = errors.New("lists too many versions")
	errNoEntries       = errors.New("it has no field named entries")
	keptFields         = []string{"version", "digest", "kubeVersion", "deprecated", "urls"}
	plainKey           = regexp.MustCompile(`^(\w+):(?:\s|$)`)
)

// entries holds the versions of all charts in an index.
type entries struct {
	charts map[string][]Version
	// size is the approximate size in memory.
	size int
}

func (e *entries) add(chart string, v Version) error {
	v.URLs = v.URLs[:min(len(v.URLs), 1):min(len(v.URLs), 1)] // Helm uses only the first
	e.charts[chart] = append(e.charts[chart], v)
	e.size += bytesPerVersion + len(chart) + len(v.Version) + len(v.Digest) + len(v.KubeVersion)
	for _, address := range v.URLs {
		e.size += len(address)
	}
	if e.size > maxCachedBytes {
		return errTooManyVersions
	}
	return nil
}

// parseIndex reads an index.yaml one version at a time. A YAML library would need more than ten times its size in memory.
func parseIndex(body io.Reader) (*entries, error) {
	r, e := bufio.NewReader(transform.NewReader(body, unicode.BOMOverride(transform.Nop))), &entries{charts: map[string][]Version{}}
	if start, _ := r.Peek(64); bytes.HasPrefix(bytes.TrimSpace(start), []byte("{")) {
		return e, parseJSON(r, e)
	}
	return e, (&yamlParser{entries: e}).parse(r)
}

// yamlParser splits an index by its indentation, and passes the kept fields of each version to the YAML library.
type yamlParser struct {
	*entries
	hasEntries, isInEntries bool
	// The indentations are those of a chart's name, a version's dash and a version's fields. Each is zero until it is known.
	chartIndent, dashIndent, fieldIndent int
	chart                                string
	version                              []byte
	isFieldKept                          bool
}

func (p *yamlParser) parse(r io.Reader) error {
	lines := bufio.NewScanner(r)
	lines.Buffer(nil, maxEntryBytes)
	for number := 1; lines.Scan(); number++ {
		err := p.readLine(lines.Bytes())
		switch {
		case err == nil:
		case lines.Err() != nil: // the line was cut off
			return lines.Err()
		case errors.Is(err, errTooManyVersions):
			return err
		default: // the library's error quotes the response, which can repeat credentials
			return fmt.Errorf("the entry at or before line %d is invalid", number)
		}
	}
	switch {
	case lines.Err() != nil:
		return lines.Err()
	case !p.hasEntries:
		return errNoEntries
	case p.endVersion() != nil:
		return errors.New("the last entry is invalid")
	}
	return nil
}

func (p *yamlParser) readLine(line []byte) error {
	text := bytes.TrimLeft(line, " ")
	indent, hasDash := len(line)-len(text), bytes.HasPrefix(text, []byte("- ")) || string(text) == "-"
	switch {
	case len(bytes.TrimSpace(text)) == 0 || text[0] == '#':
		return nil
	case indent == 0:
		return p.startTopField(text)
	case !p.isInEntries:
		return nil
	case p.chartIndent == 0 || indent == p.chartIndent && !hasDash:
		return p.startChart(text, indent)
	case hasDash && (p.dashIndent == 0 || indent == p.dashIndent):
		if err := p.endVersion(); err != nil {
			return err
		}
		p.dashIndent, p.fieldIndent, line[indent] = indent, 0, ' '
		return p.readLine(line)
	case p.dashIndent == 0 || indent <= p.dashIndent:
		return errors.New("unexpected indentation")
	case p.fieldIndent == 0 || indent == p.fieldIndent && !hasDash:
		key := plainKey.FindSubmatch(text)
		p.fieldIndent, p.isFieldKept = indent, key == nil || slices.Contains(keptFields, string(key[1]))
	}
	if p.isFieldKept {
		p.version = append(append(p.version, line...), '\n')
	}
	if len(p.version) > maxEntryBytes {
		return bufio.ErrTooLong
	}
	return nil
}

func (p *yamlParser) startTopField(text []byte) error {
	if err := p.endVersion(); err != nil {
		return err
	}
	rest, isEntries := bytes.CutPrefix(text, []byte("entries:"))
	p.isInEntries, p.hasEntries = isEntries, p.hasEntries || isEntries
	if !isEntries {
		return nil
	}
	return p.startChart(rest, 0)
}

// startChart reads a chart's name, and any versions in flow style on the same line.
func (p *yamlParser) startChart(text []byte, indent int) error {
	if err := p.endVersion(); err != nil {
		return err
	}
	var charts map[string][]Version
	if err := yaml.Unmarshal(text, &charts); err != nil {
		return err
	}
	p.chartIndent, p.dashIndent = indent, 0
	for name, versions := range charts {
		p.chart = name
		for _, v := range versions {
			if err := p.add(name, v); err != nil {
				return err
			}
		}
	}
	return nil
}

func (p *yamlParser) endVersion() error {
	if len(p.version) == 0 {
		return nil
	}
	var v Version
	if err := yaml.Unmarshal(p.version, &v); err != nil {
		return err
	}
	p.version = p.version[:0]
	return p.add(p.chart, v)
}

// parseJSON reads the output of helm repo index --json.
func parseJSON(r io.Reader, e *entries) error {
	window := &io.LimitedReader{R: r, N: maxEntryBytes}
	decoder, hasEntries := json.NewDecoder(window), false
	// each calls visit for each member of the next object or array, with the name if it has one.
	each := func(open json.Delim, visit func(name string) error) error {
		switch token, err := decoder.Token(); {
		case err != nil || token == nil:
			return err
		case token != open:
			return fmt.Errorf("the JSON value before byte %d has the wrong type", decoder.InputOffset())
		}
		for decoder.More() {
			window.N = maxEntryBytes
			var name string
			if open == '{' {
				token, err := decoder.Token()
				if err != nil {
					return err
				}
				name, _ = token.(string)
			}
			if err := visit(name); err != nil {
				return err
			}
		}
		_, err := decoder.Token()
		return err
	}
	err := each('{', func(field string) error {
		if field != "entries" {
			return decoder.Decode(&json.RawMessage{})
		}
		hasEntries = true
		return each('{', func(chart string) error {
			return each('[', func(string) error {
				var v Version
				if err := decoder.Decode(&v); err != nil {
					return err
				}
				return e.add(chart, v)
			})
		})
	})
	if err == nil && !hasEntries {
		return errNoEntries
	}
	return err
}
