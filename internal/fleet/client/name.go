// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package client

import (
	"errors"
	"fmt"
	"regexp"
)

var (
	nameComplaint      = regexp.MustCompile(`(?i)\b(name|identifier)\b`)
	nonIdentifierChars = regexp.MustCompile(`\W`)
	leadingDigit       = regexp.MustCompile(`^\d`)
)

// Identifier returns the spelling of a name that is a valid Alloy identifier.
func Identifier(name string) string {
	return leadingDigit.ReplaceAllString(nonIdentifierChars.ReplaceAllString(name, "_"), "_$0")
}

// MayRefuseName reports whether err is a rejection whose cause may be the pipeline's name.
func MayRefuseName(err error) bool {
	var e *Error
	return errors.As(err, &e) && e.class == rejected && nameComplaint.MatchString(e.Message)
}

// addNameRemedy suggests an Alloy identifier if Fleet Management may have refused a pipeline's name. Grafana does not document the rule for
// names, so Candor does not reject them itself.
func addNameRemedy(err error, name string) error {
	var e *Error
	if identifier := Identifier(name); identifier != name && MayRefuseName(err) && errors.As(err, &e) {
		e.remedy = fmt.Sprintf("if the pipeline's name is the cause, set spec.name to %q", identifier)
	}
	return err
}
