# Maps each reason in conditions.go to its event type and to the kinds that the event is recorded on. Keys that start with "condition"
# refer to a condition type.
condition Ready: by reason
condition ProviderAvailable: none
condition FieldsWithoutEffect: none
condition InstallationIncomplete: none
condition FixesBlocked: none
condition GitAvailable: none
condition Verified: by reason
condition Suppressed: by reason
condition Explained: by reason
condition BudgetExhausted: Warning, SignalPolicy or OperatingPolicy
condition LLMPaused: Warning, OperatingPolicy
condition ExploitDataAvailable: by reason
condition Expired: none
condition Overdue: by reason
condition Notifying: by reason
condition Receiving: none
condition ReceiverFull: Warning, SignalPolicy
condition MemoryLimitReached: none
Active: Normal, SignalPolicy, OperatingPolicy or Suppression
UnknownProvider: Warning, SignalPolicy
ProviderUnavailable: Warning, SignalPolicy
ProviderUnreachable: Warning, SignalPolicy
ProviderStarting: Warning, SignalPolicy
Available: none
NoEffect: none
SetupIncomplete: none
RecordUnprotected: none
VersionMismatch: none
NoMatch: Normal, Suppression
Ignored: Normal, Suppression
Expired: Normal, Suppression
InvalidSelector: none
DocumentUnavailable: none
DocumentInvalid: none
StillPresent: Normal, Finding that was Stale
Recurred: Normal, Finding
Resolved: Normal, Finding
WorkloadGone: Normal, Finding
Stale: Warning, Finding
OutOfPolicy: none
Replaced: none
NotManaged: none
Suppressed: Normal, Finding
NotSuppressed: none
SuppressionEnded: Normal, Finding
Explained: Normal, Finding
Pending: none
InProgress: none
Audit: none
Disabled: none
NotOpen: none
OnTime: none
DueSoon: Normal, Finding
Overdue: Warning, Finding
Current: none
Outdated: Warning, OperatingPolicy
DownloadFailed: Warning, OperatingPolicy
InvalidData: Warning, OperatingPolicy
RateLimited: none
QuotaExhausted: none
AuthFailed: none
ModelNotFound: none
ConfigInvalid: none
Unavailable: none
Timeout: none
Unreachable: none
LimitReached: none
WithinBudget: none
Delivering: none
OwnerNotFound: none
SummaryPending: none
DeliveryFailed: Warning, SignalPolicy and ClusterSignalPolicy
MessageNotBuilt: Warning, SignalPolicy and ClusterSignalPolicy
SinkMisconfigured: Warning, SignalPolicy and ClusterSignalPolicy
Listening: none
NotConfigured: none
ProviderNotNamed: none
SecretUnreadable: none
ReceiverOff: none
MaxFindings: none
NamespaceLimit: Warning, SignalPolicy
ClusterLimit: Warning, SignalPolicy
NoKey: Warning, OperatingPolicy
ModelInvalid: Warning, OperatingPolicy
Failed: Warning, any kind
condition PullRequest: by reason
PullRequestOpen: Normal, ImageUpdate
PullRequestLeftAlone: Normal, ImageUpdate
PullRequestMerged: Normal, ImageUpdate
PullRequestDeclined: Normal, ImageUpdate
PullRequestClosed: Normal, ImageUpdate
PullRequestLimitReached: Warning, ImageUpdate
PullRequestConflict: Warning, ImageUpdate
NoProposal: none
AuditOnly: Normal, ImageUpdate
ImageNotInGit: Warning, ImageUpdate
ImageAmbiguous: Warning, ImageUpdate
ImageNotEditable: Warning, ImageUpdate
RolloutPending: Normal, ImageUpdate
RestartRequired: Warning, ImageUpdate
DraftNotSupported: Warning, ImageUpdate
GitMisconfigured: Warning, ImageUpdate
GitHostNotAllowed: Warning, ImageUpdate
GitUnauthorized: Warning, ImageUpdate
GitNotFound: Warning, ImageUpdate
GitRefused: Warning, ImageUpdate
GitRateLimited: Warning, ImageUpdate
GitUnavailable: Warning, ImageUpdate
OriginNotFound: Warning, ImageUpdate
OriginNotConfirmed: Warning, ImageUpdate
OriginNotSupported: Warning, ImageUpdate
PromotionRequired: Warning, ImageUpdate
SourcePinned: Warning, ImageUpdate
RepositoryNotAllowed: Warning, ImageUpdate
RenderFailed: Warning, ImageUpdate
ChartNotFound: Warning, ImageUpdate
ChartUnauthorized: Warning, ImageUpdate
ChartUnavailable: Warning, ImageUpdate
ChartInvalid: Warning, ImageUpdate
ChartDigestMismatch: Warning, ImageUpdate
ChartNotReproduced: Warning, ImageUpdate
ChartNotComparable: Warning, ImageUpdate
ChartVersionNotEditable: Warning, ImageUpdate
condition ChartAvailable: none
VersionsListed: none
condition RegistryAvailable: none
Proposed: Normal, ImageUpdate
TradeOff: Normal, ImageUpdate
TooNew: Normal, ImageUpdate
StagingFirst: none
NoBetterImage: Normal, ImageUpdate
NoCandidates: none
ImageIgnored: none
Scanning: none
RolloutFailed: Warning, ImageUpdate
Obsolete: none
TagsListed: none
TagNotVersioned: Warning, ImageUpdate
ScanForbidden: Warning, ImageUpdate
ScanRefused: Warning, ImageUpdate
DeferralAtRisk: Warning, ImageUpdate
ScanIncomplete: Warning, ImageUpdate
RegistryUnauthorized: Warning, ImageUpdate
RepositoryNotFound: Warning, ImageUpdate
RegistryRateLimited: Warning, ImageUpdate
RegistryUnavailable: Warning, ImageUpdate
TooManyTags: Warning, ImageUpdate
