// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package alloy

import (
	"strings"
	"testing"

	. "github.com/onsi/gomega"
)

func TestACommentThatStartsWithASlashIsRedacted(t *testing.T) {
	NewWithT(t).Expect(redact([]byte("/*/ secret */ logging {}"))).NotTo(ContainSubstring("secret"))
}

func TestStrayClosingBracketsDoNotRaiseTheNestingLimit(t *testing.T) {
	src := strings.Repeat("]", maxNesting) + strings.Repeat("[", maxNesting+1)
	NewWithT(t).Expect(scan([]byte(src)).tooComplex).NotTo(BeNil())
}
