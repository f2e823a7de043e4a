// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package main

import (
	"context"
	"encoding/json"
	"fmt"
	"io"
	"strings"
	"text/tabwriter"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/client-go/kubernetes"
	"k8s.io/client-go/rest"
)

// removedPrefix and addedPrefix start the lines of a diff. They are indented less than the items of a quoted list.
const removedPrefix, addedPrefix = "  - ", "  + "

type terminal struct {
	out      io.Writer
	useColor bool
}

func (t *terminal) print(format string, args ...any) { fmt.Fprintf(t.out, format+"\n", args...) }

func (t *terminal) printTitle(text string) {
	t.print("\n%s", t.style("1;36", text))
}

// printIndented prints the non-empty lines of text, wrapped to the width of the recording.
func (t *terminal) printIndented(text string) {
	const indent, width = "   ", 120
	for line := range strings.Lines(text) {
		row := indent
		for word := range strings.FieldsSeq(line) {
			if row != indent && len(row)+len(word) >= width {
				t.print("%s", row)
				row = indent
			}
			row += " " + word
		}
		if row != indent {
			t.print("%s", row)
		}
	}
}

// printDiff prints the lines from the first to the last one that differ between two versions of a file.
func (t *terminal) printDiff(file, before, after string) {
	removed, added := strings.Split(before, "\n"), strings.Split(after, "\n")
	for min(len(removed), len(added)) > 0 && removed[0] == added[0] {
		removed, added = removed[1:], added[1:]
	}
	for min(len(removed), len(added)) > 0 && removed[len(removed)-1] == added[len(added)-1] {
		removed, added = removed[:len(removed)-1], added[:len(added)-1]
	}
	t.print("    %s", file)
	for _, line := range removed {
		t.print("%s", t.style("31", removedPrefix+line))
	}
	for _, line := range added {
		t.print("%s", t.style("32", addedPrefix+line))
	}
}

func (t *terminal) style(code, text string) string {
	if !t.useColor {
		return text
	}
	return "\x1b[" + code + "m" + text + "\x1b[0m"
}

// printTable imitates "kubectl get". It echoes the command, lists the resources at the given API path and prints them as a table.
func (t *terminal) printTable(ctx context.Context, config *rest.Config, command, path string) error {
	clientset, err := kubernetes.NewForConfig(config)
	if err != nil {
		return err
	}
	body, err := clientset.RESTClient().Get().AbsPath(path).SetHeader("Accept", "application/json;as=Table;v=v1;g=meta.k8s.io").DoRaw(ctx)
	if err != nil {
		return fmt.Errorf("listing %s: %w", path, err)
	}
	var table metav1.Table
	if err := json.Unmarshal(body, &table); err != nil {
		return fmt.Errorf("parsing the table for %s: %w", path, err)
	}
	t.print("%s", t.style("2", "$ "+command))
	w := tabwriter.NewWriter(t.out, 0, 0, 3, ' ', 0)
	var header []string
	for _, column := range table.ColumnDefinitions {
		if column.Priority == 0 {
			header = append(header, strings.ToUpper(column.Name))
		}
	}
	fmt.Fprintln(w, strings.Join(header, "\t"))
	for _, row := range table.Rows {
		var cells []string
		for i, cell := range row.Cells {
			switch {
			case table.ColumnDefinitions[i].Priority != 0:
			case cell == nil:
				cells = append(cells, "")
			default:
				cells = append(cells, fmt.Sprint(cell))
			}
		}
		fmt.Fprintln(w, strings.Join(cells, "\t"))
	}
	return w.Flush()
}
