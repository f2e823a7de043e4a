// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package v1alpha1

// Condition types. In normal operation, conditions are True. The exceptions are ReceiverFull, FieldsWithoutEffect, BudgetExhausted,
// LLMPaused, MemoryLimitReached, InstallationIncomplete, FixesBlocked, Expired, Suppressed and Overdue.
const (
	// ConditionReady is True on a SignalPolicy, OperatingPolicy or Suppression when Candor can apply the resource's spec. Failures of
	// a policy's sinks or of Git have their own conditions. On an Explanation, the condition is True when the LLM has returned at least one
	// hypothesis. On a sink, the condition is True when no notifications are awaiting delivery. On a ClusterSuppression or VEXSource, the
	// condition is True when the spec or document is valid.
	ConditionReady = "Ready"
	// ConditionProviderAvailable is True when Candor is watching reports from all selected providers. Used on SignalPolicy.
	ConditionProviderAvailable = "ProviderAvailable"
	// ConditionNotifying is True when all sinks are ready. The condition is absent if the SignalPolicy has no sinks. Used on SignalPolicy.
	ConditionNotifying = "Notifying"
	// ConditionReceiving is True when the signal receiver is accepting signals for the policy. The condition is absent if the policy does
	// not use the receiver. Used on SignalPolicy.
	ConditionReceiving = "Receiving"
	// ConditionReceiverFull is True when the SignalPolicy cannot accept new signals because it has too many Findings. The condition is
	// absent otherwise. Used on SignalPolicy.
	ConditionReceiverFull = "ReceiverFull"
	// ConditionMemoryLimitReached is True when Candor omits the least severe entries from reports to stay within its memory limit. The
	// condition is absent otherwise. Used on SignalPolicy.
	ConditionMemoryLimitReached = "MemoryLimitReached"
	// ConditionFieldsWithoutEffect is True when the spec contains fields that have no effect. The condition is absent otherwise. Used on
	// SignalPolicy and OperatingPolicy.
	ConditionFieldsWithoutEffect = "FieldsWithoutEffect"
	// ConditionInstallationIncomplete is True when an installation with OLM lacks the admission policies, or has a release file that
	// this version has changed. The condition is absent otherwise. Used on SignalPolicy and ClusterSignalPolicy.
	ConditionInstallationIncomplete = "InstallationIncomplete"
	// ConditionFixesBlocked is True when spec.fixes lacks the permission for scans, an allowed Git host or a token. The condition is
	// absent otherwise. Used on SignalPolicy and ClusterSignalPolicy.
	ConditionFixesBlocked = "FixesBlocked"
	// ConditionGitAvailable is True when the Git server has accepted the policy's credentials for a read, and its response does not rule
	// out a write. A failure has one of the reasons that start with Git. The condition is absent unless fixes.mode is PullRequest. Used
	// on SignalPolicy and ClusterSignalPolicy.
	ConditionGitAvailable = "GitAvailable"
	// ConditionBudgetExhausted is True when explanations are delayed because a budget is exhausted. Used on SignalPolicy and
	// OperatingPolicy.
	ConditionBudgetExhausted = "BudgetExhausted"
	// ConditionLLMPaused is True while requests to the LLM service are paused because earlier requests failed. The condition is absent
	// otherwise. Used on OperatingPolicy.
	ConditionLLMPaused = "LLMPaused"
	// ConditionExploitDataAvailable is True when Candor has current data from all sources in spec.exploitData. The condition is absent if
	// no sources are configured. Used on OperatingPolicy.
	ConditionExploitDataAvailable = "ExploitDataAvailable"
	// ConditionExpired is True when the Suppression has expired. Used on Suppression and ClusterSuppression.
	ConditionExpired = "Expired"
	// ConditionVerified is True unless status.verificationOutcome is Stale, OutOfPolicy or Replaced. The condition's reason is the value of that
	// field. The condition is also False, with the reason NotManaged or Failed, if Candor does not manage the Finding or cannot reconcile
	// it. Used on Finding.
	ConditionVerified = "Verified"
	// ConditionSuppressed is True when a Suppression matches the whole Finding, or when all of the Finding's entries are suppressed.
	// Used on Finding.
	ConditionSuppressed = "Suppressed"
	// ConditionExplained is True when the hypotheses explain the Finding's current content. The condition is absent if no model is
	// configured. Used on Finding.
	ConditionExplained = "Explained"
	// ConditionOverdue is True when status.dueTime has passed. The condition is absent if the Finding has no deadline. Used on Finding.
	ConditionOverdue = "Overdue"
	// ConditionRegistryAvailable is True when Candor's last search for candidates in the registry succeeded. Used on ImageUpdate.
	ConditionRegistryAvailable = "RegistryAvailable"
	// ConditionChartAvailable is True when Candor has rendered the Helm chart that sets the running image, and has listed its versions. The
	// condition is absent if no third-party chart sets the image. Used on ImageUpdate.
	ConditionChartAvailable = "ChartAvailable"
	// ConditionPullRequest is True when the proposal has a pull request. The condition is absent unless fixes.mode is PullRequest. Used on
	// ImageUpdate.
	ConditionPullRequest = "PullRequest"
)

// ReasonFailed means that an error occurred and no more specific reason applies. On an Explanation or in the Explained condition, this
// reason means that the LLM did not return a valid response and that Candor will not retry.
const ReasonFailed = "Failed"

// ReasonNoEffect means that some fields in the spec have no effect. The message of the FieldsWithoutEffect condition lists these fields.
const ReasonNoEffect = "NoEffect"

// ReasonSetupIncomplete means that scans or pull requests cannot work yet. The message of the FixesBlocked condition lists each missing step.
const ReasonSetupIncomplete = "SetupIncomplete"

// Reasons for the InstallationIncomplete condition.
const (
	// ReasonRecordUnprotected means that the admission policy for Findings is missing or outdated, so teams might be able to change their
	// deadlines. Apply the release file admission.yaml.
	ReasonRecordUnprotected = "RecordUnprotected"
	// ReasonVersionMismatch means that a release file in the cluster differs from that of the manager's version. Apply the file again.
	ReasonVersionMismatch = "VersionMismatch"
)

// Reasons for the Ready and ProviderAvailable conditions of a SignalPolicy.
const (
	// ReasonActive means that the SignalPolicy, OperatingPolicy or Suppression is in effect.
	ReasonActive = "Active"
	// ReasonUnknownProvider means that the SignalPolicy selects an unknown provider. The other selected providers are not affected.
	ReasonUnknownProvider = "UnknownProvider"
	// ReasonProviderUnavailable means that Candor cannot read a provider's reports, usually because its CRD or its Secret is missing.
	ReasonProviderUnavailable = "ProviderUnavailable"
	// ReasonProviderUnreachable means that a request to the API server failed, so Candor could not check whether a provider is available.
	ReasonProviderUnreachable = "ProviderUnreachable"
	// ReasonProviderStarting means that Candor is still loading the initial list of a provider's reports.
	ReasonProviderStarting = "ProviderStarting"
	// ReasonAvailable means that Candor is watching reports from all selected providers. In the GitAvailable condition, it means that the
	// read succeeded.
	ReasonAvailable = "Available"
)

// Reasons for the Ready condition of a Suppression, ClusterSuppression or VEXSource, in addition to Active.
const (
	// ReasonNoMatch means that the resource does not match any Findings, or that a ClusterSignalPolicy selects no namespace. The
	// condition is still True.
	ReasonNoMatch = "NoMatch"
	// ReasonIgnored means that a ClusterSignalPolicy ignores the Suppression for some providers. No other Findings match, and the condition
	// is still True.
	ReasonIgnored = "Ignored"
	// ReasonExpired means that the Suppression or ClusterSuppression has expired. The Ready condition is still True.
	ReasonExpired = "Expired"
	// ReasonInvalidSelector means that a namespaceSelector in the spec is invalid. The message has the field and the remedy.
	ReasonInvalidSelector = "InvalidSelector"
	// ReasonDocumentUnavailable means that Candor cannot read a VEXSource's URL or ConfigMap. The last valid document applies until
	// status.expirationTime.
	ReasonDocumentUnavailable = "DocumentUnavailable"
	// ReasonDocumentInvalid means that a VEXSource's document is not valid OpenVEX or is too large. The last valid document applies until
	// status.expirationTime.
	ReasonDocumentInvalid = "DocumentInvalid"
)

// Reasons for the Notifying condition of a SignalPolicy, and for the Ready condition of its sinks.
const (
	// ReasonDelivering means that no notifications are awaiting delivery.
	ReasonDelivering = "Delivering"
	// ReasonOwnerNotFound means that no Finding has an owner that a sink lists. The sink works, but the owner may be misspelled.
	ReasonOwnerNotFound = "OwnerNotFound"
	// ReasonSummaryPending means that a new sink has not received its first message yet.
	ReasonSummaryPending = "SummaryPending"
	// ReasonDeliveryFailed means that a notification could not be delivered, and Candor retries it, or that a mail server refused a recipient.
	ReasonDeliveryFailed = "DeliveryFailed"
	// ReasonMessageNotBuilt means that a message is due, but Candor could not read the Findings for it from the API server. Candor retries.
	ReasonMessageNotBuilt = "MessageNotBuilt"
	// ReasonSinkMisconfigured means that Candor cannot send notifications until you fix an error in the SignalPolicy, a Secret or a Role.
	ReasonSinkMisconfigured = "SinkMisconfigured"
)

// Reasons for the Receiving and ReceiverFull conditions of a SignalPolicy.
const (
	// ReasonListening means that the signal receiver is accepting signals at the path shown in the condition message.
	ReasonListening = "Listening"
	// ReasonNotConfigured means that the policy selects the webhook provider but does not set spec.webhookReceiver.
	ReasonNotConfigured = "NotConfigured"
	// ReasonProviderNotNamed means that the policy sets spec.webhookReceiver but does not select the webhook provider.
	ReasonProviderNotNamed = "ProviderNotNamed"
	// ReasonSecretUnreadable means that the Secret referenced by spec.webhookReceiver is missing, invalid or unreadable.
	ReasonSecretUnreadable = "SecretUnreadable"
	// ReasonReceiverOff means that the signal receiver is disabled because --signal-receiver-port is 0.
	ReasonReceiverOff = "ReceiverOff"
	// ReasonMaxFindings means that the number of open Findings has reached spec.webhookReceiver.maxFindings, or the total number of
	// Findings has reached ten times that limit.
	ReasonMaxFindings = "MaxFindings"
)

// Reasons for the MemoryLimitReached condition of a SignalPolicy.
const (
	// ReasonNamespaceLimit means that a namespace's reports need more than the namespace's share of the manager's memory.
	ReasonNamespaceLimit = "NamespaceLimit"
	// ReasonClusterLimit means that the reports of all namespaces together need more memory than the manager has.
	ReasonClusterLimit = "ClusterLimit"
)

// Outcome is the current state of a problem. Clients must accept unknown values, since later versions of Candor may add outcomes.
// +kubebuilder:validation:MaxLength=64
type Outcome string

// Outcomes of a Finding. Each outcome is also used as a reason for the Verified condition.
const (
	// OutcomeStillPresent means that the problem was reported for a revision of the workload that is running or is about to run.
	OutcomeStillPresent Outcome = "StillPresent"
	// OutcomeRecurred means that the problem reappeared after it had been resolved or after the affected workload had been deleted.
	OutcomeRecurred Outcome = "Recurred"
	// OutcomeResolved means that the reports about all running revisions no longer contain the problem. If the scanner may not have read
	// the new image's system packages, the removal is unconfirmed, and counts as no fix.
	OutcomeResolved Outcome = "Resolved"
	// OutcomeWorkloadGone means that the workload was deleted, finished 7 days ago, or no longer has the container.
	OutcomeWorkloadGone Outcome = "WorkloadGone"
	// OutcomeStale means that Candor could neither confirm nor resolve the problem within the --evidence-grace period. For the webhook
	// provider, this outcome means that the signal was not sent again within spec.webhookReceiver.staleAfterHours.
	OutcomeStale Outcome = "Stale"
	// OutcomeOutOfPolicy means that no SignalPolicy selects the problem anymore, for example because its severity was lowered.
	OutcomeOutOfPolicy Outcome = "OutOfPolicy"
	// OutcomeReplaced means that another Finding now tracks the problem. Candor sends no notification for this outcome.
	OutcomeReplaced Outcome = "Replaced"
)

// Reasons for the Verified condition of a Finding, in addition to the outcomes.
const (
	// ReasonNotManaged means that Candor did not create the Finding and does not update its spec, delete it or send notifications
	// about it. Delete the Finding.
	ReasonNotManaged = "NotManaged"
)

// Reasons for the Suppressed condition of a Finding.
const (
	// ReasonSuppressed means that a Suppression matches the whole Finding, or all of the Finding's entries are suppressed. Suppressed is
	// also a reason for the Explained condition.
	ReasonSuppressed = "Suppressed"
	// ReasonNotSuppressed means that no Suppression has ever matched the whole Finding.
	ReasonNotSuppressed = "NotSuppressed"
	// ReasonSuppressionEnded means that a Suppression previously matched the Finding but has expired, has been deleted, or no longer
	// matches the Finding's content.
	ReasonSuppressionEnded = "SuppressionEnded"
)

// Reasons for the Explained condition of a Finding, in addition to Suppressed and Failed.
const (
	// ReasonExplained means that the LLM has explained the Finding's current content. Explained is also the reason for the Ready condition
	// of a successful Explanation.
	ReasonExplained = "Explained"
	// ReasonPending means that the LLM has not responded yet. To find out why, check the status of the Explanation, the SignalPolicy and
	// the OperatingPolicy.
	ReasonPending = "Pending"
	// ReasonDisabled means that a SignalPolicy in the namespace disables explanations.
	ReasonDisabled = "Disabled"
	// ReasonNotOpen means that the Finding is not open, for example because the problem was resolved.
	ReasonNotOpen = "NotOpen"
)

// Reasons for the Ready condition of an Explanation, in addition to Pending, Explained and Failed.
const (
	// ReasonInProgress means that Candor has sent a request to the LLM service and is waiting for the response.
	ReasonInProgress = "InProgress"
)

// Reasons for the LLMPaused condition of the OperatingPolicy.
const (
	// ReasonRateLimited means that the LLM service is rate limiting requests.
	ReasonRateLimited = "RateLimited"
	// ReasonQuotaExhausted means that the LLM service account has no credit or quota left.
	ReasonQuotaExhausted = "QuotaExhausted"
	// ReasonAuthFailed means that the LLM service rejected the API key.
	ReasonAuthFailed = "AuthFailed"
	// ReasonModelNotFound means that the configured model is not available from the LLM service.
	ReasonModelNotFound = "ModelNotFound"
	// ReasonConfigInvalid means that the LLM service rejected three different requests in a row as invalid.
	ReasonConfigInvalid = "ConfigInvalid"
	// ReasonUnavailable means that the LLM service is overloaded or returned an internal error.
	ReasonUnavailable = "Unavailable"
	// ReasonTimeout means that the LLM service did not respond within spec.model.timeoutSeconds.
	ReasonTimeout = "Timeout"
	// ReasonUnreachable means that the connection to the LLM endpoint failed, or the endpoint's address is blocked.
	ReasonUnreachable = "Unreachable"
)

// Reasons for the Overdue condition of a Finding.
const (
	// ReasonOnTime means that more than 20% of the time allowed for remediation remains.
	ReasonOnTime = "OnTime"
	// ReasonDueSoon means that less than 20% of the time allowed for remediation remains.
	ReasonDueSoon = "DueSoon"
	// ReasonOverdue means that the deadline has passed.
	ReasonOverdue = "Overdue"
)

// Reasons for the ExploitDataAvailable condition of the OperatingPolicy.
const (
	// ReasonCurrent means that the exploit data from all sources is up to date.
	ReasonCurrent = "Current"
	// ReasonOutdated means that the KEV catalog is more than 30 days old, the EPSS scores are more than 7 days old, or a source
	// returned older data than before. Candor still uses the newest data, but Findings may not reflect recent exploits.
	ReasonOutdated = "Outdated"
	// ReasonDownloadFailed means that Candor could not read an exploit data source. Candor retries the download and uses the previous data
	// in the meantime.
	ReasonDownloadFailed = "DownloadFailed"
	// ReasonInvalidData means that an exploit data source returned invalid or incomplete data. Candor continues to use the previous data.
	ReasonInvalidData = "InvalidData"
)

// Reasons for the Ready condition of an ImageUpdate.
const (
	// ReasonProposed means that a scan has shown that another image removes vulnerabilities.
	ReasonProposed = "Proposed"
	// ReasonTradeOff means that another image is a clear gain, but adds serious or many vulnerabilities. A person must decide.
	ReasonTradeOff = "TradeOff"
	// ReasonTooNew means that a scan has shown a better image, but that it is younger than the policy's fixes.rules.minimumAgeHours.
	ReasonTooNew = "TooNew"
	// ReasonStagingFirst means that a scan has shown a better image, but that staging has not run it as the policy's fixes.after requires.
	ReasonStagingFirst = "StagingFirst"
	// ReasonNoBetterImage means that Candor compared candidates, and rejected all of them.
	ReasonNoBetterImage = "NoBetterImage"
	// ReasonNoCandidates means that the search found no tag or chart version to compare, or that the image belongs to an add-on of the
	// cluster's provider.
	ReasonNoCandidates = "NoCandidates"
	// ReasonImageIgnored means that the policy's fixes.rules.ignore lists the image, its chart, or another image that the chart would
	// change.
	ReasonImageIgnored = "ImageIgnored"
	// ReasonScanning means that the candidates are being scanned, or are waiting for other scans to end.
	ReasonScanning = "Scanning"
	// ReasonObsolete means that the image no longer has open Findings, or that fixes were disabled.
	ReasonObsolete = "Obsolete"
	// ReasonTagNotVersioned means that the running image has no tag, or a tag such as "latest" that is not a version.
	ReasonTagNotVersioned = "TagNotVersioned"
	// ReasonScanForbidden means that no Role allows Candor to create and delete Jobs in the namespace, or that the scanToken for RHACS
	// is missing or was rejected.
	ReasonScanForbidden = "ScanForbidden"
	// ReasonScanRefused means that a quota or an admission policy refused the Job that requests the scan.
	ReasonScanRefused = "ScanRefused"
	// ReasonDeferralAtRisk means that Candor requests no scan, because the scan could end a deferral "until fixable" in RHACS.
	ReasonDeferralAtRisk = "DeferralAtRisk"
	// ReasonScanIncomplete means that the scanner did not scan an image, or that its result proves nothing.
	ReasonScanIncomplete = "ScanIncomplete"
)

// Reasons for the RegistryAvailable condition of an ImageUpdate. The Ready condition repeats the reason for a failure.
const (
	// ReasonTagsListed means that Candor listed the repository's tags.
	ReasonTagsListed = "TagsListed"
	// ReasonRegistryUnauthorized means that the registry rejected the request, or that Candor cannot use fixes.registrySecretRef.
	ReasonRegistryUnauthorized = "RegistryUnauthorized"
	// ReasonRepositoryNotFound means that the registry does not have the repository.
	ReasonRepositoryNotFound = "RepositoryNotFound"
	// ReasonRegistryRateLimited means that the registry is rate limiting requests.
	ReasonRegistryRateLimited = "RegistryRateLimited"
	// ReasonRegistryUnavailable means that the registry returned an error, cannot be reached, or has a blocked address.
	ReasonRegistryUnavailable = "RegistryUnavailable"
	// ReasonTooManyTags means that the repository has more than 100,000 tags.
	ReasonTooManyTags = "TooManyTags"
)

// Reasons for the PullRequest condition of an ImageUpdate.
const (
	// ReasonPullRequestOpen means that the pull request is open.
	ReasonPullRequestOpen = "PullRequestOpen"
	// ReasonPullRequestLeftAlone means that Candor will not close the open pull request. A user has changed it, or it was
	// opened for another namespace or cluster. In an event, it can also mean that Candor does not recommend its own pull request.
	ReasonPullRequestLeftAlone = "PullRequestLeftAlone"
	// ReasonPullRequestMerged means that the pull request was merged.
	ReasonPullRequestMerged = "PullRequestMerged"
	// ReasonPullRequestDeclined means that a user closed or reverted the pull request. Candor does not propose its tag again.
	ReasonPullRequestDeclined = "PullRequestDeclined"
	// ReasonPullRequestClosed means that Candor closed the pull request because it was obsolete.
	ReasonPullRequestClosed = "PullRequestClosed"
	// ReasonPullRequestLimitReached means that a pull request budget is exhausted or held for more urgent images, or that too many pull
	// requests are open or were just opened.
	ReasonPullRequestLimitReached = "PullRequestLimitReached"
	// ReasonPullRequestConflict means that another pull request changes the same value, or that the branch has other commits.
	ReasonPullRequestConflict = "PullRequestConflict"
	// ReasonNoProposal means that Candor proposes no image. The Ready condition has the cause.
	ReasonNoProposal = "NoProposal"
	// ReasonAuditOnly means that the OperatingPolicy is in Audit mode. The change is in status.pullRequest.diff.
	ReasonAuditOnly = "AuditOnly"
	// ReasonImageNotInGit means that no file sets the running image.
	ReasonImageNotInGit = "ImageNotInGit"
	// ReasonImageAmbiguous means that several places in Git set the running image.
	ReasonImageAmbiguous = "ImageAmbiguous"
	// ReasonImageNotEditable means that Candor cannot safely edit the image. A template, a YAML anchor or another tool sets the image, an
	// input that Candor cannot read could override the edit, or the edit has a side effect.
	ReasonImageNotEditable = "ImageNotEditable"
	// ReasonRolloutPending means that Git already selects the proposed image.
	ReasonRolloutPending = "RolloutPending"
	// ReasonRestartRequired means that the running tag was pushed again and that Git sets no digest, so only a restart deploys the image.
	ReasonRestartRequired = "RestartRequired"
	// ReasonDraftNotSupported means that a trade-off gets no pull request, because the repository has no drafts.
	ReasonDraftNotSupported = "DraftNotSupported"
	// ReasonGitMisconfigured means that the policy's gitOpsRepo is missing or not valid, or that Candor cannot use its Secret.
	ReasonGitMisconfigured = "GitMisconfigured"
	// ReasonGitHostNotAllowed means that the OperatingPolicy's allowedGitHosts does not include the Git server.
	ReasonGitHostNotAllowed = "GitHostNotAllowed"
	// ReasonGitUnauthorized means that the Git server rejected the credentials.
	ReasonGitUnauthorized = "GitUnauthorized"
	// ReasonGitNotFound means that the repository or its base branch does not exist, or that the credentials give no access to it.
	ReasonGitNotFound = "GitNotFound"
	// ReasonGitRefused means that the Git server refused a request, for example because of a branch protection rule.
	ReasonGitRefused = "GitRefused"
	// ReasonGitRateLimited means that the Git server's rate limit was reached.
	ReasonGitRateLimited = "GitRateLimited"
	// ReasonGitUnavailable means that the Git server failed or could not be reached.
	ReasonGitUnavailable = "GitUnavailable"
)

// Reasons for the PullRequest condition of an ImageUpdate that concern the workload's origin.
const (
	// ReasonOriginNotFound means that no Flux or Argo CD resource deploys the workload from Git, or that Candor cannot read the Argo CD hub
	// or the workload's owner.
	ReasonOriginNotFound = "OriginNotFound"
	// ReasonOriginNotConfirmed means that the workload names a Flux or Argo CD resource that does not list the workload, or has not fetched
	// its source.
	ReasonOriginNotConfirmed = "OriginNotConfirmed"
	// ReasonOriginNotSupported means that OLM manages the workload, the origin's source does not lead to Git, or the origin uses a
	// feature that Candor cannot render.
	ReasonOriginNotSupported = "OriginNotSupported"
	// ReasonPromotionRequired means that Kargo manages the origin, so a new version must be promoted instead of merged.
	ReasonPromotionRequired = "PromotionRequired"
	// ReasonSourcePinned means that the origin deploys a tag, a range of tags or a commit instead of a branch.
	ReasonSourcePinned = "SourcePinned"
	// ReasonRepositoryNotAllowed means that the ClusterSignalPolicy's list of repositories does not include the origin's repository.
	ReasonRepositoryNotAllowed = "RepositoryNotAllowed"
	// ReasonRenderFailed means that Candor could not render the workload's files.
	ReasonRenderFailed = "RenderFailed"
)

// Reasons for the ChartAvailable condition of an ImageUpdate. It can also have the reason for a failure of RegistryAvailable.
// The Ready and PullRequest conditions repeat the reason for a failure.
const (
	// ReasonVersionsListed means that Candor has listed the versions of the chart.
	ReasonVersionsListed = "VersionsListed"
	// ReasonChartNotFound means that the chart repository has no index, or does not have the chart or its version.
	ReasonChartNotFound = "ChartNotFound"
	// ReasonChartUnauthorized means that the chart repository rejected the request, or that Candor cannot use its Secret.
	ReasonChartUnauthorized = "ChartUnauthorized"
	// ReasonChartUnavailable means that the chart repository returned an error, cannot be reached, or has a blocked address. It is also the
	// reason if a rendering ran out of memory or was interrupted.
	ReasonChartUnavailable = "ChartUnavailable"
	// ReasonChartInvalid means that the repository's index or the chart's archive is malformed or too large.
	ReasonChartInvalid = "ChartInvalid"
	// ReasonChartDigestMismatch means that the chart's archive does not have the digest that its OCI registry lists.
	ReasonChartDigestMismatch = "ChartDigestMismatch"
	// ReasonChartNotReproduced means that the chart does not render the running image with the values that Candor can read.
	ReasonChartNotReproduced = "ChartNotReproduced"
	// ReasonChartNotComparable means that a newer version of the chart cannot be rendered, adds or removes containers, or sets an image that
	// Candor cannot find. It is also the reason if the rendering lacks a running container.
	ReasonChartNotComparable = "ChartNotComparable"
)

// Reasons for the PullRequest condition of an ImageUpdate that proposes a chart.
const (
	// ReasonChartVersionNotEditable means that a version range, a digest or a lock file selects the chart's version.
	ReasonChartVersionNotEditable = "ChartVersionNotEditable"
)

// Reasons for the BudgetExhausted condition.
const (
	// ReasonLimitReached means that explanations are delayed until the budget resets.
	ReasonLimitReached = "LimitReached"
	// ReasonWithinBudget means that no explanations are waiting for a budget to reset.
	ReasonWithinBudget = "WithinBudget"
)

// Reasons for the Ready condition of the OperatingPolicy, in addition to Active.
const (
	// ReasonAudit means that the OperatingPolicy's spec.mode is Audit, so nothing is sent to the LLM service.
	ReasonAudit = "Audit"
	// ReasonNoKey means that the API key for the model is missing or cannot be read.
	ReasonNoKey = "NoKey"
	// ReasonModelInvalid means that the model's base URL is invalid or blocked, or that requests are paused because the LLM service
	// rejects the API key, the model name or the model's settings.
	ReasonModelInvalid = "ModelInvalid"
)

// Reasons that only events have.
const (
	// ReasonRolloutFailed means that a workload has failed with an update, or is down with it.
	ReasonRolloutFailed = "RolloutFailed"
)
