// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package v1alpha1

import (
	"fmt"
	"strconv"
	"strings"
)

// Severity is the severity of a problem.
// +kubebuilder:validation:Enum=LOW;MEDIUM;HIGH;CRITICAL
type Severity string

// Severities, in ascending order.
const (
	SeverityLow      Severity = "LOW"
	SeverityMedium   Severity = "MEDIUM"
	SeverityHigh     Severity = "HIGH"
	SeverityCritical Severity = "CRITICAL"
)

// Amount is a decimal amount of money, such as "0.0021".
// +kubebuilder:validation:MaxLength=16
// +kubebuilder:validation:Pattern=`^[0-9]{1,9}(\.[0-9]{1,6})?$`
type Amount string

// MaxMillionths is the largest value that an Amount can represent, in millionths of a currency unit.
const MaxMillionths = 999_999_999_999_999

// AmountOf converts millionths of a currency unit to an Amount between zero and MaxMillionths.
func AmountOf(millionths int64) Amount {
	millionths = min(max(millionths, 0), MaxMillionths)
	text := fmt.Sprintf("%d.%06d", millionths/1_000_000, millionths%1_000_000)
	return Amount(strings.TrimSuffix(strings.TrimRight(text, "0"), "."))
}

// Millionths converts a to millionths of a currency unit. It returns zero if a is empty or invalid.
func (a Amount) Millionths() int64 {
	whole, fraction, _ := strings.Cut(string(a), ".")
	millionths, err := strconv.ParseInt(whole+(fraction + "000000")[:6], 10, 64)
	if err != nil {
		return 0
	}
	return millionths
}

// SecretReference refers to a Secret in the same namespace.
type SecretReference struct {
	// name is the name of the Secret.
	// +optional
	// +kubebuilder:validation:MaxLength=253
	Name string `json:"name,omitempty"`
}

// SecretKeyReference refers to a key in a Secret in the same namespace. A Role in that namespace must allow Candor to get the Secret.
type SecretKeyReference struct {
	// name is the name of the Secret.
	// +required
	// +kubebuilder:validation:MinLength=1
	// +kubebuilder:validation:MaxLength=253
	Name string `json:"name,omitempty"`

	// key is the key to read from the Secret's data. Defaults to "url" for urlSecretRef and "secret" for signingKeySecretRef.
	// +optional
	// +kubebuilder:validation:MaxLength=253
	Key string `json:"key,omitempty"`
}
