// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package client

import (
	"errors"
	"fmt"
	"regexp"
	"strings"
)

var (
	nameComplaint      = regexp.MustCompile(`(?i)\b(name|identifier)\b`)
	nonIdentifierChars = regexp.MustCompile(`\W`)
	leadingDigit       = regexp.MustCompile(`^\d`)
)

// addNameRemedy suggests an Alloy identifier if Fleet Management may have refused a pipeline's name. Grafana does not document the rule for
// names, so Candor does not reject them itself.
func addNameRemedy(err error, name string) error {
	var e *Error
	if !errors.As(err, &e) || e.class != rejected || !nameComplaint.MatchString(e.Message) {
		return err
	}
	identifier := leadingDigit.ReplaceAllString(nonIdentifierChars.ReplaceAllString(name, "_"), "_$0")
	if identifier == name {
		return err
	}
	e.remedy = fmt.Sprintf("if the pipeline's name is the cause, set spec.name to %q", identifier)
	if strings.Contains(name, ".") {
		e.remedy += " and the fleetmanagement.grafana.com/name-scope annotation to none"
	}
	return err
}
