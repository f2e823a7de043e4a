// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package notify

import (
	"testing"

	. "github.com/onsi/gomega"
)

func TestOnlyNewsOtherThanADeadlineTakesBackAnAllClear(t *testing.T) {
	g := NewWithT(t)
	g.Expect(announced{{Change: "Fixed"}, {Change: "DueSoon"}, {Change: "Overdue"}}.isAllClear()).To(BeTrue())
	g.Expect(announced{{Change: "Fixed"}, {Change: "Overdue"}, {Change: "Returned"}}.isAllClear()).To(BeFalse())
	g.Expect(announced{{Change: "Overdue"}}.isAllClear()).To(BeFalse())
}
