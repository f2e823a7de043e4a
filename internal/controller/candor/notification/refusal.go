// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package notification

import (
	"cmp"
	"fmt"
	"net/textproto"
	"regexp"
	"slices"
	"strings"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/findings"
)

// refusal is a mail server's negative reply. It omits the server's text, which can repeat the credentials, and would let tenants read the
// responses of internal services.
//
// The step at which a reply arrives does not show its cause. Postfix refuses a client or a sender only at the first recipient, and other
// servers only after the content.
type refusal struct {
	code int32
	// enhancedCode is the status code of RFC 3463, or empty.
	enhancedCode string
	cause        candorv1alpha1.RefusalCause
}

var (
	enhancedCodePattern = regexp.MustCompile(`^[45]\.\d{1,3}\.\d{1,3}\b`)
	// addressPattern matches the addresses that a reply repeats, which can contain any of the causePhrases.
	addressPattern = regexp.MustCompile(`<[^>]*>|\S+@\S+`)
)

// causePhrases tells apart the causes for which servers use the same code, such as 5.7.1.
var causePhrases = []struct {
	phrase *regexp.Regexp
	cause  candorv1alpha1.RefusalCause
}{
	{regexp.MustCompile(`gr[ae]y-?list`), candorv1alpha1.RefusalGreylisting},
	{regexp.MustCompile(`relay access denied|relaying denied|relay not permitted|unable to relay|client host rejected`), candorv1alpha1.RefusalClient},
	{regexp.MustCompile(`helo command rejected`), candorv1alpha1.RefusalGreeting},
	{regexp.MustCompile(`sender address rejected|send as this sender`), candorv1alpha1.RefusalSender},
	{regexp.MustCompile(`address is not verified`), candorv1alpha1.RefusalUnverified},
	{regexp.MustCompile(`content rejected`), candorv1alpha1.RefusalContent},
}

func readRefusal(reply *textproto.Error) refusal {
	r := refusal{code: int32(reply.Code), enhancedCode: enhancedCodePattern.FindString(reply.Msg)}
	r.cause = cmp.Or(causeOfText(reply.Msg), r.causeOfCodes())
	return r
}

func causeOfText(text string) candorv1alpha1.RefusalCause {
	text = strings.ToLower(addressPattern.ReplaceAllString(text, ""))
	for _, known := range causePhrases {
		if known.phrase.MatchString(text) {
			return known.cause
		}
	}
	return ""
}

func (r refusal) causeOfCodes() candorv1alpha1.RefusalCause {
	const loginRequired = 530
	_, status, _ := strings.Cut(r.enhancedCode, ".")
	subject, _, _ := strings.Cut(status, ".")
	switch {
	case r.code == loginRequired:
		return candorv1alpha1.RefusalLogin
	case status == "1.7", status == "1.8":
		return candorv1alpha1.RefusalSender
	case status == "2.3", status == "3.4":
		return candorv1alpha1.RefusalSize
	case status == "2.1", status == "2.2":
		return candorv1alpha1.RefusalMailbox
	case subject == "1" && status != "1.0" && !isTemporary(r.code):
		return candorv1alpha1.RefusalRecipient
	case subject == "6":
		return candorv1alpha1.RefusalContent
	case subject == "7":
		return candorv1alpha1.RefusalPolicy
	default:
		return ""
	}
}

func refusalOf(recipient candorv1alpha1.RefusedRecipient) refusal {
	return refusal{recipient.Code, recipient.EnhancedCode, recipient.Cause}
}

func (r refusal) forRecipient(address candorv1alpha1.EmailAddress) candorv1alpha1.RefusedRecipient {
	return candorv1alpha1.RefusedRecipient{Address: address, Code: r.code, EnhancedCode: r.enhancedCode, Cause: r.cause}
}

func isTemporary(code int32) bool { return code < 500 }

// appliesToEveryMail reports whether the server would also refuse a mail with other content.
func (r refusal) appliesToEveryMail() bool {
	return slices.Contains([]candorv1alpha1.RefusalCause{
		candorv1alpha1.RefusalClient, candorv1alpha1.RefusalGreeting, candorv1alpha1.RefusalSender, candorv1alpha1.RefusalLogin,
		candorv1alpha1.RefusalUnverified,
	}, r.cause)
}

// smtpStep is a part of a session.
type smtpStep struct {
	// subject is what the server has refused, and remedy applies if its reply shows no specific cause.
	subject, remedy string
}

const checkAccess = "that the server allows the cluster's IP addresses and email.from, and whether it requires a login."

var (
	stepConnection = smtpStep{"the connection", "Allow the cluster's IP addresses on the server."}
	stepStartTLS   = smtpStep{"STARTTLS", "Check the server's TLS settings."}
	stepLogin      = smtpStep{"the login", "Check the username and the password in the sink's Secret."}
	stepSender     = smtpStep{"the sender", "Check " + checkAccess}
	stepData       = smtpStep{"the mail", "Check " + checkAccess}
	stepContent    = smtpStep{"the mail", "Check that the server allows email.from, and check its content filters."}
)

// causeWording has no entry for RefusalPolicy, whose remedy depends on the step.
var causeWording = map[candorv1alpha1.RefusalCause]struct{ because, remedy string }{
	candorv1alpha1.RefusalClient: {
		"it does not relay mail from the cluster",
		"Add the cluster's outgoing IP addresses to the server's allowed networks (mynetworks in Postfix), or use a login.",
	},
	candorv1alpha1.RefusalGreeting: {
		"it does not accept the EHLO name, which is the domain of email.from", "Allow that domain on the server, or change email.from.",
	},
	candorv1alpha1.RefusalSender:     {"it does not accept the sender", "Set email.from to an address that the server allows."},
	candorv1alpha1.RefusalUnverified: {"an address is not verified", "Verify email.from and email.to at the mail provider."},
	candorv1alpha1.RefusalLogin: {
		"it requires TLS or a login", "Remove email.tls if it is Disabled, or store username and password in the sink's Secret.",
	},
	candorv1alpha1.RefusalGreylisting: {"it uses greylisting", "Candor will retry."},
	candorv1alpha1.RefusalRecipient:   {"the address is unknown", "Correct email.to."},
	candorv1alpha1.RefusalMailbox:     {"the mailbox is full or disabled", "Check the mailbox, or remove its address from email.to."},
	candorv1alpha1.RefusalSize:        {"the mail is too large", "Raise the server's size limit."},
	candorv1alpha1.RefusalContent:     {"of its content", "Exempt email.from from the server's content filters."},
}

// describe returns the state, the cause and the remedy.
func (r refusal) describe(step smtpStep) string {
	verb, remedy := "refused", step.remedy
	if isTemporary(r.code) {
		verb, remedy = "deferred", "Candor will retry."
	}
	state := fmt.Sprintf("The mail server %s %s with code %s", verb, step.subject, strings.TrimSpace(fmt.Sprint(r.code, " ", r.enhancedCode)))
	switch wording, isKnown := causeWording[r.cause]; {
	case isKnown:
		return state + ", because " + wording.because + ". " + wording.remedy
	case r.cause == candorv1alpha1.RefusalPolicy && isTemporary(r.code):
		return state + ", and Candor will retry. " + step.remedy
	default:
		return state + ". " + remedy
	}
}

// maxDescribedRefusals is the number of different replies that a condition describes.
const maxDescribedRefusals = 2

// describeRefused describes each reply once, with its recipients.
func describeRefused(refused []candorv1alpha1.RefusedRecipient) string {
	var replies []refusal
	addresses := map[refusal][]string{}
	for _, recipient := range refused {
		reply := refusalOf(recipient)
		if addresses[reply] == nil {
			replies = append(replies, reply)
		}
		addresses[reply] = append(addresses[reply], string(recipient.Address))
	}
	var texts []string
	for _, reply := range replies[:min(len(replies), maxDescribedRefusals)] {
		names := findings.Truncate(strings.Join(addresses[reply], ", "), maxNamesBytes)
		step := smtpStep{"the mail to " + names, "Check email.to, " + checkAccess}
		if reply.cause == candorv1alpha1.RefusalPolicy {
			step.remedy = "Check " + checkAccess
		}
		texts = append(texts, reply.describe(step))
	}
	if len(replies) > maxDescribedRefusals {
		texts = append(texts, "It has also refused other recipients.")
	}
	return strings.Join(texts, " ")
}
