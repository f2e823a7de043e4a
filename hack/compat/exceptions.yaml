# Deliberate differences from the releases in released/. Each change is a line that "make verify-compat" would otherwise print.

- reason: The rule rejects only times that Go cannot decode. The tests in test/checks/decoding show that no other value is affected.
  changes:
  - '068a5459 Suppression/v1alpha1.spec.expiresAt: format changed from date-time to none'
  - >-
    068a5459 Suppression/v1alpha1.spec.expiresAt: rules gained
    self.matches(r'^\d{4}-\d\d-\d\dT\d\d:\d\d:\d\d([.,]\d+)?(Z|[+-]([01]\d|2[0-4]):([0-5]\d|60))$') && timestamp(self.substring(0,
    19).replace('0000', '2000') + 'Z').getFullYear() > 0
  - 'fa67a2f Suppression/v1alpha1.spec.expiresAt: format changed from date-time to none'
  - >-
    fa67a2f Suppression/v1alpha1.spec.expiresAt: rules gained
    self.matches(r'^\d{4}-\d\d-\d\dT\d\d:\d\d:\d\d([.,]\d+)?(Z|[+-]([01]\d|2[0-4]):([0-5]\d|60))$') && timestamp(self.substring(0,
    19).replace('0000', '2000') + 'Z').getFullYear() > 0

- reason: These rules apply the constraints of each release to both the current and the deprecated field names.
  changes:
  - >-
    068a5459 OperatingPolicy/v1alpha1.spec: rules gained !(has(self.budget) && has(self.budget.maxCostMicros) ||
    has(self.defaultNamespaceBudget) && has(self.defaultNamespaceBudget.maxCostMicros) || has(self.namespaceBudget) &&
    (has(self.namespaceBudget.maxCost) || has(self.namespaceBudget.maxCostMicros))) || has(self.model) && has(self.model.prices)
  - '068a5459 OperatingPolicy/v1alpha1.spec.model.prices: rules gained has(self.inputPerMillionTokens) || has(self.inputMicros)'
  - '068a5459 OperatingPolicy/v1alpha1.spec.model.prices: rules gained has(self.outputPerMillionTokens) || has(self.outputMicros)'
  - '068a5459 SignalPolicy/v1alpha1.spec.sinks[]: rules gained has(self.url) != (has(self.urlSecretRef) || has(self.urlFrom))'
  - >-
    fa67a2f OperatingPolicy/v1alpha1.spec: rules gained !(has(self.budget) && has(self.budget.maxCost) || has(self.defaultNamespaceBudget)
    && has(self.defaultNamespaceBudget.maxCost)) || has(self.model) && has(self.model.prices)
  - >-
    fa67a2f OperatingPolicy/v1alpha1.spec: rules gained !(has(self.budget) && has(self.budget.maxCostMicros) ||
    has(self.defaultNamespaceBudget) && has(self.defaultNamespaceBudget.maxCostMicros) || has(self.namespaceBudget) &&
    (has(self.namespaceBudget.maxCost) || has(self.namespaceBudget.maxCostMicros))) || has(self.model) && has(self.model.prices)
  - 'fa67a2f OperatingPolicy/v1alpha1.spec.model.prices: rules gained has(self.inputPerMillionTokens) || has(self.inputMicros)'
  - 'fa67a2f OperatingPolicy/v1alpha1.spec.model.prices: rules gained has(self.outputPerMillionTokens) || has(self.outputMicros)'
  - 'fa67a2f SignalPolicy/v1alpha1.spec.sinks[]: rules gained has(self.url) != (has(self.urlSecretRef) || has(self.urlFrom))'

- reason: No release had both fields.
  changes:
  - '068a5459 ExternalAttributeSync/v1alpha1.spec.source.http: rules gained !(has(self.caBundle) && has(self.caCertificates))'
  - 'fa67a2f ExternalAttributeSync/v1alpha1.spec.source.http: rules gained !(has(self.caBundle) && has(self.caCertificates))'

- reason: These rules reject only values of fields that no release had.
  changes:
  - >-
    068a5459 ExternalAttributeSync/v1alpha1.spec.source.http: rules gained
    !(has(self.nextPagePath) && has(self.pagination) && self.pagination == 'None')
  - '068a5459 SignalPolicy/v1alpha1.spec.sinks[]: rules gained !has(self.url) || !(has(self.tokenKey) || has(self.headersKey))'
  - >-
    fa67a2f ExternalAttributeSync/v1alpha1.spec.source.http: rules gained
    !(has(self.nextPagePath) && has(self.pagination) && self.pagination == 'None')
  - 'fa67a2f SignalPolicy/v1alpha1.spec.sinks[]: rules gained !has(self.url) || !(has(self.tokenKey) || has(self.headersKey))'

- reason: The flag had no effect on the explanation controller, which ran 32 workers.
  changes:
  - '068a5459 --controller-explanation-max-concurrent: default changed from 8 to 32'

- reason: Deprecated fields have no default, because a default would set them in every resource.
  changes:
  - 'fa67a2f OperatingPolicy/v1alpha1.spec.model.tokenLimit: default changed from MaxCompletionTokens to none'
  - 'fa67a2f SignalPolicy/v1alpha1.spec.enrichment.enabled: default changed from true to none'
  - 'fa67a2f SignalPolicy/v1alpha1.spec.enrichment.sharing: default changed from Cluster to none'
  - 'fa67a2f SignalPolicy/v1alpha1.spec.webhookReceiver.staleAfter: default changed from 168h to none'
  - 'fa67a2f Suppression/v1alpha1.spec.state: default changed from FalsePositive to none'

# The remaining changes are already part of 068a5459, so undoing them would break the users of that release.

- reason: Status fields and metrics keep the form that they have in 068a5459. The upgrade guide lists the differences.
  changes:
  - 'fa67a2f Collector/v1alpha1.status.attributeOwners[].ownerKind: maxLength changed from none to 64'
  - 'fa67a2f Collector/v1alpha1.status.attributeOwners[].ownerKind: minLength changed from none to 1'
  - 'fa67a2f Collector/v1alpha1.status.conditions: maxItems changed from none to 16'
  - 'fa67a2f CollectorDiscovery/v1alpha1.status.conditions: maxItems changed from none to 16'
  - 'fa67a2f CollectorDiscovery/v1alpha1.status.conflicts[].reason: maxLength changed from none to 64'
  - 'fa67a2f CollectorDiscovery/v1alpha1.status.conflicts[].reason: minLength changed from none to 1'
  - 'fa67a2f CollectorDiscovery/v1alpha1.status.staleCollectors[]: maxLength changed from none to 512'
  - 'fa67a2f ExternalAttributeSync/v1alpha1.status.conditions: maxItems changed from none to 16'
  - 'fa67a2f Finding/v1alpha1.status.brief: removed'
  - 'fa67a2f Finding/v1alpha1.status.enrichment: removed'
  - 'fa67a2f Finding/v1alpha1.status.explained: removed'
  - 'fa67a2f Finding/v1alpha1.status.formerOutcome: maxLength changed from none to 64'
  - 'fa67a2f Finding/v1alpha1.status.hypotheses[].cause: minLength changed from none to 1'
  - 'fa67a2f Finding/v1alpha1.status.hypotheses[].recommendedAction: maxLength changed from none to 64'
  - 'fa67a2f Finding/v1alpha1.status.lastSeen: removed'
  - 'fa67a2f Finding/v1alpha1.status.notified[].attempts: removed'
  - 'fa67a2f Finding/v1alpha1.status.notified[].fingerprint: removed'
  - 'fa67a2f Finding/v1alpha1.status.notified[].nextAttempt: removed'
  - 'fa67a2f Finding/v1alpha1.status.notified[].occurrence: removed'
  - 'fa67a2f Finding/v1alpha1.status.notified[].severity: removed'
  - 'fa67a2f Finding/v1alpha1.status.notified[].state: maxLength changed from none to 16'
  - 'fa67a2f Finding/v1alpha1.status.request: removed'
  - 'fa67a2f Finding/v1alpha1.status.resource: removed'
  - 'fa67a2f Finding/v1alpha1.status.severityRank: removed'
  - 'fa67a2f Finding/v1alpha1.status.verificationOutcome: maxLength changed from none to 64'
  - 'fa67a2f OperatingPolicy/v1alpha1.status.budget.costMicros: removed'
  - 'fa67a2f OperatingPolicy/v1alpha1.status.budget.nextFree: removed'
  - 'fa67a2f OperatingPolicy/v1alpha1.status.observedMode: maxLength changed from none to 64'
  - 'fa67a2f Pipeline/v1alpha1.status.conditions: maxItems changed from none to 16'
  - 'fa67a2f Pipeline/v1alpha1.status.drift.corrections: removed'
  - 'fa67a2f Pipeline/v1alpha1.status.drift.seenAt: removed'
  - 'fa67a2f Pipeline/v1alpha1.status.drift.windowStart: removed'
  - 'fa67a2f Pipeline/v1alpha1.status.source.type: maxLength changed from none to 64'
  - 'fa67a2f PipelineDiscovery/v1alpha1.status.conditions: maxItems changed from none to 16'
  - 'fa67a2f PipelineDiscovery/v1alpha1.status.conflicts[].reason: maxLength changed from none to 64'
  - 'fa67a2f PipelineDiscovery/v1alpha1.status.conflicts[].reason: minLength changed from none to 1'
  - 'fa67a2f PipelineDiscovery/v1alpha1.status.stalePipelines[]: maxLength changed from none to 512'
  - 'fa67a2f RemoteAttributePolicy/v1alpha1.status.conditions: maxItems changed from none to 16'
  - 'fa67a2f RemoteAttributePolicy/v1alpha1.status.matchedCollectorIDs[]: maxLength changed from none to 512'
  - 'fa67a2f SignalPolicy/v1alpha1.status.budget.costMicros: removed'
  - 'fa67a2f SignalPolicy/v1alpha1.status.budget.nextFree: removed'
  - 'fa67a2f SignalPolicy/v1alpha1.status.open: removed'
  - 'fa67a2f SignalPolicy/v1alpha1.status.sinks[].message: removed'
  - 'fa67a2f SignalPolicy/v1alpha1.status.sinks[].pending: removed'
  - 'fa67a2f SignalPolicy/v1alpha1.status.sinks[].state: removed'
  - 'fa67a2f SignalPolicy/v1alpha1.status.sinks[].type: removed'
  - 'fa67a2f SignalPolicy/v1alpha1.status.waiting: removed'
  - 'fa67a2f Suppression/v1alpha1.status.finding: removed'
  - 'fa67a2f Suppression/v1alpha1.status.muted: removed'
  - 'fa67a2f Suppression/v1alpha1.status.mutedEntries: removed'
  - 'fa67a2f Suppression/v1alpha1.status.until: removed'
  - 'fa67a2f TenantPolicy/v1alpha1.status.conditions: maxItems changed from none to 16'
  - 'fa67a2f candor_circuit_open: removed'
  - 'fa67a2f candor_enrichment_queue_depth: removed'
  - 'fa67a2f candor_enrichment_shared_total: removed'
  - 'fa67a2f candor_enrichment_skipped_total: removed'
  - 'fa67a2f candor_llm_calls_total: labels changed from backend,model,outcome to model,outcome'
  - 'fa67a2f candor_llm_cost_micros_total: removed'
  - 'fa67a2f candor_notification_sinks: labels changed from sink_type,state to reason,sink_type'
  - 'fa67a2f candor_notifications_pending: removed'
  - 'fa67a2f candor_signals_received_total: labels changed from form,result to format,result'
  - 'fa67a2f fleet_collector_batch_size: removed'

- reason: Only Candor writes Ledgers and the spec of Findings. Explanations replace Ledgers.
  changes:
  - 'fa67a2f Finding/v1alpha1.spec.evidence.top[].severity: maxLength changed from none to 16'
  - 'fa67a2f Finding/v1alpha1.spec.observed: maxLength changed from none to 64'
  - 'fa67a2f Ledger: removed'

- reason: IfIdentical has the meaning that IfUnmanaged had in fa67a2f.
  changes:
  - 'fa67a2f Pipeline/v1alpha1.spec.adoptionPolicy: default changed from IfUnmanaged to IfIdentical'

- reason: An unset window is inherited from the OperatingPolicy, and is still 86400 seconds if no policy sets one.
  changes:
  - 'fa67a2f OperatingPolicy/v1alpha1.spec.budget.windowSeconds: default changed from 86400 to none'
  - 'fa67a2f OperatingPolicy/v1alpha1.spec.namespaceBudget.windowSeconds: default changed from 86400 to none'
  - 'fa67a2f SignalPolicy/v1alpha1.spec.budget.windowSeconds: default changed from 86400 to none'

- reason: These constraints accept everything that fa67a2f accepted.
  changes:
  - >-
    fa67a2f ExternalAttributeSync/v1alpha1.spec.schedule: rules gained
    !self.matches('^\\+?(([0-9]+\\.?[0-9]*|\\.[0-9]+)(ns|us|µs|μs|ms|s|m|h))+$') || duration(self) > duration('0s')
  - 'fa67a2f SignalPolicy/v1alpha1.spec.providers: x-kubernetes-list-type changed from set to atomic'
  - 'fa67a2f Suppression/v1alpha1.spec: required gained reason'
  - 'fa67a2f Suppression/v1alpha1.spec: rules gained self.reason.trim().size() > 0'
  - 'fa67a2f Suppression/v1alpha1.spec.reason: minLength changed from none to 1'

- reason: The number of workers affects only throughput.
  changes:
  - 'fa67a2f --controller-collector-max-concurrent: default changed from 1 to 4'

- reason: The reference of fa67a2f listed CANDOR_VERSION, but the manager ignored that variable.
  changes:
  - 'fa67a2f --version: variable changed from CANDOR_VERSION to none'
