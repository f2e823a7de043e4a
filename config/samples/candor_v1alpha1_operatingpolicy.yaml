# Explains Findings with an LLM. To store the API key in the manager's namespace, run:
#   kubectl -n candor-system create secret generic candor-llm --from-literal=anthropic-api-key='YOUR-KEY'
apiVersion: candor.dev/v1alpha1
kind: OperatingPolicy
metadata:
  name: default
spec:
  mode: Active # Audit stores the requests in Explanations without sending them
  model:
    provider: Anthropic
    name: claude-haiku-5-5
    reasoningEffort: Low
    maxOutputTokens: 4096 # includes reasoning
    prices: # in any currency
      inputPerMillionTokens: "0.10"
      outputPerMillionTokens: "0.50"
  budget: # for the whole cluster, per 24 hours
    maxCalls: 200
    maxTokens: 1000000
    maxCost: "2.00"
  defaultNamespaceBudget:
    maxCalls: 50
