// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

// Package docs reads the code blocks in the documentation so that tests can run them.
package docs

import (
	"fmt"
	"os"
	"strings"
)

// Block is a fenced code block.
type Block struct {
	// Heading is the last heading before the block.
	Heading, Language string
	// Text is the block's content. If the block is nested in a list, the list's indentation is removed.
	Text string
}

// ReadBlocks returns the code blocks in a Markdown file. Each block must specify its language because tests select blocks by language.
func ReadBlocks(file string) ([]Block, error) {
	content, err := os.ReadFile(file)
	if err != nil {
		return nil, err
	}
	var blocks []Block
	heading, indentation, inside := "", "", false
	for line := range strings.Lines(string(content)) {
		language, isFence := strings.CutPrefix(strings.TrimSpace(line), "```")
		switch {
		case isFence && inside:
			inside = false
		case isFence && language == "":
			return nil, fmt.Errorf("%s: a code block under %q has no language: use shell for commands and text for output", file, heading)
		case isFence:
			indentation, _, inside = strings.Cut(line, "```")
			blocks = append(blocks, Block{Heading: heading, Language: language})
		case inside:
			blocks[len(blocks)-1].Text += strings.TrimPrefix(line, indentation)
		case strings.HasPrefix(line, "#"):
			heading = strings.Trim(line, "# \n")
		}
	}
	return blocks, nil
}

// Script returns the shell commands in the block. If the block is a complete manifest, Script returns a command that applies it. If
// it lists settings of the manager, Script passes them to the function change_settings, which the caller must define.
func (b Block) Script() string {
	switch {
	case b.Language == "shell":
		return b.Text
	case b.Language == "console":
		var commands strings.Builder
		for line := range strings.Lines(b.Text) {
			if command, ok := strings.CutPrefix(line, "$ "); ok {
				commands.WriteString(command)
			}
		}
		return commands.String()
	case b.Language == "yaml" && strings.HasPrefix(b.Text, "apiVersion:"):
		return "kubectl apply -f - <<'END'\n" + b.Text + "END\n"
	case b.Language == "yaml" && (strings.HasPrefix(b.Text, "CANDOR_") || strings.HasPrefix(b.Text, "OTEL_")):
		return "change_settings <<'END'\n" + b.Text + "END\n"
	default:
		return ""
	}
}
