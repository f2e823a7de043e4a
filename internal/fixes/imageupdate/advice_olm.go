// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package imageupdate

import (
	"cmp"
	"fmt"
	"regexp"
	"slices"

	"github.com/Masterminds/semver/v3"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
)

var (
	// channelVersion matches the part in which the channels of one series differ, as stable, stable-v2 and stable-2.1.x do.
	channelVersion = regexp.MustCompile(`[-_.]?v?\d[\d.x]*`)
	previewChannel = regexp.MustCompile(`(?i)\b(alpha|beta|candidate|dev|development|edge|nightly|preview|rc|unstable)\b`)
	// csvVersion matches the version with which the name of a ClusterServiceVersion usually ends.
	csvVersion = regexp.MustCompile(`\d+\.\d+\.\d+(-.*)?$`)
)

// Subscription is the state of an OLM Subscription.
type Subscription struct {
	Name string
	// Channel is empty for the package's default channel.
	Channel string
	// IsLatest is true if OLM has found no newer version in the channel.
	IsLatest bool
	// InstallPlan is set if that plan awaits approval. Installs lists the ClusterServiceVersions in it.
	InstallPlan string
	Installs    []string
	// Channels has the channels of the package in the Subscription's catalog. It is empty if they are not known.
	Channels []Channel
}

// Channel is a channel of an operator's package.
type Channel struct {
	// Head is the name of the channel's latest ClusterServiceVersion, and Version is its version.
	Name, Head, Version     string
	IsDefault, IsDeprecated bool
}

// KindClusterExtension is the kind with which OLM v1 installs an operator. It has no Subscription.
const KindClusterExtension = "ClusterExtension"

// adviseOLM returns the advice for an operator that OLM has installed. o is its ClusterServiceVersion or its ClusterExtension. The
// advice follows from OLM's state alone, whatever the candidates' verdicts. An InstallPlan that awaits approval comes first. Another
// channel is advised only if the Subscription's own has been removed or has no newer version.
func adviseOLM(o Owner) *candorv1alpha1.Advice {
	if o.Kind == KindClusterExtension {
		return newAdvice(candorv1alpha1.AdviceUpdateOperator, "Update the operator: allow a newer version or channel in spec.source.catalog of "+
			"ClusterExtension %s. OLM installs the image from that catalog.", o.Name)
	}

	s := o.Subscription
	if s == nil {
		return newAdvice(candorv1alpha1.AdviceUpdateOperator,
			"Update the operator with its Subscription, or install a newer bundle. OLM runs the image for ClusterServiceVersion %s.", o.Name)
	}
	own := s.findOwnChannel()
	source := fmt.Sprintf("OLM installs the image with Subscription %s from the default channel", s.Name)
	if own.Name != "" {
		source = fmt.Sprintf("OLM installs the image with Subscription %s from channel %s", s.Name, own.Name)
	}
	if s.InstallPlan != "" {
		return newAdvice(candorv1alpha1.AdviceApproveInstallPlan, "Review InstallPlan %[1]s, which awaits approval and installs %[2]s. %[3]s, %[4]s. "+
			`To approve the plan, run: kubectl -n %[5]s patch installplan %[1]s --type=merge -p '{"spec":{"approved":true}}'`,
			s.InstallPlan, nameFirst(s.Installs), source, s.describePlan(own), o.Namespace)
	}
	// The catalog states a version only for the head of a channel. Otherwise, the name is the only source, and can lack one.
	installed := csvVersion.FindString(o.Name)
	if own.Head == o.Name {
		installed = own.Version
	}
	isRemoved := len(s.Channels) > 0 && own.Head == ""
	switch {
	case isRemoved:
		return newAdvice(candorv1alpha1.AdviceUpdateOperator, "%s %s, which the catalog no longer has.", s.describeNextChannel(own, installed), source)
	case compareVersions(own.Version, installed) > 0:
		return newAdvice(candorv1alpha1.AdviceUpdateOperator,
			"Check the Subscription's status, because no InstallPlan awaits approval. %s, which has the newer %s.", source, own.Head)
	case s.IsLatest || own.Head == o.Name:
		return newAdvice(candorv1alpha1.AdviceUpdateOperator, "%s %s, which has no newer version.", s.describeNextChannel(own, installed), source)
	default:
		return newAdvice(candorv1alpha1.AdviceUpdateOperator, "Check the Subscription's status for an update, because no InstallPlan awaits approval. %s.", source)
	}
}

// findOwnChannel returns the channel that s follows. It has no Head unless the catalog lists it.
func (s *Subscription) findOwnChannel() Channel {
	for _, c := range s.Channels {
		isImplied := s.Channel == "" && c.IsDefault
		if isImplied || c.Name == s.Channel {
			return c
		}
	}
	return Channel{Name: s.Channel}
}

// describePlan returns the end of the sentence about the waiting plan. It warns if the plan lacks the channel's head, because OLM does not
// renew a plan when the channel gets a newer version.
func (s *Subscription) describePlan(own Channel) string {
	if own.Head != "" && !slices.Contains(s.Installs, own.Head) {
		return fmt.Sprintf("which already has %s, so expect another plan after this one, which Candor has not scanned", own.Head)
	}
	return "and Candor has not scanned the plan's images"
}

// describeNextChannel names the channel with the lowest head above the installed version, because many operators cannot skip a minor
// version. It prefers the series of the Subscription's own channel, then the default channel, and then any other. Only that last step
// excludes deprecated and preview channels.
func (s *Subscription) describeNextChannel(own Channel, installed string) string {
	if len(s.Channels) == 0 || installed == "" {
		return "Choose a newer channel, or ask the operator's publisher for a fix."
	}
	newer := slices.DeleteFunc(slices.Clone(s.Channels), func(c Channel) bool { return compareVersions(c.Version, installed) <= 0 })
	slices.SortFunc(newer, func(a, b Channel) int {
		// If stable-2.1 and stable have the same head, the longer name comes first, because that channel stays with its version.
		return cmp.Or(compareVersions(a.Version, b.Version), len(b.Name)-len(a.Name), cmp.Compare(a.Name, b.Name))
	})
	series := channelVersion.ReplaceAllString(own.Name, "")
	for _, isSuitable := range []func(Channel) bool{
		func(c Channel) bool { return channelVersion.ReplaceAllString(c.Name, "") == series },
		func(c Channel) bool { return c.IsDefault },
		func(c Channel) bool { return !c.IsDeprecated && !previewChannel.MatchString(c.Name) },
	} {
		if i := slices.IndexFunc(newer, isSuitable); i >= 0 {
			return fmt.Sprintf("Read the operator's upgrade notes, and set the Subscription's spec.channel to %s to get %s, "+
				"which Candor has not scanned.", newer[i].Name, newer[i].Head)
		}
	}
	return "Ask the operator's publisher for a fix, because the catalog has no stable channel with a newer version."
}

// compareVersions orders two semantic versions. It returns 0 if either is not valid.
func compareVersions(a, b string) int {
	first, firstErr := semver.NewVersion(a)
	second, secondErr := semver.NewVersion(b)
	if firstErr != nil || secondErr != nil {
		return 0
	}
	return first.Compare(second)
}
