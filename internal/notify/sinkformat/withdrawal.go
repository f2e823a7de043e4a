// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package sinkformat

import (
	"path"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
)

// Withdrawal takes back a proposal that a chat sink has received. Both fields can contain third-party text.
type Withdrawal struct {
	// Version is a text such as "nginx 1.27.5".
	Version string
	Cause   string
}

// NewWithdrawal returns the Withdrawal of a candidate for a running image.
func NewWithdrawal(running candorv1alpha1.Artifact, c *candorv1alpha1.Candidate) *Withdrawal {
	name := path.Base(running.Repository)

	switch {
	case c.Chart != nil:
		return &Withdrawal{"chart " + c.Chart.Name + " " + c.Chart.Version, c.Message}
	case c.Tag == running.Tag: // The tag was pushed again, so it also names the running image.
		return &Withdrawal{name + " " + c.Tag + "@" + c.Digest, c.Message}
	default:
		return &Withdrawal{name + " " + c.Tag, c.Message}
	}
}

func (w Withdrawal) describe() section {
	version := code(cleanText(w.Version), maxChatName)
	advice := line{bold("Do not deploy"), plain(" "), version, plain(". Candor has withdrawn this proposal.")}
	return append(section{advice}, describeText(w.Cause, maxChatSummary)...)
}
