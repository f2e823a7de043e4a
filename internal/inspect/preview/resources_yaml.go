// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package preview

import (
	"bufio"
	"bytes"
	"errors"
	"fmt"
	"io"
	"regexp"
	"strings"
)

var errInvalidYAML = errors.New("the YAML is invalid")

var (
	documentMarker = regexp.MustCompile(`^(---|\.\.\.)\s*(#.*)?$`)
	itemsKey       = regexp.MustCompile(`^["']?items["']?:\s*(#.*)?$`)
	listKind       = regexp.MustCompile(`(?m)^["']?kind["']?:\s*["']?\w*List\b`)
)

// yamlDocument divides a document by its indentation, so that each item of a list is parsed on its own. The YAML libraries can only parse
// whole documents, which takes many times their size in memory.
type yamlDocument struct {
	stream *resourceStream
	// item is the current item, and rest is all that is outside the items.
	item, rest yamlPart
	// itemIndent is the indentation of the dash that starts an item.
	itemIndent        int
	isList, isInItems bool
	// hasContent is false while there are only comments and empty lines.
	hasContent bool
}

type yamlPart struct {
	text      []byte
	firstLine int
}

func (s *resourceStream) readYAML(text *bufio.Reader) error {
	document := yamlDocument{stream: s}
	for number := 1; ; number++ {
		line, err := text.ReadString('\n')
		switch {
		case errors.Is(err, io.EOF) && line == "":
			return document.finish()
		case errors.Is(err, errTooLarge):
			return errYAMLTooLarge
		case err != nil && !errors.Is(err, io.EOF):
			return err
		}

		line = strings.TrimRight(line, "\r\n")
		if documentMarker.MatchString(line) {
			err = document.finish()
			document = yamlDocument{stream: s}
		} else {
			err = document.add(line, number)
		}
		if err != nil {
			return err
		}
	}
}

func (d *yamlDocument) add(line string, number int) error {
	content := strings.TrimLeft(line, " ")
	indent := len(line) - len(content)
	isFiller := strings.TrimSpace(content) == "" || content[0] == '#'
	hasDash := content == "-" || strings.HasPrefix(content, "- ")

	if !d.hasContent && !isFiller {
		d.hasContent = true
		d.isInItems = hasDash // the document is an array
	}

	switch {
	case itemsKey.MatchString(line):
		d.isList = true
		d.isInItems = true
		d.rest.add("items: []", number)
	case !d.isInItems:
		d.rest.add(line, number)
	case isFiller && d.item.text == nil:
	case hasDash && (d.item.text == nil || indent == d.itemIndent):
		if err := d.item.flush(d.stream); err != nil {
			return err
		}
		d.itemIndent = indent
		d.item.add(line, number)
	case isFiller || indent > 0:
		d.item.add(line, number)
	default:
		d.isInItems = false
		d.rest.add(line, number)
	}
	return nil
}

func (d *yamlDocument) finish() error {
	if d.isList && !listKind.Match(d.rest.text) { // kubectl writes the kind after the items
		return fmt.Errorf(`%w, because the line "kind: List" does not follow its items`, errCutOff)
	}
	if err := d.item.flush(d.stream); err != nil {
		return err
	}
	return d.rest.flush(d.stream)
}

func (p *yamlPart) add(line string, number int) {
	if p.text == nil {
		p.firstLine = number
	}
	p.text = append(append(p.text, line...), '\n')
}

// flush passes the part's resources to a stream, and empties the part.
func (p *yamlPart) flush(s *resourceStream) error {
	converted, err := convertYAML(p.text)
	p.text = nil
	switch {
	case errors.Is(err, errYAMLTooLarge):
		return fmt.Errorf("line %d: %w", p.firstLine, err)
	case err != nil:
		return fmt.Errorf("%w in the part that starts at line %d: %.200q", errInvalidYAML, p.firstLine, strings.Join(strings.Fields(err.Error()), " "))
	case string(converted) == "null":
		return nil
	default:
		return s.readJSON(bytes.NewBuffer(converted))
	}
}
