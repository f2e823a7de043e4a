apiVersion: candor.dev/v1alpha1
kind: OperatingPolicy
metadata:
  name: default
spec:
  mode: Active
  model:
    provider: Anthropic
    name: claude-haiku-4-5
    maxOutputTokens: 1024
    timeoutSeconds: 60
    maxConcurrent: 2
    prices:
      inputPerMillionTokens: "1.00"
      outputPerMillionTokens: "5.00"
  budget:
    maxCalls: 200
    maxTokens: 1000000
    maxCost: "2.00"
    windowSeconds: 86400
  defaultNamespaceBudget:
    maxCalls: 50
    windowSeconds: 86400
status:
  observedGeneration: 1
  observedMode: Active
  budget:
    calls: 2
    callsLeft: 198
    tokens: 4180
    tokensLeft: 995820
    cost: "0.0069"
    resetTime: "2026-06-02T01:00:00Z"
  conditions:
  - type: BudgetExhausted
    status: "False"
    reason: WithinBudget
    message: No explanation is delayed by a budget.
    lastTransitionTime: "2026-06-01T00:10:00Z"
    observedGeneration: 1
  - type: Ready
    status: "True"
    reason: Active
    message: Findings will be explained by claude-haiku-4-5 (Anthropic API).
    lastTransitionTime: "2026-06-01T00:10:00Z"
    observedGeneration: 1
