// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package v1alpha1

import metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

// SinkType is the protocol of a notification sink.
// +kubebuilder:validation:Enum=Webhook;Slack;Teams;Alertmanager;CloudEvents;Email
type SinkType string

// Sink types.
const (
	// SinkWebhook sends JSON documents.
	SinkWebhook SinkType = "Webhook"
	// SinkSlack sends messages to a Slack incoming webhook or a compatible service.
	SinkSlack SinkType = "Slack"
	// SinkTeams sends Adaptive Cards to a Workflows webhook in Microsoft Teams.
	SinkTeams SinkType = "Teams"
	// SinkAlertmanager sends alerts to the Alertmanager v2 API.
	SinkAlertmanager SinkType = "Alertmanager"
	// SinkCloudEvents sends CloudEvents 1.0 in structured mode.
	SinkCloudEvents SinkType = "CloudEvents"
	// SinkEmail sends the same messages as SinkSlack to a mail server.
	SinkEmail SinkType = "Email"
)

// EventType is a type of event that Candor sends notifications about.
// +kubebuilder:validation:Enum=Created;Escalated;Recurred;Resolved;SuppressionEnded;Exploited;DueSoon;Overdue;BudgetExhausted;Digest;NewEntries;FixAvailable;EntriesFixed;UpdateProposed;Suppressed;RolloutFailed
type EventType string

// Event types.
const (
	// EventCreated means that a problem was detected for the first time.
	EventCreated EventType = "Created"
	// EventEscalated means that the severity of an open Finding increased.
	EventEscalated EventType = "Escalated"
	// EventRecurred means that a problem reappeared after it was resolved or its workload was deleted.
	EventRecurred EventType = "Recurred"
	// EventResolved means that a problem was resolved or that its workload was deleted.
	EventResolved EventType = "Resolved"
	// EventSuppressionEnded means that an open Finding is no longer suppressed.
	EventSuppressionEnded EventType = "SuppressionEnded"
	// EventExploited means that a vulnerability in an open Finding has known exploits.
	EventExploited EventType = "Exploited"
	// EventDueSoon means that an open Finding has less than 20% of its remediation time left.
	EventDueSoon EventType = "DueSoon"
	// EventOverdue means that an open Finding is past its deadline.
	EventOverdue EventType = "Overdue"
	// EventBudgetExhausted means that the LLM budget for the namespace or the cluster is exhausted.
	EventBudgetExhausted EventType = "BudgetExhausted"
	// EventDigest is a periodic summary of LLM usage and of changes to Findings.
	EventDigest EventType = "Digest"
	// EventNewEntries means that a vulnerability, check or other entry is new, has returned, or has become more severe.
	EventNewEntries EventType = "NewEntries"
	// EventFixAvailable means that a fixed version was published for a vulnerability.
	EventFixAvailable EventType = "FixAvailable"
	// EventEntriesFixed means that entries were fixed. It is sent only to sinks that list it.
	EventEntriesFixed EventType = "EntriesFixed"
	// EventUpdateProposed means that a scan has shown that another image removes vulnerabilities.
	EventUpdateProposed EventType = "UpdateProposed"
	// EventSuppressed means that a Suppression hides entries of an open Finding. It is sent only to the sinks of ClusterSignalPolicies.
	// Webhook, CloudEvents and Alertmanager sinks must list it.
	EventSuppressed EventType = "Suppressed"
	// EventRolloutFailed means that a workload has failed with an update or is down with it, or that this has ended. A sink that lists
	// UpdateProposed also receives it.
	EventRolloutFailed EventType = "RolloutFailed"
)

// WebhookSinkName is the name of the sink defined by spec.webhook.
const WebhookSinkName = "webhook"

// Sink is a destination for notifications.
// +kubebuilder:validation:XValidation:rule="has(self.url) != (has(self.urlSecretRef) || has(self.urlFrom))",message="set exactly one of url and urlSecretRef; use urlSecretRef if the URL contains a secret"
// +kubebuilder:validation:XValidation:rule="!has(self.url) || !(has(self.tokenKey) || has(self.headersKey))",message="tokenKey and headersKey require urlSecretRef; store the URL in the same Secret as the credentials"
type Sink struct {
	// name identifies the sink within the SignalPolicy.
	// +required
	// +kubebuilder:validation:MinLength=1
	// +kubebuilder:validation:MaxLength=63
	// +kubebuilder:validation:Pattern=`^[a-z0-9]([-a-z0-9]*[a-z0-9])?$`
	// +kubebuilder:validation:XValidation:rule="self != 'webhook'",message="the name webhook is reserved for spec.webhook"
	Name string `json:"name,omitempty"`

	// type is the protocol of the sink: Webhook, Slack, Teams, Email, Alertmanager or CloudEvents.
	// +required
	Type SinkType `json:"type,omitempty"`

	// url is the URL of the sink. If the URL contains credentials, use urlSecretRef instead. The URL of an Email sink starts with
	// smtp:// or smtps://.
	// +optional
	// +kubebuilder:validation:MinLength=1
	// +kubebuilder:validation:MaxLength=2048
	URL string `json:"url,omitempty"`

	// urlSecretRef refers to the Secret that contains the URL. By default, Candor reads the key "url". An Email sink logs in with
	// the keys "username" and "password", if the Secret has them.
	// +optional
	URLSecretRef *SecretKeyReference `json:"urlSecretRef,omitempty"`

	// tokenKey is the key whose value contains a bearer token for the Authorization header. The key must be in the Secret that
	// urlSecretRef refers to, so that only users who can edit that Secret can choose where the token is sent.
	// +optional
	// +kubebuilder:validation:MinLength=1
	// +kubebuilder:validation:MaxLength=253
	// +kubebuilder:validation:Pattern=`^[-._a-zA-Z0-9]+$`
	TokenKey string `json:"tokenKey,omitempty"`

	// headersKey is the key whose value contains additional HTTP headers, one per line, in the form "Name: value". The key must be
	// in the Secret that urlSecretRef refers to.
	// +optional
	// +kubebuilder:validation:MinLength=1
	// +kubebuilder:validation:MaxLength=253
	// +kubebuilder:validation:Pattern=`^[-._a-zA-Z0-9]+$`
	HeadersKey string `json:"headersKey,omitempty"`

	// signingKeySecretRef refers to the Secret that contains the signing key. By default, Candor reads the key "secret". If
	// signingKeySecretRef is set, Candor signs each request's timestamp and body with HMAC-SHA256 and sends the signature in a header.
	// +optional
	SigningKeySecretRef *SecretKeyReference `json:"signingKeySecretRef,omitempty"`

	// minSeverity is the minimum severity a Finding must have to trigger a notification to this sink. Defaults to the SignalPolicy's
	// spec.minSeverity.
	// +optional
	MinSeverity Severity `json:"minSeverity,omitempty"`

	// events lists the types of events to send. If empty, all events except EntriesFixed and Suppressed are sent. The chat and Email
	// sinks of a ClusterSignalPolicy then also receive Suppressed. If a chat or Email sink lists Digest, its daily summary names the
	// changes to Findings that the other listed events do not cover.
	// +optional
	// +listType=set
	// +kubebuilder:validation:MaxItems=32
	Events []EventType `json:"events,omitempty"`

	// owners limits the sink to the Findings of these owners. It requires spec.ownerLabel in the OperatingPolicy. If owners, unowned and
	// otherOwners are all unset, the sink receives the Findings of all owners and those without an owner.
	// +optional
	// +listType=set
	// +kubebuilder:validation:MinItems=1
	// +kubebuilder:validation:MaxItems=32
	// +kubebuilder:validation:items:MaxLength=63
	// +kubebuilder:validation:items:Pattern=`^[A-Za-z0-9]([-A-Za-z0-9_.]*[A-Za-z0-9])?$`
	Owners []string `json:"owners,omitempty"`

	// unowned limits the sink to the Findings that have no owner, in addition to those that owners and otherOwners select.
	// +optional
	Unowned bool `json:"unowned,omitempty"`

	// otherOwners limits the sink to the Findings whose owner no sink in this policy lists, in addition to those that owners and unowned
	// select. Use it to notice a new team or a misspelled label.
	// +optional
	OtherOwners bool `json:"otherOwners,omitempty"`

	// mention is added to the messages of a Slack sink that announce a new exploit, or a failed rollout outside staging. Write up to five
	// mentions in Slack's syntax, separated by spaces: `<!here>`, `<!channel>`, `<!subteam^GROUP_ID>` or `<@USER_ID>`.
	// +optional
	// +kubebuilder:validation:MinLength=1
	// +kubebuilder:validation:MaxLength=200
	// +kubebuilder:validation:XValidation:rule="self.matches('^(<(!here|!channel|!subteam\\\\^\\\\w+|@&?[-.\\\\w]+)>( |$)){1,5}$')",message="write up to five of <!here>, <!channel>, <!subteam^GROUP_ID> and <@USER_ID>, separated by spaces; Slack ignores a plain @name"
	Mention string `json:"mention,omitempty"`

	// alerts configures the CandorFinding alerts of a sink whose type is Alertmanager.
	// +optional
	Alerts *AlertOptions `json:"alerts,omitempty"`

	// email sets the sender and the recipients. It is required if type is Email.
	// +optional
	Email EmailOptions `json:"email,omitzero"`

	// urlFrom is deprecated. Use urlSecretRef instead.
	// +operator-sdk:csv:customresourcedefinitions:type=spec,displayName="urlFrom (deprecated)",xDescriptors={"urn:alm:descriptor:com.tectonic.ui:hidden"}
	// +optional
	URLFrom *SecretKeyReference `json:"urlFrom,omitempty"`

	// signingKeyFrom is deprecated. Use signingKeySecretRef instead.
	// +operator-sdk:csv:customresourcedefinitions:type=spec,displayName="signingKeyFrom (deprecated)",xDescriptors={"urn:alm:descriptor:com.tectonic.ui:hidden"}
	// +optional
	SigningKeyFrom *SecretKeyReference `json:"signingKeyFrom,omitempty"`
}

// EmailAddress is an address without a display name, such as team@example.com.
// +kubebuilder:validation:MinLength=3
// +kubebuilder:validation:MaxLength=254
// +kubebuilder:validation:Pattern=`^[-\w#$&'*+/=?^{|}~]+(\.[-\w#$&'*+/=?^{|}~]+)*@[A-Za-z0-9]+((\.|-+)[A-Za-z0-9]+)*$`
type EmailAddress string

// EmailTLS determines whether the connection to a mail server is encrypted.
// +kubebuilder:validation:Enum=Required;Disabled
type EmailTLS string

// Values of EmailTLS.
const (
	// EmailTLSRequired sends no mail without TLS.
	EmailTLSRequired EmailTLS = "Required"
	// EmailTLSDisabled sends mail unencrypted.
	EmailTLSDisabled EmailTLS = "Disabled"
)

// EmailOptions configures a sink whose type is Email.
type EmailOptions struct {
	// from is the address of the sender, without a name: write candor@example.com, not "Candor <candor@example.com>". Mails show the
	// name Candor. The address's domain is also the name in the EHLO command.
	// +required
	From EmailAddress `json:"from,omitempty"`

	// to lists the recipients. Write one address in each item, without a name.
	// +required
	// +listType=set
	// +kubebuilder:validation:MinItems=1
	// +kubebuilder:validation:MaxItems=20
	To []EmailAddress `json:"to,omitempty"`

	// tls is Required or Disabled. Defaults to Required, so that an smtp:// server must offer STARTTLS. Disabled cannot be combined with a
	// password or with smtps://.
	// +optional
	TLS EmailTLS `json:"tls,omitempty"`
}

// Alarm is a workload that has failed with an update, or is down with it. An Alarm without a name stands for several workloads.
type Alarm struct {
	// namespace is the namespace of the workload.
	// +optional
	// +kubebuilder:validation:MaxLength=63
	Namespace string `json:"namespace,omitempty"`

	// kind is the kind of the workload.
	// +optional
	// +kubebuilder:validation:MaxLength=63
	Kind string `json:"kind,omitempty"`

	// name is the name of the workload.
	// +optional
	// +kubebuilder:validation:MaxLength=253
	Name string `json:"name,omitempty"`

	// version names the image or the chart with its version, as in "nginx 1.27.5".
	// +optional
	// +kubebuilder:validation:MaxLength=512
	Version string `json:"version,omitempty"`

	// down is true if none of the workload's Pods works.
	// +optional
	Down bool `json:"down,omitempty"`

	// staging is true if the workload is in staging.
	// +optional
	Staging bool `json:"staging,omitempty"`

	// stuckPod is a Pod that Kubernetes does not replace, although the workload has another version now.
	// +optional
	// +kubebuilder:validation:MaxLength=253
	StuckPod string `json:"stuckPod,omitempty"`

	// revertNotified is true if the sink has received the pull request that goes back from Candor's own merge.
	// +optional
	RevertNotified bool `json:"revertNotified,omitempty"`

	// startTime is the time since which the workload is down, or else the time of its failure.
	// +required
	StartTime metav1.Time `json:"startTime,omitzero"`
}

// RefusedRecipient is a recipient for whom the mail server did not accept a mail.
type RefusedRecipient struct {
	// address is an entry of the sink's email.to.
	// +required
	Address EmailAddress `json:"address,omitempty"`

	// code is the SMTP reply code. A code below 500 is a temporary failure.
	// +required
	// +kubebuilder:validation:Minimum=100
	// +kubebuilder:validation:Maximum=999
	Code int32 `json:"code,omitempty"`

	// enhancedCode is the enhanced status code in the server's reply, such as 5.1.1, if the reply has one.
	// +optional
	// +kubebuilder:validation:MinLength=1
	// +kubebuilder:validation:MaxLength=16
	EnhancedCode string `json:"enhancedCode,omitempty"`

	// cause is what the server objects to: Client, Greeting, Sender, Unverified, Login, Policy, Greylisting, Recipient, Mailbox, Size or
	// Content. It is unset if the reply does not show a cause.
	// +optional
	// +kubebuilder:validation:MinLength=1
	// +kubebuilder:validation:MaxLength=64
	Cause RefusalCause `json:"cause,omitempty"`
}

// RefusalCause is what a mail server objects to.
type RefusalCause string

// Causes of a refusal.
const (
	// RefusalClient means that the server does not accept or relay mail from the cluster's IP address.
	RefusalClient RefusalCause = "Client"
	// RefusalGreeting means that the server does not accept the name in the EHLO command.
	RefusalGreeting RefusalCause = "Greeting"
	// RefusalSender means that the server does not accept email.from.
	RefusalSender RefusalCause = "Sender"
	// RefusalUnverified means that a mail provider requires the verification of the sender or of a recipient.
	RefusalUnverified RefusalCause = "Unverified"
	// RefusalLogin means that the server requires TLS or a login.
	RefusalLogin RefusalCause = "Login"
	// RefusalPolicy means that an unnamed rule of the server forbids the mail.
	RefusalPolicy RefusalCause = "Policy"
	// RefusalGreylisting means that the server delays the first mail of each sender.
	RefusalGreylisting RefusalCause = "Greylisting"
	// RefusalRecipient means that the recipient's address is unknown.
	RefusalRecipient RefusalCause = "Recipient"
	// RefusalMailbox means that the recipient's mailbox is full or disabled.
	RefusalMailbox RefusalCause = "Mailbox"
	// RefusalSize means that the mail is too large.
	RefusalSize RefusalCause = "Size"
	// RefusalContent means that a filter rejects the mail's content.
	RefusalContent RefusalCause = "Content"
)

// DeferredMail is a mail that some recipients still have to get.
type DeferredMail struct {
	// to lists these recipients.
	// +required
	// +listType=atomic
	// +kubebuilder:validation:MinItems=1
	// +kubebuilder:validation:MaxItems=20
	To []EmailAddress `json:"to,omitempty"`

	// content is the mail with its headers, compressed with gzip. If it is unset, the recipients get a notice that they have missed mails.
	// +optional
	// +kubebuilder:validation:MinLength=1
	// +kubebuilder:validation:MaxLength=349528
	Content []byte `json:"content,omitempty"`
}

// AlertOptions configures the alerts that stand for Findings in Alertmanager.
type AlertOptions struct {
	// tickets prepares the alerts for a receiver that keeps tickets, such as Jira. It adds the labels owner and image, which changes the
	// identity of existing alerts, and the annotations upgrade and tag. When a Finding changes, Candor also sends the resolved alert
	// CandorFindingChanged, which makes Alertmanager update the ticket.
	// +optional
	Tickets bool `json:"tickets,omitempty"`

	// lifetimeHours is how long an alert keeps firing while Candor is down. Defaults to half an hour. The alert of a Stale Finding keeps
	// firing for this time too, but for at least 24 hours.
	// +optional
	// +kubebuilder:validation:Minimum=1
	// +kubebuilder:validation:Maximum=2160
	LifetimeHours int32 `json:"lifetimeHours,omitempty"`
}

// Announcement records that a sink has received the same change for some vulnerabilities or failed checks.
type Announcement struct {
	// ids lists the vulnerabilities or checks. The format is internal to Candor.
	// +required
	// +kubebuilder:validation:MinLength=1
	// +kubebuilder:validation:MaxLength=32768
	IDs string `json:"ids,omitempty"`

	// change is the type of change, such as New or Fixed.
	// +required
	// +kubebuilder:validation:MinLength=1
	// +kubebuilder:validation:MaxLength=64
	Change string `json:"change,omitempty"`

	// severity is the severity in the message.
	// +optional
	Severity Severity `json:"severity,omitempty"`

	// fixable is true if the message reported that a fix is available.
	// +optional
	Fixable bool `json:"fixable,omitempty"`

	// time is the time of the message.
	// +required
	Time metav1.Time `json:"time,omitzero"`
}

// SinkStatus is the current state of a notification sink.
type SinkStatus struct {
	// name is the name of the sink. The sink defined by spec.webhook is named "webhook".
	// +required
	// +kubebuilder:validation:MaxLength=63
	Name string `json:"name"`

	// conditions contains the Ready condition of the sink.
	// +optional
	// +listType=map
	// +listMapKey=type
	// +kubebuilder:validation:MaxItems=16
	Conditions []metav1.Condition `json:"conditions,omitempty"`

	// startTime is the creation time of the policy, if the sink was created together with it. The initial summary does not replace the
	// later changes to the entries of older Findings, so recreating a policy loses none of them.
	// +optional
	StartTime metav1.Time `json:"startTime,omitzero"`

	// greetingTime is the time when a new chat or email sink accepted the message "Candor is connected". This field is unset if the
	// sink's first message was its summary.
	// +optional
	GreetingTime metav1.Time `json:"greetingTime,omitzero"`

	// summaryTime is the time when Candor sent the initial summary of existing Findings to the sink. Candor sends individual notifications
	// only for Findings that have changed since then.
	// +optional
	SummaryTime metav1.Time `json:"summaryTime,omitzero"`

	// lastDigestTime is the time when the most recent daily summary or daily message was sent to the sink, or omitted on a quiet day.
	// +optional
	LastDigestTime metav1.Time `json:"lastDigestTime,omitzero"`

	// lastOverviewTime is the time when a chat or Email sink last received its initial summary or a daily summary. The next reminder is
	// due seven summary intervals later.
	// +optional
	LastOverviewTime metav1.Time `json:"lastOverviewTime,omitzero"`

	// concernsHash identifies what was overdue, exploited or unscanned in that summary. This field is internal to Candor.
	// +optional
	// +kubebuilder:validation:MinLength=1
	// +kubebuilder:validation:MaxLength=64
	ConcernsHash string `json:"concernsHash,omitempty"`

	// notifiedSteps records the state in which a chat or Email sink has received the steps of up to 256 image updates. This field is
	// internal to Candor.
	// +optional
	// +kubebuilder:validation:MinLength=1
	// +kubebuilder:validation:MaxLength=4096
	NotifiedSteps string `json:"notifiedSteps,omitempty"`

	// alarms lists the failed rollouts that the sink has received, and whose end it has yet to receive. This field is internal to Candor.
	// +optional
	// +listType=atomic
	// +kubebuilder:validation:MaxItems=512
	Alarms []Alarm `json:"alarms,omitempty"`

	// deadlinesTime is the time up to which a chat or Email sink has been notified of the deadlines of vulnerabilities.
	// +optional
	DeadlinesTime metav1.Time `json:"deadlinesTime,omitzero"`

	// fixesStartTime is the time from which a chat or Email sink that receives Resolved is notified of each fixed vulnerability.
	// +optional
	FixesStartTime metav1.Time `json:"fixesStartTime,omitzero"`

	// checksStartTime is the time from which a chat or Email sink is notified of the fix and the deadline of each failed check.
	// +optional
	ChecksStartTime metav1.Time `json:"checksStartTime,omitzero"`

	// exploitsStartTime is the time from which an Alertmanager sink receives an alert for each new exploit.
	// +optional
	ExploitsStartTime metav1.Time `json:"exploitsStartTime,omitzero"`

	// deletedNamespacesTime is the time up to which a Webhook or CloudEvents sink of a ClusterSignalPolicy has been notified of deleted
	// namespaces. This field is unset until a namespace is deleted.
	// +optional
	DeletedNamespacesTime metav1.Time `json:"deletedNamespacesTime,omitzero"`

	// linksStartTime is never read. This field is internal to Candor.
	// +optional
	LinksStartTime metav1.Time `json:"linksStartTime,omitzero"`

	// announcements lists the changes that a chat or Email sink has received at once in the last 7 days, oldest first. The list outlasts
	// deleted Findings. If it is full, Candor drops the oldest items, and can repeat their changes.
	// +optional
	// +listType=atomic
	// +kubebuilder:validation:MaxItems=256
	Announcements []Announcement `json:"announcements,omitempty"`

	// budgetExhaustedTime is the time when the LLM budget was exhausted. The value comes from the latest BudgetExhausted notification for
	// this sink. This field is internal to Candor.
	// +optional
	BudgetExhaustedTime metav1.Time `json:"budgetExhaustedTime,omitzero"`

	// suppressedEventsStartTime is the time from which the sink receives Suppressed events. Entries that were suppressed earlier are not
	// announced. This field is internal to Candor.
	// +optional
	SuppressedEventsStartTime metav1.Time `json:"suppressedEventsStartTime,omitzero"`

	// refusedRecipients lists the recipients of an Email sink who did not get the last mail, although the others did.
	// +optional
	// +listType=atomic
	// +kubebuilder:validation:MaxItems=20
	RefusedRecipients []RefusedRecipient `json:"refusedRecipients,omitempty"`

	// deferredMails lists the mails that wait for recipients with a temporary failure, oldest first. If the list is full, or the mails of
	// all sinks exceed 256 KiB, a notice replaces the oldest ones.
	// +optional
	// +listType=atomic
	// +kubebuilder:validation:MaxItems=20
	DeferredMails []DeferredMail `json:"deferredMails,omitempty"`

	DeprecatedSinkStatus `json:",inline"`
}
